// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One row of either side, reduced to what the rules use and packed into a byte string. Records sort by side, then
// carried before new, then by position. State files store this layout, so a change needs a new state version.
#pragma once

#include "apps/reconcile/storage/packing.hpp"
#include "apps/reconcile/values/amount.hpp"
#include "apps/reconcile/values/time_zone.hpp"

namespace hanse::reconcile {

// Usable as an index.
enum Side : std::uint8_t { kFile, kChain };

enum RecordFlag : std::uint8_t {
  kHasTime = 1,  // Without it, the record's time is the end of the period in which it was read.
  kUnreadable = 2,
  // These decide the class if no later rule matches the row.
  kDuplicate = 4,
  kAmbiguous = 8,
  // These tell how a file row moves the account's balance.
  kUnbooked = 16,
  kSignDropped = 32,
  kAfterPeriod = 64,
};

class Record {
 public:
  static constexpr std::size_t kOrderSize = 14;  // the leading bytes, up to and including the index

  // An empty record stands for the absent side of a report line.
  Record() = default;
  explicit Record(std::string_view bytes) : bytes_(bytes) {}

  explicit operator bool() const { return !bytes_.empty(); }
  std::string_view bytes() const { return bytes_; }

  Side side() const { return bytes_[0] == 0 ? kFile : kChain; }
  bool is_carried() const { return bytes_[kIsNewAt] == 0; }
  std::uint64_t position() const { return peek<std::uint64_t>(bytes_, kPositionAt); }
  std::uint32_t index() const { return peek<std::uint32_t>(bytes_, kIndexAt); }
  bool has(RecordFlag flag) const { return (bytes_[kFlagsAt] & flag) != 0; }
  bool is_damaged(std::size_t field) const { return ((peek<std::uint16_t>(bytes_, kDamagedAt) >> field) & 1) != 0; }
  TimeSpan time() const {
    const auto first_ms = peek<std::int64_t>(bytes_, kTimeAt);
    return {first_ms, first_ms + peek<std::uint32_t>(bytes_, kDurationAt)};
  }
  std::string_view origin() const { return text(0); }
  std::string_view note() const { return text(1); }
  std::string_view amount_text() const { return text(2); }
  Amount amount() const { return Amount::parse(amount_text()).value_or(Amount()); }
  std::string_view value(std::size_t field) const { return text(3 + field); }
  // Returns the packed amount and values, which are equal for duplicates.
  std::string_view content() const { return texts_from(2); }

  // Identifies the row's content and time, wherever it appears in a file.
  std::uint64_t fingerprint() const;
  // Returns the id for reports and [accepted]. That of a file row is content_id(), a dash and its position.
  std::string id() const;
  std::string content_id() const;
  // Returns a digest of the content and the position. [accepted] also takes this for a file row.
  std::string position_id() const;

  std::string with_flag(RecordFlag flag) const;
  std::string with_damage(std::size_t field) const;
  // Returns the record as the next run will see it.
  std::string as_carried(std::string_view file_name) const;

 private:
  static constexpr std::size_t kIsNewAt = 1;
  static constexpr std::size_t kPositionAt = 2;
  static constexpr std::size_t kIndexAt = 10;
  static constexpr std::size_t kFlagsAt = 14;
  static constexpr std::size_t kDamagedAt = 15;
  static constexpr std::size_t kTimeAt = 17;
  static constexpr std::size_t kDurationAt = 25;
  static constexpr std::size_t kTextsAt = 29;

  std::string_view texts_from(std::size_t index) const {
    std::string_view rest = bytes_.substr(kTextsAt);
    for (std::size_t i = 0; i < index; ++i) unpack_text(rest);
    return rest;
  }
  std::string_view text(std::size_t index) const {
    std::string_view rest = texts_from(index);
    return unpack_text(rest);
  }

  std::string_view bytes_;
};

// A record under construction. Reusing a draft avoids allocations.
struct RecordDraft {
  RecordDraft(Side side_of_rows, std::size_t field_count, std::int64_t period_end_ms)
      : side(side_of_rows), undated_ms(period_end_ms - 1), values(field_count) {}

  // Starts the row with this row number or block number.
  void reset(std::uint64_t new_position);
  // Marks the row as unreadable, and keeps the first reason.
  void reject(std::string_view column, std::string_view text, std::string_view expected);
  // The record is valid until the next call.
  Record finish();

  Side side;
  std::int64_t undated_ms;
  std::uint64_t position = 0;
  std::uint32_t index = 0;
  std::uint8_t flags = 0;  // finish() adds kHasTime and kUnreadable.
  std::uint16_t damaged_fields = 0;
  std::optional<TimeSpan> time;
  std::optional<Amount> amount;
  std::string origin;  // the transaction's hash, or the name of a carried row's file or of one of several files
  std::string note;    // why the row is unreadable
  std::vector<std::string> values;
  std::string packed;
};

}  // namespace hanse::reconcile
