// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The other direction of abi_text.hpp: bytes that a contract answered. They are not trusted: every offset, length and
// count is held against the data, and a text bounds what small data may claim to hold.
#include <algorithm>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/uint256.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/argument_syntax.hpp"
#include "codec/json_writer.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::client {
namespace {

using Kind = AbiType::Kind;

constexpr std::size_t kWordSize = 32;
// A word is at most 79 characters, and counts once for each list that it is in. More comes of offsets that meet.
constexpr std::size_t kTextPerByteMax = 16, kTextSizeFree = 4096;

class Decoder {
 public:
  Decoder(BytesView data, AddressCase address_case)
      : address_case_(address_case), text_size_max_(data.size() * kTextPerByteMax + kTextSizeFree) {}

  // Values of `types`, whose heads begin at `data`'s first byte.
  Result<std::vector<std::string>> sequence(const std::vector<const AbiType*>& types, BytesView data) {
    std::vector<std::string> values;
    std::size_t at = 0;
    for (const AbiType* type : types) {
      auto value = TRY(element(*type, data, at));
      text_size_ += value.size() + 1;
      if (text_size_ > text_size_max_)
        return fail(Code::too_large, "decoded values exceed {} characters", text_size_max_);
      values.push_back(std::move(value));
      at += type->head_size();
    }
    return values;
  }

 private:
  static std::unexpected<Error> short_data() { return fail(Code::bad_encoding, "ABI data is truncated"); }

  static Result<std::size_t> number(BytesView data, std::size_t at) {
    if (at > data.size() || data.size() - at < kWordSize) return short_data();
    const U256 value = U256::from_be(data.subspan(at, kWordSize));
    if (!value.fits_u64() || value.limbs[0] > data.size()) return short_data();
    return value.limbs[0];
  }

  Result<std::string> element(const AbiType& type, BytesView data, std::size_t at) {
    if (!type.is_dynamic()) return value(type, data, at);
    const auto offset = TRY(number(data, at));
    return value(type, data, offset);
  }

  Result<std::string> value(const AbiType& type, BytesView data, std::size_t at) {
    if (type.kind == Kind::array) return array(type, data, at);
    if (type.kind == Kind::tuple) return tuple(type, data, at);
    if (at > data.size() || data.size() - at < kWordSize) return short_data();
    const BytesView word = data.subspan(at, kWordSize);
    switch (type.kind) {
      case Kind::uint: return U256::from_be(word).to_decimal();
      case Kind::int_: return signed_text(U256::from_be(word));
      case Kind::boolean: return std::string(U256::from_be(word).is_zero() ? "false" : "true");
      case Kind::address:
        if (address_case_ == AddressCase::lower) return to_hex0x(word.last(Address::kSize));
        return checksum_address(Suite::standard, Address::of(word.last(Address::kSize)));
      case Kind::fixed_bytes: return to_hex0x(word.first(type.size));
      default: break;
    }
    const auto length = TRY(number(data, at));
    const BytesView rest = data.subspan(at + kWordSize);
    if (length > rest.size()) return short_data();
    const BytesView bytes = rest.first(length);
    return type.kind == Kind::string ? std::string(as_text(bytes)) : to_hex0x(bytes);
  }

  Result<std::string> tuple(const AbiType& type, BytesView data, std::size_t at) {
    if (at > data.size()) return short_data();
    std::vector<const AbiType*> members;
    for (const AbiType& member : type.element) members.push_back(&member);
    auto values = TRY(sequence(members, data.subspan(at)));
    return fmt::format("({})", joined(members, std::move(values), false));
  }

  Result<std::string> array(const AbiType& type, BytesView data, std::size_t at) {
    if (at > data.size()) return short_data();
    std::size_t count = type.size;
    if (type.open) {
      count = TRY(number(data, at));
      at += kWordSize;
    }
    const BytesView rest = data.subspan(at);
    if (count > rest.size() / kWordSize) return short_data();  // each element has a head of a word or more
    const std::vector elements(count, &type.element.front());
    auto values = TRY(sequence(elements, rest));
    return fmt::format("[{}]", joined(elements, std::move(values), type.open));
  }

  // A text that encode_values() would split or shorten is a JSON string, as there. If the list would still not read
  // back, all of its texts are.
  static std::string joined(const std::vector<const AbiType*>& types, std::vector<std::string> values, bool is_open) {
    std::vector<std::string*> unquoted;
    bool has_quoted = false;
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (types[i]->kind != Kind::string) continue;
      std::string& text = values[i];
      const bool is_plain = text.find_first_of(",()[]") == text.npos && !text.starts_with('"') && trimmed(text) == text;
      if (is_plain) unquoted.push_back(&text);
      else text = JsonWriter().text(text).take();
      has_quoted |= !is_plain;
    }
    const auto is_misread = [&](const std::string* text) {
      if (text->empty()) return values.size() == 1 || (is_open && has_quoted);
      return text->starts_with('{') && text->contains('"');
    };
    // The extra element reveals an open brace, which would swallow the commas of an enclosing list.
    const auto splits_correctly = [&] {
      const auto elements = split_elements(fmt::format("[{},0]", fmt::join(values, ",")));
      return elements && elements->size() == values.size() + 1;
    };
    if (!unquoted.empty() && (std::ranges::any_of(unquoted, is_misread) || !splits_correctly()))
      for (std::string* text : unquoted) *text = JsonWriter().text(*text).take();
    return fmt::format("{}", fmt::join(values, ","));
  }

  static std::string signed_text(const U256& value) {
    if (value.limbs[3] >> 63 == 0) return value.to_decimal();
    U256 magnitude;
    (void)subtract_from(magnitude, value);
    return "-" + magnitude.to_decimal();
  }

  const AddressCase address_case_;
  const std::size_t text_size_max_;
  std::size_t text_size_ = 0;
};

}  // namespace

Result<std::vector<std::string>> decode_values(const std::vector<AbiType>& types, BytesView data,
                                               AddressCase address_case) {
  std::vector<const AbiType*> pointers;
  for (const AbiType& type : types) pointers.push_back(&type);
  return Decoder(data, address_case).sequence(pointers, data);
}

}  // namespace hanse::client
