// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/invocation.hpp"

#include "base/text_encoding.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/couchdb_writes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kResultsPerBatch = 100, kAnswerBytesMax = 96u << 20, kIteratorsMax = 10'000;
constexpr std::size_t kQueryBatchMax = 8192;  // Rows that one run of a rich query adds to an iterator.

// A count of 0 is encoded too, because the Node.js shim treats empty metadata as missing.
struct PageMetadata {
  std::optional<std::uint64_t> count;
  std::string bookmark;
  static void fields(auto& self, auto&& field) {
    field(1, self.count);
    field(2, self.bookmark);
  }
};

// Clients cannot decode a block whose keys are not UTF-8.
Result<void> check_utf8(std::string_view key) {
  if (is_utf8(key)) return {};
  return fail(Code::bad_encoding, "unmarshal failed: a key must be UTF-8");
}

constexpr std::size_t kPageRowsMax = 100'000;

bool is_paginated(const Page& page) { return page.size != 0 || !page.bookmark.empty(); }

// One row beyond the limit shows that a page exceeds it.
std::size_t size_of(const Page& page) {
  return page.size > 0 ? std::min<std::size_t>(page.size, kPageRowsMax + 1) : kPageRowsMax + 1;
}

Result<void> check_page(std::size_t row_count, std::size_t bytes) {
  if (row_count <= kPageRowsMax && bytes <= kAnswerBytesMax) return {};
  return fail(Code::too_large, "the page exceeds {} results or 96 MiB; use a smaller page size", kPageRowsMax);
}

std::unexpected<Error> response_too_large() { return fail(Code::too_large, "the response exceeds 96 MiB"); }

Cursor with_couchdb_values(Cursor cursor) {
  return [cursor = std::move(cursor)]() -> std::optional<std::string> {
    const auto encoded = cursor();
    if (!encoded) return std::nullopt;
    KeyValue row = decode<KeyValue>(*encoded).value();
    row.value = couchdb_value(std::move(row.value));
    return encode(row);
  };
}

}  // namespace

Result<Scope> StateRequests::scope_of(const std::string& collection, Access access) {
  Scope scope{invocation_.chaincode, collection};
  if (!scope.is_private()) return scope;
  if (invocation_.input.is_init)
    return fail(Code::bad_request, "private data APIs are not allowed in chaincode Init()");
  // Fabric looks up the collection through the simulation, so the whole definition enters the read set.
  if (invocation_.channel.config->rules == ValidationRules::fabric && !std::exchange(has_read_definition_, true))
    LifecycleRecords(*invocation_.simulation).depend_on(scope.chaincode);
  const Definitions& definitions = *invocation_.channel.definitions;
  const Collection* found = definitions.find(scope);
  if (!found && (access == Access::hashes || collection.starts_with(kImplicitCollection)))
    return fail(Code::not_found, "collection [{:.200}] not defined in the collection config for chaincode [{}]",
                printable(collection), scope.chaincode);
  if (!found)
    return fail(Code::not_found, "collection {}/{}/{:.200} could not be found", invocation_.channel.config->id,
                scope.chaincode, printable(collection));
  const bool is_for_members = access == Access::read ? found->config.member_only_read
                                                     : access == Access::write && found->config.member_only_write;
  if (is_for_members && !found->admits(invocation_.creator))
    return fail(Code::refused,
                "tx creator does not have {} access permission on privatedata in chaincodeName:{} collectionName: {}",
                access == Access::read ? "read" : "write", scope.chaincode, collection);
  return scope;
}

