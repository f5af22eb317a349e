// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The options of `hanse dev`, and the chain derived from them. Options that anvil also has keep its names and meanings.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "admin/layout/chain_files.hpp"
#include "node/development/development_plan.hpp"
#include "node/development/state_file.hpp"

namespace hanse::admin {

// The largest balance of an account, in coins.
constexpr std::uint64_t kCoinsMax = 1'000'000'000'000;

struct DevOptions {
  ChainPlan plan;
  std::string folder;  // empty: a temporary one, removed at the end
  bool no_open = false, quiet = false;
  bool is_sm = false, uses_free_ports = false;

  // These apply when the chain is created.
  std::optional<std::uint64_t> chain_id, gas_limit, account_count, balance;
  std::optional<std::string> mnemonic;

  // These apply to a single-node, in-memory chain.
  double block_time_s = 0;
  std::optional<std::uint64_t> timestamp_s;
  std::string state_file, load_file, dump_file;

  std::string words() const;    // the mnemonic
  std::uint64_t coins() const;  // of each account
  bool is_development() const { return folder.empty() && plan.node_count == 1 && !is_sm; }
  Suite suite() const { return is_sm ? Suite::sm : Suite::standard; }
  const std::string& file_to_dump() const { return state_file.empty() ? dump_file : state_file; }
};

// Errors: bad_config, bad_key, and what reading the state gives.
Result<std::vector<KeyPair>> accounts_of(const DevOptions& options);
Result<ChainPlan> chain_of(const DevOptions& options, const std::vector<KeyPair>& accounts);
Result<node::DevelopmentPlan> development_of(const DevOptions& options, const std::vector<KeyPair>& accounts);
// Fails unless the existing chain, whose genesis is `kept`, matches the options.
Result<void> check_kept(const DevOptions& options, const std::vector<KeyPair>& accounts, const Genesis& kept);

// Returns a random port such that the loopback ports at all `offsets` from it are free. Errors: io.
Result<std::uint16_t> find_free_ports(const std::vector<unsigned>& offsets);

// State files are named as in anvil: if the path is a directory, the file is state.json in it.
std::string state_file(const std::string& path);
Result<node::SavedState> read_state(const std::string& path);              // errors name the file
Result<void> write_state(const std::string& path, std::string_view text);  // whole, or not at all

}  // namespace hanse::admin
