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
    add_flag("couchdb_rules", in_lower_case(core_.text("ledger.state.stateDatabase")) == "couchdb");
    add("compare_with", reference_peer);
    convert_chaincode();
    convert_address_overrides();
    warn_of_plugins();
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
    if (address.empty()) address = core_.text("peer.address");
    if (address.empty() || address.starts_with("0.0.0.0:"))
      warn("peer.gossip.externalEndpoint is not set; set [peer] address so that other peers can reach this one");
    else add("address", address);
    std::vector<std::string> bootstrap = core_.words("peer.gossip.bootstrap");
    std::erase(bootstrap, address);
    std::erase(bootstrap, fmt::format("127.0.0.1:{}", port));
    add("bootstrap", fmt::to_string(fmt::join(bootstrap, ", ")));
    if (!core_.flag("peer.gossip.useLeaderElection") && core_.flag("peer.gossip.orgLeader"))
      add("leader_election", "false");
  }

  void convert_chaincode() {
    start_section("chaincode");
    if (!core_.text("peer.chaincodeListenAddress").empty())
      add_number("port", required_address("peer.chaincodeListenAddress").port);
    add_number("timeout_ms", core_.duration_ms("chaincode.executetimeout"));
    add_number("builder_timeout_s", core_.duration_ms("chaincode.installTimeout") / 1000);
    add_flag("development", core_.text("chaincode.mode") == "dev");
    for (CoreValues::Item& builder : core_.items("chaincode.externalBuilders")) {
      if (builder["path"].ends_with("/ccaas_builder")) continue;  // Hanse has this builder built in.
      std::string name = builder["name"];
      if (name.empty()) name = std::filesystem::path(builder["path"]).filename();
      const auto is_invalid = [](unsigned char c) { return std::isalnum(c) == 0 && c != '.' && c != '_'; };
      std::ranges::replace_if(name, is_invalid, '-');
      start_section("builder." + name);
      add("path", resolve(builder["path"]));
      add("propagate_environment", builder["propagateenvironment"]);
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
