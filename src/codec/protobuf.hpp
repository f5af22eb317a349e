// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Protocol Buffers 3 on the wire, from the same list of fields as tars: field(number, member), numbers rising. Members
// are integers, enums, std::string (for `string` and `bytes`), structs, std::optional (presence, and the members of a
// oneof), std::vector of strings or structs, and std::map.
//
// Encoding is deterministic: fields ascend by number, defaults are omitted and maps are sorted by key. Decoding follows
// the reference: a scalar's last value wins, structs merge, and unknown fields are skipped. Depth and memory are
// bounded.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "base/result.hpp"

namespace hanse::protobuf {

inline constexpr unsigned kDepthMax = 256;

void append_varint(std::string& out, std::uint64_t value);

namespace detail {

enum class WireType : std::uint8_t { varint = 0, fixed64 = 1, bytes = 2, fixed32 = 5 };

template <class T>
concept Integer = std::is_integral_v<T> || std::is_enum_v<T>;

// Encoding takes two passes. The first has a null buffer and only counts bytes.
struct Writer {
  void integer(int number, std::uint64_t value);
  void bytes(int number, std::string_view value);
  std::size_t begin_nested(int number);
  void end_nested(std::size_t begin);

  char* place = nullptr;
  std::size_t size = 0;
};

template <class T>
void put_members(Writer& out, const T& message);

template <class T>
void put_item(Writer& out, int number, const T& value) {
  if constexpr (Integer<T>) {
    out.integer(number, static_cast<std::uint64_t>(value));
  } else if constexpr (std::is_convertible_v<T, std::string_view>) {
    out.bytes(number, value);
  } else {
    const std::size_t begin = out.begin_nested(number);
    put_members(out, value);
    out.end_nested(begin);
  }
}

template <class T>
void put_member(Writer& out, int number, const T& value) {
  if constexpr (Integer<T> || std::is_convertible_v<T, std::string_view>)
    if (value == T{}) return;
  put_item(out, number, value);
}

template <class T>
void put_member(Writer& out, int number, const std::optional<T>& value) {
  if (value) put_item(out, number, *value);
}

template <class T>
void put_member(Writer& out, int number, const std::vector<T>& values) {
  for (const T& value : values) put_item(out, number, value);
}

template <class Key, class T>
void put_member(Writer& out, int number, const std::map<Key, T>& values) {
  for (const auto& [key, value] : values) {
    const std::size_t begin = out.begin_nested(number);
    put_item(out, 1, key);
    put_item(out, 2, value);
    out.end_nested(begin);
  }
}

template <class T>
[[gnu::noinline]] void put_members(Writer& out, const T& message) {
  T::fields(message, [&out](int number, const auto& member) { put_member(out, number, member); });
}

struct Field {
  std::uint64_t number = 0, integer = 0;
  WireType type = WireType::varint;
  std::string_view bytes;
};

// The state shared by all nesting levels of one decode. Reading stops at the first error.
struct Reader {
  explicit Reader(std::size_t input_size);
  bool next(std::string_view& rest, Field& field);
  bool take_memory(std::size_t bytes);
  Error error() const;

  std::size_t memory_left;
  unsigned depth = 0;
  const char* problem = nullptr;
};

template <class T>
void read_members(Reader& reader, std::string_view rest, T& message);

template <class T>
constexpr WireType kWireTypeOf = Integer<T> ? WireType::varint : WireType::bytes;

template <class T>
void read_member(Reader& reader, const Field& field, T& value) {
  if (field.type != kWireTypeOf<T>) return;
  if constexpr (Integer<T>) value = static_cast<T>(field.integer);
  else if constexpr (std::is_convertible_v<T, std::string_view>) value = field.bytes;
  else read_members(reader, field.bytes, value);
}

template <class T>
void read_member(Reader& reader, const Field& field, std::optional<T>& value) {
  if (field.type == kWireTypeOf<T>) read_member(reader, field, value ? *value : value.emplace(T{}));
}

template <class T>
void read_member(Reader& reader, const Field& field, std::vector<T>& values) {
  static_assert(!Integer<T>, "packed repeated fields are not supported");
  if (field.type == WireType::bytes && reader.take_memory(sizeof(T))) read_member(reader, field, values.emplace_back());
}

template <class Key, class T>
struct MapEntry {
  Key key{};
  T value{};
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.value); }
};

template <class Key, class T>
void read_member(Reader& reader, const Field& field, std::map<Key, T>& values) {
  if (field.type != WireType::bytes || !reader.take_memory(sizeof(MapEntry<Key, T>))) return;
  MapEntry<Key, T> entry;
  read_members(reader, field.bytes, entry);
  values.insert_or_assign(std::move(entry.key), std::move(entry.value));
}

template <class T>
[[gnu::noinline]] void read_members(Reader& reader, std::string_view rest, T& message) {
  if (++reader.depth > kDepthMax) reader.problem = "messages are nested more than 256 deep";
  for (Field field; reader.next(rest, field);)
    T::fields(message, [&](std::uint64_t number, auto& member) {
      if (number == field.number) read_member(reader, field, member);
    });
  --reader.depth;
}

}  // namespace detail

template <class T>
std::size_t encoded_size(const T& message) {
  detail::Writer counter;
  detail::put_members(counter, message);
  return counter.size;
}

template <class T>
std::string encode(const T& message) {
  std::string out;
  const std::size_t size = encoded_size(message);
  out.resize_and_overwrite(size, [&](char* place, std::size_t) {
    detail::Writer writer{place};
    detail::put_members(writer, message);
    return size;
  });
  return out;
}

// Decodes a message, or fails with bad_encoding. Members of type std::string_view borrow from `encoded`.
// Repeated fields may use 32 × `memory_factor` bytes per encoded byte.
template <class T>
Result<T> decode(std::string_view encoded, std::size_t memory_factor = 1) {
  detail::Reader reader(encoded.size() * memory_factor);
  Result<T> message{std::in_place};
  detail::read_members(reader, encoded, *message);
  if (reader.problem) return std::unexpected(reader.error());
  return message;
}

}  // namespace hanse::protobuf
