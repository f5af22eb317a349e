// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/dev/dev.hpp"

#include <unistd.h>

#include <filesystem>

#include "admin/dev/dev_chain.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/process/node_client.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/dev/live_output.hpp"
#include "cli/dev/run_text.hpp"
#include "client/requests/test_accounts.hpp"
#include "codec/json_writer.hpp"
#include "net/address.hpp"
#include "os/foreground_program.hpp"
#include "os/process.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/fisco2_id.hpp"

namespace hanse::cli {
namespace {

constexpr std::uint64_t kAccountsMax = 1'000, kSecondsMax = 1ull << 33;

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

const std::string& group_of(const Shown& shown) { return shown.configs.front().groups.front().id; }

// Returns the directory with the client certificate if FISCO BCOS 2.x clients can name the group.
std::optional<std::string> fisco2_certificates(const Shown& shown) {
  if (!fisco2_number_of(group_of(shown))) return std::nullopt;
  return (std::filesystem::path(shown.home) / "sdk").string();
}

std::string as_json(const Shown& shown) {
  JsonWriter json;
  json.begin_object().key("chain_id").number(shown.chain_id).key("folder").text(shown.home);
  if (const auto directory = fisco2_certificates(shown)) json.key("sdk").text(*directory);
  json.key("nodes").begin_array();
  for (std::size_t i = 0; i < shown.configs.size(); ++i) {
    json.begin_object().key("index").number(std::uint64_t{i}).key("web3").text(web3_url(shown.configs[i]).value_or(""));
    json.key("rpc").text(native_url(shown.configs[i]).value_or("").text);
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
  const bool is_known =
      i < std::size(client::kTestAccountSecrets) && to_hex(accounts[i].secret) == client::kTestAccountSecrets[i];
  return is_known ? fmt::format("test{}", i) : fmt::format("({})", i);
}

std::string as_text(const Shown& shown) {
  const auto& [options, accounts, configs, home, chain_id, more] = shown;
  std::string text = fmt::format("accounts, with {} coins each (the keys are public: use them for development only)\n",
                                 with_commas(options.coins()));
  for (std::size_t i = 0; i < accounts.size(); ++i)
    text += fmt::format("  {}  {}  {}\n", name_of(accounts, i),
                        checksum_address(options.suite(), address_of(accounts[i])), to_hex0x(accounts[i].secret));
  text += fmt::format("  mnemonic: {}\n\nchain id {}\n", printable(options.words()), chain_id);
  for (std::size_t i = 0; i < configs.size(); ++i) {
    text += fmt::format("  node{}  {}", i, client_urls(configs[i].rpc));
    if (configs[i].rpc.console_port) text += fmt::format("  metrics {}/metrics", console_url(configs[i]));
    text += "\n";
  }
  if (const auto directory = fisco2_certificates(shown))
    text += fmt::format("\nFISCO BCOS 2.x clients: use group {}, and ca.crt, sdk.crt and sdk.key from {}\n",
                        group_of(shown), *directory);
  if (configs.front().console.enabled) text += fmt::format("\nconsole {}\n", console_url(configs.front()));
  text += fmt::format("\n{}\n", options.folder.empty() ? "data is discarded on exit; use --data DIR to keep it"
                                                       : "data is stored in " + home);
  if (!accounts.empty() && name_of(accounts, 0) == "test0")
    text += fmt::format("next: hanse contract deploy FILE --from test0 --rpc {}\n",
                        options.is_sm ? native_url(configs.front()).value_or("").text + " --group " + group_of(shown)
                                      : web3_url(configs.front()).value_or(""));
  return text + more.text + "press Ctrl-C to stop\n";
}

std::map<std::string, std::string> as_environment(const Shown& shown) {
  const node::NodeConfig& first = shown.configs.front();
  return {{"HANSE_WEB3_URL", web3_url(first).value_or("")},
          {"HANSE_RPC_URL", native_url(first).value_or("").text},
          {"HANSE_CONSOLE_URL", console_url(first)},
          {"HANSE_SUITE", shown.options.is_sm ? "sm" : "standard"},
          {"HANSE_PRIVATE_KEY", shown.accounts.empty() ? "" : to_hex0x(shown.accounts.front().secret)},
          {"HANSE_DEV_DIR", shown.home},
          {"HANSE_DEV_JSON", as_json(shown)}};
}

Result<Answer> dev(DevOptions options, const std::vector<std::string>& argv, const DevExtension& extension,
                   Format format) {
  const node::StopSignals stop;  // before the thread of LiveOutput, which must inherit the blocked signals
  LiveOutput output(STDOUT_FILENO);
  options.is_sm = options.is_sm || contains_sm_chain(options.folder);
  Answer more;
  ForegroundProgram program;
  DevHooks hooks{.should_stop = [&program] { return program.poll_exit(); },
                 .before_stop = [&program] { program.finish(); }};
  if (extension.is_wanted()) {
    options.plan.node_count = std::max<std::size_t>(options.plan.node_count, 2);
    if (options.uses_free_ports) TRY(extension.choose_free_ports(options.plan.node_count));
    hooks.before_start = extension.prepare;
    hooks.after_start = [&](const std::string& home) -> Result<void> {
      more = TRY(extension.finish(home));
      return {};
    };
  }
  if (format == Format::text && !options.quiet)
    hooks.on_run = [&output](const node::RunReport& run) { output.write(text_of(run)); };
  hooks.on_ready = [&](const DevChain& chain) -> Result<void> {
    const Shown shown{options, chain.accounts, chain.configs, chain.home, chain.chain_id, more};
    if (!options.quiet) print_output(format == Format::json ? as_json(shown) : as_text(shown));
    const node::NodeConfig& first = chain.configs.front();
    for (const node::NodeConfig& config : chain.configs)
      if (serves_remote_clients(config.rpc) && config.rpc.access_policy_file.empty())
        print_notice(fmt::format("warning: {} listens on {} without access control; anyone who reaches it can use it",
                                 config.name, config.rpc.listen_host));
    if (!options.no_open && argv.empty() && first.console.enabled) open_in_browser(console_url(first));
    output.begin();
    return argv.empty() ? Result<void>() : program.start(argv, as_environment(shown));
  };
  TRY(run_dev_chain(options, hooks, stop));
  return Answer{.exit_code = static_cast<ExitCode>(program.finish())};
}

void declare(Command& app, DevOptions& options) {
  ChainPlan& plan = options.plan;
  app.add_option(
         "--nodes", plan.node_count,
         "number of nodes; a multi-node chain runs real consensus and does not provide the development RPC methods")
      ->check(Range(std::size_t{1}, kNodeCountMax))
      ->capture_default_str();
  app.add_flag("--sm", options.is_sm, "use SM2 and SM3; an SM chain serves only the FISCO BCOS API and the console");
  add_rules_options(app, plan);
  app.add_option("--dir,--data", options.folder, "store the chain in this directory (default: discard it on exit)");
  app.add_option("--web3-chain-id,--chain-id", options.chain_id, "Ethereum chain ID (default: 20200)");
  app.add_option("--accounts", options.account_count, "number of funded accounts (default: 10)")
      ->check(Range(std::uint64_t{0}, kAccountsMax));
  app.add_option("--balance", options.balance, "balance of each account, in coins (default: 10000)")
      ->check(Range(std::uint64_t{0}, kCoinsMax));
  app.add_option("--mnemonic", options.mnemonic, "mnemonic to derive the accounts from (m/44'/60'/0'/0/i)");
  app.add_option("--gas-limit", options.gas_limit, "block gas limit (default: 1000000000)");
  app.add_option("--timestamp", options.timestamp_s,
                 "Unix time of the first block, in seconds; the clock advances from this time")
      ->check(Range(std::uint64_t{0}, kSecondsMax));
  app.add_option("--block-time", options.block_time_s,
                 "mine blocks at this interval, in seconds (default: mine each transaction immediately)")
      ->check(Range(0.001, 1e6));
  Option* state = app.add_option("--state", options.state_file,
                                 "load state from this file if it exists, and save it there on exit");
  app.add_option("--load-state", options.load_file, "load initial state from a file written by anvil or --dump-state")
      ->excludes(state);
  app.add_option("--dump-state", options.dump_file, "save state to this file on exit")->excludes(state);
  app.add_flag("-q,--quiet", options.quiet, "print only errors");
  app.add_flag("--no-open", options.no_open, "do not open the console in a browser");
  add_port_options(app, plan);
  add_wasm_port_option(app, plan);
  Option* free_ports =
      app.add_flag("--free-ports", options.uses_free_ports,
                   "choose unused ports for a new chain, so that several chains can run at the same time");
  for (const char* name : {"--p2p-port", "--rpc-port", "--web3-port", "--console-port"}) free_ports->excludes(name);
}

}  // namespace

void add_dev(Commands& commands, const DevExtension& extension) {
  auto options = std::make_shared<DevOptions>();
  options->plan.node_count = 1;
  const auto argv = std::make_shared<std::vector<std::string>>();
  Command& app =
      commands.add(commands.root(), "dev", "run a development chain with funded accounts", "hanse dev",
                   [options, argv, extension](Format format) { return dev(*options, *argv, extension, format); });
  app.add_word_list(kVerbatim, *argv,
                    "command to run against the chain, given after --; the chain stops when the command exits");
  declare(app, *options);
  extension.declare(app);
}

}  // namespace hanse::cli
