// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/signer_section.hpp"

#include "admin/pki/web3_certificates.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"
#include "services/signer/signer_config.hpp"

namespace hanse::deploy {
namespace {

std::string read_password_path(Section& section) {
  const std::string path = section.text("password_file", "password.txt");
  if (!is_plain_path(path))
    section.reject("password_file",
                   "must be a path on the host, using only letters, digits, dots, dashes and underscores");
  return path.starts_with('/') ? path : fmt::format("{}/{}", kDirectoryPlaceholder, path);
}

void read_tls_hosts(ProcessDraft& draft, const Deployment& deployment) {
  const std::vector<std::string> given = draft.section.list("tls_hosts");
  if (given.empty()) return;
  const auto hosts = admin::complete_web3_hosts(given, "127.0.0.1");
  if (!hosts) {
    draft.section.reject("tls_hosts", "is invalid: " + hosts.error().text);
    return;
  }
  const CertificateSpec certificate{.key_file = "conf/signer.key",
                                    .file = "conf/signer.crt",
                                    .name = deployment.organisation + "-" + draft.process.name,
                                    .use = CertificateUse::server,
                                    .hosts = *hosts};
  draft.set("signer", "certificate", certificate.file);
  draft.set("signer", "key", certificate.key_file);
  draft.process.certificates.push_back(certificate);
}

Result<void> validate_signer_config(const std::string& text) {
  const auto config = TRY(signer::parse_signer_config(text, "signer"));
  if (config.cert_file.empty() && !net::is_loopback_host(config.listen_host))
    return fail(Code::bad_config,
                "callers on other machines need TLS; set tls_hosts to the host names that they connect to");
  return {};
}

}  // namespace

Process read_signer(const Section& section, const Deployment& deployment) {
  ProcessDraft draft = start_draft(section, Kind::signer, deployment);
  draft.set_port("signer", "port", signer::SignerConfig().port);
  read_tls_hosts(draft, deployment);
  const std::string text = build_config(draft, {}, validate_signer_config);
  Process process = std::move(draft.process);
  process.command = {"signer", "run", std::string(kDirectoryPlaceholder), "--password-file",
                     read_password_path(draft.section)};
  process.files["signer.ini"] = text;
  process.ready_paths = {"/healthz"};
  const auto config = signer::parse_signer_config(text, "signer");
  if (!config) return process;
  process.ports.push_back({"signer.port", config->listen_host, config->port});
  // The health check has no TLS, and the signer accepts that only over loopback.
  if (const std::string host = net::reachable_host(config->listen_host); net::is_loopback_host(host))
    process.monitoring = net::to_text({host, config->port});
  return process;
}

}  // namespace hanse::deploy
