// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/revocation/damaged_policy.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/split.hpp"

namespace hanse::node {
namespace {

void read_client_value(const std::string& key, const std::string& value, auth::ClientEntry& client) {
  client.is_revoked |= key == "revoked" && in_lower_case(value) == "yes";
  for (const std::string& item : parse_list(value).value_or(std::vector<std::string>())) {
    if (key == "certificates") client.certificates.push_back(item);
    if (const auto entry = auth::parse_key_entry(item); entry && key == "keys") client.keys.push_back(*entry);
  }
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

auth::Policy readable_policy(std::string_view text) {
  auth::Policy policy;
  for (const auto& [place, value] : readable_values(text)) {
    const auto& [section, key] = place;
    const std::string name = section.substr(section.find(' ') + 1);
    if (section == "access" && key == "mode") policy.only_logs = in_lower_case(value) == "log";
    if (section.starts_with("client ")) read_client_value(key, value, policy.clients[name]);
    if (key != "denied") continue;
    const auto items = parse_list(value).value_or(std::vector<std::string>());
    if (section.starts_with("issuer ")) policy.issuers.push_back({.settings = {.name = name}, .denied = items});
    if (section != "wallet") continue;
    auth::WalletEntry& wallet = policy.wallet.emplace();
    for (const std::string& item : items)
      if (const auto account = fixed_from_hex<Address::kSize>(item)) wallet.denied.push_back(*account);
  }
  return policy;
}

Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles in_force, std::string_view damaged_text,
                                           Revocations record) {
  const auth::Policy policy = TRY(auth::parse_policy(in_force));
  const ReadableValues values = readable_values(damaged_text);
  auth::Policy listed = policy;
  for (auto& [name, client] : listed.clients) client.keys = keys_still_listed(values, "client " + name, client.keys);
  record.revoke(withdrawn_credentials(policy, listed));
  record.revoke(revoked_by_policy(readable_policy(damaged_text)));
  return with_revocations(std::move(in_force), record);
}

}  // namespace hanse::node
