// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/ports/released_messages.hpp"

#include <charconv>

namespace hanse::released {
namespace {

// Returns the number that follows kTooManyEpochs, or 0.
std::int64_t block_to_request_first(std::string_view message) {
  constexpr std::string_view kBefore = kTooManyEpochs;
  std::int64_t number = 0;
  if (const std::size_t at = message.find(kBefore); at != message.npos)
    std::from_chars(message.data() + at + kBefore.size(), message.data() + message.size(), number);
  return number;
}

}  // namespace

Cause cause_of_bye(std::string_view reason) {
  if (reason.contains(kAnotherIsKept) || reason.contains(kLeadsToItself)) return Cause::redundant_session;
  return reason.contains(kOneKeyInTwoPlaces) ? Cause::duplicate_node_key : Cause::unspecified;
}

Error error_from_rpc(std::int32_t rpc_code, std::string message) {
  constexpr std::int32_t kMethodNotFound = -32601;  // Defined by JSON-RPC 2.0.
  Error error{.code = Code::refused, .text = std::move(message), .rpc_code = rpc_code};
  if (rpc_code == kMethodNotFound) {
    error.cause = Cause::unknown_method;
  } else if (error.text.starts_with(kWeb3PoolFull)) {
    error.cause = Cause::web3_pool_full;
  } else if (error.text.starts_with(kChainAtGenesis)) {
    error.cause = Cause::chain_at_genesis;
  } else if (error.text.contains(kUnknownGroup)) {
    error.cause = Cause::unknown_group;
  } else if (const std::int64_t number = block_to_request_first(error.text); number > 0) {
    error.cause = Cause::too_many_epochs;
    error.block_number = number;
  }
  return error;
}

bool is_unknown_hash(std::string_view message) {
  return message.starts_with(kUnknownTransaction) || message == kUnknownBlock;
}

bool is_cluster_failure(std::string_view text, std::string_view fix) {
  return text.starts_with(kEtcdLostData) || fix.starts_with(kRestoreTikv);
}

bool is_about_link_to(std::string_view text, std::string_view address) {
  return text.contains(std::string(address) + ':');
}

}  // namespace hanse::released
