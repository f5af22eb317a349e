// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/transcode.hpp"

#include "base/uint256.hpp"
#include "codec/scale.hpp"
#include "computing/liquid/types.hpp"

namespace hanse::liquid {
namespace {

using Kind = Type::Kind;

std::unexpected<Error> invalid_scale() {
  return fail(Code::bad_encoding, "the SCALE data is truncated or has an invalid length");
}
std::unexpected<Error> invalid_abi_data() {
  return fail(Code::bad_encoding, "the ABI data is truncated or has an invalid offset or length");
}
std::unexpected<Error> out_of_range() { return fail(Code::bad_encoding, "a value is out of range for its type"); }

Result<void> charge_units(const ConversionHooks& hooks, std::size_t units) {
  return hooks.charge ? hooks.charge(units * kConversionGas) : Result<void>();
}

Result<void> charge_output(const ConversionHooks& hooks, const Bytes& output, std::size_t added) {
  if (added > kConvertedSizeMax - output.size())
    return fail(Code::too_large, "the converted data is larger than {} bytes", kConvertedSizeMax);
  return charge_units(hooks, added);
}

Result<Type> charge_and_parse(std::string_view types, const ConversionHooks& hooks) {
  TRY(charge_units(hooks, types.size()));
  return parse_types(types);
}

// Where the SCALE bytes of a scalar are in its ABI word.
struct ScalarLayout {
  std::size_t offset = 0;
  std::size_t size = 0;
  bool is_reversed = false;
};

ScalarLayout layout_of(const Type& type) {
  if (type.kind == Kind::fixed_bytes) return {0, type.size, false};
  if (type.kind == Kind::address) return {kWordSize - type.size, type.size, false};
  // Unlike standard SCALE, Liquid encodes integers of more than 128 bits as 32 big-endian bytes.
  if (type.size > 16) return {0, kWordSize, false};
  return {kWordSize - type.size, type.size, true};
}

std::uint8_t padding_byte(const Type& type, BytesView word) {
  return type.kind == Kind::signed_int && word[kWordSize - type.size] >= 0x80 ? 0xff : 0;
}

bool is_in_range(const Type& type, BytesView word) {
  if (type.kind == Kind::boolean && word.back() > 1) return false;
  const BytesView padding = word.subspan(type.kind == Kind::fixed_bytes ? type.size : 0, kWordSize - type.size);
  return std::ranges::count(padding, padding_byte(type, word)) == std::ssize(padding);
}

// Reads SCALE once, from front to back. The heads of a sequence are allocated first, and its tails are appended.
struct AbiWriter {
  const ConversionHooks& hooks;
  BytesView input;
  Bytes output = {};

  Result<void> append_items(const Type& type, std::size_t count) {
    if (count > input.size()) return invalid_scale();
    const std::size_t start = TRY(allocate(type.heads_size(count)));
    return write_items(type, count, start);
  }

 private:
  // Appends zeros and returns their position.
  Result<std::size_t> allocate(std::size_t size) {
    TRY(charge_output(hooks, output, size));
    output.resize(output.size() + size);
    return output.size() - size;
  }

  void write(std::size_t position, BytesView bytes) { std::ranges::copy(bytes, output.data() + position); }

  Result<void> write_items(const Type& type, std::size_t count, std::size_t start) {
    TRY(charge_units(hooks, count));
    std::size_t head = start;
    for (std::size_t i = 0; i < count; ++i) {
      const Type& item = type.item(i);
      if (item.is_dynamic) {
        write(head, U256(output.size() - start).to_be());
        TRY(append_tail(item));
      } else if (item.children.empty()) {
        write(head, TRY(read_scalar(item)));
      } else {
        TRY(write_items(item, item.size, head));
      }
      head += item.head_size;
    }
    return {};
  }

  Result<void> append_tail(const Type& type) {
    if (type.kind == Kind::array || type.kind == Kind::tuple) return append_items(type, type.size);
    const auto length = scale::read_compact(input);
    if (!length || *length > input.size()) return invalid_scale();
    write(TRY(allocate(kWordSize)), U256(*length).to_be());
    if (type.kind == Kind::list) return append_items(type, *length);
    write(TRY(allocate((*length + kWordSize - 1) / kWordSize * kWordSize)), input.first(*length));
    input = input.subspan(*length);
    return {};
  }

