// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes one row of a channel's table from values that may be any bytes. A value that is too large becomes null, and
// text is cleaned. Either sets the row's last column, `lossy`.
#pragma once

#include <optional>
#include <span>

#include "apps/export/model/rows.hpp"

namespace hanse::exporter {

class ChannelRow {
 public:
  static constexpr std::size_t kTextSizeMax = 64U << 10;
  static constexpr std::size_t kValueSizeMax = 4U << 20;

  explicit ChannelRow(Rows& rows) : rows_(rows) {}

  void add_integer(std::optional<std::int64_t> value);
  // These add null for an empty value.
  void add_hash(std::string_view bytes);
  void add_transaction_id(std::string_view id);
  void add_text(std::string_view bytes);
  void add_bytes(std::string_view bytes, std::size_t size_max = kValueSizeMax);
  // Adds a JSON array of strings.
  void add_texts(std::span<const std::string> texts);
  // Adds the columns key, object_type, attributes and key_bytes.
  void add_key(std::string_view key);
  // Adds two columns: the value as JSON if it is JSON, and its bytes.
  void add_value(std::string_view bytes);
  void finish(bool is_deletion = false);

 private:
  void add_omitted();

  Rows& rows_;
  bool is_lossy_ = false;
};

}  // namespace hanse::exporter
