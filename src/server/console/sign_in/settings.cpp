// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/settings.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "access/auth/tokens/discovery.hpp"
#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "base/url_parts.hpp"
#include "net/address.hpp"
#include "server/console/sign_in/ldap_text.hpp"
#include "server/console/users.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kLdapServersMax = 4;
constexpr std::string_view kPemCertificate = "-----BEGIN CERTIFICATE-----";

// Reads the keys of one section.
struct SectionReader {
  ConfigFile& file;
  std::string_view section;
  std::filesystem::path directory;
  const FileReader& read_file;

  std::unexpected<Error> reject(std::string_view key, std::string_view text) const {
    return std::unexpected(file.error_at(section, key, text));
  }

  // An empty value counts as absent.
  Result<std::string> text(std::string_view key, std::string_view fallback = "") const {
    const std::string value = file.text_or(section, key, "");
    if (printable(value) != value) return reject(key, "contains a control character or invalid UTF-8");
    if (value.contains(" ;") || value.contains(" #")) return reject(key, "must not contain ' ;' or ' #'");
    return value.empty() ? std::string(fallback) : value;
  }

  Result<std::string> required(std::string_view key, std::string_view meaning) const {
    auto value = TRY(text(key));
    if (value.empty()) return reject(key, fmt::format("is missing; set it to {}", meaning));
    return value;
  }

  // These return an empty text if the key is absent.
  Result<std::string> path(std::string_view key) const {
    const auto value = TRY(text(key));
    return value.empty() ? value : (directory / value).lexically_normal().string();
  }

  Result<std::string> secret(const std::string& name) const {
    const std::string key = name + "_file";
    if (file.find(section, name))
      return reject(name, fmt::format("is not allowed; put the secret in a file of its own and set {}", key));
    const auto where = TRY(path(key));
    if (where.empty()) return std::string();
    // The error omits the path, in case the operator has pasted the secret there.
    const auto saved = read_file(where);
    if (!saved) return reject(key, "names a file that cannot be read; check its path and permissions");
    const auto decoded = decode_text(*saved, "the file");
    if (!decoded) return reject(key, "is invalid: " + decoded.error().text);
    std::string line = decoded->substr(0, decoded->find('\n'));
    if (line.empty() || line.contains('\0')) return reject(key, "must name a file whose first line is the secret");
    return line;
  }

  Result<std::string> ca_content() const {
    const auto where = TRY(path("ca"));
    if (where.empty()) return std::string();
    auto saved = read_file(where);
    if (!saved) return reject("ca", "cannot be read: " + saved.error().text);
    if (!saved->contains(kPemCertificate))
      return reject("ca", "must name a file of PEM certificates, saved as ASCII or UTF-8");
    return saved;
  }
};

std::vector<std::string> split_words(std::string text) {
  std::ranges::replace(text, ',', ' ');
  std::vector<std::string> words;
  for (const auto word : std::views::split(text, ' '))
    if (!word.empty()) words.emplace_back(word.begin(), word.end());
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
    else if (next == ',')
      return fail(Code::bad_config, "must separate groups with semicolons; write a comma in a name as \\,");
    name += next;
  }
  return name;
}

Result<ProviderSettings> read_provider(const SectionReader& reader, std::string_view label,
                                       Result<std::string> (*parse_group)(const std::string&)) {
  ProviderSettings settings;
  settings.label = TRY(reader.text("label", label));
  settings.session_minutes = TRY(reader.file.number_or(reader.section, "session_minutes", 60, 1, 720));
  settings.timeout_seconds = TRY(reader.file.number_or(reader.section, "timeout_seconds", 5, 1, 15));
  for (const Role role : {Role::viewer, Role::developer, Role::admin}) {
    const std::string key = fmt::format("{}_groups", node::role_name(role));
    const auto listed = TRY(reader.text(key));
    for (const std::string& written : split_groups(listed)) {
      if (written.starts_with('"')) return reader.reject(key, "must list groups without quotation marks");
      const auto group = parse_group(written);
      if (!group) return reader.reject(key, group.error().text);
      settings.roles[*group] = role;
    }
  }
  if (settings.roles.empty())
    return reader.reject("viewer_groups",
                         "is missing; no user can log in until you set this key, developer_groups or admin_groups");
  return settings;
}

