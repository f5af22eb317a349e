// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the text of a sealers' act, which looks like an INI file. Receipts hash the error of a rejected act, so which
// texts are accepted, and which error each other text gets, are consensus rules. Never change this reader, and do not
// use it for other files. golden_acts.txt has its recorded results.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::precompiled {

class ActFile {
 public:
  // `name` appears in errors. Errors: bad_encoding, bad_config.
  static Result<ActFile> parse(std::string_view saved, const std::string& name);

  std::optional<std::string> find(std::string_view section, std::string_view key) const;
  bool has_keys(std::string_view section) const;
  // Puts the key and its line before the text of `cause`, in both wordings (base/released_wording.hpp).
  Error error_at(std::string_view section, std::string_view key, const Error& cause) const;

 private:
  struct Entry {
    std::string value;
    std::size_t line = 0;
  };
  const Entry* find_entry(std::string_view section, std::string_view key) const;

  std::string name_;
  std::map<std::pair<std::string, std::string>, Entry> entries_;  // By section and key.
};

}  // namespace hanse::precompiled
