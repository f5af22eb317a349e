// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The raw keys of a cluster that begin with one prefix, which callers never see. Any thread may call; a call that gets
// no answer in time is Code::io. Writes are not atomic, and one that failed may still arrive later.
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
  // Connects to nothing yet. Errors: bad_config, io.
  static Result<Client> make(const TikvCluster& cluster, std::string prefix, std::chrono::milliseconds timeout);

  Result<void> put(std::span<const RawRow> rows) const;   // their keys differ
  Result<void> erase(std::span<const Bytes> keys) const;  // may leave some without an error
  // In rising order: of each range, the first `limit` rows in each region that it crosses. The ranges rise.
  Result<std::vector<RawRow>> scan(std::span<const RawRange> ranges, std::uint32_t limit, Fetch fetch) const;

  const std::string& prefix() const { return prefix_; }
  // With the cluster's name in front of its text.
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