Result<std::string> StateRequests::read(ShimType type, const KeyRequest& request) {
  const bool is_hash = type == ShimType::get_private_data_hash;
  const auto scope = TRY(scope_of(request.collection, is_hash ? Access::hashes : Access::read));
  TRY(check_utf8(request.key));
  if (is_hash && !scope.is_private()) return fail(Code::bad_request, "a collection name is required");
  Simulation& simulation = *invocation_.simulation;
  const StateKey key{scope, request.key};
  if (is_hash) return simulation.value_hash(key);
  const bool is_metadata = type == ShimType::get_state_metadata;
  // Fabric stores a private key's metadata under the key's hash.
  if (invocation_.reads_as_couchdb && !(is_metadata && scope.is_private())) TRY(check_couchdb_key(key.key));
  if (is_metadata) return encode(MetadataEntries{simulation.metadata(key)});
  auto value = TRY(simulation.value(key));
  return invocation_.reads_as_couchdb ? couchdb_value(std::move(value)) : std::move(value);
}

Result<std::string> StateRequests::read_several(const KeysRequest& request) {
  TextList values;
  std::size_t bytes = 0;
  for (const std::string& key : request.keys) {
    auto value = TRY(read(ShimType::get_state, {key, request.collection}));
    bytes += value.size();
    if (bytes > kAnswerBytesMax) return response_too_large();
    values.items.push_back(std::move(value));
  }
  return encode(values);
}

Result<void> StateRequests::write(ShimType type, WriteRecord record) {
  const bool is_purge = type == ShimType::purge_private_data;
  if (is_purge && !invocation_.channel.config->has_capability("V2_5"))
    return fail(Code::not_supported,
                "purge private data is not enabled, channel application capability of V2_5 or later is required");
  if (is_purge && record.collection.empty()) return fail(Code::bad_request, "only applicable for private data");
  TRY(check_utf8(record.key + " " + record.metadata.value_or(MetadataEntry()).name));
  const auto scope = TRY(scope_of(record.collection, Access::write));
  Simulation& simulation = *invocation_.simulation;
  const StateKey key{scope, std::move(record.key)};
  if (invocation_.channel.config->origin == Origin::fabric_with_couchdb)
    TRY(check_couchdb_write(key.key, record.value));
  if (invocation_.reads_as_couchdb) TRY(check_couchdb_fields(record.value));
  if (type == ShimType::put_state_metadata)
    return simulation.put_metadata(key, record.metadata.value_or(MetadataEntry()));
  if (type == ShimType::put_state) return simulation.put(key, std::move(record.value));
  if (type == ShimType::del_state || is_purge) return simulation.put(key, "", is_purge);
  return fail(Code::bad_request, "unknown operation type");
}

Result<Scope> StateRequests::begin_query(const QueryRequest& request, const Page& page) {
  auto scope = TRY(scope_of(request.collection, Access::read));
  TRY(invocation_.simulation->record_query(scope, is_paginated(page)));
  return scope;
}

// A page is sent as one message. Collections are not paginated: they return the first page and no bookmark.
Result<std::string> StateRequests::range(const RangeRequest& request) {
  const auto page = decode<Page>(request.page);
  TRY(check_utf8(request.start_key + " " + request.end_key + " " + page.value_or(Page()).bookmark));
  const auto scope = TRY(page ? begin_query({"", request.collection}, *page) : pass(page));
  Simulation& simulation = *invocation_.simulation;
  const bool can_continue = !page->bookmark.empty() && !scope.is_private();
  Cursor cursor = simulation.range(scope, can_continue ? page->bookmark : request.start_key, request.end_key);
  if (invocation_.reads_as_couchdb) cursor = with_couchdb_values(std::move(cursor));
  if (!is_paginated(*page)) return begin_iterator(std::move(cursor));
  QueryResponse response{.id = std::to_string(++iterator_count_)};
  std::size_t bytes = 0;
  while (auto row = response.results.size() < size_of(*page) ? cursor() : std::nullopt) {
    bytes += row->size();
    response.results.push_back({std::move(*row)});
    TRY(check_page(response.results.size(), bytes));
  }
  if (scope.is_private()) return encode(response);
  std::string bookmark =
      response.results.empty()
          ? ""
          : simulation.key_after(scope, decode<KeyValue>(response.results.back().text)->key, request.end_key);
  if (bookmark.empty() && invocation_.reads_as_couchdb) bookmark = request.end_key;
  response.page = encode(PageMetadata{response.results.size(), bookmark});
  return encode(response);
}

