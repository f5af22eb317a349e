// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/protection_keys.hpp"

#include <algorithm>

#include "keys/device/device_reference.hpp"

namespace hanse::deploy {
namespace {

using encryption::KeyService;

constexpr std::array<std::pair<const char*, std::string KeyService::*>, 5> kKeyServiceKeys{
    {{"encrypt_password_file", &KeyService::password_file},
     {"encrypt_vault", &KeyService::vault_url},
     {"vault_token_file", &KeyService::vault_token_file},
     {"vault_ca", &KeyService::vault_ca},
     {"encrypt_pkcs11", &KeyService::pkcs11}}};

// The agent could use a hidden path, and would so encrypt a node that can then no longer start.
void check_host_path(Section& section, std::string_view key, const std::string& path, const Host& host) {
  if (path.empty()) return;
  if (!path.starts_with('/') || !is_plain_path(path))
    section.reject(key, "must name an absolute path on the host, of letters, digits, dots, dashes and underscores");
  if (host.uses_sudo && is_hidden_by_sandbox(path))
    section.reject(key, "must not name a path in /home, /root, /tmp or /var/tmp, which the unit's sandbox hides");
}

EncryptionSpec read_encryption(Section& section, const Host& host, const admin::ChainPlan& chain) {
  EncryptionSpec spec;
  for (const auto& [key, member] : kKeyServiceKeys) spec.service.*member = section.text(key);
  const KeyService& service = spec.service;
  const bool has_sm = std::ranges::count(chain.groups, Suite::sm, &admin::GroupPlan::suite) > 0;
  const auto cipher = encryption::cipher_named(section.text("cipher", has_sm ? "sm4-gcm" : "aes-256-gcm"));
  if (service == KeyService() && section.text("cipher").empty()) return spec;
  if (!cipher) section.reject("cipher", "must be aes-256-gcm or sm4-gcm");
  spec.cipher = encryption::name_of(cipher.value_or(encryption::Cipher::aes));
  check_host_path(section, "encrypt_password_file", service.password_file, host);
  check_host_path(section, "vault_token_file", service.vault_token_file, host);
  check_host_path(section, "vault_ca", service.vault_ca, host);
  if (service.vault_url.find_first_of("@?") != std::string::npos)
    section.reject("encrypt_vault", "must not contain credentials; set vault_token_file");
  if (!service.pkcs11.empty()) {
    const auto uri = parse_pkcs11_uri(service.pkcs11);
    if (uri) check_host_path(section, "encrypt_pkcs11", uri->pin_file, host);
    else section.reject("encrypt_pkcs11", "is invalid: " + uri.error().text);
  }
  if (const auto valid = encryption::check_service(service); !valid)
    section.reject("", "cannot be encrypted: " + valid.error().text);
  return spec;
}

void read_key_uri(Section& section, Suite suite, const Host& host, const admin::ChainPlan& chain, Process& node) {
  const char* const key = suite == Suite::sm ? "sm_key_uri" : "key_uri";
  const std::string text = section.text(key);
  if (text.empty()) return;
  const auto reference = parse_key_uri(text);
  if (!reference) {
    section.reject(key, "is invalid: " + reference.error().text);
    return;
  }
  if (reference->suite != suite)
    section.reject(key, suite == Suite::sm ? "must be an sdf: URI" : "must be a pkcs11: URI");
  if (std::ranges::count(chain.groups, suite, &admin::GroupPlan::suite) == 0)
    section.reject(key, "has no effect, because no group uses its suite");
  if (chain.consensus.kind == ConsensusKind::rpbft)
    section.reject(key, "cannot be used with rpbft, because a device cannot compute a VRF");
  check_host_path(section, key, reference->uri.pin_file, host);
  node.key_uris[suite] = reference->uri_text();
}

void read_writable_directories(Section& section, const Host& host, Process& node) {
  for (std::string path : section.list("writable_directories")) {
    if (path.ends_with('/')) path.pop_back();
    check_host_path(section, "writable_directories", path, host);
    node.writable_directories.push_back(std::move(path));
  }
}

// The unit makes everything outside the node's directory read-only, so the setting alone would have no effect.
void allow_directory(const std::string& section, Section& own, Section& settings, const Host& host, Process& node) {
  const std::string key = section + ".directory";
  auto config = ConfigFile::parse(node.files[kConfigFile], kConfigFile);
  std::string path = config ? config->text_or(section, "directory", "") : "";
  if (path.ends_with('/')) path.pop_back();
  if (path.empty() || (!path.starts_with('/') && is_plain_path(path))) return;
  check_host_path(own.text(key).empty() ? settings : own, key, path, host);
  node.writable_directories.push_back(std::move(path));
}

}  // namespace

void read_protection(Section own, Section settings, const Deployment& deployment, Process& node) {
  const Host* host = deployment.find_host(node.host);
  if (host == nullptr) return;
  const EncryptionSpec shared = read_encryption(settings, *host, deployment.chain);
  node.encryption = read_encryption(own, *host, deployment.chain);
  if (!node.encryption.is_set()) node.encryption = shared;
  for (const Suite suite : {Suite::standard, Suite::sm}) read_key_uri(own, suite, *host, deployment.chain, node);
  read_writable_directories(settings, *host, node);
  read_writable_directories(own, *host, node);
  for (const char* section : {"backup", "archive"}) allow_directory(section, own, settings, *host, node);
}

}  // namespace hanse::deploy
