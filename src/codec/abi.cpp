// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/abi.hpp"

#include "base/hex.hpp"

namespace hanse::abi {
namespace {

constexpr std::size_t kWord = 32;
constexpr std::uint8_t kErrorSelector[] = {0x08, 0xc3, 0x79, 0xa0};  // Error(string)
constexpr std::uint8_t kSmErrorSelector[] = {0xc7, 0x03, 0xcb, 0x12};
constexpr std::uint8_t kPanicSelector[] = {0x4e, 0x48, 0x7b, 0x71};  // Panic(uint256)

// Meanings as the Solidity documentation lists them.
const char* panic_meaning(std::uint64_t code) {
  switch (code) {
    case 0x01:
      return "assertion failed";
    case 0x11:
      return "arithmetic overflow or underflow";
    case 0x12:
      return "division by zero";
    case 0x21:
      return "invalid enum value";
    case 0x22:
      return "incorrectly encoded storage byte array";
    case 0x31:
      return "pop on an empty array";
    case 0x32:
      return "array index out of bounds";
    case 0x41:
      return "too much memory allocated";
    case 0x51:
      return "call to an uninitialised internal function";
    default:
      return "unknown cause";
  }
}

}  // namespace

Result<U256> Reader::number() {
  if (arguments_.size() - next_ < kWord)
    return fail(Code::bad_encoding, "invalid ABI data: truncated after {} bytes", arguments_.size());
  next_ += kWord;
  return U256::from_be(arguments_.subspan(next_ - kWord, kWord));
}

Result<BytesView> Reader::tail() {
  const auto offset = TRY(number());
  if (!offset.fits_u64() || offset.limbs[0] > arguments_.size() || arguments_.size() - offset.limbs[0] < kWord)
    return fail(Code::bad_encoding, "invalid ABI data: an offset is out of bounds");
  return arguments_.subspan(offset.limbs[0]);
}

Result<std::string_view> Reader::text() {
  const auto tail = TRY(this->tail());
  const U256 size = U256::from_be(tail.first(kWord));
  if (!size.fits_u64() || size.limbs[0] > tail.size() - kWord)
    return fail(Code::bad_encoding, "invalid ABI data: a string or bytes length is out of bounds");
  return as_text(tail.subspan(kWord, size.limbs[0]));
}

Result<Reader> Reader::tuple() { return Reader(TRY(this->tail())); }

Result<List> Reader::list() {
  const auto tail = TRY(this->tail());
  const U256 size = U256::from_be(tail.first(kWord));
  if (!size.fits_u64() || size.limbs[0] > tail.size() / kWord - 1)
    return fail(Code::bad_encoding, "invalid ABI data: an array length is out of bounds");
  return List{size.limbs[0], Reader(tail.subspan(kWord))};
}

U256 signed_number(std::int64_t number) {
  U256 wide(static_cast<std::uint64_t>(number));
  if (number < 0) wide.limbs[1] = wide.limbs[2] = wide.limbs[3] = ~0ull;
  return wide;
}

Bytes encode(std::span<const Value> values) {
  Bytes heads, tails;
  for (const Value& value : values) {
    if (const auto* number = std::get_if<U256>(&value)) {
      append(heads, number->to_be());
      continue;
    }
    append(heads, U256(kWord * values.size() + tails.size()).to_be());
    if (const auto* encoded = std::get_if<Tail>(&value)) {
      append(tails, encoded->bytes);
      continue;
    }
    const auto text = std::get<std::string_view>(value);
    append(tails, U256(text.size()).to_be());
    append(tails, as_bytes(text));
    tails.resize((tails.size() + kWord - 1) / kWord * kWord);
  }
  append(heads, tails);
  return heads;
}

Tail list(std::span<const Value> items) {
  Tail encoded{to_bytes(U256(items.size()).to_be())};
  append(encoded.bytes, encode(items));
  return encoded;
}

Bytes error(std::string_view why) {
  Bytes out = to_bytes(kErrorSelector);
  append(out, encode({why}));
  return out;
}

std::optional<std::string_view> error_text(BytesView output) {
  if (output.size() < 4 || (!equal(output.first(4), kErrorSelector) && !equal(output.first(4), kSmErrorSelector)))
    return std::nullopt;
  const auto text = Reader(output.subspan(4)).text();
  return text ? std::optional(*text) : std::nullopt;
}

std::optional<std::string> panic_text(BytesView output) {
  if (output.size() < 4 || !equal(output.first(4), kPanicSelector)) return std::nullopt;
  const auto code = Reader(output.subspan(4)).number();
  if (!code || !code->fits_u64()) return std::nullopt;
  return fmt::format("panic {:#x} ({})", code->limbs[0], panic_meaning(code->limbs[0]));
}

std::optional<std::string> custom_error_text(BytesView output) {
  constexpr std::size_t kWordsMax = 8;
  if (output.size() < 4 || error_text(output) || panic_text(output)) return std::nullopt;
  std::vector<std::string> words;
  BytesView left = output.subspan(4);
  for (; left.size() >= kWord && words.size() < kWordsMax; left = left.subspan(kWord))
    words.push_back(U256::from_be(left.first(kWord)).to_quantity());
  if (!left.empty()) words.emplace_back("…");
  const std::string name = "custom error " + to_hex0x(output.first(4));
  return words.empty() ? name : fmt::format("{} ({})", name, fmt::join(words, ", "));
}

}  // namespace hanse::abi
