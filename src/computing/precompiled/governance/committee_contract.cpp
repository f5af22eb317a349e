// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CommitteeManager: where governors propose and vote. Each function that begins with `create` answers the id of a
// proposal.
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
  // Beyond any bound that a change knows: it is refused there, and its text shows the bound.
  std::uint32_t small() {
    const U256 wide = number();
    return static_cast<std::uint32_t>(std::min(wide, U256(std::numeric_limits<std::uint32_t>::max())).limbs[0]);
  }
  Address account() { return address_in(number()); }
  std::string text() { return std::string(read(reader_.text())); }
  bool flag() { return !number().is_zero(); }
  const std::optional<Error>& error() const { return error_; }

  // What follows them all: for how many blocks one can vote.
  Result<void> propose(ProposedChange change) { return propose(std::vector{std::move(change)}); }
  Result<void> propose(std::vector<ProposedChange> changes) {
    const U256 blocks = number();
    if (error_) return std::unexpected(*error_);
    const auto id = TRY(precompiled::propose(
        call_, std::move(changes),
        static_cast<BlockNumber>(std::min(blocks, U256(std::numeric_limits<BlockNumber>::max())).limbs[0])));
    call_.results = abi::encode({U256(id)});
    return {};
  }

 private:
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

// With the members that its type uses and no others: they say which proposals are about the same.
Result<ProposedChange> only_used(const GroupConfig& config, const ProposedChange& given) {
  ProposedChange change{.type = given.type};
  switch (given.type) {
    case governor:
      change.account = given.account;
      change.weight = given.weight;
      return change;
    case rates:
      change.weight = given.weight;
      change.rate = given.rate;
      return change;
    case vote_computer:
      change.account = given.account;
      return change;
    case deploy_type:
      change.weight = given.weight;
      return change;
    case deploy_right:
      change.account = given.account;
      change.adds = given.adds;
      return change;
    case administrator:
      change.account = given.account;
      change.contract = given.contract;
      return change;
    case setting:
      change.name = in_lower_case(given.name);
      change.value = given.value;
      return change;
    case node_weight:
      change.name = in_lower_case(given.name);
      change.weight = given.weight;
      change.adds = given.adds;
      return change;
    case node_removal:
      change.name = in_lower_case(given.name);
      return change;
    case account_status:
      return status_change(given.account, given.weight);
    case threshold:
      change.name = in_lower_case(given.name);
      change.rate = given.rate;
      return change;
    case mint:
      if (!config.features.has(Feature::execution_v2)) break;
      change.account = given.account;
      change.value = given.value;
      return change;
    case none:
      break;
  }
  return fail(Code::refused, "a committee decides nothing of type {}", static_cast<int>(given.type));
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
  return arguments.error() ? std::unexpected(*arguments.error()) : only_used(call.config, change);
}

// A governor is not frozen; one that leaves by the same proposal may be.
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

Result<void> propose_several(Call& call) {
  auto list = TRY(call.list(call.arguments));
  if (list.size > kChangesMax) return fail(Code::refused, "a proposal makes 1 to {} changes", kChangesMax);
  std::vector<ProposedChange> changes;
  for (std::size_t i = 0; i < list.size; ++i) {
    auto change = TRY(change_in(call, list.items));
    changes.push_back(std::move(change));
  }
  TRY(check_accounts(call, changes));
  return Arguments(call).propose(std::move(changes));
}

Result<std::uint64_t> id_in(Call& call) {
  const auto number = TRY(call.arguments.number());
  return number.fits_u64() ? number.limbs[0] : 0;  // no proposal has either
}

Result<void> vote_proposal(Call& call) {
  const auto id = id_in(call);
  const auto agrees = call.arguments.number();
  if (!id || !agrees) return id ? pass(agrees) : pass(id);
  return vote(call, *id, !agrees->is_zero());
}

Result<void> revoke_proposal(Call& call) {
  const auto id = id_in(call);
  return id ? withdraw(call, *id) : pass(id);
}

Result<void> get_proposal_type(Call& call) {
  const auto id = TRY(id_in(call));
  const auto proposal = TRY(proposal_of(call, id));
  return answer(call, proposal ? static_cast<std::int64_t>(shown_change(*proposal).type) : 0);
}

template <const Address& contract>
Result<void> get_contract(Call& call) {
  call.results = abi::encode({U256::from_be(contract)});
  return {};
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
