// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/section_reader.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::auth {

SectionReader::List SectionReader::required_list(std::string_view key) {
  List all = list(key);
  if (all.empty()) reject(key, "is missing");
  return all;
}

std::optional<SectionReader::List> SectionReader::patterns(std::string_view key) {
  if (!find(key)) return std::nullopt;
  List all = list(key);
  for (const std::string& item : all) {
    if (item.find('*') < item.size() - 1)
      reject(key, fmt::format("= {}: `*` is allowed only at the end of a name", printable(item)));
  }
  return all;
}

std::optional<std::vector<Address>> SectionReader::addresses(std::string_view key) {
  if (!find(key)) return std::nullopt;
  std::vector<Address> all;
  for (const std::string& item : list(key)) {
    if (const std::string wrong = wrong_checksum(item); !wrong.empty()) reject(key, "= " + wrong);
    // The item is not quoted, because it could be a private key that was pasted by mistake.
    if (const auto address = fixed_from_hex<Address::kSize>(item)) all.push_back(*address);
    else reject(key, fmt::format("item {} must be an address of 40 hex digits", all.size() + 1));
  }
  return all;
}

bool SectionReader::is_other(std::string_view key, std::string_view usual, std::string_view other) {
  const std::string value = in_lower_case(find(key).value_or(std::string(usual)));
  if (value != usual && value != other)
    reject(key, fmt::format("= {}: must be {} or {}", printable(value), usual, other));
  return value == other;
}

RolePtr SectionReader::role(std::string_view key, const Policy& policy) {
  const std::string name = text(key);
  return name.empty() || in_lower_case(name) == "none" ? nullptr : role_named(key, name, policy);
}

RolePtr SectionReader::role_named(std::string_view key, const std::string& name, const Policy& policy) {
  if (const auto found = policy.roles.find(name); found != policy.roles.end()) return found->second;
  reject(key, fmt::format("names the role \"{0}\", but there is no section [role {0}]", printable(name)));
  return nullptr;
}

std::string SectionReader::named_file(std::string_view key, const PolicyFiles& files) {
  const std::string path = text(key);
  if (path.empty()) return {};
  const auto found = std::ranges::find(files.named_files, path, &std::pair<std::string, std::string>::first);
  if (found != files.named_files.end() && !trimmed(found->second).empty()) return found->second;
  reject(key, "names an empty file");
  return {};
}

}  // namespace hanse::auth
