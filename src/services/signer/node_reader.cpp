// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/node_reader.hpp"

namespace hanse::signer {
namespace {

constexpr std::size_t kReadThreadCount = 8;
constexpr std::size_t kRequestOverhead = 4U << 10, kWaitingBytesMax = 64U << 20;
constexpr std::uint32_t kReadTimeoutMs = 15'000;

}  // namespace

NodeReader::NodeReader(const std::vector<net::ServerUrl>& nodes)
    : transports_(kReadThreadCount), threads_(kReadThreadCount) {
  for (std::vector<sdk::Transport>& own : transports_)
    for (const net::ServerUrl& url : nodes) own.push_back(sdk::batching_transport(url, kReadTimeoutMs));
}

void NodeReader::forward(sdk::Request request, rpc::Reply reply) {
  const std::size_t bytes = kRequestOverhead + request.params.size();
  if (waiting_bytes_.fetch_add(bytes) > kWaitingBytesMax) {
    waiting_bytes_ -= bytes;
    reply(rpc::refuse(rpc::kBusy, "the signer is busy: try again"));
    return;
  }
  const std::size_t thread = turn_++ % kReadThreadCount;
  threads_.at(thread).post([this, thread, bytes, request = std::move(request), reply = std::move(reply)]() mutable {
    reply(ask(transports_[thread], request));
    waiting_bytes_ -= bytes;
  });
}

rpc::Outcome NodeReader::ask(std::span<const sdk::Transport> nodes, const sdk::Request& request) {
  const std::size_t first = node_index_;
  std::optional<rpc::Outcome> stale;
  std::string problem;
  for (std::size_t i = first; i < first + nodes.size(); ++i) {
    sdk::Response response = nodes[i % nodes.size()]({&request, 1}).front();
    if (!response.result && response.error_message.empty()) {
      problem = response.result.error().text;
      continue;
    }
    const std::int32_t code = response.result ? 0 : response.result.error().rpc_code;
    rpc::Outcome outcome = response.result
                               ? rpc::Outcome(std::move(*response.result))
                               : rpc::refuse(code, std::move(response.error_message), std::move(response.error_data));
    if (code != rpc::kNotCurrent && code != std::to_underlying(Code::not_current)) {
      node_index_ = i % nodes.size();
      return outcome;
    }
    stale = std::move(outcome);
  }
  return stale.value_or(rpc::refuse(rpc::kInternalError, "the signer cannot reach a node: " + problem));
}

}  // namespace hanse::signer
