// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/run_query.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/covering.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kResultBytesMax = 256u << 20;
constexpr std::size_t kSortedBatchSize = 100'000;  // Each such batch repeats the scan.
constexpr const char* kNoBookmark = "nil";

// The database keys that a query reads.
struct Source {
  std::string prefix;
  std::vector<ScanRange> ranges;
  bool is_index = false;
  bool has_positions = false;  // a key without the prefix is the position of its row

  bool is_unbounded() const { return ranges.size() == 1 && ranges.front().is_unbounded(); }
};

// A position is a byte string that orders the rows of the result. A bookmark names the order, and then a position.
class QueryRun {
 public:
  QueryRun(const LedgerView& view, const QueryArguments& arguments, const RichQuery& query,
           const std::function<bool()>& is_cancelled)
      : view_(view),
        arguments_(arguments),
        query_(query),
        is_cancelled_(is_cancelled),
        plan_(plan_query(query, arguments.indexes)),
        covering_(query.selector),
        values_(values_prefix(arguments.scope)),
        skip_count_(arguments.part == QueryPart::later_batch ? 0 : query.skip),
        count_max_(arguments.count_max),
        reader_(view) {}

  Result<QueryResults> run() && {
    TRY(read_bookmark());
    if (plan_.index) indexer_ = TRY(Indexer::compile(*plan_.index));
    const Source source = planned_source();
    if (!source.has_positions && arguments_.part != QueryPart::page)
      count_max_ = std::max(count_max_, kSortedBatchSize);
    scan(source, other_sources(source));
    add_sorted_rows();
    TRY(reader_.status());
    TRY(status_);
    results_.bookmark = last_position_ ? to_hex(as_bytes(order_id() + *last_position_)) : kNoBookmark;
    results_.is_complete = results_.rows.size() < count_max_;
    if (plan_.needs_sorting || (!plan_.index && source.is_unbounded() && !covering_.split_among(arguments_.indexes)))
      results_.missing_index =
          covering_.suggest_index(plan_.needs_sorting ? query_.sort : FieldNames(), arguments_.indexes);
    return std::move(results_);
  }

 private:
  std::string order_id() const {
    if (!plan_.index && !plan_.needs_sorting) return values_;
    const Index order{.scope = arguments_.scope,
                      .definition = {plan_.needs_sorting ? query_.sort : plan_.index->field_names},
                      .collation = collation_version()};
    return (plan_.needs_sorting ? "s" : "i") + digest_of(encode(order)).substr(0, 8);
  }

  Result<void> read_bookmark() {
    const std::string& bookmark = arguments_.bookmark.empty() ? query_.bookmark : arguments_.bookmark;
    if (bookmark.empty() || bookmark == kNoBookmark) return {};
    const auto bytes = from_hex(bookmark);
    const std::string id = order_id();
    if (!bytes || !as_text(*bytes).starts_with(id))
      return fail(Code::bad_request,
                  "invalid bookmark: it belongs to another query, or an upgrade changed the query's index; request the "
                  "first page again");
    last_position_ = std::string(as_text(*bytes).substr(id.size()));
    return {};
  }

  // Returns the key prefix of an index whose entries this query can use, or nothing.
  std::optional<std::string> prefix_of(const Index& index) const {
    const std::string collation = arguments_.reads_as_couchdb ? couchdb_collation() : collation_version();
    if (!index.is_ready || index.scope != arguments_.scope || index.collation != collation) return std::nullopt;
    return row_key(RowTag::index_entry, index_id(index));
  }

  Source planned_source() const {
    if (!plan_.index) return {values_, covering_.key_ranges(plan_.range), false, !plan_.needs_sorting};
    for (const Index& index : view_.indexes) {
      if (index.definition.field_names != plan_.index->field_names || index.definition.filter != plan_.index->filter)
        continue;
      if (const auto prefix = prefix_of(index))
        return {*prefix, covering_.entry_ranges(plan_.index->field_names, plan_.range), true, !plan_.needs_sorting};
    }
    return {values_, covering_.key_ranges({})};
  }

  // Returns ranges of built indexes, including those of earlier packages, that together contain every match.
  std::vector<Source> other_sources(const Source& planned) const {
    std::vector<IndexDefinition> definitions;
    std::vector<Source> sources;
    for (const Index& index : view_.indexes) {
      auto prefix = prefix_of(index);
      if (!prefix || *prefix == planned.prefix) continue;
      definitions.push_back(index.definition);
      sources.push_back({std::move(*prefix), {}, true});
    }
    auto ranges = covering_.split_among(definitions);
    if (!ranges) return {};
    for (std::size_t i = 0; i < sources.size(); ++i) sources[i].ranges = std::move((*ranges)[i]);
    return sources;
  }

  RowCursor open(const Source& source) {
    const bool is_descending = source.has_positions && query_.is_descending;
    std::vector<RowCursor::Range> ranges;
    for (const auto& [first, end] : source.ranges) {
      RowCursor::Range range{source.prefix + first, end ? source.prefix + *end : end_of(source.prefix)};
      if (source.has_positions && last_position_) {
        if (is_descending) range.end = std::min(range.end, source.prefix + *last_position_);
        else range.first = std::max(range.first, source.prefix + *last_position_ + '\0');
      }
      ranges.push_back(std::move(range));
    }
    return {reader_, std::move(ranges), is_descending};
  }

