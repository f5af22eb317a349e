// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "codec/abi_view.hpp"

namespace hanse::abi {
namespace {

// Returns the size of the value's content, and checks that all of it is inside the data.
std::size_t content_size(const View& value, BytesView data) {
  if (value.type().kind <= Type::Kind::string) {
    const BytesView content = value.type().is_scalar() ? value.word() : value.bytes();
    CHECK(content.data() >= data.data() && content.data() + content.size() <= data.data() + data.size());
    return content.size();
  }
  std::size_t size = 0;
  for (std::size_t i = 0; i < value.size(); ++i) size += content_size(value.item(i), data);
  return size;
}

}  // namespace

// The input is a line of declarations, followed by data.
FUZZ_TARGET(abi_view, .per_byte = 512) {
  const std::string_view line = as_text(input).substr(0, as_text(input).find('\n'));
  const BytesView data = input.subspan(std::min(line.size() + 1, input.size()));
  const auto declarations = parse_declarations(line);
  if (!declarations) return;
  for (const Declaration& declaration : *declarations) {
    CHECK(parse_declarations(declaration.layout()).value().at(0).layout() == declaration.layout());
    if (validate(declaration.inputs, data).defect != Defect::none) continue;
    CHECK(content_size({declaration.inputs, data}, data) <= kExpansionMax * data.size());
  }
}

}  // namespace hanse::abi
