// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of the temporary objects Entries, Entry and Condition. Numbers are stored as decimal text, and
// addresses as hex digits without 0x.
#include <limits>

#include "base/hex.hpp"
#include "computing/fisco2/entry.hpp"
#include "computing/fisco2/objects.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

// These convert the next argument to the text that a table stores.
using ReadValue = Result<std::string> (*)(abi::Reader&);
Result<std::string> read_text(abi::Reader& arguments) { return std::string(TRY(arguments.text())); }
Result<std::string> read_int(abi::Reader& arguments) { return format_int256(TRY(arguments.number())); }
Result<std::string> read_uint(abi::Reader& arguments) { return TRY(arguments.number()).to_decimal(); }
Result<std::string> read_address(abi::Reader& arguments) { return to_hex(address_in(TRY(arguments.number()))); }

Result<void> count_entries(Context& call) {
  const auto entries = TRY(load_object<Entries>(call, ObjectKind::entries, call.callee.to));
  return answer(call, entries.count);
}

Result<void> get_entry(Context& call) {
  const auto entries = TRY(load_object<Entries>(call, ObjectKind::entries, call.callee.to));
  const U256 index = TRY(call.arguments.number());
  if (index >= U256(entries.count))
    return call.revert(ReturnCode::no_such_object,
                       fmt::format("there is no entry {} among {}", format_int256(index), entries.count));
  const std::uint32_t number = entries.first + static_cast<std::uint32_t>(index.limbs[0]);
  return set_results(call, {U256::from_be(object_address(ObjectKind::entry, number))});
}

template <ReadValue read_value>
Result<void> set_entry_field(Context& call) {
  auto entry = TRY(load_object<Entry>(call, ObjectKind::entry, call.callee.to));
  const auto name = TRY(call.arguments.text());
  const std::string value = TRY(read_value(call.arguments));
  set_field(entry, name, value);
  return write_called_object(call, ObjectKind::entry, tars::encode(entry));
}

// Returns the value of the field that the argument names, which is empty if the field is missing.
Result<std::string> requested_field(Context& call) {
  const auto entry = TRY(load_object<Entry>(call, ObjectKind::entry, call.callee.to));
  const auto name = TRY(call.arguments.text());
  return std::string(find_field(entry, name).value_or(""));
}

Result<void> get_string(Context& call) {
  const std::string value = TRY(requested_field(call));
  return set_results(call, {value});
}

Result<void> get_int(Context& call) {
  const auto number = parse_int256(TRY(requested_field(call)));
  if (!number) return call.revert(ReturnCode::not_a_number, "the field is empty or is not an int256");
  return set_results(call, {*number});
}

Result<void> get_uint(Context& call) {
  const auto number = U256::from_decimal(TRY(requested_field(call)));
  if (!number) return call.revert(ReturnCode::not_a_number, "the field is empty or is not a uint256");
  return set_results(call, {*number});
}

Result<void> get_address(Context& call) {
  const std::string value = TRY(requested_field(call));
  if (value.empty()) return answer(call, 0);
  const auto address = fixed_from_hex<Address::kSize>(value);
  if (!address) return call.revert(ReturnCode::invalid_address, "the field is not an address");
  return set_results(call, {U256::from_be(*address)});
}

// Truncates the value, or pads it with zeros.
template <std::size_t size>
Result<void> get_bytes(Context& call) {
  const std::string value = TRY(requested_field(call));
  call.results = to_bytes(value);
  call.results.resize(size);
  return {};
}

template <Comparison comparison, ReadValue read_value>
Result<void> compare_field(Context& call) {
  auto condition = TRY(load_object<Condition>(call, ObjectKind::condition, call.callee.to));
  const auto name = TRY(call.arguments.text());
  const std::string value = TRY(read_value(call.arguments));
  add_comparison(condition, name, comparison, value);
  return write_called_object(call, ObjectKind::condition, tars::encode(condition));
}

// Reads an int256. Every negative number becomes -1, and larger numbers than fit become the largest.
Result<std::int64_t> read_limit(abi::Reader& arguments) {
  constexpr std::uint64_t kLimitMax = std::numeric_limits<std::int64_t>::max();
  const U256 number = TRY(arguments.number());
  if (number.limbs[3] > kLimitMax) return -1;
  return static_cast<std::int64_t>(number > U256(kLimitMax) ? kLimitMax : number.limbs[0]);
}

template <bool has_offset>
Result<void> limit_rows(Context& call) {
  auto condition = TRY(load_object<Condition>(call, ObjectKind::condition, call.callee.to));
  std::int64_t offset = 0;
  if constexpr (has_offset) offset = TRY(read_limit(call.arguments));
  const std::int64_t count = TRY(read_limit(call.arguments));
  set_limit(condition, offset, count);
  return write_called_object(call, ObjectKind::condition, tars::encode(condition));
}

}  // namespace

Methods entries_methods() {
  return {{"size()", Access::read, count_entries}, {"get(int256)", Access::read, get_entry}};
}

Methods entry_methods() {
  return {
      {"set(string,string)", Access::read, set_entry_field<read_text>},
      {"set(string,int256)", Access::read, set_entry_field<read_int>},
      {"set(string,uint256)", Access::read, set_entry_field<read_uint>},
      {"set(string,address)", Access::read, set_entry_field<read_address>},
      {"getString(string)", Access::read, get_string},
      {"getInt(string)", Access::read, get_int},
      {"getUInt(string)", Access::read, get_uint},
      {"getAddress(string)", Access::read, get_address},
      {"getBytes32(string)", Access::read, get_bytes<32>},
      {"getBytes64(string)", Access::read, get_bytes<64>},
  };
}

Methods condition_methods() {
  return {
      {"EQ(string,string)", Access::read, compare_field<Comparison::eq, read_text>},
      {"EQ(string,int256)", Access::read, compare_field<Comparison::eq, read_int>},
      {"EQ(string,address)", Access::read, compare_field<Comparison::eq, read_address>},
      {"NE(string,string)", Access::read, compare_field<Comparison::ne, read_text>},
      {"NE(string,int256)", Access::read, compare_field<Comparison::ne, read_int>},
      {"GT(string,int256)", Access::read, compare_field<Comparison::gt, read_int>},
      {"GE(string,int256)", Access::read, compare_field<Comparison::ge, read_int>},
      {"LT(string,int256)", Access::read, compare_field<Comparison::lt, read_int>},
      {"LE(string,int256)", Access::read, compare_field<Comparison::le, read_int>},
      {"limit(int256)", Access::read, limit_rows<false>},
      {"limit(int256,int256)", Access::read, limit_rows<true>},
  };
}

}  // namespace hanse::precompiled::fisco2
