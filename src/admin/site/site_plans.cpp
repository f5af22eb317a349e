// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_plans.hpp"

#include <filesystem>

#include "admin/layout/chain_config.hpp"
#include "admin/process/site_journal.hpp"
#include "admin/site/site_authority.hpp"
#include "admin/site/site_standby.hpp"
#include "base/config_file.hpp"
#include "base/display/name_list.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/server_tls.hpp"

namespace hanse::admin {
namespace {

Result<SiteChange> plan_addition(const SiteRequest& request) {
  if ((request.role == "node") == request.node_folder.empty())
    return fail(Code::bad_request, "--node is required for `hanse site add node` and not allowed for other roles");
  TRY(check_standby_options(request.plan));
  if (request.role == "node") return plan_add_node(request.folder, request.node_folder, request.plan.first_port);
  if (request.role == "standby") return plan_add_standby(request.folder, request.plan);
  if (!request.plan.etcd.empty()) return fail(Code::bad_request, "--etcd applies only to `hanse site add standby`");
  return plan_add_service(request.folder, service_role_in(request.role + "0").value_or(Role::rpc),
                          request.plan.first_port);
}

// Names the command in the site's journal, with the arguments that tell one change from another.
std::string describe_site_command(std::string_view verb, const SiteRequest& request) {
  std::string command = fmt::format("site {}{} DIR", verb, request.role.empty() ? "" : " " + request.role);
  std::error_code ignored;
  if (!request.name.empty()) command += " " + request.name;
  if (!request.node_folder.empty())
    command += " --node " + std::filesystem::weakly_canonical(request.node_folder, ignored).string();
  if (request.days != kCertificateDays) command += fmt::format(" --days {}", request.days);
  return command;
}

// The last step of merging an added node retires its link to the site that has the journal.
std::string find_journal_site(const std::string& folder, const std::string& command) {
  std::error_code ignored;
  for (const auto& retired : std::filesystem::directory_iterator(folder + "/removed", ignored)) {
    auto link = ConfigFile::load(retired.path() / "home.ini");
    if (!link) continue;
    std::string former = site_of(std::filesystem::path(folder) / link->text_or("site", "folder", "."));
    const SiteJournal journal = read_site_journal(former).value_or(SiteJournal());
    if (journal.command == command && std::ranges::count(journal.retired_folders, site_of(folder) + "/site") > 0)
      return former;
  }
  return site_of(folder);
}

Result<SiteChange> plan_site_change(SiteVerb verb, const SiteRequest& request) {
  switch (verb) {
    case SiteVerb::split:
      return plan_split(request.folder, request.plan);
    case SiteVerb::merge:
      return plan_merge(request.folder);
    case SiteVerb::add:
      return plan_addition(request);
    case SiteVerb::sync:
      return plan_sync(request.folder);
    case SiteVerb::remove:
      return plan_remove(request.folder, request.name);
    case SiteVerb::renew:
      return plan_renew(request.folder, request.days);
  }
  std::unreachable();
}

}  // namespace

Result<std::vector<LocalNode>> load_site_nodes(const std::string& folder) {
  const auto named = TRY(load_single_node(folder));
  if (!named.config.site.has_services())
    return fail(Code::bad_config,
                "{0} is an Air node and has no services; convert it to a site with `hanse site split {0}`", folder);
  std::vector<LocalNode> nodes;
  for (const LocalProcess& process : nodes_of_site(site_of(folder))) {
    auto config = TRY(node::load_node_config(process.folder));
    nodes.push_back({process, std::move(config)});
  }
  if (nodes.empty()) return fail(Code::bad_config, "{}{} does not point to a site directory", folder, kHomeFile);
  return nodes;
}

Result<void> make_site(const std::string& node_folder, const SitePlan& plan, PortAllocator::Busy busy,
                       node::TikvSettings tikv) {
  tikv.endpoints = plan.tikv;
  tikv.keyspace = plan.tikv_keyspace;
  TRY(node::check_server_tls(tikv));
  TRY(apply_site_change(plan_split(node_folder, plan, busy)));
  if (!plan.tikv.empty()) {
    SiteChange change;
    const auto edits = node::engine_edits(node::with_absolute_paths(std::move(tikv)));
    TRY(change.files.edit_config(process_at(node_folder, Role::node), edits));
    TRY(apply_site_change(std::move(change)));
  }
  for (std::size_t count = plan.count_of(Role::executor); count > 0; --count)
    TRY(apply_site_change(plan_add_service(node_folder, Role::executor, plan.first_port, busy)));
  if (!plan.etcd.empty()) TRY(apply_site_change(plan_add_standby(node_folder, plan, busy)));
  return {};
}

void note_remote_processes(const std::string& site_folder, const std::string& what, SiteChange& change) {
  std::vector<std::string> names = certified_names(site_folder);
  for (const LocalProcess& process : processes_of_site(site_folder)) std::erase(names, certified_name(process));
  if (!names.empty()) change.report.next.push_back(fmt::format("on other machines ({}): {}", some_of(names), what));
}

Result<SiteChange> plan_renew(const std::string& folder, std::int64_t days) {
  const auto nodes = TRY(load_site_nodes(folder));
  const std::string& home = nodes.front().folder;
  const auto authority = TRY(SiteAuthority::open(home));
  SiteChange change;
  for (const LocalProcess& process : processes_of_site(home)) TRY(authority.renew(process, days, change));
  note_remote_processes(
      home, "certificates were not renewed; replace each service with `hanse site add` and `hanse site remove`",
      change);
  return change;
}

Result<CertificateReport> change_site(SiteVerb verb, const SiteRequest& request, const Notify& notify) {
  constexpr std::array kVerbNames{"split", "merge", "add", "sync", "remove", "renew"};
  const std::string command = describe_site_command(kVerbNames.at(std::to_underlying(verb)), request);
  const std::string site = find_journal_site(request.folder, command);
  const SiteLocks locks = TRY(lock_sites({site}, command, notify));
  if (locks.completed) return *locks.completed;
  return apply_site_change(plan_site_change(verb, request), site, command, notify);
}

}  // namespace hanse::admin
