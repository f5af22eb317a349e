// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/revocation/revocations.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/config_list.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/suite.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::node {
namespace {

constexpr const char* kKeyEnd = " until ";

// The name must survive being written as a line.
std::string revocation_name(std::string_view kind, std::string_view value) {
  return std::string(trimmed(printable(fmt::format("{}:{}", kind, value))));
}

std::string key_revocation(const auth::KeyEntry& key) { return revocation_name("key", auth::key_id(key.hash)); }

std::string with_first_replaced(std::string text, char from, char to) {
  if (const std::size_t at = text.find(from); at != std::string::npos) text[at] = to;
  return text;
}

std::vector<std::string> revoked_values(const Revocations& record, const std::string& prefix) {
  std::vector<std::string> values;
  for (const std::string& name : record.names(prefix)) values.push_back(name.substr(prefix.size()));
  return values;
}

// Returns the expiry of each of the client's credentials, by name.
std::map<std::string, TimeMs> credentials_of_client(const auth::ClientEntry& client) {
  std::map<std::string, TimeMs> all;
  for (const auth::KeyEntry& key : client.keys) all[key_revocation(key)] = key.expires_ms;
  for (const std::string& entry : client.certificates) all[revocation_name("certificate", entry)] = auth::kNeverMs;
  return all;
}

std::map<std::string, TimeMs> accepted_credentials(const auth::Policy& policy) {
  std::map<std::string, TimeMs> all;
  for (const auto& entry : policy.clients)
    if (!entry.second.is_revoked) all.merge(credentials_of_client(entry.second));
  return all;
}

// Returns the time from which the record rejects the credential.
TimeMs revoked_from_ms(const std::string& credential, const Revocations& record) {
  TimeMs from_ms = record.contains(credential) ? 0 : auth::kNeverMs;
  for (const std::string& time : revoked_values(record, credential + kKeyEnd))
    from_ms = std::min(from_ms, parse_date_or_time(time).value_or(0));
  return from_ms;
}

// Returns the client's value of `keys` under the record.
std::string keys_left(const auth::ClientEntry& client, const Revocations& record) {
  std::vector<std::string> items;
  for (const auth::KeyEntry& key : client.keys)
    if (const TimeMs end_ms = revoked_from_ms(key_revocation(key), record); end_ms != 0)
      items.push_back(auth::to_text({key.hash, std::min(key.expires_ms, end_ms)}));
  return list_text(items);
}

// Returns the prefix of the names in each `denied` list, by its section.
std::map<std::string, std::string> denial_prefixes(const auth::Policy& policy) {
  std::map<std::string, std::string> prefixes;
  for (const auth::IssuerEntry& issuer : policy.issuers)
    prefixes["issuer " + issuer.settings.name] = fmt::format("token:{}/", issuer.settings.name);
  if (policy.wallet) prefixes["wallet"] = "account:";
  return prefixes;
}

std::set<std::string> revoked_serials(const std::string& authorities, const std::string& lists) {
  std::set<std::string> serials;
  if (const auto parsed = x509::parse_revocation_lists(x509::keep_lists_of(authorities, lists).value_or("")))
    for (const x509::RevocationList& list : *parsed)
      for (const std::string& serial : list.serials) serials.insert(serial + " of " + list.issuer);
  return serials;
}

}  // namespace

bool Revocations::contains(const std::string& name) const {
  const auto found = changes.find(name);
  return found != changes.end() && found->second % 2 == 1;
}

RevocationNames Revocations::names(std::string_view prefix) const {
  RevocationNames found;
  for (auto at = changes.lower_bound(std::string(prefix)); at != changes.end() && at->first.starts_with(prefix); ++at)
    if (at->second % 2 == 1) found.insert(at->first);
  return found;
}

void Revocations::revoke(const RevocationNames& revoked) {
  for (const std::string& name : revoked) changes[name] |= 1U;
}

void Revocations::lift(const RevocationNames& lifted, const auth::Policy& policy) {
  RevocationNames all = lifted;
  for (const std::string& name : lifted) all.merge(names(name + kKeyEnd));
  for (const auto& [name, client] : policy.clients)
    if (lifted.contains(revocation_name("client", name)))
      for (const auto& credential : credentials_of_client(client)) all.insert(credential.first);
  for (const std::string& name : all)
    if (contains(name)) ++changes[name];
}

void Revocations::merge(const Revocations& other) {
  for (const auto& [name, count] : other.changes) changes[name] = std::max(changes[name], count);
  // Of two equal lists the second is kept, so a merge that adds nothing changes nothing.
  if (!other.lists.empty()) lists = x509::merge_revocation_lists(other.lists, lists).value_or(lists);
}

std::string revocations_text(const Revocations& record) {
  std::string text;
  for (const auto& [name, count] : record.changes) {
    const std::string line = with_first_replaced(name, ':', ' ') + '\n';
    if (count > 1) text += fmt::format("# {} {}", count, line);
    if (count % 2 == 1) text += line;
  }
  return text;
}

// The lines without a count decide what is revoked, because operators edit only those.
Revocations parse_revocations(std::string_view text) {
  Revocations record;
  RevocationNames revoked;
  for (const std::string& written : split(text, '\n')) {
    const std::string line(trimmed(written));
    if (line.empty()) continue;
    if (!line.starts_with("# ")) {
      revoked.insert(with_first_replaced(line, ' ', ':'));
    } else if (const std::size_t space = line.find(' ', 2); space != std::string::npos) {
      if (const auto count = parse_int<std::uint32_t>(line.substr(2, space - 2)))
        record.changes[with_first_replaced(line.substr(space + 1), ' ', ':')] = *count;
    }
  }
  for (auto& [name, count] : record.changes)
    if (!revoked.contains(name)) count += count % 2;
  record.revoke(revoked);
  return record;
}

