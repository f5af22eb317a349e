// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/observation.hpp"

#include <filesystem>
#include <fstream>

#include "admin/chain/node_request.hpp"
#include "admin/process/monitoring_client.hpp"
#include "apps/deploy/agent/channel_state.hpp"
#include "apps/deploy/agent/installation.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/agent/reload_check.hpp"
#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "client/outbox/store_format.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"
#include "protocol/features.hpp"
#include "server/lock/node_lock.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_folder.hpp"

namespace hanse::deploy {
namespace {

constexpr unsigned kObserveSeconds = 60;

Result<TransferResponse> get_page(const std::string& monitoring, const std::string& path) {
  auto response = transfer({.url = "http://" + monitoring + path,
                            .timeout = std::chrono::seconds(5),
                            .response_bytes_max = 16u << 20,
                            .is_get = true});
  if (!response) return fail(response.error().error, "{}: {}", monitoring, response.error().error.text);
  return std::move(*response);
}

std::vector<std::string> subdirectories_of(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code absent;
  for (std::filesystem::directory_iterator one(directory, absent), end; one != end; one.increment(absent))
    if (const std::string name = one->path().filename(); is_plain_name(name) && one->is_directory(absent))
      names.push_back(name);
  return names;
}

// Returns the release whose code the process has mapped, or an empty string if that is not a current release file.
std::string release_of_process(const HostLayout& layout, pid_t pid) {
  std::error_code ignored;
  const std::string prefix = std::filesystem::weakly_canonical(layout.install_directory, ignored) / "releases/";
  std::ifstream maps(fmt::format("/proc/{}/maps", pid));
  std::string release;
  for (std::string line; std::getline(maps, line);) {
    const std::size_t at = line.find(prefix);
    if (at == line.npos) continue;
    if (line.ends_with("(deleted)")) return "";
    const std::size_t start = at + prefix.size();
    release = line.substr(start, line.find('/', start) - start);
  }
  return release;
}

Result<void> observe_files(const std::filesystem::path& directory, const ProcessQuery& query, ProcessState& state) {
  std::set<std::string> paths(query.files.begin(), query.files.end());
  for (const auto& [path, digest] : state.record.digests) paths.insert(path);
  for (const std::string& path : paths) {
    if (!node::path_exists(directory / path)) continue;
    auto content = TRY(read_small_file(directory / path));
    state.files[path] = content.contains("PRIVATE KEY") ? kWithheldText : std::move(content);
  }
  for (const auto& [certificate, key_file] : query.certificates) {
    if (!state.files.contains(certificate) || !node::path_exists(directory / key_file)) continue;
    const auto key = TRY(read_pem_file(directory / key_file));
    if (x509::certifies_key(state.files[certificate], key)) state.certified_keys.insert(certificate);
  }
  return {};
}

void observe_health(const std::string& monitoring, ProcessState& state) {
  if (monitoring.empty()) return;
  for (const std::string& path : state.is_installed() ? state.record.ready_paths : std::vector<std::string>{"/readyz"})
    if (state.not_ready.empty() && !path.starts_with(kChannelReadyPath)) state.not_ready = probe(monitoring, path);
  const auto status = admin::query_process_status([&](const std::string& path) -> Result<net::HttpResponse> {
    auto page = TRY(get_page(monitoring, path));
    return net::HttpResponse{.status = page.status, .body = std::move(page.body)};
  });
  if (!status) return;
  state.version = status->build.substr(status->build.rfind(' ') + 1);
  state.is_primary = status->is_primary == true;
  state.stands_by = status->is_primary == false;
  state.is_in_sync = status->is_standby_in_sync;
  state.connected_peers.insert(status->connected_peers.begin(), status->connected_peers.end());
  state.site_links.insert(status->site_links.begin(), status->site_links.end());
  for (const rpc::ProcessStatus::Channel& channel : status->channels) {
    state.channel_margins[channel.id] = channel.quorum_margin;
    state.unavailable_consenters[channel.id] = channel.unavailable_consenters;
  }
}

Result<ProcessState> observe_directory(const std::string& directory, const ProcessQuery& query, ProcessState state) {
  TRY(observe_files(directory, query, state));
  const std::string monitoring = state.is_installed() ? state.record.monitoring : query.monitoring;
  if (state.is_running) observe_health(monitoring, state);
  if (state.is_running) state.unapplied_settings = find_unapplied_keys(directory);
  if (query.checks_encryption) TRY(observe_encryption(directory, state));
  TRY(observe_channels(directory, monitoring, state));
  if (!query.groups.empty()) TRY(observe_node(directory, query.groups, state));
  return state;
}

Result<ProcessState> observe_process(const HostLayout& layout, const std::string& name, const ProcessQuery& query) {
  ProcessState state;
  const Unit unit(layout, name);
  const UnitStatus status = TRY(unit.status());
  state.record = TRY(load_record(layout, name));
  state.runs_outside_unit = !state.is_installed() && status.pid == 0 && serves_from(layout.directory(name));
  if (const auto pending = TRY(load_pending_change(layout, name))) {
    const Record previous = std::exchange(state.record, pending->target);
    state.record.digests.insert(previous.digests.begin(), previous.digests.end());
    state.is_interrupted = true;
    state.awaits_restart = pending->restarts && pending->invocation == status.invocation;
    if (state.awaits_restart) {
      state.record.ports = previous.ports;
      state.record.p2p_addresses = previous.p2p_addresses;
    }
  }
  state.unit = TRY(unit.text());
  state.is_running = status.is_active || state.runs_outside_unit;
  state.is_starting = status.is_starting;
  state.crashes = status.crashes;
  state.is_enabled = status.is_enabled;
  if (status.is_active) state.running_release = release_of_process(layout, status.pid);
  const std::string directory = layout.directory(name);
  const auto inspect = [&]() -> Result<std::string> { return encode(TRY(observe_directory(directory, query, state))); };
  auto inspected = TRY(decode<ProcessState>(TRY(run_as_owner(directory, kObserveSeconds, inspect))));
  // The record decides what root does next, so it is not taken from a process that the node's user may control.
  inspected.record = std::move(state.record);
  return inspected;
}

std::optional<Volume> observe_volume(const std::string& directory) {
  Volume volume{.is_running = serves_from(directory)};
  const AsOwnerOf owner(directory);
  auto config = ConfigFile::load(directory + "/config.ini");
  if (!config) return std::nullopt;
  volume.node_name = config->text_or("node", "name", "");
  for (const std::string& id : subdirectories_of(directory + "/groups"))
    volume.has_keys |= node::path_exists(node::group_in(id, fmt::format("{}/groups/{}", directory, id)).key_file);
  return volume;
}

}  // namespace

bool serves_from(const std::string& directory) {
  const AsOwnerOf owner(directory);
  return node::is_serving(directory);
}

std::string probe(const std::string& monitoring, const std::string& path) {
  if (monitoring.empty()) return "";
  const auto response = get_page(monitoring, path);
  if (!response) return response.error().text;
  if (response->status == 200) return "";
  const std::string_view reason = trimmed(std::string_view(response->body).substr(0, response->body.find('\n')));
  return reason.empty() ? fmt::format("{} returned {}", path, response->status) : std::string(reason);
}

ReleaseInfo describe_release(const HostLayout& layout, const std::string& digest) {
  const auto read = [&](const char* name) { return read_small_file(layout.release(digest) + name).value_or(""); };
  ReleaseInfo info = decode<ReleaseInfo>(read("/capabilities")).value_or(ReleaseInfo());
  const std::string version(trimmed(read("/version")));
  info.version = version.substr(version.rfind(' ') + 1);
  return info;
}

ReleaseInfo describe_this_release() {
  ReleaseInfo info{.protocol = kProtocol,
                   .store_formats = {kv::kFormatVersion, kv::kEncryptedFormatVersion, kv::kPackedFormatVersion,
                                     kv::kPartialCheckpointFormatVersion, kv::kImportedBlocksFormatVersion,
                                     kv::kImportedHistoryFormatVersion},
                   .outbox_format = outbox::kStoreFormat};
  for (const NamedFeature& one : kFeatures) info.features.emplace(one.name);
  return info;
}

Result<HostState> observe_host(const HostLayout& layout, const ObserveRequest& request) {
  HostState host{.install_directory = layout.install_directory, .data_directory = layout.data_directory};
  host.agent_level = kAgentLevel;
  for (const std::string& digest : subdirectories_of(layout.release(""))) {
    ReleaseInfo& info = host.releases[digest] = describe_release(layout, digest);
    info.is_damaged = request.verifies_releases &&
                      !run_tool({"sh", "-c", R"(cd "$0" && sha256sum --quiet -c checksums)", layout.release(digest)});
  }
  if (const std::string file = layout.revision_file(request.organisation);
      admin::check_organisation_name(request.organisation) && node::path_exists(file))
    host.revision = TRY(read_small_file(file));
  std::map<std::string, ProcessQuery> queries = request.processes;
  for (const std::string& name : subdirectories_of(layout.state(""))) queries.try_emplace(name);
  for (const auto& [name, query] : queries) {
    if (!is_plain_name(name)) return fail(Code::bad_request, "invalid process name");
    auto state = TRY(observe_process(layout, name, query));
    if (state.is_installed() || request.processes.contains(name)) host.processes[name] = std::move(state);
  }
  for (const std::string& name : subdirectories_of(layout.data_directory))
    if (auto volume = host.processes.contains(name) ? std::nullopt : observe_volume(layout.directory(name)))
      host.other_volumes[name] = std::move(*volume);
  return host;
}

}  // namespace hanse::deploy
