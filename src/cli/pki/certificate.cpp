// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/client_certificates.hpp"
#include "admin/pki/node_certificates.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/utc_time.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/certificate_inspection.hpp"
#include "cli/pki/report_output.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

void add_authority_options(Command& app, AuthorityOptions& options, int days_max = 36'500) {
  app.add_option("--authority", options.folder,
                 "directory containing ca.crt and ca.key (default: `ca` next to the nodes)");
  app.add_option("--password-file", options.password_file,
                 "read the password of ca.key from the first line of this file instead of prompting");
  app.add_option("--days", options.days, "validity period, in days")->check(Range(1, days_max))->capture_default_str();
}

Result<Answer> show_certificates(const std::string& folder) {
  const auto rows = TRY(list_certificates(folder));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("certificates").begin_array();
  for (const CertificateEntry& row : rows) {
    const std::string until = row.until_s == 0 ? "-" : date_of(row.until_s);
    answer.text += fmt::format("{:<8}  {:<9}  {:<20}  by {:<20}  until {}{}{}{}{}\n", row.node, row.kind, row.name,
                               row.issuer, until, row.suite == Suite::sm ? "  SM2" : "", row.revoked ? "  REVOKED" : "",
                               row.hosts.empty() ? "" : "  for ", fmt::join(row.hosts, ", "));
    json.begin_object().key("node").text(row.node).key("kind").text(row.kind).key("name").text(row.name);
    json.key("issuer").text(row.issuer).key("serial").text(row.serial).key("file").text(row.file);
    json.key("valid_until").number(row.until_s).key("revoked").boolean(row.revoked);
    json.key("sm2").boolean(row.suite == Suite::sm);
    if (!row.hosts.empty()) {
      json.key("hosts").begin_array();
      for (const std::string& host : row.hosts) json.text(host);
      json.end_array();
    }
    json.end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_certificate_web3(Commands& commands, Command& certificate) {
  auto options = std::make_shared<Web3CertificateRequest>();
  Command& app = commands.add(certificate, "web3", "enable TLS on the Web3 port, with a certificate from the local CA",
                              "hanse certificate web3 ./mychain --host rpc.example.com --host 10.0.0.5",
                              [options](Format) { return answer_from(issue_web3_certificates(*options)); });
  app.add_option("DIR", options->folder, "chain, organisation or node directory")->required();
  app.add_option("--host", options->hosts,
                 "host name or IP address that clients use; repeatable (default: the hosts in the current certificate)")
      ->delimiter(',')
      ->allow_extra_args(false);
  app.add_option(
      "--out", options->output_folder,
      "write web3.crt and web3.key to this directory for a node on another machine, without changing any local node");
  add_risks(app, options->accepted, {{Risk::overwrite, "a certificate that another CA issued is replaced"}});
  add_authority_options(app, options->authority, kWeb3CertificateDays);
}

void add_certificate_trust(Commands& commands, Command& certificate) {
  auto options = std::make_shared<TrustRequest>();
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const TrustRequest&)) -> Command& {
    Command& app = commands.add(certificate, verb, description, example,
                                [options, action](Format) { return answer_from(action(*options)); });
    app.add_option("DIR", options->folder, "chain or node directory")->required();
    return app;
  };
  Command& revoked =
      add("revoke", "revoke node or client certificates",
          "hanse certificate revoke ./mychain node2\n  hanse certificate revoke ./mychain", revoke_certificates);
  revoked.add_option("WHO", options->who,
                     "node names, client names or certificate files; omit them to re-sign the revocation list");
  add_risks(revoked, options->accepted, {kOutageRisk});
  add_authority_options(revoked, options->authority);
  add("trust", "trust certificates issued by another CA", "hanse certificate trust ./mychain bank-b-ca.crt",
      trust_authority)
      .add_option("FILE", options->file, "CA certificate")
      ->required();
  Command& distrusted = add("distrust", "stop trusting a CA, and reject the certificates it issued",
                            "hanse certificate distrust ./mychain chain0-ca", distrust_authority);
  add_risks(distrusted, options->accepted, {kOutageRisk});
  distrusted
      .add_option("NAME", options->name, "CA name as shown by `hanse certificate show`, or a prefix of its fingerprint")
      ->required();
  Command& replaced = add("new-authority", "start a CA rotation by creating a new CA alongside the current one",
                          "hanse certificate new-authority ./mychain", rotate_authority);
  replaced.add_flag("--sm", options->sm, "also issue TLCP certificates (the default if the current CA issues them)");
  add_authority_options(replaced, options->authority);
}

}  // namespace

