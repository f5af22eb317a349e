// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/wasm_rows.hpp"

namespace hanse::state {

Bytes liquid_row_key(Suite suite, const Address& contract, BytesView storage_key) {
  const bool is_hashed = storage_key.size() > kLiquidPlainKeySizeMax;
  Bytes key = to_bytes(contract);
  key.push_back(is_hashed ? 1 : 0);
  if (is_hashed) append(key, hash_of(suite, storage_key));
  else append(key, storage_key);
  return key;
}

std::optional<Address> liquid_contract_in(BytesView state_key) {
  static const Bytes prefix = table_key(kLiquidTable, {});
  if (!as_text(state_key).starts_with(as_text(prefix))) return std::nullopt;
  return Address::of(state_key.subspan(prefix.size()));
}

}  // namespace hanse::state
