// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The names of the column types. Sinks store them, so they must never change.
#pragma once

#include "apps/export/model/table.hpp"

namespace hanse::exporter {

constexpr std::string_view stored_type_name(ColumnType type) {
  switch (type) {
    case ColumnType::boolean:
      return "boolean";
    case ColumnType::integer:
      return "integer";
    case ColumnType::timestamp:
      return "timestamp";
    case ColumnType::big_integer:
      return "big_integer";
    case ColumnType::hex:
      return "hex";
    case ColumnType::bytes:
      return "bytes";
    case ColumnType::text:
      return "text";
    case ColumnType::json:
      return "json";
  }
  return {};
}

}  // namespace hanse::exporter
