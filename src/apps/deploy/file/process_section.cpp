// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/process_section.hpp"

#include <algorithm>

#include "access/rpc/access_config.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "apps/deploy/file/fabric_section.hpp"
#include "net/address.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kFilePrefix = "file.";
constexpr std::size_t kSettingCountMax = 200;

struct Setting {
  Section section;
  std::string key;
  node::ConfigEdit edit;
};

void read_files(Section& section, Process& process) {
  for (const std::string& key : section.keys()) {
    if (!key.starts_with(kFilePrefix)) continue;
    const std::string path = key.substr(kFilePrefix.size());
    if (!is_plain_path(path) || !path.starts_with("conf/") || path.ends_with(".key"))
      section.reject(key, "must name a file in conf/ that is not a key, such as file.conf/access.ini");
    process.files[path] = section.public_file(key);
  }
}

std::vector<Setting> read_settings(std::vector<Section> sections) {
  std::vector<Setting> settings;
  for (Section& section : sections)
    for (const std::string& key : section.keys()) {
      // An exporter's [sink] has keys that contain dots. Elsewhere, only section names do.
      const std::size_t dot = key.starts_with("sink.") ? key.find('.') : key.rfind('.');
      if (dot == key.npos || key.starts_with(kFilePrefix) || key.starts_with(kFabricPrefix)) continue;
      if (settings.size() == kSettingCountMax) {
        section.reject(key, fmt::format("exceeds the limit of {} settings for one process", kSettingCountMax));
        return {};
      }
      settings.push_back({section, key, {key.substr(0, dot), key.substr(dot + 1), section.text(key)}});
    }
  return settings;
}

std::string config_text(std::vector<node::ConfigEdit> edits, const std::vector<Setting>& settings,
                        const Setting* omitted = nullptr) {
  for (const Setting& setting : settings)
    if (&setting != omitted) edits.push_back(setting.edit);
  return node::edit_config(kConfigHeader, "", edits).value_or("");
}

// Removes "DIR/config.ini:12: " from the start of an error, because that file does not exist yet.
std::string without_location(const std::string& error) {
  const std::size_t at = error.find(": [");
  return at == error.npos ? error : error.substr(at + 2);
}

}  // namespace

void ProcessDraft::set(std::string config_section, std::string key, std::string value) {
  defaults.push_back({std::move(config_section), std::move(key), std::move(value)});
}

void ProcessDraft::set_port(std::string config_section, std::string key, std::uint16_t port) {
  set(std::move(config_section), std::move(key), std::to_string(port + port_offset));
}

ProcessDraft start_draft(Section section, Kind kind, const Deployment& deployment) {
  Process process{.kind = kind, .name = section.name()};
  process.host = section.required("host", "the name of a [host NAME] section");
  if (deployment.find_host(process.host) == nullptr)
    section.reject("host", fmt::format("= {0} is not defined; add a [host {0}] section", process.host));
  read_files(section, process);
  const auto offset = static_cast<std::uint16_t>(section.number("port_offset", 0, 0, 30'000));
  return {std::move(section), std::move(process), offset};
}

void read_web3_hosts(ProcessDraft& draft, const Deployment& deployment) {
  const std::vector<std::string> given = draft.section.list("web3_hosts");
  if (given.empty()) return;
  const auto hosts = admin::complete_web3_hosts(given, "127.0.0.1");
  if (!hosts) {
    draft.section.reject("web3_hosts", "is invalid: " + hosts.error().text);
    return;
  }
  draft.process.certificates.push_back(
      {.key_file = admin::kWeb3KeyFile,
       .file = admin::kWeb3CertificateFile,
       .name = admin::web3_certificate_name(deployment.organisation + "-" + draft.process.name),
       .use = CertificateUse::server,
       .hosts = *hosts});
  draft.set("rpc", "web3_certificate", admin::kWeb3CertificateFile);
  draft.set("rpc", "web3_key", admin::kWeb3KeyFile);
}

std::string build_config(ProcessDraft& draft, std::vector<Section> shared,
                         const std::function<Result<void>(const std::string& text)>& validate) {
  shared.push_back(draft.section);
  std::vector<Setting> settings = read_settings(std::move(shared));
  std::string text = config_text(draft.defaults, settings);
  const auto valid = validate(text);
  if (valid) return text;
  const std::string reason = without_location(valid.error().text);
  for (Setting& setting : settings) {
    const auto without = validate(config_text(draft.defaults, settings, &setting));
    if (without || without_location(without.error().text) != reason)
      setting.section.reject(setting.key, "is invalid: " + reason);
  }
  draft.section.reject("", "is invalid: " + reason);
  return text;
}

void add_rpc_ports(Process& process, const rpc::RpcConfig& config) {
  const auto add = [&](const char* purpose, const std::optional<std::uint16_t>& port) {
    if (port) process.ports.push_back({purpose, config.listen_host, *port});
  };
  add("rpc.native_port", config.native_port);
  add("rpc.web3_port", config.web3_port);
  add("rpc.wasm_port", config.wasm_port);
  add("rpc.console_port", config.console_port);
  if (config.console_port)
    process.monitoring = net::to_text({net::reachable_host(config.listen_host), *config.console_port});
}

Result<void> check_remote_clients(const rpc::RpcConfig& config, bool has_policy, bool has_web3_tls) {
  if (rpc::check_clients_secured(config, has_policy, has_web3_tls)) return {};
  return fail(
      Code::bad_config,
      "clients on other machines need an access policy and TLS; run `hanse client init` and set web3_hosts, or set "
      "rpc.remote_clients = open to let anyone who can connect read the ledger");
}

}  // namespace hanse::deploy
