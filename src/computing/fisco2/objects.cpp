// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/objects.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::string_view kObjectPrefix = "/fisco2/object/";  // 15 bytes, so no key or contract can have it.
constexpr std::size_t kNumberOffset = kObjectPrefix.size() + 1;
static_assert(kNumberOffset + sizeof(std::uint32_t) == Address::kSize);

constexpr std::size_t kWordSize = 32;
constexpr std::uint64_t kWriteWordGas = 100;  // As TSTORE.
constexpr std::uint64_t kReadWordGas = 20;

// Slot 0 counts the objects. Word 0 of an object holds its size and kind, and the words after it hold its bytes.
U256 slot_of(std::uint32_t number, std::uint64_t word) {
  U256 slot(word);
  slot.limbs[1] = number;
  return slot;
}

Address storage_account() { return object_address(ObjectKind::none, 0); }
std::uint32_t object_number(const Address& address) { return read_be<std::uint32_t>(&address.bytes[kNumberOffset]); }
std::uint64_t word_count(std::size_t size) { return (size + kWordSize - 1) / kWordSize; }

Result<void> write_object(Context& call, ObjectKind kind, std::uint32_t number, BytesView encoded) {
  TRY(call.charge((1 + word_count(encoded.size())) * kWriteWordGas));
  const Address account = storage_account();
  U256 header(encoded.size());
  header.limbs[1] = std::to_underlying(kind);
  call.journal.store_transient(account, slot_of(number, 0), header);
  for (std::uint64_t word = 1; !encoded.empty(); ++word) {
    const BytesView bytes = encoded.first(std::min(kWordSize, encoded.size()));
    call.journal.store_transient(account, slot_of(number, word), U256::from_be(bytes));
    encoded = encoded.subspan(bytes.size());
  }
  // Beyond its limit the journal drops writes, and it ends the transaction as out of gas.
  if (call.journal.is_too_large(0))
    return call.revert(ReturnCode::result_too_large, "the transaction has too many temporary objects");
  return {};
}

}  // namespace

Address object_address(ObjectKind kind, std::uint32_t number) {
  Address address = built_in(number);
  std::ranges::copy(as_bytes(kObjectPrefix), address.bytes.begin());
  address.bytes[kObjectPrefix.size()] = std::to_underlying(kind);
  return address;
}

std::optional<Address> object_class_of(const Address& address) {
  if (!as_text(address).starts_with(kObjectPrefix)) return std::nullopt;
  return Address::of(BytesView(address).first(kNumberOffset));
}

Result<std::uint32_t> create_object(Context& call, ObjectKind kind, BytesView encoded) {
  TRY(call.charge(kWriteWordGas));
  const auto number = static_cast<std::uint32_t>(call.journal.load_transient(storage_account(), {}).limbs[0] + 1);
  call.journal.store_transient(storage_account(), {}, number);
  TRY(write_object(call, kind, number, encoded));
  return number;
}

Result<Bytes> read_object(Context& call, ObjectKind kind, const Address& address) {
  const Address account = storage_account();
  const std::uint32_t number = object_number(address);
  const U256 header = call.journal.load_transient(account, slot_of(number, 0));
  if (address != object_address(kind, number) || header.limbs[1] != std::to_underlying(kind))
    return call.revert(ReturnCode::no_such_object,
                       "there is no such table, entry or condition; these objects last one transaction");
  const std::size_t size = static_cast<std::uint32_t>(header.limbs[0]);
  TRY(call.charge((1 + word_count(size)) * kReadWordGas));
  Bytes encoded;
  for (std::uint64_t word = 1; encoded.size() < size; ++word) {
    const Hash bytes = call.journal.load_transient(account, slot_of(number, word)).to_be();
    append(encoded, BytesView(bytes).last(std::min(kWordSize, size - encoded.size())));
  }
  return encoded;
}

Result<void> write_called_object(Context& call, ObjectKind kind, BytesView encoded) {
  return write_object(call, kind, object_number(call.callee.to), encoded);
}

Result<void> return_object(Context& call, ObjectKind kind, BytesView encoded) {
  const std::uint32_t number = TRY(create_object(call, kind, encoded));
  return set_results(call, {U256::from_be(object_address(kind, number))});
}

}  // namespace hanse::precompiled::fisco2
