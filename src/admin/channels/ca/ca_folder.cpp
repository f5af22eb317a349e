// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/ca/ca_folder.hpp"

#include <nlohmann/json.hpp>

#include "admin/channels/ca/ca_replies.hpp"
#include "admin/pki/clock_check.hpp"
#include "base/encoding/base64.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "fabric/ca/authority.hpp"
#include "fabric/ca/passwords.hpp"
#include "fabric/ca/rules.hpp"
#include "keys/device/pkcs11_p256.hpp"
#include "keys/pem_file.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"

namespace hanse::fabric::ca {
namespace {

namespace fs = std::filesystem;

using node::FolderWriter;

constexpr std::size_t kCommonNameBytesMax = 64;

bool is_token_key(const std::string& key) { return has_scheme(key, "pkcs11"); }

bool file_exists(const fs::path& path) {
  std::error_code absent;
  return fs::is_regular_file(path, absent);
}

// Parsing the text again finds the values that ca.ini cannot hold.
Result<void> write_settings(FolderWriter& files, const Settings& settings) {
  const std::string text = format_settings(settings);
  if (TRY(parse_settings(text, settings.folder)) != settings)
    return fail(Code::bad_config, "a name or host has a line break, a comma, or leading or trailing spaces");
  if (const auto hosts = parse_hosts(settings.hosts); !hosts) return fail(Code::bad_config, "{}", hosts.error().text);
  files.file(kSettingsFile, text, kPublicMode);
  if (files.error()) return std::unexpected(*files.error());
  return {};
}

// Checks that the files make a CA that can sign.
Result<void> check_issuer(const FolderWriter& files, Settings settings) {
  if (files.error()) return std::unexpected(*files.error());
  settings.folder = files.root();
  const std::int64_t now_s = wall_clock_ms() / 1000;
  const auto issuer = TRY(Issuer::load(settings));
  TRY(issuer.create_revocation_list({}, now_s, now_s));
  return {};
}

Result<AuthorityKey> create_authority_key(FolderWriter& files, const Settings& settings) {
  if (!is_token_key(settings.key)) {
    const std::string pem = x509::create_key();
    files.file(kKeyFile, pem, kSecretMode);
    auto keys = TRY(x509::read_keys(pem));
    return AuthorityKey{std::move(keys.front())};
  }
  const auto uri = TRY(parse_pkcs11_uri(settings.key));
  if (const auto made = pkcs11_make_p256_key(uri); !made && made.error().code != Code::in_use) return pass(made);
  const PublicKey point = TRY(pkcs11_p256_public_key(uri));
  auto key = TRY(x509::p256_public_key(point));
  return AuthorityKey{std::move(key), pkcs11_digest_signer(uri)};
}

Result<void> enroll_with_parent(FolderWriter& files, const NewAuthority& plan, const AuthorityKey& key) {
  const Parent& parent = plan.parent;
  if (!UrlParts(parent.url).is_http_or_https())
    return fail(Code::bad_config, "the parent's URL must start with https:// or http://");
  if (parent.url.contains('@'))
    return fail(Code::bad_config,
                "the parent's URL must not contain credentials; use --parent-id and --parent-password-file");
  const auto subject = subject_of({{NID_organizationName, plan.organisation}}, parent.id, {});
  const std::string csr = TRY(x509::create_request(subject, key.signer(nullptr)));
  const nlohmann::json body{{"certificate_request", csr}, {"profile", "ca"}, {"caname", parent.name}};
  TransferRequest request{.url = parent.url.substr(0, parent.url.find_last_not_of('/') + 1) + "/api/v1/enroll",
                          .headers = {"Content-Type: application/json",
                                      "Authorization: Basic " + to_base64(parent.id + ":" + parent.password)},
                          .body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)};
  if (!parent.ca_file.empty()) request.ca_pem = TRY(read_pem_file(parent.ca_file));
  const auto response = transfer(request);
  if (!response) return fail(response.error().error, "cannot enrol at {}: {}", parent.url, response.error().error.text);
  const auto reply = nlohmann::json::parse(response->body, nullptr, false);
  const std::string certificate = from_base64(text_at(reply, "/result/Cert")).value_or("");
  const std::string chain = from_base64(text_at(reply, "/result/ServerInfo/CAChain")).value_or("");
  if (certificate.empty() || chain.empty())
    return fail(Code::refused, "{} rejected the enrolment of {} with status {}: {:.500}", parent.url, parent.id,
                response->status, printable(text_at(reply, "/errors/0/message")));
  files.file(kCertificateFile, certificate, kPublicMode);
  files.file(kChainFile, certificate + chain, kPublicMode);
  return {};
}

Result<void> write_identity(FolderWriter& files, const NewAuthority& plan) {
  if (plan.existing) {
    files.file(kCertificateFile, plan.existing->certificate, kPublicMode);
    files.file(kKeyFile, plan.existing->key, kSecretMode);
    return {};
  }
  const AuthorityKey key = TRY(create_authority_key(files, plan.settings));
  if (!plan.parent.url.empty()) return enroll_with_parent(files, plan, key);
  const auto certificate =
      TRY(create_root_certificate(plan.settings.name, plan.organisation, key, wall_clock_ms() / 1000));
  files.file(kCertificateFile, certificate, kPublicMode);
  return {};
}

Result<void> create_registry(const fs::path& folder, const NewAuthority& plan) {
  Identity admin = administrator(plan.admin_id);
  admin.max_enrollments = plan.settings.max_enrollments;
  admin.password_hash =
      hash_password(plan.admin_password, new_password_setting(static_cast<unsigned>(plan.settings.password_cost)));
  if (admin.password_hash.empty()) return fail(Code::bad_config, "the password contains a zero byte");
  Registry registry = TRY(Registry::create(folder / kDatabaseFile, plan.is_durable));
  TRY(registry.begin());
  TRY(registry.save_identity(admin));
  for (const std::string& name : plan.affiliations) TRY(registry.add_affiliation(name));
  return registry.commit();
}

Result<void> check_plan(const NewAuthority& plan) {
  for (const std::string& name : {plan.settings.name, plan.admin_id, plan.organisation})
    if (name.size() > kCommonNameBytesMax || printable(name) != name)
      return fail(Code::bad_config, "\"{:.100}\" must be at most {} bytes of printable text", printable(name),
                  kCommonNameBytesMax);
  if (plan.settings.name.empty()) return fail(Code::bad_config, "the CA's name must not be empty");
  if (plan.admin_id.empty() || plan.admin_id.contains(':'))
    return fail(Code::bad_config, "the administrator's ID must not be empty or contain a colon");
  if (plan.admin_password.empty() || plan.admin_password.size() > kPasswordBytesMax)
    return fail(Code::bad_config, "the administrator's password must be 1 to {} bytes long", kPasswordBytesMax);
  if (plan.settings.key != kKeyFile && !is_token_key(plan.settings.key))
    return fail(Code::bad_config, "--key must be a pkcs11: URI");
  for (const std::string& name : plan.affiliations)
    if (const auto valid = check_affiliation_name(name, kBadNewAffiliation); !valid)
      return fail(Code::bad_config, "{}", valid.error().text);
  return {};
}

// Fabric CA names a key file after a hash of the key, so each file in the keystore is tried.
Result<std::string> find_key(const fs::path& named, const fs::path& keystore, const std::string& certificate) {
  std::vector<fs::path> candidates{named};
  std::error_code error;
  for (fs::directory_iterator entry(keystore, error); !error && entry != fs::directory_iterator();
       entry.increment(error))
    candidates.push_back(entry->path());
  for (const fs::path& file : candidates)
    if (auto key = read_open_key_file(file); key && x509::certifies_key(certificate, *key)) return key;
  return fail(Code::bad_key, "{} has no readable key for the CA certificate; give a file or a pkcs11: URI with --key",
              keystore.string());
}

// Clients may have pinned the server's TLS certificate, so it is kept while it is valid. An error says why it is not.
Result<void> import_tls_certificate(FolderWriter& files, const fs::path& home, const FabricConfig& config,
                                    Settings& settings) {
  const fs::path file = home / config.tls_certificate_file;
  if (!config.expects_tls_certificate && !file_exists(file)) return {};
  const auto certificate = TRY(read_pem_file(file));
  const auto parsed = x509::parse_certificate(certificate);
  if (!parsed) return fail(Code::bad_certificate, "{} is not a certificate", file.string());
  if (parsed->valid_until_s < wall_clock_ms() / 1000)
    return fail(Code::bad_certificate, "{} has expired", file.string());
  const auto key = find_key(home / config.tls_key_file, home / config.keystore, certificate);
  if (!key) return fail(Code::bad_key, "the key of {} is missing or unreadable", file.string());
  settings.tls_cert = "tls-cert.pem";
  settings.tls_key = "tls-key.pem";
  files.file(settings.tls_cert, certificate, kPublicMode);
  files.file(settings.tls_key, *key, kSecretMode);
  return {};
}

Result<void> import_files(FolderWriter& files, const ImportOptions& options, const FabricConfig& config,
                          ImportedAuthority& imported) {
  Settings& settings = imported.settings;
  const fs::path home = options.source;
  const auto certificate = TRY(read_pem_file(home / config.certificate_file));
  files.file(kCertificateFile, certificate, kPublicMode);
  if (!options.chain_file.empty() || file_exists(home / config.chain_file)) {
    const auto chain = TRY(read_pem_file(home / config.chain_file));
    files.file(kChainFile, chain, kPublicMode);
  }
  if (is_token_key(options.key)) {
    settings.key = options.key;
  } else {
    const auto key = TRY(options.key.empty() ? find_key(home / config.key_file, home / config.keystore, certificate)
                                             : read_open_key_file(options.key));
    files.file(kKeyFile, key, kSecretMode);
  }
  if (!settings.has_tls) return {};
  if (const auto kept = options.hosts.empty() ? import_tls_certificate(files, home, config, settings) : Result<void>();
      !kept)
    imported.warnings.push_back(
        fmt::format("the old TLS certificate is not kept: {}. The CA will issue its own; to use another, set tls_cert "
                    "and tls_key in ca.ini",
                    printable(kept.error().text)));
  std::string client_authorities;
  for (const std::string& file : config.client_ca_files) client_authorities += TRY(read_pem_file(home / file)) + "\n";
  if (client_authorities.empty()) return {};
  settings.client_ca = "client-ca.pem";
  files.file(settings.client_ca, client_authorities, kPublicMode);
  return {};
}

// A server that takes its certificate from a variable may have an unused one from `init` in its home directory.
Result<void> check_issued_certificates(const ImportOptions& options, const fs::path& file,
                                       ImportedAuthority& imported) {
  const ImportCounts& counts = imported.counts;
  if (counts.foreign_certificates == 0) return {};
  if (counts.foreign_certificates == counts.certificates && options.certificate_file.empty())
    return fail(Code::bad_config,
                "{} issued none of the {} certificates in the database; name the certificate that the server uses "
                "(FABRIC_CA_SERVER_CA_CERTFILE) with --cert, and its key with --key",
                file.string(), counts.certificates);
  imported.warnings.push_back(
      fmt::format("{} did not issue {} of the {} certificates in the database, so this CA cannot accept them",
                  file.string(), counts.foreign_certificates, counts.certificates));
  return {};
}

}  // namespace

