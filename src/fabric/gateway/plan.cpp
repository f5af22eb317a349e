// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gateway/plan.hpp"

#include <algorithm>
#include <numeric>

#include "base/text_encoding.hpp"

namespace hanse::fabric {

Result<Requirement> requirement_of(const ChaincodeInterest& interest, const Definitions& definitions,
                                   bool protects_transient) {
  Requirement needs;
  for (const ChaincodeCall& call : interest.calls) {
    const Definition* definition = definitions.find(call.name);
    if (!definition) return fail(Code::not_found, "No metadata was found for chaincode {:.200}", printable(call.name));
    if (call.name != kLifecycle) needs.chaincodes.insert(call.name);
    for (const std::string& name : call.collections) {
      const Collection* collection = definitions.find(Scope{call.name, name});
      if (!collection)
        return fail(Code::not_found, "collection {:.200} doesn't exist in collection config for chaincode {}",
                    printable(name), call.name);
      needs.policies.push_back(collection->endorsement.value_or(definition->endorsement));
      if (protects_transient || !call.no_private_reads) needs.collections.push_back(collection);
    }
    if (call.collections.empty() && !call.disregard_namespace_policy) needs.policies.push_back(definition->endorsement);
    for (auto one = call.key_policies.begin(); one != call.key_policies.end(); ++one) {
      if (one != call.key_policies.begin() && *one == *std::prev(one)) continue;
      auto policy = Policy::from(*one);
      needs.policies.push_back(policy ? std::make_shared<const Policy>(std::move(*policy)) : nullptr);
    }
  }
  return needs;
}

std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies) {
  std::vector<std::size_t> chosen(candidates.size());
  std::iota(chosen.begin(), chosen.end(), 0);
  const auto holds_without = [&](std::size_t left_out) {
    Signers signers;
    for (const std::size_t one : chosen)
      if (one != left_out) signers.add(candidates[one]);
    return !signers.all().empty() &&
           std::ranges::all_of(policies, [&](const PolicyPtr& policy) { return policy && policy->holds(signers); });
  };
  if (!holds_without(candidates.size())) return std::nullopt;
  for (std::size_t one = candidates.size(); one-- > 0;)
    if (holds_without(one)) std::erase(chosen, one);
  return chosen;
}

}  // namespace hanse::fabric