void add_certificate(Commands& commands) {
  auto options = std::make_shared<NodeCertificateRequest>();
  Command& noun = commands.noun("certificate", "manage node certificates and CAs");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const NodeCertificateRequest&)) -> Command& {
    Command& app = commands.add(noun, verb, description, example,
                                [options, action](Format) { return answer_from(action(*options)); });
    app.add_option("DIR", options->folder, "chain or node directory")->required();
    return app;
  };
  commands
      .add(noun, "show", "list certificates, CAs and revocation lists with their expiry dates",
           "hanse certificate show ./mychain", [options](Format) { return show_certificates(options->folder); })
      .add_option("DIR", options->folder, "chain or node directory")
      ->required();
  add_certificate_inspection(commands, noun);
  Command& renewed = add("renew", "renew node certificates, including expired ones, using the local CA",
                         "hanse certificate renew ./mychain/node0", renew_node_certificates);
  renewed.add_flag(
      "--new-key", options->new_key,
      "also generate a new key; if the old key has been compromised, run `hanse certificate revoke` first");
  renewed.add_flag("--rsa", options->rsa, "switch to an RSA key, which some FISCO BCOS 2.x clients need");
  add_authority_options(renewed, options->authority);
  Command& asked = add("request", "create a certificate signing request (PKCS#10) for a node",
                       "hanse certificate request ./node0 node0.csr", request_node_certificate);
  asked.add_option("FILE", options->file, "request file to create")->required();
  asked.add_flag("--sm", options->sm, "also request TLCP certificates, generating two SM2 keys if needed");
  Command& issued = add("issue", "issue a node certificate from a signing request",
                        "hanse certificate issue ./mychain node7.csr node7.crt", issue_node_certificate);
  issued.add_option("REQUEST", options->file, "file written by `hanse certificate request`")->required();
  issued.add_option("FILE", options->output_file, "certificate file to create")->required();
  add_risks(issued, options->accepted, {{Risk::revoked_key, "a revoked key gets a new certificate"}});
  add_authority_options(issued, options->authority);
  Command& installed = add("install", "install an issued certificate or revocation lists",
                           "hanse certificate install ./node0 node0.crt", install_certificate_file);
  installed.add_option("FILE", options->file, "PEM file containing a certificate or revocation lists")->required();
  add_risks(installed, options->accepted, {kOutageRisk});
  add_certificate_web3(commands, noun);
  add_certificate_trust(commands, noun);
}

void add_client(Commands& commands) {
  auto options = std::make_shared<ClientCertificateRequest>();
  Command& noun = commands.noun("client", "manage the API keys, roles and TLS certificates of applications");
  add_client_policy(commands, noun);
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const ClientCertificateRequest&)) -> Command& {
    return commands.add(noun, verb, description, example,
                        [options, action](Format) { return answer_from(action(*options)); });
  };
  Command& created = add("new", "create a client key and certificate in clients/NAME",
                         "hanse client new ./mychain payments", create_client_certificate);
  for (Command* app : {&created, &add("renew", "renew a client certificate, keeping its key",
                                      "hanse client renew ./mychain payments", renew_client_certificate)}) {
    app->add_option("DIR", options->folder, "chain directory")->required();
    app->add_option("NAME", options->name, "client name")->required();
    add_authority_options(*app, options->authority);
  }
  Command& asked = add("request", "create a key and a certificate signing request (PKCS#10) on the client's machine",
                       "hanse client request ./tls payments", request_client_certificate);
  asked.add_option("FOLDER", options->to, "output directory for sdk.key and sdk.csr")->required();
  asked.add_option("NAME", options->name, "client name")->required();
  asked.add_flag("--sm", options->sm, "also request TLCP certificates, generating two SM2 keys if needed");
  for (Command* app : {&created, &asked})
    app->add_flag("--rsa", options->rsa, "generate an RSA key, which some FISCO BCOS 2.x clients need");
  Command& issued = add("issue", "issue a client certificate from a signing request",
                        "hanse client issue ./mychain sdk.csr ./for-payments", issue_client_certificate);
  issued.add_option("DIR", options->folder, "chain directory")->required();
  issued.add_option("REQUEST", options->file, "file written by `hanse client request`")->required();
  issued.add_option("FOLDER", options->to, "output directory for ca.crt and sdk.crt")->required();
  issued.add_option("--name", options->name, "override the name in the request");
  add_risks(issued, options->accepted, {{Risk::revoked_key, "a revoked key gets a new certificate"}});
  add_authority_options(issued, options->authority);
}

}  // namespace hanse::cli
