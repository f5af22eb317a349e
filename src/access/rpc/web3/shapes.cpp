// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/shapes.hpp"

#include "access/rpc/confined/visibility.hpp"
#include "base/hex.hpp"
#include "codec/rlp.hpp"
#include "protocol/created_address.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/transactions/web3_transaction.hpp"

namespace hanse::rpc::web3 {
namespace {

// Keccak-256 of the RLP of an empty list: a block without uncles.
constexpr std::string_view kNoUncles = "\"0x1dcc4de8dec75d7aab85b567b6ccd41ad312451b948a7413f0a142fd40d49347\"";

// SHA-256 of nothing (EIP-7685).
constexpr std::string_view kNoRequests = "\"0xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855\"";

constexpr std::uint8_t kBlobType = 3;  // EIP-4844. Only imported blocks have such transactions.
constexpr std::uint64_t kGasPerBlob = 1U << 17;

std::uint64_t unsigned_of(std::int64_t value) { return static_cast<std::uint64_t>(value); }

void write_address_or_null(JsonWriter& json, const std::optional<Address>& address) {
  if (address) json.hex(*address);
  else json.null();
}

// A native transaction is shown as a legacy one.
std::uint8_t envelope_type(const Transaction& tx) { return tx.kind == TransactionKind::web3 ? tx.type : 0; }

void write_place(JsonWriter& json, const Place* place) {
  if (!place) {
    json.key("blockHash").null().key("blockNumber").null().key("transactionIndex").null();
    return;
  }
  json.key("blockHash").hex(place->block_hash).key("blockNumber").quantity(unsigned_of(place->block_number));
  json.key("transactionIndex").quantity(std::uint64_t{place->index});
}

void write_authorizations(JsonWriter& json, const std::vector<Authorization>& list) {
  json.begin_array();
  for (const Authorization& each : list) {
    json.begin_object().key("chainId").quantity(each.chain_id).key("address").hex(each.address);
    json.key("nonce").quantity(each.nonce).key("yParity").quantity(std::uint64_t{each.y_parity});
    json.key("r").quantity(each.r).key("s").quantity(each.s).end_object();
  }
  json.end_array();
}

// Zeros for a native transaction: its signature has another form and digest.
void write_signature(JsonWriter& json, const Transaction& tx) {
  Web3Signature signature;
  if (tx.kind == TransactionKind::web3) signature = web3_signature_of(tx.encoded).value_or(signature);
  json.key("v").quantity(signature.v).key("r").quantity(signature.r).key("s").quantity(signature.s);
  if (envelope_type(tx) >= 1) json.key("yParity").quantity(signature.v);
}

void write_blob_members(JsonWriter& json, const BlobFields& blobs) {
  json.key("maxFeePerBlobGas").quantity(blobs.max_fee_per_blob_gas).key("blobVersionedHashes").begin_array();
  for (const Hash& hash : blobs.versioned_hashes) json.hex(hash);
  json.end_array();
}

std::optional<BlobFields> blobs_of(const Transaction& tx) {
  return envelope_type(tx) == kBlobType ? blob_fields_of(tx.encoded) : std::nullopt;
}

// Writes the members that do not depend on a block.
void write_signed_members(JsonWriter& json, const Transaction& tx) {
  const std::uint8_t type = envelope_type(tx);
  json.key("hash").hex(tx.hash).key("type").quantity(std::uint64_t{type}).key("from").hex(tx.sender).key("to");
  write_address_or_null(json, tx.to);
  json.key("nonce").quantity(tx.nonce).key("value").quantity(tx.value).key("gas").quantity(tx.gas_limit);
  if (type >= 2)
    json.key("maxFeePerGas").quantity(tx.gas_price).key("maxPriorityFeePerGas").quantity(tx.max_priority_fee);
  else json.key("gasPrice").quantity(tx.gas_price);
  json.key("input").hex(tx.input);
  if (tx.chain_id) json.key("chainId").quantity(*tx.chain_id);
  if (type >= 1) write_access_list(json.key("accessList"), tx.access_list);
  if (type == 4) write_authorizations(json.key("authorizationList"), tx.authorizations);
  if (const auto blobs = blobs_of(tx)) write_blob_members(json, *blobs);
  write_signature(json, tx);
}

// Go's client takes another root than that of an empty trie for a sign that transactions are missing.
const Hash& root_or_empty(const Hash& root) {
  static const Hash empty = *fixed_from_hex<32>("56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421");
  return root.is_zero() ? empty : root;
}

// What Ethereum's header has and ours has no use for.
void write_constants(JsonWriter& json, std::uint64_t base_fee) {
  json.key("sha3Uncles").raw(kNoUncles).key("difficulty").raw("\"0x0\"").key("baseFeePerGas").quantity(base_fee);
  // Ours is longer than the 32 bytes that clients allow; the native port shows it.
  json.key("extraData").raw("\"0x\"");
}

// Of Shanghai, Cancun and Prague: there is no beacon chain, so they stand for none of what it brings. Tools that run
// such rules upon a block, as a fork of this chain does, want them to be there.
void write_beacon_fields(JsonWriter& json) {
  json.key("withdrawalsRoot")
      .hex(root_or_empty({}))
      .key("blobGasUsed")
      .raw("\"0x0\"")
      .key("excessBlobGas")
      .raw("\"0x0\"");
  json.key("parentBeaconBlockRoot").hex(Hash()).key("requestsHash").raw(kNoRequests);
}

// Also where a creation that failed would have been: clients tell by it what the transaction was.
std::optional<Address> contract_of(const Transaction& tx, const Receipt& receipt) {
  if (tx.to) return std::nullopt;
  if (receipt.contract_address || tx.kind != TransactionKind::web3) return receipt.contract_address;
  return created_address(Suite::standard, tx.sender, tx.nonce);
}

// An old header has only the fields of its own fork.
void write_old_header(JsonWriter& json, const ImportedBlockInfo& old, const Hash& hash, const Bloom* bloom) {
  json.key("number").quantity(old.number).key("hash").hex(hash).key("nonce").hex(old.nonce);
  json.key("miner").hex(old.beneficiary).key("parentHash").hex(old.parent_hash);
  json.key("timestamp").quantity(old.timestamp).key("stateRoot").hex(old.state_root);
  json.key("transactionsRoot").hex(root_or_empty(old.transactions_root));
  json.key("receiptsRoot").hex(old.receipts_root).key("logsBloom");
  bloom != nullptr ? json.hex(*bloom) : json.null();
  json.key("mixHash").hex(old.mix_hash).key("gasLimit").quantity(old.gas_limit).key("gasUsed").quantity(old.gas_used);
  json.key("sha3Uncles").hex(old.uncles_hash).key("difficulty").quantity(old.difficulty);
  json.key("extraData").hex(old.extra_data);
  if (old.base_fee) json.key("baseFeePerGas").quantity(*old.base_fee);
  if (old.withdrawals_root) json.key("withdrawalsRoot").hex(*old.withdrawals_root);
  if (old.blob_gas_used) json.key("blobGasUsed").quantity(*old.blob_gas_used);
  if (old.excess_blob_gas) json.key("excessBlobGas").quantity(*old.excess_blob_gas);
  if (old.parent_beacon_root) json.key("parentBeaconBlockRoot").hex(*old.parent_beacon_root);
  if (old.requests_hash) json.key("requestsHash").hex(*old.requests_hash);
}

// The total difficulty is not stored, and geth no longer shows it either.
void write_old_body(JsonWriter& json, const ImportedBlockInfo& old, std::size_t size) {
  json.key("size").quantity(std::uint64_t{size}).key("uncles").begin_array();
  for (const Hash& hash : old.uncle_hashes) json.hex(hash);
  json.end_array();
  if (!old.withdrawals) return;
  json.key("withdrawals").begin_array();
  for (const Withdrawal& one : *old.withdrawals) {
    json.begin_object().key("index").quantity(one.index).key("validatorIndex").quantity(one.validator_index);
    json.key("address").hex(one.address).key("amount").quantity(one.amount_gwei).end_object();
  }
  json.end_array();
}

// Appends the items of a block that follow its transactions.
void append_old_body(Bytes& items, const ImportedBlockInfo& old) {
  Bytes uncles;
  for (const Bytes& uncle : old.uncles) append(uncles, uncle);
  rlp::put_list(items, uncles);
  if (!old.withdrawals) return;
  Bytes withdrawals;
  for (const Withdrawal& one : *old.withdrawals) {
    Bytes fields;
    rlp::put_uint(fields, one.index);
    rlp::put_uint(fields, one.validator_index);
    rlp::put_bytes(fields, one.address);
    rlp::put_uint(fields, one.amount_gwei);
    rlp::put_list(withdrawals, fields);
  }
  rlp::put_list(items, withdrawals);
}

void write_head_members(JsonWriter& json, const WholeBlock& whole, bool with_bloom = true) {
  const auto& [block, receipts, gas_limit, instead, pending] = whole;
  const BlockHeader& header = block.header;
  const EthereumHead head = shown_head(whole);
  if (const auto old = imported_block_of(header)) {
    const Bloom bloom = bloom_of(receipts);  // A confined reader gets only some receipts.
    write_old_header(json, *old, head.hash, with_bloom ? &bloom : nullptr);
    return;
  }
  json.key("number").quantity(unsigned_of(header.number));
  if (pending) json.key("hash").null().key("nonce").null().key("miner").null();
  else
    json.key("hash")
        .hex(head.hash)
        .key("nonce")
        .raw("\"0x0000000000000000\"")
        .key("miner")
        .hex(instead.beneficiary.value_or(miner_of(header)));
  json.key("parentHash").hex(head.parent_hash).key("timestamp").quantity(unsigned_of(header.timestamp_ms / 1000));
  json.key("stateRoot").hex(header.state_root).key("transactionsRoot").hex(head.transactions_root);
  json.key("receiptsRoot").hex(head.receipts_root).key("logsBloom");
  with_bloom ? json.hex(bloom_of(receipts)) : json.null();
  json.key("mixHash").hex(shown_mix_hash(whole));
  json.key("gasLimit").quantity(head.gas_limit).key("gasUsed").quantity(header.gas_used);
  write_constants(json, instead.base_fee.value_or(0));
  write_beacon_fields(json);
}

void write_body_members(JsonWriter& json, const WholeBlock& whole) {
  const port::BlockView& block = whole.block;
  if (const auto old = imported_block_of(block.header)) {
    write_old_body(json, *old, raw_block(whole).size());
    return;
  }
  json.key("totalDifficulty").raw("\"0x0\"").key("uncles").begin_array().end_array();
  json.key("withdrawals").begin_array().end_array();
  json.key("size").quantity(std::uint64_t{block.size});
}

void write_receipt_members(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Place& place,
                           bool with_logs) {
  json.key("transactionHash").hex(tx.hash).key("type").quantity(std::uint64_t{envelope_type(tx)});
  write_place(json, &place);
  json.key("from").hex(tx.sender).key("to");
  write_address_or_null(json, tx.to);
  json.key("contractAddress");
  write_address_or_null(json, contract_of(tx, receipt));
  if (receipt.post_state) json.key("root").hex(*receipt.post_state);
  else json.key("status").quantity(std::uint64_t{receipt.status == 0});
  json.key("gasUsed").quantity(receipt.gas_used).key("cumulativeGasUsed").quantity(receipt.cumulative_gas_used);
  json.key("effectiveGasPrice").quantity(receipt.effective_gas_price);
  if (const auto blobs = blobs_of(tx)) json.key("blobGasUsed").quantity(kGasPerBlob * blobs->versioned_hashes.size());
  if (receipt.status != 0 && !receipt.output.empty()) json.key("revertReason").hex(receipt.output);  // as in Besu
  if (receipt.status != 0 && !receipt.message.empty()) json.key("failureReason").text(receipt.message);
  if (!with_logs) {
    json.key("logsBloom").null().key("logs").null();
    return;
  }
  json.key("logsBloom").hex(bloom_of({&receipt, 1})).key("logs").begin_array();
  for (std::uint32_t i = 0; i < receipt.logs.size(); ++i) {
    if (confined::is_placeholder(receipt.logs[i])) continue;
    write_log(json, receipt.logs[i], place, tx.hash, receipt.first_log_index + i);
  }
  json.end_array();
}

}  // namespace

EthereumHead shown_head(const WholeBlock& whole) {
  const BlockHeader& header = whole.block.header;
  return ethereum_head_of(header).value_or(EthereumHead{whole.block.hash, header.parent_hash,
                                                        root_or_empty(header.transactions_root),
                                                        root_or_empty(header.receipts_root), whole.gas_limit});
}

Hash shown_mix_hash(const WholeBlock& whole) {
  return whole.instead.prevrandao.value_or(whole.block.prevrandao.value_or(mix_hash_of(whole.block.header)));
}

Bytes raw_header(const WholeBlock& whole) {
  return encode_ethereum_header(whole.block.header, shown_head(whole), bloom_of(whole.receipts), shown_mix_hash(whole));
}

Bytes raw_block(const WholeBlock& whole) {
  Bytes transactions;
  for (const Transaction& tx : whole.block.transactions) {
    Bytes leaf;
    append_transaction_leaf(leaf, tx);
    // EIP-2718: a legacy transaction is a list, and a typed one is a string.
    if (tx.kind == TransactionKind::web3 && tx.type == 0) append(transactions, leaf);
    else rlp::put_bytes(transactions, leaf);
  }
  Bytes items = raw_header(whole);
  rlp::put_list(items, transactions);
  if (const auto old = imported_block_of(whole.block.header)) {
    append_old_body(items, *old);
  } else {
    rlp::put_list_head(items, 0);  // uncles
    rlp::put_list_head(items, 0);  // withdrawals
  }
  Bytes block;
  rlp::put_list(block, items);
  return block;
}

Result<std::string> uncle_json(BytesView header_rlp) {
  Bytes items = to_bytes(header_rlp);
  rlp::put_list_head(items, 0);
  Bytes without_transactions;
  rlp::put_list(without_transactions, items);
  const auto uncle = TRY(decode_imported_block(without_transactions));
  rlp::put_list_head(items, 0);
  Bytes block;
  rlp::put_list(block, items);
  JsonWriter json;
  write_old_header(json.begin_object(), uncle, keccak256(header_rlp), &uncle.bloom);
  write_old_body(json, uncle, block.size());
  return json.end_object().take();
}

Place place_of(const port::BlockView& block) {
  return {web3_hash_of(block.header, block.hash), block.header.number, 0, block.header.timestamp_ms};
}

Place place_of(const Receipt& receipt, const port::TransactionView& view) {
  return {view.ethereum_block_hash.value_or(view.block_hash), receipt.block_number, receipt.transaction_index,
          view.block_time_ms};
}

void write_access_list(JsonWriter& json, const std::vector<AccessListEntry>& list) {
  json.begin_array();
  for (const AccessListEntry& entry : list) {
    json.begin_object().key("address").hex(entry.address).key("storageKeys").begin_array();
    for (const Hash& slot : entry.slots) json.hex(slot);
    json.end_array().end_object();
  }
  json.end_array();
}

void write_transaction(JsonWriter& json, const Transaction& tx, const Receipt* receipt, const Place* place) {
  write_signed_members(json.begin_object(), tx);
  if (envelope_type(tx) >= 2) json.key("gasPrice").quantity(receipt ? receipt->effective_gas_price : tx.gas_price);
  write_place(json, place);
  if (place) json.key("blockTimestamp").quantity(unsigned_of(place->block_time_ms / 1000));
  else json.key("blockTimestamp").null();
  json.end_object();
}

void write_unsigned_transaction(JsonWriter& json, const Transaction& tx) {
  write_signed_members(json.begin_object(), tx);
  json.end_object();
}

void write_log(JsonWriter& json, const LogEntry& log, const Place& place, const Hash& transaction_hash,
               std::uint32_t log_index, std::string_view path) {
  json.begin_object().key("address");
  if (path.empty()) json.hex(log.address);
  else json.text(path);
  json.key("topics").begin_array();
  for (const Hash& topic : log.topics) json.hex(topic);
  json.end_array().key("data").hex(log.data);
  write_place(json, &place);
  json.key("blockTimestamp").quantity(unsigned_of(place.block_time_ms / 1000));
  json.key("transactionHash").hex(transaction_hash).key("logIndex").quantity(std::uint64_t{log_index});
  json.key("removed").boolean(false).end_object();
}

void write_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Place& place) {
  write_receipt_members(json.begin_object(), tx, receipt, place, true);
  json.end_object();
}

