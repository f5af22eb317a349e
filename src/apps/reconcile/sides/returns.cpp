// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/returns.hpp"

#include "apps/reconcile/values/digest.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

namespace {

constexpr std::size_t kCandidateBitCount = std::size_t{1} << 23;

}  // namespace

Returns::Returns(const Rules& rules, Memory memory)
    : rules_(rules), memory_(std::move(memory)), items_(rules.sorter_bytes() / 8) {
  for (const MatchRule& rule : rules.matches)
    if (key_fields_.empty()) key_fields_ = rule.keys;
  for (const Condition& condition : rules.file_conditions)
    has_filters_ |= condition.effect <= Condition::Effect::exclude;
}

bool Returns::has_key(Record record) const {
  return std::ranges::any_of(key_fields_, [&](std::size_t field) { return !record.value(field).empty(); });
}

// A return is filed under the amount of its payment.
void Returns::add(Record record, Role role, std::int64_t time_ms, std::string_view payload, bool is_any_amount) {
  std::string_view amount = record.amount_text();
  const bool is_debit = consume(amount, "-") || record.has(kSignDropped);
  std::uint64_t key = stable_hash(is_any_amount ? "any" : amount, is_debit != (role >= Role::marked_return) ? 1 : 0);
  for (const std::size_t field : key_fields_) key = stable_hash(record.value(field), key);
  item_.clear();
  pack(item_, key);
  pack(item_, std::to_underlying(role));
  if (role >= Role::marked_return) {
    candidates_.resize(kCandidateBitCount);
    candidates_[key % kCandidateBitCount] = true;
  } else if (memory_.current != nullptr) {
    memory_.current->add(item_);
  }
  if (role != Role::compared) pack(item_, static_cast<std::uint64_t>(std::max<std::int64_t>(time_ms, 0)));
  items_.add(item_.append(payload));
}

void Returns::add_payment(Record record, TimeSpan booked, bool is_filtered_out, bool is_in_period) {
  if (!has_filters_ || record.amount_text().empty() || record.amount_text() == "0") return;
  add(record, is_filtered_out ? Role::excluded : Role::compared, booked.first_ms);
  // With [balance], the closing balance shows whether the money is still there.
  if (!rules_.file.checks_returns || rules_.balance || !has_key(record)) return;
  if (!is_filtered_out) add(record, Role::compared, 0, {}, true);
  if (!is_filtered_out || !is_in_period) return;
  // Some state files know their payments only by the exact amount.
  for (const bool is_any_amount : {false, true})
    add(record, Role::possible_return, booked.last_ms, record.bytes(), is_any_amount);
}

void Returns::add_return(Record record, TimeSpan booked, bool is_excluded_alone) {
  // An amount alone does not identify the payment, so the row's own cells must agree with the exclusion.
  const char may_follow = is_excluded_alone || has_key(record) ? 1 : 0;
  add(record, Role::marked_return, booked.last_ms, std::string(1, may_follow).append(record.bytes()));
}

Result<void> Returns::finish(const RecordVisitor& visit, Caveats& caveats) {
  if (candidates_.empty()) return {};
  const auto add_earlier = [&](std::string_view item) {
    if (candidates_[peek<std::uint64_t>(item) % kCandidateBitCount]) items_.add(item);
    return Result<void>();
  };
  if (memory_.read_earlier) TRY(memory_.read_earlier(add_earlier));
  std::uint64_t key = 0;
  bool is_compared = false, has_doubt = false;
  std::uint64_t excluded_count = 0, first_excluded_ms = 0;  // of the payments that no return has undone
  return items_.for_each([&](std::string_view item) {
    if (const auto next = unpack<std::uint64_t>(item); next != std::exchange(key, next)) {
      is_compared = false;
      excluded_count = 0;
    }
    const auto role = static_cast<Role>(unpack<std::uint8_t>(item));
    const auto time_ms = item.empty() ? 0 : unpack<std::uint64_t>(item);  // Earlier runs store no time.
    if (role == Role::compared) is_compared = true;
    if (role == Role::excluded && !is_compared && excluded_count++ == 0) first_excluded_ms = time_ms;
    if (role == Role::marked_return) {
      const bool follows = item[0] != 0 && excluded_count > 0 && first_excluded_ms <= time_ms;
      excluded_count -= follows ? 1 : 0;
      visit(Record(item.substr(1)), follows ? kExcludedReturn : "");
    }
    if (role == Role::possible_return && is_compared && !std::exchange(has_doubt, true)) {
      const Record record(item);
      caveats.doubts.push_back(fmt::format(
          "a filter excludes row {}{}{}, which has the keys and the opposite sign of a compared row, so it may be a "
          "return. Add a [balance] rule, compare both directions, or set [file] check_returns = false.",
          record.position(), record.origin().empty() ? "" : " of ", printable(record.origin())));
    }
    return Result<void>();
  });
}

}  // namespace hanse::reconcile
