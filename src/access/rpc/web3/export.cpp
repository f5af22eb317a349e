// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The bulk read of `hanse export` (docs/internals/wire/export.md).
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "base/encoding/base64.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::uint64_t kExportWaitMsMax = 10'000;

// The exporter branches on the node's own codes, which the ports' usual conversions would merge.
RpcError export_error(const Error& error) { return {static_cast<int>(error.code), error.text, {}}; }

// A wait also fails when a development chain is reverted. The exporter's next attempt then detects that.
RpcError export_wait_error(const Error& error) { return {static_cast<int>(Code::unreachable), error.text, {}}; }

std::string export_json(const Bytes& chunk) { return fmt::format("\"{}\"", to_base64(as_text(chunk))); }

}  // namespace

void read_export(const Group& group, Params& params, Reply reply) {
  port::ReadExport request{params.bytes(0, "query")};
  const std::uint64_t awaited = params.has(1) ? params.quantity(1, "awaited block") : 0;
  const std::uint64_t wait_ms = params.has(2) ? params.quantity(2, "timeout in ms") : 0;
  if (!std::in_range<BlockNumber>(awaited)) params.refuse("the awaited block is out of range");
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const port::WaitBlocks wait{static_cast<BlockNumber>(awaited) - 1,
                              static_cast<std::uint32_t>(std::min(wait_ms, kExportWaitMsMax))};
  auto read = [node = group.node, request = std::move(request)](const std::vector<Hash>&, Reply next) mutable {
    node->send(std::move(request), answer_with(std::move(next), export_error, export_json));
  };
  if (wait_ms == 0) {
    read({}, std::move(reply));
    return;
  }
  // If the block exists, WaitBlocks would look up the hashes of many later blocks.
  auto wait_and_read = [node = group.node, wait, read = std::move(read)](const port::GetHead::Reply& head,
                                                                         Reply next) mutable {
    if (head.number > wait.above) read({}, std::move(next));
    else node->send(wait, then(std::move(next), export_wait_error, std::move(read)));
  };
  group.node->send(port::GetHead{}, then(std::move(reply), export_error, std::move(wait_and_read)));
}

}  // namespace hanse::rpc::web3
