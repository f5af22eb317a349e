// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse ca new, import, run, password, pseudonyms, trace
#include "cli/fabric/ca_command.hpp"

#include <cstdio>

#include "admin/channels/ca/ca_folder.hpp"
#include "admin/channels/ca/ca_operations.hpp"
#include "admin/channels/ca/pseudonym_store.hpp"
#include "admin/channels/ca/tracing.hpp"
#include "admin/pki/clock_check.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "codec/json_writer.hpp"
#include "keys/password.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kStandardInputBytesMax = 4096;
constexpr const char* kListenHelp = "address to listen on (default: 127.0.0.1)";
constexpr const char* kPlainHelp = "serve plain HTTP, for example behind a proxy";
constexpr const char* kPasswordHelp =
    "read the password from the first line of this file (- for standard input) "
    "instead of prompting";

struct NewCaOptions {
  ca::NewAuthority plan{{.name = "ca"}};
  std::vector<std::string> hosts;
  std::string password_file, parent_password_file;
  bool is_plain = false;
};

struct CaOptions {
  std::string folder, id, password_file;
};

Result<std::string> ask_password(const std::string& file, const std::string& owner, bool is_new) {
  if (file.empty()) cli::print_notice(fmt::format("{} password of {}", is_new ? "choose the" : "enter the", owner));
  if (file != "-") return TRY(read_password(file, is_new)).text;
  std::string saved(kStandardInputBytesMax, '\0');
  saved.resize(std::fread(saved.data(), 1, saved.size(), stdin));
  const auto text = TRY(decode_text(saved, "standard input"));
  return text.substr(0, text.find('\n'));
}

Result<cli::Answer> ca_new(const NewCaOptions& options) {
  ca::NewAuthority plan = options.plan;
  ca::Settings& settings = plan.settings;
  settings.has_tls = !options.is_plain;
  if (!options.hosts.empty()) settings.hosts = options.hosts;
  plan.admin_password = TRY(ask_password(options.password_file, plan.admin_id, true));
  if (!plan.parent.url.empty())
    plan.parent.password = TRY(ask_password(options.parent_password_file, plan.parent.id + " at the parent CA", false));
  admin::warn_of_doubtful_clock(cli::print_notice);
  TRY(ca::create_authority(plan));
  const std::string certificate = settings.path(ca::kCertificateFile);
  JsonWriter json;
  json.begin_object().key("name").text(settings.name).key("certificate").text(certificate).end_object();
  return cli::Answer{fmt::format("created the CA {} with the registrar {}\ncertificate: {}\nnext: hanse ca run {}",
                                 settings.name, plan.admin_id, certificate, settings.folder),
                     json.take()};
}

Result<cli::Answer> ca_import(const ca::ImportOptions& options) {
  const auto [settings, counts, warnings] = TRY(ca::import_authority(options));
  for (const std::string& warning : warnings) cli::print_notice("warning: " + warning);
  JsonWriter json;
  json.begin_object().key("name").text(settings.name).key("identities").number(std::uint64_t{counts.identities});
  json.key("affiliations").number(std::uint64_t{counts.affiliations});
  json.key("certificates").number(std::uint64_t{counts.certificates}).end_object();
  return cli::Answer{fmt::format("imported the CA \"{}\": {} identities, {} affiliations, {} certificates\n"
                                 "it will listen on {} port {}, {} TLS; review {}\nnext: hanse ca run {}",
                                 printable(settings.name), counts.identities, counts.affiliations, counts.certificates,
                                 settings.listen_host, settings.port, settings.has_tls ? "with" : "without",
                                 settings.path(ca::kSettingsFile), settings.folder),
                     json.take()};
}

Result<cli::Answer> ca_run(const CaOptions& options, cli::Format format) {
  const auto announce = [format](const std::string& name, const std::string& url) {
    cli::print_output(format == cli::Format::json
                          ? JsonWriter().begin_object().key("name").text(name).key("url").text(url).end_object().take()
                          : fmt::format("serving the CA \"{}\" at {}", printable(name), url));
  };
  return cli::without_output(ca::run_authority(options.folder, announce, cli::print_notice));
}

