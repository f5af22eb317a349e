// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries an old or a new node in batches. It blocks, and is not thread-safe.
#pragma once

#include "access/sdk/batch_transport.hpp"
#include "apps/migration/replay/migration.hpp"

namespace hanse::handover {

std::string block_tag(BlockNumber number);

class NodeReader {
 public:
  explicit NodeReader(net::ServerUrl url) : url_(std::move(url)), transport_(sdk::batching_transport(url_)) {}

  // Returns the JSON text of the result, or the node's error.
  Result<std::string> call(const sdk::Request& call);
  // Returns the JSON text of the result. The error, also for a null result, names the node and the call.
  Result<std::string> read(const sdk::Request& request);
  // Returns what read() gives for each call. It fails as a whole only if the node no longer responds.
  Result<std::vector<Result<std::string>>> read_all(std::span<const sdk::Request> calls);
  // Tells the failure of one call, such as its timeout, from that of the node. Fails in the latter case.
  Result<void> check_responds_after(const Error& error);
  // Fails unless the node has the last imported block, and the state after `state_block`.
  Result<void> check_serves(const replay::MigrationStatus& status, BlockNumber state_block);

 private:
  Result<std::string> checked(const sdk::Request& request, Result<std::string> result) const;

  net::ServerUrl url_;
  sdk::Transport transport_;
};

}  // namespace hanse::handover
