// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/dev/dev.hpp"

#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <future>

#include "access/net/address.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "management/cli/dev/dev_options.hpp"
#include "management/cli/dev/live_output.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/process/node_process.hpp"
#include "management/cli/dev/run_text.hpp"
#include "management/admin/chain/state_files.hpp"
#include "management/admin/chain/test_accounts.hpp"
#include "os/process.hpp"
#include "node/process/node_process.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/genesis.hpp"

namespace hanse::cli {
namespace {

Result<std::vector<node::NodeConfig>> load_configs(const std::string& folder) {
  const auto folders = chain_nodes(folder);
  if (!folders) return pass(folders);
  std::vector<node::NodeConfig> configs;
  for (const std::string& one : *folders) {
    auto config = node::load_node_config(one);
    if (!config) return pass(config);
    if (config->site.has_services())
      return fail(Code::bad_config, "{} is a Pro site, which is several processes: `hanse chain start {}` runs it", one,
                  folder);
    config->rpc.javascript_tracers = true;  // its clients are the developer's
    if (config->console == node::ConsoleConfig() && config->rpc.console_port)
      config->console = {.enabled = true, .local_role = node::ConsoleRole::admin, .index = node::IndexDepth::calls};
    config->console.is_development = true;
    configs.push_back(std::move(*config));
  }
  return configs;
}

Result<std::vector<std::unique_ptr<node::NodeProcess>>> start_nodes(
    const std::vector<node::NodeConfig>& configs, const std::optional<node::DevelopmentPlan>& development) {
  std::vector<std::future<Result<std::unique_ptr<node::NodeProcess>>>> starting;
  for (const node::NodeConfig& config : configs)
    starting.push_back(std::async(std::launch::async,
                                  [&config, &development] { return node::NodeProcess::start(config, development); }));
  std::vector<std::unique_ptr<node::NodeProcess>> nodes;
  std::optional<Error> problem;
  for (auto& one : starting) {
    auto process = one.get();
    if (process) nodes.push_back(std::move(*process));
    else if (!problem) problem = process.error();
  }
  if (problem) return std::unexpected(*problem);
  return nodes;
}

// What is shown at the beginning.
struct Shown {
  const DevOptions& options;
  const std::vector<KeyPair>& accounts;
  const std::vector<node::NodeConfig>& configs;
  const std::string& home;
  std::uint64_t chain_id;
  const Answer& more;  // of the extension
};

Address address_of(const KeyPair& key) { return hanse::address_of(key.suite, key.public_key); }

std::string console_url(const node::NodeConfig& config) {
  if (!config.rpc.console_port) return "";
  return "http://" + net::to_text({net::reachable_host(config.rpc.listen_host), *config.rpc.console_port});
}

// In a session of its own, so that Ctrl-C leaves the browser open. Where there is no xdg-open, the address was printed.
void open_in_browser(const std::string& url) {
  const bool has_display = std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr;
  if (has_display && ::isatty(STDOUT_FILENO) != 0)
    static_cast<void>(run_program({.argv = {"setsid", "--fork", "xdg-open", url}}, {}));
}

std::string as_json(const Shown& shown) {
  JsonWriter json;
  json.begin_object().key("chain_id").number(shown.chain_id).key("folder").text(shown.home);
  json.key("nodes").begin_array();
  for (std::size_t i = 0; i < shown.configs.size(); ++i) {
    json.begin_object().key("index").number(std::uint64_t{i}).key("web3").text(web3_url(shown.configs[i]).value_or(""));
    json.key("rpc").text(native_url(shown.configs[i]).value_or(""));
    json.key("console").text(console_url(shown.configs[i])).end_object();
  }
  json.end_array().key("accounts").begin_array();
  for (const KeyPair& key : shown.accounts)
    json.begin_object().key("address").hex(address_of(key)).key("key").hex(key.secret).end_object();
  json.end_array();
  if (!shown.more.json.empty()) json.key("fabric").raw(shown.more.json);
  return json.end_object().take();
}

std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t left = text.size(); left > 3;) text.insert(left -= 3, ",");
  return text;
}

// "test3" where the other commands know the account by that name.
std::string name_of(const std::vector<KeyPair>& accounts, std::size_t i) {
  const bool is_known = i < std::size(kTestAccountSecrets) && to_hex(accounts[i].secret) == kTestAccountSecrets[i];
  return is_known ? fmt::format("test{}", i) : fmt::format("({})", i);
}

