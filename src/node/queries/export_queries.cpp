// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/node_service.hpp"

namespace hanse::node {

std::shared_ptr<ExportCache> make_export_cache() { return nullptr; }

void NodeService::expire() { prover_->expire(); }

void NodeService::handle(port::ReadExport, port::ReplyTo<port::ReadExport> reply) {
  reply(fail(Code::not_supported, "unknown export query"));
}

}  // namespace hanse::node
