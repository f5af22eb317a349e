// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/change_risks.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <limits>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "codec/tars.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "protocol/ports/accepted_risks.hpp"
#include "protocol/settings.hpp"

namespace hanse::node {
namespace {

using precompiled::AccountStatus;
using precompiled::CommitteeProposal;
using precompiled::ProposalStatus;
using precompiled::ProposalType;

// What a transaction does, and what the proposal that it approves will do. A vote cannot be taken back, and a node
// cannot know which vote will be the last, so every approval of a permanent change counts as making it.
struct GroupChange {
  GroupConfig next;   // After the transaction itself.
  Features features;  // Once the proposal has passed.
  std::set<Address> abolished = {};
  bool upgrades_committee = false;
  std::optional<std::uint64_t> voted_proposal = {};  // Set if an earlier transaction created the proposal.
};

using RiskReasons = std::vector<std::pair<Risk, std::string>>;

// The sender's earlier transactions may still be pending, so the nonce is ignored.
Result<state::StateDiff> rehearse_transaction(Transaction tx, const ledger::LedgerView& view, TimeMs now_ms) {
  if (const auto sender = TRY(view.get(state::account_key(tx.sender))))
    tx.nonce = TRY(tars::decode<state::Account>(*sender)).nonce;
  else tx.nonce = 0;
  executor::BlockContext context{.config = &view.config(), .parent_header = view.head().header};
  context.head.epoch = view.config().epoch;
  context.head.number = view.head().number + 1;
  context.head.time_ms = std::max(view.head().time_ms, now_ms);
  context.block_hash = [&view](BlockNumber number) { return view.web3_hash(number).value_or(Hash()); };
  executor::Workspace workspace(context, view);
  workspace.journal.begin_transaction();
  TRY(executor::run_transaction(workspace, view.config(), tx));
  workspace.journal.end_transaction(true);
  return workspace.journal.diff();
}

// Returns the row that a state key names in a table, or nothing unless the row's key has `size` bytes.
std::optional<BytesView> row_in_table(BytesView key, std::string_view table, std::size_t size) {
  if (key.size() < size || !equal(key, state::table_key(table, key.last(size)))) return std::nullopt;
  return key.last(size);
}

bool is_abolished(const std::optional<BytesView>& permissions) {
  if (!permissions) return false;
  const auto decoded = tars::decode<precompiled::Permissions>(*permissions);
  return decoded && decoded->status == AccountStatus::abolished;
}

bool is_approved_by(const CommitteeProposal& proposal, const Address& sender) {
  if (proposal.status != ProposalStatus::open && proposal.status != ProposalStatus::passed) return false;
  return !proposal.votes.empty() && proposal.votes.back().agrees && proposal.votes.back().voter() == sender;
}

void add_proposed_changes(const CommitteeProposal& proposal, GroupConfig config, GroupChange& change) {
  for (const precompiled::ProposedChange& one : proposal.changes()) {
    if (one.type == ProposalType::setting) std::ignore = change_setting(config, one.name, one.value, 0);
    if (one.type == ProposalType::governor && one.account == kCommitteeRules) change.upgrades_committee = true;
    if (one.type == ProposalType::account_status && one.weight == std::to_underlying(AccountStatus::abolished))
      change.abolished.insert(one.account);
  }
  change.features.bits |= config.features.bits;
}

Result<GroupChange> read_group_change(const state::StateDiff& diff, const GroupConfig& config, const Address& sender) {
  GroupChange change{.next = precompiled::next_config(config, diff).value_or(config)};
  change.features = change.next.features;
  for (std::size_t i = 0; i < diff.size(); ++i) {
    const auto [key, value] = diff[i];
    if (const auto account = row_in_table(key, precompiled::kPermissionTable, Address::kSize);
        account && is_abolished(value) && !is_abolished(diff.before(i)))
      change.abolished.insert(Address::of(*account));
    const auto id = row_in_table(key, "proposals", sizeof(std::uint64_t));
    if (!id || !value) continue;
    const auto proposal = TRY(tars::decode<CommitteeProposal>(*value));
    if (!is_approved_by(proposal, sender)) continue;
    add_proposed_changes(proposal, config, change);
    if (diff.before(i)) change.voted_proposal = read_be<std::uint64_t>(id->data());
  }
  return change;
}

// The newest flags are unknown keys until the sender accepts the risk (precompiled::confirmed_value), so a transaction
// that names a flag is also rehearsed as it would be after that.
Result<GroupChange> rehearse_group_change(Transaction tx, const ledger::LedgerView& view, TimeMs now_ms) {
  constexpr std::uint64_t kAcceptWordGas = 2'000;
  const auto rehearse = [&]() -> Result<GroupChange> {
    return read_group_change(TRY(rehearse_transaction(tx, view, now_ms)), view.config(), tx.sender);
  };
  GroupChange change = TRY(rehearse());
  if (!in_lower_case(as_text(tx.input)).contains("feature_")) return change;
  append_accepted_risks(tx.input, {Risk::irreversible});
  if (tx.gas_limit != 0) tx.gas_limit = std::min(tx.gas_limit + kAcceptWordGas, view.config().tx_gas_limit);
  change.features.bits |= TRY(rehearse()).features.bits;
  return change;
}

std::set<NodeId> member_set(const GroupConfig& config) {
  std::set<NodeId> members(config.observers.begin(), config.observers.end());
  for (const Sealer& sealer : sealers_and_candidates(config)) members.insert(sealer.node);
  return members;
}

void find_lost_quorum(const GroupConfig& now, const GroupConfig& next, const MemberFacts& facts, RiskReasons& found) {
  if (next.sealers == now.sealers) return;
  std::uint64_t total = 0;
  std::uint64_t voting = 0;
  for (const Sealer& sealer : next.sealers) {
    const bool is_online = sealer.node == facts.self || std::ranges::count(facts.peers, sealer.node, &PeerHead::node);
    total += sealer.weight;
    if (is_online && std::ranges::count(facts.non_voting, sealer.node) == 0) voting += sealer.weight;
  }
  const std::uint64_t quorum = quorum_weight(consensus_of(next), total);
  if (voting >= quorum) return;
  found.emplace_back(Risk::outage, fmt::format("group {} would lose its quorum: the sealers that can vote would have a "
                                               "weight of {} out of {}, and a quorum needs {}",
                                               now.group_id, voting, total, quorum));
}

void find_lost_history(const GroupConfig& now, const GroupConfig& next, const std::map<NodeId, BlockNumber>& oldest,
                       RiskReasons& found) {
  const std::set<NodeId> members = member_set(now);
  std::set<NodeId> leaving = members;
  std::erase_if(leaving, [&](const NodeId& node) { return is_member(next, node); });
  if (leaving.empty()) return;
  if (const auto reason = history_at_risk(members, leaving, oldest))
    found.emplace_back(Risk::data_loss, fmt::format("group {} could lose its history: {}", now.group_id, *reason));
}

// A version without the feature halts at the block that proposes or enables it.
void find_outdated_members(const GroupConfig& now, Features enabled, const MemberFacts& facts, RiskReasons& found) {
  std::vector<std::string> outdated;
  for (const NodeId& member : member_set(now)) {
    const auto peer = std::ranges::find(facts.peers, member, &PeerHead::node);
    const std::uint64_t supported = peer == facts.peers.end() ? 0 : peer->supported_features;
    if (member != facts.self && (enabled.bits & ~supported) != 0) outdated.push_back(to_hex(member).substr(0, 16));
  }
  if (outdated.empty()) return;
  found.emplace_back(Risk::outage, fmt::format("nodes that lack a feature halt, and these members are offline or run "
                                               "an older version: {}",
                                               fmt::join(outdated, ", ")));
}

void find_new_features(const GroupConfig& now, const GroupChange& change, const MemberFacts& facts,
                       RiskReasons& found) {
  Features reported;  // Those that every version that supports them reports to its peers.
  std::vector<std::string> keys;
  for (const NamedFeature& one : kFeatures) {
    // A committee is created by the signatures of a quorum of sealers, which is confirmation enough.
    if (now.features.has(one.feature) || !change.features.has(one.feature) || one.feature == Feature::governance)
      continue;
    keys.push_back(fmt::format("feature_{}", one.name));
    if (one.feature >= Feature::execution_v2) reported.set(one.feature);
  }
  if (keys.empty()) return;
  found.emplace_back(Risk::irreversible, fmt::format("{} can never be disabled again", fmt::join(keys, ", ")));
  if (!change.voted_proposal) find_outdated_members(now, reported, facts, found);
}

RiskReasons find_risks(const GroupChange& change, const ledger::LedgerView& view, const MemberFacts& facts) {
  std::map<NodeId, BlockNumber> oldest_blocks{{facts.self, view.first_whole()}};
  for (const PeerHead& peer : facts.peers) oldest_blocks[peer.node] = peer.first_whole;
  RiskReasons found;
  find_lost_quorum(view.config(), change.next, facts, found);
  find_lost_history(view.config(), change.next, oldest_blocks, found);
  find_new_features(view.config(), change, facts, found);
  for (const Address& account : change.abolished)
    if (!as_text(account).starts_with(kFoundingMark))
      found.emplace_back(Risk::irreversible,
                         fmt::format("{} would be abolished permanently, with all that it holds", to_hex0x(account)));
  if (change.upgrades_committee) found.emplace_back(Risk::irreversible, "the committee's rules cannot be downgraded");
  return found;
}

std::string command_for(const Transaction& tx, const GroupChange& change) {
  constexpr std::size_t kShownInputMax = 1'024;
  if (change.voted_proposal && tx.to == kCommitteeManager)
    return fmt::format("hanse proposal vote DIR {}", *change.voted_proposal);
  return fmt::format("hanse contract send {} --data {} --from KEY_FILE", to_hex0x(*tx.to),
                     tx.input.size() <= kShownInputMax ? to_hex0x(tx.input) : "CALLDATA");
}

}  // namespace

Result<void> check_change_risks(const Transaction& tx, const ledger::LedgerView& view, const MemberFacts& facts,
                                TimeMs now_ms) {
  if (!can_change_group(tx)) return {};
  if (TRY(view.place_of(tx.hash))) return {};  // The pool tells the client that it has been executed.
  const auto change = TRY(rehearse_group_change(tx, view, now_ms));
  const Risks accepted = accepted_risks(tx.input);
  Error error{.code = Code::refused};
  std::vector<std::string> reasons;
  for (auto& [risk, reason] : find_risks(change, view, facts)) {
    if (accepted.has(risk)) continue;
    error.risks.add(risk);
    reasons.push_back(std::move(reason));
  }
  if (reasons.empty()) return {};
  return fail(error, "{}: {}{}{} --group {} --accept {}", kUnacceptedRisk, fmt::join(reasons, "; "), kRiskAdvice,
              command_for(tx, change), view.config().group_id, fmt::join(error.risks.names(), " --accept "));
}

std::optional<std::string> history_at_risk(const std::set<NodeId>& members, const std::set<NodeId>& leaving,
                                           const std::map<NodeId, BlockNumber>& oldest_blocks) {
  constexpr BlockNumber kNone = std::numeric_limits<BlockNumber>::max();
  BlockNumber kept = kNone, lost = kNone;
  for (const NodeId& member : members) {
    const auto known = oldest_blocks.find(member);
    if (leaving.contains(member)) lost = std::min(lost, known == oldest_blocks.end() ? 1 : known->second);
    else if (known != oldest_blocks.end()) kept = std::min(kept, known->second);
  }
  if (kept <= std::max<BlockNumber>(lost, 1)) return std::nullopt;
  return fmt::format("no other connected member has {}",
                     kept == kNone ? "its blocks" : fmt::format("the blocks below {}", kept));
}

}  // namespace hanse::node
