// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An INI file as a list of lines, for editing. A line that is not edited keeps its bytes and its line ending, even if
// it is invalid or is a comment in a code page. Only UTF-16 is not preserved: it becomes UTF-8.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::deploy::page {

// With an empty key, the edit adds the section (if `value` is set) or removes it.
struct IniEdit {
  std::string section, key;          // `section` is the text between the brackets, such as "node node0".
  std::optional<std::string> value;  // If it is not set, the key is removed.
};

struct IniLine {
  enum class Type : std::uint8_t { blank, comment, header, entry, invalid };
  std::string text, ending;
  Type type = Type::blank;
  std::string name, value;  // a header's section, or an entry's key and value
};

class IniDocument {
 public:
  static constexpr std::size_t kLineCountMax = 20'000;

  // `name` appears in errors. Errors: bad_encoding, too_large.
  static Result<IniDocument> parse(std::string_view saved, const std::string& name);

  const std::vector<IniLine>& lines() const { return lines_; }
  // Returns the bytes to save.
  std::string bytes() const;
  // Returns valid UTF-8 with \n line endings, for a text editor.
  std::string text() const;

  // Replaces the content with an edited copy of text(). Errors: too_large.
  Result<void> replace_text(std::string_view edited);
  // Setting a key creates its section if necessary. Removing a section also removes the comments that are attached to
  // it. Errors: bad_config, if a name or the value cannot be written on one line; the document is then unchanged.
  Result<void> apply(const IniEdit& edit);

 private:
  // The indices of a section's header, and of the line after its last entry.
  struct Span {
    std::size_t header = 0, end = 0;
  };

  std::optional<Span> find_section(std::string_view section) const;
  Span add_section(IniLine header);
  void remove_section(Span span);
  void set_entry(Span span, IniLine entry);
  void insert(std::size_t index, IniLine line);
  bool has_type(std::size_t index, IniLine::Type type) const;

  std::string name_, mark_, ending_ = "\n";  // New lines get the first line's ending.
  std::vector<IniLine> lines_;
};

}  // namespace hanse::deploy::page
