// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/msp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse::fabric {
namespace {

using Texts = std::vector<std::string>;

class MspFolder : public testing::Test {
 protected:
  MspFolder() { add("msp/cacerts/ca.pem", root_); }
  static std::string authority() { return x509::create_authority("ca", x509::Validity::days(1)).value().certificate; }
  void add(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((folder_.path() / name).parent_path());
    std::ofstream(folder_.path() / name) << text;
  }
  Result<FabricMspConfig> read() const { return read_msp_folder("A", folder_.path() / "msp"); }
  Result<FabricMspConfig> with_client(const std::string& lines) const {
    add("msp/config.yaml", "NodeOUs:\n  Enable: true\n  ClientOUIdentifier:\n" + lines);
    return read();
  }
  Result<FabricMspConfig> of_node(const char* tls_certificate, const std::string& tls_ca_file = "") const {
    return read_node_msp("A", folder_.path() / "msp", folder_.path() / tls_certificate, tls_ca_file);
  }

  const TemporaryFolder folder_{"msp"};
  const std::string root_ = authority();
};

TEST_F(MspFolder, IsReadAsWindowsLeavesIt) {
  for (const char* name : {"Thumbs.db", "desktop.ini", "ca.pem:Zone.Identifier"})
    add(std::string("msp/cacerts/") + name, "no PEM");
  const auto msp = with_client("    Certificate: cacerts\\ca.pem\r\n    OrganizationalUnitIdentifier: client\r\n");
  EXPECT_EQ(msp.value().root_certs, Texts{root_});
  EXPECT_EQ(msp.value().node_units->client->certificate, root_);
}

TEST_F(MspFolder, ThatIsNotThereIsNotCalledEmpty) {
  EXPECT_TRUE(read_msp_folder("A", folder_.path() / "other").error().text.contains("No such file"));
  EXPECT_TRUE(read_signer("A", folder_.path() / "other").error().text.contains("No such file"));
}

TEST_F(MspFolder, DoesNotPassOverARevocationListThatItCannotRead) {
  add("msp/crls/crl.pem", "");
  EXPECT_FALSE(read());
}

TEST_F(MspFolder, HasNoRoleWhoseUnitIsEmpty) {
  for (const char* lines : {"", "    OrganizationalUnitIdentifier:\n", "    Certificate: cacerts/ca.pem\n"})
    EXPECT_FALSE(with_client(lines).value().node_units->client) << lines;
  EXPECT_EQ(with_client("    Certificate:\n    OrganizationalUnitIdentifier: c\n").value().node_units->client->unit,
            "c");
}

TEST_F(MspFolder, NamesWhatIsWrongInItsConfiguration) {
  const auto said = [](const Result<FabricMspConfig>& msp) { return msp ? "it was taken" : msp.error().text; };
  EXPECT_TRUE(
      said(with_client("    Certificate: b.pem\n    OrganizationalUnitIdentifier: c\n")).contains("config.yaml"));
  EXPECT_TRUE(said(with_client("\tCertificate: b.pem\n")).contains("tabs"));
  add("msp/config.yaml", "NodeOUs:\n  Enable: ture\n");
  EXPECT_TRUE(said(read()).contains("Enable"));
}

TEST_F(MspFolder, OfANodeHasTheTlsAuthoritiesThatFabricCaLeavesBesideItsCertificate) {
  EXPECT_FALSE(of_node("tls/server.crt"));
  const std::string copied = authority(), enrolled = authority(), between = authority(), own = authority();
  add("tls/ca.crt", copied);
  EXPECT_EQ(of_node("tls/server.crt").value().tls_root_certs, Texts{copied});
  add("tls/tlscacerts/a.pem", enrolled);
  add("tls/tlsintermediatecerts/a.pem", between);
  for (const char* certificate : {"tls/server.crt", "tls/signcerts/cert.pem"}) {
    EXPECT_EQ(of_node(certificate).value().tls_root_certs, Texts{enrolled});
    EXPECT_EQ(of_node(certificate).value().tls_intermediate_certs, Texts{between});
  }
  add("named.pem", root_);
  EXPECT_EQ(of_node("tls/server.crt", folder_.path() / "named.pem").value().tls_root_certs, Texts{root_});
  EXPECT_FALSE(of_node("tls/server.crt", folder_.path() / "absent.pem"));
  add("msp/tlscacerts/a.pem", own);
  EXPECT_EQ(of_node("tls/server.crt").value().tls_root_certs, Texts{own});
}

TEST_F(MspFolder, OfANodeSkipsWhatFabricSkipsAndSaysSo) {
  add("msp/crls/crl.pem", "");
  add("msp/admincerts/README", "Not used.");
  add("msp/config.yaml",
      "NodeOUs: {Enable: true, PeerOUIdentifier: {Certificate: b.pem, OrganizationalUnitIdentifier: p}}");
  Texts warnings;
  EXPECT_EQ(read_msp_folder("A", folder_.path() / "msp", &warnings).value().node_units->peer->unit, "p");
  EXPECT_EQ(warnings.size(), 3U);
  add("msp/crls/crl.der", "\x30\x82\x01\x01");
  EXPECT_FALSE(read_msp_folder("A", folder_.path() / "msp", &warnings));
}

}  // namespace
}  // namespace hanse::fabric
