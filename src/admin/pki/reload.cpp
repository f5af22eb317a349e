// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/reload.hpp"

#include <csignal>
#include <ranges>

#include "admin/layout/standby_files.hpp"
#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/settings_in_force.hpp"
#include "base/metric_series.hpp"
#include "base/utc_time.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

constexpr std::chrono::milliseconds kConfirmationWithin{5'000}, kReloadWithin{8'000}, kConfirmationPollInterval{100};

bool has_confirmed_access_since(const rpc::RpcConfig& console, TimeMs since_ms) {
  const auto page = get_monitoring_page(console, "/metrics");
  const Series series = parse_series(page ? page->body : "");
  const auto found = series.find("hanse_failover_access_confirmed_timestamp_seconds");
  return found != series.end() && found->second * 1'000 > static_cast<double>(since_ms + 1);
}

// Returns why the process may still accept a revoked certificate or CA, or an empty text.
std::string find_unenforced_revocation(const LocalProcess& process, const node::Revocations& record) {
  if (!node::running_process(process.folder)) return "";
  const auto running = running_settings(process);
  if (!running || !running->trust) return "it is still starting";
  for (const auto& [authorities, lists] : *running->trust) {
    for (const std::string& name : node::authority_names(authorities))
      if (record.contains(name)) return "it still trusts " + name;
    if (!node::has_revoked_certificates(lists, authorities, record)) return "it has not loaded the revocation list";
  }
  return "";
}

}  // namespace

void reload_process(const LocalProcess& process, CertificateReport& report) {
  const auto pid = node::running_process(process.folder);
  if (pid == node::kForeignPid)
    report.next.push_back(
        fmt::format("{} runs in another container and has NOT been reloaded; send it SIGHUP", process.name));
  else if (pid && ::kill(*pid, SIGHUP) == 0) report.told.push_back(process.name);
  else if (pid) report.next.push_back(fmt::format("{} runs as another user: sudo kill -HUP {}", process.name, *pid));
}

void note_replaced_lines(const node::NodeConfig& own, const std::string& next, CertificateReport& report) {
  const std::string present = to_text(own);
  for (const auto line : std::views::split(present, '\n'))
    if (const std::string_view text(line.begin(), line.end()); !next.contains(fmt::format("{}\n", text)))
      report.done.push_back(fmt::format("overwrote `{}` in the standby's config.ini with the node's settings", text));
}

Result<void> copy_files_to_standby(const node::NodeConfig& home, CertificateReport& report) {
  const auto own = TRY(load_paired_standby(home));
  const auto files = TRY(files_for(home, own));
  CertificateChange change;
  for (const node::FileWrite& file : files)
    if (is_stale_copy(file, own)) change.write_as_is(file.path, file.text, file.mode);
  TRY(change.apply({}));
  TRY(node::merge_into_record(own.folder, TRY(node::read_revocations(home.folder))));
  report.done.push_back(fmt::format("updated {} with the files of {}", own.folder, home.name));
  note_replaced_lines(own, files.back().text, report);
  if (const auto valid = check_policy_can_be_copied(home); !valid) report.next.push_back(valid.error().text);
  reload_process({own.name, own.folder}, report);
  return {};
}

void sync_standby(const std::string& node_folder, CertificateReport& report) {
  const auto config = node::load_node_config(node_folder);
  if (!config || !config->failover.port) return;
  if (config->failover.sync_config && has_remote_member(*config)) {
    report.next.push_back(fmt::format(
        "the other process of {} is on another machine. It receives CAs, revocation "
        "lists, settings, the access policy and a renewed node certificate automatically. It STILL USES THE OLD FILES "
        "for other certificates, keys and groups: copy those that `hanse site status` lists, and send it SIGHUP",
        config->name));
    return;
  }
  if (config->failover.begins_as_standby) {
    report.next.push_back(
        fmt::format("{} is a standby: make the same change in its node's directory, or `hanse site sync` will undo it",
                    node_folder));
    return;
  }
  if (has_remote_member(*config)) {
    report.next.push_back(
        fmt::format("the standby of {} is on another machine and STILL USES THE OLD FILES: copy the changed files "
                    "there and send it SIGHUP, or copy its directory to this machine and run `hanse site sync {}`",
                    config->name, node_folder));
    return;
  }
  if (const auto copied = copy_files_to_standby(*config, report); !copied)
    report.next.push_back(fmt::format("the standby of {} STILL USES THE OLD FILES ({}): hanse site sync {}",
                                      config->name, copied.error().text, node_folder));
}

void confirm_revoked_certificates(const std::vector<std::string>& node_folders, CertificateReport& report) {
  const auto deadline = std::chrono::steady_clock::now() + kReloadWithin;
  std::set<std::string> seen;
  for (const std::string& folder : node_folders) {
    const auto record = node::read_revocations(folder);
    for (const LocalProcess& process : processes_of_site(site_of(folder))) {
      if (process.role == Role::executor || !seen.insert(process.folder).second) continue;
      const auto reason = [&] { return record ? find_unenforced_revocation(process, *record) : record.error().text; };
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
      poll_until(left, [&] { return reason().empty(); });
      const std::string why = reason();
      if (why.empty()) continue;
      report.unconfirmed.push_back(label_of(process));
      report.next.push_back(fmt::format(
          "the revocation is saved but NOT IN FORCE on {}: {}. Check its log, fix the cause and send it SIGHUP",
          label_of(process), why));
    }
    if (!confirm_remote_access_files(folder, report))
      report.unconfirmed.push_back("the other process of " + label_of(process_at(folder, role_of_folder(folder))));
  }
}

bool confirm_remote_access_files(const std::string& node_folder, CertificateReport& report) {
  const auto config = node::load_node_config(node_folder);
  if (!config || !has_remote_member(*config)) return true;
  const TimeMs written_ms = wall_clock_ms();
  const LocalProcess process = process_at(node_folder, role_of_folder(node_folder));
  const auto console = running_console_port(process);
  const auto is_confirmed = [&] { return has_confirmed_access_since(*console, written_ms); };
  if (process.pid != 0 && console && has_console(*console) &&
      poll_until(kConfirmationWithin, is_confirmed, kConfirmationPollInterval)) {
    report.done.push_back(
        fmt::format("the other process of {} has the same access policy, CAs and revocation lists", config->name));
    return true;
  }
  report.next.push_back(fmt::format(
      "the other process of {} HAS NOT CONFIRMED this change, and may accept revoked clients or peers if it leads. "
      "Start both processes, and copy the files that `hanse site status {}` lists",
      config->name, node_folder));
  return false;
}

}  // namespace hanse::admin
