// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/doctor/doctor.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>
#include <future>

#include "codec/json_writer.hpp"
#include "management/admin/chain/chain_files.hpp"
#include "management/cli/command.hpp"
#include "management/admin/doctor/doctor_changes.hpp"
#include "management/admin/governance/governance.hpp"
#include "management/admin/name_list.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/admin/process/node_process.hpp"
#include "management/admin/site/site_addresses.hpp"
#include "node/folder/folder_access.hpp"
#include "node/folder/group_status.hpp"
#include "node/process/channels.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// The members of one group that stand side by side must have begun alike; how each file is saved is its own affair.
void compare_genesis(const std::vector<node::NodeConfig>& nodes, std::vector<Examined>& out) {
  for (std::size_t i = 1; i < nodes.size(); ++i)
    for (const node::GroupFolder& group : nodes[i].groups) {
      const auto owner =
          std::ranges::find_if(nodes, [&](const auto& one) { return find_group(one, group.id) != nullptr; });
      const node::GroupFolder& first = *find_group(*owner, group.id);
      const auto ours = Genesis::load(group.genesis_file), theirs = Genesis::load(first.genesis_file);
      const std::string difference = ours && theirs ? genesis_difference(ours->to_text(), theirs->to_text()) : "";
      if (!difference.empty())
        out[i].findings.push_back(
            {true, "genesis", fmt::format("{} differs from {}: {}", group.genesis_file, first.genesis_file, difference),
             "copy the genesis that the others have; where the group has run with its own, see docs/GROUPS.md, "
             "\"When "
             "something is wrong\""});
    }
}

// Sealers may have made a committee after the genesis, which only a running node can tell.
bool has_committee(const node::NodeConfig& config, const std::string& group_id) {
  const auto url = native_url(config);
  const auto group = url && answers(*url, group_id) ? connect_native(*url, group_id) : fail(Code::unreachable, "");
  return group && is_governed(**group).value_or(false);
}

std::vector<std::string> open_groups(const node::NodeConfig& config, bool runs) {
  std::vector<std::string> notes;
  for (const node::GroupFolder& group : config.groups) {
    const auto genesis = Genesis::load(group.genesis_file);
    if (!genesis || genesis->config.features.has(Feature::governance)) continue;
    if (!runs) notes.push_back(fmt::format("group {} began without a committee", group.id));
    else if (!has_committee(config, group.id))
      notes.push_back(fmt::format("group {}: {}; `hanse committee new` makes one", group.id, kOpenGroup));
  }
  return notes;
}

bool keeps_from_running(const Examined& node) { return std::ranges::any_of(node.findings, &Finding::stops); }

void write_node(JsonWriter& json, const Examined& node) {
  json.begin_object().key("name").text(node.name).key("runs").boolean(node.runs).key("findings").begin_array();
  for (const Finding& one : node.findings) {
    json.begin_object().key("severity").text(one.stops ? "error" : "warning").key("subject").text(one.subject);
    json.key("text").text(one.text).key("fix").text(one.fix).end_object();
  }
  json.end_array().key("notes").begin_array();
  for (const std::string& note : node.notes) json.text(note);
  json.end_array().end_object();
}

// Those whose `list` has it. Empty: the first of them is an earlier one, where it was said already.
template <class What>
std::string who_has(const What& what, std::vector<What> Examined::* list, const std::vector<Examined>& nodes,
                    const Examined& node) {
  std::vector<std::string> names;
  for (const Examined& one : nodes)
    if (std::ranges::count(one.*list, what) > 0) names.push_back(one.name);
  return names.front() == node.name ? some_of(names) : "";
}

std::string state_of(const Examined& node) {
  if (node.runs) return "nothing is wrong";
  return keeps_from_running(node) ? "does not run" : "does not run; nothing was found that keeps it from it";
}

}  // namespace

