// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/settings/shared_settings.hpp"

#include <algorithm>
#include <set>

#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/access_config.hpp"
#include "access/rpc/facades.hpp"
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/certificate_files.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;
using failover::SettingValue;

constexpr std::string_view kPolicyFilePrefix = "policy file ";
constexpr const char* kNodeCertificate = "[p2p] certificate";
constexpr std::string_view kSameFilePrefix = "same file as ";  // The value of a key that names an earlier key's file.

struct SharedFile {
  std::string section, key;
  std::string path;          // Empty if the key is not set.
  std::string default_path;  // Used if the other process sets the key and this one has no file for it.

  std::string name() const { return fmt::format("[{}] {}", section, key); }
  bool is_policy() const { return key == "access_policy"; }
};

std::vector<SharedFile> shared_files_of(const NodeConfig& config) {
  return {{"p2p", "ca", config.gateway.ca_file, "conf/ca.crt"},
          {"rpc", "ca", config.rpc.ca_file, "conf/clients-ca.crt"},
          {"rpc", "web3_ca", config.rpc.web3_ca_file, "conf/web3-clients-ca.crt"},
          {"rpc", "access_policy", config.rpc.access_policy_file, "conf/access.ini"}};
}

fs::path resolve_links(const std::string& path) {
  std::error_code ignored;
  return fs::weakly_canonical(path, ignored);
}

bool is_inside_directory(const NodeConfig& config, const std::string& path) {
  const fs::path inside = resolve_links(path).lexically_relative(resolve_links(config.folder));
  return !inside.empty() && *inside.begin() != "..";
}

// Returns the first shared file that is stored at `path`, or null.
const SharedFile* find_shared_file(const std::vector<SharedFile>& files, const std::string& path) {
  const auto found = std::ranges::find_if(files, [&](const SharedFile& file) {
    return !file.path.empty() && resolve_links(file.path) == resolve_links(path);
  });
  return found == files.end() ? nullptr : &*found;
}

// In a JSON Web Key, "d" is a private key and "k" is a symmetric one.
bool contains_secret_key(std::string_view text) {
  return text.contains("PRIVATE KEY-----") || encryption::is_encrypted_pem(text) ||
         (text.contains("\"kty\"") && (text.contains("\"d\"") || text.contains("\"k\"")));
}

bool has_public_keys(std::string_view text) {
  return text.contains("CERTIFICATE-----") || text.contains("PUBLIC KEY-----") || text.contains("\"keys\"");
}

// Returns the file's bytes, or nothing if it must not be shared.
std::optional<std::string> read_shareable(const NodeConfig& config, const std::string& path) {
  if (!is_inside_directory(config, path)) return std::nullopt;
  auto saved = read_small_file(path);
  const auto text = saved ? decode_text(*saved, path) : saved;
  if (!text || text->empty() || contains_secret_key(*text)) return std::nullopt;
  return std::move(*saved);
}

// Returns true if config.ini names the file as a CA bundle, a certificate or the policy.
bool is_named_by_config(const NodeConfig& config, const std::string& path) {
  const EtcdCredentials& etcd = config.failover.etcd_credentials;
  for (const std::string& own : {config.gateway.cert_file, config.rpc.cert_file, config.rpc.web3_cert_file,
                                 config.console.cert_file, config.site.link.ca_file, config.site.link.cert_file,
                                 config.tikv.ca_file, config.tikv.cert_file, etcd.ca_file, etcd.cert_file})
    if (!own.empty() && resolve_links(own) == resolve_links(path)) return true;
  return find_shared_file(shared_files_of(config), path) != nullptr;
}

std::string policy_file_path(const NodeConfig& config, std::string_view file_name) {
  return fs::path(config.rpc.access_policy_file).replace_filename(file_name);
}

void add_policy_files(const NodeConfig& config, const std::string& policy, SettingValues& values) {
  auto file = ConfigFile::parse(policy, "");
  if (!file) return;
  for (const std::string& section : file->sections())
    for (const char* key : {"keys_file", "ca"}) {
      const std::string file_name = file->text_or(section, key, "");
      if (file_name.empty() || file_name.contains('/')) continue;
      const std::string path = policy_file_path(config, file_name);
      auto text = is_named_by_config(config, path) ? std::nullopt : read_shareable(config, path);
      if (text && has_public_keys(*text)) values[std::string(kPolicyFilePrefix) + file_name] = std::move(text);
    }
}

// A port loads the crl.pem beside its bundle, and rejects it unless each list is signed by a CA of one of two bundles.
struct TrustingPort {
  std::string bundle, other_bundle;
};

