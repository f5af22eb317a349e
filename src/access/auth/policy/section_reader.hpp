// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The kinds of values that only the policy file has.
#pragma once

#include "access/auth/policy/policy.hpp"
#include "access/auth/policy/policy_files.hpp"
#include "base/config_section.hpp"

namespace hanse::auth {

class SectionReader : public ConfigSection {
 public:
  using List = std::vector<std::string>;
  using ConfigSection::ConfigSection;

  List items(std::string_view key) { return list(key); }
  List required_list(std::string_view key);
  // Returns nothing if the key is absent. An empty value is an empty list.
  std::optional<List> patterns(std::string_view key);
  std::optional<std::vector<Address>> addresses(std::string_view key);
  // Returns true for `other`, and false for `usual` or an absent key. Letter case is ignored.
  bool is_other(std::string_view key, std::string_view usual, std::string_view other);
  RolePtr role(std::string_view key, const Policy& policy);  // Returns null for `none` or an absent key.
  RolePtr role_named(std::string_view key, const std::string& name, const Policy& policy);
  std::string named_file(std::string_view key, const PolicyFiles& files);  // Returns the file's text.
};

}  // namespace hanse::auth
