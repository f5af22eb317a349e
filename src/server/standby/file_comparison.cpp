// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/standby/file_comparison.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/facades.hpp"
#include "base/config_file.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "fabric/service/settings.hpp"
#include "keys/certificate_files.hpp"
#include "net/tls/tls.hpp"
#include "node/config/group_status.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/files.hpp"
#include "server/console/sign_in/settings.hpp"

namespace hanse::node {
namespace {

// Equals any fingerprint except the empty one, which means "missing".
constexpr const char* kOnlyPresent = AccessFile::kAnyDigest;
// Starts a fingerprint whose difference is only worth a warning.
constexpr char kHarmless = '~';
// The name of an entry in which a standby of release 0.4.0 says why it cannot load its files.
constexpr const char* kLoadError = "load error";
constexpr std::string_view kUnfitStandby = "the standby cannot take over safely: ";
constexpr std::string_view kGroupPrefix = "group ";
constexpr const char* kHowToCopy = "docs/operate/high-availability.md#change-configuration-or-certificates";

std::string digest_of_text(std::string_view text) { return to_hex(sha256(as_bytes(text))); }

// Returns the text of a file, or of all files below a directory except private keys.
std::string public_text_at(const std::filesystem::path& path) {
  std::error_code error;
  if (!std::filesystem::is_directory(path, error)) return read_text_file(path).value_or("");
  std::map<std::string, std::string> texts;
  for (std::filesystem::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error))
    if (std::string text = read_text_file(at->path()).value_or(""); !text.empty() && !text.contains("KEY-----"))
      texts[at->path().lexically_relative(path).string()] = std::move(text);
  std::string all;
  for (const auto& [name, text] : texts) all += fmt::format("{}\n{}\n", name, text);
  return all;
}

std::string content_fingerprint(const std::string& path) {
  const std::string text = path.empty() ? "" : public_text_at(path);
  return text.empty() ? "" : digest_of_text(text);
}

bool is_outside_process(const NodeConfig& config, const std::string& path) {
  const auto inside = std::filesystem::path(path).lexically_normal().lexically_relative(config.folder);
  return inside.empty() || *inside.begin() == "..";
}

// A file outside the process's directory may be specific to its machine.
std::string local_fingerprint(const NodeConfig& config, const std::string& path) {
  const std::string digest = content_fingerprint(path);
  return !digest.empty() && is_outside_process(config, path) ? kOnlyPresent : digest;
}

// A pair that shares no settings, such as one of `hanse deploy`, has a certificate for each process.
std::string certificate_fingerprint(const NodeConfig& config, const std::string& path) {
  std::string digest = local_fingerprint(config, path);
  if (digest.empty() || digest == kOnlyPresent) return digest;
  return config.failover.sync_config ? kHarmless + digest : kOnlyPresent;
}

// The order of the lists, and lists that have been superseded, make no difference.
std::string revocations_fingerprint(const std::string& bundle) {
  const std::string text = bundle.empty() ? "" : read_text_file(net::revocation_file(bundle)).value_or("");
  if (text.empty()) return "";
  std::vector<std::string> lines = split(x509::merge_revocation_lists(text, "").value_or(text), '\n');
  std::ranges::sort(lines);
  return digest_of_text(fmt::format("{}", fmt::join(lines, "")));
}

std::string policy_fingerprint(const std::string& path) {
  const auto files = path.empty() ? auth::PolicyFiles() : auth::read_policy_files(path).value_or(auth::PolicyFiles());
  return files.path.empty() ? "" : std::to_string(auth::fingerprint(files));
}

// The settings count as missing if a secret or CA that they name is.
std::string sign_in_fingerprint(const NodeConfig& config) {
  const std::string& path = config.console.sign_in_file;
  if (path.empty()) return "";
  bool is_complete = true;
  const auto read_named = [&](const std::string& named) {
    auto text = read_small_file(named);
    is_complete &= text.has_value();
    return text;
  };
  std::ignore = console::parse_sign_in_settings(read_small_file(path).value_or(""), path, read_named);
  return is_complete ? local_fingerprint(config, path) : "";
}

// Leaves out the paths and the listen address, which `hanse site sync` adapts.
std::string shared_fabric_keys(const std::string& folder) {
  constexpr std::array<std::string_view, 8> kOwnKeys{"msp",       "tls_cert", "tls_key", "tls_ca",
                                                     "client_ca", "admin_ca", "path",    "listen_host"};
  auto file = ConfigFile::load(fabric::settings_file_in(folder));
  if (!file) return "";
  std::vector<std::string> lines;
  for (const std::string& section : file->sections())
    for (const std::string& key : file->keys(section))
      if (std::ranges::count(kOwnKeys, key) == 0)
        lines.push_back(fmt::format("[{}] {} = {}", section, key, file->text_or(section, key, "")));
  std::ranges::sort(lines);
  return digest_of_text(fmt::format("{}", fmt::join(lines, "\n")));
}

// Returns the name and digest of each shared key that decides who may connect.
failover::Fingerprints admission_keys(const NodeConfig& config) {
  failover::Fingerprints found;
  for (const auto& [name, value] : shared_config_keys(config))
    if (has_trait(name, kAdmits)) found.emplace_back(name, digest_of_text(value.value_or("")));
  return found;
}

void add_admission_fingerprints(const NodeConfig& config, failover::Fingerprints& all) {
  for (const auto& [owner, bundle] : {std::pair("nodes", config.gateway.ca_file),
                                      {"RPC clients", config.rpc.ca_file},
                                      {"Web3 clients", config.rpc.web3_ca_file}}) {
    all.emplace_back(fmt::format("the {}' CA bundle", owner), content_fingerprint(bundle));
    all.emplace_back(fmt::format("the {}' revocation lists", owner), revocations_fingerprint(bundle));
  }
  all.emplace_back("the site's revocation list", revocations_fingerprint(config.site.link.ca_file));
  all.emplace_back("the access policy or its files", policy_fingerprint(config.rpc.access_policy_file));
  all.emplace_back("the console's sign-in settings or their files", sign_in_fingerprint(config));
  std::ranges::move(admission_keys(config), std::back_inserter(all));
}

void add_fabric_fingerprints(const NodeConfig& config, failover::Fingerprints& all) {
  all.emplace_back("fabric.ini", shared_fabric_keys(config.folder));
  const auto settings = fabric::has_settings(config.folder) ? fabric::load_settings(config.folder) : fabric::Settings();
  if (!settings) return;
  all.emplace_back("the orderer's admin CA bundle", content_fingerprint(settings->admin_ca_file));
  for (const auto& [name, role] : {std::pair("peer", settings->peer), std::pair("orderer", settings->orderer)}) {
    if (!role) continue;
    all.emplace_back(fmt::format("the {}'s MSP", name), local_fingerprint(config, role->msp_folder));
    all.emplace_back(fmt::format("the {}'s TLS certificate", name), local_fingerprint(config, role->tls_cert_file));
    if (!role->tls_ca_file.empty())
      all.emplace_back(fmt::format("the {}'s TLS CA bundle", name), content_fingerprint(role->tls_ca_file));
    all.emplace_back(fmt::format("the {}'s client CA bundle", name), content_fingerprint(role->client_ca_file));
  }
}

failover::Fingerprints takeover_fingerprints(const NodeConfig& config) {
  failover::Fingerprints all;
  for (const auto& [name, path] : {std::pair("the node's certificate", config.gateway.cert_file),
                                   {"the RPC certificate", config.rpc.cert_file},
                                   {"the Web3 certificate", config.rpc.web3_cert_file},
                                   {"the console's certificate", config.console.cert_file},
                                   {"the TiKV certificate", config.tikv.cert_file},
                                   {"the TiKV CA bundle", config.tikv.ca_file}})
    all.emplace_back(name, certificate_fingerprint(config, path));
  add_admission_fingerprints(config, all);
  all.emplace_back("encryption.ini", is_encrypted(config) ? kOnlyPresent : "");
  for (const GroupFolder& group : config.groups)
    if (group.status != GroupStatus::removed)
      all.emplace_back(fmt::format("{}{}", kGroupPrefix, group.id),
                       fmt::format("{} {}", name_of(group.status), content_fingerprint(group.genesis_file)));
  add_fabric_fingerprints(config, all);
  return all;
}

std::string bundle_digest(const std::string& path) {
  if (path.empty()) return "none";
  return x509::load_certificates(path) ? content_fingerprint(path) : "";
}

std::string lists_digest(const std::string& bundle) {
  const bool is_usable = !bundle.empty() && x509::load_revocation_lists(net::revocation_file(bundle));
  return is_usable ? revocations_fingerprint(bundle) : "";
}

std::string policy_digest(const NodeConfig& config, const auth::PolicyFiles& in_force) {
  const std::string& path = config.rpc.access_policy_file;
  const auto saved = path.empty() ? in_force : auth::read_policy_files(path).value_or(in_force);
  const bool would_load = saved != in_force && auth::parse_policy(saved, rpc::method_names()) &&
                          check_policy_keeps_revocations(path, config.folder);
  return std::to_string(auth::fingerprint(would_load ? saved : in_force));
}

// The role's own certificate admits nobody, so its renewal must not count.
std::string msp_trust_digest(const NodeConfig& config, const std::string& msp) {
  if (is_outside_process(config, msp)) return kOnlyPresent;
  if (content_fingerprint(msp + "/cacerts").empty()) return "";
  std::string digests;
  for (const char* part : {"cacerts", "intermediatecerts", "admincerts", "crls", "config.yaml"})
    digests += content_fingerprint(fmt::format("{}/{}", msp, part)) + '\n';
  return digest_of_text(digests);
}

void add_fabric_access_files(const NodeConfig& config, std::vector<AccessFile>& all) {
  if (!fabric::has_settings(config.folder)) return;
  const auto settings = fabric::load_settings(config.folder);
  if (!settings) return;
  all.push_back({"the orderer's admin CA bundle", bundle_digest(settings->admin_ca_file), Refusal::channels});
  for (const auto& [name, role] : {std::pair("peer", settings->peer), std::pair("orderer", settings->orderer)}) {
    if (!role) continue;
    all.push_back({fmt::format("the {}'s MSP", name), msp_trust_digest(config, role->msp_folder), Refusal::channels});
    all.push_back(
        {fmt::format("the {}'s client CA bundle", name), bundle_digest(role->client_ca_file), Refusal::channels});
  }
}

struct FileDifferences {
  std::vector<std::string> unsafe, harmless;
  std::string load_error;  // The standby's.
};

// A name that only one side lists is a difference only for a group. Another release may compare more files.
FileDifferences compare_fingerprints(const failover::Fingerprints& primary, const failover::Fingerprints& standby) {
  if (primary.empty() || standby.empty()) return {};
  std::map<std::string, std::array<std::optional<std::string>, 2>> both;
  for (const auto& [name, digest] : primary) both[name][0] = digest;
  for (const auto& [name, digest] : standby) both[name][1] = digest;
  FileDifferences found;
  found.load_error = printable(both[kLoadError][1].value_or("").substr(0, 1'000));
  both.erase(kLoadError);
  for (const auto& [name, digests] : both) {
    if ((!digests[0] || !digests[1]) && !name.starts_with(kGroupPrefix)) continue;
    const std::string first = digests[0].value_or(""), second = digests[1].value_or("");
    if (first == second) continue;
    const std::string shown = printable(name.substr(0, 100));
    if (first.empty() || second.empty())
      found.unsafe.push_back(fmt::format("{} (missing on the {})", shown, first.empty() ? "primary" : "standby"));
    else if (first != kOnlyPresent && second != kOnlyPresent)
      (first.starts_with(kHarmless) ? found.harmless : found.unsafe).push_back(shown);
  }
  return found;
}

std::vector<port::Problem> describe_differences(const FileDifferences& differences) {
  std::vector<port::Problem> found;
  const auto add = [&](port::Severity severity, std::string text, std::string_view on_other_machine) {
    found.push_back({port::ProblemKind::failover, severity, std::move(text),
                     fmt::format("if the node's directory has the newer files and the standby is local, run `hanse "
                                 "site sync`; otherwise {}; see {}",
                                 on_other_machine, kHowToCopy)});
  };
  if (!differences.load_error.empty())
    add(port::Severity::error, std::string(kUnfitStandby) + differences.load_error,
        "correct that file on the standby's machine");
  if (!differences.unsafe.empty())
    add(port::Severity::error,
        fmt::format("{}these differ from the primary's: {}", kUnfitStandby, some_of(differences.unsafe)),
        "copy the newer version to the other process, and send that process SIGHUP");
  if (!differences.harmless.empty())
    add(port::Severity::warning,
        "the standby would take over with other certificates than the primary's: " + some_of(differences.harmless),
        "copy the certificates and their keys to the other machine");
  return found;
}

}  // namespace

std::vector<AccessFile> read_access_files(const NodeConfig& config, const auth::PolicyFiles& in_force) {
  std::vector<AccessFile> all;
  const auto add = [&](std::string name, std::string digest, Refusal refusal, const std::string& path) {
    const bool is_exchanged = config.failover.sync_config && (path.empty() || !is_outside_process(config, path));
    all.push_back({std::move(name), std::move(digest), refusal, is_exchanged});
  };
  for (const auto& [owner, bundle, refusal] : {std::tuple("nodes", config.gateway.ca_file, Refusal::peers),
                                               {"RPC clients", config.rpc.ca_file, Refusal::clients},
                                               {"Web3 clients", config.rpc.web3_ca_file, Refusal::clients}}) {
    add(fmt::format("the {}' CA bundle", owner), bundle_digest(bundle), refusal, bundle);
    add(fmt::format("the {}' revocation lists", owner), lists_digest(bundle), refusal, bundle);
  }
  const std::string& site_bundle = config.site.link.ca_file;
  add("the site's revocation list", lists_digest(site_bundle), Refusal::peers, site_bundle);
  add("the access policy or its files", policy_digest(config, in_force), Refusal::clients,
      config.rpc.access_policy_file);
  for (const auto& [name, digest] : admission_keys(config))
    add(name, digest, name.starts_with("[p2p]") ? Refusal::peers : Refusal::clients, "");
  all.push_back({"the console's sign-in settings",
                 config.console.sign_in_file.empty() ? kOnlyPresent : sign_in_fingerprint(config),
                 Refusal::console_users});
  add_fabric_access_files(config, all);
  return all;
}

void FileComparison::update(TimeMs now_ms, bool is_primary, bool is_linked) {
  if (const auto config = load_node_config(folder_)) own_ = takeover_fingerprints(*config);
  FileDifferences differences;
  if (is_linked) differences = is_primary ? compare_fingerprints(own_, other_) : compare_fingerprints(other_, own_);
  auto found = describe_differences(differences);
  if (found.empty() || equal_at_ms_ == 0) equal_at_ms_ = now_ms;
  if (now_ms - equal_at_ms_ < kGraceMs) found.clear();
  const std::lock_guard lock(mutex_);
  problems_ = std::move(found);
}

std::string FileComparison::unsafe_differences() const { return some_of(compare_fingerprints(other_, own_).unsafe); }

std::vector<port::Problem> FileComparison::problems() const {
  const std::lock_guard lock(mutex_);
  return problems_;
}

}  // namespace hanse::node
