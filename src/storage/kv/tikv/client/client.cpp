// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/client/client.hpp"

#include <fmt/ranges.h>

#include <numeric>

#include "base/check.hpp"
#include "storage/kv/tikv/client/router.hpp"

namespace hanse::kv::tikv {
namespace {

// A wrong API version has no error code of its own, and reads and writes describe it differently. Other rejections are
// unlikely to go away, so their code allows only brief retries.
std::unexpected<Error> store_error(const Shard& shard, std::string_view text) {
  if (!text.contains("ApiVersionNotMatched") && !text.contains("Api version in request does not match"))
    return fail(Code::unreachable, "a store rejected a request: {:.300}", text);
  if (shard.codec->keyspace_id())
    return fail(Code::bad_config,
                "the cluster uses API version 1, but a keyspace requires API version 2; remove [tikv] keyspace");
  return fail(Code::bad_config,
              "the cluster uses API version 2, which requires a keyspace; set [tikv] keyspace, for example to DEFAULT");
}

Result<Items> check_write(const Shard& shard, std::string_view encoded) {
  const auto response = TRY(protobuf::decode<wire::WriteResponse>(encoded));
  if (!response.error.empty()) return store_error(shard, response.error);
  return Items();
}

// Returns the indexes of the elements in the order of their keys.
Items order_by_key(std::size_t count, const std::function<BytesView(std::size_t)>& key_of) {
  Items order(count);
  std::iota(order.begin(), order.end(), 0);
  std::ranges::sort(order, {}, [&](std::size_t index) { return as_text(key_of(index)); });
  CHECK(order.empty() || as_text(key_of(order.back())) < as_text(end_of_keys()));
  return order;
}

const Bytes& end_within(const Shard& shard, const RawRange& range) { return std::min(range.last, shard.region.last); }

// The progress of one scan. Each range moves on to the next region until it has `limit` entries.
class Scan {
 public:
  Scan(std::span<const RawRange> ranges, std::uint32_t limit)
      : ranges_(ranges.begin(), ranges.end()), rows_(ranges.size()), limit_(limit) {}

  BytesView position(std::size_t item) const { return ranges_[item].first; }

  wire::ScanRequest request(const Shard& shard) const {
    wire::ScanRequest request{.context = shard.context};
    for (const std::size_t item : shard.items) {
      request.ranges.push_back(
          {shard.codec->request_key(ranges_[item].first), shard.codec->request_key(end_within(shard, ranges_[item]))});
      request.each_limit = std::max(request.each_limit, limit_ - static_cast<std::uint32_t>(rows_[item].size()));
    }
    return request;
  }

  // Changes nothing unless the whole response is valid.
  Result<Items> apply(const Shard& shard, std::string_view encoded) {
    auto rows = TRY(decode(shard, encoded));
    Items unfinished;
    auto row = rows.begin();
    for (const std::size_t item : shard.items) {
      RawRange& range = ranges_[item];
      for (; row != rows.end() && row->key < range.last; ++row)
        if (rows_[item].size() < limit_) rows_[item].push_back(std::move(*row));
      range.first = shard.region.last;
      if (rows_[item].size() < limit_ && range.first < range.last) unfinished.push_back(item);
    }
    return unfinished;
  }

  std::vector<RawRow> take_rows() {
    std::vector<RawRow> all;
    for (std::vector<RawRow>& some : rows_) std::ranges::move(some, std::back_inserter(all));
    return all;
  }

 private:
  Result<std::vector<RawRow>> decode(const Shard& shard, std::string_view encoded) const {
    const auto response = TRY(protobuf::decode<wire::ScanResponse>(encoded));
    std::vector<RawRow> rows;
    auto item = shard.items.begin();
    for (const wire::Pair& pair : response.pairs) {
      if (pair.error && pair.error->abort.contains("CfDeprecated")) break;  // With TTL there is one column family.
      if (pair.error) return store_error(shard, pair.error->abort + pair.error->retryable);
      auto key = shard.codec->from_request_key(pair.key);
      while (key && item != shard.items.end() && *key >= end_within(shard, ranges_[*item])) ++item;
      if (!key || item == shard.items.end() || *key < ranges_[*item].first ||
          (!rows.empty() && *key <= rows.back().key))
        return fail(Code::io, "a scan returned a key outside the requested range");
      rows.push_back({std::move(*key), to_bytes(pair.value)});
    }
    return rows;
  }

