// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/json_rows.hpp"

#include <fmt/format.h>

#include "base/encoding/utf8.hpp"

namespace hanse::precompiled::fisco2 {

void JsonRows::add(const std::vector<Field>& fields) {
  text_ += text_.size() > 1 ? ",{" : "{";
  for (const Field& field : fields) {
    text_.append(&field == fields.data() ? "\"" : ",\"").append(field.name).append("\":");
    append_string(field.value);
  }
  text_ += '}';
}

void JsonRows::append_string(std::string_view value) {
  text_ += '"';
  while (!value.empty()) {
    const char c = value.front();
    const std::size_t size = utf8_character_size(value);
    if (size == 0) text_ += "\xef\xbf\xbd";
    else if (c == '"' || c == '\\') text_ += {'\\', c};
    else if (c == '\n') text_ += "\\n";
    else if (c == '\r') text_ += "\\r";
    else if (c == '\t') text_ += "\\t";
    else if (size == 1 && c < ' ') text_ += fmt::format("\\u{:04x}", static_cast<int>(c));
    else text_ += value.substr(0, size);
    value.remove_prefix(size == 0 ? 1 : size);
  }
  text_ += '"';
}

}  // namespace hanse::precompiled::fisco2
