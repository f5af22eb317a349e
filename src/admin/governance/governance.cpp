// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/governance.hpp"

#include <algorithm>
#include <filesystem>

#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/built_in_calls.hpp"
#include "computing/precompiled/governance/committee_record.hpp"
#include "node/config/paths.hpp"

namespace hanse::admin {
namespace {

using precompiled::CommitteeProposal;
using precompiled::CommitteeVote;
using precompiled::Period;
using enum ProposalType;

// The number of recent proposals that find_open() searches.
constexpr std::uint64_t kSearchedProposals = 100;

Result<Bytes> ask(client::GroupClient& group, const Address& contract, std::string_view signature,
                  std::initializer_list<abi::Value> arguments) {
  return group.call({.to = contract, .input = client::encode_call(group.suite(), signature, arguments)});
}

U256 word(const Address& address) { return U256::from_be(address); }

// Encodes a proposal with several changes, or with a change or period that FISCO BCOS does not support.
Bytes input_of_several(Suite suite, const WantedProposal& wanted, const Period& period) {
  std::vector<abi::Value> changes;
  changes.reserve(wanted.changes.size());
  for (const ProposedChange& change : wanted.changes)
    changes.emplace_back(abi::Tail{abi::encode(precompiled::members_of(change))});
  const bool is_timed = period.seconds != 0;
  const std::string signature = fmt::format("{}((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)",
                                            is_timed ? "createTimedProposal" : "createProposal");
  return client::encode_call(
      suite, signature,
      {abi::list(changes), U256(static_cast<std::uint64_t>(is_timed ? period.seconds : period.blocks))});
}

Bytes proposal_input(Suite suite, const WantedProposal& wanted, const Period& period) {
  if (wanted.changes.size() > 1 || period.seconds != 0) return input_of_several(suite, wanted, period);
  const ProposedChange& change = wanted.changes.front();
  const U256 blocks(static_cast<std::uint64_t>(period.blocks)), weight(change.weight), adds(change.adds);
  switch (change.type) {
    case governor:
      return client::encode_call(suite, "createUpdateGovernorProposal(address,uint32,uint256)",
                                 {word(change.account), weight, blocks});
    case rates:
      return client::encode_call(suite, "createSetRateProposal(uint8,uint8,uint256)",
                                 {weight, U256(change.rate), blocks});
    case vote_computer:
      return client::encode_call(suite, "createUpgradeVoteComputerProposal(address,uint256)",
                                 {word(change.account), blocks});
    case deploy_type:
      return client::encode_call(suite, "createSetDeployAuthTypeProposal(uint8,uint256)", {weight, blocks});
    case deploy_right:
      return client::encode_call(suite, "createModifyDeployAuthProposal(address,bool,uint256)",
                                 {word(change.account), adds, blocks});
    case administrator:
      return client::encode_call(suite, "createResetAdminProposal(address,address,uint256)",
                                 {word(change.account), word(change.contract), blocks});
    case node_weight:
      return client::encode_call(suite, "createSetConsensusWeightProposal(string,uint32,bool,uint256)",
                                 {std::string_view(change.name), weight, adds, blocks});
    case node_removal:
      return client::encode_call(suite, "createRmNodeProposal(string,uint256)",
                                 {std::string_view(change.name), blocks});
    case setting:
      return client::encode_call(suite, "createSetSysConfigProposal(string,string,uint256)",
                                 {std::string_view(change.name), std::string_view(change.value), blocks});
    default:
      return input_of_several(suite, wanted, period);
  }
}

Address account_of(const KeyPair& key) { return address_of(key.suite, key.public_key); }

bool has_voted(const CommitteeProposal& proposal, const Address& account) {
  return std::ranges::find(proposal.votes, account, &CommitteeVote::voter) != proposal.votes.end();
}

// The output of a transaction that succeeded.
Result<Bytes> send(client::GroupClient& group, const KeyPair& key, Bytes input) {
  const auto sent = TRY(group.send(key, {.to = kCommitteeManager, .input = std::move(input)}));
  if (!sent.succeeded) return fail(Code::refused, "{}", sent.message);
  return sent.output;
}

// Unreadable answers read as zero: the caller sees an unknown proposal.
class Fields {
 public:
  explicit Fields(const Bytes& answer) : reader_(answer) {}
  std::uint64_t number() { return reader_.number().value_or(U256()).limbs[0]; }
  Address address() { return precompiled::address_in(reader_.number().value_or(U256())); }
  std::string text() { return std::string(reader_.text().value_or("")); }
  std::vector<U256> list() {
    return items<U256>([](abi::Reader& reader) { return reader.number().value_or(U256()); });
  }
  std::vector<std::string> texts() {
    return items<std::string>([](abi::Reader& reader) { return std::string(reader.text().value_or("")); });
  }
  std::vector<ProposedChange> changes() {
    return items<ProposedChange>([](abi::Reader& reader) {
      const auto members = reader.tuple();
      return members ? Fields(*members).change() : ProposedChange{};
    });
  }
  ProposedChange change() {
    ProposedChange change{.type = static_cast<ProposalType>(number())};
    change.account = address();
    change.contract = address();
    change.name = text();
    change.value = text();
    change.weight = static_cast<std::uint32_t>(number());
    change.rate = static_cast<std::uint8_t>(number());
    change.adds = number() != 0;
    return change;
  }

