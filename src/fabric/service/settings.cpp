// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/settings.hpp"

#include <filesystem>
#include <ranges>

#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

// Keeps the first error, so that callers check once after reading all keys.
struct SettingsReader {
  template <class T>
  T unwrap(const Result<T>& value) {
    if (!value && status) status = pass(value);
    return value.value_or(T());
  }

  void reject(std::string_view section, std::string_view key, std::string_view why) {
    if (status) status = std::unexpected(file.error_at(section, key, why));
  }

  std::string text(std::string_view section, std::string_view key) {
    std::string value = file.text_or(section, key, "");
    if (value.empty()) reject(section, key, "is required");
    return value;
  }

  std::string address(std::string_view section, std::string_view key, std::string_view value) {
    if (const auto parsed = net::parse_host_port(value); !parsed) reject(section, key, parsed.error().text);
    return std::string(value);
  }

  std::uint16_t port(std::string_view section, std::string_view key, std::uint64_t fallback) {
    const std::uint64_t number = unwrap(file.number_or(section, key, fallback, 1, 65535));
    if (number > 65535)
      reject(section, key, fmt::format("is required because the default, {}, is out of range", number));
    return static_cast<std::uint16_t>(number);
  }

  std::string path(const std::string& text) const { return (std::filesystem::path(folder) / text).lexically_normal(); }

  std::optional<RoleSettings> role(std::string_view section, std::uint16_t default_port) {
    if (file.keys(section).empty()) return std::nullopt;
    RoleSettings role{port(section, "port", default_port), text(section, "msp_id"), path(text(section, "msp")),
                      path(text(section, "tls_cert")), path(text(section, "tls_key"))};
    role.requires_client_auth = unwrap(file.flag_or(section, "client_auth", false));
    if (const auto named = file.text_or(section, "client_ca", ""); !named.empty()) {
      if (!role.requires_client_auth) reject(section, "client_ca", "has no effect without client_auth = true");
      role.client_ca_file = path(named);
    }
    return role;
  }

  ConfigFile& file;
  const std::string& folder;
  Result<void> status;
};

net::GrpcLimits read_limits(SettingsReader& in) {
  using std::chrono::seconds;
  const auto read_count = [&in](std::string_view key, std::size_t fallback) {
    return in.unwrap(in.file.number_or("fabric", key, fallback, 1, 1'000'000));
  };
  const auto read_seconds = [&in](std::string_view key, std::chrono::milliseconds fallback, std::uint64_t max) {
    const auto fallback_s = static_cast<std::uint64_t>(std::chrono::duration_cast<seconds>(fallback).count());
    return seconds(in.unwrap(in.file.number_or("fabric", key, fallback_s, 1, max)));
  };
  const net::GrpcLimits defaults;
  return {read_count("connections_max", defaults.connections_max),
          read_count("connections_per_address_max", defaults.connections_per_address_max),
          read_seconds("handshake_timeout_s", defaults.handshake_timeout, 600),
          read_seconds("idle_timeout_s", defaults.idle_timeout, 31'536'000)};
}

void read_peer(SettingsReader& in, Settings& out) {
  out.peer_address =
      in.address("peer", "address", in.file.text_or("peer", "address", fmt::format("localhost:{}", out.peer->port)));
  const std::string bootstrap = in.file.text_or("peer", "bootstrap", "");
  for (const auto one : std::views::split(bootstrap, ','))
    if (const std::string_view address = trimmed(std::string_view(one.begin(), one.end())); !address.empty())
      out.bootstrap.push_back(in.address("peer", "bootstrap", address));
  out.follows_couchdb = in.unwrap(in.file.flag_or("peer", "couchdb_rules", false));
  out.elects_leader = in.unwrap(in.file.flag_or("peer", "leader_election", true));
  if (const auto named = in.file.text_or("peer", "compare_with", ""); !named.empty())
    out.reference_peer = in.address("peer", "compare_with", named);
  out.chaincode_port = in.port("chaincode", "port", out.peer->port + 1);
  out.builds_chaincode = in.unwrap(in.file.flag_or("chaincode", "build", false));
  out.is_development = in.unwrap(in.file.flag_or("chaincode", "development", false));
  out.chaincode_timeout_ms =
      static_cast<std::int64_t>(in.unwrap(in.file.number_or("chaincode", "timeout_ms", 30'000, 100, 3'600'000)));
  for (const std::string& name : in.file.keys("variables")) out.variables[name] = in.text("variables", name);
}

}  // namespace

Result<Settings> parse_settings(std::string_view saved, const std::string& node_folder) {
  auto file = TRY(ConfigFile::parse(saved, settings_file_in(node_folder)));
  SettingsReader in{file, node_folder, {}};
  Settings out{{node_folder},
               file.text_or("fabric", "listen_host", "127.0.0.1"),
               static_cast<std::int64_t>(in.unwrap(file.number_or("fabric", "time_window_s", 900, 1, 1ull << 32)))};
  for (const std::string& name : file.keys("addresses"))
    out.reached_at[in.address("addresses", name, name)] = in.address("addresses", name, in.text("addresses", name));
  out.limits = read_limits(in);
  out.peer = in.role("peer", 7051);
  if (out.peer) read_peer(in, out);
  if (out.peer) out.builders = TRY(read_builder_settings(file, node_folder));
  for (const char* section : {"chaincode", "variables"})
    if (const auto keys = file.keys(section); !out.peer && !keys.empty())
      return std::unexpected(file.error_at(section, keys.front(), "requires a [peer] section"));
  out.orderer = in.role("orderer", 7050);
  if (out.orderer) {
    out.admin_port = in.port("orderer", "admin_port", out.orderer->port + 3);
    if (const auto named = file.text_or("orderer", "admin_ca", ""); !named.empty()) out.admin_ca_file = in.path(named);
  }
  TRY(file.check_all_read());
  TRY(in.status);
  if (!out.peer && !out.orderer)
    return fail(Code::bad_config, "{} has neither [peer] nor [orderer]", settings_file_in(node_folder));
  return out;
}

Result<Settings> load_settings(const std::string& node_folder) {
  const auto saved = TRY(read_small_file(settings_file_in(node_folder)));
  return parse_settings(saved, node_folder);
}

Result<TlsIdentity> read_tls(const RoleSettings& role) {
  const auto certificate = TRY(read_pem_file(role.tls_cert_file));
  const auto key = TRY(read_open_key_file(role.tls_key_file));
  return TlsIdentity{{role.tls_cert_file, certificate}, {role.tls_key_file, key}};
}

}  // namespace hanse::fabric
