// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/settings.hpp"

#include <filesystem>

#include "base/config_section.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kIsRequired = "is required";

std::string checked_address(const ConfigSection& section, std::string_view key, std::string value) {
  if (const auto parsed = net::parse_host_port(value); !parsed) section.reject(key, parsed.error().text);
  return value;
}

std::uint16_t read_port(const ConfigSection& section, std::string_view key, std::uint64_t fallback) {
  const std::uint64_t number = section.number(key, fallback, 1, 65535);
  if (number > 65535) section.reject(key, fmt::format("is required because the default, {}, is out of range", number));
  return static_cast<std::uint16_t>(number);
}

std::string resolve_setting_path(const std::string& folder, const std::string& path) {
  return path.empty() ? "" : (std::filesystem::path(folder) / path).lexically_normal();
}

std::optional<RoleSettings> read_role(const ConfigSection& section, std::uint16_t default_port,
                                      const std::string& folder) {
  if (section.keys().empty()) return std::nullopt;
  const auto path = [&](const char* key) { return resolve_setting_path(folder, section.required(key, kIsRequired)); };
  RoleSettings role{read_port(section, "port", default_port), section.required("msp_id", kIsRequired), path("msp"),
                    path("tls_cert"), path("tls_key")};
  role.tls_ca_file = resolve_setting_path(folder, section.text("tls_ca"));
  role.requires_client_auth = section.flag("client_auth", false);
  role.client_ca_file = resolve_setting_path(folder, section.text("client_ca"));
  if (!role.client_ca_file.empty() && !role.requires_client_auth)
    section.reject("client_ca", "has no effect without client_auth = true");
  return role;
}

net::GrpcLimits read_limits(const ConfigSection& section) {
  using std::chrono::seconds;
  const auto read_seconds = [&](std::string_view key, std::chrono::milliseconds fallback, std::uint64_t max) {
    const auto fallback_s = static_cast<std::uint64_t>(std::chrono::duration_cast<seconds>(fallback).count());
    return seconds(section.number(key, fallback_s, 1, max));
  };
  const net::GrpcLimits defaults;
  return {section.number("connections_max", defaults.connections_max, 1, 1'000'000),
          section.number("connections_per_address_max", defaults.connections_per_address_max, 1, 1'000'000),
          read_seconds("handshake_timeout_s", defaults.handshake_timeout, 600),
          read_seconds("idle_timeout_s", defaults.idle_timeout, 31'536'000)};
}

void read_peer(const ConfigSection& peer, Settings& out) {
  out.peer_address =
      checked_address(peer, "address", peer.find("address").value_or(fmt::format("localhost:{}", out.peer->port)));
  if (const auto named = peer.text("internal_address"); !named.empty())
    out.internal_address = checked_address(peer, "internal_address", named);
  out.private_push_timeout = std::chrono::milliseconds(peer.number("private_push_timeout_ms", 3000, 1, 3'600'000));
  for (const std::string& address : peer.list("bootstrap"))
    out.bootstrap.push_back(checked_address(peer, "bootstrap", address));
  out.follows_couchdb = peer.flag("couchdb_rules", false);
  out.has_couchdb_reads = peer.flag("couchdb_reads", false);
  if (out.has_couchdb_reads && !out.follows_couchdb)
    peer.reject("couchdb_reads", "has no effect without couchdb_rules = true");
  out.elects_leader = peer.flag("leader_election", true);
  if (const auto named = peer.text("compare_with"); !named.empty())
    out.reference_peer = checked_address(peer, "compare_with", named);
  const ConfigSection chaincode = peer.sibling("chaincode");
  out.chaincode_port = read_port(chaincode, "port", out.peer->port + 1);
  out.builds_chaincode = chaincode.flag("build", false);
  out.is_development = chaincode.flag("development", false);
  out.chaincode_timeout_ms = static_cast<std::int64_t>(chaincode.number("timeout_ms", 30'000, 100, 3'600'000));
  const ConfigSection variables = peer.sibling("variables");
  for (const std::string& name : variables.keys()) out.variables[name] = variables.required(name, kIsRequired);
}

}  // namespace

Result<Settings> parse_settings(std::string_view saved, const std::string& node_folder) {
  auto file = TRY(ConfigFile::parse(saved, settings_file_in(node_folder)));
  return read_settings(file, node_folder);
}

Result<Settings> read_settings(ConfigFile& file, const std::string& node_folder) {
  Result<void> status;
  const ConfigSection general(file, "fabric", status), addresses(file, "addresses", status);
  const ConfigSection peer(file, "peer", status), orderer(file, "orderer", status);
  Settings out{{node_folder},
               file.text_or("fabric", "listen_host", "127.0.0.1"),
               static_cast<std::int64_t>(general.number("time_window_s", 900, 1, 1ull << 32))};
  for (const std::string& name : addresses.keys()) {
    out.reached_at[name] = checked_address(addresses, name, addresses.required(name, kIsRequired));
    checked_address(addresses, name, name);
  }
  out.limits = read_limits(general);
  out.peer = read_role(peer, 7051, node_folder);
  if (out.peer) read_peer(peer, out);
  if (out.peer) out.builders = TRY(read_builder_settings(file, node_folder));
  for (const char* section : {"chaincode", "variables"})
    if (const auto keys = file.keys(section); !out.peer && !keys.empty())
      return std::unexpected(file.error_at(section, keys.front(), "requires a [peer] section"));
  out.orderer = read_role(orderer, 7050, node_folder);
  if (out.orderer) {
    out.admin_port = read_port(orderer, "admin_port", out.orderer->port + 3);
    out.admin_ca_file = resolve_setting_path(node_folder, orderer.text("admin_ca"));
  }
  for (const auto& role : {out.peer, out.orderer}) {
    if (!role) continue;
    out.builders.sandbox.private_paths.push_back(role->msp_folder + "/keystore");
    out.builders.sandbox.private_paths.push_back(role->tls_key_file);
  }
  TRY(file.check_all_read());
  TRY(status);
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
