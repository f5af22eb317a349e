// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "keys/pem_file.hpp"
#include "management/admin/pki/authority_files.hpp"
#include "management/admin/pki/client_files.hpp"
#include "management/admin/pki/pki_change.hpp"
#include "management/admin/pki/trust_bundle.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string folder, name, file, to;
  AuthorityOptions authority;
  bool sm = false, force = false;
};

void write_files(const std::string& folder, const std::vector<ClientFile>& files, CertificateChange& change) {
  for (const ClientFile& file : files) change.write(folder + "/" + file.name, file.text, file.mode);
}

// The request for the keys that a client has, and for new ones where it lacks some.
Result<std::string> request_for(const std::string& folder, const std::string& name, const std::string& present,
                                Suite suite, CertificateChange& change) {
  const std::string key = present.empty() ? x509::create_key(suite) : x509::complete_key(present, suite);
  auto request = x509::make_request(name, key);
  if (request && key != present) write_files(folder, client_files("", "", key), change);
  return request;
}

// The CAs of the nodes that a client may connect to. Where the CA is kept apart, sdk/ or else ca/ has them.
Result<std::string> authorities_for_client(const std::string& folder, const Nodes& nodes, const Authority& authority) {
  std::string all;
  for (const node::NodeConfig& node : nodes) {
    auto bundle = read_pem_file(node.gateway.ca_file);
    if (!bundle) return bundle;
    all += *bundle + '\n';
  }
  if (nodes.empty()) {
    for (const char* name : {"/sdk/ca.crt", "/sdk/sm_ca.crt"}) all += read_pem_file(folder + name).value_or("");
    all = all.empty() ? authority.generations() : all + '\n' + authority.certificate();
  }
  return add_authority("", all);
}

// Certifies the request and writes to `options.to` all that an SDK needs except the key. Returns the certificate.
Result<std::string> write_answer(const Options& options, const Authority& authority, const std::string& request,
                                 const Nodes& nodes, CertificateChange& change, CertificateReport& report) {
  authority.keep(read_client_certificates(options.to), change);
  auto certificate = authority.answer(request, options.name, x509::Usage::client, change);
  if (!certificate) return certificate;
  auto trusted = authorities_for_client(options.folder, nodes, authority);
  if (!trusted) return trusted;
  write_files(options.to, client_files(*trusted, *certificate, ""), change);
  const x509::Certificate issued = *x509::parse_certificate(*certificate);
  report.done.push_back(fmt::format("{}: {} certifies the client {} until {}", options.to, authority.name(),
                                    issued.name, date_of(issued.valid_until_s)));
  note_unanswered_parts(request, *certificate, report);
  return certificate;
}

// For a client whose keys are kept here. It gets new keys if `key` is empty or was revoked.
Result<void> certify_local_client(Options options, const std::string& key, const Nodes& nodes,
                                  CertificateChange& change, CertificateReport& report) {
  options.to = client_folder(options.folder, options.name);
  const auto authority = Authority::open(options.authority, options.folder);
  if (!authority) return pass(authority);
  const bool was_revoked = authority->has_revoked(read_client_certificates(options.to));
  const auto request = request_for(options.to, options.name, was_revoked ? "" : key, authority->suite(), change);
  if (!request) return pass(request);
  const auto certificate = write_answer(options, *authority, *request, nodes, change, report);
  return certificate ? Result<void>() : pass(certificate);
}

Result<void> plan_new_client(const Options& options, const Nodes& nodes, CertificateChange& change,
                             CertificateReport& report) {
  const std::string to = client_folder(options.folder, options.name);
  std::error_code none;
  if (fs::exists(to, none))
    return fail(Code::in_use, "{} is there already; `hanse client renew` issues another certificate", to);
  report.next.emplace_back(
      "give the client that folder, which its SDK takes as certPath, and keep no copy of its keys");
  return certify_local_client(options, "", nodes, change, report);
}

Result<Answer> make(const Options& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "client new " + options.name,
                          .scope = PkiScope::files,
                          .needs_nodes = false,
                          .runs_once = true};
  return answer_from(run_pki_change(command, std::bind_front(plan_new_client, options)));
}

Result<void> plan_client_renewal(const Options& options, const Nodes& nodes, CertificateChange& change,
                                 CertificateReport& report) {
  const auto key = read_client_keys(client_folder(options.folder, options.name));
  if (!key)
    return fail(key.error().code, "{}; a client that keeps its key asks with `hanse client request`", key.error().text);
  return certify_local_client(options, *key, nodes, change, report);
}

