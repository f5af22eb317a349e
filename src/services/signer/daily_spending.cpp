// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/daily_spending.hpp"

#include <simdjson.h>

#include "base/hex.hpp"
#include "client/outbox/responses.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::signer {
namespace {

constexpr std::uint64_t kMinuteS = 60, kDayS = 86'400;

void add_saturating(U256& sum, const U256& amount) {
  if (!add_to(sum, amount)) std::ranges::fill(sum.limbs, UINT64_MAX);
}

// Returns a block such that no earlier one is later than `time_s`. It looks back at most twice as far as necessary.
Result<std::uint64_t> find_block_before(const sdk::Transport& node, std::uint64_t head, std::uint64_t time_s) {
  for (std::uint64_t step = 1; step < head; step *= 2) {
    const auto block = call_one(node, {"eth_getBlockByNumber", fmt::format(R"(["{:#x}",false])", head - step)});
    if (TRY(outbox::read_number(block, "/timestamp")) < time_s) return head - step;
  }
  return 0;
}

Result<U256> quantity_in(const simdjson::dom::element& log, std::string_view key) {
  std::string_view text;
  if (log[key].get(text) != simdjson::SUCCESS) return fail(Code::bad_encoding, "an event has no {}", key);
  return U256::from_quantity(text);
}

}  // namespace

Result<void> DailySpending::read_events(const sdk::Transport& node, const Address& token, std::uint64_t first,
                                        std::uint64_t last) {
  constexpr std::int32_t kLimitExceeded = -32005;
  JsonWriter json;
  json.begin_array().begin_object().key("address").hex(token).key("fromBlock").quantity(first);
  json.key("toBlock").quantity(last).key("topics").begin_array().begin_array();
  json.hex(keccak256(as_bytes("Transfer(address,address,uint256)")));
  json.hex(keccak256(as_bytes("Approval(address,address,uint256)"))).end_array();
  json.hex(U256::from_be(account_).to_be()).end_array().end_object().end_array();
  const auto result = call_one(node, {"eth_getLogs", json.take()});
  if (!result && result.error().rpc_code == kLimitExceeded && first < last) {
    const std::uint64_t middle = first + (last - first) / 2;
    TRY(read_events(node, token, first, middle));
    return read_events(node, token, middle + 1, last);
  }
  if (!result) return pass(result);
  simdjson::dom::parser parser;
  simdjson::dom::array logs;
  if (parse_document(parser, *result).get(logs) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the node did not return a list of events");
  History history = histories_[token];
  for (const simdjson::dom::element log : logs) {
    const std::uint64_t minute = TRY(quantity_in(log, "blockTimestamp")).limbs[0] / kMinuteS;
    add_saturating(history.by_minute[minute], TRY(quantity_in(log, "data")));
  }
  history.next_block = last + 1;
  histories_[token] = std::move(history);
  return {};
}

// The nonce belongs to a block whose events are included, so a stale node only makes the signer more careful.
Result<Spent> DailySpending::query_node(const sdk::Transport& node, const Address& token, std::uint64_t since_s) {
  const std::uint64_t head = TRY(outbox::read_number(call_one(node, {"eth_blockNumber", "[]"})));
  const auto nonce =
      call_one(node, {"eth_getTransactionCount", fmt::format(R"(["{}","{:#x}"])", to_hex0x(account_), head)});
  Spent spent{.next_nonce = TRY(outbox::read_number(nonce))};
  History& history = histories_[token];
  const std::uint64_t first = history.next_block ? *history.next_block : TRY(find_block_before(node, head, since_s));
  if (first <= head) TRY(read_events(node, token, first, head));
  history.by_minute.erase(history.by_minute.begin(), history.by_minute.lower_bound(since_s / kMinuteS));
  for (const auto& [minute, amount] : history.by_minute) add_saturating(spent.amount, amount);
  return spent;
}

Result<Spent> DailySpending::query(const Address& token, std::int64_t now_s, std::size_t first_node) {
  Result<Spent> spent = fail(Code::bad_config, "the signer has no node");
  for (std::size_t i = first_node; i < first_node + nodes_.size() && !spent; ++i)
    spent = query_node(nodes_[i % nodes_.size()], token, static_cast<std::uint64_t>(now_s) - kDayS);
  return spent;
}

}  // namespace hanse::signer
