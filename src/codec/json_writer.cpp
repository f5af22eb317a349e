// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/json_writer.hpp"

#include "base/encoding/utf8.hpp"

namespace hanse {
namespace {

constexpr char kDigits[] = "0123456789abcdef";

void append_control(std::string& out, unsigned char c) {
  switch (c) {
    case '\n': out += "\\n"; return;
    case '\r': out += "\\r"; return;
    case '\t': out += "\\t"; return;
    default: out += "\\u00", out += kDigits[c >> 4], out += kDigits[c & 15];
  }
}

}  // namespace

JsonWriter& JsonWriter::text(std::string_view value) {
  comma();
  text_ += '"';
  const auto* bytes = reinterpret_cast<const unsigned char*>(value.data());
  for (std::size_t i = 0; i < value.size();) {
    const unsigned char c = bytes[i];
    if (c == '"' || c == '\\') {
      text_ += '\\', text_ += static_cast<char>(c), ++i;
    } else if (c < 0x20) {
      append_control(text_, c), ++i;
    } else if (const std::size_t length = utf8_character_size(value.substr(i))) {
      text_.append(value, i, length), i += length;
    } else {
      text_ += "\xef\xbf\xbd", ++i;
    }
  }
  text_ += '"';
  return *this;
}

JsonWriter& JsonWriter::quoted_hex(std::string_view opening, BytesView bytes) {
  comma();
  text_ += opening;
  std::size_t at = text_.size();
  text_.resize(at + bytes.size() * 2 + 1);
  for (const std::uint8_t byte : bytes) {
    text_[at++] = kDigits[byte >> 4];
    text_[at++] = kDigits[byte & 15];
  }
  text_[at] = '"';
  return *this;
}

}  // namespace hanse
