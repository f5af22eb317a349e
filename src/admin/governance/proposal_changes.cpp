// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/proposal_changes.hpp"

#include <algorithm>
#include <limits>

#include "base/display/nearest_word.hpp"
#include "base/lower_case.hpp"
#include "client/requests/abi_text.hpp"
#include "protocol/settings.hpp"

namespace hanse::admin {
namespace {

using precompiled::ProposalType;
using precompiled::ProposedChange;
using enum ProposalType;
using Words = std::span<const std::string>;

constexpr std::string_view kAnd = "and";

template <class Number>
Result<void> read_number(const std::string& text, Number& number) {
  const auto read = U256::from_decimal(text);
  if (!read || *read > U256(std::numeric_limits<Number>::max()))
    return fail(Code::bad_request, "invalid number \"{}\": must be between 0 and {}", text,
                std::numeric_limits<Number>::max());
  number = static_cast<Number>(read->limbs[0]);
  return {};
}

Result<void> read_account(const std::string& text, Address& account) {
  account = TRY(client::parse_address(text));
  return {};
}

Result<void> read_account_and_weight(Words values, ProposedChange& change) {
  TRY(read_account(values[0], change.account));
  return read_number(values[1], change.weight);
}

Result<void> read_rates(Words values, ProposedChange& change) {
  TRY(read_number(values[0], change.weight));
  return read_number(values[1], change.rate);
}

Result<void> read_threshold(Words values, ProposedChange& change) {
  change.name = in_lower_case(values[0]);
  if (subject_named(change.name)) return read_number(values[1], change.rate);
  return fail(Code::bad_request, "unknown subject \"{}\": expected one of {}{}", values[0],
              fmt::join(kSubjectNames, ", "),
              did_you_mean(values[0], {std::begin(kSubjectNames), std::end(kSubjectNames)}));
}

Result<void> read_rules(Words values, ProposedChange& change) {
  change.account = kCommitteeRules;
  return read_number(values[0], change.weight);
}

Result<void> read_setting(Words values, ProposedChange& change) {
  change.name = in_lower_case(values[0]);
  change.value = values[1];
  return {};
}

// The committee takes a node ID in lower case, without a prefix.
std::string bare_node_id(const std::string& text) {
  const std::string id = in_lower_case(text);
  return id.starts_with("0x") ? id.substr(2) : id;
}

Result<void> read_node(Words values, ProposedChange& change) {
  change.name = bare_node_id(values[0]);
  change.adds = true;
  return read_number(values[1], change.weight);
}

Result<void> read_node_removal(Words values, ProposedChange& change) {
  change.name = bare_node_id(values[0]);
  return {};
}

Result<void> read_deploy_type(Words values, ProposedChange& change) { return read_number(values[0], change.weight); }

Result<void> read_deploy_right(Words values, ProposedChange& change) {
  std::uint8_t right = 0;
  const auto account = read_account(values[0], change.account);
  const auto read = account ? read_number(values[1], right) : account;
  change.adds = right != 0;
  return read;
}

Result<void> read_administrator(Words values, ProposedChange& change) {
  TRY(read_account(values[0], change.contract));
  return read_account(values[1], change.account);
}

Result<void> read_vote_computer(Words values, ProposedChange& change) {
  return read_account(values[0], change.account);
}

Result<void> read_account_status(Words values, ProposedChange& change) {
  for (const std::uint32_t status : {0u, 1u, 2u}) {
    change = precompiled::status_change(change.account, status);
    if (change.name == values[1]) return read_account(values[0], change.account);
  }
  return fail(Code::bad_request, "invalid account status \"{}\": expected normal, frozen or abolished{}", values[1],
              did_you_mean(values[1], {"normal", "frozen", "abolished"}));
}

Result<void> read_mint(Words values, ProposedChange& change) {
  const auto amount = U256::from_text(values[1]);
  if (!amount) return fail(Code::bad_request, "invalid amount in wei \"{}\": {}", values[1], amount.error().text);
  change.value = amount->to_decimal();
  return read_account(values[0], change.account);
}

struct Kind {
  std::string_view name;
  ProposalType type;
  std::size_t value_count;
  std::string_view values;  // as --help shows them
  Result<void> (*read)(Words values, ProposedChange& change);
};
constexpr Kind kKinds[] = {
    {"governor", governor, 2, "ADDRESS WEIGHT (0 removes the governor)", read_account_and_weight},
    {"rates", rates, 2, "VOTE% AGREE%", read_rates},
    {"threshold", threshold, 2, "SUBJECT PERCENT (of the total weight; 0 restores the default)", read_threshold},
    {"setting", setting, 2, "KEY VALUE", read_setting},
    {"node", node_weight, 2, "NODE_ID WEIGHT (0 makes it an observer)", read_node},
    {"remove-node", node_removal, 1, "NODE_ID", read_node_removal},
    {"deployers", deploy_type, 1, "TYPE (0 anyone, 1 allow list, 2 deny list)", read_deploy_type},
    {"deployer", deploy_right, 2, "ADDRESS 1|0 (grant or revoke)", read_deploy_right},
    {"admin", administrator, 2, "CONTRACT ADDRESS", read_administrator},
    {"account", account_status, 2, "ADDRESS normal|frozen|abolished", read_account_status},
    {"mint", mint, 2, "ADDRESS WEI (creates coins)", read_mint},
    {"vote-computer", vote_computer, 1, "CONTRACT", read_vote_computer},
    {"committee-rules", governor, 1, "NUMBER (upgrades the committee's rules)", read_rules},
};

Result<ProposedChange> read_change(Words words) {
  const auto kind = words.empty() ? std::end(kKinds) : std::ranges::find(kKinds, words.front(), &Kind::name);
  if (kind == std::end(kKinds))
    return fail(Code::bad_request, "unknown change \"{}\": expected one of {}{}", words.empty() ? "" : words.front(),
                fmt::join(names_of_changes(), ", "),
                words.empty() ? "" : did_you_mean(words.front(), names_of_changes()));
  if (words.size() != kind->value_count + 1) return fail(Code::bad_request, "{} expects {}", kind->name, kind->values);
  ProposedChange change{.type = kind->type};
  TRY(kind->read(words.subspan(1), change));
  return change;
}

}  // namespace

Result<std::vector<ProposedChange>> read_changes(Words words) {
  std::vector<ProposedChange> changes;
  for (bool more = true; more;) {
    const auto end = std::ranges::find(words, kAnd);
    const auto size = static_cast<std::size_t>(end - words.begin());
    changes.push_back(TRY(read_change(words.first(size))));
    more = end != words.end();
    if (more) words = words.subspan(size + 1);
  }
  return changes;
}

std::vector<std::string> protection_keys() {
  std::vector<std::string> keys;
  for (const NamedFeature& one : kFeatures) {
    if (!Features::newest().has(one.feature)) continue;
    GroupConfig older{.features = {Features::newest().bits & ~(1ULL << std::to_underlying(one.feature))}};
    std::string key = fmt::format("feature_{}", one.name);
    std::ignore = change_setting(older, key, "1", 1);  // It also complains that there are no sealers.
    if (older.features.has(one.feature)) keys.push_back(std::move(key));
  }
  return keys;
}

std::vector<std::string> names_of_changes() {
  std::vector<std::string> names;
  for (const Kind& kind : kKinds) names.emplace_back(kind.name);
  return names;
}

std::string help_of_changes() {
  std::string help = "the change to propose:";
  for (const Kind& kind : kKinds) help += fmt::format("{} {} {}", &kind == kKinds ? "" : ",", kind.name, kind.values);
  return help;
}

}  // namespace hanse::admin
