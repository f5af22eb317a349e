// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/channel_row.hpp"

#include <ranges>

#include "apps/export/channel/portable_json.hpp"
#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {

void ChannelRow::add_integer(std::optional<std::int64_t> value) {
  if (value) rows_.add_integer(*value);
  else rows_.add_null();
}

void ChannelRow::add_hash(std::string_view bytes) {
  if (bytes.size() > Hash::kSize) add_omitted();
  else add_bytes(to_hex(as_bytes(bytes)));
}

void ChannelRow::add_transaction_id(std::string_view id) {
  if (id.find_first_not_of("0123456789abcdef") != std::string_view::npos) add_omitted();
  else add_bytes(id, 2 * Hash::kSize);
}

void ChannelRow::add_text(std::string_view bytes) {
  is_lossy_ |= !is_clean_text(bytes);
  if (bytes.size() > kTextSizeMax) add_omitted();
  else add_bytes(clean_text(bytes));
}

void ChannelRow::add_bytes(std::string_view bytes, std::size_t size_max) {
  if (bytes.size() > size_max) add_omitted();
  else if (bytes.empty()) rows_.add_null();
  else rows_.add_text(bytes);
}

void ChannelRow::add_texts(std::span<const std::string> texts) {
  JsonWriter json;
  json.begin_array();
  for (const std::string& text : texts) {
    if (json.size() + text.size() > kValueSizeMax / 2) {
      add_omitted();
      return;
    }
    is_lossy_ |= !is_clean_text(text);
    json.text(clean_text(text));
  }
  add_bytes(json.end_array().take(), kValueSizeMax / 2);
}

// A composite key is NUL, followed by its object type and attributes, each of which ends with NUL.
void ChannelRow::add_key(std::string_view key) {
  if (key.size() > 2 && key.size() <= kTextSizeMax && key.starts_with('\0') && key.ends_with('\0')) {
    std::vector<std::string> parts;
    for (const auto part : std::views::split(key.substr(1, key.size() - 2), '\0'))
      parts.emplace_back(part.begin(), part.end());
    rows_.add_null();
    add_text(parts.front());
    add_texts(std::span(parts).subspan(1));
  } else {
    add_text(key);
    rows_.add_null();
    rows_.add_null();
  }
  add_bytes(key, kTextSizeMax);
}

void ChannelRow::add_value(std::string_view bytes) {
  if (bytes.size() <= kValueSizeMax && is_portable_json(bytes)) rows_.add_text(bytes);
  else rows_.add_null();
  add_bytes(bytes);
}

void ChannelRow::finish(bool is_deletion) {
  rows_.add_integer(is_lossy_);
  rows_.end_row(is_deletion);
}

void ChannelRow::add_omitted() {
  is_lossy_ = true;
  rows_.add_null();
}

}  // namespace hanse::exporter
