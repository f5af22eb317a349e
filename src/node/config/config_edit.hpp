// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pure functions that edit values in a config.ini and preserve the rest of the text.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::node {

// The text with one value changed or added. A new key follows the key `after`, or else the section's header.
std::string set_value(std::string_view config, std::string_view section, std::string_view key, std::string_view value,
                      std::string_view after = {});

struct ConfigEdit {
  std::string section, key;
  std::optional<std::string> value;  // none: the key is removed, and its section if that leaves it empty
};

// Applies the edits to a file's bytes. A new key follows the previous edit's key. CRLF and a UTF-8 byte-order mark are
// preserved; UTF-16 becomes UTF-8. `name` appears in error messages. Errors: bad_encoding.
Result<std::string> edit_config(std::string_view saved, std::string_view name, const std::vector<ConfigEdit>& edits);

}  // namespace hanse::node
