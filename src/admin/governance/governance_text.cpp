// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proposals and votes in words.
#include <algorithm>

#include "admin/governance/governance.hpp"
#include "admin/governance/group_proposal.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"

namespace hanse::admin {
namespace {

using enum ProposalType;

std::string short_node(const std::string& id) { return id.substr(0, 16) + "…"; }

std::string_view deployers(std::uint32_t rule) {
  return rule == 0 ? "anyone" : rule == 1 ? "accounts on the allow list" : "all accounts except those on the deny list";
}

std::string governor_words(const ProposedChange& change) {
  if (change.account == kCommitteeRules) return fmt::format("upgrade the committee to rules version {}", change.weight);
  const std::string account = to_hex0x(change.account);
  return change.weight == 0 ? fmt::format("remove governor {}", account)
                            : fmt::format("make {} a governor with weight {}", account, change.weight);
}

std::string threshold_words(const ProposedChange& change) {
  if (change.rate == 0) return fmt::format("reset the threshold for {} to the default", change.name);
  return fmt::format("set the threshold for {} to {} % of the total weight", change.name, change.rate);
}

std::string node_words(const ProposedChange& change) {
  const std::string node = short_node(change.name);
  if (change.type == node_removal) return fmt::format("remove node {} from the group", node);
  return change.weight == 0 ? fmt::format("make node {} an observer", node)
                            : fmt::format("make node {} a sealer with weight {}", node, change.weight);
}

std::string requirement_text(const precompiled::Requirement& requirement) {
  if (!requirement.two_thirds) return fmt::format("{} %", requirement.agreed);
  return requirement.agreed > kTwoThirdsRate ? fmt::format("{} %", requirement.agreed) : "two thirds";
}

// "0x… (1 of 2 required signers agree)"
std::string missing_text(const NumberedProposal& one, const Governor& governor) {
  std::string text = to_hex0x(governor.account);
  const auto agreeing = std::ranges::count_if(one.proposal.votes, [&](const precompiled::CommitteeVote& vote) {
    return vote.governor == governor.account && vote.agrees;
  });
  return governor.signers.empty()
             ? text
             : text + fmt::format(" ({} of {} required signers agree)", agreeing, governor.signers_needed);
}

}  // namespace

std::string words_of(const ProposedChange& change) {
  if (auto words = founding_words(change)) return std::move(*words);
  const std::string account = to_hex0x(change.account);
  switch (change.type) {
    case governor:
      return governor_words(change);
    case rates:
      return fmt::format("require {} % of the total weight to vote and {} % to agree", change.weight, change.rate);
    case vote_computer:
      return fmt::format("count votes with contract {}", account);
    case deploy_type:
      return fmt::format("allow contract deployment by {}", deployers(change.weight));
    case deploy_right:
      return fmt::format("{} {} contracts", account, change.adds ? "may deploy" : "may not deploy");
    case administrator:
      return fmt::format("make {} the administrator of contract {}", account, to_hex0x(change.contract));
    case setting:
      return fmt::format("{} = {}", change.name, change.value);
    case node_weight:
    case node_removal:
      return node_words(change);
    case account_status:
      return fmt::format("mark account {} as {}", account,
                         change.name == "abolished" ? "permanently abolished" : change.name);
    case threshold:
      return threshold_words(change);
    case mint:
      return fmt::format("mint {} wei for {}", change.value, account);
    case none:
      break;
  }
  return "a change that this version does not recognise";
}

std::string words_of(const precompiled::CommitteeProposal& proposal) {
  std::string text = words_of(proposal.change);
  for (const ProposedChange& change : proposal.more) text += "; " + words_of(change);
  return text;
}

std::string headline_of(const precompiled::CommitteeProposal& proposal) {
  if (proposal.more.size() < kNamedMax) return words_of(proposal);
  return fmt::format("{}; and {} more change(s)", words_of(proposal.change), proposal.more.size());
}

std::vector<std::string> missing_votes(const NumberedProposal& one, const Committee& committee) {
  std::vector<std::string> missing;
  const auto opinions = opinions_on(one.proposal, committee);
  for (const Governor& governor : committee.governors)
    if (opinions.at(governor.account) == precompiled::Opinion::none) missing.push_back(missing_text(one, governor));
  return missing;
}

std::string votes_text(const NumberedProposal& one, const Committee& committee) {
  const auto tally = tally_of(one.proposal, committee);
  const auto requirement = requirement_of(with_seats_as_members(one.proposal.changes()), committee, committee.rates);
  std::string text = fmt::format("{} of {} agree, {} disagree; {} required", tally.agreed, tally.total,
                                 tally.voted - tally.agreed, requirement_text(requirement));
  const auto missing = missing_votes(one, committee);
  return missing.empty() ? text : fmt::format("{}. Not voted yet: {}", text, some_of(missing));
}

}  // namespace hanse::admin