std::map<std::string, std::vector<TrustingPort>> ports_by_list_file(const NodeConfig& config) {
  const std::string nodes = config.gateway.ca_file, clients = served_rpc(config).ca_file;
  std::map<std::string, std::vector<TrustingPort>> ports;
  for (const TrustingPort& port : {TrustingPort{nodes, clients},
                                   {clients, nodes},
                                   {config.rpc.web3_ca_file, nodes},
                                   {config.site.link.ca_file, config.site.link.ca_file}})
    if (!port.bundle.empty()) ports[net::revocation_file(port.bundle)].push_back(port);
  return ports;
}

// Reads a PEM file as it will be after the writes. A missing file is empty.
Result<std::string> read_planned_pem(const std::string& path, const PlannedWrites& writes = {}) {
  for (const PlannedWrite& write : writes)
    if (resolve_links(write.path) == resolve_links(path)) return decode_text(write.text, path);
  return entry_exists(path) ? read_pem_file(path) : Result<std::string>("");
}

Result<std::string> keep_loadable_lists(std::string lists, const std::vector<TrustingPort>& ports,
                                        const PlannedWrites& writes = {}) {
  for (const TrustingPort& port : ports) {
    std::string authorities = TRY(read_planned_pem(port.bundle, writes)) + '\n';
    authorities += TRY(read_planned_pem(port.other_bundle, writes));
    lists = TRY(x509::keep_lists_of(authorities, lists));
  }
  return lists;
}

// Returns the lists that no other list of the text supersedes, each in canonical form.
Result<std::set<std::string>> current_lists_in(std::string_view lists) {
  const std::string canonical = TRY(x509::merge_revocation_lists(lists, ""));
  std::set<std::string> each;
  for (std::size_t begin = 0; begin < canonical.size();) {
    const std::size_t end = std::min(canonical.find("-----BEGIN ", begin + 1), canonical.size());
    each.insert(canonical.substr(begin, end - begin));
    begin = end;
  }
  return each;
}

// Lists of CAs that are no longer trusted are dropped first, because a port would reject the whole file.
Result<void> plan_list_pruning(const NodeConfig& next, PlannedWrites& writes) {
  for (const auto& [path, ports] : ports_by_list_file(next)) {
    const std::string present = TRY(read_planned_pem(path));
    std::string kept = TRY(keep_loadable_lists(present, ports, writes));
    if (TRY(current_lists_in(kept)) != TRY(current_lists_in(present)))
      writes.insert(writes.begin(), PlannedWrite{path, std::move(kept), kPublicMode});
  }
  return {};
}

Result<void> check_bundle(const NodeConfig& config, const SharedFile& file, const std::string& text) {
  const auto authorities = TRY(x509::parse_certificates(text));
  for (const x509::Certificate& of_site : TRY(x509::load_certificates(config.site.link.ca_file)))
    if (std::ranges::count(authorities, of_site.fingerprint, &x509::Certificate::fingerprint) > 0)
      return fail(Code::bad_certificate, "it contains the site's own CA");
  // An unavailable key service must not hold up the removal of a CA.
  auto key = read_open_key_file(config.gateway.key_file);
  if (file.section != "p2p" || !key) return {};
  net::TlsFiles files{.authorities = {file.path, text},
                      .certificate = {config.gateway.cert_file},
                      .key = {config.gateway.key_file, std::move(*key)}};
  files.certificate.text = TRY(read_pem_file(config.gateway.cert_file));
  const auto tls = TRY(net::TlsContext::from(std::move(files), net::TlsPeers::nodes));
  if (tls->is_own_authority_known()) return {};
  return fail(Code::bad_certificate, "none of its CAs issued {}; copy the node's current certificate and key there",
              config.gateway.cert_file);
}

// A renewal keeps the key. The certificate must be usable here, or it would take this process off the network.
Result<void> plan_node_certificate(const NodeConfig& config, const std::string& saved, PlannedWrites& writes) {
  const gateway::GatewayConfig& p2p = config.gateway;
  net::TlsFiles files{.authorities = {p2p.ca_file}, .certificate = {p2p.cert_file}, .key = {p2p.key_file}};
  files.authorities.text = TRY(read_pem_file(p2p.ca_file));
  files.certificate.text = TRY(decode_text(saved, p2p.cert_file));
  files.key.text = TRY(read_open_key_file(p2p.key_file));
  if (!x509::certifies_key(files.certificate.text, files.key.text))
    return fail(Code::bad_certificate, "it is for another key than {}; copy both files", p2p.key_file);
  const auto tls = TRY(net::TlsContext::from(std::move(files), net::TlsPeers::nodes));
  if (!tls->is_own_authority_known()) return fail(Code::bad_certificate, "no CA in {} has issued it", p2p.ca_file);
  writes.push_back({p2p.cert_file, saved, kPublicMode});
  return {};
}

