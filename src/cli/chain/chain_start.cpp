// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_control.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/layout/local_access.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "cli/command.hpp"
#include "cli/site/health_output.hpp"
#include "codec/json_writer.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::cli {
namespace {

// A line and an object for each process. Nodes and services have an array each.
class Report {
 public:
  Report() {
    nodes_.begin_array();
    services_.begin_array();
  }
  // The caller adds its own members to the object, and ends it.
  JsonWriter& add(const LocalProcess& process, std::string_view line) {
    const bool is_node = process.role == Role::node;
    text_ += fmt::format("{}  {}\n", is_node ? process.name : label_of(process), line);
    if (is_node) return nodes_.begin_object().key("index").number(std::uint64_t{index_of(process.folder)});
    services_.begin_object().key("site").text(folder_name(site_of(process.folder)));
    return services_.key("name").text(process.name).key("role").text(site::name_of(process.role));
  }
  Answer take(ExitCode exit_code) {
    JsonWriter json;
    json.begin_object().key("nodes").raw(nodes_.end_array().take()).key("services").raw(services_.end_array().take());
    return {std::move(text_), json.end_object().take(), exit_code};
  }

 private:
  std::string text_;
  JsonWriter nodes_, services_;
};

// Returns nothing unless the process serves the console. Of a node and its standby, only the primary does.
std::optional<std::string> find_console_url(const LocalProcess& process) {
  if (!is_node(process.role) || stands_by(process)) return std::nullopt;
  const auto config = node::load_node_config(process.folder);
  if (!config || !config->console.enabled || !config->rpc.console_port) return std::nullopt;
  return local_url(config->rpc, *config->rpc.console_port, config->console.cert_file.empty());
}

std::string started_line(const LocalProcess& process) {
  std::string line = fmt::format("process {}", node::pid_text(process.pid));
  if (const auto config = load_process_config(process); config && (config->rpc.web3_port || config->rpc.native_port))
    line += "  " + client_urls(with_inherited_web3_tls(config->rpc, process.folder));
  if (const auto url = find_console_url(process)) line += "  console " + *url;
  return process.was_running ? line + "  (already running)" : line;
}

Result<Answer> chain_start(const std::string& folder, unsigned wait_s) {
  const auto [processes, problems] = TRY(start_chain(folder, wait_s, print_notice));
  Report report;
  ExitCode exit_code = kDone;
  for (std::size_t i = 0; i < processes.size(); ++i) {
    const LocalProcess& process = processes[i];
    JsonWriter& json = report.add(process, problems[i].empty() ? started_line(process) : problems[i]);
    write_pid(json, process.pid);
    json.key("started").boolean(!process.was_running && process.pid != 0);
    if (!problems[i].empty()) {
      json.key("problem").text(problems[i]);
      exit_code = kFailed;
    }
    json.end_object();
  }
  return report.take(exit_code);
}

Result<Answer> chain_stop(const std::string& folder) {
  const auto [processes, outcomes, notes] = TRY(stop_chain(folder, print_notice));
  Report report;
  for (std::size_t i = 0; i < processes.size(); ++i)
    report.add(processes[i], outcomes[i]).key("outcome").text(outcomes[i]).end_object();
  Answer answer = report.take(kDone);
  for (const std::string& note : notes) answer.text += note + '\n';
  return answer;
}

}  // namespace

void add_chain_run(Commands& commands, Command& chain) {
  struct Options {
    std::string folder;
    unsigned wait_s = kStartWithinS;
  };
  auto options = std::make_shared<Options>();
  Command& start = commands.add(chain, "start",
                                "start all stopped nodes and services and wait until they respond; if one fails to "
                                "start, the others are still started",
                                "hanse chain start /tmp/chain",
                                [options](Format) { return chain_start(options->folder, options->wait_s); });
  start.add_option("DIR", options->folder, "chain, node or service directory")->required();
  start.add_option("--timeout,--wait", options->wait_s, "seconds to wait for each node to respond")
      ->capture_default_str();
  Command& stop =
      commands.add(chain, "stop", "stop the services, then the nodes; any process still running after 15 s is killed",
                   "hanse chain stop /tmp/chain", [options](Format) { return chain_stop(options->folder); });
  stop.add_option("DIR", options->folder, "chain, node or service directory")->required();
}

}  // namespace hanse::cli
