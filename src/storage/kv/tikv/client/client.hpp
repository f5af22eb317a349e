// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A TiKV raw-mode client for the keys under one prefix, which is hidden from callers. It is thread-safe.
//
// Calls block. They retry by themselves, and fail with io, bad_config, or refused (a store's disk is full). Writes are
// not atomic, and a failed write may still be applied later. All keys must be below end_of_keys().
#pragma once

#include <memory>
#include <span>

#include "storage/kv/tikv/client/key_codec.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::kv::tikv {

struct RawRow {
  Bytes key, value;
};
enum class Fetch : std::uint8_t { keys, rows };

constexpr std::uint32_t kPageRowsMax = 1'024;

class Router;

class Client {
 public:
  // Creates a client without connecting. Fails with bad_config.
  static Result<Client> make(const TikvCluster& cluster, std::string prefix);

  Result<void> put(std::span<const RawRow> rows) const;  // The keys must be distinct.
  Result<void> erase(std::span<const Bytes> keys) const;
  Result<void> erase_range(const RawRange& range) const;
  // Returns the first `limit` entries of each range, in key order. The ranges must ascend, and none may be empty. A
  // scan visits only as many regions as it needs. `column_family` is for looking at the data of other applications.
  Result<std::vector<RawRow>> scan(std::span<const RawRange> ranges, std::uint32_t limit, Fetch fetch,
                                   const std::string& column_family = {}) const;

  Result<RawRange> region_of(BytesView key) const;
  // Returns and forgets the regions that have served a request from another replica than before, or after a failure,
  // or for the first time. Only then can a region have lost writes that it had acknowledged.
  std::vector<RawRange> take_changed_regions() const;
  Result<std::vector<TikvStoreInfo>> stores() const;

  // Makes all current and later calls fail immediately.
  void close() const;

  const std::string& prefix() const { return prefix_; }
  // Prefixes the error's text with the cluster's name.
  std::unexpected<Error> named(const Error& error) const;

 private:
  struct Delete {
    void operator()(Router* router) const;
  };
  Client() = default;

  template <class T>
  Result<T> reported(Result<T> result) const;

  std::unique_ptr<Router, Delete> router_;
  std::string endpoints_, prefix_;
};

}  // namespace hanse::kv::tikv