Result<void> check_client_ports(const NodeConfig& config) {
  return rpc::check_clients_secured(config.rpc, !config.rpc.access_policy_file.empty(),
                                    !config.rpc.web3_cert_file.empty());
}

// Appends the write of config.ini, and returns the resulting configuration.
Result<NodeConfig> plan_config_edit(const NodeConfig& config, const ConfigEdit& edit, PlannedWrites& writes) {
  if (edit.value && printable(*edit.value) != *edit.value) return fail(Code::bad_config, "it has control characters");
  const std::string path = fs::path(config.folder) / "config.ini";
  const std::string saved = TRY(read_small_file(path));
  std::string text = TRY(edit_config(saved, path, {edit}));
  auto next = TRY(parse_node_config(text, config.folder));
  if (check_client_ports(config)) TRY(check_client_ports(next));
  if (next.gateway.protocols != config.gateway.protocols) TRY(gateway::read_tls(served_gateway(next)));
  if (next.rpc.protocols != config.rpc.protocols) {
    rpc::RpcConfig clients = served_rpc(next);
    clients.native_port = 0;  // The RPC services have this port even if the node does not.
    TRY(rpc::read_tls(clients));
  }
  writes.push_back({path, std::move(text), kPublicMode});
  return next;
}

// Plans the text of a shared file, and returns the path that its key must have.
Result<std::string> plan_file_text(const NodeConfig& config, const SharedFile& file, const std::string& saved,
                                   PlannedWrites& writes) {
  const std::vector<SharedFile> files = shared_files_of(config);
  for (const SharedFile& other : files) {
    if (other.name() == file.name()) break;
    if (!file.is_policy() && saved == std::string(kSameFilePrefix) + other.name()) return other.path;
  }
  const SharedFile* const owner = file.path.empty() ? nullptr : find_shared_file(files, file.path);
  const bool has_own_file = owner && owner->name() == file.name();
  std::string path = has_own_file ? file.path : (fs::path(config.folder) / file.default_path).string();
  if (!has_own_file && is_named_by_config(config, path))
    return fail(Code::refused, "{} is in use for another purpose", path);
  std::string text = TRY(decode_text(saved, path));
  if (file.is_policy()) {
    const auto policy = TRY(auth::read_policy_files(path, std::move(text)));
    const auth::Policy parsed = TRY(auth::parse_policy(policy, rpc::method_names()));
    TRY(check_keeps_revocations(parsed, "it", TRY(read_revocations(config.folder))));
  } else {
    TRY(check_bundle(config, file, text));
  }
  writes.push_back({path, saved, file.is_policy() ? kSecretMode : kPublicMode, !has_own_file});
  return path;
}

Result<void> plan_shared_file(const NodeConfig& config, const SharedFile& file, const SettingValue& value,
                              PlannedWrites& writes) {
  const std::string path = value ? TRY(plan_file_text(config, file, *value, writes)) : std::string();
  NodeConfig next = config;
  if (path != file.path) {
    ConfigEdit edit{file.section, file.key, std::nullopt};
    if (!path.empty()) edit.value = fs::path(path).lexically_proximate(config.folder).string();
    next = TRY(plan_config_edit(config, edit, writes));
  }
  return file.is_policy() ? Result<void>() : plan_list_pruning(next, writes);
}

Result<void> plan_policy_file(const NodeConfig& config, std::string_view file_name, const std::string& saved,
                              PlannedWrites& writes) {
  if (!has_public_keys(saved)) return fail(Code::bad_config, "it contains no certificate or public key");
  auto policy = TRY(auth::read_policy_files(config.rpc.access_policy_file));
  for (auto& [name, text] : policy.named_files)
    if (name == file_name) text = TRY(decode_text(saved, name));
  TRY(auth::parse_policy(policy, rpc::method_names()));
  writes.push_back({policy_file_path(config, file_name), saved, kPublicMode});
  return {};
}

Result<void> plan_shared_key(const NodeConfig& config, const std::string& name, const SettingValue& value,
                             PlannedWrites& writes) {
  const std::size_t bracket = name.find("] ");
  const auto next =
      TRY(plan_config_edit(config, {name.substr(1, bracket - 1), name.substr(bracket + 2), value}, writes));
  if (shared_config_keys(next).at(name) == value) return {};
  return fail(Code::bad_config, "this release reads the value differently; run the same release in both processes");
}

