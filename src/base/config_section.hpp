// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads typed values from one section of a ConfigFile. A getter never fails: it records the first error in a status
// that the sections of a file share, and returns a harmless value. A parser is therefore a straight list of keys, and
// checks the status once. The order of the calls decides which error the user sees, so never pass two getters as
// arguments of one function.
#pragma once

#include "base/config_list.hpp"

namespace hanse {

class ConfigSection {
 public:
  // `file` and `status` must outlive the section.
  ConfigSection(ConfigFile& file, std::string name, Result<void>& status)
      : file_(file), name_(std::move(name)), status_(status) {}
  ConfigSection(const ConfigSection&) = default;
  virtual ~ConfigSection() = default;

  // Returns another section of the same file, with the same status.
  ConfigSection sibling(std::string name) const { return {file_, std::move(name), status_}; }
  std::vector<std::string> keys() const { return file_.keys(name_); }
  std::optional<std::string> find(std::string_view key) const { return file_.find(name_, key); }
  std::string as_written(std::string_view key) const { return find_as_written(file_, name_, key).value_or(""); }

  // An empty value counts as absent. A file with stricter rules for all of its text overrides this function.
  virtual std::string text(std::string_view key, std::string_view fallback = {}) const;
  // Rejects an absent or empty value with `reason`.
  std::string required(std::string_view key, std::string_view reason = "is missing") const;
  std::vector<std::string> list(std::string_view key, ListItems kind = ListItems::plain) const;
  // These two reject an empty value.
  std::uint64_t number(std::string_view key, std::uint64_t fallback, std::uint64_t min, std::uint64_t max) const;
  bool flag(std::string_view key, bool fallback) const;

  // Records a bad_config error that names the file, the line and the key.
  void reject(std::string_view key, std::string_view reason) const;
  // Records an error as it is.
  void record(const std::unexpected<Error>& failure) const;

 private:
  ConfigFile& file_;
  std::string name_;
  Result<void>& status_;
};

}  // namespace hanse