Findings examine(const Patient& node) {
  const auto now = std::chrono::system_clock::now();
  Findings out;
  look_at_clock(node, now, out);
  look_at_disk(node, out);
  look_at_limits(node, out);
  look_at_certificates(node, now, out);
  look_at_pending_trust(node.config, out);
  look_at_keys(node, out);
  look_at_data(node, out);
  look_at_channels(node, out);
  look_at_ports(node, out);
  look_at_origins(node.config.rpc, out);
  look_at_peers(node, out);
  look_at_version(node, out);
  return out;
}

Result<std::vector<Examined>> examine_folder(const std::string& folder) {
  const auto folders = node_folders(folder);
  const Findings interrupted = find_interrupted_changes(folder);
  if (!folders && !interrupted.empty())
    return std::vector<Examined>{{.name = folder_name(folder), .findings = interrupted}};
  if (!folders) return pass(folders);
  std::vector<Examined> out;
  std::vector<Patient> patients;
  std::vector<std::string> stopped;
  for (const std::string& one : *folders) {
    const auto pid = running_process(one);
    out.push_back({.name = folder_name(one), .findings = {}, .runs = pid.has_value()});
    if (folders->size() == 1 && role_of_folder(one) != Role::node) break;
    auto config = node::load_node_config(one);
    if (const auto usable = node::check_folder_access(one); !pid && !usable)
      out.back().findings.push_back({true, "access", usable.error().text, "do so, and start the node as its own user"});
    else if (!config) out.back().findings.push_back({true, "config", config.error().text, "put that file right"});
    patients.push_back({config ? std::move(*config) : node::NodeConfig{}, pid, {}});
    if (config && !pid)
      for (const net::HostPort& listener : p2p_listeners(patients.back().config))
        stopped.push_back(net::to_text(listener));
  }
  std::vector<node::NodeConfig> configs;
  std::vector<std::future<void>> examinations;  // a node that hangs costs its own time only
  for (std::size_t i = 0; i < patients.size(); ++i) {
    configs.push_back(patients[i].config);
    if (!out[i].findings.empty()) continue;  // the rest would only follow from that
    patients[i].stopped_peers = stopped;
    examinations.push_back(std::async(std::launch::async, [&patient = patients[i], &examined = out[i]] {
      const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
      patient.channels = node::examine_channels(patient.config.folder, now.time_since_epoch().count());
      examined.findings = examine(patient);
      examined.notes =
          open_groups(patient.config, is_node_running({process_at(patient.config.folder, Role::node), patient.config}));
    }));
  }
  for (auto& one : examinations) one.get();
  compare_genesis(configs, out);
  look_at_sites(*folders, out);
  out.front().findings.insert(out.front().findings.begin(), interrupted.begin(), interrupted.end());
  return out;
}

// What several nodes have in common stands once, after their names.
Answer report(const std::vector<Examined>& nodes) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  for (const Examined& node : nodes) {
    write_node(json, node);
    for (const Finding& one : node.findings) {
      if (!one.is_advisory) answer.exit_code = kFailed;
      const std::string names = who_has(one, &Examined::findings, nodes, node);
      if (names.empty()) continue;
      add_advice(answer.text,
                 fmt::format("{}  {:<7}  {}: {}\n", names, one.stops ? "error" : "warning", one.subject, one.text),
                 fmt::format("{:>{}}fix: {}\n", "", node.name.size() + 11, one.fix));
    }
    if (node.findings.empty() || !node.runs) answer.text += fmt::format("{}  {}\n", node.name, state_of(node));
    for (const std::string& note : node.notes) {
      const std::string names = who_has(note, &Examined::notes, nodes, node);
      if (!names.empty()) answer.text += fmt::format("{}  note     {}\n", names, note);
    }
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

void add_doctor(Commands& commands) {
  auto folder = std::make_shared<std::string>();
  CLI::App& app = commands.add(commands.root(), "doctor", "look for what keeps a node from running, or soon will; exit code 0: nothing",
                               "hanse doctor /tmp/chain", [folder](Format) -> Result<Answer> {
                                 const auto examined = examine_folder(*folder);
                                 if (!examined) return pass(examined);
                                 return report(*examined);
                               });
  app.add_option("DIR", *folder, "the folder of a chain, a node or a service")->required();
}

}  // namespace hanse::admin
