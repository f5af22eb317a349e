// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/run_query.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/plan.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kResultBytesMax = 256u << 20;
constexpr const char* kNoBookmark = "nil";

// The database keys that a query reads.
struct Source {
  std::string prefix;
  ScanRange range;
  bool is_index = false;
  bool has_positions = false;  // a key without the prefix is the position of its row
};

// A position is a byte string that orders the rows of the result. A bookmark names the order, and then a position.
class QueryRun {
 public:
  QueryRun(const LedgerView& view, const QueryArguments& arguments, const RichQuery& query)
      : view_(view),
        arguments_(arguments),
        query_(query),
        plan_(plan_query(query, arguments.indexes)),
        values_(values_prefix(arguments.scope)),
        reader_(view) {}

  Result<QueryResults> run(const std::function<bool()>& is_cancelled) && {
    TRY(read_bookmark());
    if (plan_.index) indexer_ = TRY(Indexer::compile(*plan_.index));
    scan(choose_source(), is_cancelled);
    add_sorted_rows();
    TRY(reader_.status());
    TRY(status_);
    results_.bookmark = last_position_ ? to_hex(as_bytes(order_id() + *last_position_)) : kNoBookmark;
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

  Source choose_source() const {
    if (!plan_.index && !plan_.range.is_unbounded()) return {values_, plan_.range, false, !plan_.needs_sorting};
    Source source{values_, {}, false, !plan_.index && !plan_.needs_sorting};
    const std::string collation = arguments_.reads_as_couchdb ? couchdb_collation() : collation_version();
    const std::string planned_id =
        plan_.index ? index_id({.scope = arguments_.scope, .definition = *plan_.index, .collation = collation}) : "";
    for (const Index& index : view_.indexes) {
      if (!index.is_ready || index.scope != arguments_.scope || index.collation != collation) continue;
      const std::string id = index_id(index);
      if (id == planned_id) return {row_key(RowTag::index_entry, id), plan_.range, true, !plan_.needs_sorting};
      // Another index, such as one from an earlier package, can still avoid a full scan.
      if (ScanRange range = covering_range(query_.selector, index.definition); !range.is_unbounded())
        source = {row_key(RowTag::index_entry, id), std::move(range), true, false};
    }
    return source;
  }

  void scan(const Source& source, const std::function<bool()>& is_cancelled) {
    std::string first = source.prefix + source.range.first;
    std::string end = source.range.end ? source.prefix + *source.range.end : end_of(source.prefix);
    if (source.has_positions && last_position_) {
      if (query_.is_descending) end = std::min(end, source.prefix + *last_position_);
      else first = std::max(first, source.prefix + *last_position_ + '\0');
    }
    reader_.scan(first, end, [&](std::string_view database_key, std::string_view value) {
      ++results_.scanned_count;
      std::string key(source.is_index ? value : database_key.substr(source.prefix.size()));
      auto row = source.is_index ? reader_.row<StateRow>(values_ + key) : reader_.decoded<StateRow>(value);
      auto position = row ? position_of(key, row->value) : std::nullopt;
      if (row && position && is_ahead(*position)) {
        // The store scans only forwards.
        if (source.has_positions && !query_.is_descending)
          add_row(std::move(*position), std::move(key), std::move(*row));
        else keep_for_sorting(std::move(*position), std::move(key));
      }
      if (is_cancelled()) status_ = fail(Code::timeout, "the query timed out");
      return status_ && results_.rows.size() < arguments_.count_max;
    });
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
    sorted_bytes_ += position.size() + key.size();
    sorted_.emplace(std::move(position), std::move(key));
    if (sorted_.size() > query_.skip + arguments_.count_max) {
      const auto dropped = sorted_.extract(query_.is_descending ? sorted_.begin() : std::prev(sorted_.end()));
      sorted_bytes_ -= dropped.key().size() + dropped.mapped().size();
    }
    if (sorted_bytes_ > kResultBytesMax)
      status_ =
          fail(Code::too_large, "sorting needs more than 256 MiB: use smaller pages, and bookmarks instead of `skip`");
  }

  void add_sorted_rows() {
    while (status_ && !sorted_.empty()) {
      auto next = sorted_.extract(query_.is_descending ? std::prev(sorted_.end()) : sorted_.begin());
      if (auto row = reader_.row<StateRow>(values_ + next.mapped()))
        add_row(std::move(next.key()), std::move(next.mapped()), std::move(*row));
    }
  }

  // As in CouchDB, a skipped row advances the bookmark.
  void add_row(std::string position, std::string key, StateRow row) {
    last_position_ = std::move(position);
    if (++match_count_ <= query_.skip) return;
    row.value = result_of(key, std::move(row.value));
    result_bytes_ += row.value.size();
    results_.rows.push_back({std::move(key), std::move(row.value), row.version});
    if (result_bytes_ > kResultBytesMax) status_ = fail(Code::too_large, "the results exceed 256 MiB; use pagination");
  }

  const LedgerView& view_;
  const QueryArguments& arguments_;
  const RichQuery& query_;
  const QueryPlan plan_;
  const std::string values_;  // the prefix of the scope's state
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
  return QueryRun(view, arguments, query).run(is_cancelled);
}

}  // namespace hanse::fabric
