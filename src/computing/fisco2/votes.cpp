// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/votes.hpp"

#include <algorithm>

namespace hanse::precompiled::fisco2 {
namespace {

Result<std::uint64_t> last_proposal_on(Context& call, const ProposedChange& change) {
  return last_proposal_for(call, change.type, resource_of(change), change.name);
}

// Returns the proposal's ID. A repeated request changes nothing.
Result<std::uint64_t> propose_or_vote(Context& call, const std::vector<ProposedChange>& changes) {
  const auto open = TRY(find_open_proposal(call, changes.back()));
  if (!open || open->changes() != changes)
    return propose(call, changes, {kVotingBlocks, call.is_timed() ? kVotingSeconds : 0});
  const std::uint64_t id = TRY(last_proposal_on(call, changes.back()));
  const Committee committee = TRY(committee_of(call));
  const bool has_agreed = std::ranges::any_of(open->votes, [&](const CommitteeVote& one) {
    return one.agrees && one.voter() == call.callee.from && counts(one, committee);
  });
  if (!has_agreed) TRY(vote(call, id, true));
  return id;
}

}  // namespace

Result<std::optional<CommitteeProposal>> find_open_proposal(Context& call, const ProposedChange& change) {
  auto proposal = TRY(proposal_of(call, TRY(last_proposal_on(call, change))));
  const Committee committee = TRY(committee_of(call));
  if (proposal && status_at(*proposal, committee, call.now()) != ProposalStatus::open) proposal.reset();
  return proposal;
}

Result<void> request_changes(Context& call, const std::vector<ProposedChange>& changes, ReturnCode denial) {
  if (TRY(governor_weight(call, call.callee.from)) == 0)
    return call.return_code(denial, "only a committee member can request this");
  const std::uint64_t id = TRY(propose_or_vote(call, changes));
  const ProposalStatus status = TRY(proposal_of(call, id)).value_or(CommitteeProposal()).status;
  if (status != ProposalStatus::passed) call.remark = fmt::format("proposal {} is {}", id, text_of(status));
  return answer(call, status == ProposalStatus::passed ? 1 : 0);
}

Result<bool> run_function(Context& call, const Contract& contract, std::string_view signature,
                          std::initializer_list<abi::Value> arguments) {
  const Bytes encoded = abi::encode(arguments);
  call.arguments = abi::Reader(encoded);
  TRY(std::ranges::find(contract.functions, signature, &Function::signature)->run(call));
  return call.results == abi::encode({U256()});
}

}  // namespace hanse::precompiled::fisco2