Result<PlannedWrites> require_inside_directory(const NodeConfig& config, PlannedWrites writes) {
  for (PlannedWrite& write : writes) {
    if (!is_inside_directory(config, write.path))
      return fail(Code::refused, "{} is outside this process's directory", write.path);
    write.path = resolve_links(write.path);
  }
  return writes;
}

// Such lists are skipped, because the process could not start with them and a failed removal could not be undone.
Result<bool> revokes_site_certificate(const NodeConfig& config, const std::string& lists) {
  const auto own = TRY(x509::load_certificate(config.site.link.cert_file));
  const auto parsed = TRY(x509::parse_revocation_lists(lists));
  return std::ranges::any_of(parsed, [&](const x509::RevocationList& list) { return x509::revokes(list, own); });
}

// Returns the new text of a crl.pem, or nothing if the offer adds nothing to it.
Result<std::optional<std::string>> merge_list_file(const std::string& path, const std::vector<TrustingPort>& ports,
                                                   const std::vector<std::string>& offered) {
  if (std::ranges::count(offered, read_small_file(path).value_or("")) > 0) return std::nullopt;
  std::string authorities;
  for (const TrustingPort& port : ports) authorities += TRY(read_planned_pem(port.bundle)) + '\n';
  const std::string present = TRY(read_planned_pem(path));
  std::string merged = present;
  for (const std::string& saved : offered) {
    const std::string lists = TRY(decode_text(saved, "crl.pem"));
    const std::string signed_lists = TRY(x509::keep_lists_of(authorities, lists));
    const std::string added = TRY(keep_loadable_lists(signed_lists, ports));
    merged = TRY(x509::merge_revocation_lists(merged, added));
  }
  const auto current = TRY(current_lists_in(merged));
  if (current == TRY(current_lists_in(present))) return std::nullopt;
  // `hanse site status` compares the two files byte by byte.
  for (const std::string& saved : offered)
    if (current_lists_in(saved) == current) return saved;
  return merged;
}

}  // namespace

SettingValues read_shared_files(const NodeConfig& config) {
  const std::vector<SharedFile> files = shared_files_of(config);
  SettingValues values;
  for (const SharedFile& file : files) {
    if (file.path.empty()) {
      values[file.name()] = std::nullopt;
    } else if (const SharedFile* const owner = find_shared_file(files, file.path); owner != &file) {
      values[file.name()] = std::string(kSameFilePrefix) + owner->name();
    } else if (auto text = read_shareable(config, file.path)) {
      if (file.is_policy()) add_policy_files(config, *text, values);
      values[file.name()] = std::move(text);
    }
  }
  if (auto text = read_shareable(config, config.gateway.cert_file);
      text && x509::load_certificate(config.gateway.cert_file))
    values[kNodeCertificate] = std::move(text);
  return values;
}

std::vector<std::string> read_shared_revocation_lists(const NodeConfig& config) {
  std::vector<std::string> texts;
  for (const auto& entry : ports_by_list_file(config))
    if (auto text = read_shareable(config, entry.first)) texts.push_back(std::move(*text));
  return texts;
}

Result<PlannedWrites> plan_shared_setting(const NodeConfig& config, const std::string& name,
                                          const SettingValue& value) {
  if (value && (value->size() > kSmallFileSizeMax || contains_secret_key(*value)))
    return fail(Code::refused, "it is too large or contains a private key");
  const std::vector<SharedFile> files = shared_files_of(config);
  PlannedWrites writes;
  if (const auto file = std::ranges::find(files, name, &SharedFile::name); file != files.end())
    TRY(plan_shared_file(config, *file, value, writes));
  else if (name == kNodeCertificate) TRY(plan_node_certificate(config, value.value_or(""), writes));
  else if (name.starts_with(kPolicyFilePrefix))
    TRY(plan_policy_file(config, name.substr(kPolicyFilePrefix.size()), value.value_or(""), writes));
  else TRY(plan_shared_key(config, name, value, writes));
  return require_inside_directory(config, std::move(writes));
}

Result<PlannedWrites> plan_revocation_merge(const NodeConfig& config, const std::vector<std::string>& offered) {
  PlannedWrites writes;
  for (const auto& [path, ports] : ports_by_list_file(config)) {
    if (!is_inside_directory(config, path)) continue;
    auto merged = TRY(merge_list_file(path, ports, offered));
    if (!merged) continue;
    if (path == net::revocation_file(config.site.link.ca_file))
      if (TRY(revokes_site_certificate(config, *merged))) continue;
    writes.push_back({path, std::move(*merged), kPublicMode});
  }
  return require_inside_directory(config, std::move(writes));
}

}  // namespace hanse::node