  // The planned source is cheaper if matches are frequent, because its scan ends when the page is full. The others are
  // cheaper if matches are rare. Trying both with a growing budget costs a constant multiple of the cheaper one.
  void scan(const Source& planned, const std::vector<Source>& others) {
    RowCursor cursor = open(planned);
    std::size_t budget = 4 * std::min(count_max_, kSortedBatchSize);
    if (planned.is_unbounded() && scan_if_small(others, budget)) return;
    while (!scan_part(planned, cursor, budget) && !scan_if_small(others, budget))
      budget = std::min(4 * budget, kResultBytesMax);
  }

  // Examines up to `budget` rows. Returns true if the scan has ended.
  bool scan_part(const Source& source, RowCursor& cursor, std::size_t budget) {
    for (; budget > 0; --budget) {
      auto entry = status_ && results_.rows.size() < count_max_ ? cursor.next() : std::nullopt;
      if (!entry) return true;
      auto& [database_key, value] = *entry;
      if (source.is_index) examine(value, reader_.row<StateRow>(values_ + value), source.has_positions);
      else examine(database_key.substr(values_.size()), reader_.decoded<StateRow>(value), source.has_positions);
    }
    return false;
  }

  // Examines all rows of the sources and returns true, unless there are no sources or more than `budget` rows.
  bool scan_if_small(const std::vector<Source>& sources, std::size_t budget) {
    std::vector<std::string> keys;
    for (const Source& source : sources) {
      RowCursor cursor = open(source);
      while (auto entry = cursor.next()) {
        if (keys.size() == std::min(budget, 10 * kSortedBatchSize)) return false;
        keys.push_back(std::move(entry->second));
      }
    }
    for (const std::string& key : keys)
      if (status_) examine(key, reader_.row<StateRow>(values_ + key), false);
    return !sources.empty();
  }

  void examine(const std::string& key, std::optional<StateRow> row, bool is_in_order) {
    ++results_.scanned_count;
    auto position = row ? position_of(key, row->value) : std::nullopt;
    if (row && position && is_ahead(*position)) {
      if (is_in_order) add_row(std::move(*position), key, std::move(*row));
      else keep_for_sorting(std::move(*position), key);
    }
    if (is_cancelled_()) status_ = fail(Code::timeout, "the query timed out");
  }

  std::string result_of(const std::string& key, std::string value) const {
    if (!arguments_.reads_as_couchdb)
      return query_.fields.empty() ? std::move(value) : select_fields(to_document(key, value), query_.fields);
    if (query_.has_field_list) return select_couchdb_fields(std::move(value), query_.fields);
    return couchdb_value(std::move(value));
  }

  // Returns nothing if the row is not part of the result.
  std::optional<std::string> position_of(const std::string& key, const std::string& value) const {
    const Json document = arguments_.reads_as_couchdb ? to_couchdb_document(key, value) : to_document(key, value);
    if (!query_.selector.matches(document)) return std::nullopt;
    auto entry = indexer_ ? indexer_->entry(document) : key;
    if (!entry || !plan_.range.contains(*entry)) return std::nullopt;
    if (plan_.needs_sorting) return sort_position(query_.sort, document);
    return entry;
  }

  bool is_ahead(const std::string& position) const {
    return !last_position_ || (query_.is_descending ? position < *last_position_ : position > *last_position_);
  }

  void keep_for_sorting(std::string position, std::string key) {
    const std::size_t bytes = position.size() + key.size();
    if (sorted_.emplace(std::move(position), std::move(key)).second) sorted_bytes_ += bytes;
    if (sorted_.size() > skip_count_ + count_max_) {
      const auto dropped = sorted_.extract(query_.is_descending ? sorted_.begin() : std::prev(sorted_.end()));
      sorted_bytes_ -= dropped.key().size() + dropped.mapped().size();
    }
    if (sorted_bytes_ > kResultBytesMax)
      status_ =
          fail(Code::too_large, "sorting needs more than 256 MiB: use smaller pages, and bookmarks instead of `skip`");
  }

  void add_sorted_rows() {
    while (status_ && !sorted_.empty() && results_.rows.size() < count_max_) {
      auto next = sorted_.extract(query_.is_descending ? std::prev(sorted_.end()) : sorted_.begin());
      if (auto row = reader_.row<StateRow>(values_ + next.mapped()))
        add_row(std::move(next.key()), std::move(next.mapped()), std::move(*row));
    }
  }

  // As in CouchDB, a skipped row advances the bookmark.
  void add_row(std::string position, std::string key, StateRow row) {
    last_position_ = std::move(position);
    if (++match_count_ <= skip_count_) return;
    row.value = result_of(key, std::move(row.value));
    result_bytes_ += key.size() + row.value.size();
    results_.rows.push_back({std::move(key), std::move(row.value), row.version});
    if (result_bytes_ > kResultBytesMax) status_ = fail(Code::too_large, "the results exceed 256 MiB; use pagination");
  }

  const LedgerView& view_;
  const QueryArguments& arguments_;
  const RichQuery& query_;
  const std::function<bool()>& is_cancelled_;
  const QueryPlan plan_;
  const Covering covering_;
  const std::string values_;  // the prefix of the scope's state
  const std::size_t skip_count_;
  std::size_t count_max_;
  RowReader reader_;
  std::optional<Indexer> indexer_;
  std::optional<std::string> last_position_;
  std::map<std::string, std::string> sorted_;  // keys by position
  std::size_t sorted_bytes_ = 0;
  std::size_t result_bytes_ = 0;
  std::size_t match_count_ = 0;
  QueryResults results_;
  Result<void> status_;
};

}  // namespace

Result<QueryResults> run_query(const LedgerView& view, const QueryArguments& arguments,
                               const std::function<bool()>& is_cancelled) {
  const auto query = TRY(RichQuery::parse(arguments.query));
  return QueryRun(view, arguments, query, is_cancelled).run();
}

}  // namespace hanse::fabric
