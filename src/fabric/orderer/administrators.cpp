// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/administrators.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace hanse::fabric {
namespace {

// Returns the subject's attributes as TYPE=VALUE, with their escapes.
std::vector<std::string> attributes_of(std::string_view subject) {
  std::vector<std::string> attributes(1);
  bool is_escaped = false;
  for (const char c : subject) {
    if (!is_escaped && (c == ',' || c == '+')) attributes.emplace_back();
    else attributes.back() += c;
    is_escaped = !is_escaped && c == '\\';
  }
  return attributes;
}

}  // namespace

bool is_administrator_subject(std::string_view subject) {
  const std::vector<std::string> attributes = attributes_of(subject);
  const auto has = [&](std::string_view wanted) { return std::ranges::count(attributes, wanted) > 0; };
  if (std::ranges::any_of(attributes, [](const std::string& one) { return one.starts_with("OU="); }))
    return has("OU=admin") && !has("OU=client") && !has("OU=peer") && !has("OU=orderer");
  return std::ranges::any_of(attributes, [](const std::string& one) {
    return one.starts_with("CN=Admin@") || (one.starts_with("CN=") && one.ends_with("-admin"));
  });
}

}  // namespace hanse::fabric
