// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/configuration.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "protocol/committee.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kTable = "config";  // epoch(8) → GroupConfig

Bytes key_after(const GroupConfig& config) { return number_key(config.epoch + 1); }

GroupConfig decoded(BytesView row) {
  auto config = tars::decode<GroupConfig>(row);
  CHECK(config.has_value());  // plan_config wrote it
  return std::move(*config);
}

// A price that the caller itself cannot pay might be one that nobody can: it would then stand for ever.
Result<void> check_price(Call& call, const GroupConfig& next) {
  const bool votes_are_free = call.config.features.has(Feature::execution_v2) && is_committee_contract(call.callee.to);
  if (votes_are_free && call.callee.depth == 0) return {};
  U256 cost = next.gas_price;
  const auto balance = TRY(call.balance(call.callee.from));
  if (multiply_by(cost, next.tx_gas_limit) && cost <= balance) return {};
  return fail(Code::refused,
              "at a gas price of {} wei, the caller could not pay for another transaction; fund it first",
              next.gas_price.to_decimal());
}

}  // namespace

Result<GroupConfig> planned_config(Call& call) {
  const auto row = TRY(call.row(kTable, key_after(call.config), length_in(call)));
  return row ? decoded(*row) : call.config;
}

std::string_view confirmed_value(const Call& call, std::string_view key, std::string_view value) {
  const auto is_named = [&](const NamedFeature& one) {
    return one.feature >= Feature::payment_ids && key.starts_with("feature_") && key.substr(8) == one.name;
  };
  const bool is_confirmed = call.is_question || as_text(call.callee.input).contains("accept:irreversible");
  return is_confirmed || std::ranges::none_of(kFeatures, is_named) ? value : "";
}

Result<void> check_plan(Call& call, const GroupConfig& next) {
  TRY(check_change(next, call.config.features));
  return next.gas_price.is_zero() ? Result<void>() : check_price(call, next);
}

Result<void> plan_config(Call& call, GroupConfig next) {
  if (next == call.config) return {};  // and nothing was planned: that would show in the epoch
  next.epoch = call.config.epoch + 1;
  TRY(check_plan(call, next));
  return call.set_row(kTable, key_after(call.config), tars::encode(next), length_in(call));
}

Result<void> plan_config_of_sealers(Call& call, GroupConfig next) {
  next.epoch = call.config.epoch + 1;
  TRY(check_config(next));
  return call.set_row(kTable, key_after(call.config), tars::encode(next), length_in(call));
}

void change_planned_config(const GroupConfig& config, state::Journal& journal, void (*change)(GroupConfig&)) {
  const auto row = journal.row(kTable, key_after(config));  // a fault stays in the journal
  GroupConfig next = row && *row ? decoded(**row) : config;
  next.epoch = config.epoch + 1;
  change(next);
  std::ignore = journal.set_row(kTable, key_after(config), tars::encode(next));
}

void end_suspensions(const GroupConfig& config, const Moment& now, state::Journal& journal) {
  auto next = after_suspensions(config, now);
  if (!next) return;
  next->epoch = config.epoch + 1;
  journal.begin_transaction();
  std::ignore = journal.set_row(kTable, key_after(config), tars::encode(*next));  // a fault stays in the journal
  journal.end_transaction(true);
}

std::optional<GroupConfig> next_config(const GroupConfig& config, const state::StateDiff& diff) {
  if (!config.features.has(Feature::membership)) return std::nullopt;
  const auto planned = diff.find(state::table_key(kTable, key_after(config)));
  return planned ? std::optional(decoded(*planned->value)) : std::nullopt;
}

}  // namespace hanse::precompiled
