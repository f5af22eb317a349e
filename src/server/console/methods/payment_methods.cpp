// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds payments by their reference or ID. Successful payments are found in the ledger's own log index. Failed ones and
// IDs leave no logs, so they take a slower search through the transactions. Both searches read backwards, need no index
// of their own, and stop after a bounded time.
#include "base/lower_case.hpp"
#include "codec/abi.hpp"
#include "node/index/payment_calls.hpp"
#include "protocol/payment_id.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

constexpr std::chrono::seconds kSearchTime{1};  // No further window of blocks is read after this time.
constexpr std::uint32_t kWindowLogsMax = 10'000;
constexpr std::size_t kReferenceBytesMax = 1'024;
constexpr std::int64_t kLogsPerBlock = 1 << 24;  // A cursor is a block number times this, plus an index.

// The events from which an export takes a payment's reference. The reference is the last of the data's parameters.
struct ReferenceEvent {
  std::string_view signature;
  int words_before = 0;
  bool follows_transfer = false;
};
constexpr ReferenceEvent kReferenceEvents[] = {{"PaymentReference(string)", 0, true},
                                               {"ForcedTransfer(address,address,uint256,string)", 1, true},
                                               {"ConfidentialTransfer(address,address,uint32,bytes,string)", 2},
                                               {"Seized(address,address,uint64,string)", 1}};

Result<std::string_view> reference_in(const ReferenceEvent& event, BytesView data) {
  abi::Reader reader(data);
  for (int i = 0; i < event.words_before; ++i) TRY(reader.number());
  return TRY(reader.text()).substr(0, kReferenceBytesMax);
}

// INV-1 occurs in "Paid INV-1, thanks", but not in INV-10.
bool has_phrase(std::string_view text, std::string_view phrase) {
  const auto is_boundary = [&](std::size_t i) { return i >= text.size() || std::isalnum(text[i] & 0xff) == 0; };
  for (std::size_t start = text.find(phrase); start != text.npos; start = text.find(phrase, start + 1))
    if ((start == 0 || is_boundary(start - 1)) && is_boundary(start + phrase.size())) return true;
  return false;
}

Json transfer_json(const Address& from, const Address& to, const U256& amount) {
  return {{"from", to_hex0x(from)}, {"to", to_hex0x(to)}, {"amount", amount.to_decimal()}};
}

// Returns the ERC-20 transfer that the same contract emitted directly before the log, or null.
Result<Json> transfer_before(const Call& call, const port::GetLogs::Entry& entry) {
  const auto view = TRY(call.ask(port::GetTransaction{entry.transaction_hash}));
  if (!view.receipt) return Json();
  const std::size_t index = entry.log_index - view.receipt->first_log_index;
  if (index == 0 || index >= view.receipt->logs.size()) return Json();
  const LogEntry& log = view.receipt->logs[index - 1];
  if (log.address != entry.log.address || log.topics.size() != 3 || log.data.size() != Hash::kSize ||
      log.topics[0] != hash_of(call.ledger.endpoint.suite, as_bytes("Transfer(address,address,uint256)")))
    return Json();
  return transfer_json(Address::of(BytesView(log.topics[1]).last(Address::kSize)),
                       Address::of(BytesView(log.topics[2]).last(Address::kSize)), U256::from_be(log.data));
}

class PaymentSearch {
 public:
  explicit PaymentSearch(const Call& call) : call_(call), phrase_(in_lower_case(call.arguments.text("reference"))) {
    for (const ReferenceEvent& event : kReferenceEvents)
      topics_.push_back(hash_of(call.ledger.endpoint.suite, as_bytes(event.signature)));
    if (const auto id = parse_payment_id(call.arguments.text("reference")))
      id_key_ = payment_key(call.ledger.endpoint.suite, *id);
  }

  Result<Json> run() {
    const std::int64_t end = (TRY(call_.ask(port::GetHead{.must_be_current = true})).number + 1) * kLogsPerBlock;
    start_ = std::min(end, call_.arguments.number_or("before", end));
    cursor_ = start_;
    TRY(call_.arguments.text("source") == "transactions" ? search_transactions() : search_events());
    return Json{{"items", std::move(items_)},
                {"older", cursor_ > kLogsPerBlock ? Json(cursor_) : Json()},
                {"first_block", (cursor_ + kLogsPerBlock - 1) / kLogsPerBlock}};
  }

 private:
  bool is_full() const { return std::ssize(items_) >= std::clamp<std::int64_t>(page_count(call_), 1, 100); }
  bool should_continue() const {
    return cursor_ > kLogsPerBlock && !is_full() && (cursor_ == start_ || std::chrono::steady_clock::now() < deadline_);
  }

