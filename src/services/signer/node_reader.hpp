// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Passes callers' read requests on to the nodes, on its own threads. It uses the node that last committed a
// payment, until that fails to respond.
#pragma once

#include <atomic>

#include "access/rpc/answer.hpp"
#include "access/sdk/batch_transport.hpp"
#include "net/io.hpp"

namespace hanse::signer {

class NodeReader {
 public:
  explicit NodeReader(const std::vector<net::ServerUrl>& nodes);

  // Thread-safe. If too many requests are waiting, it replies immediately with an error.
  void forward(sdk::Request request, rpc::Reply reply);
  void prefer(std::size_t node_index) { node_index_ = node_index; }  // Thread-safe.

 private:
  rpc::Outcome ask(std::span<const sdk::Transport> nodes, const sdk::Request& request);

  std::vector<std::vector<sdk::Transport>> transports_;  // by thread and node
  std::atomic<std::size_t> node_index_ = 0, turn_ = 0, waiting_bytes_ = 0;
  net::IoPool threads_;
};

}  // namespace hanse::signer