  Result<Hash> read_scalar(const Type& type) {
    if (type.kind == Kind::address && hooks.address_of) {
      const auto name = scale::read_bytes(input);
      if (!name) return invalid_scale();
      return U256::from_be(TRY(hooks.address_of(as_text(*name)))).to_be();
    }
    const ScalarLayout layout = layout_of(type);
    if (input.size() < layout.size) return invalid_scale();
    Hash word;
    if (layout.is_reversed) std::ranges::reverse_copy(input.first(layout.size), word.bytes.data() + layout.offset);
    else std::ranges::copy(input.first(layout.size), word.bytes.data() + layout.offset);
    std::fill_n(word.bytes.data(), layout.offset, padding_byte(type, word));
    input = input.subspan(layout.size);
    if (!is_in_range(type, word)) return out_of_range();
    return word;
  }
};

// In each function, `data` extends from the start of the value to the end of the input.
struct ScaleWriter {
  const ConversionHooks& hooks;
  Bytes output = {};

  Result<void> append_items(const Type& type, std::size_t count, BytesView data) {
    if (count > data.size() || type.heads_size(count) > data.size()) return invalid_abi_data();
    TRY(charge_units(hooks, count));
    std::size_t head = 0;
    for (std::size_t i = 0; i < count; ++i) {
      const Type& item = type.item(i);
      const std::size_t start = item.is_dynamic ? TRY(read_size(data.subspan(head), data.size())) : head;
      TRY(append_value(item, data.subspan(start)));
      head += item.head_size;
    }
    return {};
  }

 private:
  static Result<std::size_t> read_size(BytesView data, std::size_t size_max) {
    const U256 size = U256::from_be(data.first(kWordSize));
    if (size > U256(std::min(size_max, kConvertedSizeMax))) return invalid_abi_data();
    return size.limbs[0];
  }

  Result<void> append_value(const Type& type, BytesView data) {
    if (data.size() < kWordSize) return invalid_abi_data();
    if (type.kind == Kind::array || type.kind == Kind::tuple) return append_items(type, type.size, data);
    if (!type.is_dynamic) return append_scalar(type, data.first(kWordSize));
    const BytesView content = data.subspan(kWordSize);
    const std::size_t length = TRY(read_size(data, content.size()));
    TRY(append_length(length));
    return type.kind == Kind::list ? append_items(type, length, content) : append_raw(content.first(length));
  }

  Result<void> append_scalar(const Type& type, BytesView word) {
    if (!is_in_range(type, word)) return out_of_range();
    const ScalarLayout layout = layout_of(type);
    const BytesView value = word.subspan(layout.offset, layout.size);
    if (type.kind == Kind::address && hooks.name_of) {
      const std::string name = TRY(hooks.name_of(Address::of(value)));
      TRY(append_length(name.size()));
      return append_raw(as_bytes(name));
    }
    TRY(append_raw(value));
    if (layout.is_reversed) std::ranges::reverse(std::span(output).last(layout.size));
    return {};
  }

  Result<void> append_length(std::size_t length) {
    Bytes encoded;
    scale::append_compact(encoded, length);
    return append_raw(encoded);
  }

  Result<void> append_raw(BytesView bytes) {
    TRY(charge_output(hooks, output, bytes.size()));
    append(output, bytes);
    return {};
  }
};

// Returns what follows the first `count` members of a tuple.
Result<BytesView> skip_members(const Type& tuple, std::size_t count, BytesView scale, const ConversionHooks& hooks) {
  AbiWriter writer{hooks, scale};
  TRY(writer.append_items(tuple, count));
  return writer.input;
}

}  // namespace

Result<Bytes> to_abi(std::string_view types, BytesView scale, const ConversionHooks& hooks) {
  const Type tuple = TRY(charge_and_parse(types, hooks));
  AbiWriter writer{hooks, scale};
  TRY(writer.append_items(tuple, tuple.size));
  if (!writer.input.empty()) return fail(Code::bad_encoding, "the SCALE data has trailing bytes");
  return std::move(writer.output);
}

Result<Bytes> to_scale(std::string_view types, BytesView abi, const ConversionHooks& hooks) {
  const Type tuple = TRY(charge_and_parse(types, hooks));
  ScaleWriter writer{hooks};
  TRY(writer.append_items(tuple, tuple.size, abi));
  return std::move(writer.output);
}

Result<BytesView> find_argument(std::string_view types, BytesView scale, std::span<const std::uint64_t> path,
                                const ConversionHooks& hooks) {
  const Type parameters = TRY(charge_and_parse(types, hooks));
  const Type* type = &parameters;
  for (const std::uint64_t position : path) {
    if (type->kind != Kind::tuple || position >= type->size) return fail(Code::not_found, "there is no such argument");
    const BytesView start = TRY(skip_members(*type, position, scale, hooks));
    const BytesView end = TRY(skip_members(*type, position + 1, scale, hooks));
    scale = start.first(start.size() - end.size());
    type = &type->children[position];
  }
  return scale;
}

}  // namespace hanse::liquid
