// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "tests/conformance/ethereum/state/case.hpp"

#include "base/hex.hpp"
#include "codec/rlp.hpp"
#include "codec/tars.hpp"
#include "storage/commitment/state_trie.hpp"

namespace hanse::official {
namespace {

constexpr std::uint64_t kGasOfBlob = 1 << 17;

Bytes bytes_of(const Json& json) { return from_hex(json.get<std::string>()).value(); }
Address address_of(const Json& json) { return fixed_from_hex<20>(json.get<std::string>()).value(); }
std::uint64_t u64_of(const Json& json) { return number_of(json).limbs[0]; }

Address sender_of(const Json& key) {
  const auto pair = KeyPair::from_secret(Suite::standard, SecretKey::of(number_of(key).to_be()));
  return hanse::address_of(Suite::standard, pair.value().public_key);
}

}  // namespace

U256 number_of(const Json& json) {
  std::string digits = json.get<std::string>();
  if (digits.size() % 2) digits = "0x0" + digits.substr(2);
  return U256::from_be(from_hex(digits).value());
}

state::MapState state_of(const Json& pre) {
  state::MapState state;
  for (const auto& [name, account] : pre.items()) {
    const Address at = address_of(Json(name));
    const Bytes code = bytes_of(account.at("code"));
    const auto code_hash = code.empty() ? std::nullopt : std::optional(keccak256(code));
    if (code_hash) state.rows[to_bytes(state::code_key(*code_hash))] = code;
    state.put(at, {number_of(account.at("balance")), u64_of(account.at("nonce")), code_hash});
    for (const auto& [key, word] : account.at("storage").items())
      if (!number_of(word).is_zero()) state.put_slot(at, number_of(Json(key)), number_of(word));
  }
  return state;
}

vm::BlockInfo block_of(const Json& env, vm::Fork fork) {
  const auto field = [&](const char* name) { return env.contains(name) ? number_of(env[name]) : U256(); };
  return {.fork = fork,
          .chain_id = 1,
          .tx_gas_limit_max = fork == vm::Fork::osaka ? 1u << 24 : ~0ull,  // EIP-7825
          .gas_limit = field("currentGasLimit").limbs[0],
          .number = static_cast<BlockNumber>(field("currentNumber").limbs[0]),
          .timestamp = field("currentTimestamp").limbs[0],
          .prevrandao = field("currentRandom").to_be(),
          .beneficiary = address_of(env.at("currentCoinbase")),
          .base_fee = field("currentBaseFee").limbs[0],
          .excess_blob_gas = field("currentExcessBlobGas").limbs[0],
          .block_hash = [](BlockNumber number) { return keccak256(as_bytes(std::to_string(number))); }};
}

Transaction::Transaction(const Json& tx, const Json& indexes, const vm::BlockInfo& block) {
  const std::size_t data = indexes.at("data");
  const Json& gas = tx.at("gasLimit").at(indexes.at("gas").get<std::size_t>());
  const Json& value = tx.at("value").at(indexes.at("value").get<std::size_t>());
  input_ = bytes_of(tx.at("data").at(data));
  message.from = tx.contains("sender") ? address_of(tx["sender"]) : sender_of(tx.at("secretKey"));
  if (tx.contains("to") && !tx["to"].get<std::string>().empty()) message.to = address_of(tx["to"]);
  message.nonce = u64_of(tx.at("nonce"));
  message.gas_limit = u64_of(gas);
  message.input = input_;
  is_malformed_ = value.get<std::string>().size() > 66 || !number_of(gas).fits_u64();
  if (!is_malformed_) message.value = number_of(value);
  read_access_list(tx, data);
  read_authorizations(tx);
  read_blobs(tx, block.fork);
  read_fees(tx, block);
}

void Transaction::read_access_list(const Json& tx, std::size_t data) {
  if (!tx.contains("accessLists") || tx["accessLists"].at(data).is_null()) return;
  message.type = 1;
  for (const Json& entry : tx["accessLists"][data]) {
    auto& item = access_list_.emplace_back(AccessListEntry{.address = address_of(entry.at("address"))});
    for (const Json& key : entry.at("storageKeys")) item.slots.push_back(number_of(key).to_be());
  }
  message.access_list = access_list_;
}

void Transaction::read_authorizations(const Json& tx) {
  if (!tx.contains("authorizationList")) return;
  message.type = 4;
  for (const Json& entry : tx["authorizationList"]) {
    const U256 nonce = number_of(entry.at("nonce")),
               parity = number_of(entry.value("v", entry.value("yParity", "0x0")));
    is_malformed_ |= !nonce.fits_u64() || parity > U256(255);
    authorizations_.push_back({.chain_id = number_of(entry.at("chainId")),
                               .address = address_of(entry.at("address")),
                               .nonce = nonce.limbs[0],
                               .y_parity = static_cast<std::uint8_t>(parity.limbs[0]),
                               .r = number_of(entry.at("r")),
                               .s = number_of(entry.at("s"))});
  }
  is_malformed_ |= authorizations_.empty() || !message.to;
  message.authorizations = authorizations_;
}

void Transaction::read_blobs(const Json& tx, vm::Fork fork) {
  if (!tx.contains("blobVersionedHashes")) return;
  message.type = 3;
  for (const Json& blob : tx["blobVersionedHashes"]) blobs_.push_back(number_of(blob).to_be());
  message.blobs = blobs_;
  message.blob_fee_max = number_of(tx.at("maxFeePerBlobGas"));
  const std::size_t count_max = fork == vm::Fork::prague ? 9 : 6;  // EIP-4844, EIP-7691, EIP-7594
  is_malformed_ |= blobs_.size() > count_max || !message.to;
}

void Transaction::read_fees(const Json& tx, const vm::BlockInfo& block) {
  if (tx.contains("gasPrice")) {
    fee_max_ = message.gas_price = number_of(tx["gasPrice"]);
  } else {
    if (message.type < 2) message.type = 2;
    fee_max_ = number_of(tx.at("maxFeePerGas"));
    U256 price = number_of(tx.at("maxPriorityFeePerGas"));
    is_malformed_ |= price > fee_max_ || !add_to(price, block.base_fee);
    message.gas_price = std::min(price, fee_max_);
  }
  is_malformed_ |= fee_max_ < U256(block.base_fee);
}

bool Transaction::is_refused(const state::MapState& state) const {
  U256 cost = fee_max_, blob_cost = message.blob_fee_max;
  return is_malformed_ || !multiply_by(cost, message.gas_limit) || !add_to(cost, message.value) ||
         !multiply_by(blob_cost, blobs_.size() * kGasOfBlob) || !add_to(cost, blob_cost) ||
         cost > state.account(message.from).balance;
}

Hash state_root(const state::MapState& before, const state::StateDiff& diff) {
  state::StateDiff all;
  for (const auto& [key, value] : before.rows) all.put(key, value);
  const commitment::Trie empty;
  return commitment::commit(empty.after(commitment::commit(empty, all).value()), diff).value()->root;
}

Hash logs_hash(const std::vector<LogEntry>& logs) {
  Bytes all, list;
  for (const LogEntry& log : logs) {
    Bytes items, topics;
    rlp::put_bytes(items, log.address);
    for (const Hash& topic : log.topics) rlp::put_bytes(topics, topic);
    rlp::put_list(items, topics);
    rlp::put_bytes(items, log.data);
    rlp::put_list(all, items);
  }
  rlp::put_list(list, all);
  return keccak256(list);
}

}  // namespace hanse::official
