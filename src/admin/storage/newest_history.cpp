// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/newest_history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace hanse::admin {
namespace {

std::optional<Hash> hash_in(const BlockHashes& hashes, BlockNumber number) {
  const auto found = hashes.find(number);
  return found == hashes.end() ? std::nullopt : std::optional(found->second);
}

// Opening a copy is slow, so it is read at most once, for all heights at which it may be compared.
class ComparedCopy {
 public:
  ComparedCopy(const LedgerCopy& copy, const std::set<BlockNumber>& heights) : copy_(copy), heights_(heights) {}

  const LedgerCopy& copy() const { return copy_; }
  bool has_first_block() { return !copy_.read_hashes || hash_at(1).has_value(); }

  // Returns nothing if a hash is missing.
  std::optional<bool> agrees_with(const LedgerCopy& shorter) {
    if (!shorter.last_hash) return std::nullopt;
    if (!copy_.read_hashes && shorter.last < copy_.last) return true;
    const auto hash = hash_at(shorter.last);
    return hash ? std::optional(hash == shorter.last_hash) : std::nullopt;
  }

  std::optional<std::size_t> container;  // The index of a newest copy that contains this one.

 private:
  std::optional<Hash> hash_at(BlockNumber number) {
    if (number >= copy_.last) return number == copy_.last ? copy_.last_hash : std::nullopt;
    if (!hashes_) hashes_ = copy_.read_hashes({heights_.begin(), heights_.lower_bound(copy_.last)});
    return hash_in(*hashes_, number);
  }

  const LedgerCopy& copy_;
  const std::set<BlockNumber>& heights_;
  std::optional<BlockHashes> hashes_;
};

// Each hash covers the previous one, so all blocks after a different one differ too.
Fork locate_fork(const LedgerCopy& longer, const LedgerCopy& shorter) {
  BlockNumber same = -1, different = shorter.last;
  while (longer.read_hashes && shorter.read_hashes && different - same > 1) {
    const BlockNumber middle = same + ((different - same) / 2);
    const auto one = hash_in(longer.read_hashes({middle}), middle);
    const auto other = hash_in(shorter.read_hashes({middle}), middle);
    (one && other && one != other ? different : same) = middle;
  }
  return {longer, shorter, different};
}

// Compares a copy with all earlier ones, and sets its container. Returns a copy that it differs from, if there is one.
const LedgerCopy* compare_with_longer(std::vector<ComparedCopy>& all, std::size_t index) {
  ComparedCopy& own = all[index];
  const LedgerCopy* different = nullptr;
  std::vector<bool> has_answered(index);
  for (std::size_t i = 0; i < index; ++i) {
    ComparedCopy& longer = all[i];
    if (longer.container && has_answered[*longer.container]) continue;
    const auto agrees = longer.agrees_with(own.copy());
    has_answered[i] = agrees.has_value();
    if (agrees == false && different == nullptr) different = &longer.copy();
    if (agrees == true && !own.container && !longer.container && (longer.has_first_block() || !own.has_first_block()))
      own.container = i;
  }
  return different;
}

}  // namespace

NewestHistory find_newest_history(LedgerCopies copies) {
  NewestHistory history;
  const auto is_unreadable = [](const LedgerCopy& copy) { return !copy.error.empty(); };
  std::ranges::copy_if(copies, std::back_inserter(history.unreadable), is_unreadable);
  std::erase_if(copies, is_unreadable);
  std::ranges::stable_sort(copies, std::greater(), &LedgerCopy::last);
  std::set<BlockNumber> heights{1};
  std::vector<ComparedCopy> compared;
  for (const LedgerCopy& copy : copies) {
    heights.insert(copy.last);
    compared.emplace_back(copy, heights);
  }
  for (std::size_t i = 0; i < copies.size(); ++i) {
    const LedgerCopy* different = compare_with_longer(compared, i);
    const bool is_newest = !compared[i].container;
    if (is_newest) history.newest.push_back(copies[i]);
    if (different != nullptr && (is_newest || history.forks.empty()))
      history.forks.push_back(locate_fork(*different, copies[i]));
  }
  return history;
}

bool NewestHistory::needs(const std::string& path) const {
  const auto is_at_path = [&](const LedgerCopy& copy) { return copy.path == path; };
  return std::ranges::any_of(newest, is_at_path) || std::ranges::any_of(unreadable, is_at_path);
}

std::string describe(const LedgerCopy& copy) {
  constexpr std::array kNouns{"database", "former database", "backup", "archive"};
  const std::string name = fmt::format("the {} {}{}", kNouns[std::to_underlying(copy.kind)],
                                       copy.is_in_tikv ? "in TiKV under " : "", copy.path);
  if (copy.error.empty()) return fmt::format("{} (through block {})", name, copy.last);
  return fmt::format("{} (unreadable: {})", name, copy.error);
}

std::string describe(const Fork& fork) {
  return fmt::format("the history has forked: block {} differs between {} and {}", fork.number, describe(fork.longer),
                     describe(fork.shorter));
}

}  // namespace hanse::admin