Result<std::optional<StateRequests::RichQueryStep>> StateRequests::begin_rich_query(ShimType type,
                                                                                    std::string_view payload) {
  if (type == ShimType::query_state_next) {
    const auto found = iterators_.find(decode<KeyRequest>(payload).value_or(KeyRequest()).key);
    if (found == iterators_.end()) return std::nullopt;
    const auto& [id, iterator] = *found;
    if (!iterator.rest || iterator.rows.size() > kResultsPerBatch) return std::nullopt;
    return RichQueryStep{*iterator.rest, id};
  }
  if (type != ShimType::get_query_result) return std::nullopt;
  TRY(check_iterator_count());
  const auto request = TRY(decode<QueryRequest>(payload));
  const auto page = TRY(decode<Page>(request.page));
  const auto scope = TRY(begin_query(request, page));
  QueryArguments arguments{.scope = scope,
                           .query = request.query,
                           .count_max = is_paginated(page) ? size_of(page) : kResultsPerBatch + 1,
                           .bookmark = page.bookmark,
                           .reads_as_couchdb = invocation_.reads_as_couchdb,
                           .part = is_paginated(page) ? QueryPart::page : QueryPart::first_batch};
  if (invocation_.indexes)
    for (const Index& index : *invocation_.indexes)
      if (index.scope.collection == scope.collection) arguments.indexes.push_back(index.definition);
  return RichQueryStep{std::move(arguments), std::to_string(++iterator_count_)};
}

Result<void> StateRequests::check_iterator_count() const {
  if (iterators_.size() > kIteratorsMax) return fail(Code::too_large, "more than {} iterators are open", kIteratorsMax);
  return {};
}

// A query of a collection records no reads, because its transaction cannot write.
std::string StateRequests::read_query_row(const Scope& scope, QueryRow row) {
  if (!scope.is_private()) invocation_.simulation->record_read({scope, row.key}, row.version);
  return encode(KeyValue{scope.chaincode, std::move(row.key), std::move(row.value)});
}

Result<std::string> StateRequests::finish_rich_query(RichQueryStep step, QueryResults results) {
  auto& [arguments, id] = step;
  if (arguments.part == QueryPart::page) {
    QueryResponse response{.id = id, .page = encode(PageMetadata{results.rows.size(), results.bookmark})};
    for (QueryRow& row : results.rows) response.results.push_back({read_query_row(arguments.scope, std::move(row))});
    std::string encoded = encode(response);
    TRY(check_page(response.results.size(), encoded.size()));
    return encoded;
  }
  Iterator& iterator = iterators_[id];
  std::ranges::move(results.rows, std::back_inserter(iterator.rows));
  iterator.cursor = [this, scope = arguments.scope, &rows = iterator.rows]() -> std::optional<std::string> {
    if (rows.empty()) return std::nullopt;
    std::string encoded = read_query_row(scope, std::move(rows.front()));
    rows.pop_front();
    return encoded;
  };
  arguments.part = QueryPart::later_batch;
  arguments.bookmark = std::move(results.bookmark);
  arguments.count_max = std::min(2 * arguments.count_max, kQueryBatchMax);
  iterator.rest = results.is_complete ? std::nullopt : std::optional(std::move(arguments));
  return next_results(id);
}

std::string StateRequests::begin_iterator(Cursor cursor) {
  const std::string id = std::to_string(++iterator_count_);
  iterators_[id] = {std::move(cursor)};
  return next_results(id);
}

