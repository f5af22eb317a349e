// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A TiKV raw-mode client for the keys under one prefix, which is hidden from callers. It is thread-safe. A timeout is
// reported as Code::io. Writes are not atomic, and a failed write may still be applied later.
#pragma once

#include <chrono>

#include "storage/kv/tikv/open_tikv.hpp"

struct bridge_tikv;

namespace hanse::kv::tikv {

struct RawRow {
  Bytes key, value;
};
struct RawRange {
  Bytes first, last;  // first <= key < last, and first < last
};
enum class Fetch : std::uint8_t { keys, rows };

constexpr std::uint32_t kPageRowsMax = 1'024;

class Client {
 public:
  // Creates a client without connecting. Fails with bad_config or io.
  static Result<Client> make(const TikvCluster& cluster, std::string prefix, std::chrono::milliseconds timeout);

  Result<void> put(std::span<const RawRow> rows) const;   // The keys must be distinct.
  Result<void> erase(std::span<const Bytes> keys) const;  // Some keys may remain even on success.
  // Returns, in key order, the first `limit` entries of each range in each region that it crosses. Ranges must ascend.
  Result<std::vector<RawRow>> scan(std::span<const RawRange> ranges, std::uint32_t limit, Fetch fetch) const;

  const std::string& prefix() const { return prefix_; }
  // Prefixes the error's text with the cluster's name.
  std::unexpected<Error> named(const Error& error) const;

 private:
  struct Free {
    void operator()(bridge_tikv* client) const;
  };
  Client() = default;

  std::unique_ptr<bridge_tikv, Free> client_;
  std::string endpoints_, prefix_;
};

}  // namespace hanse::kv::tikv
