// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The output that the actions of `hanse confidential` share.
#pragma once

#include "base/display/text_table.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "cli/shell/commands.hpp"
#include "client/confidential/token.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli::confidential_verbs {

// Writes the same fields as rows of text and as members of a JSON object.
struct Fields {
  Fields() { json.begin_object(); }

  static std::string base_units_key(std::string_view name) {
    return name == "amount" ? "base_units" : fmt::format("{}_base_units", name);
  }

  Fields& text(const char* name, const std::string& value) {
    json.key(name).text(value);
    if (!value.empty()) rows.push_back({name, value});
    return *this;
  }
  Fields& number(const char* name, std::uint64_t value) {
    json.key(name).number(value);
    rows.push_back({name, std::to_string(value)});
    return *this;
  }
  Fields& amount(const char* name, const wallet::Token& token, const U256& value) {
    json.key(name).text(shell::format_amount(value, token.currency().decimals));
    json.key(base_units_key(name)).text(value.to_decimal());
    rows.push_back({name, token.format_amount(value)});
    return *this;
  }
  // A sum that lacks some of its terms is null, and the rest gets the name readable_NAME.
  Fields& sum(const char* name, const wallet::Token& token, const U256& value, bool is_complete) {
    if (is_complete) return amount(name, token, value);
    json.key(name).null().key(base_units_key(name)).null();
    return amount(fmt::format("readable_{}", name).c_str(), token, value);
  }
  // The members are null if no key could decrypt the amount.
  Fields& decrypted(const wallet::Token& token, std::optional<std::uint64_t> value) {
    if (value) return amount("amount", token, *value);
    json.key("amount").null().key("base_units").null();
    rows.push_back({"amount", "unreadable"});
    return *this;
  }
  Fields& block(BlockNumber value) {
    json.key("block_number").number(value);
    rows.push_back({"block", std::to_string(value)});
    return *this;
  }
  Fields& outcome(const client::Outcome& sent) {
    if (sent.is_repeat) print_notice(kRepeatNotice);
    return text("transaction", sent.transaction_hash).block(sent.block_number);
  }
  Answer take() { return {format_table(rows), json.end_object().take()}; }
  Answer take(const Verdict& verdict) {
    json.key("complete").boolean(verdict.unchecked().empty());
    return {format_table(rows), json.end_object().take(), kDone, verdict};
  }
  // Unless `gap` is empty, the verdict is incomplete for that reason.
  Answer take_unless_incomplete(const std::string& gap) {
    Verdict verdict;
    if (!gap.empty()) verdict.omit(gap);
    return take(verdict);
  }

  std::vector<TextRow> rows;
  JsonWriter json;
};

inline Answer render_hold(const wallet::Token& token, const wallet::StoredHold& hold) {
  constexpr std::uint64_t kYear10000 = 253'402'300'800;  // A hold's creator can choose any deadline.
  const std::int64_t deadline_ms = static_cast<std::int64_t>(std::min(hold.deadline_s, kYear10000)) * 1000;
  const bool has_expired = deadline_ms + 1000 <= wall_clock_ms();
  Fields fields;
  fields.number("hold", hold.id).text("from", to_hex0x(hold.from)).text("to", to_hex0x(hold.to));
  fields.decrypted(token, hold.amount).text("settler", to_hex0x(hold.settler));
  fields.text("deadline", hold.deadline_s < kYear10000 ? utc_text(deadline_ms) : "never");
  fields.json.key("expired").boolean(has_expired);
  if (has_expired) fields.rows.push_back({"expired", "yes"});
  return fields.text("reference", hold.reference).take();
}

}  // namespace hanse::cli::confidential_verbs
