// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/xml_input.hpp"

namespace hanse::tabular {
namespace {

// Unlike trimmed(), this is inlined, which matters for the indentation before every tag.
std::string_view strip_xml_space(std::string_view text) {
  while (!text.empty() && static_cast<unsigned char>(text.back()) <= ' ') text.remove_suffix(1);
  while (!text.empty() && static_cast<unsigned char>(text.front()) <= ' ') text.remove_prefix(1);
  return text;
}

}  // namespace

Result<std::span<const XmlTag>> XmlInput::read_tags() {
  const std::string_view scanned = input_.window().substr(0, std::exchange(scanned_size_, 0));
  input_.consume(scanned.size(), static_cast<std::size_t>(std::ranges::count(scanned, '\n')));
  tags_.clear();
  while (tags_.empty()) {
    if (!input_.reaches_end()) TRY(input_.extend());
    tables_tags found{};
    if (tables_xml_scan(scanner_.get(), to_bridge(input_.window()), &found) != TABLES_OK) {
      return fail(Code::bad_encoding, "{}, line {}: {}", input_.name(),
                  line_at(static_cast<std::ptrdiff_t>(found.error_offset)), from_bridge(tables_error()));
    }
    for (const tables_tag& tag : std::span(found.tags, found.count)) {
      tags_.push_back({from_bridge(tag.name), from_bridge(tag.attributes),
                       strip_xml_space({found.text + tag.text_start, tag.text_size}), tag.is_end});
      scanned_size_ = tag.end;
    }
    if (!tags_.empty()) break;
    if (!input_.check_row_size(input_.window().size()))
      return fail(Code::too_large, "{}, line {}: a value or a tag is longer than 1 MiB", input_.name(), input_.line());
    if (!input_.reaches_end()) continue;
    const std::string_view rest = strip_xml_space(input_.window());
    if (rest.empty() || (rest.starts_with("<!--") && rest.ends_with("-->"))) break;
    return fail(Code::bad_encoding,
                "{} is incomplete: text follows the last complete tag, on line {}; download it again", input_.name(),
                input_.line());
  }
  return tags_;
}

std::uint64_t XmlInput::line_at(std::ptrdiff_t offset) const {
  const auto first = input_.window().begin();
  return input_.line() + static_cast<std::uint64_t>(std::count(first, first + offset, '\n'));
}

}  // namespace hanse::tabular
