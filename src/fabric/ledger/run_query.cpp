// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/run_query.hpp"

#include "base/hex.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kResultBytesMax = 256u << 20;

// Where rows come from. If they come in the order of the answer, their place in the scan is their position; else the
// sorted fields and the key are.
struct Scan {
  std::string prefix, first, last;
  bool is_index = false, is_in_order = false;
};

Scan choose_scan(const LedgerView& view, const Scope& scope, const RichQuery& query, const std::string& values) {
  Scan best{values, values, end_of(values), false, !query.is_sorted()};
  int best_score = 0;
  for (const Index& index : view.indexes) {
    const auto range = index.is_ready && index.scope == scope ? query.range_in(index.field_names) : std::nullopt;
    const bool is_in_order = range && range->gives_order && !query.is_descending();
    const int score = range ? 1 + 2 * range->selectivity + int{is_in_order} : 0;
    if (score <= best_score) continue;
    const std::string prefix = row_key(RowTag::index_entry, index_id(index));
    best = {prefix, prefix + range->first, prefix + range->last, true, is_in_order}, best_score = score;
  }
  return best;
}

}  // namespace

Result<QueryResults> run_query(const LedgerView& view, const Scope& scope, const RichQuery& query,
                               std::size_t count_max, const std::string& bookmark,
                               const std::function<bool()>& gives_up) {
  const std::string values = row_key(scope.is_private() ? RowTag::private_state : RowTag::state, scope);
  Scan scan = choose_scan(view, scope, query, values);
  const std::string kind = scan.is_in_order ? scan.prefix : "sorted";  // a bookmark begins with it
  const auto marked = from_hex(bookmark == "nil" ? "" : bookmark);     // CouchDB's word for none
  if (!marked || (!marked->empty() && !as_text(*marked).starts_with(kind)))
    return fail(Code::bad_request, "the bookmark is not of this query, or an index has been added since");
  const std::string after(as_text(*marked).substr(marked->empty() ? 0 : kind.size()));
  if (scan.is_in_order && !after.empty()) scan.first = std::max(scan.first, scan.prefix + after + '\0');
  const auto is_before = [&](const std::string& a, const std::string& b) {
    return query.is_descending() ? b < a : a < b;
  };
  std::map<std::string, KeyValue, decltype(is_before)> found(is_before);
  QueryResults results;
  Result<void> ended;
  std::size_t bytes = 0;
  RowReader reader(view);
  reader.scan(scan.first, scan.last, [&](std::string_view place, std::string_view value) {
    if (++results.examined_count % 256 == 0 && gives_up())
      return ended = fail(Code::timeout, "the query takes too long"), false;
    place.remove_prefix(scan.prefix.size());
    std::string key(scan.is_index ? value : place);
    const auto row = scan.is_index ? reader.row<StateRow>(values + key) : reader.decoded<StateRow>(value);
    auto match = row ? query.match(key, row->value) : std::nullopt;
    if (!match) return true;
    std::string position = scan.is_in_order ? std::string(place) : match->order + key;
    if (!after.empty() && !is_before(after, position)) return true;
    bytes += match->value.size();
    found.emplace(std::move(position), KeyValue{scope.chaincode, std::move(key), std::move(match->value)});
    if (found.size() > count_max) bytes -= found.extract(std::prev(found.end())).mapped().value.size();
    if (bytes > kResultBytesMax) ended = fail(Code::too_large, "the results have more than 256 MiB: use pagination");
    return ended && (!scan.is_in_order || found.size() < count_max);
  });
  if (!reader.status() || !ended) return pass(ended ? reader.status() : ended);
  results.bookmark = found.empty() ? bookmark : to_hex(as_bytes(kind + found.rbegin()->first));
  for (auto& [position, row] : found) results.rows.push_back(std::move(row));
  return results;
}

}  // namespace hanse::fabric
