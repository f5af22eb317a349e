// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/genesis_file.hpp"

#include <nlohmann/json.hpp>

#include "apps/migration/replay/client_keys.hpp"
#include "apps/migration/replay/json_section.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/tars.hpp"
#include "protocol/proof/trie_nodes.hpp"
#include "storage/ledger/history_writer.hpp"

namespace hanse::replay {
namespace {

constexpr std::string_view kClientKey = "hanseClient";  // In GenesisFile::config_text.

const nlohmann::json::object_t& members_of(const JsonSection& section) {
  return section.node().get_ref<const nlohmann::json::object_t&>();
}

// Applies the defaults of the client that the file was written for.
ImportedBlockInfo read_genesis_header(const JsonSection& root, const JsonSection& config, const ChainConfig& chain) {
  const bool is_besu = chain.client == Client::besu, is_goquorum = chain.client == Client::goquorum;
  const auto hash_at = [&](std::string_view key) { return root.big_number(key, true).value_or(U256()).to_be(); };
  const Hash& empty_root = proof::empty_root(Suite::standard);
  ImportedBlockInfo header{.parent_hash = hash_at("parentHash"),
                           .uncles_hash = keccak256(Bytes{0xc0}),
                           .beneficiary = root.address("coinbase").value_or(Address()),
                           .transactions_root = empty_root,
                           .receipts_root = empty_root,
                           .difficulty = root.big_number("difficulty", is_besu).value_or(U256()),
                           .gas_limit = root.number(root.has("gasLimit") ? "gasLimit" : "gasTarget").value_or(0),
                           .gas_used = is_besu ? 0 : root.number("gasUsed").value_or(0),
                           .timestamp = root.number("timestamp").value_or(0),
                           .extra_data = root.bytes("extraData"),
                           .mix_hash = hash_at("mixHash")};
  const Hash nonce = U256(root.number("nonce", is_besu).value_or(0)).to_be();
  header.nonce = FixedBytes<8>::of(BytesView(nonce).last(8));
  if (header.gas_limit == 0) header.gas_limit = is_goquorum ? 800'000'000 : 4'712'388;
  if (!is_besu && root.number("number").value_or(0) != 0) root.reject("number", "must be 0", Code::not_supported);

  const Fork fork = chain.rules_at(0, header.timestamp, false, Reading::literal).fork;
  const auto base_fee = is_goquorum ? std::nullopt : root.big_number("baseFeePerGas");
  const bool has_base_fee = is_besu ? base_fee || config.number("londonBlock") == 0u : fork >= Fork::london;
  if (!has_base_fee) return header;  // An encoded header ends at its first absent field.
  header.base_fee = base_fee.value_or(U256(1'000'000'000));
  if (fork >= Fork::shanghai) header.withdrawals_root = empty_root;
  if (fork >= Fork::cancun) {
    header.blob_gas_used = root.number("blobGasUsed", is_besu).value_or(0);
    header.excess_blob_gas = root.number("excessBlobGas", is_besu).value_or(0);
    header.parent_beacon_root = is_besu ? hash_at("parentBeaconBlockRoot") : Hash();
  }
  if (fork >= Fork::prague) header.requests_hash = sha256({});
  return header;
}

using GenesisRows = std::vector<std::pair<Bytes, Bytes>>;

void read_genesis_account(const Address& address, const JsonSection& json, bool is_besu, GenesisRows& rows) {
  state::Account account{json.big_number("balance").value_or(U256()), json.number("nonce", is_besu).value_or(0)};
  if (Bytes code = json.bytes("code", is_besu); !code.empty()) {
    account.code_hash = keccak256(code);
    rows.emplace_back(to_bytes(state::code_key(*account.code_hash)), std::move(code));
  }
  if (account == state::Account()) account = ledger::empty_account();
  rows.emplace_back(to_bytes(state::account_key(address)), tars::encode(account));
  const auto storage = json.section("storage");
  if (!storage) return;
  for (const auto& [key, text] : members_of(*storage)) {
    if (!text.is_string()) storage->reject(key, "must be a hexadecimal string");
    const Hash slot = storage->parse_number(key, key, true).to_be();
    const U256 value = storage->parse_number(key, text.is_string() ? text.get<std::string>() : "", true);
    if (!value.is_zero()) rows.emplace_back(to_bytes(state::slot_key(address, slot)), to_bytes(value.to_be()));
  }
}

Result<GenesisFile> read_genesis(std::string_view text, std::optional<Client> client) {
  const nlohmann::json json = TRY(parse_json_exactly(text));
  std::optional<Error> error;
  const JsonSection root(json, "", error);
  const auto config = root.section("config");
  if (!config) return fail(Code::bad_config, "the section \"config\" is missing; use the file that created the chain");
  if (!client) client = client_named(root.text(kClientKey).value_or(""));
  // A saved configuration has no extraData.
  if (!client && root.has("extraData")) client = correct_client(*config, root.bytes("extraData"));
  nlohmann::json saved = {{"config", config->node()}};
  if (client) saved[std::string(kClientKey)] = std::string(name_of(*client));
  GenesisFile genesis{TRY(read_chain_config(*config, client)), saved.dump(2) + "\n"};
  genesis.header = read_genesis_header(root, *config, genesis.config);

  GenesisRows rows;
  if (const auto alloc = root.section("alloc")) {
    for (const auto& [key, account] : members_of(*alloc)) {
      if (!account.is_object()) alloc->reject(key, "must be an object");
      read_genesis_account(alloc->parse_address(key, key), JsonSection(account, alloc->path_of(key), error),
                           genesis.config.client == Client::besu, rows);
    }
  }
  std::ranges::sort(rows);
  rows.erase(std::ranges::unique(rows).begin(), rows.end());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (i == 0 || rows[i].first != rows[i - 1].first) genesis.alloc.put(rows[i].first, rows[i].second);
    else
      root.reject("alloc", fmt::format("{} or one of its slots appears twice, with different values",
                                       to_hex0x(BytesView(rows[i].first).subspan(1, Address::kSize))));
  }
  TRY(root.result());
  return genesis;
}

}  // namespace

Result<GenesisFile> parse_genesis_file(std::string_view saved, const std::string& name, std::optional<Client> client) {
  auto genesis = read_genesis(TRY(decode_text(saved, name)), client);
  if (!genesis) return fail(genesis.error(), "{}: {}", name, genesis.error().text);
  return genesis;
}

}  // namespace hanse::replay
