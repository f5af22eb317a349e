// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds payments by their reference. It reads the ledger's own log index backwards, so it needs no index of its own,
// and each request stops after a bounded time.
#include "base/lower_case.hpp"
#include "codec/abi.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

constexpr std::chrono::seconds kSearchTime{1};  // No further window of blocks is read after this time.
constexpr std::uint32_t kWindowLogsMax = 10'000;
constexpr std::size_t kReferenceBytesMax = 1'024;
constexpr std::int64_t kLogsPerBlock = 1 << 24;  // A cursor is a block number times this, plus a log index.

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
  return Json{{"from", to_hex0x(BytesView(log.topics[1]).last(Address::kSize))},
              {"to", to_hex0x(BytesView(log.topics[2]).last(Address::kSize))},
              {"amount", U256::from_be(log.data).to_decimal()}};
}

class PaymentSearch {
 public:
  explicit PaymentSearch(const Call& call) : call_(call), phrase_(in_lower_case(call.arguments.text("reference"))) {
    for (const ReferenceEvent& event : kReferenceEvents)
      topics_.push_back(hash_of(call.ledger.endpoint.suite, as_bytes(event.signature)));
  }

  Result<Json> run() {
    const auto deadline = std::chrono::steady_clock::now() + kSearchTime;
    const std::int64_t end = (TRY(call_.ask(port::GetHead{.must_be_current = true})).number + 1) * kLogsPerBlock;
    const std::int64_t start = std::min(end, call_.arguments.number_or("before", end));
    cursor_ = start;
    for (BlockNumber window = 16; cursor_ > kLogsPerBlock && !is_full();) {
      if (cursor_ < start && std::chrono::steady_clock::now() > deadline) break;
      const BlockNumber last = (cursor_ - 1) / kLogsPerBlock, first = std::max<BlockNumber>(1, last - window + 1);
      const auto logs =
          call_.ask(port::GetLogs{.first = first, .last = last, .topics = {topics_}, .limit = kWindowLogsMax});
      if (logs) {
        TRY(add_matches(*logs, first));
        if (logs->size() < kWindowLogsMax / 4) window *= 2;
      } else if (first < last && (logs.error().code == Code::too_large || logs.error().code == Code::not_supported)) {
        window = std::max<BlockNumber>(1, (last - first + 1) / 4);
      } else if (cursor_ < start && logs.error().code == Code::not_supported) {
        break;  // The next page reports the pruning.
      } else {
        return pass(logs);
      }
    }
    return Json{{"items", std::move(items_)},
                {"older", cursor_ > kLogsPerBlock ? Json(cursor_) : Json()},
                {"first_block", (cursor_ + kLogsPerBlock - 1) / kLogsPerBlock}};
  }

 private:
  bool is_full() const { return std::ssize(items_) >= std::clamp<std::int64_t>(page_count(call_), 1, 100); }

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

  const Call& call_;
  const std::string phrase_;
  std::vector<Hash> topics_;  // of kReferenceEvents
  std::int64_t cursor_ = 0;   // The logs from this position on have been searched.
  Json items_ = Json::array();
};

}  // namespace

Result<Json> payments(const Call& call) { return PaymentSearch(call).run(); }

}  // namespace hanse::console