Result<cli::Answer> ca_password(const CaOptions& options) {
  const std::string password = TRY(ask_password(options.password_file, options.id, true));
  TRY(ca::reset_password(options.folder, options.id, password));
  return cli::Answer{fmt::format("changed the password of {}", options.id),
                     JsonWriter().begin_object().key("id").text(options.id).end_object().take()};
}

Result<cli::Answer> ca_pseudonyms(const ca::PseudonymOrder& order) {
  const std::string expires = utc_text(TRY(ca::fetch_pseudonyms(order)) * 1000);
  JsonWriter json;
  json.begin_object().key("count").number(std::uint64_t{order.count}).key("expires").text(expires).end_object();
  return cli::Answer{
      fmt::format("added {} pseudonyms to {}/unused, valid until {}", order.count, order.store_folder, expires),
      json.take()};
}

Result<cli::Answer> ca_trace(const ca::TraceOptions& options) {
  const auto owner = TRY(ca::trace_certificate(options));
  return cli::Answer{printable(owner),
                     JsonWriter().begin_object().key("id").text(printable(owner)).end_object().take()};
}

void add_ca_new(cli::Commands& commands, cli::Command& noun) {
  const auto options = std::make_shared<NewCaOptions>();
  ca::NewAuthority& plan = options->plan;
  cli::Command& app = commands.add(noun, "new", "create a root or intermediate CA, with one registrar",
                                   "hanse ca new /tmp/ca --name ca-org1 --affiliation org1.department1",
                                   [options](cli::Format) { return ca_new(*options); });
  app.add_option("DIR", plan.settings.folder, "new CA directory")->required();
  app.add_option("--name", plan.settings.name, "CA name that clients send; also the common name of a root CA")
      ->capture_default_str();
  app.add_option("--org", plan.organisation, "organisation in the CA certificate's subject");
  app.add_option("--admin", plan.admin_id, "ID of the first registrar")->capture_default_str();
  app.add_option("--password-file", options->password_file, kPasswordHelp);
  app.add_option("--affiliation", plan.affiliations, "affiliation to create, with its parents; repeatable")
      ->allow_extra_args(false);
  app.add_option("--host", options->hosts, "host name that clients connect to; repeatable (default: localhost)")
      ->allow_extra_args(false);
  app.add_option("--listen", plan.settings.listen_host, kListenHelp);
  app.add_option("--port", plan.settings.port, "port to listen on")
      ->check(cli::Range(0, 65'535))
      ->capture_default_str();
  app.add_flag("--no-tls", options->is_plain, kPlainHelp);
  app.add_option("--key", plan.settings.key, "PKCS#11 URI of a P-256 key; the key is generated if it is missing");
  cli::Option* parent =
      app.add_option("--parent", plan.parent.url, "URL of the parent CA that issues this CA's certificate");
  cli::Option* id = app.add_option("--parent-id", plan.parent.id,
                                   "identity at the parent CA; must have the hf.IntermediateCA attribute");
  id->needs(parent);
  parent->needs(id);
  app.add_option("--parent-password-file", options->parent_password_file,
                 "file containing the password for --parent-id")
      ->needs(parent);
  app.add_option("--parent-ca,--parent-cert", plan.parent.ca_file,
                 "CA certificate used to verify the parent's TLS certificate")
      ->needs(parent);
  app.add_option("--parent-name", plan.parent.name, "the parent's CA name, if its server hosts several CAs")
      ->needs(parent);
}

void add_ca_import(cli::Commands& commands, cli::Command& noun) {
  const auto options = std::make_shared<ca::ImportOptions>();
  cli::Command& app = commands.add(noun, "import", "create a CA from a Fabric CA server's key and SQLite database",
                                   "hanse ca import /etc/hyperledger/fabric-ca-server /tmp/ca --name ca-org1",
                                   [options](cli::Format) { return ca_import(*options); });
  app.add_option("SOURCE", options->source, "the Fabric CA server's home directory, which is left unchanged")
      ->required();
  app.add_option("DIR", options->folder, "new CA directory")->required();
  app.add_option("--name", options->name, "CA name (default: from the server's configuration file)");
  app.add_option("--host", options->hosts,
                 "host name for a new TLS certificate; repeatable (default: keep the existing certificate)")
      ->allow_extra_args(false);
  app.add_option("--listen", options->listen_host, kListenHelp);
  app.add_option("--port", options->port, "port to listen on (default: from the server's configuration file)")
      ->check(cli::Range(0, 65'535));
  app.add_flag("--no-tls", options->is_plain, kPlainHelp);
  app.add_option("--cert", options->certificate_file,
                 "the CA's certificate (default: from the server's configuration file)");
  app.add_option("--chain", options->chain_file,
                 "an intermediate CA's chain (default: from the server's configuration file)");
  app.add_option("--key", options->key, "path or PKCS#11 URI of the CA's key (default: search the server's keystore)");
}

void add_ca_pseudonyms(cli::Commands& commands, cli::Command& noun) {
  const auto order = std::make_shared<ca::PseudonymOrder>();
  cli::Command& app =
      commands.add(noun, "pseudonyms", "generate keys, and get an unlinkable transaction certificate for each",
                   "hanse ca pseudonyms https://localhost:7054 --msp ann/msp --out ann/pseudonyms --attribute desk",
                   [order](cli::Format) { return ca_pseudonyms(*order); });
  app.add_option("URL", order->url, "the CA's URL")->required();
  app.add_option("--msp", order->msp_folder, "MSP directory of the enrolled user")->required();
  app.add_option("--out", order->store_folder, "directory of pseudonyms to create or add to")->required();
  app.add_option("--count", order->count, "number of pseudonyms")->check(cli::Range(1, 100))->capture_default_str();
  app.add_option("--attribute", order->attributes, "attribute of the user to show in each pseudonym; repeatable")
      ->allow_extra_args(false);
  app.add_option("--name", order->ca_name, "CA name that the server must have");
  app.add_option("--tls-ca", order->tls_ca_file,
                 "CA certificate used to verify the server (default: the CAs in the MSP directory)");
}

void add_ca_trace(cli::Commands& commands, cli::Command& noun) {
  const auto options = std::make_shared<ca::TraceOptions>();
  cli::Command& app = commands.add(noun, "trace", "show who owns a pseudonymous certificate",
                                   "hanse ca trace creator.pem --auditor-key auditor.key --ca-cert ca-cert.pem",
                                   [options](cli::Format) { return ca_trace(*options); });
  app.add_option("CERTIFICATE", options->file, "PEM certificate, or with --tx a block")->required();
  app.add_option("--tx", options->tx_id, "trace the creator of the block's transaction with this ID");
  cli::Option* folder = app.add_option("--dir", options->folder, "look up the owner in this CA directory");
  app.add_option("--auditor-key", options->auditor_key_file, "auditor's private key, used to decrypt the owner's ID")
      ->excludes(folder);
  app.add_option("--ca-cert", options->issuer_file, "certificate of the pseudonym's CA; required with --auditor-key")
      ->excludes(folder);
}

}  // namespace

void add_ca(cli::Commands& commands) {
  cli::Command& noun = commands.noun("ca", "run a certificate authority for Fabric CA clients");
  add_ca_new(commands, noun);
  add_ca_import(commands, noun);
  const auto options = std::make_shared<CaOptions>();
  cli::Command& run = commands.add(noun, "run", "run the CA in the foreground", "hanse ca run /tmp/ca",
                                   [options](cli::Format format) { return ca_run(*options, format); });
  cli::Command& password =
      commands.add(noun, "password", "reset an identity's password, and unlock the identity",
                   "hanse ca password /tmp/ca admin", [options](cli::Format) { return ca_password(*options); });
  for (cli::Command* app : {&run, &password}) app->add_option("DIR", options->folder, "CA directory")->required();
  password.add_option("ID", options->id, "enrolment ID")->required();
  password.add_option("--password-file", options->password_file, kPasswordHelp);
  add_ca_pseudonyms(commands, noun);
  add_ca_trace(commands, noun);
}

}  // namespace hanse::fabric
