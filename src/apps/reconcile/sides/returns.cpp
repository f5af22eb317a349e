// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/returns.hpp"

#include "apps/reconcile/values/digest.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

Returns::Returns(const Rules& rules) : rules_(rules), items_(rules.sorter_bytes() / 8) {
  for (const MatchRule& rule : rules.matches)
    if (key_fields_.empty()) key_fields_ = rule.keys;
  for (const Condition& condition : rules.file_conditions)
    has_filters_ |= condition.effect != Condition::Effect::make_negative;
}

bool Returns::has_key(Record record) const {
  return std::ranges::any_of(key_fields_, [&](std::size_t field) { return !record.value(field).empty(); });
}

// A return is filed under the amount of its payment.
void Returns::add(Record record, Role role, std::string_view payload) {
  std::string_view amount = record.amount_text();
  const bool is_debit = consume(amount, "-") || record.has(kSignDropped);
  std::uint64_t key = stable_hash(amount, is_debit != (role >= Role::marked_return) ? 1 : 0);
  for (const std::size_t field : key_fields_) key = stable_hash(record.value(field), key);
  item_.clear();
  pack(item_, key);
  pack(item_, std::to_underlying(role));
  items_.add(item_.append(payload));
  has_candidates_ |= role >= Role::marked_return;
}

void Returns::add_payment(Record record, std::string_view exclusion, bool is_in_period) {
  if (!has_filters_ || record.amount_text().empty() || record.amount_text() == "0") return;
  add(record, exclusion.empty() ? Role::compared : Role::excluded, exclusion);
  // With [balance], the closing balance shows whether the money is still there.
  if (!exclusion.empty() && is_in_period && rules_.file.checks_returns && !rules_.balance && has_key(record))
    add(record, Role::possible_return, record.bytes());
}

void Returns::add_return(Record record, bool is_excluded_alone) {
  // An amount alone does not identify the payment, so the row's own cells must agree with the exclusion.
  const char may_follow = is_excluded_alone || has_key(record) ? 1 : 0;
  add(record, Role::marked_return, std::string(1, may_follow).append(record.bytes()));
}

Result<void> Returns::finish(const RecordVisitor& visit, Caveats& caveats) {
  if (!has_candidates_) return {};
  std::uint64_t key = 0;
  bool is_compared = false, has_doubt = false;
  std::string exclusion;
  return items_.for_each([&](std::string_view item) {
    if (const auto next = unpack<std::uint64_t>(item); next != std::exchange(key, next)) {
      is_compared = false;
      exclusion.clear();
    }
    const auto role = static_cast<Role>(unpack<std::uint8_t>(item));
    if (role == Role::compared) is_compared = true;
    if (role == Role::excluded && !is_compared) exclusion = item;
    if (role == Role::marked_return) visit(Record(item.substr(1)), item[0] != 0 ? std::string_view(exclusion) : "");
    if (role == Role::possible_return && is_compared && !std::exchange(has_doubt, true)) {
      const Record record(item);
      caveats.doubts.push_back(fmt::format(
          "a filter excludes row {}{}{}, which has the keys and the opposite amount of a compared row, so it may be a "
          "return. Add a [balance] rule, compare both directions, or set [file] check_returns = false.",
          record.position(), record.origin().empty() ? "" : " of ", printable(record.origin())));
    }
    return Result<void>();
  });
}

}  // namespace hanse::reconcile
