// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "crypto/pem_file.hpp"
#include "management/cli/authority_files.hpp"
#include "management/cli/client_files.hpp"

namespace hanse::cli {
namespace {

namespace fs = std::filesystem;

struct Options {
  std::string folder, name, file, to;
  AuthorityOptions authority;
  bool sm = false;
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

// Of an answered request all that its SDK needs but the key.
Result<CertificateReport> write_answer(
    const Options& options, const std::string& name, const std::string& to,
    const std::function<Result<std::string>(const Authority&, CertificateChange&)>& ask) {
  const auto nodes = nodes_in(options.folder);
  if (!nodes) return pass(nodes);
  const auto authority = Authority::open(options.authority, options.folder);
  if (!authority) return pass(authority);
  CertificateChange change;
  const auto request = ask(*authority, change);
  if (!request) return pass(request);
  authority->keep(read_client_certificates(to), change);
  const auto certificate = authority->answer(*request, name, x509::Usage::client, change);
  if (!certificate) return pass(certificate);
  const auto trusted = read_pem_file(nodes->front().gateway.ca_file);
  if (!trusted) return pass(trusted);
  write_files(to, client_files(*trusted, *certificate, ""), change);
  if (const auto applied = change.apply({}); !applied) return pass(applied);
  const x509::Certificate issued = *x509::parse_certificate(*certificate);
  CertificateReport report{{fmt::format("{}: {} certifies the client {} until {}", to, authority->name(), issued.name,
                                        date_of(issued.valid_until_s))},
                           {},
                           {}};
  note_unanswered_parts(*request, *certificate, report);
  return report;
}

Result<Answer> make(const Options& options) {
  const std::string to = client_folder(options.folder, options.name);
  std::error_code none;
  if (fs::exists(to, none))
    return fail(Code::in_use, "{} is there already; `hanse client renew` issues another certificate", to);
  auto report = write_answer(options, "", to, [&](const Authority& authority, CertificateChange& change) {
    return request_for(to, options.name, "", authority.suite(), change);
  });
  if (!report) return pass(report);
  report->next.push_back("give the client that folder, which its SDK takes as certPath, and keep no copy of its keys");
  return report->answer();
}

Result<Answer> renew(const Options& options) {
  const std::string to = client_folder(options.folder, options.name);
  const auto key = read_client_keys(to);
  if (!key)
    return fail(key.error().code, "{}; a client that keeps its key asks with `hanse client request`", key.error().text);
  const auto report = write_answer(options, "", to, [&](const Authority& authority, CertificateChange& change) {
    const bool was_revoked = authority.has_revoked(read_client_certificates(to));
    return request_for(to, options.name, was_revoked ? "" : *key, authority.suite(), change);
  });
  return report ? report->answer() : Result<Answer>(pass(report));
}

// At the client: its key is made there, or is there already.
Result<Answer> request(const Options& options) {
  const std::string key_file = options.to + "/sdk.key", file = options.to + "/sdk.csr";
  std::error_code none;
  const auto key = fs::exists(key_file, none) ? read_client_keys(options.to) : Result<std::string>("");
  if (!key) return pass(key);
  CertificateChange change;
  const auto text = request_for(options.to, options.name, *key, options.sm ? Suite::sm : Suite::standard, change);
  if (!text) return pass(text);
  change.write(file, *text, kPublicMode);
  if (const auto applied = change.apply({}); !applied) return pass(applied);
  return CertificateReport{
      {fmt::format("{} asks for a certificate for {}; the key stays in {}", file, options.name, key_file)},
      {},
      {"whoever holds the authority: hanse client issue DIR sdk.csr TO; then put what is in TO beside the key"}}
      .answer();
}

Result<Answer> issue(const Options& options) {
  const auto asked = read_pem_file(options.file);
  if (!asked) return pass(asked);
  auto report =
      write_answer(options, options.name, options.to, [&](const Authority&, CertificateChange&) { return *asked; });
  if (!report) return pass(report);
  report->next.push_back(
      fmt::format("give the client the certificates in {}, for the folder where its sdk.key is", options.to));
  return report->answer();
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
  options->authority.add_to(issued);
}

}  // namespace hanse::cli