Result<std::string> read_url(const SectionReader& reader, std::string_view key, std::string_view meaning) {
  auto url = TRY(reader.required(key, meaning));
  if (!auth::check_provider_url(url) || url.contains('?'))
    return reader.reject(key, "must be an https:// URL without a user name or query; http:// works only on loopback");
  return url;
}

Result<OidcSettings> read_oidc(const SectionReader& reader) {
  OidcSettings settings{TRY(read_provider(reader, "OpenID Connect", parse_oidc_group))};
  settings.issuer = TRY(read_url(reader, "issuer", "the provider's issuer URL"));
  settings.client_id = TRY(reader.required("client_id", "the console's client ID at the provider"));
  settings.client_secret = TRY(reader.secret("client_secret"));
  const std::string& url = settings.redirect_url =
      TRY(read_url(reader, "redirect_url", "the console's address, such as https://node.example.com:8600/"));
  if (UrlParts(url).target.size() > 1)
    return reader.reject("redirect_url", "must be the console's address without a path, such as https://HOST:8600/");
  auto scopes = split_words(TRY(reader.text("scopes", "openid profile")));
  if (std::ranges::count(scopes, "openid") == 0) scopes.insert(scopes.begin(), "openid");
  settings.scopes = fmt::format("{}", fmt::join(scopes, " "));
  settings.name_claim = TRY(reader.text("name_claim", "preferred_username"));
  settings.groups_claim = TRY(reader.text("groups_claim", "groups"));
  settings.ca_pem = TRY(reader.ca_content());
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

Result<std::vector<LdapServer>> read_ldap_servers(const SectionReader& reader) {
  const bool uses_start_tls = TRY(reader.file.flag_or(reader.section, "start_tls", true));
  const auto urls = split_words(TRY(reader.required("url", "the directory's address, such as ldaps://HOST")));
  if (urls.empty() || urls.size() > kLdapServersMax)
    return reader.reject("url", fmt::format("must list 1 to {} servers", kLdapServersMax));
  std::vector<LdapServer> servers;
  for (const std::string& url : urls) {
    auto server = parse_ldap_server(url, uses_start_tls);
    if (!server) return reader.reject("url", server.error().text);
    servers.push_back(std::move(*server));
  }
  return servers;
}

Result<void> read_ldap_searches(const SectionReader& reader, LdapSettings& settings) {
  settings.user_base = TRY(reader.required("user_base", "the DN under which users are stored"));
  settings.user_filter = TRY(reader.text("user_filter", "(uid={user})"));
  if (!is_ldap_filter(settings.user_filter) || !settings.user_filter.contains(kUserPlaceholder))
    return reader.reject("user_filter", "must be an LDAP filter that contains {user}, such as (uid={user})");
  settings.name_attribute = TRY(reader.text("name_attribute", "uid"));
  settings.group_base = TRY(reader.text("group_base"));
  const std::string& filter = settings.group_filter =
      TRY(reader.text("group_filter", settings.group_base.empty() ? "" : "(member={dn})"));
  if (filter.empty()) return {};
  if (settings.group_base.empty()) return reader.reject("group_filter", "requires group_base");
  // Without a placeholder, every user would be in every group.
  if (!is_ldap_filter(filter) || !(filter.contains(kDnPlaceholder) || filter.contains(kUserPlaceholder)))
    return reader.reject("group_filter", "must be an LDAP filter that contains {dn} or {user}, such as (member={dn})");
  return {};
}

Result<LdapSettings> read_ldap(const SectionReader& reader) {
  LdapSettings settings{TRY(read_provider(reader, "LDAP", parse_ldap_group))};
  settings.servers = TRY(read_ldap_servers(reader));
  TRY(reader.ca_content());
  settings.ca_file = TRY(reader.path("ca"));
  settings.bind_dn = TRY(reader.required("bind_dn", "the DN of an account that may search for users"));
  settings.bind_password = TRY(reader.secret("bind_password"));
  TRY(reader.required("bind_password_file", "a file that contains the password of bind_dn"));
  TRY(read_ldap_searches(reader, settings));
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
  SignInSettings settings;
  if (std::ranges::count(file.sections(), "oidc") != 0)
    settings.oidc = TRY(read_oidc({file, "oidc", directory, read_file}));
  if (std::ranges::count(file.sections(), "ldap") != 0)
    settings.ldap = TRY(read_ldap({file, "ldap", directory, read_file}));
  return settings;
}

}  // namespace hanse::console
