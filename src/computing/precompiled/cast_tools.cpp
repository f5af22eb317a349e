// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Cast: numbers, addresses and words to text and back.

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {
namespace {

const U256 kSignBit = U256::from_be(Bytes{0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
                                          0,    0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0});

U256 negated(const U256& number) {
  U256 result;
  std::ignore = subtract_from(result, number);  // wraps, which is two's complement
  return result;
}

Result<U256> signed_of(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  auto size = TRY(U256::from_text(text.substr(is_negative)));
  if (size > kSignBit || (size == kSignBit && !is_negative))
    return fail(Code::bad_encoding, "{} has more than 256 bits", text);
  return is_negative ? negated(size) : size;
}
Result<U256> small_signed_of(std::string_view text) {
  const auto number = parse_int<std::int64_t>(text);
  if (!number) return fail(Code::bad_encoding, "the string is not a valid 64-bit integer");
  return abi::signed_number(*number);
}
Result<U256> parse_address_word(std::string_view text) {
  return U256::from_be(TRY(fixed_from_hex<Address::kSize>(text)));
}
Result<U256> word_of(std::string_view text) {
  Bytes word = to_bytes(text.substr(0, 32));
  word.resize(32);
  return U256::from_be(word);
}

std::string signed_text(const U256& number) {
  return number < kSignBit ? number.to_decimal() : "-" + negated(number).to_decimal();
}
std::string unsigned_text(const U256& number) { return number.to_decimal(); }
std::string address_text(const U256& number) { return to_hex(address_in(number)); }
std::string word_text(const U256& number) { return std::string(as_text(number.to_be())); }

template <Result<U256> (*read)(std::string_view)>
Result<void> from_text(Call& call) {
  const auto text = TRY(call.arguments.text());
  const auto number = TRY(read(text));
  return set_results(call, {number});
}
template <std::string (*write)(const U256&)>
Result<void> to_text(Call& call) {
  const auto number = TRY(call.arguments.number());
  return set_results(call, {std::string_view(write(number))});
}

constexpr Function kCastFunctions[] = {
    {"stringToS256(string)", 0, from_text<signed_of>},       {"stringToS64(string)", 0, from_text<small_signed_of>},
    {"stringToU256(string)", 0, from_text<U256::from_text>}, {"stringToAddr(string)", 0, from_text<parse_address_word>},
    {"stringToBytes32(string)", 0, from_text<word_of>},      {"s256ToString(int256)", 0, to_text<signed_text>},
    {"s64ToString(int64)", 0, to_text<signed_text>},         {"u256ToString(uint256)", 0, to_text<unsigned_text>},
    {"addrToString(address)", 0, to_text<address_text>},     {"bytes32ToString(bytes32)", 0, to_text<word_text>},
};

}  // namespace

Contract cast_tools() { return {built_in(0x100f), kCastFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
