// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/json_writer.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "management/admin/pki/certificate_trust.hpp"
#include "management/admin/pki/client_certificates.hpp"
#include "management/admin/pki/node_certificates.hpp"
#include "management/cli/pki/report_output.hpp"

namespace hanse::cli {
namespace {

void add_authority_options(Command& app, AuthorityOptions& options) {
  app.add_option("--authority", options.folder, "the folder with ca.crt and ca.key; without it `ca` beside the nodes");
  app.add_option("--password-file", options.password_file,
                 "its first line opens ca.key, where that is encrypted; otherwise it is asked for");
  app.add_option("--days", options.days, "how long what is issued is valid")
      ->check(Range(1, 36'500))
      ->capture_default_str();
}

Result<Answer> show_certificates(const std::string& folder) {
  const auto rows = TRY(list_certificates(folder));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("certificates").begin_array();
  for (const CertificateEntry& row : rows) {
    const std::string until = row.until_s == 0 ? "-" : date_of(row.until_s);
    answer.text +=
        fmt::format("{:<8}  {:<9}  {:<20}  by {:<20}  until {}{}{}\n", row.node, row.kind, row.name, row.issuer, until,
                    row.suite == Suite::sm ? "  SM2" : "", row.revoked ? "  REVOKED" : "");
    json.begin_object().key("node").text(row.node).key("kind").text(row.kind).key("name").text(row.name);
    json.key("issuer").text(row.issuer).key("serial").text(row.serial).key("file").text(row.file);
    json.key("valid_until").number(row.until_s).key("revoked").boolean(row.revoked);
    json.key("sm2").boolean(row.suite == Suite::sm).end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_certificate_trust(Commands& commands, Command& certificate) {
  auto options = std::make_shared<TrustRequest>();
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const TrustRequest&)) -> Command& {
    Command& app = commands.add(certificate, verb, description, example,
                                [options, action](Format) { return answer_from(action(*options)); });
    app.add_option("DIR", options->folder, "a chain's or a node's folder")->required();
    return app;
  };
  Command& revoked =
      add("revoke", "refuse nodes and clients from now on, though their certificates have not expired",
          "hanse certificate revoke ./mychain node2\n  hanse certificate revoke ./mychain", revoke_certificates);
  revoked.add_option("WHO", options->who, "names of nodes or clients, or files; nobody: only sign the list anew");
  revoked.add_flag("--force", options->force, kForceHelp);
  add_authority_options(revoked, options->authority);
  add("trust", "let in whom another authority certifies, too", "hanse certificate trust ./mychain bank-b-ca.crt",
      trust_authority)
      .add_option("FILE", options->file, "the certificate of that authority")
      ->required();
  Command& distrusted = add("distrust", "take an authority out: whom it certified is refused",
                            "hanse certificate distrust ./mychain chain0-ca", distrust_authority);
  distrusted.add_flag("--force", options->force, kForceHelp);
  distrusted
      .add_option("NAME", options->name, "as `hanse certificate show` names it, or the first digits of its fingerprint")
      ->required();
  Command& replaced = add("new-authority", "begin to replace the authority in `ca`: a new one beside it",
                          "hanse certificate new-authority ./mychain", rotate_authority);
  replaced.add_flag("--sm", options->sm, "it issues certificates for TLCP too; it does anyway if the present one does");
  add_authority_options(replaced, options->authority);
}

}  // namespace

void add_certificate(Commands& commands) {
  auto options = std::make_shared<NodeCertificateRequest>();
  Command& noun = commands.noun("certificate", "certificates of nodes, and the authorities that issue them");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const NodeCertificateRequest&)) -> Command& {
    Command& app = commands.add(noun, verb, description, example,
                                [options, action](Format) { return answer_from(action(*options)); });
    app.add_option("DIR", options->folder, "a chain's or a node's folder")->required();
    return app;
  };
  commands
      .add(noun, "show", "certificates, authorities and revocation lists of the nodes, and until when they are valid",
           "hanse certificate show ./mychain", [options](Format) { return show_certificates(options->folder); })
      .add_option("DIR", options->folder, "a chain's or a node's folder")
      ->required();
  Command& renewed =
      add("renew", "issue new certificates to nodes by the authority in `ca`, also to those that have expired",
          "hanse certificate renew ./mychain/node0", renew_node_certificates);
  renewed.add_flag("--new-key", options->new_key, "for a new key as well, when somebody else may know the old one");
  add_authority_options(renewed, options->authority);
  Command& asked = add("request", "ask another one's authority for a certificate (PKCS#10)",
                       "hanse certificate request ./node0 node0.csr", request_node_certificate);
  asked.add_option("FILE", options->file, "the request that is written")->required();
  asked.add_flag("--sm", options->sm, "for TLCP too: the node gets two SM2 keys, if it has none");
  Command& issued = add("issue", "answer the request of a node with the authority in `ca`",
                        "hanse certificate issue ./mychain node7.csr node7.crt", issue_node_certificate);
  issued.add_option("REQUEST", options->file, "what `hanse certificate request` wrote")->required();
  issued.add_option("FILE", options->output_file, "the certificate that is written")->required();
  issued.add_flag("--force", options->force, "certify the key even if it belongs to a revoked certificate");
  add_authority_options(issued, options->authority);
  Command& installed =
      add("install", "give a node the certificate that answers its request, or nodes others' revocation lists",
          "hanse certificate install ./node0 node0.crt", install_certificate_file);
  installed.add_option("FILE", options->file, "PEM: a certificate or revocation lists")->required();
  installed.add_flag("--force", options->force, kForceHelp);
  add_certificate_trust(commands, noun);
}

void add_client(Commands& commands) {
  auto options = std::make_shared<ClientCertificateRequest>();
  Command& noun = commands.noun("client", "what programs show nodes over TLS: a certificate for each");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<CertificateReport> (*action)(const ClientCertificateRequest&)) -> Command& {
    return commands.add(noun, verb, description, example,
                        [options, action](Format) { return answer_from(action(*options)); });
  };
  for (Command* app : {&add("new", "make key and certificate of a client, in the folder clients/NAME",
                            "hanse client new ./mychain payments", create_client_certificate),
                       &add("renew", "issue a new certificate for the same key",
                            "hanse client renew ./mychain payments", renew_client_certificate)}) {
    app->add_option("DIR", options->folder, "the chain's folder")->required();
    app->add_option("NAME", options->name, "the client's name")->required();
    add_authority_options(*app, options->authority);
  }
  Command& asked = add("request", "at the client: make its key, and ask for a certificate (PKCS#10)",
                       "hanse client request ./tls payments", request_client_certificate);
  asked.add_option("FOLDER", options->to, "where sdk.key stays and sdk.csr is written")->required();
  asked.add_option("NAME", options->name, "the client's name")->required();
  asked.add_flag("--sm", options->sm, "for TLCP too: the client gets two SM2 keys, if it has none");
  Command& issued = add("issue", "answer the request of a client",
                        "hanse client issue ./mychain sdk.csr ./for-payments", issue_client_certificate);
  issued.add_option("DIR", options->folder, "the chain's folder")->required();
  issued.add_option("REQUEST", options->file, "what `hanse client request` wrote")->required();
  issued.add_option("FOLDER", options->to, "where ca.crt and sdk.crt are written")->required();
  issued.add_option("--name", options->name, "another name than the request has");
  issued.add_flag("--force", options->force, "certify the key even if it belongs to a revoked certificate");
  add_authority_options(issued, options->authority);
}

}  // namespace hanse::cli
