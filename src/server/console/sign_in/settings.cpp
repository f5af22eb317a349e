// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/settings.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "access/auth/tokens/discovery.hpp"
#include "base/config_section.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "net/address.hpp"
#include "server/console/sign_in/ldap_text.hpp"
#include "server/console/users.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kLdapServersMax = 4;
constexpr std::string_view kPemCertificate = "-----BEGIN CERTIFICATE-----";

class ProviderSection final : public ConfigSection {
 public:
  ProviderSection(const ConfigSection& section, std::filesystem::path directory, const FileReader& read_file)
      : ConfigSection(section), directory_(std::move(directory)), read_file_(read_file) {}

  std::string text(std::string_view key, std::string_view fallback = {}) const override {
    std::string value = ConfigSection::text(key, fallback);
    if (printable(value) != value) reject(key, "contains a control character or invalid UTF-8");
    else if (value.contains(" ;") || value.contains(" #")) reject(key, "must not contain ' ;' or ' #'");
    else return value;
    return {};
  }

  // These return an empty text if the key is absent.
  std::string path(std::string_view key) const {
    const std::string value = text(key);
    return value.empty() ? value : (directory_ / value).lexically_normal().string();
  }

  std::string secret(const std::string& name) const {
    const std::string key = name + "_file";
    if (find(name)) reject(name, fmt::format("is not allowed; put the secret in a file of its own and set {}", key));
    const std::string where = path(key);
    if (where.empty()) return {};
    // The error omits the path, in case the operator has pasted the secret there.
    const auto saved = read_file_(where);
    if (!saved) reject(key, "names a file that cannot be read; check its path and permissions");
    const auto decoded = decode_text(saved.value_or(""), "the file");
    if (!decoded) reject(key, "is invalid: " + decoded.error().text);
    std::string line = decoded ? decoded->substr(0, decoded->find('\n')) : "";
    if (line.empty() || line.contains('\0')) reject(key, "must name a file whose first line is the secret");
    return line;
  }

  std::string ca_content() const {
    const std::string where = path("ca");
    if (where.empty()) return {};
    const auto saved = read_file_(where);
    if (!saved) reject("ca", "cannot be read: " + saved.error().text);
    else if (!saved->contains(kPemCertificate))
      reject("ca", "must name a file of PEM certificates, saved as ASCII or UTF-8");
    return saved.value_or("");
  }

 private:
  std::filesystem::path directory_;
  const FileReader& read_file_;
};

// Spaces also separate scopes and URLs.
std::vector<std::string> read_words(const ProviderSection& reader, std::string_view key) {
  std::vector<std::string> words;
  for (const std::string& item : reader.list(key)) {
    if (printable(item) != item) reader.reject(key, "contains a control character or invalid UTF-8");
    for (const auto word : std::views::split(item, ' '))
      if (!word.empty()) words.emplace_back(word.begin(), word.end());
  }
  return words;
}

// Splits at semicolons, which a DN can contain only after a backslash.
std::vector<std::string> split_groups(std::string_view text) {
  std::vector<std::string> groups;
  std::size_t start = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i + 1 < text.size() && text[i] == '\\') {
      ++i;
    } else if (i == text.size() || text[i] == ';') {
      if (const auto group = trimmed(text.substr(start, i - start)); !group.empty()) groups.emplace_back(group);
      start = i + 1;
    }
  }
  return groups;
}

bool has_unescaped_comma(std::string_view group) {
  for (std::size_t at = 0; at < group.size(); ++at)
    if (group[at] == ',' && !group.substr(0, at).ends_with('\\')) return true;
  return false;
}

// Besides the common list syntax, this file accepts semicolons as separators. DNs then need no quotes.
std::vector<std::string> read_groups(const ProviderSection& reader, const std::string& key) {
  const std::string written = reader.as_written(key), value = reader.find(key).value_or("");
  if (printable(value) != value) reader.reject(key, "contains a control character or invalid UTF-8");
  const std::string listed = value.substr(0, value.find(" # "));
  const bool has_quotes = written.starts_with('"') || listed.contains(",\"") || listed.contains(", \"");
  const bool has_commas = has_unescaped_comma(listed) && listed.find_first_of("=;") == std::string::npos;
  const bool is_enclosed = written != value && listed.contains(';');
  if ((has_quotes && !is_enclosed) || has_commas || written.starts_with("# "))
    return reader.list(key, ListItems::names);
  if (listed.contains(" ;") || listed.contains(" #"))
    reader.reject(key, "must not contain ' ;' or ' #'; write a comment as ` # text`, or put the group in quotes");
  std::vector<std::string> groups = split_groups(listed);
  for (const std::string& group : groups)
    if (group.starts_with('"') || (has_unescaped_comma(group) && !group.contains('=')))
      reader.reject(key, "mixes semicolons with commas or quotes; separate the groups with commas");
  return groups;
}

