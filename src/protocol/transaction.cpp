// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transaction.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/limits.hpp"
#include "protocol/rotation.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"
#include "protocol/transactions/hinted_signers.hpp"
#include "protocol/transactions/native_transaction.hpp"
#include "protocol/transactions/path_transaction.hpp"
#include "protocol/transactions/web3_transaction.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

Result<void> check_kind(Suite suite, TransactionKind kind, BytesView encoded) {
  if (encoded.size() > kTransactionBytesMax)
    return fail(Code::too_large, "the transaction is {} bytes; the limit is {}", encoded.size(), kTransactionBytesMax);
  if (kind == TransactionKind::web3 && suite != Suite::standard)
    return fail(Code::malformed, "groups that use SM cryptography do not accept Web3 transactions");
  if (kind != TransactionKind::web3 && kind != TransactionKind::native)
    return fail(Code::malformed, "unknown transaction kind {}", static_cast<int>(kind));
  return {};
}

bool hash_covers_signature(const Transaction& tx) { return tx.kind == TransactionKind::web3 || is_fisco2(tx); }

Result<void> check_chain_and_group(const GroupConfig& config, const Transaction& tx) {
  if (tx.kind == TransactionKind::web3) {
    // A legacy transaction without EIP-155 names no chain and runs on any: that is what its signer chose.
    if (tx.chain_id && *tx.chain_id != config.web3_chain_id)
      return fail(Code::wrong_chain_id, "the transaction is for chain {}, but this is chain {}", *tx.chain_id,
                  config.web3_chain_id);
    return {};
  }
  if (tx.chain_text != config.chain_id)
    return fail(Code::wrong_chain_id, "the transaction is for chain \"{}\", but this is chain {}", tx.chain_text,
                config.chain_id);
  if (tx.group_text != config.group_id)
    return fail(Code::wrong_group_id, "the transaction is for group \"{}\", but this is group {}", tx.group_text,
                config.group_id);
  return {};
}

// Returns the init code that runs in place of the input, if the transaction deploys a contract at a path.
std::optional<Bytes> converted_input(const Transaction& tx) {
  return tx.to || tx.path.empty() ? std::nullopt : liquid_init_code(tx.input, tx.abi);
}

Result<void> check_init_code_size(const GroupConfig& config, const Transaction& tx) {
  const auto converted = converted_input(tx);
  const Bytes& code = converted ? *converted : tx.input;
  const bool is_wasm = config.features.has(Feature::wasm) && is_wasm_init_code(code);
  const std::size_t limit = is_wasm ? kWasmInitCodeSizeMax : 2 * code_size_limit(config, tx.kind);
  if (code.size() <= limit) return {};
  return fail(Code::init_code_too_long, "the init code is {} bytes; the limit is {}", code.size(), limit);
}

// The native hash does not fix the boundaries between fields. Together with it, these bytes determine what executes, so
// nodes that agree on a transaction's identity also agree on its recipient.
Bytes field_layout(const Transaction& tx) {
  Bytes layout;
  for (const std::size_t size : {tx.chain_text.size(), tx.group_text.size(), tx.nonce_text.size(), tx.path.size(),
                                 tx.input.size(), tx.abi.size()})
    append_be(layout, static_cast<std::uint32_t>(size));
  append_be(layout, tx.gas_limit);
  for (const U256& amount : {tx.value, tx.gas_price, tx.max_priority_fee}) append(layout, amount.to_be());
  return layout;
}

// An imported transaction may have a type or size that a node does not admit.
Result<UnverifiedTransaction> parse_stored(Suite suite, EncodedTransaction encoded) {
  if (encoded.kind != TransactionKind::web3 || suite != Suite::standard)
    return parse_transaction(suite, std::move(encoded));
  auto parsed = parse_stored_web3_transaction(encoded.bytes);
  if (parsed) parsed->tx.encoded = std::move(encoded.bytes);
  return parsed;
}

void put_path_address(Suite suite, Transaction& tx) {
  if (tx.to || tx.path.empty() || decode_liquid_deployment(tx.input)) return;
  if (const auto path = canonical_contract_path(tx.path)) tx.to = contract_address_of_path(suite, *path);
}

}  // namespace

std::uint64_t intrinsic_gas(const Transaction& tx) {
  const auto converted = converted_input(tx);
  const Bytes& input = converted ? *converted : tx.input;
  const auto zeros = static_cast<std::uint64_t>(std::ranges::count(input, 0));
  const std::uint64_t tokens = 4 * input.size() - 3 * zeros,
                      base = 21'000;  // EIP-7623: a byte that is not zero counts four
  std::uint64_t gas = base + 4 * tokens + 25'000 * tx.authorizations.size();
  if (!tx.to) gas += 32'000 + 2 * ((input.size() + 31) / 32);
  for (const AccessListEntry& entry : tx.access_list) gas += 2'400 + 1'900 * entry.slots.size();
  return std::max(gas, base + 10 * tokens);
}

Result<Transaction> decode_transaction(Suite suite, TransactionKind kind, BytesView encoded) {
  TRY(check_kind(suite, kind, encoded));
  return decode_transaction(suite, EncodedTransaction{kind, to_bytes(encoded)});
}

Result<Transaction> decode_transaction(Suite suite, EncodedTransaction encoded) {
  auto parsed = parse_transaction(suite, std::move(encoded));
  if (!parsed) return pass(parsed);
  const std::span one(&*parsed, 1);
  put_hashes(suite, one);
  return std::move(with_signers(suite, one).front());
}

