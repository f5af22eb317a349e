// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the sections of deploy.ini. A getter never fails: it records the first error in its SectionList and returns a
// harmless value, so that a reader is a straight list of keys. Every error names its line.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/config_file.hpp"

namespace hanse::deploy {

// Returns the text of a file that deploy.ini names, by its resolved path. If there is no such file, the error is
// Code::not_found.
using ReadFile = std::function<Result<std::string>(const std::string& path)>;

class SectionList;

class Section {
 public:
  Section(SectionList& list, std::string header);

  const std::string& kind() const { return kind_; }  // "node" for [node node0]
  const std::string& name() const { return name_; }  // "node0"
  std::vector<std::string> keys() const;

  std::string text(std::string_view key, std::string_view fallback = {});
  std::string required(std::string_view key, std::string_view expected);
  std::vector<std::string> list(std::string_view key, std::string_view fallback = {});  // separated by commas
  std::uint64_t number(std::string_view key, std::uint64_t fallback, std::uint64_t min, std::uint64_t max);
  // Returns the index of the value, in any letter case. The first choice is the default.
  std::size_t choice(std::string_view key, const std::vector<std::string_view>& choices);
  bool flag(std::string_view key, bool fallback);
  // Resolves a path from the directory of deploy.ini. An empty value stays empty.
  std::string path(std::string_view key, std::string_view fallback = {});
  // Returns the text of the file that the key names, or else of `fallback` if that file exists. A file that contains a
  // private key is rejected.
  std::string public_file(std::string_view key, std::string_view fallback = {});

  // Records an error at the key's line, or at the section's header if the key is absent or empty.
  void reject(std::string_view key, std::string_view reason);

 private:
  SectionList* list_;
  std::string header_, kind_, name_;
};

class SectionList {
 public:
  // `text` is the decoded text from which `file` was parsed.
  SectionList(ConfigFile file, std::string_view text, std::string path, ReadFile read_file);
  SectionList(const SectionList&) = delete;
  SectionList& operator=(const SectionList&) = delete;

  Section single(const std::string& kind) { return {*this, kind}; }  // It may be absent from the file.
  std::vector<Section> all();
  std::vector<Section> named(std::string_view kind);

  // Returns the first recorded error.
  Result<void> check() const;
  // Also fails if the file has a key that no reader asked for.
  Result<void> finish() const;

 private:
  friend class Section;

  ConfigFile file_;
  std::string path_;
  ReadFile read_file_;
  std::map<std::string, std::size_t> header_lines_;
  std::optional<Error> error_;
};

// Returns true for 1 to 32 letters, digits, dashes and underscores that start with a letter or a digit.
bool is_plain_name(std::string_view name);
// Returns true for a path of letters, digits and ._-/ without empty, "." or ".." components. Such a path needs no
// quoting in a shell script or a systemd unit.
bool is_plain_path(std::string_view path);
// Returns true if a process in a system unit cannot see this absolute path.
bool is_hidden_by_sandbox(const std::string& path);

}  // namespace hanse::deploy