Result<std::string> parse_ldap_group(const std::string& group) {
  if (!group.contains('='))
    return fail(Code::bad_config, "must list full DNs, such as cn=admins,ou=groups,dc=example,dc=com");
  return normalise_dn(group);
}

Result<std::string> parse_oidc_group(const std::string& group) {
  if (group.contains('=')) return group;  // Some providers send DNs.
  std::string name;
  for (const char next : group) {
    const bool is_escaped = (next == ',' || next == ';') && name.ends_with('\\');
    if (is_escaped) name.pop_back();
    name += next;
  }
  return name;
}

ProviderSettings read_provider(const ProviderSection& reader, std::string_view label,
                               Result<std::string> (*parse_group)(const std::string&)) {
  ProviderSettings settings;
  settings.label = reader.text("label", label);
  settings.session_minutes = reader.number("session_minutes", 60, 1, 720);
  settings.timeout_seconds = reader.number("timeout_seconds", 5, 1, 15);
  for (const Role role : {Role::viewer, Role::developer, Role::admin}) {
    const std::string key = fmt::format("{}_groups", node::role_name(role));
    for (const std::string& written : read_groups(reader, key)) {
      const auto group = parse_group(written);
      if (!group) reader.reject(key, group.error().text);
      else settings.roles[*group] = role;
    }
  }
  if (settings.roles.empty())
    reader.reject("viewer_groups",
                  "is missing; no user can log in until you set this key, developer_groups or admin_groups");
  return settings;
}

std::string read_url(const ProviderSection& reader, std::string_view key, std::string_view meaning) {
  auto url = reader.required(key, fmt::format("is missing; set it to {}", meaning));
  if (!auth::check_provider_url(url) || url.contains('?'))
    reader.reject(key, "must be an https:// URL without a user name or query; http:// works only on loopback");
  return url;
}

OidcSettings read_oidc(const ProviderSection& reader) {
  OidcSettings settings{read_provider(reader, "OpenID Connect", parse_oidc_group)};
  settings.issuer = read_url(reader, "issuer", "the provider's issuer URL");
  settings.client_id = reader.required("client_id", "is missing; set it to the console's client ID at the provider");
  settings.client_secret = reader.secret("client_secret");
  const std::string& url = settings.redirect_url =
      read_url(reader, "redirect_url", "the console's address, such as https://node.example.com:8600/");
  if (!UrlParts(url).target.empty() && !url.ends_with('/'))
    reader.reject(
        "redirect_url",
        "must be the console's address, ending with a slash, such as https://HOST:8600/ or https://HOST/hanse/");
  auto scopes = read_words(reader, "scopes");
  if (scopes.empty()) scopes = {"openid", "profile"};
  if (std::ranges::count(scopes, "openid") == 0) scopes.insert(scopes.begin(), "openid");
  settings.scopes = fmt::format("{}", fmt::join(scopes, " "));
  settings.name_claim = reader.text("name_claim", "preferred_username");
  settings.groups_claim = reader.text("groups_claim", "groups");
  settings.ca_pem = reader.ca_content();
  return settings;
}

