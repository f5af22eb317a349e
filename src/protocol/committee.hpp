// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The committee that governs a group: weighted accounts that vote on proposals. The genesis names the first committee,
// and its own decisions change it. It is stored in the state (docs/internals/storage/keys.md).
//
// Committee::rules versions its behaviour. Under rules 0 the contracts behave exactly as in the first version with
// committees, including gas and messages, because nodes of that version may share the group. Later features need rules
// 1. `hanse chain new` chooses the newest rules, and an older committee upgrades by a vote (kCommitteeRules).
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse {

// One of the accounts behind a governor that is an organisation.
struct Signer {
  Address account;
  std::uint64_t since = 0;  // as Governor::since

  bool operator==(const Signer&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.account), field(2, self.since); }
};

// A request to change an organisation's signers. It takes effect when enough current signers request the same change.
struct SignerRequest {
  Address from;
  Hash wanted;  // The hash of the new accounts and their threshold.

  bool operator==(const SignerRequest&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.from), field(2, self.wanted); }
};

struct Governor {
  Address account;
  std::uint32_t weight = 1;
  std::uint64_t since = 0;              // The Committee::change that added this governor. Its older votes are ignored.
  std::vector<Signer> signers;          // The accounts that vote for it. If empty, `account` itself votes.
  std::uint32_t signers_needed = 0;     // How many signers must agree to cast its vote.
  std::vector<SignerRequest> requests;  // Each signer has at most one request.

  bool operator==(const Governor&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.account), field(2, self.weight), field(3, self.since);
    field(4, self.signers), field(5, self.signers_needed), field(6, self.requests);
  }
};

// Percentages of the weight of all governors, rounded up: 2 of 3 are 67 %.
struct VotingRates {
  std::uint8_t voted = 51;   // "participatesRate" of FISCO BCOS's clients
  std::uint8_t agreed = 51;  // "winRate"

  bool operator==(const VotingRates&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.voted), field(2, self.agreed); }
};

// The category of a proposal. A committee may raise each category's threshold above its minimum.
enum class Subject : std::uint8_t { committee = 1, members, settings, deployment, contracts, accounts };
constexpr std::string_view kSubjectNames[] = {"committee",  "members",   "settings",
                                              "deployment", "contracts", "accounts"};
constexpr std::string_view name_of(Subject subject) { return kSubjectNames[static_cast<std::size_t>(subject) - 1]; }
std::optional<Subject> subject_named(std::string_view name);

struct Threshold {
  Subject subject = Subject::committee;
  std::uint8_t agreed = 0;  // percent of the weight of all governors, as in VotingRates

  bool operator==(const Threshold&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.subject), field(2, self.agreed); }
};

constexpr std::uint8_t kNewestCommitteeRules = 1;

struct Committee {
  std::vector<Governor> governors;  // in the order in which they joined
  VotingRates rates;
  Address vote_computer;     // If not zero, this contract decides instead of the rates.
  std::uint64_t change = 0;  // Counts the changes of governors and signers.
  std::uint8_t rules = kNewestCommitteeRules;
  std::vector<Threshold> thresholds;  // The raised thresholds, sorted by subject.

  bool operator==(const Committee&) const = default;
  // `rules` is encoded first, so that rules_in can find it.
  static void fields(auto& self, auto&& field) {
    field(0, self.rules), field(1, self.governors), field(2, self.rates), field(3, self.vote_computer);
    field(4, self.change), field(5, self.thresholds);
  }
};

// Reads Committee::rules without decoding the committee. It must be cheap, because callers pay no gas for it.
constexpr std::uint8_t rules_in(BytesView row) { return row.size() > 1 && row[0] == 0 ? row[1] : 0; }

// The contracts for proposing and voting, for reading the governors, and for reading each proposal's outcome.
constexpr Address kCommitteeManager = built_in(0x10001), kCommittee = built_in(0x10011),
                  kProposalManager = built_in(0x10012);

// A pseudo-governor: proposing weight N for this address proposes rules N. All versions count those votes identically.
constexpr Address kCommitteeRules = built_in(0x10013);

constexpr bool is_committee_contract(const Address& address) {
  return address == kCommitteeManager || address == kCommittee || address == kProposalManager;
}

// The notice that users see for a group without a committee.
constexpr std::string_view kOpenGroup =
    "the group has no committee: anyone who can send transactions can change its members and settings";

constexpr std::size_t kGovernorCountMax = 1000;
constexpr std::uint32_t kGovernorWeightMax = 10'000;
constexpr std::size_t kSignerCountMax = 20;  // of a governor
constexpr std::uint8_t kVotingRateMin = 51;  // of rates: more than half
constexpr std::uint8_t kTwoThirdsRate = 67;

// The committee is stored in this table under the empty key.
constexpr std::string_view kCommitteeTable = "committee";

const Governor* governor_of(const Committee& committee, const Address& account);  // Returns null for a non-governor.
// Returns the governor whose vote `signer` casts (itself or its organisation), or null.
const Governor* governor_for(const Committee& committee, const Address& signer);
std::uint8_t threshold_of(const Committee& committee, Subject subject);  // Returns 0 if the minimum applies.
// Sets a threshold, or removes it if it is 0. Fails if it is below the subject's minimum.
Result<void> set_threshold(Committee& committee, const Threshold& threshold);
std::uint64_t weight_of(const Committee& committee);       // Returns the total weight of the governors.
Result<void> check_committee(const Committee& committee);  // The error names the violated rule.

}  // namespace hanse
