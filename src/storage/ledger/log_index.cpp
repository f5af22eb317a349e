// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/log_index.hpp"

#include <algorithm>
#include <limits>
#include <map>

#include "storage/ledger/log_filter.hpp"

namespace hanse::ledger {
namespace {

// A page is a sorted list of words: the first 40 bits of an item, and a block as its distance from the section's first
// one.
constexpr int kDistanceBits = 24;
constexpr std::uint64_t kDistanceMask = (1u << kDistanceBits) - 1;
constexpr std::uint64_t kInMany = kDistanceMask;  // in place of the blocks of an item that an eighth of them have
constexpr std::size_t kManyOf = 8, kFewBlocks = 64;

constexpr std::uint64_t item_part(std::uint64_t item) { return item & ~kDistanceMask; }
constexpr std::uint8_t page_of(std::uint64_t item) { return static_cast<std::uint8_t>(item >> 56); }

Bytes page_key(BlockNumber last, std::uint8_t page) {
  Bytes key = key_of(Tag::log_page, last);
  key.push_back(page);
  return key;
}

std::unexpected<Error> damaged(BlockNumber last) {
  return fail(Code::corrupt, "ledger: cannot decode the log section ending at block {}", last);
}

// Of the items in all blocks of a section, sorted.
void add_pages(kv::WriteBatch& batch, const LogSection& section, std::span<const std::uint64_t> words,
               std::size_t block_count) {
  const std::size_t many = std::max(kFewBlocks, block_count / kManyOf);
  std::map<std::uint8_t, Bytes> pages;
  for (std::size_t first = 0, end; first < words.size(); first = end) {
    const std::uint64_t item = item_part(words[first]);
    for (end = first; end < words.size() && item_part(words[end]) == item;) ++end;
    Bytes& page = pages[page_of(item)];
    if (end - first > many) append_be(page, item | kInMany);
    else
      for (std::size_t i = first; i < end; ++i) append_be(page, words[i]);
  }
  for (auto& [page, value] : pages) batch.put(page_key(section.last, page), std::move(value));
}

// Reads each page once.
class SectionReader {
 public:
  SectionReader(const kv::Snapshot& snapshot, const LogSection& section) : snapshot_(snapshot), section_(section) {}

  // Adds the blocks that have the item. False: they are too many to be listed.
  Result<bool> add_blocks(std::uint64_t item, std::vector<BlockNumber>& blocks) {
    const auto page = TRY(page_at(page_of(item)));
    const std::vector<std::uint64_t>& words = *page;
    for (auto word = std::ranges::lower_bound(words, item_part(item)); word != words.end(); ++word) {
      if (item_part(*word) != item_part(item)) break;
      if ((*word & kDistanceMask) == kInMany) return false;
      blocks.push_back(section_.first + static_cast<BlockNumber>(*word & kDistanceMask));
    }
    return true;
  }

 private:
  Result<const std::vector<std::uint64_t>*> page_at(std::uint8_t page) {
    const auto [known, is_new] = pages_.try_emplace(page);
    if (!is_new) return &known->second;
    const auto row = TRY(snapshot_.get(page_key(section_.last, page)));
    if (!row) return &known->second;
    if (row->size() % sizeof(std::uint64_t) != 0) return damaged(section_.last);
    for (std::size_t at = 0; at < row->size(); at += sizeof(std::uint64_t))
      known->second.push_back(read_be<std::uint64_t>(row->data() + at));
    return &known->second;
  }

