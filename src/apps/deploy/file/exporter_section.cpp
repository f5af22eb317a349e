// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/exporter_section.hpp"

#include <algorithm>

#include "apps/export/service/config.hpp"
#include "base/config_list.hpp"
#include "net/address.hpp"
#include "net/client/owner_token.hpp"
#include "net/client/server_url.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

constexpr std::uint16_t kExporterMetricsPort = 8'725;

struct NativePort {
  const Process* process = nullptr;
  Port port;
};

// Returns the native ports of the node's RPC services, and then its own.
std::vector<NativePort> native_ports_of(const std::string& node, const Deployment& deployment) {
  std::vector<NativePort> found;
  for (const Kind kind : {Kind::rpc, Kind::node})
    for (const Process& process : deployment.processes) {
      const auto port = std::ranges::find(process.ports, "rpc.native_port", &Port::purpose);
      if (process.kind == kind && process.node == node && port != process.ports.end())
        found.push_back({&process, *port});
    }
  return found;
}

void add_client_certificate(ProcessDraft& draft, const Deployment& deployment) {
  draft.process.authority_files["conf/ca.crt"] = kOrganisationCa;
  draft.process.certificates.push_back({.key_file = "conf/sdk.key",
                                        .file = "conf/sdk.crt",
                                        .name = deployment.organisation + "-" + draft.process.name,
                                        .use = CertificateUse::client});
  draft.set("source", "certificates", "conf");
}

// An RPC service without a policy of its own follows its node's.
bool has_access_policy(const Process& source, const Deployment& deployment) {
  return std::ranges::any_of(deployment.processes, [&](const Process& process) {
    if (process.name != source.name && process.name != source.node) return false;
    auto file = ConfigFile::parse(process.files.at(kConfigFile), kConfigFile);
    return file && !file->text_or("rpc", "access_policy", "").empty();
  });
}

// Prefers a port that the exporter can reach over loopback.
void connect_to_node(ProcessDraft& draft, const Deployment& deployment) {
  Process& process = draft.process;
  const std::vector<NativePort> ports = native_ports_of(process.node, deployment);
  if (ports.empty())
    draft.section.reject("node", fmt::format("= {0} is not defined; add a [node {0}] section", process.node));
  draft.set("source", "group", deployment.chain.groups.front().id);
  for (const auto& [source, port] : ports) {
    const std::string host = net::reachable_host(port.listen_host);
    if (source->host != process.host || !net::is_loopback_host(host)) continue;
    process.source = source->name;
    draft.set("source", "url", "http://" + net::to_text({host, port.number}));
    if (has_access_policy(*source, deployment))
      draft.set("source", "token_file", net::owner_token_file("../" + source->name));
    return;
  }
  for (const auto& [source, port] : ports) {
    const Host* host = deployment.find_host(source->host);
    if (host == nullptr || net::is_loopback_host(port.listen_host)) continue;
    const bool listens_everywhere = net::reachable_host(port.listen_host) != port.listen_host;
    process.source = source->name;
    draft.set("source", "url",
              "https://" + net::to_text({listens_everywhere ? host->address : port.listen_host, port.number}));
    add_client_certificate(draft, deployment);
    return;
  }
  draft.section.reject("host", fmt::format("cannot reach {}, which accepts only local clients; run the exporter on "
                                           "that node's host, or set rpc.listen_host for that node or one of its "
                                           "RPC services",
                                           process.node));
}

void read_source(ProcessDraft& draft, const Deployment& deployment) {
  Section& section = draft.section;
  const std::string url = section.text("source.url");
  for (const std::string& one : parse_list(url).value_or(std::vector{url}))
    if (const auto split = net::split_url(one); split && split->has_secret())
      section.reject("source.url", "contains a secret; put the token in a file on the host, and set source.token_file");
  if (url.empty() && section.text("source.channel").empty()) {
    draft.process.node = section.required("node", "the name of a [node NAME] section, or set source.url");
    connect_to_node(draft, deployment);
  } else if (!section.text("node").empty()) {
    section.reject("node", "cannot be combined with source.url or source.channel; remove one of them");
  }
}

// Returns the edits that point each contract at the operator's copies of its ABI files.
std::vector<node::ConfigEdit> local_abi_paths(ProcessDraft& draft) {
  Section& section = draft.section;
  constexpr std::string_view kSuffix = ".abi";
  std::vector<node::ConfigEdit> edits;
  for (const std::string& key : section.keys()) {
    if (!key.starts_with("contract.") || !key.ends_with(kSuffix)) continue;
    std::string paths;
    for (const std::string& file : section.list(key)) {
      const auto installed = draft.process.files.find(file);
      if (installed != draft.process.files.end() && !installed->second.empty())
        paths += fmt::format("\"{}\",", section.path("file." + file));
      else
        section.reject(key,
                       "must list files that this section installs, such as conf/Token.json with "
                       "file.conf/Token.json = Token.json");
    }
    edits.push_back({key.substr(0, key.size() - kSuffix.size()), "abi", paths});
  }
  return edits;
}

Result<exporter::ExportConfig> parse_export_config(const std::string& text,
                                                   const std::vector<node::ConfigEdit>& abi_paths) {
  auto file = TRY(ConfigFile::parse(text, exporter::kDefaultConfigPath));
  std::string local = text;
  for (const node::ConfigEdit& edit : abi_paths)
    if (file.find(edit.section, edit.key)) local = node::set_value(local, edit.section, edit.key, *edit.value);
  file = TRY(ConfigFile::parse(local, exporter::kDefaultConfigPath));
  return exporter::read_export_config(file, "");
}

}  // namespace

Process read_exporter(const Section& section, const Deployment& deployment) {
  ProcessDraft draft = start_draft(section, Kind::exporter, deployment);
  draft.set("export", "name", draft.process.name);
  draft.set("export", "monitoring", fmt::format("127.0.0.1:{}", kExporterMetricsPort + draft.port_offset));
  read_source(draft, deployment);
  const std::vector<node::ConfigEdit> abi_paths = local_abi_paths(draft);
  const std::string text = build_config(draft, {}, [&](const std::string& candidate) -> Result<void> {
    TRY(parse_export_config(candidate, abi_paths));
    return {};
  });
  Process process = std::move(draft.process);
  process.command = {"export", "run", fmt::format("{}/{}", kDirectoryPlaceholder, exporter::kDefaultConfigPath)};
  process.files[exporter::kDefaultConfigPath] = text;
  process.ready_paths = {"/health"};
  const auto config = parse_export_config(text, abi_paths);
  if (!config || !config->monitoring) return process;
  const net::HostPort& monitoring = *config->monitoring;
  process.ports.push_back({"export.monitoring", monitoring.host, monitoring.port});
  process.monitoring = net::to_text({net::reachable_host(monitoring.host), monitoring.port});
  return process;
}

}  // namespace hanse::deploy
