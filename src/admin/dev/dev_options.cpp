// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/dev/dev_options.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <numeric>
#include <random>

#include "client/requests/test_accounts.hpp"
#include "crypto/mnemonic.hpp"
#include "net/io.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::admin {
namespace {

// Deployment tools wait for five confirmations, so empty blocks provide them quickly.
constexpr std::uint32_t kEmptyBlocks = 5, kEmptyBlockPeriodMs = 200;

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
    if (is_set) return fail(Code::bad_config, "{} requires a single node and cannot be used with --data or --sm", name);
  return {};
}

Result<void> assign_free_ports(ChainPlan& plan) {
  const std::array ports{&plan.p2p_port, &plan.rpc_port, &plan.web3_port, &plan.console_port};
  std::vector<unsigned> offsets(ports.size() * plan.node_count);
  std::iota(offsets.begin(), offsets.end(), 0u);
  const std::uint16_t first = TRY(find_free_ports(offsets));
  for (std::size_t i = 0; i < ports.size(); ++i) *ports[i] = static_cast<std::uint16_t>(first + i * plan.node_count);
  return {};
}

}  // namespace

Result<std::uint16_t> find_free_ports(const std::vector<unsigned>& offsets) {
  constexpr int kAttempts = 100;
  std::random_device random;
  std::uniform_int_distribution<std::uint16_t> distribution(10'000, 19'000);  // below the ports of outgoing connections
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const std::uint16_t first = distribution(random);
    const auto is_free = [first](unsigned offset) {
      return net::check_port_is_free("127.0.0.1", static_cast<std::uint16_t>(first + offset)).has_value();
    };
    if (std::ranges::all_of(offsets, is_free)) return first;
  }
  return fail(Code::io, "cannot find {} free ports on 127.0.0.1", offsets.size());
}

std::string DevOptions::words() const { return mnemonic.value_or(std::string(client::kTestMnemonic)); }
std::uint64_t DevOptions::coins() const { return balance.value_or(client::kTestAccountEther); }

Result<std::vector<KeyPair>> accounts_of(const DevOptions& options) {
  const std::size_t count = options.account_count.value_or(std::size(client::kTestAccountSecrets));
  if (options.mnemonic || !options.is_sm) return keys_of_mnemonic(options.words(), count, options.suite());
  // The accounts test0 to test9 have the same private keys in both suites.
  auto keys = TRY(keys_of_mnemonic(options.words(), count));
  for (KeyPair& key : keys) key = TRY(KeyPair::from_secret(Suite::sm, key.secret));
  return keys;
}

Result<ChainPlan> chain_of(const DevOptions& options, const std::vector<KeyPair>& accounts) {
  TRY(check_alone(options));
  ChainPlan plan = options.plan;
  plan.groups = {{.id = "group0", .suite = options.suite()}};
  plan.is_for_development = true;
  number_default_ids(plan);
  if (options.uses_free_ports) TRY(assign_free_ports(plan));
  plan.balances = balances_of(options, accounts);
  plan.web3_chain_id = options.chain_id.value_or(GroupConfig().web3_chain_id);
  plan.block_gas_limit = options.gas_limit.value_or(GroupConfig().block_gas_limit);
  if (options.timestamp_s) plan.timestamp_ms = static_cast<TimeMs>(*options.timestamp_s) * 1000;
  plan.allows_any_origin = true;
  plan.secures_remote_clients = false;
  plan.history_blocks = ledger::kWholeHistory;
  if (options.folder.empty()) plan.storage = node::StorageEngine::memory;
  if (plan.node_count > 1) {
    plan.empty_blocks = kEmptyBlocks;
    plan.empty_block_period_ms = kEmptyBlockPeriodMs;
  }
  return plan;
}

Result<node::DevelopmentPlan> development_of(const DevOptions& options, const std::vector<KeyPair>& accounts) {
  node::DevelopmentPlan plan{.accounts = accounts,
                             .block_interval_ms = static_cast<TimeMs>(options.block_time_s * 1000)};
  if (options.timestamp_s) plan.clock_ms = static_cast<TimeMs>(*options.timestamp_s) * 1000;
  const bool is_new = !options.state_file.empty() && !std::filesystem::exists(state_file(options.state_file));
  const std::string& file = options.state_file.empty() ? options.load_file : options.state_file;
  if (file.empty() || is_new) return plan;
  plan.state = TRY(read_state(file));
  return plan;
}

Result<void> check_kept(const DevOptions& options, const std::vector<KeyPair>& accounts, const Genesis& kept) {
  const auto differs = [](const auto& asked, const auto& has) { return asked && *asked != has; };
  const bool asks_for_accounts = options.account_count || options.balance || options.mnemonic;
  const char* wrong = nullptr;
  if (differs(options.chain_id, kept.config.web3_chain_id)) wrong = "--chain-id";
  if (differs(options.gas_limit, kept.config.block_gas_limit)) wrong = "--gas-limit";
  if (options.plan.native_rules && !kept.config.features.has(Feature::native_rules)) wrong = "--native";
  if (options.plan.fisco2_rules && !kept.config.features.has(Feature::fisco2_rules)) wrong = "--fisco2";
  if (asks_for_accounts && balances_of(options, accounts) != kept.balances)
    wrong = "--accounts, --balance or --mnemonic";
  if (options.is_sm && kept.config.suite != Suite::sm) wrong = "--sm";
  if (wrong == nullptr) return {};
  return fail(Code::bad_config,
              "{} contains a chain that was created with different settings; omit {} or use another directory",
              options.folder, wrong);
}

namespace fs = std::filesystem;

std::string state_file(const std::string& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored) ? (fs::path(path) / "state.json").string() : path;
}

Result<node::SavedState> read_state(const std::string& path) {
  const std::string name = state_file(path);
  std::error_code ignored;  // a pipe has no size and is read regardless
  if (const auto size = fs::file_size(name, ignored); !ignored && size > node::kStateBytesMax)
    return fail(Code::too_large, "{} is too large: {} bytes, the limit is {}", name, size, node::kStateBytesMax);
  const std::string saved = TRY(read_whole_file(name, node::kStateBytesMax));
  auto state = node::parse_state(as_bytes(saved));
  return state ? std::move(state) : fail(state.error(), "{}: {}", name, state.error().text);
}

Result<void> write_state(const std::string& path, std::string_view text) {
  const std::string name = state_file(path);
  std::error_code ignored;  // the write reports any failure
  fs::create_directories(fs::absolute(name).parent_path(), ignored);
  return write_small_file(name, text, kPublicMode);
}

}  // namespace hanse::admin
