// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a chaincode's value may go into a JSON column.
#pragma once

#include <string_view>

namespace hanse::exporter {

// Returns true if the bytes are JSON that every sink accepts. See ColumnType::json.
bool is_portable_json(std::string_view bytes);

}  // namespace hanse::exporter
