// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/core_conversion.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>

#include "base/lower_case.hpp"
#include "fabric/migration/settings_writer.hpp"

namespace hanse::fabric {
namespace {

class CoreConverter : SettingsWriter {
 public:
  using SettingsWriter::SettingsWriter;

  Result<ConvertedSettings> run(const std::string& reference_peer) && {
    const auto listen = required_address("peer.listenAddress");
    start_section("fabric");
    add("listen_host", listen.host);
    add_number("time_window_s", core_.duration_ms("peer.authentication.timewindow") / 1000);
    start_section("peer");
    add_number("port", listen.port);
    convert_identity();
    convert_membership(listen.port);
    convert_state_database();
    add("compare_with", reference_peer);
    if (const std::uint64_t timeout_ms = core_.duration_ms("peer.gossip.pvtData.pushAckTimeout"); timeout_ms != 3000)
      add_number("private_push_timeout_ms", timeout_ms);
    convert_chaincode(listen.port);
    convert_address_overrides();
    warn_of_plugins();
    warn_of_changed_settings();
    TRY(core_.status());
    return std::move(out_);
  }

 private:
  void convert_identity() {
    if (core_.text("peer.localMspType") == "idemix") core_.reject("peer.localMspType", "is idemix; Hanse needs X.509");
    if (!core_.flag("peer.tls.enabled")) core_.reject("peer.tls.enabled", kNeedsTls);
    add("msp_id", required("peer.localMspId"));
    add("msp", resolve(required("peer.mspConfigPath")));
    add("tls_cert", resolve(required("peer.tls.cert.file")));
    add("tls_key", resolve(required("peer.tls.key.file")));
    add_tls_ca(resolve(core_.text("peer.mspConfigPath")), "peer.tls.rootcert.file");
    if (in_lower_case(core_.text("peer.BCCSP.Default")) == "pkcs11")
      warn("peer.BCCSP: specify the token in the MSP's keystore/pkcs11.uri; see docs/operate/fabric-keys.md");
    if (!core_.text("peer.tls.clientCert.file").empty())
      warn("peer.tls.clientCert: Hanse presents peer.tls.cert instead, so that must allow client authentication");
    if (!core_.flag("peer.tls.clientAuthRequired")) return;
    add_flag("client_auth", true);
    add_first_ca("client_ca", "peer.tls.clientRootCAs.files");
  }

  void convert_membership(std::uint16_t port) {
    std::string address = core_.text("peer.gossip.externalEndpoint");
    const std::string internal = core_.text("peer.address");
    if (address.empty()) address = internal;
    if (address.empty() || address.starts_with("0.0.0.0:"))
      warn("peer.gossip.externalEndpoint is not set; set [peer] address so that other peers can reach this one");
    else add("address", address);
    if (internal != address && !internal.starts_with("0.0.0.0:")) add("internal_address", internal);
    std::vector<std::string> bootstrap = core_.words("peer.gossip.bootstrap");
    std::erase(bootstrap, address);
    std::erase(bootstrap, internal);
    std::erase(bootstrap, fmt::format("127.0.0.1:{}", port));
    add("bootstrap", fmt::to_string(fmt::join(bootstrap, ", ")));
    if (!core_.flag("peer.gossip.useLeaderElection") && core_.flag("peer.gossip.orgLeader"))
      add("leader_election", "false");
  }

  void convert_state_database() {
    if (in_lower_case(core_.text("ledger.state.stateDatabase")) != "couchdb") return;
    add_flag("couchdb_rules", true);
    add_flag("couchdb_reads", true);
    warn(
        "couchdb_reads is on, and any other Hanse peers of the channels need it too; see "
        "docs/operate/migrate-from-fabric.md#networks-with-couchdb");
  }

  net::HostPort address_or(const std::string& key, const net::HostPort& fallback) {
    return core_.text(key).empty() ? fallback : required_address(key);
  }

