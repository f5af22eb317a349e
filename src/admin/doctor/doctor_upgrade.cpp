// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_upgrade.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "access/auth/policy/decision.hpp"
#include "access/sdk/client.hpp"
#include "admin/layout/site_folder.hpp"
#include "admin/process/node_client.hpp"
#include "base/config_file.hpp"
#include "node/config/backup_settings.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "protocol/transactions/identity.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr int kQueryTimeoutMs = 1'500;
constexpr std::int32_t kRpcSettingIsUnset = 3008;  // FISCO BCOS's LedgerError

// The schedule creates its directory only directly inside the process's own, which cannot be on an unmounted volume.
bool can_back_up_to(const fs::path& directory, const std::string& process_folder) {
  std::error_code ignored;
  return fs::is_directory(directory, ignored) || fs::equivalent(directory.parent_path(), process_folder, ignored);
}

auth::Decision decide_read(const auth::RolePtr& role, std::string_view method) {
  const auth::Access read(auth::MethodClass::read, auth::Confined::allowed);
  return auth::decide({.name = "", .role = role}, {.method = method, .access = read});
}

}  // namespace

void look_at_backup_directories(const std::string& folder, Findings& out) {
  if (std::ranges::count(out, std::string("backup"), &Finding::subject) > 0) return;
  std::set<std::string> missing;
  const Processes processes = processes_in(folder).value_or(Processes());
  for (const LocalProcess& process : processes) {
    if (!is_node(process.role)) continue;
    // Other checks report a config.ini that is unreadable or invalid.
    const std::string text = read_text_file(process.folder + "/config.ini").value_or("");
    const auto settings = node::parse_backup_settings(text, process.folder);
    if (settings && !settings->directory.empty() && !can_back_up_to(settings->directory, process.folder))
      missing.insert(settings->directory);
  }
  for (const std::string& directory : missing)
    out.push_back({.stops = false,
                   .subject = "backup",
                   .text = fmt::format("scheduled backups will fail, because {} is not a directory", directory),
                   .fix = "create the directory, or mount its volume",
                   .is_advisory = true});
}

void look_at_local_roles(const std::string& folder, Findings& out) {
  const auto config = node::load_node_config(folder);
  if (!config) return;
  const auto report = [&](const std::string& path, const char* section, const char* key, std::string_view effect,
                          std::string_view fix) {
    auto file = ConfigFile::load(path);
    const std::string role = file ? file->text_or(section, key, "") : "";
    if (role.empty() || role == "none") return;
    out.push_back(
        {.stops = false,
         .subject = "clients",
         .text = fmt::format("[{}] {} = {} in {} has no effect in this release: {}", section, key, role, path, effect),
         .fix = fmt::format("{}; delete the line once no process can return to 0.4.0", fix),
         .is_advisory = true});
  };
  if (const std::string& policy = config->rpc.access_policy_file; !policy.empty())
    report(policy, "access", "local", "programs on this machine need a credential",
           "run commands as the node's user, and give other programs a key with `hanse client add DIR NAME`");
  if (config->console.enabled)
    report(folder + "/config.ini", "console", "local_role", "the console requires a login",
           "create a user with `hanse console DIR save-user name=NAME role=admin password=-`");
}

void look_at_denied_calls(const auth::Policy& policy, Findings& out) {
  for (const auto& [name, role] : policy.roles) {
    if (decide_read(role, "call") != auth::Decision::method_denied) continue;
    if (!auth::is_allowed(decide_read(role, "callAtBlock"))) continue;
    out.push_back({.stops = false,
                   .subject = "clients",
                   .text = fmt::format("the role {} is denied `call`, but can call contracts with `callAtBlock`", name),
                   .fix = "add callAtBlock to the role's `denied_methods`, then run: hanse client reload DIR",
                   .is_advisory = true});
  }
}

std::optional<bool> query_identity_feature(const node::NodeConfig& config, const std::string& group_id) {
  const auto url = native_url(config);
  if (!url || !answers(*url, group_id)) return std::nullopt;
  sdk::JsonRpcClient rpc(*url, kQueryTimeoutMs);
  const auto setting = rpc.call("getSystemConfigByKey", fmt::format(R"(["{}","","{}"])", group_id, kIdentityV2Key));
  if (setting) return true;  // The flag has no value other than 1.
  if (setting.error().rpc_code == kRpcSettingIsUnset) return false;
  return std::nullopt;
}

std::vector<std::string> find_unprotected_groups(const node::NodeConfig& config, const IdentityQuery& is_enabled) {
  std::vector<std::string> notes;
  for (const node::GroupFolder& group : config.groups) {
    const auto genesis = Genesis::load(group.genesis_file);
    if (!genesis || genesis->config.features.has(Feature::tx_identity_v2)) continue;
    if (is_enabled(group.id).value_or(true)) continue;
    notes.push_back(
        fmt::format("group {} lacks {}, so variants of a transaction can halt its sealers; see "
                    "docs/operate/upgrade.md#enable-new-features",
                    group.id, kIdentityV2Key));
  }
  return notes;
}

}  // namespace hanse::admin
