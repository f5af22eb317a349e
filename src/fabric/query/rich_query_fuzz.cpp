// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A query, an index file and a document, a line each: a covering range of the index contains every match.
#include <algorithm>

#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/covering.hpp"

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
  const std::string_view value = next_line();
  const Json document = to_document(rest, value);
  if (!query || !query->selector.matches(document)) return;
  CHECK(select_fields(document, query->fields).starts_with('{'));
  const auto indexer = index ? Indexer::compile(*index) : hanse::pass(index);
  if (!indexer) return;
  const auto entry = indexer->entry(document);
  const QueryPlan plan = plan_query(*query, {&*index, 1});
  if (plan.index && !plan.needs_sorting && entry) CHECK(sort_position(query->sort, document));
  const auto contains = [](const std::vector<ScanRange>& ranges, const std::string& key) {
    return std::ranges::any_of(ranges, [&](const ScanRange& range) { return range.contains(key); });
  };
  const Covering covering(query->selector);
  CHECK(contains(covering.key_ranges({}), std::string(rest)));
  CHECK(!entry || contains(covering.entry_ranges(index->field_names, {}), *entry));
  const auto split = covering.split_among({&*index, 1});
  CHECK(!split || (entry && contains(split->front(), *entry)));
}

// A state value. Re-encoding gives an object in UTF-8 with the same members, and accepts what a strict parser accepts.
FUZZ_TARGET(fabric_couchdb_value, .per_byte = 256, .fixed = 1U << 20) {
  using namespace hanse::fabric;
  const std::string_view value = hanse::as_text(input);
  const auto reencoded = reencode_as_couchdb(value);
  const auto strict = value.starts_with('{') && !value.contains('\0') ? parse_object(value) : std::nullopt;
  CHECK(reencoded || !strict);
  if (!reencoded) return;
  CHECK(hanse::is_utf8(*reencoded) && !reencoded->contains('<'));
  const auto again = parse_couchdb_object(*reencoded);
  CHECK(again && (!strict || again->size() == strict->size()));
}
