// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/lower_case.hpp"
#include "fabric/migration/settings_writer.hpp"

namespace hanse::fabric {
namespace {

class OrdererConverter : SettingsWriter {
 public:
  using SettingsWriter::SettingsWriter;

  Result<ConvertedSettings> run() && {
    start_section("fabric");
    const std::string host = required("General.ListenAddress");
    add("listen_host", host);
    add_number("time_window_s", core_.duration_ms("General.Authentication.TimeWindow") / 1000);
    start_section("orderer");
    add("port", required("General.ListenPort"));
    convert_identity();
    convert_admin(host);
    warn_of_cluster_settings();
    warn_of_changed_settings();
    TRY(core_.status());
    return std::move(out_);
  }

 private:
  void convert_identity() {
    if (!core_.flag("General.TLS.Enabled")) core_.reject("General.TLS.Enabled", kNeedsTls);
    add("msp_id", required("General.LocalMSPID"));
    add("msp", resolve(required("General.LocalMSPDir")));
    add("tls_cert", resolve(required("General.TLS.Certificate")));
    add("tls_key", resolve(required("General.TLS.PrivateKey")));
    add_tls_ca(resolve(core_.text("General.LocalMSPDir")), "General.TLS.RootCAs");
    if (in_lower_case(core_.text("General.BCCSP.Default")) == "pkcs11")
      warn("General.BCCSP: specify the token in the MSP's keystore/pkcs11.uri; see docs/operate/fabric-keys.md");
    if (!core_.flag("General.TLS.ClientAuthRequired")) return;
    add_flag("client_auth", true);
    add_first_ca("client_ca", "General.TLS.ClientRootCAs");
  }

  void convert_admin(const std::string& host) {
    if (core_.text("Admin.ListenAddress").empty()) return;
    const net::HostPort admin = required_address("Admin.ListenAddress");
    add_number("admin_port", admin.port);
    if (admin.host != host) warn(fmt::format("Admin.ListenAddress: Hanse listens for osnadmin on {} too", host));
    if (core_.flag("Admin.TLS.Enabled")) add_first_ca("admin_ca", "Admin.TLS.ClientRootCAs");
    else warn("Admin.TLS.Enabled: Hanse requires a client certificate from osnadmin");
  }

  void warn_of_cluster_settings() {
    if (const std::string port = core_.text("General.Cluster.ListenPort"); !port.empty() && port != "0")
      warn(
          "General.Cluster.ListenPort: Hanse has one port; under [addresses], map each consenter's cluster address to "
          "its client address");
    const std::string certificate = core_.text("General.Cluster.ClientCertificate");
    if (!certificate.empty() && resolve(certificate) != resolve(core_.text("General.TLS.Certificate")))
      warn(
          "General.Cluster.ClientCertificate: Hanse presents General.TLS.Certificate instead, so the channel's "
          "consenter set must list that as the client certificate");
  }
};

}  // namespace

Result<ConvertedSettings> convert_orderer_values(CoreValues& values, const std::string& directory) {
  return OrdererConverter(values, directory).run();
}

}  // namespace hanse::fabric