Result<LdapServer> parse_ldap_server(const std::string& url, bool uses_start_tls) {
  const std::string lower = in_lower_case(url);
  const UrlParts parts(lower);
  const bool is_ldaps = parts.scheme == "ldaps";
  if (!is_ldaps && parts.scheme != "ldap") return fail(Code::bad_config, "must start with ldaps:// or ldap://");
  std::string authority(parts.after_scheme);
  if (authority.ends_with('/')) authority.pop_back();
  auto address = net::parse_host_port(authority);
  if (!address) address = net::parse_host_port(authority + (is_ldaps ? ":636" : ":389"));
  if (!address || authority.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_:[]") != authority.npos)
    return fail(Code::bad_config, "must be ldaps://HOST or ldap://HOST, with an optional port and nothing after it");
  if (is_ldaps) return LdapServer{net::to_text(*address), LdapSecurity::ldaps};
  if (uses_start_tls) return LdapServer{net::to_text(*address), LdapSecurity::start_tls};
  if (!is_loopback(address->host))
    return fail(Code::bad_config, "would send passwords unencrypted; start_tls = false requires 127.0.0.1 or [::1]");
  return LdapServer{net::to_text(*address), LdapSecurity::none};
}

std::vector<LdapServer> read_ldap_servers(const ProviderSection& reader) {
  const bool uses_start_tls = reader.flag("start_tls", true);
  const auto urls = read_words(reader, "url");
  if (urls.empty()) reader.reject("url", "is missing; set it to the directory's address, such as ldaps://HOST");
  if (urls.size() > kLdapServersMax) reader.reject("url", fmt::format("must list 1 to {} servers", kLdapServersMax));
  std::vector<LdapServer> servers;
  for (const std::string& url : urls) {
    auto server = parse_ldap_server(url, uses_start_tls);
    if (!server) reader.reject("url", server.error().text);
    else servers.push_back(std::move(*server));
  }
  return servers;
}

void read_ldap_searches(const ProviderSection& reader, LdapSettings& settings) {
  settings.user_base = reader.required("user_base", "is missing; set it to the DN under which users are stored");
  settings.user_filter = reader.text("user_filter", "(uid={user})");
  if (!is_ldap_filter(settings.user_filter) || !settings.user_filter.contains(kUserPlaceholder))
    reader.reject("user_filter", "must be an LDAP filter that contains {user}, such as (uid={user})");
  settings.name_attribute = reader.text("name_attribute", "uid");
  settings.group_base = reader.text("group_base");
  const std::string& filter = settings.group_filter =
      reader.text("group_filter", settings.group_base.empty() ? "" : "(member={dn})");
  if (filter.empty()) return;
  if (settings.group_base.empty()) reader.reject("group_filter", "requires group_base");
  // Without a placeholder, every user would be in every group.
  if (!is_ldap_filter(filter) || !(filter.contains(kDnPlaceholder) || filter.contains(kUserPlaceholder)))
    reader.reject("group_filter", "must be an LDAP filter that contains {dn} or {user}, such as (member={dn})");
}

LdapSettings read_ldap(const ProviderSection& reader) {
  LdapSettings settings{read_provider(reader, "LDAP", parse_ldap_group)};
  settings.servers = read_ldap_servers(reader);
  reader.ca_content();
  settings.ca_file = reader.path("ca");
  settings.bind_dn = reader.required("bind_dn", "is missing; set it to the DN of an account that may search for users");
  settings.bind_password = reader.secret("bind_password");
  reader.required("bind_password_file", "is missing; set it to a file that contains the password of bind_dn");
  read_ldap_searches(reader, settings);
  return settings;
}

// A misspelt key is reported first, because it is the usual reason why a required key is missing.
Result<void> check_key_names(ConfigFile file) {
  for (const char* key :
       {"label", "session_minutes", "timeout_seconds", "ca", "viewer_groups", "developer_groups", "admin_groups"}) {
    file.find("oidc", key);
    file.find("ldap", key);
  }
  for (const char* key : {"issuer", "client_id", "client_secret", "client_secret_file", "redirect_url", "scopes",
                          "name_claim", "groups_claim"})
    file.find("oidc", key);
  for (const char* key : {"url", "start_tls", "bind_dn", "bind_password", "bind_password_file", "user_base",
                          "user_filter", "name_attribute", "group_base", "group_filter"})
    file.find("ldap", key);
  return file.check_all_read();
}

}  // namespace

Role ProviderSettings::role_of(const std::vector<std::string>& groups) const {
  Role highest = Role::none;
  for (const std::string& group : groups)
    if (const auto found = roles.find(group); found != roles.end()) highest = std::max(highest, found->second);
  return highest;
}

Result<SignInSettings> parse_sign_in_settings(std::string_view saved, const std::string& path,
                                              const FileReader& read_file) {
  auto file = TRY(ConfigFile::parse(saved, path));
  for (const std::string& section : file.sections())
    if (section != "oidc" && section != "ldap")
      return fail(Code::bad_config, "{}: [{}] is an unknown section; use [oidc] or [ldap]", path, printable(section));
  TRY(check_key_names(file));
  const auto directory = std::filesystem::path(path).parent_path();
  Result<void> status;
  SignInSettings settings;
  if (std::ranges::count(file.sections(), "oidc") != 0)
    settings.oidc = read_oidc({{file, "oidc", status}, directory, read_file});
  if (std::ranges::count(file.sections(), "ldap") != 0)
    settings.ldap = read_ldap({{file, "ldap", status}, directory, read_file});
  TRY(status);
  return settings;
}

}  // namespace hanse::console
