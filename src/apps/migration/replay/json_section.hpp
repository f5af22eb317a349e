// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a genesis file's JSON as geth and Besu do: the case of keys does not matter, null means absent, and an integer
// may be a number of any size or a decimal or hexadecimal string. All sections of a document share its first error, and
// then return empty values, so that the caller checks once at the end.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <vector>

#include "base/uint256.hpp"

namespace hanse::replay {

// Parses UTF-8 text, and turns its numbers into strings so that they keep all digits. As in the clients, a key
// that is repeated in any spelling has its last value, and text after the object is ignored. Errors: bad_config.
Result<nlohmann::json> parse_json_exactly(std::string_view text);

class JsonSection {
 public:
  // Both references must outlive this section and its children.
  JsonSection(const nlohmann::json& node, std::string path, std::optional<Error>& error)
      : node_(&node), path_(std::move(path)), error_(&error) {}

  const nlohmann::json& node() const { return *node_; }
  const nlohmann::json* find(std::string_view key) const;
  bool has(std::string_view key) const { return find(key) != nullptr; }
  std::string path_of(std::string_view key) const;

  std::optional<JsonSection> section(std::string_view key) const;
  std::vector<JsonSection> sections(std::string_view key) const;  // The objects of an array.
  std::optional<std::string> text(std::string_view key) const;
  std::optional<bool> flag(std::string_view key) const;
  // With `is_hex`, digits without a prefix are hexadecimal.
  std::optional<U256> big_number(std::string_view key, bool is_hex = false) const;
  std::optional<std::uint64_t> number(std::string_view key, bool is_hex = false) const;
  Bytes bytes(std::string_view key, bool may_be_odd = false) const;  // An odd number of digits gets a leading zero.
  std::optional<Address> address(std::string_view key) const;        // An empty string counts as absent.
  std::vector<Address> addresses(std::string_view key) const;

  // These parse a text that belongs to `key`, which may also be the key itself.
  U256 parse_number(std::string_view key, std::string_view text, bool is_hex) const;
  Address parse_address(std::string_view key, std::string_view text) const;

  // Records "PATH.KEY: reason", unless there is an earlier error.
  void reject(std::string_view key, std::string_view reason, Code code = Code::bad_config) const;
  Result<void> result() const;

 private:
  const nlohmann::json* find_array(std::string_view key) const;

  const nlohmann::json* node_;
  std::string path_;
  std::optional<Error>* error_;
};

}  // namespace hanse::replay