Result<Transaction> decode_stored_transaction(Suite suite, EncodedTransaction encoded, const Address& sender) {
  auto parsed = parse_stored(suite, std::move(encoded));
  if (!parsed) return pass(parsed);
  put_hashes(suite, {&*parsed, 1});
  put_sender(suite, parsed->tx, sender);
  return std::move(parsed->tx);
}

Result<UnverifiedTransaction> parse_transaction(Suite suite, EncodedTransaction encoded) {
  TRY(check_kind(suite, encoded.kind, encoded.bytes));
  if (encoded.kind == TransactionKind::native && has_fisco2_encoding(encoded.bytes)) {
    UnverifiedTransaction parsed = TRY(parse_fisco2_transaction(suite, encoded.bytes));
    parsed.named_sender = encoded.named_sender;
    return parsed;
  }
  auto parsed = encoded.kind == TransactionKind::native ? parse_native_transaction(encoded.bytes)
                                                        : parse_web3_transaction(encoded.bytes);
  if (parsed) parsed->tx.encoded = std::move(encoded.bytes), parsed->named_sender = encoded.named_sender;
  if (parsed) put_path_address(suite, parsed->tx);
  return parsed;
}

void put_hashes(Suite suite, std::span<UnverifiedTransaction> parsed) {
  std::vector<BytesView> messages;
  for (const UnverifiedTransaction& one : parsed)
    messages.push_back(hash_covers_signature(one.tx) ? one.tx.encoded : one.signed_bytes);
  std::vector<Hash> hashes(parsed.size());
  hash_each(suite, messages, hashes);
  for (std::size_t i = 0; i < parsed.size(); ++i) {
    Transaction& tx = parsed[i].tx;
    tx.hash = hashes[i];
    if (tx.kind == TransactionKind::web3) tx.identity = tx.hash;
  }
}

void put_sender(Suite suite, Transaction& tx, const Address& sender) {
  tx.sender = sender;
  if (tx.kind != TransactionKind::native) return;
  Hasher identity(suite);
  identity.update(tx.hash).update(sender);
  if (!tx.path.empty() && !system_contract(tx.path)) identity.update(field_layout(tx));
  tx.identity = identity.finish();
}

std::vector<Result<Transaction>> with_signers(Suite suite, std::span<UnverifiedTransaction> hashed) {
  return with_signers(suite, hashed, {});
}

std::vector<Result<Transaction>> with_signers(Suite suite, std::span<UnverifiedTransaction> hashed,
                                              std::span<HintSlot> hints) {
  std::vector<BytesView> messages;
  for (const UnverifiedTransaction& one : hashed)
    if (hash_covers_signature(one.tx)) messages.push_back(one.signed_bytes);  // else the hash is what was signed
  std::vector<Hash> hashes(messages.size());
  hash_each(suite, messages, hashes);
  std::vector<SignedDigest> signatures;
  for (std::size_t next = 0; const UnverifiedTransaction& one : hashed)
    signatures.push_back(
        {hash_covers_signature(one.tx) ? hashes[next++] : one.tx.hash, one.signature, true, one.named_sender});
  const auto signers = recover_all(suite, signatures, hints);

  const PublicKey nobody;
  messages.clear();
  for (const auto& signer : signers) messages.push_back(signer ? *signer : nobody);
  hashes.resize(messages.size());
  hash_each(suite, messages, hashes);                    // addresses are the ends of their keys' hashes
  std::vector<Result<Transaction>> out;
  out.reserve(hashed.size());
  for (std::size_t i = 0; i < hashed.size(); ++i) {
    UnverifiedTransaction& one = hashed[i];
    if (!one.claimed_hash.empty() && !equal(one.claimed_hash, one.tx.hash)) {
      out.push_back(fail(Code::malformed, "transaction hash mismatching: got {}, but the data hashes to {}",
                         to_hex0x(one.claimed_hash), to_hex0x(one.tx.hash)));
    } else if (!signers[i]) {
      out.push_back(fail(Code::invalid_signature, "{}", signers[i].error().text));
    } else {
      put_sender(suite, one.tx, Address::of(BytesView(hashes[i]).last(Address::kSize)));
      out.push_back(std::move(one.tx));
    }
  }
  return out;
}

Result<void> check_transaction(const GroupConfig& config, const Transaction& tx) {
  if (is_fisco2(tx) && !config.features.has(Feature::fisco2_rules))
    return fail(Code::malformed, "only groups that were created with --fisco2 accept FISCO BCOS 2.x transactions");
  // The EVM's chain ID is 0 there, so it would skip every authorisation that is not valid on all chains.
  if (!tx.authorizations.empty() && config.features.has(Feature::fisco2_rules))
    return fail(Code::malformed, "transaction type not supported: groups created with --fisco2 do not accept EIP-7702");
  TRY(check_path_transaction(config.features, tx));
  TRY(check_chain_and_group(config, tx));
  if (!tx.to) TRY(check_init_code_size(config, tx));
  if (tx.gas_limit > declared_gas_limit(config))
    return fail(Code::gas_limit_too_high, "gas limit {} exceeds this group's limit of {} per transaction", tx.gas_limit,
                declared_gas_limit(config));
  // The pool checks this for native transactions: older leaders propose them, so their bodies must be accepted here.
  const std::uint64_t gas = usable_gas_limit(config, tx);
  if (const std::uint64_t least = intrinsic_gas(tx); tx.kind == TransactionKind::web3 && gas < least)
    return fail(Code::execution_failed, "intrinsic gas too low: gas {}, minimum needed {}", gas, least);
  if (!is_fisco2(tx)) TRY(check_is_uncut(tx));
  return check_claim_nonce(config, tx);
}

}  // namespace hanse
