// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/collections_file.hpp"

#include <limits>

#include "fabric/lifecycle/json_file.hpp"
#include "fabric/policy/policy.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Keeps the first error, so that callers check once after reading all members.
struct MemberReader {
  const Json* find(const Json& in, const char* name, bool (Json::*fits)() const noexcept, const char* wanted) {
    const Json* value = member_of(in, name);
    if (!value || (value->*fits)()) return value;
    if (status) status = fail(Code::bad_config, "{} must be {}", name, wanted);
    return nullptr;
  }

  std::string text(const Json& in, const char* name) {
    const Json* value = find(in, name, &Json::is_string, "a string");
    return value ? value->get<std::string>() : "";
  }

  bool flag(const Json& in, const char* name) {
    const Json* value = find(in, name, &Json::is_boolean, "true or false, without quotes");
    return value && *value == true;
  }

  template <class T>
  T number(const Json& in, const char* name, T fallback) {
    constexpr auto kMax = static_cast<std::uint64_t>(std::numeric_limits<T>::max());
    const Json* value = find(in, name, &Json::is_number_unsigned, "a non-negative integer, without quotes");
    if (status && value && value->get<std::uint64_t>() > kMax)
      status = fail(Code::bad_config, "{} must be at most {}", name, kMax);
    return value ? value->get<T>() : fallback;
  }

  Result<void> status;
};

Result<StaticCollection> collection_in(const Json& json) {
  MemberReader in;
  StaticCollection collection{in.text(json, "name"),
                              {},
                              in.number<std::int32_t>(json, "requiredPeerCount", 0),
                              in.number<std::int32_t>(json, "maxPeerCount", 1),
                              in.number<std::uint64_t>(json, "blockToLive", 0),
                              in.flag(json, "memberOnlyRead"),
                              in.flag(json, "memberOnlyWrite")};
  const Json* endorsement = in.find(json, "endorsementPolicy", &Json::is_object, "an object with a signaturePolicy");
  const std::string members = in.text(json, "policy"),
                    signers = endorsement ? in.text(*endorsement, "signaturePolicy") : "",
                    reference = endorsement ? in.text(*endorsement, "channelConfigPolicy") : "";
  TRY(in.status);
  if (collection.name.empty() || members.empty()) return fail(Code::bad_config, "name and policy are required");
  if (!signers.empty() && !reference.empty())
    return fail(Code::bad_config, "endorsementPolicy cannot have both signaturePolicy and channelConfigPolicy");
  const auto member_policy = TRY(parse_policy(members));
  collection.members = MemberPolicy{member_policy};
  if (!reference.empty()) collection.endorsement_policy = {.reference = reference};
  if (signers.empty()) return collection;
  const auto policy = parse_policy(signers);
  if (!policy) return within("endorsementPolicy", policy.error());
  collection.endorsement_policy = {*policy};
  return collection;
}

}  // namespace

Result<CollectionConfigs> parse_collections(std::string_view saved, std::string_view name) {
  const auto list = TRY(parse_json_file(saved, name));
  if (!list.is_array()) return fail(Code::bad_config, "{} must be a JSON array of collections", name);
  CollectionConfigs all;
  for (const Json& one : list) {
    const auto collection = collection_in(one);
    if (!collection) return within(fmt::format("{}, collection {}", name, all.configs.size() + 1), collection.error());
    all.configs.push_back({*collection});
  }
  return all;
}

}  // namespace hanse::fabric