  // Fabric has one port for all chaincode. Hanse has a local one, and another for the chaincode that builders start.
  void convert_chaincode_ports(std::uint16_t peer_port, bool has_builders) {
    constexpr std::uint16_t kDefaultPort = 7052;
    const std::string peer_host = address_or("peer.address", {"0.0.0.0"}).host;
    const net::HostPort listen = address_or("peer.chaincodeListenAddress", {peer_host, kDefaultPort});
    const net::HostPort advertised =
        address_or("peer.chaincodeAddress", {listen.host == "0.0.0.0" ? peer_host : listen.host, listen.port});
    const std::string& host = advertised.host;
    if (!has_builders || host == "0.0.0.0" || host == "localhost" || host == "::1" || host.starts_with("127.")) {
      if (!core_.text("peer.chaincodeListenAddress").empty()) add_number("port", listen.port);
      if (!has_builders && !core_.text("peer.chaincodeAddress").empty())
        warn("peer.chaincodeAddress is not converted, because the peer has no external builder that starts chaincode");
      return;
    }
    const std::uint64_t local_port = std::max(listen.port, peer_port) + 3;  // Orderers and CAs often use the next two.
    add_number("port", local_port);
    add("builder_listen_host", listen.host);
    add("builder_address", net::to_text({host, listen.port}));
    warn(fmt::format("builder_address has Fabric's chaincode port, so [chaincode] port is {}; check that it is free",
                     local_port));
    if (advertised.port != listen.port)
      warn(fmt::format("peer.chaincodeAddress: Hanse gives chaincode the port that it listens on, {}, instead of {}",
                       listen.port, advertised.port));
  }

  void convert_chaincode(std::uint16_t peer_port) {
    std::vector<CoreValues::Item> builders = core_.items("chaincode.externalBuilders");
    // Hanse has this builder built in.
    std::erase_if(builders, [](const CoreValues::Item& one) {
      return one.contains("path") && one.at("path").ends_with("/ccaas_builder");
    });
    start_section("chaincode");
    convert_chaincode_ports(peer_port, !builders.empty());
    add_number("timeout_ms", core_.duration_ms("chaincode.executetimeout"));
    add_number("builder_timeout_s", core_.duration_ms("chaincode.installTimeout") / 1000);
    add_flag("development", core_.text("chaincode.mode") == "dev");
    for (CoreValues::Item& builder : builders) {
      std::string name = builder["name"];
      if (name.empty()) name = std::filesystem::path(builder["path"]).filename();
      const auto is_invalid = [](unsigned char c) { return std::isalnum(c) == 0 && c != '.' && c != '_'; };
      std::ranges::replace_if(name, is_invalid, '-');
      start_section("builder." + name);
      add("path", resolve(builder["path"]));
      add("propagate_environment", builder["propagateenvironment"]);
      warn(fmt::format(
          "builder {0} runs in a sandbox; if it uses Docker or Kubernetes, set [builder.{0}] sandbox = false", name));
    }
    for (const CoreValues::Item& variables : core_.items("CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG")) {
      start_section("variables");
      for (const auto& [name, value] : variables) add(name, value);
    }
  }

  void convert_address_overrides() {
    std::vector<CoreValues::Item> overrides = core_.items("peer.deliveryclient.addressOverrides");
    if (overrides.empty()) return;
    start_section("addresses");
    for (CoreValues::Item& one : overrides) add(one["from"], one["to"]);
    warn(
        "peer.deliveryclient.addressOverrides: each orderer's certificate must name the `from` host, and must be "
        "issued by one of the channel's TLS CAs");
  }

  void warn_of_plugins() {
    for (const char* key : {"peer.handlers.endorsers.escc.library", "peer.handlers.validators.vscc.library"})
      if (!core_.text(key).empty())
        warn(fmt::format("{}: Hanse cannot load plugins, so its results may differ from this peer's", key));
    for (const char* key : {"peer.handlers.authFilters", "peer.handlers.decorators"})
      for (CoreValues::Item& handler : core_.items(key))
        if (!handler["library"].empty()) warn(fmt::format("{}: Hanse does not run {}", key, handler["library"]));
  }
};

}  // namespace

Result<ConvertedSettings> convert_core_values(CoreValues& core, const std::string& directory,
                                              const std::string& reference_peer) {
  return CoreConverter(core, directory).run(reference_peer);
}

}  // namespace hanse::fabric