  const kv::Snapshot& snapshot_;
  const LogSection& section_;
  std::map<std::uint8_t, std::vector<std::uint64_t>> pages_;
};

}  // namespace

Result<void> LogIndexer::count(const LedgerView& view) {
  constexpr BlockNumber kHighest = std::numeric_limits<BlockNumber>::max();
  if (!counted_) {
    const auto sections = TRY(log_sections(view.snapshot(), 0, kHighest));
    counted_ = sections.empty() ? 0 : sections.back().last;
    counted_ = std::max(*counted_, view.first_whole() - 1);  // earlier blocks may have filters, but have no receipts
  }
  const BlockNumber head = view.head().number;
  Result<void> good;
  auto scanned = view.snapshot().scan(
      key_of(Tag::log_filter, *counted_ + 1), key_of(Tag::log_filter, head + 1), [&](BytesView key, BytesView filter) {
        if (key.size() != kNumberedKeySize) {
          good = fail(Code::corrupt, "ledger: invalid log filter key of {} bytes", key.size());
          return false;
        }
        const BlockNumber number = number_in(key);
        is_full_ = !blocks_.empty() && number - blocks_.front() >= static_cast<BlockNumber>(kInMany);
        if (is_full_) return false;  // too far from the first one: it begins the next section
        blocks_.push_back(number);
        bytes_ += filter.size();
        counted_ = number;
        is_full_ = bytes_ >= filter_bytes_;
        return !is_full_;
      });
  if (!scanned) return scanned;
  if (good && !is_full_) counted_ = std::max(*counted_, head);
  return good;
}

Result<std::optional<kv::WriteBatch>> LogIndexer::next(const LedgerView& view) {
  if (!is_full_) TRY(count(view));
  if (!is_full_) return std::nullopt;
  if (blocks_.front() < view.first_whole()) {  // Blocks were archived after they had been counted.
    counted_ = view.first_whole() - 1;
    blocks_.clear();
    bytes_ = 0;
    is_full_ = false;
    return next(view);
  }
  const LogSection section{blocks_.front(), blocks_.back()};
  std::vector<std::uint64_t> words;
  for (const BlockNumber number : blocks_) {
    const auto receipts = TRY(view.receipts(number));
    for (const std::uint64_t item : log_items(receipts))
      words.push_back(item_part(item) | static_cast<std::uint64_t>(number - section.first));
  }
  std::ranges::sort(words);
  std::optional<kv::WriteBatch> batch(std::in_place);
  Bytes first;
  append_be(first, section.first);
  batch->put(key_of(Tag::log_section, section.last), std::move(first));
  add_pages(*batch, section, words, blocks_.size());
  blocks_.clear();
  bytes_ = 0;
  is_full_ = false;
  return batch;
}

Result<std::vector<LogSection>> log_sections(const kv::Snapshot& snapshot, BlockNumber first, BlockNumber last) {
  std::vector<LogSection> sections;
  Result<void> good;
  const auto scanned =
      snapshot.scan(key_of(Tag::log_section, first), key_of(Tag::log_page), [&](BytesView key, BytesView value) {
        const bool is_sound = key.size() == kNumberedKeySize && value.size() == sizeof(BlockNumber);
        const LogSection section =
            is_sound ? LogSection{read_be<BlockNumber>(value.data()), number_in(key)} : LogSection();
        if (!is_sound || section.first < 0 || section.first > section.last) {
          good = fail(Code::corrupt, "ledger: cannot decode a log section");
          return false;
        }
        if (section.first > last) return false;
        sections.push_back(section);
        return true;
      });
  if (!scanned || !good) return pass(scanned ? good : scanned);
  return sections;
}

Result<std::optional<std::vector<BlockNumber>>> blocks_with(const kv::Snapshot& snapshot, const LogSection& section,
                                                            const port::GetLogs& query) {
  SectionReader reader(snapshot, section);
  std::optional<std::vector<BlockNumber>> blocks;  // none: all
  const auto narrow = [&](const auto& any_of, std::size_t place) -> Result<void> {
    std::vector<BlockNumber> found;
    for (const auto& one : any_of) {
      const auto listed = TRY(reader.add_blocks(log_item(one, place), found));
      if (!listed) return {};
    }
    if (any_of.empty()) return {};
    std::ranges::sort(found);
    found.erase(std::unique(found.begin(), found.end()), found.end());
    if (blocks) std::erase_if(found, [&](BlockNumber number) { return !std::ranges::binary_search(*blocks, number); });
    blocks = std::move(found);
    return {};
  };
  TRY(narrow(query.addresses, 0));
  for (std::size_t i = 0; i < query.topics.size(); ++i) TRY(narrow(query.topics[i], i + 1));
  return blocks;
}

}  // namespace hanse::ledger
