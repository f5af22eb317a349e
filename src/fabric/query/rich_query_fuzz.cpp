// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A query, an index file and a document, a line each: an index that the query would use holds every match in its range.
#include "base/fuzz_target.hpp"
#include "fabric/query/rich_query.hpp"

FUZZ_TARGET(fabric_query, .per_byte = 8192, .fixed = 64u << 20) {
  using namespace hanse::fabric;
  std::string_view rest = hanse::as_text(input);
  const auto next_line = [&] {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    return line;
  };
  const auto query = RichQuery::parse(next_line());
  const auto index = parse_index(next_line());
  const std::string_view document = next_line(), key = rest;
  if (!query || !query->match(key, document) || !index) return;
  if (const auto range = query->range_in(*index)) {
    const auto entry = index_entry(*index, key, document);
    CHECK(entry && *entry >= range->first && *entry < range->last);
  }
}