std::string as_text(const Shown& shown) {
  const auto& [options, accounts, configs, home, chain_id, more] = shown;
  std::string text =
      fmt::format("accounts, {} each; their keys are public: for development only\n", with_commas(options.coins()));
  for (std::size_t i = 0; i < accounts.size(); ++i)
    text += fmt::format("  {}  {}  {}\n", name_of(accounts, i),
                        checksum_address(Suite::standard, address_of(accounts[i])), to_hex0x(accounts[i].secret));
  text += fmt::format("  mnemonic: {}\n\nchain id {}\n", printable(options.words()), chain_id);
  for (std::size_t i = 0; i < configs.size(); ++i) {
    text += fmt::format("  node{}  {}", i, client_urls(configs[i].rpc));
    if (configs[i].rpc.console_port) text += fmt::format("  metrics {}/metrics", console_url(configs[i]));
    text += "\n";
  }
  if (configs.front().console.enabled) text += fmt::format("\nconsole {}\n", console_url(configs.front()));
  text += fmt::format("\n{}\n", options.folder.empty() ? "nothing is kept; --data DIR keeps the chain" : "kept in " + home);
  if (!accounts.empty() && name_of(accounts, 0) == "test0")
    text +=
        fmt::format("next: hanse contract deploy FILE --from test0 --rpc {}\n", web3_url(configs.front()).value_or(""));
  return text + more.text + "Ctrl-C stops\n";
}

void print(const std::string& text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
  std::fflush(stdout);
}

Result<std::vector<NodeLock>> lock(const std::vector<node::NodeConfig>& configs) {
  std::vector<NodeLock> locks;
  for (const node::NodeConfig& config : configs) {
    auto lock = NodeLock::take(config.folder);
    if (!lock) return pass(lock);
    locks.push_back(std::move(*lock));
  }
  return locks;
}

Result<Answer> dev(DevOptions options, const DevExtension& extension, Format format) {
  if (extension.is_wanted()) options.plan.node_count = std::max<std::size_t>(options.plan.node_count, 2);
  allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);                        // a peer that went away is an error of one write, not the end
  const StopSignals stop;
  const auto accounts = accounts_of(options);
  if (!accounts) return pass(accounts);
  const auto plan = chain_of(options, *accounts);
  if (!plan) return pass(plan);
  std::optional<TemporaryFolder> temporary;   // goes away with the process when nobody asked to keep it
  if (options.folder.empty()) temporary.emplace("dev");
  const std::string home = temporary ? temporary->path().string() : options.folder;
  if (!chain_nodes(home))
    if (auto written = write_chain(*plan, home); !written) return pass(written);
  if (auto prepared = extension.is_wanted() ? extension.prepare(home) : Result<void>(); !prepared)
    return pass(prepared);
  const auto configs = load_configs(home);
  if (!configs) return pass(configs);
  const auto genesis = Genesis::load(configs->front().groups.front().genesis_file);
  if (!genesis) return pass(genesis);
  if (const auto same = check_kept(options, *accounts, *genesis); !same) return pass(same);
  auto locks = lock(*configs);
  if (!locks) return pass(locks);

  // Alone and in memory it is a developer's own chain; else one like a real one.
  LiveOutput output(STDOUT_FILENO);
  std::optional<node::DevelopmentPlan> development;
  if (options.is_development()) {
    auto own = development_of(options, *accounts);
    if (!own) return pass(own);
    const bool is_told = format == Format::text && !options.quiet;
    if (is_told) own->watcher = [&output](const node::RunReport& run) { output.write(text_of(run)); };
    development = std::move(*own);
  }
  auto nodes = start_nodes(*configs, development);
  if (!nodes) return pass(nodes);
  const auto more = extension.is_wanted() ? extension.finish(home) : Answer();
  if (!more) return more;
  for (NodeLock& one : *locks)
    if (const auto told = one.tell_serving(); !told) return pass(told);
  const Shown shown{options, *accounts, *configs, home, genesis->config.web3_chain_id, *more};
  if (!options.quiet) print(format == Format::json ? as_json(shown) + "\n" : as_text(shown));
  if (!options.no_open && configs->front().console.enabled) open_in_browser(console_url(configs->front()));
  output.begin();
  stop.wait();
  const std::string& file = options.file_to_dump();
  const auto state = file.empty() ? Result<std::string>() : nodes->front()->dump_state();
  nodes->clear();
  if (!state) return pass(state);
  const auto dumped = file.empty() ? Result<void>() : write_state(file, *state);
  return dumped ? Result<Answer>(Answer{}) : pass(dumped);
}

}  // namespace

void add_dev(Commands& commands, const DevExtension& extension) {
  auto options = std::make_shared<DevOptions>();
  options->plan.node_count = 1;
  CLI::App& app =
      commands.add(commands.root(), "dev", "a development chain in one process, with funded accounts, until Ctrl-C",
                   "hanse dev", [options, extension](Format format) { return dev(*options, extension, format); });
  declare(app, *options);
  extension.declare(app);
}

}  // namespace hanse::cli
