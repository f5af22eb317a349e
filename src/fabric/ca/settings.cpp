// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/settings.hpp"

#include <fmt/ranges.h>

#include <filesystem>
#include <variant>

#include "base/config_file.hpp"
#include "base/config_list.hpp"
#include "base/parse_int.hpp"
#include "fabric/ca/rules.hpp"
#include "os/files.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::int64_t kHoursMax = 876'000, kCountMax = 1'000'000'000;

struct Key {
  std::string_view section, name;
  std::variant<std::string*, std::vector<std::string>*, bool*, std::int64_t*> target;
  std::int64_t min = 0, max = 0;
};

std::vector<Key> keys_of(Settings& of) {
  return {{"ca", "name", &of.name},
          {"ca", "key", &of.key},
          {"server", "listen_host", &of.listen_host},
          {"server", "port", &of.port, 0, 65'535},
          {"server", "tls", &of.has_tls},
          {"server", "hosts", &of.hosts},
          {"server", "tls_cert", &of.tls_cert},
          {"server", "tls_key", &of.tls_key},
          {"server", "client_ca", &of.client_ca},
          {"server", "list_max", &of.list_max, 1, 1'000'000},
          {"registry", "max_enrollments", &of.max_enrollments, kUnlimited, kCountMax},
          {"registry", "password_attempts", &of.password_attempts, 0, kCountMax},
          {"registry", "password_cost", &of.password_cost, 4, 16},
          {"registry", "allow_identity_removal", &of.allows_identity_removal},
          {"registry", "allow_affiliation_removal", &of.allows_affiliation_removal},
          {"registry", "reenroll_expired", &of.reenrolls_expired},
          {"validity", "enrollment_hours", &of.enrollment_hours, 1, kHoursMax},
          {"validity", "tls_hours", &of.tls_hours, 1, kHoursMax},
          {"validity", "ca_hours", &of.ca_hours, 1, kHoursMax},
          {"validity", "crl_hours", &of.crl_hours, 1, kHoursMax},
          {"pseudonyms", "count_max", &of.pseudonyms_max, 0, 1'000'000},
          {"pseudonyms", "period_hours", &of.pseudonym_period_hours, 1, 8760},
          {"pseudonyms", "attributes", &of.pseudonym_attributes},
          {"pseudonyms", "auditor_key", &of.auditor_key},
          {"pseudonyms", "revoke_expired", &of.revokes_expired_pseudonyms}};
}

Result<void> read_key(ConfigFile& file, const Key& key) {
  const auto value = file.find(key.section, key.name);
  if (!value) return {};
  if (auto* const* text = std::get_if<std::string*>(&key.target)) {
    **text = *value;
  } else if (auto* const* list = std::get_if<std::vector<std::string>*>(&key.target)) {
    **list = TRY(read_list(file, key.section, key.name));
  } else if (auto* const* flag = std::get_if<bool*>(&key.target)) {
    **flag = TRY(file.flag_or(key.section, key.name, false));
  } else {
    const auto number = parse_int<std::int64_t>(*value);
    if (!number || *number < key.min || *number > key.max)
      return std::unexpected(
          file.error_at(key.section, key.name, fmt::format("must be a number from {} to {}", key.min, key.max)));
    *std::get<std::int64_t*>(key.target) = *number;
  }
  return {};
}

std::string value_text(const Key& key) {
  if (const auto* list = std::get_if<std::vector<std::string>*>(&key.target)) return list_text(**list);
  if (const auto* text = std::get_if<std::string*>(&key.target)) return **text;
  if (const auto* flag = std::get_if<bool*>(&key.target)) return **flag ? "true" : "false";
  return std::to_string(*std::get<std::int64_t*>(key.target));
}

Result<void> check_combination(const ConfigFile& file, const Settings& settings) {
  const auto wrong = [&](std::string_view section, std::string_view key, std::string_view why) {
    return std::unexpected(file.error_at(section, key, why));
  };
  if (settings.key.empty()) return wrong("ca", "key", "must be a file or a pkcs11: URI");
  if (settings.tls_cert.empty() != settings.tls_key.empty())
    return wrong("server", "tls_key", "tls_cert and tls_key must be set together");
  if (!settings.has_tls && !(settings.tls_cert + settings.client_ca).empty())
    return wrong("server", "tls", "must be true if tls_cert or client_ca is set");
  if (settings.has_tls && settings.tls_cert.empty() && settings.hosts.empty())
    return wrong("server", "hosts", "must list the names that clients connect to, unless tls_cert is set");
  if (std::ranges::count(settings.pseudonym_attributes, kEnrollmentId) > 0)
    return wrong("pseudonyms", "attributes", "hf.EnrollmentID would reveal the owner");
  return {};
}

}  // namespace

std::string Settings::path(const std::string& file) const { return std::filesystem::path(folder) / file; }

Result<Settings> parse_settings(std::string_view saved, const std::string& folder) {
  Settings settings{.folder = folder};
  auto file = TRY(ConfigFile::parse(saved, settings.path(kSettingsFile)));
  for (const Key& key : keys_of(settings)) TRY(read_key(file, key));
  TRY(file.check_all_read());
  TRY(check_combination(file, settings));
  return settings;
}

Result<Settings> load_settings(const std::string& folder) {
  const std::string file = Settings{.folder = folder}.path(kSettingsFile);
  if (std::error_code error; !std::filesystem::exists(file, error) && !error)
    return fail(Code::io, "{} does not exist; create a CA with `hanse ca new` or `hanse ca import`", file);
  const auto saved = TRY(read_small_file(file));
  return parse_settings(saved, folder);
}

std::string format_settings(Settings settings) {
  std::string text = "# A certificate authority for Fabric. See docs/operate/fabric-ca.md.\n";
  std::string_view section;
  for (const Key& key : keys_of(settings)) {
    if (std::exchange(section, key.section) != key.section) text += fmt::format("\n[{}]\n", section);
    const std::string value = value_text(key);
    text += fmt::format("{} ={}{}\n", key.name, value.empty() ? "" : " ", value);
  }
  return text;
}

}  // namespace hanse::fabric::ca