  std::vector<RawRange> ranges_;
  std::vector<std::vector<RawRow>> rows_;
  const std::uint32_t limit_;
};

}  // namespace

void Client::Delete::operator()(Router* router) const { delete router; }

Result<Client> Client::make(const TikvCluster& cluster, std::string prefix) {
  if (cluster.endpoints.empty()) return fail(Code::bad_config, "TiKV: no PD endpoint is configured");
  Client client;
  client.endpoints_ = fmt::to_string(fmt::join(cluster.endpoints, ", "));
  if (const auto usable = check_tls_files(cluster); !usable) return client.named(usable.error());
  client.router_.reset(new Router(cluster, prefix));
  client.prefix_ = std::move(prefix);
  return client;
}

std::unexpected<Error> Client::named(const Error& error) const {
  return std::unexpected(Error{error.code, fmt::format("TiKV at {}: {}", endpoints_, error.text), Cause::tikv_failure});
}

template <class T>
Result<T> Client::reported(Result<T> result) const {
  if (result) return result;
  const Code code = result.error().code;
  return named({code == Code::bad_config || code == Code::refused ? code : Code::io, result.error().text});
}

Result<void> Client::put(std::span<const RawRow> rows) const {
  const Items order = order_by_key(rows.size(), [&](std::size_t index) { return BytesView(rows[index].key); });
  const auto key_of = [&](std::size_t item) { return BytesView(rows[order[item]].key); };
  const auto encode = [&](const Shard& shard) {
    wire::PutRequest request{.context = shard.context};
    for (const std::size_t item : shard.items)
      request.pairs.push_back({{}, shard.codec->request_key(key_of(item)), as_text(rows[order[item]].value)});
    return protobuf::encode(request);
  };
  return reported(router_->run({"/tikvpb.Tikv/RawBatchPut", rows.size(), key_of, encode, check_write}));
}

Result<void> Client::erase(std::span<const Bytes> keys) const {
  const Items order = order_by_key(keys.size(), [&](std::size_t index) { return BytesView(keys[index]); });
  const auto key_of = [&](std::size_t item) { return BytesView(keys[order[item]]); };
  const auto encode = [&](const Shard& shard) {
    wire::DeleteRequest request{.context = shard.context};
    for (const std::size_t item : shard.items) request.keys.push_back(shard.codec->request_key(key_of(item)));
    return protobuf::encode(request);
  };
  return reported(router_->run({"/tikvpb.Tikv/RawBatchDelete", keys.size(), key_of, encode, check_write}));
}

Result<void> Client::erase_range(const RawRange& range) const {
  CHECK(range.first < range.last && range.last <= end_of_keys());
  RawRange rest = range;
  const auto key_of = [&](std::size_t) { return BytesView(rest.first); };
  const auto encode = [&](const Shard& shard) {
    return protobuf::encode(wire::DeleteRangeRequest{shard.context, shard.codec->request_key(rest.first),
                                                     shard.codec->request_key(end_within(shard, rest))});
  };
  const auto apply = [&](const Shard& shard, std::string_view response) -> Result<Items> {
    TRY(check_write(shard, response));
    rest.first = shard.region.last;
    return rest.first < rest.last ? shard.items : Items();
  };
  return reported(router_->run({"/tikvpb.Tikv/RawDeleteRange", 1, key_of, encode, apply}));
}

Result<std::vector<RawRow>> Client::scan(std::span<const RawRange> ranges, std::uint32_t limit, Fetch fetch,
                                         const std::string& column_family) const {
  CHECK(limit > 0 && limit <= kPageRowsMax);
  for (const RawRange& range : ranges) CHECK(range.first < range.last && range.last <= end_of_keys());
  Scan scan(ranges, limit);
  const auto encode = [&](const Shard& shard) {
    wire::ScanRequest request = scan.request(shard);
    request.key_only = fetch == Fetch::keys;
    request.column_family = column_family;
    return protobuf::encode(request);
  };
  TRY(reported(router_->run({"/tikvpb.Tikv/RawBatchScan", ranges.size(), std::bind_front(&Scan::position, &scan),
                             encode, std::bind_front(&Scan::apply, &scan)})));
  return scan.take_rows();
}

Result<RawRange> Client::region_of(BytesView key) const { return reported(router_->region_of(key)); }
std::vector<RawRange> Client::take_changed_regions() const { return router_->take_changed_regions(); }
Result<std::vector<TikvStoreInfo>> Client::stores() const { return reported(router_->stores()); }
void Client::close() const { router_->close(); }

}  // namespace hanse::kv::tikv
