// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/decision.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::auth {
namespace {

bool matches_any(const std::vector<std::string>& patterns, std::string_view text) {
  return std::ranges::any_of(patterns, [text](const std::string& pattern) { return matches_pattern(pattern, text); });
}

bool allows_sender(const Caller& caller, const Address& sender) {
  const Role& role = *caller.role;
  if (std::ranges::count(caller.accounts, sender) != 0) return true;
  return !role.is_confined && (!role.senders || std::ranges::count(*role.senders, sender) != 0);
}

// Groups and topics come from the client.
std::string quoted_name(std::string_view name) {
  constexpr std::size_t kShownMax = 100;
  return fmt::format("\"{}\"", printable(name.substr(0, kShownMax)));
}

}  // namespace

bool allows_group(const Role& role, std::string_view group) { return !role.groups || matches_any(*role.groups, group); }

Decision decide(const Caller& caller, const Action& action) {
  const Role& role = *caller.role;
  if (matches_any(role.denied_methods, action.method)) return Decision::method_denied;
  const bool has_class = role.classes.test(static_cast<std::size_t>(action.access.method_class));
  if (!has_class && !matches_any(role.methods, action.method)) return Decision::class_missing;
  if (role.is_confined && action.access.confined == Confined::denied) return Decision::closed_to_confined;
  if (action.group && !allows_group(role, *action.group)) return Decision::group_not_listed;
  if (action.sender && !allows_sender(caller, *action.sender)) return Decision::sender_not_listed;
  if (action.topic && role.topics && !matches_any(*role.topics, *action.topic)) return Decision::topic_not_listed;
  return has_class ? Decision::allowed_by_class : Decision::allowed_by_method;
}

std::string explain(const Caller& caller, const Action& action, Decision decision) {
  const std::string& role = caller.role->name;
  const std::string_view method = action.method, method_class = name_of(action.access.method_class);
  switch (decision) {
    case Decision::allowed_by_class:
      return fmt::format("{} is in the class {}, which the role {} lists", method, method_class, role);
    case Decision::allowed_by_method:
      return fmt::format("the role {} lists {} in `methods`", role, method);
    case Decision::method_denied:
      return fmt::format("the role {} lists {} in `denied_methods`", role, method);
    case Decision::class_missing:
      return fmt::format("{} requires the class {}, which the role {} does not have", method, method_class, role);
    case Decision::closed_to_confined:
      return fmt::format("the role {} is confined, and {} could reveal other accounts' data", role, method);
    case Decision::group_not_listed:
      return fmt::format("the role {} does not include the group {}", role, quoted_name(*action.group));
    case Decision::sender_not_listed:
      return fmt::format("the role {} does not allow this client to send from {}", role, to_hex0x(*action.sender));
    case Decision::topic_not_listed:
      return fmt::format("the role {} does not include the topic {}", role, quoted_name(*action.topic));
  }
  std::unreachable();
}

Confinement confinement_of(const Caller& caller, Suite suite, std::string_view group) {
  Confinement confinement{caller.accounts, {}};
  for (const ContractFunction& function : caller.role->functions) {
    if (function.groups && !matches_any(*function.groups, group)) continue;
    const Hash hash = hash_of(suite, as_bytes(function.signature));
    confinement.functions.push_back(
        {function.contract, function.signature.empty() ? function.selector : to_bytes(BytesView(hash).first(4))});
  }
  return confinement;
}

}  // namespace hanse::auth