Result<void> create_authority(const NewAuthority& plan) {
  TRY(check_plan(plan));
  if (!plan.existing) TRY(admin::check_issuing_clock(plan.settings.folder, wall_clock_ms()));
  return node::write_folder(plan.settings.folder, plan.is_durable, [&](FolderWriter& files) -> Result<void> {
    TRY(write_settings(files, plan.settings));
    TRY(create_registry(files.root(), plan));
    TRY(write_identity(files, plan));
    return check_issuer(files, plan.settings);
  });
}

Result<ImportedAuthority> import_authority(const ImportOptions& options) {
  const fs::path home = options.source;
  // A server that is configured only by environment variables has the default layout.
  const bool has_config = file_exists(home / kFabricConfigFile);
  const auto saved = TRY(has_config ? read_small_file(home / kFabricConfigFile) : Result<std::string>());
  FabricConfig config = TRY(parse_fabric_config(saved));
  if (!options.certificate_file.empty()) config.certificate_file = fs::absolute(options.certificate_file);
  if (!options.chain_file.empty()) config.chain_file = fs::absolute(options.chain_file);
  if (!file_exists(home / config.database_file))
    return fail(Code::io, "{} does not exist; give the home directory of a Fabric CA server",
                (home / config.database_file).string());
  ImportedAuthority imported{config.settings, {}, config.warnings};
  Settings& settings = imported.settings;
  settings.folder = options.folder;
  settings.name = options.name.value_or(settings.name);
  settings.has_tls = !options.is_plain;
  if (options.port) settings.port = *options.port;
  if (!options.listen_host.empty()) settings.listen_host = options.listen_host;
  if (!options.hosts.empty()) settings.hosts = options.hosts;
  TRY(node::write_folder(options.folder, true, [&](FolderWriter& files) -> Result<void> {
    TRY(import_files(files, options, config, imported));
    TRY(write_settings(files, settings));
    TRY(check_issuer(files, settings));
    Registry registry = TRY(Registry::create(files.root() / kDatabaseFile));
    const auto certificate = TRY(read_pem_file(home / config.certificate_file));
    imported.counts = TRY(import_fabric_database(home / config.database_file, registry, certificate));
    return check_issued_certificates(options, home / config.certificate_file, imported);
  }));
  return imported;
}

}  // namespace hanse::fabric::ca