// One result is read ahead, to know whether there are more. It counts as read, as it does in Fabric.
std::string StateRequests::next_results(const std::string& id) {
  Iterator& iterator = iterators_.at(id);
  QueryResponse response{.id = id};
  std::size_t bytes = 0;
  if (!iterator.ahead) iterator.ahead = iterator.cursor();
  for (; iterator.ahead && response.results.size() < kResultsPerBatch && bytes < kAnswerBytesMax / 2;
       iterator.ahead = iterator.cursor())
    bytes += response.results.emplace_back(TextValue{std::move(*iterator.ahead)}).text.size();
  response.has_more = iterator.ahead.has_value();
  if (!response.has_more) iterators_.erase(id);
  return encode(response);
}

Result<std::string> StateRequests::answer(ShimType type, std::string_view payload) {
  const auto with = [&]<class Request>(const Request&, const auto& handle) -> Result<std::string> {
    auto request = decode<Request>(payload);
    return request ? handle(std::move(*request)) : within("unmarshal failed", request.error());
  };
  const auto nothing_unless = [](const Result<void>& failed) { return failed ? Result<std::string>() : pass(failed); };
  TRY(check_iterator_count());
  switch (type) {
    using enum ShimType;
    case get_state:
    case get_state_metadata:
    case get_private_data_hash:
      return with(KeyRequest(), [&](const KeyRequest& request) { return read(type, request); });
    case get_state_multiple:
      return with(KeysRequest(), [&](const KeysRequest& request) { return read_several(request); });
    case put_state:
    case put_state_metadata:
      return with(WriteRecord(), [&](WriteRecord record) { return nothing_unless(write(type, std::move(record))); });
    case del_state:
    case purge_private_data:
      return with(KeyRequest(), [&](const KeyRequest& request) {
        return nothing_unless(write(type, {request.key, "", request.collection}));
      });
    case write_batch_state:
      return with(WriteRecords(), [&](WriteRecords batch) {
        Result<void> written;
        for (WriteRecord& record : batch.records)
          if (const ShimType kind = record.type; written) written = write(kind, std::move(record));
        return nothing_unless(written);
      });
    case get_state_by_range:
      return with(RangeRequest(), [&](const RangeRequest& request) { return range(request); });
    case get_history_for_key:
      return with(KeyRequest(), [&](const KeyRequest& request) -> Result<std::string> {
        return begin_iterator(invocation_.simulation->history({{invocation_.chaincode}, request.key}));
      });
    case query_state_next:
      return with(KeyRequest(), [&](const KeyRequest& request) -> Result<std::string> {
        if (!iterators_.contains(request.key)) return fail(Code::not_found, "query iterator not found");
        return next_results(request.key);
      });
    case query_state_close:
      return with(KeyRequest(), [&](const KeyRequest& request) -> Result<std::string> {
        iterators_.erase(request.key);
        return encode(QueryResponse{.id = request.key});
      });
    default:
      return fail(Code::bad_request, "unexpected message type");
  }
}

std::string_view name_of(ShimType type) {
  constexpr std::string_view kNames[] = {"GET_STATE",
                                         "PUT_STATE",
                                         "DEL_STATE",
                                         "INVOKE_CHAINCODE",
                                         "",
                                         "",
                                         "GET_STATE_BY_RANGE",
                                         "GET_QUERY_RESULT",
                                         "QUERY_STATE_NEXT",
                                         "QUERY_STATE_CLOSE",
                                         "",
                                         "GET_HISTORY_FOR_KEY",
                                         "GET_STATE_METADATA",
                                         "PUT_STATE_METADATA",
                                         "GET_PRIVATE_DATA_HASH",
                                         "PURGE_PRIVATE_DATA",
                                         "WRITE_BATCH_STATE",
                                         "GET_STATE_MULTIPLE"};
  const std::uint32_t location = static_cast<std::uint32_t>(type) - static_cast<std::uint32_t>(ShimType::get_state);
  return location < std::size(kNames) ? kNames[location] : "";
}

}  // namespace hanse::fabric
