// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/replay_protection.hpp"

#include <algorithm>
#include <array>

#include "base/hex.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"

namespace hanse {
namespace {

// It has no more bytes than a gas limit, which is the last field of a fixed size. So wherever a relay moves the
// boundaries, the marker stays within the fields from the gas limit on.
constexpr std::string_view kSizesMarker = ":lengths";

// Each of these accounts published one deployment without a chain ID, so that its contract has the same address on
// every chain.
constexpr std::array<std::string_view, 6> kKeylessDeployers{
    "3fab184622dc19b6109349b94811493bf2a45362",  // the deterministic deployment proxy
    "05f32b3cc3888453ff71b01135b34ff8e41263f2",  // Multicall3
    "ed456e05caab11d66c4c797dd6c1d6f9a7f352b5",  // CreateX
    "4c8d290a1b368ac4728d83a9e8321fc3af2b39b1",  // the keyless CREATE2 factory that Seaport uses
    "a990077c3205cbdf861e17fa532eeb069ce9ff96",  // the ERC-1820 registry
    "bb6e024b9cffacb947a71991e386681b1cd1477d",  // the ERC-2470 singleton factory
};

Result<void> check_names_chain(const GroupConfig& config, const Transaction& tx) {
  if (tx.chain_id) return {};
  if (!tx.to && tx.nonce == 0 && std::ranges::count(kKeylessDeployers, to_hex(tx.sender)) != 0) return {};
  return fail(Code::wrong_chain_id,
              "only replay-protected (EIP-155) transactions are allowed; sign with chain ID {0}. In web3j, use "
              "new RawTransactionManager(web3j, credentials, {0}L)",
              config.web3_chain_id);
}

bool ends_with_number(std::string_view text) {
  const std::size_t last = text.find_last_not_of("0123456789abcdefABCDEF");
  return last != std::string_view::npos && last + 1 < text.size() && text.substr(0, last + 1).ends_with("0x");
}

bool has_sizes_marker(const native::TransactionData& data) {
  Bytes end;
  append_be(end, data.gas_limit);
  for (const BytesView field : {as_bytes(data.max_fee), as_bytes(data.max_priority_fee), data.extension})
    append(end, field);
  return data.version == 2 && as_text(end).ends_with(kSizesMarker);
}

// The input, the ABI, the value and the gas price are signed with nothing between them. The Java SDK omits the value
// of a plain call, and sets either the gas price or the two fees, so those forms stay valid.
bool has_ambiguous_amounts(const GroupConfig& config, const native::TransactionData& data) {
  if (!data.value.empty() && !data.gas_price.empty()) return false;
  if (data.abi.empty() && ends_with_number(as_text(data.input))) return true;
  if (!data.max_fee.empty()) return !data.gas_price.empty();
  // The commands of 0.4.0 sign a value without a price, so the groups that it can run accept that.
  const bool has_value = data.value.find_first_not_of("0x") != std::string_view::npos;
  return has_value && config.features.has(Feature::payment_ids);
}

}  // namespace

std::string field_sizes_of(const native::TransactionData& data) {
  return fmt::format("{},{},{},{},{},{},{},{}{}", data.nonce.size(), data.to.size(), data.input.size(), data.abi.size(),
                     data.value.size(), data.gas_price.size(), data.max_fee.size(), data.max_priority_fee.size(),
                     kSizesMarker);
}

Result<void> check_field_sizes(const Transaction& tx) {
  if (tx.kind != TransactionKind::native || tx.type != 2 || is_fisco2(tx)) return {};
  const native::TransactionData data = TRY(tars::decode<native::Transaction>(tx.encoded)).data;
  if (!has_sizes_marker(data) || as_text(data.extension) == field_sizes_of(data)) return {};
  return fail(Code::malformed, "the transaction was changed after signing: its fields differ from the signed lengths");
}

Result<void> check_client_transaction(const GroupConfig& config, const Transaction& tx) {
  if (tx.kind == TransactionKind::web3) return check_names_chain(config, tx);
  if (tx.type == 0 || is_fisco2(tx)) return {};
  const native::TransactionData data = TRY(tars::decode<native::Transaction>(tx.encoded)).data;
  if (has_sizes_marker(data) || !has_ambiguous_amounts(config, data)) return {};
  return fail(Code::malformed,
              "ambiguous amounts: the signature does not show which number is the value; set both value and gasPrice, "
              "with 0x0 for none");
}

}  // namespace hanse
