// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CommitteeManager lets governors propose and vote. Each `create…` function returns the new proposal's ID.
#include <algorithm>
#include <limits>

#include "base/lower_case.hpp"
#include "computing/precompiled/governance/committee_change.hpp"
#include "computing/precompiled/governance/configuration.hpp"

namespace hanse::precompiled {
namespace {

// Reads the arguments of a call into a change, and remembers the first that is missing.
class Arguments {
 public:
  explicit Arguments(Call& call) : Arguments(call, call.arguments) {}
  Arguments(Call& call, abi::Reader& reader) : call_(call), reader_(reader) {}

  U256 number() { return read(reader_.number()); }
  // Saturates at 32 bits, which exceeds every valid value, so that the change's own check reports the limit.
  std::uint32_t small() {
    const U256 wide = number();
    return static_cast<std::uint32_t>(std::min(wide, U256(std::numeric_limits<std::uint32_t>::max())).limbs[0]);
  }
  Address account() { return address_in(number()); }
  std::string text() { return std::string(read(reader_.text())); }
  bool flag() { return !number().is_zero(); }
  const std::optional<Error>& error() const { return error_; }

  // Reads the last argument, the voting period in blocks, and creates the proposal.
  Result<void> propose(ProposedChange change) { return propose(std::vector{std::move(change)}); }
  Result<void> propose(std::vector<ProposedChange> changes) {
    const U256 blocks = number();
    if (error_) return std::unexpected(*error_);
    return submit(std::move(changes),
                  {static_cast<BlockNumber>(std::min(blocks, U256(std::numeric_limits<BlockNumber>::max())).limbs[0])});
  }
  // Does the same with a voting period in seconds.
  Result<void> propose_timed(std::vector<ProposedChange> changes) {
    const std::int64_t seconds = small();
    if (error_) return std::unexpected(*error_);
    if (seconds == 0 || seconds > kVotingSecondsMax)
      return fail(Code::refused, "the voting period must be from 1 to {} seconds", kVotingSecondsMax);
    return submit(std::move(changes), {.seconds = seconds});
  }

 private:
  Result<void> submit(std::vector<ProposedChange> changes, const Period& period) {
    return set_results(call_, {U256(TRY(precompiled::propose(call_, std::move(changes), period)))});
  }
  template <class T>
  T read(Result<T> argument) {
    if (argument) return std::move(*argument);
    if (!error_) error_ = argument.error();
    return {};
  }

  Call& call_;
  abi::Reader& reader_;
  std::optional<Error> error_;
};

using enum ProposalType;

Result<void> propose_governor(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = governor, .account = arguments.account()};
  change.weight = arguments.small();
  return arguments.propose(std::move(change));
}

Result<void> propose_rates(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = rates, .weight = arguments.small()};
  change.rate = static_cast<std::uint8_t>(std::min(arguments.small(), 255u));
  return arguments.propose(std::move(change));
}

Result<void> propose_vote_computer(Call& call) {
  Arguments arguments(call);
  return arguments.propose({.type = vote_computer, .account = arguments.account()});
}

Result<void> propose_deploy_type(Call& call) {
  Arguments arguments(call);
  return arguments.propose({.type = deploy_type, .weight = arguments.small()});
}

Result<void> propose_deploy_right(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = deploy_right, .account = arguments.account()};
  change.adds = arguments.flag();
  return arguments.propose(std::move(change));
}

Result<void> propose_administrator(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = administrator, .account = arguments.account()};
  change.contract = arguments.account();
  return arguments.propose(std::move(change));
}

Result<void> propose_setting(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = setting, .name = in_lower_case(arguments.text())};
  change.value = arguments.text();
  return arguments.propose(std::move(change));
}

Result<void> propose_node_weight(Call& call) {
  Arguments arguments(call);
  ProposedChange change{.type = node_weight, .name = in_lower_case(arguments.text())};
  change.weight = arguments.small();
  change.adds = arguments.flag();
  return arguments.propose(std::move(change));
}

Result<void> propose_node_removal(Call& call) {
  Arguments arguments(call);
  return arguments.propose({.type = node_removal, .name = in_lower_case(arguments.text())});
}

// Keeps only the fields that the change's type uses, because they identify proposals on the same subject.
Result<ProposedChange> without_unused_fields(const GroupConfig& config, const ProposedChange& given) {
  switch (given.type) {
    case governor:
      return ProposedChange{.type = given.type, .account = given.account, .weight = given.weight};
    case rates:
      return ProposedChange{.type = given.type, .weight = given.weight, .rate = given.rate};
    case vote_computer:
      return ProposedChange{.type = given.type, .account = given.account};
    case deploy_type:
      return ProposedChange{.type = given.type, .weight = given.weight};
    case deploy_right:
      return ProposedChange{.type = given.type, .account = given.account, .adds = given.adds};
    case administrator:
      return ProposedChange{.type = given.type, .account = given.account, .contract = given.contract};
    case setting:
      return ProposedChange{.type = given.type, .name = in_lower_case(given.name), .value = given.value};
    case node_weight:
      return ProposedChange{
          .type = given.type, .name = in_lower_case(given.name), .weight = given.weight, .adds = given.adds};
    case node_removal:
      return ProposedChange{.type = given.type, .name = in_lower_case(given.name)};
    case account_status:
      return status_change(given.account, given.weight);
    case threshold:
      return ProposedChange{.type = given.type, .name = in_lower_case(given.name), .rate = given.rate};
    case mint:
      if (!config.features.has(Feature::execution_v2)) break;
      return ProposedChange{.type = given.type, .account = given.account, .value = given.value};
    case none:
      break;
  }
  return fail(Code::refused, "unknown proposal type {}", static_cast<int>(given.type));
}

