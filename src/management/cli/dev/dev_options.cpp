// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/dev/dev_options.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/hex.hpp"
#include "crypto/mnemonic.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/admin/chain/state_files.hpp"
#include "management/admin/chain/test_accounts.hpp"
#include "protocol/genesis.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::cli {
namespace {

// Deployment tools wait for five confirmations, of which a developer should not notice much.
constexpr std::uint32_t kEmptyBlocks = 5, kEmptyBlockPeriodMs = 200;
constexpr std::uint64_t kAccountsMax = 1'000, kCoinsMax = 1'000'000'000'000, kSecondsMax = 1ull << 33;

std::map<Address, U256> balances_of(const DevOptions& options, const std::vector<KeyPair>& accounts) {
  U256 wei = options.coins();
  static_cast<void>(multiply_by(wei, 1'000'000'000'000'000'000));  // kCoinsMax of them fit
  std::map<Address, U256> balances;
  for (const KeyPair& key : accounts) balances[address_of(key.suite, key.public_key)] = wei;
  return balances;
}

Result<void> check_alone(const DevOptions& options) {
  if (options.is_development()) return {};
  for (const auto& [name, is_set] : {std::pair{"--block-time", options.block_time_s != 0},
                                     {"--timestamp", options.timestamp_s.has_value()},
                                     {"--state", !options.state_file.empty()},
                                     {"--load-state", !options.load_file.empty()},
                                     {"--dump-state", !options.dump_file.empty()}})
    if (is_set) return fail(Code::bad_config, "{} needs one node without --data, whose blocks nobody else has", name);
  return {};
}

}  // namespace

std::string DevOptions::words() const { return mnemonic.value_or(std::string(kTestMnemonic)); }
std::uint64_t DevOptions::coins() const { return balance.value_or(kTestAccountEther); }

void declare(CLI::App& app, DevOptions& options) {
  ChainPlan& plan = options.plan;
  app.add_option("--nodes", plan.node_count,
                 "how many; more than one agree as on a real chain, without the development methods")
      ->check(CLI::Range(std::size_t{1}, kNodeCountMax))
      ->capture_default_str();
  app.add_flag("--native", plan.native_rules, kNativeHelp);
  app.add_option("--data", options.folder, "keep the chain in this folder; without it everything is forgotten");
  app.add_option("--chain-id", options.chain_id, "what wallets sign for; 20200 without it");
  app.add_option("--accounts", options.account_count, "how many accounts have coins; 10 without it")
      ->check(CLI::Range(std::uint64_t{0}, kAccountsMax));
  app.add_option("--balance", options.balance, "the coins of each; 10000 without it")
      ->check(CLI::Range(std::uint64_t{0}, kCoinsMax));
  app.add_option("--mnemonic", options.mnemonic, "whose accounts they are (m/44'/60'/0'/0/i)");
  app.add_option("--gas-limit", options.gas_limit, "of a block; 1000000000 without it");
  app.add_option("--timestamp", options.timestamp_s, "the first block's time, in seconds, from which the clock goes on")
      ->check(CLI::Range(std::uint64_t{0}, kSecondsMax));
  app.add_option("--block-time", options.block_time_s,
                 "seconds from one block to the next, with or without transactions; without it each transaction has a "
                 "block at once")
      ->check(CLI::Range(0.001, 1e6));
  CLI::Option* state =
      app.add_option("--state", options.state_file, "a file for --load-state, if it is there, and --dump-state");
  app.add_option("--load-state", options.load_file,
                 "begin with the accounts of this file, which anvil or --dump-state wrote")
      ->excludes(state);
  app.add_option("--dump-state", options.dump_file, "write the accounts to this file at the end")->excludes(state);
  app.add_flag("-q,--quiet", options.quiet, "print nothing but errors");
  app.add_flag("--no-open", options.no_open, "do not open the console in a browser");
  add_port_options(app, plan);
}

Result<std::vector<KeyPair>> accounts_of(const DevOptions& options) {
  return keys_of_mnemonic(options.words(), options.account_count.value_or(std::size(kTestAccountSecrets)));
}

Result<ChainPlan> chain_of(const DevOptions& options, const std::vector<KeyPair>& accounts) {
  if (const auto alone = check_alone(options); !alone) return pass(alone);
  ChainPlan plan = options.plan;
  plan.groups = {{.id = "group0"}};
  plan.balances = balances_of(options, accounts);
  plan.web3_chain_id = options.chain_id.value_or(plan.web3_chain_id);
  plan.block_gas_limit = options.gas_limit.value_or(GroupConfig().block_gas_limit);
  if (options.timestamp_s) plan.timestamp_ms = static_cast<TimeMs>(*options.timestamp_s) * 1000;
  plan.allows_any_origin = true;
  plan.history_blocks = ledger::kWholeHistory;
  if (options.folder.empty()) plan.storage = node::StorageEngine::memory;
  if (plan.node_count > 1) plan.empty_blocks = kEmptyBlocks, plan.empty_block_period_ms = kEmptyBlockPeriodMs;
  return plan;
}

Result<node::DevelopmentPlan> development_of(const DevOptions& options, const std::vector<KeyPair>& accounts) {
  node::DevelopmentPlan plan{.accounts = accounts,
                             .block_interval_ms = static_cast<TimeMs>(options.block_time_s * 1000)};
  if (options.timestamp_s) plan.clock_ms = static_cast<TimeMs>(*options.timestamp_s) * 1000;
  const bool is_new = !options.state_file.empty() && !std::filesystem::exists(state_file(options.state_file));
  const std::string& file = options.state_file.empty() ? options.load_file : options.state_file;
  if (file.empty() || is_new) return plan;
  auto state = read_state(file);
  if (!state) return pass(state);
  plan.state = std::move(*state);
  return plan;
}

Result<void> check_kept(const DevOptions& options, const std::vector<KeyPair>& accounts, const Genesis& kept) {
  const auto differs = [](const auto& asked, const auto& has) { return asked && *asked != has; };
  const bool asks_for_accounts = options.account_count || options.balance || options.mnemonic;
  const char* wrong = nullptr;
  if (differs(options.chain_id, kept.config.web3_chain_id)) wrong = "--chain-id";
  if (differs(options.gas_limit, kept.config.block_gas_limit)) wrong = "--gas-limit";
  if (options.plan.native_rules && !kept.config.features.has(Feature::native_rules)) wrong = "--native";
  if (asks_for_accounts && balances_of(options, accounts) != kept.balances)
    wrong = "--accounts, --balance or --mnemonic";
  if (wrong == nullptr) return {};
  return fail(Code::bad_config, "{} holds a chain that began otherwise: leave {} out, or name another folder",
              options.folder, wrong);
}

}  // namespace hanse::cli
