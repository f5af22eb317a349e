// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/governors.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/governance/committee_record.hpp"
#include "sim/whole/world.hpp"

namespace hanse::whole {
namespace {

using enum ChangeType;

constexpr std::uint64_t kRecent = 10;                   // so many proposals back people vote
constexpr BlockNumber kLong = 1'000;                    // that a proposal is open for
constexpr TimeUs kCommitteeStallTimeoutUs = 4'000'000;  // until the sealers help a committee that cannot decide

template <class Value>
std::optional<Value> row_of(const ledger::LedgerView& view, std::string_view table, BytesView key) {
  const auto row = view.get(state::table_key(table, key));
  if (!row || !*row) return std::nullopt;
  auto value = tars::decode<Value>(**row);
  return value ? std::optional(std::move(*value)) : std::nullopt;
}

Bytes id_bytes(std::uint64_t id) {
  Bytes bytes;
  append_be(bytes, id);
  return bytes;
}

std::uint64_t stored_number(const ledger::LedgerView& view, std::string_view table) {
  const auto row = view.get(state::table_key(table, {}));
  return row && *row ? read_be<std::uint64_t>((*row)->data()) : 0;
}

std::optional<precompiled::CommitteeProposal> proposal_of(const ledger::LedgerView& view, std::uint64_t id) {
  return row_of<precompiled::CommitteeProposal>(view, "proposals", id_bytes(id));
}

std::vector<std::uint64_t> open_proposals(const ledger::LedgerView& view, std::uint64_t recent) {
  std::vector<std::uint64_t> ids;
  const std::uint64_t count = stored_number(view, "proposals");
  for (std::uint64_t id = count - std::min(count, recent) + 1; id <= count; ++id)
    if (const auto proposal = proposal_of(view, id); proposal && proposal->status == ProposalStatus::open)
      ids.push_back(id);
  return ids;
}

bool has_voted(const precompiled::CommitteeProposal& proposal, const Address& account) {
  return std::ranges::any_of(proposal.votes, [&](const auto& vote) { return vote.voter() == account; });
}

bool signs_acts(const GroupConfig& config, const NodeId& node) {
  return is_sealer(config, node) || is_candidate(config, node);
}

}  // namespace

Committee Governors::first_committee() {
  Committee committee;
  const std::size_t count = world_.prng().chance(1, 6) ? 1 : world_.prng().between(3, 6);
  for (std::size_t i = 0; i < count; ++i)
    committee.governors.push_back({accounts_[i], static_cast<std::uint32_t>(world_.prng().between(1, 3))});
  return committee;
}

std::optional<Governors::Request> Governors::next(std::size_t person, const ledger::LedgerView& view,
                                                  const std::optional<Address>& forwarder) {
  if (world_.healed()) return next_return(person, view);
  const auto committee = row_of<Committee>(view, kCommitteeTable, {});
  const bool has_vote = committee && governor_for(*committee, accounts_[person]) != nullptr;
  if (!has_vote && world_.prng().chance(9, 10)) return std::nullopt;
  const std::uint64_t draw = world_.prng().below(100);
  if (draw < 55) return vote(person, view);
  if (draw < 75) return propose(person);
  if (draw < 79) return withdraw(person, some_id(view));
  if (draw < 84) return count_again(person, some_id(view));
  if (draw < 89) return let_sign(person);
  if (draw < 94) return suspend(person, view);
  if (draw < 95) return new_committee(person, view);
  return go_past(person, view, forwarder);
}

// ---- what they want ----
Address Governors::some_candidate() { return accounts_[world_.prng().below(accounts_.size() - 1)]; }

std::string Governors::some_node() {
  return to_hex(world_.keys()[world_.prng().below(world_.keys().size())].public_key);
}

std::uint64_t Governors::some_id(const ledger::LedgerView& view) {
  const std::uint64_t count = stored_number(view, "proposals");
  const auto open = open_proposals(view, kRecent);
  if (!open.empty() && world_.prng().chance(5, 6)) return open[world_.prng().below(open.size())];
  return count + 1 - std::min(count, world_.prng().below(kRecent));
}

Change Governors::next_change() {
  Prng& prng = world_.prng();
  const auto below = [&](std::uint64_t bound) { return static_cast<std::uint32_t>(prng.below(bound)); };
  const std::uint64_t draw = prng.below(100);
  if (draw < 30) return {.type = governor, .account = some_candidate(), .weight = below(4)};
  if (draw < 50) return {.type = node_weight, .name = some_node(), .weight = below(4), .adds = prng.chance(5, 6)};
  if (draw < 57) return {.type = node_removal, .name = some_node()};
  if (draw < 62) return {.type = rates, .weight = 50 + below(40), .rate = static_cast<std::uint8_t>(50 + below(40))};
  if (draw < 76) {
    constexpr std::string_view kSubjects[] = {"committee", "members", "settings", "accounts"};
    constexpr std::uint8_t kRates[] = {0, 60, 75, 85, 100};
    return {.type = threshold, .name = std::string(kSubjects[below(4)]), .rate = kRates[below(5)]};
  }
  if (draw < 84) return precompiled::status_change(accounts_.back(), below(2));
  if (prng.chance(1, 3)) return {.type = setting, .name = "consensus_leader_period", .value = std::to_string(below(4))};
  return {.type = setting, .name = "tx_count_limit", .value = std::to_string(below(10))};
}

Governors::Request Governors::propose(std::size_t person) {
  Prng& prng = world_.prng();
  Propose what{.blocks = prng.chance(1, 3) ? between(prng, 0, 12) : kLong};
  for (std::uint64_t count = prng.chance(1, 3) ? prng.between(2, 4) : 1; count > 0; --count)
    what.changes.push_back(next_change());
  return request(person, std::move(what));
}

Governors::Request Governors::vote(std::size_t person, const ledger::LedgerView& view) {
  const auto open = open_proposals(view, kRecent);
  if (open.empty() && world_.prng().chance(5, 6)) return propose(person);
  std::uint64_t id = some_id(view);
  for (const std::uint64_t other : open) {  // mostly where the vote is missing
    const auto proposal = proposal_of(view, other);
    if (proposal && !has_voted(*proposal, accounts_[person]) && world_.prng().chance(2, 3)) id = other;
  }
  return request(person, CastVote{id, world_.prng().chance(5, 6)});
}

Governors::Request Governors::let_sign(std::size_t person) {
  Prng& prng = world_.prng();
  LetSign what{.needed = static_cast<std::uint32_t>(prng.between(1, 2))};
  std::vector<abi::Value> words;
  for (std::uint64_t count = prng.between(1, 3); count > 0; --count) {
    what.accounts.push_back(prng.chance(1, 2) ? accounts_[person] : some_candidate());
    words.emplace_back(U256::from_be(what.accounts.back()));
  }
  Bytes input = call_of("setSigners(address[],uint32)", {abi::list(words), U256(what.needed)});
  return {kCommitteeManager, std::move(input), {accounts_[person], std::move(what)}};
}

// ---- what the sealers decide ----
Governors::Request Governors::suspend(std::size_t person, const ledger::LedgerView& view) {
  Prng& prng = world_.prng();
  const std::size_t suspended = prng.below(world_.keys().size());
  std::vector<std::size_t> signers;
  for (std::size_t node = 0; node < world_.keys().size(); ++node) {
    const bool may = signs_acts(view.config(), world_.keys()[node].public_key) && node != suspended;
    if (prng.chance(may ? 9 : 1, 10)) signers.push_back(node);
  }
  if (!signers.empty() && prng.chance(1, 2)) signers.back() = signers.front();
  return request(person,
                 {view.config().chain_id,
                  view.config().group_id,
                  stored_number(view, "acts of sealers") + 1,
                  view.head().number + between(prng, 0, 20),
                  {},
                  world_.keys()[suspended].public_key,
                  between(prng, 1, 10)},
                 signers);
}

Governors::Request Governors::new_committee(std::size_t person, const ledger::LedgerView& view) {
  precompiled::SealersAct act{view.config().chain_id,
                              view.config().group_id,
                              stored_number(view, "acts of sealers") + 1,
                              view.head().number + 20,
                              {},
                              {},
                              0};
  for (std::size_t i = 0; i < 3; ++i) act.governors.push_back({accounts_[i], 1});
  std::vector<std::size_t> signers;
  for (std::size_t node = 0; node < world_.keys().size(); ++node)
    if (signs_acts(view.config(), world_.keys()[node].public_key)) signers.push_back(node);
  return request(person, act, signers);
}

// ---- past the committee ----
Governors::Request Governors::go_past(std::size_t person, const ledger::LedgerView& view,
                                      const std::optional<Address>& forwarder) {
  Prng& prng = world_.prng();
  constexpr Address kSettings = built_in(0x1000), kMembers = built_in(0x1003);
  Request request{kSettings, {}, {accounts_[person], PastCommittee{}}};
  switch (prng.below(forwarder ? 6 : 3)) {
    case 0:
      request.to = kMembers;
      request.input = call_of("remove(string)", {some_node()});
      break;
    case 1:
      request.to = kMembers;
      request.input = call_of("setWeight(string,uint256)", {some_node(), U256(2)});
      break;
    case 2:
      request.input = call_of("setValueByKey(string,string)", {"tx_count_limit", std::to_string(prng.between(10, 20))});
      break;
    default:
      request.to = kCommitteeManager;
      request.input = call_of("voteProposal(uint256,bool)", {U256(some_id(view)), U256(1)});
  }
  if (!forwarder || (request.to != kCommitteeManager && prng.chance(1, 2))) return request;
  Bytes input = to_bytes(U256::from_be(request.to).to_be());
  append(input, request.input);
  return {*forwarder, std::move(input), std::move(request.deed)};
}

// ---- once everything has healed ----
// Who was removed follows no further: the committee lets everybody observe again, so that all nodes become level.
std::optional<Governors::Request> Governors::next_return(std::size_t person, const ledger::LedgerView& view) {
  std::vector<std::string> missing;
  for (const KeyPair& key : world_.keys())
    if (!is_member(view.config(), key.public_key)) missing.push_back(to_hex(key.public_key));
  if (missing.empty()) return std::nullopt;
  if (world_.healed_for() > kCommitteeStallTimeoutUs && world_.prng().chance(1, 50)) return new_committee(person, view);
  const auto committee = row_of<Committee>(view, kCommitteeTable, {});
  const hanse::Governor* own = committee ? governor_for(*committee, accounts_[person]) : nullptr;
  if (!own) return std::nullopt;
  for (const std::uint64_t id : open_proposals(view, kLong)) {
    const auto proposal = proposal_of(view, id);
    if (!proposal || precompiled::status_at(*proposal, *committee, {view.head().number + 1}) != ProposalStatus::open)
      continue;
    const Change& change = proposal->change;
    const bool helps = proposal->more.empty() && change.type == node_weight && change.weight == 0 && change.adds &&
                       std::ranges::find(missing, change.name) != missing.end();
    if (helps && !has_voted(*proposal, accounts_[person])) return request(person, CastVote{id, true});
    if (!helps && proposal->proposer == own->account) return withdraw(person, id);
    if (helps) std::erase(missing, change.name);
  }
  if (missing.empty()) return std::nullopt;
  return request(person, Propose{{{.type = node_weight, .name = missing.front(), .adds = true}}, kLong});
}

// ---- requests ----
Bytes Governors::call_of(std::string_view signature, std::initializer_list<abi::Value> arguments) const {
  Bytes input = precompiled::selector(world_.plan().config.suite, signature);
  append(input, abi::encode(arguments));
  return input;
}

Governors::Request Governors::request(std::size_t person, Propose what) const {
  std::vector<abi::Value> changes;
  changes.reserve(what.changes.size());
  for (const Change& change : what.changes)
    changes.emplace_back(abi::Tail{abi::encode(precompiled::members_of(change))});
  Bytes input = call_of("createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)",
                        {abi::list(changes), U256(static_cast<std::uint64_t>(what.blocks))});
  return {kCommitteeManager, std::move(input), {accounts_[person], std::move(what)}};
}

Governors::Request Governors::request(std::size_t person, CastVote what) const {
  return {kCommitteeManager,
          call_of("voteProposal(uint256,bool)", {U256(what.id), U256(std::uint64_t{what.agrees})}),
          {accounts_[person], what}};
}

Governors::Request Governors::withdraw(std::size_t person, std::uint64_t id) const {
  return {kCommitteeManager, call_of("revokeProposal(uint256)", {U256(id)}), {accounts_[person], Withdraw{id}}};
}

Governors::Request Governors::count_again(std::size_t person, std::uint64_t id) const {
  return {kProposalManager, call_of("refreshProposalStatus(uint256)", {U256(id)}), {accounts_[person], CountAgain{id}}};
}

Governors::Request Governors::request(std::size_t person, const precompiled::SealersAct& act,
                                      const std::vector<std::size_t>& signers) const {
  const Suite suite = world_.plan().config.suite;
  const Hash digest = precompiled::digest_of(suite, act);
  SealersDecide what{act, {}};
  std::vector<Bytes> signatures;
  std::vector<abi::Value> texts;
  for (const std::size_t signer : signers) {
    what.signers.push_back(world_.keys()[signer].public_key);
    signatures.push_back(sign(world_.keys()[signer], digest));
  }
  texts.reserve(signatures.size());
  for (const Bytes& signature : signatures) texts.emplace_back(as_text(signature));
  const std::string text = act.to_text();
  return {built_in(0x1005),
          call_of("carryOutAct(string,bytes[])", {text, abi::list(texts)}),
          {accounts_[person], std::move(what)}};
}

Governors::Question Governors::next_question(const ledger::LedgerView& view) {
  if (world_.prng().chance(1, 2)) return {kCommittee, call_of("getCommitteeInfo()", {}), std::nullopt};
  const std::uint64_t id = some_id(view);
  return {kProposalManager, call_of("getProposalStatus(uint256)", {U256(id)}), id};
}

}  // namespace hanse::whole
