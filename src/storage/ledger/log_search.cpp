// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Logs of a range of blocks: from the sections of the log index, and from the filters of blocks that are in none yet.
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ports/log_match.hpp"
#include "storage/ledger/ledger_view.hpp"
#include "storage/ledger/log_filter.hpp"
#include "storage/ledger/log_index.hpp"

namespace hanse::ledger {
namespace {

using Entries = std::vector<port::GetLogs::Entry>;

constexpr std::size_t kBytesMax = 16u << 20;  // Log bytes per response; the JSON is several times larger.

class LogSearch {
 public:
  LogSearch(const LedgerView& view, const port::GetLogs& query, const std::function<bool()>& has_time)
      : view_(view), query_(query), has_time_(has_time) {}

  Result<Entries> run(BlockNumber first, BlockNumber last) {
    const auto sections = TRY(log_sections(view_.snapshot(), first, last));
    for (const LogSection& section : sections) {
      // Blocks that were in an archive when the section was made are in none.
      TRY(search_filters(first, section.first - 1));
      TRY(search_section(section, std::max(first, section.first), std::min(last, section.last)));
      first = section.last + 1;
    }
    TRY(search_filters(first, last));
    return std::move(entries_);
  }

 private:
  Result<void> search_section(const LogSection& section, BlockNumber first, BlockNumber last) {
    const auto blocks = TRY(blocks_with(view_.snapshot(), section, query_));
    if (!blocks) return search_filters(first, last);
    for (const BlockNumber number : *blocks) {
      if (number < first || number > last) continue;
      const auto filter = TRY(view_.snapshot().get(key_of(Tag::log_filter, number)));
      if (!filter) return fail(Code::corrupt, "ledger: the log filter of block {} is missing", number);
      TRY(search_block(number, *filter));
    }
    return {};
  }

  Result<void> search_filters(BlockNumber first, BlockNumber last) {
    if (first > last) return {};
    Result<void> good;
    const auto done = view_.snapshot().scan(
        key_of(Tag::log_filter, first), key_of(Tag::log_filter, last + 1), [&](BytesView key, BytesView filter) {
          if (key.size() != kNumberedKeySize)
            good = fail(Code::corrupt, "ledger: invalid log filter key of {} bytes", key.size());
          else good = search_block(number_in(key), filter);
          return good.has_value();
        });
    return done ? good : done;
  }

  Result<void> search_block(BlockNumber number, BytesView filter) {
    if (has_time_ && number > query_.first && !has_time_())  // Suggest half the range, in case the load rises.
      return too_much("query takes too long", query_.first + (number - query_.first) / 2);
    if (!may_match(filter, query_)) return {};
    const std::size_t before = entries_.size();
    const auto receipts = TRY(view_.receipts(number));
    for (const Receipt& receipt : receipts) {
      for (std::uint32_t i = 0; i < receipt.logs.size(); ++i) {
        if (!matches(receipt.logs[i], query_)) continue;
        bytes_ += sizeof(LogEntry) + receipt.logs[i].topics.size() * Hash::kSize + receipt.logs[i].data.size();
        entries_.push_back(
            {receipt.logs[i], number, {}, {}, receipt.transaction_index, receipt.first_log_index + i, 0});
        if (before == 0) continue;  // The first matching block is returned regardless of the limits.
        if (entries_.size() > query_.limit)
          return too_much(fmt::format("query returned more than {} results", query_.limit), number - 1);
        if (bytes_ > kBytesMax) return too_much("log response size exceeded", number - 1);
      }
    }
    return entries_.size() == before ? Result<void>() : place_from(before, number);
  }

  // Uses the wording of other Ethereum nodes, from which indexers parse the range.
  std::unexpected<Error> too_much(std::string_view what, BlockNumber last) const {
    return fail(Code::too_large, "{}. Try with this block range [0x{:x}, 0x{:x}].", what,
                std::max<BlockNumber>(query_.first, 0), std::max<BlockNumber>(last, 0));
  }

  Result<void> place_from(std::size_t begin, BlockNumber number) {
    const auto block = TRY(view_.header(number));
    const Hash block_hash = web3_hash_of(block.header, block.hash);
    const auto hashes = TRY(view_.run_hashes(number));
    for (std::size_t i = begin; i < entries_.size(); ++i) {
      port::GetLogs::Entry& entry = entries_[i];
      if (entry.transaction_index >= hashes.size())
        return fail(Code::corrupt, "ledger: a receipt of block {} refers to unknown transaction {}", number,
                    entry.transaction_index);
      entry.block_hash = block_hash;
      entry.block_time_ms = block.header.timestamp_ms;
      entry.transaction_hash = hashes[entry.transaction_index];
    }
    return {};
  }

  const LedgerView& view_;
  const port::GetLogs& query_;
  const std::function<bool()>& has_time_;
  Entries entries_;
  std::size_t bytes_ = 0;
};

}  // namespace

Result<Entries> LedgerView::logs(const port::GetLogs& query, const std::function<bool()>& has_time) const {
  const BlockNumber first = std::max<BlockNumber>(query.first, 0), last = std::min(query.last, head_.number);
  if (first > last) return Entries();
  TRY(keeps_whole(std::min(std::max<BlockNumber>(first, 1), last)));
  return LogSearch(*this, query, has_time).run(first, last);
}

}  // namespace hanse::ledger