Result<Answer> renew(const Options& options) {
  const PkiChange command{.folder = options.folder,
                          .operation = "client renew " + options.name,
                          .scope = PkiScope::files,
                          .needs_nodes = false};
  return answer_from(run_pki_change(command, std::bind_front(plan_client_renewal, options)));
}

// At the client: its key is made there, or is there already.
Result<void> plan_client_request(const Options& options, const Nodes&, CertificateChange& change,
                                 CertificateReport& report) {
  const std::string key_file = options.to + "/sdk.key", file = options.to + "/sdk.csr";
  std::error_code none;
  const auto key = fs::exists(key_file, none) ? read_client_keys(options.to) : Result<std::string>("");
  if (!key) return pass(key);
  const auto text = request_for(options.to, options.name, *key, options.sm ? Suite::sm : Suite::standard, change);
  if (!text) return pass(text);
  change.write(file, *text, kPublicMode);
  report.done.push_back(
      fmt::format("{} asks for a certificate for {}; the key stays in {}", file, options.name, key_file));
  report.next.emplace_back(
      "whoever holds the authority: hanse client issue DIR sdk.csr TO; then put what is in TO beside the key");
  return {};
}

Result<Answer> request(const Options& options) {
  if (const auto created = create_parent_directories(options.to + "/sdk.csr"); !created) return pass(created);
  const PkiChange command{
      .folder = options.to, .operation = "client request", .scope = PkiScope::files, .needs_nodes = false};
  return answer_from(run_pki_change(command, std::bind_front(plan_client_request, options)));
}

Result<void> plan_client_issue(const Options& options, const Nodes& nodes, CertificateChange& change,
                               CertificateReport& report) {
  const auto asked = read_pem_file(options.file);
  if (!asked) return pass(asked);
  const auto authority = Authority::open(options.authority, options.folder);
  if (!authority) return pass(authority);
  const auto certificate = write_answer(options, *authority, *asked, nodes, change, report);
  if (!certificate) return pass(certificate);
  report.next.push_back(
      fmt::format("give the client the certificates in {}, for the folder where its sdk.key is", options.to));
  return options.force ? Result<void>() : authority->check_key_not_revoked(*certificate);
}

Result<Answer> issue(const Options& options) {
  const PkiChange command{
      .folder = options.folder, .operation = "client issue", .scope = PkiScope::files, .needs_nodes = false};
  return answer_from(run_pki_change(command, std::bind_front(plan_client_issue, options)));
}

}  // namespace

void add_client(Commands& commands) {
  auto options = std::make_shared<Options>();
  CLI::App& noun = commands.noun("client", "what programs show nodes over TLS: a certificate for each");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<Answer> (*action)(const Options&)) -> CLI::App& {
    return commands.add(noun, verb, description, example, [options, action](Format) { return action(*options); });
  };
  for (CLI::App* app :
       {&add("new", "make key and certificate of a client, in the folder clients/NAME",
             "hanse client new ./mychain payments", make),
        &add("renew", "issue a new certificate for the same key", "hanse client renew ./mychain payments", renew)}) {
    app->add_option("DIR", options->folder, "the chain's folder")->required();
    app->add_option("NAME", options->name, "the client's name")->required();
    options->authority.add_to(*app);
  }
  CLI::App& asked = add("request", "at the client: make its key, and ask for a certificate (PKCS#10)",
                        "hanse client request ./tls payments", request);
  asked.add_option("FOLDER", options->to, "where sdk.key stays and sdk.csr is written")->required();
  asked.add_option("NAME", options->name, "the client's name")->required();
  asked.add_flag("--sm", options->sm, "for TLCP too: the client gets two SM2 keys, if it has none");
  CLI::App& issued =
      add("issue", "answer the request of a client", "hanse client issue ./mychain sdk.csr ./for-payments", issue);
  issued.add_option("DIR", options->folder, "the chain's folder")->required();
  issued.add_option("REQUEST", options->file, "what `hanse client request` wrote")->required();
  issued.add_option("FOLDER", options->to, "where ca.crt and sdk.crt are written")->required();
  issued.add_option("--name", options->name, "another name than the request has");
  issued.add_flag("--force", options->force, "certify the key even if it belongs to a revoked certificate");
  options->authority.add_to(issued);
}

}  // namespace hanse::cli
