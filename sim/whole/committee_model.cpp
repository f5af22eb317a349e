// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/committee_model.hpp"

#include <algorithm>
#include <numeric>
#include <ranges>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "codec/abi.hpp"

namespace hanse::whole {
namespace {

using enum ChangeType;

std::string subject_of(ChangeType type) {
  if (type == ChangeType::governor || type == rates) return "committee";
  if (type == node_weight || type == node_removal) return "members";
  return type == setting ? "settings" : type == account_status ? "accounts" : "";
}

bool takes_two_thirds(const Change& change) {
  const std::string subject = subject_of(change.type);
  return subject == "committee" || subject == "members" || change.type == threshold;
}

bool is_same_thing(const Change& a, const Change& b) {
  return a.type == b.type && a.account == b.account && a.name == b.name;
}

std::string wanted_value(const Change& change) {
  if (change.type == setting) return change.value;
  if (change.type == rates) return fmt::format("{} {}", change.weight, change.rate);
  return change.type == node_removal ? "" : std::to_string(change.type == threshold ? change.rate : change.weight);
}

std::size_t sealer_count(const std::map<std::string, Weight>& nodes) {
  return static_cast<std::size_t>(std::ranges::count_if(nodes, [](const auto& node) { return node.second > 0; }));
}

std::string weights_text(const std::map<std::string, Weight>& nodes) {
  std::string text;
  for (const auto& [node, weight] : nodes) text += fmt::format(" {}…:{}", node.substr(0, 6), weight);
  return text;
}

}  // namespace

CommitteeModel::CommitteeModel(const Genesis& genesis) : is_raft_(genesis.config.features.has(Feature::raft)) {
  for (const hanse::Governor& one : genesis.committee.governors)
    group_.governors.push_back({.account = one.account, .weight = one.weight});
  if (genesis.config.rotation) seats_ = genesis.config.rotation->seats;
  for (const Sealer& sealer : sealers_and_candidates(genesis.config)) group_.nodes[to_hex(sealer.node)] = sealer.weight;
  for (const NodeId& node : genesis.config.observers) group_.nodes[to_hex(node)] = 0;
  group_.settings = {{"tx_count_limit", std::to_string(genesis.config.tx_count_limit)},
                     {"consensus_leader_period", std::to_string(genesis.config.leader_period)}};
}

void CommitteeModel::begin_block(BlockNumber number) {
  number_ = number;
  for (const auto& [node, suspension] : group_.suspended)
    if (suspension.last_block <= number) group_.nodes[node] = suspension.weight;
  std::erase_if(group_.suspended, [&](const auto& one) { return one.second.last_block <= number; });
}

std::optional<std::uint64_t> CommitteeModel::take(const Deed& deed) {
  const Group before = group_;
  const Answer answer = std::visit([&](const auto& what) { return on(deed.from, what); }, deed.what);
  if (!answer) group_ = before;
  return answer;
}

// ---- who governs ----
CommitteeModel::Governor* CommitteeModel::governor(const Address& account) {
  const auto found = std::ranges::find(group_.governors, account, &Governor::account);
  return found == group_.governors.end() ? nullptr : &*found;
}

// Whoever governs and has left its vote to nobody votes for itself, whatever others call it.
CommitteeModel::Governor* CommitteeModel::governor_of_voter(const Address& account) {
  Governor* own = governor(account);
  if (own && own->signers.empty()) return own;
  const auto found =
      std::ranges::find_if(group_.governors, [&](const auto& one) { return one.signers.contains(account); });
  return found == group_.governors.end() ? nullptr : &*found;
}

void CommitteeModel::forget_votes_for(const Address& governor, const std::set<Address>& but_of) {
  for (Proposal& proposal : group_.proposals)
    std::erase_if(proposal.votes,
                  [&](const Vote& vote) { return vote.governor == governor && !but_of.contains(vote.voter); });
}

void CommitteeModel::forget_governor(const Address& account) {
  forget_votes_for(account);
  for (Proposal& proposal : group_.proposals) proposal.proposer_left |= proposal.proposer == account;
}

CommitteeModel::Answer CommitteeModel::on(const Address& from, const LetSign& what) {
  Governor* own = governor_of_voter(from);
  const std::set<Address> accounts(what.accounts.begin(), what.accounts.end());
  if (!own || accounts.empty() || accounts.size() != what.accounts.size()) return std::nullopt;
  if (what.needed == 0 || what.needed > accounts.size()) return std::nullopt;
  for (const Address& account : accounts) {
    Governor *same = governor(account), *other = governor_of_voter(account);
    if ((same && same != own) || (other && other != own)) return std::nullopt;
  }
  own->wishes[from] = {accounts, what.needed};
  const auto asking =
      std::ranges::count_if(own->wishes, [&](const auto& one) { return one.second == own->wishes[from]; });
  if (asking < own->needed) return 0;
  own->signers = accounts;
  own->needed = what.needed;
  own->wishes.clear();
  forget_votes_for(own->account, accounts);
  return 1;
}

// ---- votes ----
ProposalStatus CommitteeModel::status_of(const Proposal& proposal) const {
  if (proposal.status != ProposalStatus::open) return proposal.status;
  if (number_ > proposal.last_block) return ProposalStatus::expired;
  return proposal.proposer_left ? ProposalStatus::withdrawn : ProposalStatus::open;
}

ProposalStatus CommitteeModel::status_of(std::uint64_t id) const {
  return id == 0 || id > group_.proposals.size() ? ProposalStatus::unknown : status_of(group_.proposals[id - 1]);
}

CommitteeModel::Proposal* CommitteeModel::open_proposal(std::uint64_t id) {
  return status_of(id) == ProposalStatus::open ? &group_.proposals[id - 1] : nullptr;
}

std::optional<bool> CommitteeModel::opinion(Governor& governor, const Proposal& proposal) {
  std::size_t yes = 0, no = 0;
  for (const Vote& vote : proposal.votes)
    if (vote.governor == governor.account && governor_of_voter(vote.voter) == &governor) ++(vote.agrees ? yes : no);
  if (yes >= governor.needed) return true;
  const std::size_t voters = std::max<std::size_t>(governor.signers.size(), 1);
  return voters - no < governor.needed ? std::optional(false) : std::nullopt;
}

std::uint64_t CommitteeModel::rate_for(const Change& change) const {
  const auto asked = group_.thresholds.find(subject_of(change.type));
  const std::uint64_t rate = asked == group_.thresholds.end() ? 0 : asked->second;
  return takes_two_thirds(change) ? rate : std::max(rate, group_.agreed_rate);
}

ProposalStatus CommitteeModel::decision(const Proposal& proposal) {
  std::uint64_t all = 0, agreed = 0, against = 0, rate = 0;
  for (Governor& governor : group_.governors) {
    const auto agrees = opinion(governor, proposal);
    all += governor.weight;
    if (agrees) (*agrees ? agreed : against) += governor.weight;
  }
  CHECK(all > 0);
  for (const Change& change : proposal.changes) rate = std::max(rate, rate_for(change));
  const auto percent = [&](std::uint64_t weight) { return (weight * 100 + all - 1) / all; };  // rounded up
  const bool two_thirds = std::ranges::any_of(proposal.changes, takes_two_thirds);
  const auto suffices = [&](std::uint64_t weight) {
    return percent(weight) >= rate && (!two_thirds || 3 * weight >= 2 * all);
  };
  if (!suffices(all - against)) return ProposalStatus::rejected;
  const bool enough_voted =
      std::ranges::all_of(proposal.changes, takes_two_thirds) || percent(agreed + against) >= group_.voted_rate;
  return suffices(agreed) && enough_voted ? ProposalStatus::passed : ProposalStatus::open;
}

bool CommitteeModel::count(Proposal& proposal) {
  proposal.status = decision(proposal);
  if (proposal.status != ProposalStatus::passed) return true;
  ++group_.counts.passed;
  group_.counts.passed_together += proposal.changes.size() > 1;
  group_.counts.by_several += std::ranges::any_of(
      group_.governors, [&](Governor& one) { return one.needed > 1 && opinion(one, proposal) == true; });
  return make(std::vector(proposal.changes));
}

bool CommitteeModel::is_about_something_open(const Change& change) {
  return std::ranges::any_of(group_.proposals, [&](const Proposal& proposal) {
    return status_of(proposal) == ProposalStatus::open &&
           std::ranges::any_of(proposal.changes, [&](const Change& other) { return is_same_thing(change, other); });
  });
}

CommitteeModel::Answer CommitteeModel::on(const Address& from, const Propose& what) {
  const Governor* own = governor_of_voter(from);
  if (!own || what.changes.empty()) return std::nullopt;
  for (std::size_t i = 0; i < what.changes.size(); ++i) {
    const Change& change = what.changes[i];
    if (is_about_something_open(change) || present_value(change) == wanted_value(change)) return std::nullopt;
    for (std::size_t j = 0; j < i; ++j)
      if (is_same_thing(change, what.changes[j])) return std::nullopt;
  }
  const Address proposer = own->account;
  const Group before = group_;
  if (!make(what.changes)) return std::nullopt;
  group_ = before;
  group_.proposals.push_back({.changes = what.changes,
                              .proposer = proposer,
                              .last_block = number_ + what.blocks,
                              .votes = {{proposer, from, true}}});
  return count(group_.proposals.back()) ? Answer(group_.proposals.size()) : std::nullopt;
}

CommitteeModel::Answer CommitteeModel::on(const Address& from, const CastVote& what) {
  const Governor* own = governor_of_voter(from);
  Proposal* proposal = open_proposal(what.id);
  if (!own || !proposal) return std::nullopt;
  for (const Vote& vote : proposal->votes)
    if (vote.governor == own->account && vote.voter == from) return std::nullopt;
  proposal->votes.push_back({own->account, from, what.agrees});
  return count(*proposal) ? Answer(0) : std::nullopt;
}

CommitteeModel::Answer CommitteeModel::on(const Address& from, const Withdraw& what) {
  const Governor* own = governor_of_voter(from);
  Proposal* proposal = open_proposal(what.id);
  if (!own || !proposal || proposal->proposer != own->account) return std::nullopt;
  proposal->status = ProposalStatus::withdrawn;
  return 0;
}

CommitteeModel::Answer CommitteeModel::on(const Address&, const CountAgain& what) {
  Proposal* proposal = open_proposal(what.id);
  if (proposal && !count(*proposal)) return std::nullopt;
  const ProposalStatus status = proposal ? proposal->status : status_of(what.id);
  return status == ProposalStatus::unknown ? std::nullopt : Answer(static_cast<std::uint64_t>(status));
}

// ---- what is decided ----
std::string CommitteeModel::present_value(const Change& change) const {
  const auto in = [](const auto& values, const auto& key) {
    const auto found = values.find(key);
    return found == values.end() ? std::uint64_t{0} : static_cast<std::uint64_t>(found->second);
  };
  if (change.type == setting) return group_.settings.at(change.name);
  if (change.type == rates) return fmt::format("{} {}", group_.voted_rate, group_.agreed_rate);
  if (change.type == threshold) return std::to_string(in(group_.thresholds, change.name));
  if (change.type == account_status) return std::to_string(in(group_.statuses, change.account));
  if (change.type == node_weight || change.type == node_removal)
    return group_.nodes.contains(change.name) ? std::to_string(group_.nodes.at(change.name)) : "";
  const auto found = std::ranges::find(group_.governors, change.account, &Governor::account);
  return std::to_string(found == group_.governors.end() ? 0 : found->weight);
}

bool CommitteeModel::make(const std::vector<Change>& changes) {
  if (!std::ranges::all_of(changes, [&](const Change& change) { return make(change); })) return false;
  return std::ranges::all_of(
      changes, [&](const Change& change) { return change.type != node_weight || bears_weight_of(change.name); });
}

bool CommitteeModel::make(const Change& change) {
  const auto is_rate = [](std::uint64_t rate, std::uint64_t least) { return rate >= least && rate <= 100; };
  switch (change.type) {
    case ChangeType::governor:
      return change_governor(change);
    case node_weight:
    case node_removal:
      return change_node(change);
    case rates:
      group_.voted_rate = change.weight;
      group_.agreed_rate = change.rate;
      return is_rate(change.weight, 51) && is_rate(change.rate, 51);
    case threshold: {
      group_.thresholds[change.name] = change.rate;
      const bool is_heavy = change.name == "committee" || change.name == "members";
      return change.rate == 0 || is_rate(change.rate, is_heavy ? 67 : 51);
    }
    case setting:
      group_.settings[change.name] = change.value;
      return change.value != "0";
    case account_status:
      group_.statuses[change.account] = change.weight;
      return true;
    default:
      return false;
  }
}

bool CommitteeModel::change_governor(const Change& change) {
  Governor* found = governor(change.account);
  if (change.weight > 0) {
    if (found) found->weight = change.weight;
    else group_.governors.push_back({.account = change.account, .weight = change.weight});
    return true;
  }
  if (!found || group_.governors.size() == 1) return false;
  group_.governors.erase(group_.governors.begin() + (found - group_.governors.data()));
  forget_governor(change.account);
  ++group_.counts.left;
  return true;
}

bool CommitteeModel::change_node(const Change& change) {
  const auto at = group_.nodes.find(change.name);
  const bool is_member = at != group_.nodes.end(), seals = is_member && at->second > 0,
             is_last = seals && sealer_count(group_.nodes) == 1;
  group_.suspended.erase(change.name);
  if (change.type == node_removal) return is_member && !is_last && group_.nodes.erase(change.name) == 1;
  if (change.adds && change.weight == 0) {
    group_.nodes[change.name] = 0;
    return !is_last;
  }
  if (!is_member || change.weight == 0 || (!change.adds && !seals)) return false;
  at->second = change.weight;
  return true;
}

// Nobody weighs more than all others together, whichever of them work beside it.
bool CommitteeModel::bears_weight_of(const std::string& node) const {
  const auto found = group_.nodes.find(node);
  if (found == group_.nodes.end() || found->second == 0 || sealer_count(group_.nodes) == 1 || seats_ == 1) return true;
  std::multiset<Weight> others;
  for (const auto& [id, weight] : group_.nodes)
    if (id != node && weight > 0) others.insert(weight);
  while (others.size() >= seats_) others.erase(std::prev(others.end()));
  return found->second <= std::accumulate(others.begin(), others.end(), Weight{0});
}

// ---- what the sealers decide ----
CommitteeModel::Answer CommitteeModel::on(const Address&, const SealersDecide& what) {
  const precompiled::SealersAct& act = what.act;
  if (act.number != group_.acts + 1 || act.last_block < number_) return std::nullopt;
  Weight all = 0, signed_by = 0;
  for (const auto& [node, weight] : group_.nodes) all += weight;
  for (const auto& [node, suspension] : group_.suspended) all += suspension.weight;
  std::set<NodeId> signers;
  for (const NodeId& signer : what.signers) {
    const auto found = group_.nodes.find(to_hex(signer));
    const bool may = found != group_.nodes.end() && found->second > 0 && !(act.suspends() && signer == act.node);
    if (!may || !signers.insert(signer).second) return std::nullopt;
    signed_by += found->second;
  }
  if (signed_by < (is_raft_ ? all / 2 + 1 : all - (all - 1) / 3) || !carry_out(act)) return std::nullopt;
  ++group_.acts;
  return 0;
}

bool CommitteeModel::carry_out(const precompiled::SealersAct& act) {
  if (act.suspends()) {
    const auto found = group_.nodes.find(to_hex(act.node));
    if (found == group_.nodes.end() || found->second == 0 || sealer_count(group_.nodes) == 1) return false;
    group_.suspended[found->first] = {number_ + act.blocks, found->second};
    found->second = 0;
    ++group_.counts.suspended;
    return true;
  }
  for (const Governor& governor : group_.governors) forget_governor(governor.account);
  group_.governors.clear();
  for (const hanse::Governor& one : act.governors)
    group_.governors.push_back({.account = one.account, .weight = one.weight});
  group_.voted_rate = group_.agreed_rate = 51;
  group_.thresholds.clear();
  return true;
}

// ---- what can be seen ----
bool CommitteeModel::is_frozen(const Address& account) const {
  const auto found = group_.statuses.find(account);
  return found != group_.statuses.end() && found->second != 0;
}

Bytes CommitteeModel::committee_info() const {
  std::vector<abi::Value> accounts, weights;
  for (const Governor& governor : group_.governors) {
    accounts.emplace_back(U256::from_be(governor.account));
    weights.emplace_back(U256(governor.weight));
  }
  return abi::encode({U256(group_.voted_rate), U256(group_.agreed_rate), abi::list(accounts), abi::list(weights)});
}

std::string CommitteeModel::difference(const GroupConfig& config) const {
  std::map<std::string, Weight> nodes;
  for (const Sealer& sealer : sealers_and_candidates(config)) nodes[to_hex(sealer.node)] = sealer.weight;
  for (const NodeId& node : config.observers) nodes[to_hex(node)] = 0;
  if (nodes != group_.nodes)
    return fmt::format("members{} instead of{}", weights_text(nodes), weights_text(group_.nodes));
  const std::map<std::string, std::string> settings{{"tx_count_limit", std::to_string(config.tx_count_limit)},
                                                    {"consensus_leader_period", std::to_string(config.leader_period)}};
  for (const auto& [key, value] : settings)
    if (group_.settings.at(key) != value)
      return fmt::format("{} {} instead of {}", key, value, group_.settings.at(key));
  return {};
}

}  // namespace hanse::whole
