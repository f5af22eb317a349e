// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/member_order.hpp"

#include <algorithm>

#include "admin/process/node_client.hpp"
#include "base/hex.hpp"
#include "client/requests/accepting_client.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_calls.hpp"

namespace hanse::admin {
namespace {

Bytes input_for(Suite suite, const MemberOrder& order) {
  const std::string id = to_hex(order.node);
  if (order.step == Step::seal)
    return client::encode_call(suite, "addSealer(string,uint256)", {id, U256(order.weight)});
  return client::encode_call(suite, order.step == Step::observe ? "addObserver(string)" : "remove(string)", {id});
}

Result<void> change_openly(client::GroupClient& group, const MemberOrder& order, const Signers& signers) {
  const auto key = TRY(signers.from.empty() ? KeyPair::generate(group.suite())
                                            : client::find_account(signers.accounts, signers.from, group.suite()));
  const auto sent = group.send(key, {.to = built_in(0x1003), .input = input_for(group.suite(), order)});
  if (!sent && sent.error().code == Code::insufficient_funds && signers.from.empty())
    return fail(Code::insufficient_funds, "group {} charges for gas; specify a funded account with --from",
                order.group);
  if (!sent) return pass(sent);
  if (!sent->succeeded) return fail(Code::refused, "group {}: {}", order.group, sent->message);
  if (const auto why = client::refusal_in(sent->output)) return fail(Code::refused, "group {}: {}", order.group, *why);
  return {};
}

ProposedChange change_of(const MemberOrder& order) {
  ProposedChange change{.type = ProposalType::node_weight, .name = to_hex(order.node), .adds = true};
  if (order.step == Step::leave) change = {.type = ProposalType::node_removal, .name = change.name};
  if (order.step == Step::seal) change.weight = static_cast<std::uint32_t>(order.weight);
  return change;
}

// Returns true if the change is already in effect, so that no vote is needed.
Result<bool> is_in_effect(const MemberOrder& order) {
  const auto members = TRY(ask_members(order.url, order.group));
  if (order.step == Step::observe) return std::ranges::find(members.observers, order.node) != members.observers.end();
  const auto sealer = std::ranges::find(members.sealers, order.node, &Sealer::node);
  return order.step == Step::seal && sealer != members.sealers.end() && sealer->weight == order.weight;
}

}  // namespace

Result<std::optional<OpenProposal>> change_member(const MemberOrder& order, const Signers& signers) {
  const auto group = client::accept_risks(TRY(client::connect_native(order.url, order.group)), order.accepted);
  if (!TRY(is_governed(*group))) {
    TRY(change_openly(*group, order, signers));
    return std::nullopt;
  }
  if (TRY(is_in_effect(order))) return std::nullopt;
  const auto committee = TRY(ask_committee(*group));
  const auto keys = TRY(keys_of(signers, order.group, group->suite(), committee));
  std::vector changes{change_of(order)};
  if (order.governor) changes.push_back({.type = ProposalType::governor, .account = *order.governor});
  const auto proposal = propose(*group, committee, keys, {changes});
  if (!proposal) return fail(proposal.error(), "group {}: {}", order.group, proposal.error().text);
  if (proposal->proposal.status == ProposalStatus::passed) return std::nullopt;
  return OpenProposal{proposal->id, votes_text(*proposal, committee)};
}

}  // namespace hanse::admin
