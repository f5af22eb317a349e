// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/damaged_policy.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/config_list.hpp"
#include "base/lower_case.hpp"
#include "base/split.hpp"
#include "node/folder/config_edit.hpp"

namespace hanse::node {
namespace {

bool revokes_client(const ReadableValues& values, const std::string& section) {
  const auto [first, last] = values.equal_range({section, "revoked"});
  return std::any_of(first, last, [](const auto& entry) { return in_lower_case(entry.second) == "yes"; });
}

// A missing or invalid line may be the typo, so it removes no key.
std::vector<auth::KeyEntry> keys_still_listed(const ReadableValues& values, const std::string& section,
                                              std::vector<auth::KeyEntry> keys) {
  if (values.count({section, "keys"}) != 1) return keys;
  const auto items = parse_list(values.find({section, "keys"})->second);
  if (!items) return keys;
  std::vector<Hash> listed;
  for (const std::string& item : *items) {
    const auto key = auth::parse_key_entry(item);
    if (!key) return keys;
    listed.push_back(key->hash);
  }
  std::erase_if(keys, [&](const auth::KeyEntry& key) { return std::ranges::count(listed, key.hash) == 0; });
  return keys;
}

}  // namespace

ReadableValues readable_values(std::string_view text) {
  ReadableValues values;
  std::string section;
  for (const std::string& line : split(text, '\n')) {
    auto parsed = ConfigFile::parse("#\n" + line, "");  // The first bytes of a file select its encoding.
    if (!parsed) {
      if (line.contains('[') || line.contains(']')) section.clear();
      continue;
    }
    if (!parsed->sections().empty()) section = parsed->sections().front();
    for (const std::string& key : parsed->keys(""))
      values.emplace(std::pair(section, key), parsed->text_or("", key, ""));
  }
  return values;
}

Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles in_force, std::string_view damaged_text) {
  const auth::Policy policy = TRY(auth::parse_policy(in_force));
  const ReadableValues values = readable_values(damaged_text);
  for (const auto& [name, client] : policy.clients) {
    const std::string section = "client " + name;
    if (!client.is_revoked && revokes_client(values, section))
      in_force.text = set_value(in_force.text, section, "revoked", "yes");
    const std::vector<auth::KeyEntry> kept = keys_still_listed(values, section, client.keys);
    if (kept.size() == client.keys.size()) continue;
    std::vector<std::string> items;
    items.reserve(kept.size());
    for (const auth::KeyEntry& key : kept) items.push_back(auth::to_text(key));
    in_force.text = set_value(in_force.text, section, "keys", list_text(items));
  }
  return in_force;
}

}  // namespace hanse::node
