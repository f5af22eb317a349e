// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/accounts/statement.hpp"

#include "apps/reconcile/storage/packing.hpp"

namespace hanse::reconcile {

std::string pack_statement(const Statement& statement) {
  std::string item;
  for (const std::string& text : {statement.account, statement.currency, statement.name, statement.series})
    pack_text(item, text);
  for (const auto& balance : {statement.opening, statement.closing}) pack_text(item, balance ? balance->to_text() : "");
  for (const std::int64_t value :
       {statement.number.value_or(-1), statement.page, statement.days.first, statement.days.last,
        statement.booking_days.last, static_cast<std::int64_t>(statement.digest)})
    pack(item, value);
  for (const bool flag : {statement.has_stated_days, statement.is_closing_stated, statement.is_interim})
    item += static_cast<char>(flag);
  return item;
}

Statement unpack_statement(std::string_view item) {
  Statement statement{.latest_place = 0, .is_carried = true};
  for (std::string* text : {&statement.account, &statement.currency, &statement.name, &statement.series})
    *text = unpack_text(item);
  for (auto* balance : {&statement.opening, &statement.closing}) *balance = Amount::parse(unpack_text(item));
  if (const auto number = unpack<std::int64_t>(item); number >= 0) statement.number = number;
  for (auto* value : {&statement.page, &statement.days.first, &statement.days.last, &statement.booking_days.last})
    *value = unpack<std::int64_t>(item);
  statement.digest = unpack<std::uint64_t>(item);
  for (bool* flag : {&statement.has_stated_days, &statement.is_closing_stated, &statement.is_interim})
    *flag = unpack<std::uint8_t>(item) != 0;
  return statement;
}

}  // namespace hanse::reconcile
