// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/site_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "admin/layout/chain_files.hpp"
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::array kServiceRoles{Role::gateway, Role::rpc, Role::executor};

// Sorts rpc2 before rpc10.
std::vector<std::string> entry_names(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(folder, none)) names.push_back(entry.path().filename().string());
  std::ranges::sort(names, {}, [](const std::string& name) { return std::pair(name.size(), std::string_view(name)); });
  return names;
}

bool has_config(const std::string& folder) { return node::path_exists(folder + "/config.ini"); }

// Resolves symbolic links, so that two paths to one directory compare equal.
std::string resolved(const fs::path& folder) {
  std::error_code failed;
  const fs::path path = fs::canonical(folder, failed);
  return failed ? folder.string() : path.string();
}

}  // namespace

LocalProcess process_at(const std::string& folder, Role role) {
  const auto pid = node::running_process(folder);
  return {folder_name(folder), folder, role, pid.value_or(0), pid.has_value()};
}

std::string label_of(const LocalProcess& process) {
  const std::string home = site_of(process.folder);
  return home == resolved(process.folder) ? process.name : fmt::format("{}/{}", folder_name(home), process.name);
}

std::optional<std::size_t> number_in_name(std::string_view name, Role role) {
  const std::string_view start = site::name_of(role);
  if (!name.starts_with(start)) return std::nullopt;
  return number_in(name.substr(start.size()), 0, 1'000'000);
}

Role role_of_folder(const std::string& folder) {
  auto file = ConfigFile::load(folder + "/config.ini");
  if (file ? file->text_or("failover", "begins_as", "") == "standby" : folder_name(folder) == kStandbyName)
    return Role::standby;
  for (const Role role : kServiceRoles)
    if (file ? file->text_or("service", "role", "") == site::name_of(role)
             : number_in_name(folder_name(folder), role).has_value())
      return role;
  return Role::node;
}

std::string site_of(const std::string& folder) {
  std::string home;
  if (role_of_folder(folder) != Role::node) home = resolved(fs::path(folder) / "..");
  else if (auto file = ConfigFile::load(folder + kHomeFile))
    home = resolved(fs::path(folder) / file->text_or("site", "folder", "."));
  return !home.empty() && has_config(home) ? home : resolved(folder);
}

Processes services_in(const std::string& site_folder) {
  Processes services;
  const std::vector<std::string> names = entry_names(site_folder);
  for (const Role role : kServiceRoles)
    for (const std::string& name : names)
      if (number_in_name(name, role)) services.push_back(process_at((fs::path(site_folder) / name).string(), role));
  return services;
}

Processes standbys_in(const std::string& site_folder) {
  const std::string folder = (fs::path(site_folder) / kStandbyName).string();
  std::error_code ignored;
  return fs::is_directory(folder, ignored) ? Processes{process_at(folder, Role::standby)} : Processes();
}

std::optional<Role> service_role_in(std::string_view name) {
  for (const Role role : kServiceRoles)
    if (number_in_name(name, role)) return role;
  return std::nullopt;
}

Processes nodes_of_site(const std::string& site_folder) {
  if (role_of_folder(site_folder) != Role::node) return {};
  Processes nodes{process_at(site_folder, Role::node)};
  for (const std::string& name : entry_names(site_folder + "/site/nodes")) {
    const auto path = read_text_file(fmt::format("{}/site/nodes/{}", site_folder, name));
    if (!path || !number_in_name(name, Role::node)) continue;
    const std::string folder = resolved(fs::path(site_folder) / trimmed(*path));
    // In a copy of the site's folder the path still leads to a node of the original.
    if (site_of(folder) == resolved(site_folder)) nodes.emplace_back(process_at(folder, Role::node)).name = name;
  }
  return nodes;
}

Processes processes_of_site(const std::string& site_folder) {
  Processes all = nodes_of_site(site_folder);
  std::ranges::move(standbys_in(site_folder), std::back_inserter(all));
  std::ranges::move(services_in(site_folder), std::back_inserter(all));
  return all;
}

std::vector<std::string> certified_names(const std::string& site_folder) {
  std::vector<std::string> names = entry_names(site_folder + "/site/issued");
  std::erase_if(names, [](const std::string& name) { return !name.ends_with(".crt"); });
  for (std::string& name : names) name.resize(name.rfind('.'));
  return names;
}

Result<Processes> processes_in(const std::string& folder) {
  const auto folders = TRY(node_folders(folder));
  Processes all;
  for (const std::string& one : folders) {
    all.push_back(process_at(one, role_of_folder(one)));
    std::ranges::move(standbys_in(one), std::back_inserter(all));
    std::ranges::move(services_in(one), std::back_inserter(all));
  }
  return all;
}

Result<Processes> sites_in(const std::string& folder) {
  const auto folders = TRY(node_folders(folder));
  Processes all;
  std::set<std::string> seen;
  for (const std::string& one : folders) {
    if (const Role role = role_of_folder(one); role != Role::node) all.push_back(process_at(one, role));
    else if (const auto [home, is_new] = seen.insert(site_of(one)); is_new)
      std::ranges::move(processes_of_site(*home), std::back_inserter(all));
  }
  return all;
}

// A process keeps node.pid open, which tells its folder.
std::vector<int> with_services(const std::vector<int>& pids) {
  std::set<int> all(pids.begin(), pids.end());
  std::error_code ignored;
  for (const int pid : pids)
    for (const auto& entry : fs::directory_iterator(fmt::format("/proc/{}/fd", pid), ignored)) {
      const fs::path file = fs::read_symlink(entry.path(), ignored);
      const std::string folder = file.parent_path().string();
      if (file.filename() != "node.pid" || role_of_folder(folder) != Role::node) continue;
      for (const LocalProcess& service : processes_of_site(site_of(folder)))
        if (service.pid != 0 && service.role != Role::node) all.insert(service.pid);
    }
  return {all.begin(), all.end()};
}

}  // namespace hanse::admin
