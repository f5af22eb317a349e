// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings of a Fabric peer or orderer as Viper reads them: keys ignore letter case, and a variable such as
// CORE_PEER_TLS_ENABLED replaces peer.tls.enabled. The class remembers which settings were read, and keeps the first
// error.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric {

class CoreValues {
 public:
  using Item = std::map<std::string, std::string>;  // The words of a nested list are joined with commas.

  // `prefix` selects the variables of an environment file: CORE_ for a peer, ORDERER_ for an orderer.
  explicit CoreValues(std::string prefix = "CORE_") : prefix_(std::move(prefix)) {}

  // These take decoded text. Later calls replace earlier values. `name` appears in errors: bad_config.
  Result<void> add_yaml(const std::string& text, const std::string& name);
  Result<void> add_environment(const std::string& text, const std::string& name);
  Result<void> add_assignment(std::string_view assignment);  // KEY=VALUE, with a dotted key or a variable's name.

  // These return an empty or zero value for an absent key, and after an error.
  std::string text(const std::string& key);
  bool flag(const std::string& key);
  std::uint64_t duration_ms(const std::string& key);  // Parses Go's notation, such as 1m30s.
  std::vector<std::string> words(const std::string& key);
  std::vector<Item> items(const std::string& key);  // Reads one mapping, or a list of them with keys in lower case.

  void reject(const std::string& key, std::string_view why);
  const Result<void>& status() const { return status_; }

  bool is_used(const std::string& key) const;
  std::vector<std::string> used() const;
  // Returns the other settings that have a value. A section of which nothing was read is listed once, as "NAME.*".
  std::vector<std::string> ignored() const;
  // Returns each setting that was not read, unless it has the value of Fabric's sample file.
  std::vector<std::string> changed_but_ignored() const;

 private:
  struct Value {
    std::string name, text;  // The text of a list is YAML.
    bool is_list = false, is_used = false;
  };

  void set(const std::string& name, std::string text, bool is_list);
  const Value* use(const std::string& key);

  std::string prefix_;
  std::map<std::string, Value> values_;  // By the variable's name in lower case, without the prefix.
  Result<void> status_;
};

}  // namespace hanse::fabric
