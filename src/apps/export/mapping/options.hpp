// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What to export from a group: the sections [tables], [contract.NAME] and [token.NAME]
// (docs/reference/export-tables.md).
#pragma once

#include <array>
#include <functional>
#include <set>

#include "base/config_file.hpp"
#include "protocol/types.hpp"

namespace hanse::exporter {

// The keys of [tables]. nonstandard_transfers is not a table: it adds rows to token_transfers.
constexpr std::array<std::string_view, 12> kFixedTableNames{
    "blocks",          "transactions",   "receipts",       "logs",
    "token_transfers", "contracts",      "proxy_upgrades", "undecoded_logs",
    "undecoded_calls", "coin_transfers", "tokens",         "nonstandard_transfers"};
constexpr std::string_view kCoinGapsTable = "coin_gaps";  // accompanies coin_transfers

// An event that announces new contracts.
struct FactoryOptions {
  std::string contract;   // the name of the contract that emits the event
  std::string event;      // a name or a signature
  std::string parameter;  // a name, or the position from 0 if it has none; dots lead to the members of tuples
};

struct ContractOptions {
  std::string name;
  // Each is a JSON ABI, a compiler artifact, or human-readable signatures separated by line breaks or semicolons.
  std::vector<std::string> abis;
  // Each is an address, the path of a Liquid contract, or "any".
  std::vector<std::string> addresses;
  std::vector<FactoryOptions> factories;
  std::optional<BlockNumber> from_block;  // The default is the export's first block.
  // Names or signatures. No value selects all, and an empty list selects none.
  std::optional<std::vector<std::string>> events;
  std::optional<std::vector<std::string>> methods;
};

struct KeyFile {
  std::string path;
  std::string password_file;
};

// One amount for each ciphertext, or nothing where no key can read it.
using DecryptedAmounts = std::vector<std::optional<std::uint64_t>>;
using Decrypt = std::function<Result<DecryptedAmounts>(std::span<const BytesView> ciphertexts)>;

struct TokenOptions {
  std::string name;
  std::string address;
  std::optional<BlockNumber> from_block;  // The default is the export's first block.
  std::vector<KeyFile> key_files;         // The auditor's, or those of `account`.
  std::optional<Address> account;         // If set, only its payments are decrypted.
  bool lists_unreadable = false;  // A payment that no key decrypts gets a row without an amount, instead of an error.
  Decrypt decrypt;                // If there are keys, the caller sets this before it creates a mapper.

  std::string payments_table() const;
  std::string audited_table() const;  // exists only if there are keys
  std::string_view keys_option() const { return account ? "account_keys" : "auditor_keys"; }
};

struct MappingOptions {
  std::set<std::string> fixed_tables{kFixedTableNames.begin(), kFixedTableNames.end()};
  std::vector<ContractOptions> contracts;
  std::set<std::string> implied_tables;  // the fixed tables that the file does not mention
  std::vector<TokenOptions> tokens;

  bool has_keys() const;
};

// Reads the sections and the ABI files, whose paths are relative to `directory`. In [tables] it reads only the keys of
// kFixedTableNames. Errors: bad_config.
Result<MappingOptions> read_mapping_options(ConfigFile& file, const std::string& directory);

// Returns the text of an ABI file of up to 64 MiB, after checking that it parses.
Result<std::string> read_abi_file(const std::string& path);

}  // namespace hanse::exporter
