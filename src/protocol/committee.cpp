// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/committee.hpp"

#include <algorithm>

#include "base/hex.hpp"

namespace hanse {
namespace {

Result<void> check_rate(std::string_view what, std::uint8_t rate) {
  if (rate >= kVotingRateMin && rate <= 100) return {};
  return fail(Code::bad_config, "{} is {}, but must be between {} and 100, because decisions require a majority", what,
              rate, kVotingRateMin);
}

}  // namespace

const Governor* governor_of(const Committee& committee, const Address& account) {
  const auto found = std::ranges::find(committee.governors, account, &Governor::account);
  return found == committee.governors.end() ? nullptr : &*found;
}

const Governor* governor_for(const Committee& committee, const Address& signer) {
  const Governor* governor = governor_of(committee, signer);
  if (governor != nullptr && governor->signers.empty()) return governor;
  for (const Governor& each : committee.governors)
    if (std::ranges::find(each.signers, signer, &Signer::account) != each.signers.end()) return &each;
  return nullptr;
}

std::optional<Subject> subject_named(std::string_view name) {
  const auto found = std::ranges::find(kSubjectNames, name);
  if (found == std::end(kSubjectNames)) return std::nullopt;
  return static_cast<Subject>(found - std::begin(kSubjectNames) + 1);
}

std::uint8_t threshold_of(const Committee& committee, Subject subject) {
  const auto found = std::ranges::find(committee.thresholds, subject, &Threshold::subject);
  return found == committee.thresholds.end() ? 0 : found->agreed;
}

Result<void> set_threshold(Committee& committee, const Threshold& threshold) {
  const auto [subject, agreed] = threshold;
  const std::uint8_t least =
      subject == Subject::committee || subject == Subject::members ? kTwoThirdsRate : kVotingRateMin;
  if (agreed != 0 && (agreed < least || agreed > 100))
    return fail(Code::refused, "the threshold for {} must be between {}% and 100% of the total weight, got {}%",
                name_of(subject), least, agreed);
  std::erase_if(committee.thresholds, [&](const Threshold& each) { return each.subject == subject; });
  if (agreed == 0) return {};
  const auto at = std::ranges::lower_bound(committee.thresholds, subject, {}, &Threshold::subject);
  committee.thresholds.insert(at, threshold);
  return {};
}

std::uint64_t weight_of(const Committee& committee) {
  std::uint64_t sum = 0;
  for (const Governor& governor : committee.governors) sum += governor.weight;
  return sum;
}

Result<void> check_committee(const Committee& committee) {
  if (committee.governors.empty()) return fail(Code::bad_config, "a committee needs at least one governor");
  if (committee.governors.size() > kGovernorCountMax)
    return fail(Code::bad_config, "too many governors: {} (limit {})", committee.governors.size(), kGovernorCountMax);
  std::vector<Address> accounts;
  accounts.reserve(committee.governors.size());
  for (const Governor& governor : committee.governors) {
    if (governor.weight == 0 || governor.weight > kGovernorWeightMax)
      return fail(Code::bad_config, "the weight of governor {} is {}, but must be between 1 and {}",
                  to_hex0x(governor.account), governor.weight, kGovernorWeightMax);
    if (governor.account == Address{}) return fail(Code::bad_config, "the zero address cannot be a governor");
    accounts.push_back(governor.account);
  }
  std::ranges::sort(accounts);
  if (const auto twice = std::ranges::adjacent_find(accounts); twice != accounts.end())
    return fail(Code::bad_config, "governor {} is listed twice", to_hex0x(*twice));
  TRY(check_rate("participates_rate", committee.rates.voted));
  return check_rate("win_rate", committee.rates.agreed);
}

}  // namespace hanse
