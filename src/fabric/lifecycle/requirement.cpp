// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/requirement.hpp"

#include "base/text_encoding.hpp"

namespace hanse::fabric {

Result<Requirement> requirement_of(const ChaincodeInterest& interest, const Definitions& definitions) {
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
      (call.no_private_reads ? needs.blind_write_memberships : needs.memberships).push_back(collection->members);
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

}  // namespace hanse::fabric
