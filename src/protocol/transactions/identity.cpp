// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/identity.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "protocol/rotation.hpp"
#include "protocol/system_contracts.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"
#include "protocol/transactions/native_transaction.hpp"

namespace hanse {
namespace {

// No Web3 transaction starts with these bytes, so none can have a native transaction's identity.
constexpr std::string_view kIdentityV2Domain = "hanse/tx/2";

// Together with the hash, these sizes determine every signed field.
Bytes field_sizes(const Transaction& tx) {
  if (is_fisco2(tx)) return {};  // Its hash covers the sizes.
  const auto wire = tars::decode<native::Transaction>(tx.encoded);
  CHECK(wire.has_value());
  const native::TransactionData& data = wire->data;
  Bytes sizes;
  sizes.reserve(11 * sizeof(std::uint32_t));
  const auto add = [&](std::initializer_list<std::size_t> list) {
    for (const std::size_t size : list) append_be(sizes, static_cast<std::uint32_t>(size));
  };
  add({data.chain_id.size(), data.group_id.size(), data.nonce.size(), data.to.size(), data.input.size(),
       data.abi.size()});
  if (data.version >= 1)
    add({data.value.size(), data.gas_price.size(), data.max_fee.size(), data.max_priority_fee.size()});
  // is_seat_claim() depends on the encoded size, which includes unsigned fields.
  if (tx.to == kWorkingSealerManager) add({tx.encoded.size()});
  return sizes;
}

}  // namespace

std::optional<BlockNumber> first_identity_v2_limit(const GroupConfig& config) {
  if (!config.features.has(Feature::tx_identity_v2)) return std::nullopt;
  const auto setting = std::ranges::find(config.settings, kIdentityV2Key, &Setting::key);
  return setting == config.settings.end() ? 0 : setting->enabled_at + config.block_limit_span;
}

void assign_identity(const GroupConfig& config, Transaction& tx) {
  if (tx.kind != TransactionKind::native) return;
  const auto first = first_identity_v2_limit(config);
  if (first && tx.block_limit >= *first) use_identity_v2(config.suite, tx);
}

void use_identity_v2(Suite suite, Transaction& tx) {
  if (tx.kind != TransactionKind::native) return;
  Hasher hasher(suite);
  hasher.update(as_bytes(kIdentityV2Domain)).update(tx.hash).update(tx.sender).update(field_sizes(tx));
  tx.identity = hasher.finish();
  tx.has_identity_v2 = true;
}

bool match_identity(Suite suite, Transaction& tx, const Hash& listed) {
  if (tx.identity != listed) use_identity_v2(suite, tx);
  return tx.identity == listed;
}

}  // namespace hanse
