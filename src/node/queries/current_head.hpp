// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// NodeService::serve(): the one place that decides which requests a node answers only while it is current.
#pragma once

#include "node/queries/node_service.hpp"

namespace hanse::node {

Error stale_head_error(BlockNumber head);

// Returns true if only the group's latest block can answer the request. `head` is this node's latest block.
template <class Request>
bool needs_current_head(const Request& request, BlockNumber head) {
  const auto is_past_head = [head](const port::BlockRef& block) {
    const auto* number = std::get_if<BlockNumber>(&block);
    return number != nullptr ? *number > head : std::holds_alternative<std::monostate>(block);
  };
  if constexpr (std::same_as<Request, port::GetHead>) return request.must_be_current;
  else if constexpr (std::same_as<Request, port::GetPendingBlock>) return true;
  else if constexpr (std::same_as<Request, port::GetProof>)
    return !std::holds_alternative<proof::TransactionClaim>(request.claim) && is_past_head(request.at);
  else if constexpr (requires { request.call; }) return needs_current_head(request.call, head);
  else if constexpr (requires { request.at; }) return request.pending || is_past_head(request.at);
  else if constexpr (requires { request.block; }) return is_past_head(request.block);
  else if constexpr (requires { request.last; }) return request.last > head;
  else return false;
}

// Returns true if the result says that something does not exist, which a later block could change.
template <class Value>
bool is_negative(const Result<Value>& result) {
  if constexpr (std::same_as<Value, port::GetPayment::Reply>)
    return result ? !result->record : result.error().code == Code::not_supported;
  else return !result && result.error().code == Code::not_found;
}

template <class Request>
void NodeService::serve(Request request, port::ReplyTo<Request> reply) {
  if (std::same_as<Request, port::SubmitTransaction> || host_.head_age().is_current()) {
    handle(std::move(request), std::move(reply));
  } else if (needs_current_head(request, host_.view()->head().number)) {
    reject_or_retry(std::move(request), std::move(reply));
  } else {
    handle(request,
           [service = *this, request, reply = std::move(reply)](Result<typename Request::Reply> result) mutable {
             if (is_negative(result)) service.reject_or_retry(std::move(request), std::move(reply));
             else reply(std::move(result));
           });
  }
}

template <class Request>
void NodeService::reject_or_retry(Request request, port::ReplyTo<Request> reply) {
  constexpr std::uint32_t kRetryAfterMs = 50;
  const BlockNumber head = host_.view()->head().number;
  if (!host_.is_meeting_peers()) {
    reply(std::unexpected(stale_head_error(head)));
    return;
  }
  handle(port::WaitBlocks{.above = head, .timeout_ms = kRetryAfterMs},
         [service = *this, request = std::move(request),
          reply = std::move(reply)](const Result<std::vector<Hash>>& waited) mutable {
           if (waited) service.serve(std::move(request), std::move(reply));
           else reply(pass(waited));
         });
}

}  // namespace hanse::node
