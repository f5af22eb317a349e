// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/storage.hpp"

#include "storage/state/wasm_rows.hpp"

namespace hanse::liquid {
namespace {

Result<Bytes> row_key(precompiled::Call& call, const Address& contract, BytesView key) {
  if (key.size() > state::kLiquidPlainKeySizeMax) TRY(call.charge(key.size()));  // for hashing it
  return state::liquid_row_key(call.config.suite, contract, key);
}

}  // namespace

Result<Bytes> get_storage(precompiled::Call& call, const Address& contract, BytesView key) {
  const Bytes row = TRY(row_key(call, contract, key));
  Bytes value = TRY(call.row(state::kLiquidTable, row)).value_or(Bytes());
  if (value.size() > kStorageReadSizeMax)
    return fail(Code::too_large, "a stored value has {} bytes, but getStorage reads at most {}", value.size(),
                kStorageReadSizeMax);
  return value;
}

Result<void> set_storage(precompiled::Call& call, const Address& contract, BytesView key, BytesView value) {
  const Bytes row = TRY(row_key(call, contract, key));
  const Bytes current = TRY(call.row(state::kLiquidTable, row)).value_or(Bytes());
  if (equal(current, value)) return {};
  return call.set_row(state::kLiquidTable, row, value.empty() ? std::nullopt : std::optional(to_bytes(value)));
}

}  // namespace hanse::liquid
