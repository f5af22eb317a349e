// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/file_comparison.hpp"

#include <filesystem>
#include <map>

#include "access/auth/policy/policy_file.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/name_list.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"
#include "fabric/service/settings.hpp"
#include "node/folder/encrypted_node.hpp"
#include "node/folder/group_status.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

constexpr const char* kOnlyPresent = "*";  // Equals any fingerprint except the empty one, which means "missing".
constexpr std::string_view kGroupPrefix = "group ";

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

std::string fingerprint_of(const NodeConfig& config, const std::string& path, std::string text = {}) {
  if (text.empty() && !path.empty()) text = public_text_at(path);
  if (text.empty()) return "";
  const auto inside = std::filesystem::path(path).lexically_normal().lexically_relative(config.folder);
  return inside.empty() || *inside.begin() == ".." ? kOnlyPresent : digest_of_text(text);
}

// Leaves out the paths and the listen address, which `hanse site sync` adapts.
std::string shared_fabric_keys(const std::string& folder) {
  constexpr std::array<std::string_view, 7> kOwnKeys{"msp",      "tls_cert", "tls_key",    "client_ca",
                                                     "admin_ca", "path",     "listen_host"};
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

failover::Fingerprints takeover_fingerprints(const NodeConfig& config) {
  failover::Fingerprints all;
  const auto add = [&](std::string name, const std::string& path) {
    all.emplace_back(std::move(name), fingerprint_of(config, path));
  };
  add("the node's certificate", config.gateway.cert_file);
  add("the CA bundle", config.gateway.ca_file);
  add("the RPC certificate", config.rpc.cert_file);
  add("the RPC clients' CA bundle", config.rpc.ca_file);
  add("the Web3 certificate", config.rpc.web3_cert_file);
  add("the Web3 clients' CA bundle", config.rpc.web3_ca_file);
  add("the console's certificate", config.console.cert_file);
  add("the console's sign-in settings", config.console.sign_in_file);
  add("the TiKV certificate", config.tikv.cert_file);
  add("the TiKV CA bundle", config.tikv.ca_file);
  const std::string& policy = config.rpc.access_policy_file;
  const auto files =
      policy.empty() ? auth::PolicyFiles() : auth::read_policy_files(policy).value_or(auth::PolicyFiles());
  all.emplace_back("the access policy or its files",
                   files.path.empty() ? "" : fingerprint_of(config, policy, std::to_string(auth::fingerprint(files))));
  all.emplace_back("encryption.ini", is_encrypted(config) ? kOnlyPresent : "");
  for (const GroupFolder& group : config.groups)
    if (group.status != GroupStatus::removed)
      all.emplace_back(fmt::format("{}{}", kGroupPrefix, group.id),
                       fmt::format("{} {}", name_of(group.status), digest_of_text(public_text_at(group.genesis_file))));
  all.emplace_back("fabric.ini", shared_fabric_keys(config.folder));
  const auto settings = fabric::has_settings(config.folder) ? fabric::load_settings(config.folder) : fabric::Settings();
  if (!settings) return all;
  add("the orderer's admin CA bundle", settings->admin_ca_file);
  for (const auto& [name, role] : {std::pair("peer", settings->peer), std::pair("orderer", settings->orderer)}) {
    if (!role) continue;
    add(fmt::format("the {}'s MSP", name), role->msp_folder);
    add(fmt::format("the {}'s TLS certificate", name), role->tls_cert_file);
    add(fmt::format("the {}'s client CA bundle", name), role->client_ca_file);
  }
  return all;
}

// A name that only one side lists is a difference only for a group. Another release may compare more files.
std::vector<std::string> differing_files(const failover::Fingerprints& own, const failover::Fingerprints& other) {
  std::map<std::string, std::array<std::optional<std::string>, 2>> both;
  for (const auto& [name, digest] : own) both[name][0] = digest;
  for (const auto& [name, digest] : other) both[name][1] = digest;
  std::vector<std::string> names;
  for (const auto& [name, digests] : both) {
    const auto& [mine, theirs] = digests;
    if (mine == theirs || ((!mine || !theirs) && !name.starts_with(kGroupPrefix))) continue;
    const bool are_present = !mine.value_or("").empty() && !theirs.value_or("").empty();
    if (!are_present || (mine != kOnlyPresent && theirs != kOnlyPresent))
      names.push_back(printable(name.substr(0, 100)));
  }
  return names;
}

}  // namespace

void FileComparison::update(TimeMs now_ms) {
  if (const auto config = load_node_config(folder_)) own_ = takeover_fingerprints(*config);
  auto names = own_.empty() || other_.empty() ? std::vector<std::string>() : differing_files(own_, other_);
  if (names.empty() || equal_at_ms_ == 0) equal_at_ms_ = now_ms;
  if (now_ms - equal_at_ms_ < kGraceMs) names.clear();
  const std::lock_guard lock(mutex_);
  differing_ = std::move(names);
}

std::vector<port::Problem> FileComparison::problems() const {
  const std::lock_guard lock(mutex_);
  if (differing_.empty()) return {};
  return {{port::ProblemKind::failover, port::Severity::warning,
           "the standby cannot take over with the primary's files, because these differ: " + some_of(differing_),
           "run `hanse site sync` for a local standby, or copy the files and their keys to the other machine; see "
           "docs/operate/high-availability.md#change-configuration-or-certificates"}};
}

}  // namespace hanse::node
