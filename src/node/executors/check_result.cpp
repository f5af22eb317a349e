// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/check_result.hpp"

namespace hanse::node::executors {
namespace {

constexpr std::size_t kTopicsMax = 4;

// Requires is_state_key(key).
bool fits_key(Suite suite, BytesView key, const std::optional<BytesView>& value) {
  if (!value) return true;
  if (key[0] == 'a') return tars::decode<state::Account>(*value).has_value();
  if (key[0] == 's') return value->size() == Hash::kSize && !Hash::of(*value).is_zero();
  if (key[0] == 'c') return equal(hash_of(suite, *value), key.subspan(1));  // all groups share the caches of code
  return true;
}

bool has_rows_of_state(Suite suite, const state::StateDiff& diff) {
  for (std::size_t i = 0; i < diff.size(); ++i) {
    const auto [key, value] = diff[i];
    if (!is_state_key(key) || !fits_key(suite, key, value) || !fits_key(suite, key, diff.before(i))) return false;
    if (key[0] == 'c' && !value) return false;
  }
  return true;
}

bool is_possible(const GroupConfig& config, const Transaction& tx, const Receipt& receipt) {
  return receipt.gas_used <= std::min(gas_limit_of(config, tx), config.tx_gas_limit) &&
         std::ranges::all_of(receipt.logs, [](const LogEntry& log) { return log.topics.size() <= kTopicsMax; });
}

}  // namespace

bool is_state_key(BytesView key) {
  if (key.size() < 2) return false;
  switch (key[0]) {
    case 'a':
      return key.size() == 1 + Address::kSize;
    case 's':
      return key.size() == 1 + Address::kSize + Hash::kSize;
    case 'c':
      return key.size() == 1 + Hash::kSize;
    case 't':
      return key.size() - 2 >= key[1];
    default:
      return false;
  }
}

Result<executor::PartResult> checked_part_result(const GroupConfig& config,
                                                 std::span<const Transaction* const> transactions,
                                                 const executor::Part& part, BytesView encoded) {
  auto result = TRY(executor::decode_part_result(part, encoded));
  if (part.is_whole && result.indices.empty() && !part.indices.empty())
    return fail(Code::bad_encoding, "the block's first transaction was not executed");
  for (std::size_t i = 0; i < result.indices.size(); ++i)
    if (!is_possible(config, *transactions[result.indices[i]], result.receipts[i]))
      return fail(Code::bad_encoding, "a partition has a receipt that is invalid for its transaction");
  if (!has_rows_of_state(config.suite, result.diff))
    return fail(Code::bad_encoding, "a partition writes an invalid state entry");
  return result;
}

bool changes_config(const state::StateDiff& diff) {
  const Bytes table = state::table_key("config", {});  // of computing/precompiled/governance/configuration.cpp
  for (std::size_t i = diff.size(); i > 0 && diff[i - 1].key[0] == 't'; --i)  // tables come last
    if (as_text(diff[i - 1].key).starts_with(as_text(table))) return true;
  return false;
}

Result<QueryResult> checked_query_result(Query::Kind kind, BytesView encoded) {
  auto result = tars::decode<QueryResult>(encoded);
  if (!result || kind == Query::Kind::call || result->status == 0) return result;
  const bool call_fails = result->status == static_cast<std::int32_t>(Code::execution_reverted) ||
                          result->status == static_cast<std::int32_t>(Code::execution_failed);
  if (kind != Query::Kind::estimate || !call_fails) return fail(Code::bad_encoding, "unknown query status");
  return result;
}

}  // namespace hanse::node::executors
