// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/monitoring/monitoring.hpp"

#include <algorithm>
#include <filesystem>

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/check/survey.hpp"
#include "base/display/name_list.hpp"
#include "codec/json_writer.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "os/files.hpp"
#include "os/private_files.hpp"

namespace hanse::deploy {
namespace {

constexpr const char* kPrometheusFile = "prometheus.yml";
constexpr const char* kTargetsFile = "hanse-targets.json";

// The alert rules depend on the names of the jobs.
constexpr const char* kPrometheusConfig = R"(# `hanse deploy monitoring` created this file, and keeps your changes.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

# To send alerts, name your Alertmanager.
# alerting:
#   alertmanagers:
#     - static_configs: [{targets: ["localhost:9093"]}]

rule_files: [hanse-alerts.yaml]
scrape_configs:
  - job_name: hanse
    file_sd_configs: [{files: [hanse-targets.json]}]
  - job_name: hanse-export
    file_sd_configs: [{files: [hanse-export-targets.json]}]
)";

constexpr const char* kGrafanaDataSource = R"(# `hanse deploy monitoring` created this file, and keeps your changes.
apiVersion: 1
datasources:
  - name: Hanse Prometheus
    type: prometheus
    access: proxy
    url: http://localhost:9090
)";

constexpr const char* kGrafanaProvider = R"(# `hanse deploy monitoring` created this file, and keeps your changes.
apiVersion: 1
providers:
  - name: hanse
    type: file
    options:
      path: /etc/grafana/provisioning/dashboards/hanse
)";

Result<std::string> shared_file_in_release(const std::string& archive, const std::string& name) {
  // tar would take a relative path with a colon for a remote archive.
  auto text =
      run_tool({"tar", "--force-local", "-xzOf", archive, "--wildcards", "--occurrence", "*/share/hanse/" + name});
  if (!text) return fail(Code::bad_config, "cannot read share/hanse/{} in the release: {}", name, text.error().text);
  return text;
}

// JSON needs no care with quoting, and Prometheus accepts it for targets.
std::string targets_file(const Deployment& deployment, const std::vector<ScrapeTarget>& targets, bool of_exporters) {
  std::vector<std::string> entries;
  for (const ScrapeTarget& target : targets) {
    if (target.is_exporter != of_exporters) continue;
    JsonWriter json;
    json.begin_object().key("targets").begin_array().text(target.address).end_array().key("labels").begin_object();
    json.key("instance").text(deployment.organisation + "-" + target.process).key("host").text(target.host);
    entries.push_back(json.key("chain").text(deployment.chain.chain_id).end_object().end_object().take());
  }
  return fmt::format("[{}]\n", fmt::join(entries, ",\n "));
}

void warn_of_loopback(MonitoringFiles& files) {
  std::vector<std::string> servers, exporters;
  for (const ScrapeTarget& target : files.targets)
    if (target.is_loopback_only) (target.is_exporter ? exporters : servers).push_back(target.process);
  if (!servers.empty())
    files.warnings.push_back(fmt::format(
        "Prometheus cannot reach {}, because metrics are served only on loopback. Set rpc.listen_host = 0.0.0.0, "
        "set rpc.monitoring_clients to Prometheus's address, and run `hanse deploy apply`. That also exposes the "
        "client ports, so set web3_hosts too",
        some_of(servers)));
  if (!exporters.empty())
    files.warnings.push_back(
        fmt::format("Prometheus cannot reach {}, because metrics are served only on loopback. Set "
                    "export.monitoring to 0.0.0.0:PORT and run `hanse deploy apply`",
                    some_of(exporters)));
}

void write_text_list(JsonWriter& json, std::string_view key, const std::vector<std::string>& texts) {
  json.key(key).begin_array();
  for (const std::string& text : texts) json.text(text);
  json.end_array();
}

}  // namespace

std::vector<ScrapeTarget> scrape_targets(const Deployment& deployment) {
  std::vector<ScrapeTarget> targets;
  for (const Process* process : active_processes(deployment)) {
    const auto local = net::parse_host_port(process->monitoring);
    if (!local || process->kind == Kind::signer) continue;
    const auto port = std::ranges::find(process->ports, local->port, &Port::number);
    const std::string& listen_host = port != process->ports.end() ? port->listen_host : local->host;
    // A wildcard is also reached through loopback on the host itself.
    const bool is_specific = !net::is_loopback_host(local->host);
    const std::string& address = is_specific ? listen_host : deployment.find_host(process->host)->address;
    targets.push_back({.process = process->name,
                       .host = process->host,
                       .address = net::to_text({address, local->port}),
                       .is_exporter = process->kind == Kind::exporter,
                       .is_loopback_only = net::is_loopback_host(listen_host) && !net::is_loopback_host(address)});
  }
  return targets;
}

Result<MonitoringFiles> write_monitoring_files(const Deployment& deployment, const std::string& directory) {
  if (deployment.hosts.empty()) return fail(Code::bad_config, "{} has no hosts", deployment.file);
  const std::string& release = deployment.hosts.front().release;
  const auto alerts = TRY(shared_file_in_release(release, "alerts.yaml"));
  const auto dashboard = TRY(shared_file_in_release(release, "dashboard.json"));
  MonitoringFiles result{.targets = scrape_targets(deployment)};
  const Files editable{{kPrometheusFile, kPrometheusConfig},
                       {"grafana/datasources/hanse.yaml", kGrafanaDataSource},
                       {"grafana/dashboards/hanse.yaml", kGrafanaProvider}};
  Files files{{kTargetsFile, targets_file(deployment, result.targets, false)},
              {"hanse-export-targets.json", targets_file(deployment, result.targets, true)},
              {"hanse-alerts.yaml", alerts},
              {"grafana/dashboards/hanse/hanse.json", dashboard}};
  files.insert(editable.begin(), editable.end());
  const SharedFiles shared;  // Prometheus and Grafana run as other users.
  for (const auto& [name, text] : files) {
    const std::string path = std::filesystem::path(directory) / name;
    const bool is_kept = editable.contains(name) && node::path_exists(path);
    (is_kept ? result.kept : result.written).push_back(path);
    if (is_kept) continue;
    TRY(node::create_parent_directories(path));
    TRY(write_small_file(path, text, kPublicMode));
  }
  const std::string config = std::filesystem::path(directory) / kPrometheusFile;
  if (!read_text_file(config).value_or("").contains(kTargetsFile))
    result.warnings.push_back(fmt::format(
        "{} does not use {}; add the jobs and rules shown in docs/operate/monitoring.md", config, kTargetsFile));
  warn_of_loopback(result);
  return result;
}

std::string json_of(const MonitoringFiles& files) {
  JsonWriter json;
  json.begin_object();
  write_text_list(json, "written", files.written);
  write_text_list(json, "kept", files.kept);
  json.key("targets").begin_array();
  for (const ScrapeTarget& target : files.targets) {
    json.begin_object().key("process").text(target.process).key("host").text(target.host);
    json.key("address").text(target.address).key("loopback_only").boolean(target.is_loopback_only).end_object();
  }
  json.end_array();
  write_text_list(json, "warnings", files.warnings);
  return json.end_object().take();
}

}  // namespace hanse::deploy
