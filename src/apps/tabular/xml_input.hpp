// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Streams the tags of XML, or of SGML as OFX uses it, in bounded memory. The caller checks how they nest. Only the
// predefined entities and character references are expanded. A < that cannot start markup, as in "Fee < 5", is text.
#pragma once

#include <span>

#include "apps/tabular/text_input.hpp"

namespace hanse::tabular {

struct XmlTag {
  std::string_view name;         // without a namespace prefix
  std::string_view attributes;   // as written
  std::string_view text_before;  // since the previous tag, decoded and trimmed
  bool is_end = false;           // <a/> is a start tag and an end tag.
};

// Returns an attribute's value as it is written, or an empty string.
inline std::string_view find_attribute(std::string_view attributes, std::string_view name) {
  const std::size_t quote = attributes.find_first_of("\"'", attributes.find(name));
  if (quote == attributes.npos) return {};
  return attributes.substr(quote + 1, attributes.find(attributes[quote], quote + 1) - quote - 1);
}

class XmlInput {
 public:
  // The input must outlive this object.
  explicit XmlInput(TextInput& input) : input_(input), scanner_(tables_xml_create(), tables_xml_free) {}

  // Returns the next tags, which are valid until the next call, or none at the end.
  // Errors: io, too_large, and bad_encoding, also if anything except comments follows the last tag.
  Result<std::span<const XmlTag>> read_tags();
  // Returns the line of one of the latest tags.
  std::uint64_t line_of(const XmlTag& tag) const { return line_at(tag.name.data() - input_.window().data()); }

 private:
  std::uint64_t line_at(std::ptrdiff_t offset) const;  // The offset is in the window.

  TextInput& input_;
  std::unique_ptr<HanseXml, void (*)(HanseXml*)> scanner_;
  std::vector<XmlTag> tags_;
  std::size_t scanned_size_ = 0;
};

}  // namespace hanse::tabular
