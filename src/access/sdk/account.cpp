// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/account.hpp"

#include <random>

#include "base/check.hpp"
#include "base/hex.hpp"

namespace hanse::sdk {

// As long as the random nonces of other FISCO BCOS clients: 128 bits, decimal.
std::string random_nonce() {
  std::random_device source;
  U256 number;
  for (int i = 0; i < 2; ++i) number.limbs[i] = std::uint64_t{source()} << 32 | source();
  return number.to_decimal();
}

Result<Account> Account::from_secret(Suite suite, const SecretKey& secret) {
  const auto key = TRY(KeyPair::from_secret(suite, secret));
  return Account{key, address_of(suite, key.public_key)};
}

Result<Account> Account::from_key(Suite suite, const KeyPair& key) {
  if (!key.device) return from_secret(suite, key.secret);
  if (key.suite != suite) return fail(Code::bad_key, "the hardware key does not match the group's crypto suite");
  return Account{key, address_of(suite, key.public_key)};
}

Result<Account> Account::from_hex(Suite suite, std::string_view secret) {
  const auto bytes = fixed_from_hex<SecretKey::kSize>(secret);
  if (!bytes) return fail(Code::bad_key, "a private key must be 64 hex digits: {}", bytes.error().text);
  return from_secret(suite, *bytes);
}

Account Account::generate(Suite suite) {
  const KeyPair key = KeyPair::generate(suite);
  return {key, address_of(suite, key.public_key)};
}

Bytes sign_web3(const Account& account, const Web3Order& order) {
  CHECK(account.key.suite == Suite::standard);
  Transaction tx;
  tx.kind = TransactionKind::web3;
  tx.type = 2;
  tx.chain_id = order.chain_id;
  tx.nonce = order.nonce;
  tx.to = order.to;
  tx.value = order.value;
  tx.input = order.input;
  tx.gas_limit = order.gas_limit;
  tx.gas_price = order.fee;
  tx.max_priority_fee = order.fee;
  return sign_web3_transaction(account.key, tx);
}

Hash web3_transaction_hash(BytesView signed_transaction) { return keccak256(signed_transaction); }

Bytes sign_native(const Account& account, const NativeOrder& order) {
  Transaction tx;
  tx.kind = TransactionKind::native;
  tx.type = 2;
  tx.nonce_text = order.nonce.empty() ? random_nonce() : order.nonce;
  tx.block_limit = order.block_limit;
  tx.to = order.to;
  tx.value = order.value;
  tx.input = order.input;
  tx.gas_limit = order.gas_limit;
  tx.abi = order.abi;
  tx.path = order.path;
  return sign_native_transaction(account.key, tx, order.chain_id, order.group_id);
}

}  // namespace hanse::sdk