void write_dated_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Place& place,
                         bool with_logs) {
  write_receipt_members(json.begin_object(), tx, receipt, place, with_logs);
  json.key("timestamp").number(place.block_time_ms / 1000).end_object();
}

void write_head(JsonWriter& json, const WholeBlock& whole) {
  write_head_members(json.begin_object(), whole);
  json.end_object();
}

void write_block(JsonWriter& json, const WholeBlock& whole, bool full) {
  write_block_members(json.begin_object(), whole, full);
  json.end_object();
}

void write_block_summary(JsonWriter& json, const WholeBlock& whole) {
  write_head_members(json, whole, false);
  write_body_members(json, whole);
  json.key("transactionCount").number(std::uint64_t{whole.block.transaction_hashes.size()});
}

void write_block_members(JsonWriter& json, const WholeBlock& whole, bool full) {
  const auto& [block, receipts, gas_limit, instead, pending] = whole;
  write_head_members(json, whole);
  write_body_members(json, whole);
  const Place first = place_of(block);
  json.key("transactions").begin_array();
  for (std::size_t i = 0; i < block.transaction_hashes.size(); ++i) {
    if (!full) {
      json.hex(block.transaction_hashes[i]);
    } else if (pending) {
      write_transaction(json, block.transactions[i], nullptr, nullptr);
    } else if (i < block.transactions.size() && i < receipts.size()) {
      const Place place = first.of(receipts[i]);
      write_transaction(json, block.transactions[i], &receipts[i], &place);
    }
  }
  json.end_array();
}

}  // namespace hanse::rpc::web3
