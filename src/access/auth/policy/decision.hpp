// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The one function that decides whether a caller may do something. Every port, every item of a batch and
// `hanse client explain` use it. It is pure.
#pragma once

#include "access/auth/confinement.hpp"
#include "access/auth/policy/policy.hpp"

namespace hanse::auth {

// Who is calling, once a credential has been verified.
struct Caller {
  std::string name;
  RolePtr role;
  std::vector<Address> accounts = {};  // Those that the caller has proved to own.
};

// What a caller wants to do. Fields that do not apply are not set.
struct Action {
  std::string_view method;
  Access access;
  std::optional<std::string_view> group = {};
  std::optional<Address> sender = {};
  std::optional<std::string_view> topic = {};
};

// The rule that decided.
enum class Decision : std::uint8_t {
  allowed_by_class,
  allowed_by_method,
  method_denied,
  class_missing,
  closed_to_confined,
  group_not_listed,
  sender_not_listed,
  topic_not_listed,
};
constexpr bool is_allowed(Decision decision) {
  return decision == Decision::allowed_by_class || decision == Decision::allowed_by_method;
}

Decision decide(const Caller& caller, const Action& action);
// Returns a sentence that names the rule, and for a denial the right that is missing.
std::string explain(const Caller& caller, const Action& action, Decision decision);

bool allows_group(const Role& role, std::string_view group);
// The role must be confined.
Confinement confinement_of(const Caller& caller, Suite suite, std::string_view group);

}  // namespace hanse::auth