Result<ProposedChange> change_in(Call& call, abi::Reader& list) {
  auto members = TRY(list.tuple());
  Arguments arguments(call, members);
  ProposedChange change{.type = static_cast<ProposalType>(std::min(arguments.small(), 255u))};
  change.account = arguments.account();
  change.contract = arguments.account();
  change.name = arguments.text();
  change.value = arguments.text();
  change.weight = arguments.small();
  change.rate = static_cast<std::uint8_t>(std::min(arguments.small(), 255u));
  change.adds = arguments.flag();
  return arguments.error() ? std::unexpected(*arguments.error()) : without_unused_fields(call.config, change);
}

// A governor cannot be frozen, unless the same proposal removes it from the committee.
Result<void> check_accounts(Call& call, Changes changes) {
  for (const ProposedChange& change : changes) {
    if (change.type != account_status || change.weight == 0) continue;
    const auto weight = TRY(governor_weight(call, change.account));
    const bool leaves = std::ranges::any_of(changes, [&](const ProposedChange& other) {
      return other.type == governor && other.account == change.account && other.weight == 0;
    });
    if (weight != 0 && !leaves) return fail(Code::refused, "Should not set governor's status.");
  }
  return {};
}

Result<std::vector<ProposedChange>> changes_in(Call& call) {
  auto list = TRY(call.list(call.arguments));
  if (list.size > kChangesMax) return fail(Code::refused, "a proposal must contain 1 to {} changes", kChangesMax);
  std::vector<ProposedChange> changes;
  changes.reserve(list.size);
  for (std::size_t i = 0; i < list.size; ++i) {
    changes.push_back(TRY(change_in(call, list.items)));
  }
  TRY(check_accounts(call, changes));
  return changes;
}

Result<void> propose_several(Call& call) {
  auto changes = TRY(changes_in(call));
  return Arguments(call).propose(std::move(changes));
}

Result<void> propose_for_seconds(Call& call) {
  if (!call.is_timed()) return no_such_function();
  auto changes = TRY(changes_in(call));
  if (call.committee_rules() == 0 && (changes.size() != 1 || changes.front().type >= account_status))
    return fail(Code::refused, "the committee's rules do not support this proposal; upgrade them first");
  return Arguments(call).propose_timed(std::move(changes));
}

Result<std::uint64_t> id_in(Call& call) {
  const auto number = TRY(call.arguments.number());
  return number.fits_u64() ? number.limbs[0] : 0;  // No proposal has ID 0.
}

Result<void> vote_proposal(Call& call) {
  const auto id = id_in(call);
  const auto agrees = call.arguments.number();
  if (!id || !agrees) return id ? pass(agrees) : pass(id);
  return vote(call, *id, !agrees->is_zero());
}

Result<void> revoke_proposal(Call& call) { return withdraw(call, TRY(id_in(call))); }

Result<void> get_proposal_type(Call& call) {
  const auto id = TRY(id_in(call));
  const auto proposal = TRY(proposal_of(call, id));
  return answer(call, proposal ? static_cast<std::int64_t>(shown_change(*proposal).type) : 0);
}

template <const Address& contract>
Result<void> get_contract(Call& call) {
  return set_results(call, {U256::from_be(contract)});
}

constexpr Function kCommitteeFunctions[] = {
    {"createUpdateGovernorProposal(address,uint32,uint256)", 0, propose_governor},
    {"createSetRateProposal(uint8,uint8,uint256)", 0, propose_rates},
    {"createUpgradeVoteComputerProposal(address,uint256)", 0, propose_vote_computer},
    {"createSetDeployAuthTypeProposal(uint8,uint256)", 0, propose_deploy_type},
    {"createModifyDeployAuthProposal(address,bool,uint256)", 0, propose_deploy_right},
    {"createResetAdminProposal(address,address,uint256)", 0, propose_administrator},
    {"createSetSysConfigProposal(string,string,uint256)", 0, propose_setting},
    {"createSetConsensusWeightProposal(string,uint32,bool,uint256)", 0, propose_node_weight},
    {"createRmNodeProposal(string,uint256)", 0, propose_node_removal},
    {"createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)", 0, propose_several, false,
     false, 1},
    {"createTimedProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)", 0, propose_for_seconds,
     false, true},
    {"setSigners(address[],uint32)", 0, set_signers, false, false, 1},
    {"voteProposal(uint256,bool)", 0, vote_proposal},
    {"revokeProposal(uint256)", 0, revoke_proposal},
    {"getProposalType(uint256)", 0, get_proposal_type},
    {"isGovernor(address)", 0, answer_is_governor},
    {"_committee()", 0, get_contract<kCommittee>},
    {"_proposalMgr()", 0, get_contract<kProposalManager>},
};

}  // namespace

Contract committee_manager() { return {kCommitteeManager, kCommitteeFunctions, Feature::governance, kConfigMeeting}; }

}  // namespace hanse::precompiled