  Result<void> search_events() {
    for (BlockNumber window = 16; should_continue();) {
      const BlockNumber last = (cursor_ - 1) / kLogsPerBlock, first = std::max<BlockNumber>(1, last - window + 1);
      const auto logs =
          call_.ask(port::GetLogs{.first = first, .last = last, .topics = {topics_}, .limit = kWindowLogsMax});
      if (logs) {
        TRY(add_matches(*logs, first));
        if (logs->size() < kWindowLogsMax / 4) window *= 2;
      } else if (first < last && (logs.error().code == Code::too_large || logs.error().code == Code::not_supported)) {
        window = std::max<BlockNumber>(1, (last - first + 1) / 4);
      } else if (cursor_ < start_ && logs.error().code == Code::not_supported) {
        break;  // The next page reports the pruning.
      } else {
        return pass(logs);
      }
    }
    return {};
  }

  // Moves the cursor to the start of block `first`, or to the match that fills the page.
  Result<void> add_matches(const port::GetLogs::Reply& logs, BlockNumber first) {
    for (auto entry = logs.rbegin(); entry != logs.rend(); ++entry) {
      const std::int64_t position = (entry->block_number * kLogsPerBlock) + entry->log_index;
      const auto topic = std::ranges::find(topics_, entry->log.topics.at(0));
      if (position >= cursor_ || topic == topics_.end()) continue;
      const ReferenceEvent& event = kReferenceEvents[topic - topics_.begin()];
      const auto reference = reference_in(event, entry->log.data);
      if (!reference || !has_phrase(in_lower_case(*reference), phrase_)) continue;
      Json transfer = event.follows_transfer ? TRY(transfer_before(call_, *entry)) : Json();
      items_.push_back({{"hash", to_hex0x(entry->transaction_hash)},
                        {"time_ms", entry->block_time_ms},
                        {"status", 0},
                        {"token", to_hex0x(entry->log.address)},
                        {"reference", *reference},
                        {"transfer", std::move(transfer)}});
      if (!is_full()) continue;
      cursor_ = position;
      return {};
    }
    cursor_ = first * kLogsPerBlock;
    return {};
  }

  Result<void> search_transactions() {
    while (should_continue()) {
      const BlockNumber number = (cursor_ - 1) / kLogsPerBlock, first = number * kLogsPerBlock;
      const auto block = call_.ask(port::GetBlock{number, true});
      if (!block && cursor_ < start_ && block.error().code == Code::not_supported) break;  // As in search_events().
      if (!block) return pass(block);
      cursor_ = std::min(cursor_, first + std::ssize(block->transactions));
      while (cursor_ > first && !is_full()) {
        --cursor_;
        TRY(add_matches(block->transactions[static_cast<std::size_t>(cursor_ - first)]));
      }
    }
    return {};
  }

  // Adds all payments of a transaction that has the ID, and those with the reference if it failed.
  Result<void> add_matches(const Transaction& tx) {
    const auto tag = payment_tag_of(tx).value_or(std::nullopt);
    const bool has_id = tag && tag->key == id_key_;
    auto payments = node::index::requested_payments(tx);
    if (!has_id)
      std::erase_if(payments, [&](const auto& one) { return !has_phrase(in_lower_case(one.reference), phrase_); });
    if (!has_id && payments.empty()) return {};
    const auto view = TRY(call_.ask(port::GetTransaction{tx.hash}));
    if (!view.receipt || (!has_id && view.receipt->status == 0)) return {};
    const auto add = [&](const Json& token, std::string_view reference, Json transfer) {
      items_.push_back({{"hash", to_hex0x(tx.hash)},
                        {"time_ms", view.block_time_ms},
                        {"status", view.receipt->status},
                        {"token", token},
                        {"reference", reference},
                        {"transfer", std::move(transfer)}});
    };
    if (view.receipt->status == 0 && view.receipt->logs.empty()) payments.clear();  // The call paid no tokens.
    for (const auto& one : payments)
      add(hex_or_null(tx.to), one.reference, transfer_json(one.from, one.to, one.amount));
    if (payments.empty())
      add(Json(), "", tx.to && tx.input.empty() ? transfer_json(tx.sender, *tx.to, tx.value) : Json());
    return {};
  }

  const Call& call_;
  const std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::now() + kSearchTime;
  const std::string phrase_;
  std::vector<Hash> topics_;    // of kReferenceEvents
  std::optional<Hash> id_key_;  // Absent if the text cannot be a payment ID.
  std::int64_t start_ = 0;
  std::int64_t cursor_ = 0;  // The logs or transactions from this position on have been searched.
  Json items_ = Json::array();
};

}  // namespace

Result<Json> payments(const Call& call) { return PaymentSearch(call).run(); }

}  // namespace hanse::console