 private:
  explicit Fields(const abi::Reader& reader) : reader_(reader) {}
  template <class Item, class Read>
  std::vector<Item> items(const Read& read) {
    std::vector<Item> items;
    auto list = reader_.list();
    if (list) items.reserve(list->size);
    for (std::size_t i = 0; list && i < list->size; ++i) items.push_back(read(list->items));
    return items;
  }

  abi::Reader reader_;
};

// Adds the proposal's further changes, votes and result to `found`.
Result<void> read_record(client::GroupClient& group, NumberedProposal& found) {
  const auto answer = TRY(ask(group, kProposalManager, "getProposalRecord(uint256)", {U256(found.id)}));
  Fields fields(answer);
  CommitteeProposal& proposal = found.proposal;
  proposal.more = fields.changes();
  if (!proposal.more.empty()) proposal.more.erase(proposal.more.begin());
  proposal.replaced = fields.texts();
  const std::vector<U256> governors = fields.list(), voters = fields.list(), agrees = fields.list(),
                          blocks = fields.list(), counts = fields.list();
  for (std::size_t i = 0; i < std::min({governors.size(), voters.size(), agrees.size(), blocks.size(), counts.size()});
       ++i) {
    CommitteeVote vote{precompiled::address_in(governors[i]), !agrees[i].is_zero()};
    if (voters[i] != governors[i]) vote.signer = precompiled::address_in(voters[i]);
    vote.number = static_cast<BlockNumber>(blocks[i].limbs[0]);
    vote.counted = !counts[i].is_zero();
    found.all_votes.push_back(vote);
  }
  proposal.votes.clear();
  std::ranges::copy_if(found.all_votes, std::back_inserter(proposal.votes), &CommitteeVote::counted);
  proposal.decided = static_cast<BlockNumber>(fields.number());
  proposal.agreed = fields.number();
  proposal.disagreed = fields.number();
  proposal.weight = fields.number();
  return {};
}

// The contract knows only the time of the latest block, which on an idle chain can be long ago.
Result<void> read_expiry(client::GroupClient& group, NumberedProposal& found) {
  const auto answer = TRY(ask(group, kProposalManager, "getProposalExpiry(uint256)", {U256(found.id)}));
  CommitteeProposal& proposal = found.proposal;
  proposal.deadline_s =
      static_cast<std::int64_t>(std::min<std::uint64_t>(Fields(answer).number(), precompiled::Deadline::kTimeMax));
  if (proposal.status == ProposalStatus::open && proposal.expiry().has_passed({.time_s = wall_clock_ms() / 1000}))
    proposal.status = ProposalStatus::expired;
  return {};
}

Result<void> read_details(client::GroupClient& group, Committee& committee) {
  const auto thresholds = TRY(ask(group, kCommittee, "getThresholds()", {}));
  const auto signers = TRY(ask(group, kCommittee, "getSigners()", {}));
  Fields limits(thresholds), behind(signers);
  const std::vector<U256> subjects = limits.list(), percents = limits.list();
  for (std::size_t i = 0; i < std::min(subjects.size(), percents.size()); ++i)
    if (subjects[i].limbs[0] >= 1 && subjects[i].limbs[0] <= std::size(kSubjectNames))
      committee.thresholds.push_back(
          {static_cast<Subject>(subjects[i].limbs[0]), static_cast<std::uint8_t>(percents[i].limbs[0])});
  const std::vector<U256> governors = behind.list(), accounts = behind.list(), needed = behind.list();
  for (std::size_t i = 0; i < std::min({governors.size(), accounts.size(), needed.size()}); ++i) {
    const auto found =
        std::ranges::find(committee.governors, precompiled::address_in(governors[i]), &Governor::account);
    if (found == committee.governors.end()) continue;
    found->signers.push_back({precompiled::address_in(accounts[i])});
    found->signers_needed = static_cast<std::uint32_t>(needed[i].limbs[0]);
  }
  return {};
}

}  // namespace

Result<bool> is_governed(client::GroupClient& group) {
  const auto value = TRY(client::ask_setting(group, "auth_check_status"));
  return !value.empty() && value != "0";
}

Result<Period> choose_period(client::GroupClient& group, const WantedPeriod& wanted, const Period& usual) {
  if (wanted.blocks) return Period{*wanted.blocks};
  const auto enabled = client::ask_setting(group, "feature_timed_governance");
  if (!enabled && enabled.error().code != Code::execution_reverted) return pass(enabled);
  if (enabled && *enabled == "1") return Period{.seconds = wanted.seconds.value_or(usual.seconds)};
  if (!wanted.seconds) return Period{usual.blocks};
  return fail(
      Code::not_supported,
      "the group counts periods in blocks; give the period in blocks, or first set feature_timed_governance to 1");
}

Result<Committee> ask_committee(client::GroupClient& group) {
  const auto answer = TRY(ask(group, kCommittee, "getCommitteeInfo()", {}));
  Fields fields(answer);
  Committee committee;
  committee.rates.voted = static_cast<std::uint8_t>(fields.number());
  committee.rates.agreed = static_cast<std::uint8_t>(fields.number());
  const std::vector<U256> accounts = fields.list(), weights = fields.list();
  for (std::size_t i = 0; i < std::min(accounts.size(), weights.size()); ++i)
    committee.governors.push_back(
        {precompiled::address_in(accounts[i]), static_cast<std::uint32_t>(weights[i].limbs[0])});
  const auto rules = TRY(ask(group, kCommittee, "getWeight(address)", {word(kCommitteeRules)}));
  committee.rules = static_cast<std::uint8_t>(Fields(rules).number());
  if (committee.rules == 0) return committee;
  TRY(read_details(group, committee));
  return committee;
}

Result<std::uint64_t> ask_proposal_count(client::GroupClient& group) {
  const auto answer = TRY(ask(group, kProposalManager, "_proposalCount()", {}));
  return Fields(answer).number();
}

Result<std::uint64_t> ask_last_proposal(client::GroupClient& group, const ProposedChange& about) {
  const auto answer = TRY(ask(group, kProposalManager, "getIdByTypeAndResourceId(uint8,address)",
                              {U256(static_cast<std::uint64_t>(about.type)), word(resource_of(about))}));
  return Fields(answer).number();
}

Result<NumberedProposal> ask_proposal(client::GroupClient& group, const Committee& committee, std::uint64_t id) {
  const auto info = TRY(ask(group, kProposalManager, "getProposalInfo(uint256)", {U256(id)}));
  const auto change = TRY(ask(group, kProposalManager, "getProposalChange(uint256)", {U256(id)}));
  NumberedProposal found{.id = id};
  CommitteeProposal& proposal = found.proposal;
  Fields seen(info);
  seen.address();  // the resource, which follows from the change
  proposal.proposer = seen.address();
  seen.number();
  proposal.deadline = static_cast<BlockNumber>(seen.number());
  proposal.status = static_cast<ProposalStatus>(seen.number());
  if (proposal.status == ProposalStatus::unknown) return fail(Code::not_found, "proposal {} does not exist", id);
  for (const bool agrees : {true, false})
    for (const U256& voter : seen.list()) proposal.votes.push_back({precompiled::address_in(voter), agrees});
  proposal.change = Fields(change).change();
  if (proposal.deadline == precompiled::kNoLastBlock) TRY(read_expiry(group, found));
  if (committee.rules == 0) return found;
  TRY(read_record(group, found));
  return found;
}

Result<std::vector<KeyPair>> keys_of(const Signers& signers, const std::string& group, Suite suite,
                                     const Committee& committee) {
  std::vector<KeyPair> keys;
  if (!signers.from.empty()) {
    keys.push_back(TRY(client::find_account(signers.accounts, signers.from, suite)));
    return keys;
  }
  for (const LocalNode& node : signers.nodes)
    for (const node::GroupFolder& each : node.config.groups) {
      const std::string file = governance_key_file(each);
      if (each.id != group || !node::path_exists(file)) continue;
      const auto key = TRY(load_key_file(file));
      if (governor_for(committee, account_of(key))) keys.push_back(key);
    }
  if (!keys.empty()) return keys;
  std::string governors;
  for (const Governor& one : committee.governors) governors += (governors.empty() ? "" : ", ") + to_hex0x(one.account);
  return fail(Code::not_found,
              "group {} is governed by {}, but none of their keys is in this directory; specify a key with --from",
              group, governors);
}

Result<NumberedProposal> vote(client::GroupClient& group, const Committee& committee, std::span<const KeyPair> keys,
                              const WantedVote& wanted) {
  auto now = ask_proposal(group, committee, wanted.id);
  for (const KeyPair& key : keys) {
    if (!now || now->proposal.status != ProposalStatus::open) return now;
    if (has_voted(now->proposal, account_of(key))) continue;
    TRY(send(group, key,
             client::encode_call(group.suite(), "voteProposal(uint256,bool)", {U256(wanted.id), U256(wanted.agrees)})));
    now = ask_proposal(group, committee, wanted.id);
  }
  return now;
}

Result<std::optional<NumberedProposal>> find_open(client::GroupClient& group, const Committee& committee,
                                                  const std::vector<ProposedChange>& changes) {
  const auto count = TRY(ask_proposal_count(group));
  for (std::uint64_t id = count; id > 0 && id + kSearchedProposals > count; --id) {
    auto found = TRY(ask_proposal(group, committee, id));
    if (found.proposal.status == ProposalStatus::open && found.proposal.changes() == changes) return found;
  }
  return std::nullopt;
}

Result<NumberedProposal> propose(client::GroupClient& group, const Committee& committee, std::span<const KeyPair> keys,
                                 const WantedProposal& wanted) {
  const auto open = TRY(find_open(group, committee, wanted.changes));
  if (open) return vote(group, committee, keys, {open->id});
  const Period period =
      TRY(choose_period(group, wanted.period, {precompiled::kVotingBlocks, precompiled::kVotingSeconds}));
  const auto output = TRY(send(group, keys.front(), proposal_input(group.suite(), wanted, period)));
  return vote(group, committee, keys.subspan(1), {Fields(output).number()});
}

Result<void> withdraw(client::GroupClient& group, const KeyPair& key, std::uint64_t id) {
  TRY(send(group, key, client::encode_call(group.suite(), "revokeProposal(uint256)", {U256(id)})));
  return {};
}

Result<bool> set_signers(client::GroupClient& group, std::span<const KeyPair> keys, const Governor& wanted) {
  std::vector<abi::Value> accounts;
  accounts.reserve(wanted.signers.size());
  for (const Signer& signer : wanted.signers) accounts.emplace_back(word(signer.account));
  for (const KeyPair& key : keys) {
    const auto output = TRY(send(group, key,
                                 client::encode_call(group.suite(), "setSigners(address[],uint32)",
                                                     {abi::list(accounts), U256(wanted.signers_needed)})));
    if (Fields(output).number() != 0) return true;
  }
  return false;
}

}  // namespace hanse::admin