RevocationNames revoked_by_policy(const auth::Policy& policy) {
  RevocationNames names;
  for (const auto& [name, client] : policy.clients) {
    if (!client.is_revoked) continue;
    names.insert(revocation_name("client", name));
    for (const auto& credential : credentials_of_client(client)) names.insert(credential.first);
  }
  for (const auth::IssuerEntry& issuer : policy.issuers)
    for (const std::string& id : issuer.denied) names.insert(revocation_name("token", issuer.settings.name + '/' + id));
  if (policy.wallet)
    for (const Address& account : policy.wallet->denied) names.insert(revocation_name("account", to_hex0x(account)));
  return names;
}

RevocationNames revoked_by_deny_list(const std::vector<std::string>& node_ids) {
  RevocationNames names;
  for (const std::string& entry : node_ids)
    if (const auto id = fixed_from_hex<NodeId::kSize>(entry)) names.insert(revocation_name("node", to_hex(*id)));
  return names;
}

RevocationNames withdrawn_credentials(const auth::Policy& before, const auth::Policy& after) {
  const auto kept = accepted_credentials(after);
  RevocationNames names;
  for (const auto& [name, expires_ms] : accepted_credentials(before)) {
    const bool stays_unlisted = after.certificate_role && name.starts_with("certificate:");
    if (!kept.contains(name) && !stays_unlisted) names.insert(name);
    if (kept.contains(name) && kept.at(name) < expires_ms) names.insert(name + kKeyEnd + utc_text_ms(kept.at(name)));
  }
  return names;
}

RevocationNames authority_names(std::string_view bundle) {
  RevocationNames names;
  for (const x509::Certificate& one : x509::parse_certificates(bundle).value_or(std::vector<x509::Certificate>()))
    names.insert(revocation_name("ca", fmt::format("{}/{:.16}", one.name, to_hex(one.fingerprint))));
  return names;
}

RevocationNames undone_revocations(const auth::Policy& policy, const Revocations& record) {
  RevocationNames undone, must_be_listed;
  for (const auto& entry : denial_prefixes(policy)) must_be_listed.merge(record.names(entry.second));
  if (policy.certificate_role) must_be_listed.merge(record.names("certificate:"));
  for (const auto& [name, client] : policy.clients) {
    if (client.is_revoked) continue;
    const std::string own = revocation_name("client", name);
    if (record.contains(own)) undone.insert(own);
    for (const auto& [credential, expires_ms] : credentials_of_client(client)) {
      must_be_listed.erase(credential);
      if (!record.contains(own) && revoked_from_ms(credential, record) < expires_ms) undone.insert(credential);
    }
  }
  std::ranges::set_difference(must_be_listed, revoked_by_policy(policy), std::inserter(undone, undone.end()));
  return undone;
}

Result<void> check_keeps_revocations(const auth::Policy& policy, const std::string& path, const Revocations& record) {
  const RevocationNames undone = undone_revocations(policy, record);
  if (undone.empty()) return {};
  return fail(Code::bad_config,
              "{} admits the revoked {}, so it may be an old copy. Put the current file back, for example from the "
              "standby, or check all its rules and remove that credential by hand. To admit it again, run: "
              "hanse revocation lift DIR '{}'",
              path, some_of(std::vector(undone.begin(), undone.end())), *undone.begin());
}

Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles files, const Revocations& record) {
  const auth::Policy policy = TRY(auth::parse_policy(files));
  const RevocationNames undone = undone_revocations(policy, record);
  const auto has_undone = [&](const std::string& prefix) {
    return std::ranges::any_of(undone, [&](const std::string& name) { return name.starts_with(prefix); });
  };
  const auto is_undone_key = [&](const auth::KeyEntry& key) { return undone.contains(key_revocation(key)); };
  const auto is_undone_certificate = [&](const std::string& entry) {
    return undone.contains(revocation_name("certificate", entry));
  };
  for (const auto& [name, client] : policy.clients)
    if (undone.contains(revocation_name("client", name)) ||
        std::ranges::any_of(client.certificates, is_undone_certificate))
      files.text = set_value(files.text, "client " + name, "revoked", "yes");
    else if (std::ranges::any_of(client.keys, is_undone_key))
      files.text = set_value(files.text, "client " + name, "keys", keys_left(client, record));
  Revocations all = record;
  all.revoke(revoked_by_policy(policy));
  for (const auto& [section, prefix] : denial_prefixes(policy))
    if (has_undone(prefix))
      files.text = set_value(files.text, section, "denied", list_text(revoked_values(all, prefix)));
  // What is still admitted is a certificate that no client lists.
  if (!undone_revocations(TRY(auth::parse_policy(files)), record).empty())
    files.text = set_value(files.text, "access", "certificates", "none");
  return files;
}

std::vector<std::string> with_revoked_nodes(std::vector<std::string> node_ids, const Revocations& record) {
  const RevocationNames listed = revoked_by_deny_list(node_ids);
  for (const std::string& id : revoked_values(record, "node:"))
    if (fixed_from_hex<NodeId::kSize>(id) && !listed.contains(revocation_name("node", id))) node_ids.push_back(id);
  return node_ids;
}

bool has_revoked_certificates(const std::string& lists, const std::string& authorities, const Revocations& record) {
  return std::ranges::includes(revoked_serials(authorities, lists), revoked_serials(authorities, record.lists));
}

}  // namespace hanse::node
