// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/storage/record.hpp"

#include "apps/reconcile/values/digest.hpp"
#include "apps/reconcile/values/text.hpp"

namespace hanse::reconcile {
namespace {

// The leading letter keeps a spreadsheet from reading the id as a number.
std::string format_id(Side side, std::uint64_t hash) {
  std::string id(15, side == kFile ? 'f' : 'c');
  for (std::size_t i = 1; i < id.size(); ++i) id[i] = "0123456789abcdef"[(hash >> (4 * i)) & 15];
  return id;
}

}  // namespace

std::uint64_t Record::fingerprint() const {
  return stable_hash(content(), has(kHasTime) ? static_cast<std::uint64_t>(time().first_ms) : stable_hash(note()));
}

std::string Record::id() const {
  if (side() == kChain) return position_id();
  std::string id = content_id() + "-" + std::to_string(position());
  return index() == 0 ? id : id + "-" + std::to_string(index() + 1);
}

std::string Record::content_id() const {
  const std::uint64_t seed = has(kHasTime) ? static_cast<std::uint64_t>(time().first_ms) : UINT64_MAX;
  return format_id(side(), stable_hash(note(), stable_hash(content(), seed)));
}

std::string Record::position_id() const {
  std::uint64_t hash = stable_hash(bytes_.substr(kPositionAt, kFlagsAt - kPositionAt), fingerprint());
  if (side() == kChain) hash = stable_hash(origin(), hash);
  else hash = stable_hash(bytes_.substr(kTimeAt, kDurationAt - kTimeAt), hash);
  return format_id(side(), hash);
}

std::string Record::with_flag(RecordFlag flag) const {
  std::string copy(bytes_);
  copy[kFlagsAt] = static_cast<char>(copy[kFlagsAt] | flag);
  return copy;
}

std::string Record::with_damage(std::size_t field) const {
  std::string copy(bytes_.substr(0, kDamagedAt));
  pack(copy, static_cast<std::uint16_t>(peek<std::uint16_t>(bytes_, kDamagedAt) | (1u << field)));
  copy += bytes_.substr(kTimeAt);
  return copy;
}

std::string Record::as_carried(std::string_view file_name) const {
  std::string copy(bytes_.substr(0, kTextsAt));
  copy[kIsNewAt] = 0;
  copy[kFlagsAt] = static_cast<char>(copy[kFlagsAt] & ~kAmbiguous);
  pack_text(copy, side() == kFile && origin().empty() ? file_name : origin());
  copy += texts_from(1);
  return copy;
}

void RecordDraft::reset(std::uint64_t new_position) {
  position = new_position;
  index = 0;
  flags = 0;
  damaged_fields = 0;
  time.reset();
  amount.reset();
  origin.clear();
  note.clear();
  for (std::string& value : values) value.clear();
}

void RecordDraft::reject(std::string_view column, std::string_view text, std::string_view expected) {
  if (!note.empty()) return;
  if (text.empty()) note = fmt::format("{} is empty", excerpt(column));
  else note = fmt::format("{}: \"{}\" is not {}", excerpt(column), excerpt(text), expected);
}

Record RecordDraft::finish() {
  const TimeSpan span = time.value_or(TimeSpan{undated_ms, undated_ms});
  packed.clear();
  packed += static_cast<char>(side);
  packed += '\1';
  pack(packed, position);
  pack(packed, index);
  packed += static_cast<char>(flags | (time ? kHasTime : 0) | (note.empty() ? 0 : kUnreadable));
  pack(packed, damaged_fields);
  pack(packed, span.first_ms);
  pack(packed, static_cast<std::uint32_t>(span.last_ms - span.first_ms));
  pack_text(packed, origin);
  pack_text(packed, note);
  pack_text(packed, amount ? amount->to_text() : std::string());
  for (const std::string& value : values) pack_text(packed, value);
  return Record(packed);
}

}  // namespace hanse::reconcile
