// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A transaction that runs on a view and changes nothing: what it reads and writes is noted for its endorsement. It does
// not see its own writes. One thread.
#pragma once
#include <deque>
#include <set>

#include "fabric/ledger/range_summary.hpp"
#include "fabric/ledger/view.hpp"
#include "fabric/wire/shim.hpp"

namespace hanse::fabric {

// Gives its next result, encoded; none: there are no more. Valid while its simulation is.
using Cursor = std::function<std::optional<std::string>()>;

struct Simulated {
  std::string results;  // a ReadWriteSet
  std::vector<PrivateValue> private_values;
  ChaincodeInterest interest;
};

class Simulation {
 public:
  static constexpr std::size_t kWrittenBytesMax = 100u << 20;

  Simulation(ViewPtr view, std::string tx_id) : view_(std::move(view)), tx_id_(std::move(tx_id)), reader_(*view_) {}
  Simulation(const Simulation&) = delete;
  const ViewPtr& view() const { return view_; }

  // Empty: there is none. Errors: not_found (this peer has only the hash of a private value).
  Result<std::string> value(const StateKey& key);
  void record_read(const StateKey& key, const Version& version);  // of a row that the caller knows in this view
  std::string value_hash(const StateKey& key);
  std::vector<MetadataEntry> metadata(const StateKey& key);

  // Errors: bad_request (after a query that no validator can repeat), too_large.
  Result<void> put(const StateKey& key, std::string value, bool is_purge = false);  // an empty value deletes
  Result<void> put_metadata(const StateKey& key, MetadataEntry entry);

  // Of KeyValues from `start` up to `end`, which may be empty. Those of the public state count as read.
  Cursor range(const Scope& scope, const std::string& start, const std::string& end);
  std::string key_after(const Scope& scope, const std::string& key, const std::string& end);  // it does not count
  Cursor history(const StateKey& key);  // of KeyModifications, the latest first
  Result<void> record_query(const Scope& scope, bool is_paginated);

  Result<Simulated> finish();

 private:
  struct Range {
    RangeQuery query;
    RangeDigest digest;
  };
  struct Read {
    std::optional<Version> version;
    bool may_have_policy = true;
  };
  struct Touched {
    std::map<std::string, Read> reads;
    std::map<std::string, KeyWrite> writes;
    std::map<std::string, MetadataEntry> metadata;
    std::deque<Range> ranges;
    bool has_private_reads = false;
  };
  using Row = std::pair<std::string, std::string>;

  std::optional<StateRow> read(const StateKey& key);
  Result<void> record_write(std::size_t bytes);
  std::function<std::optional<Row>()> rows_between(std::string first, std::string last);
  CollectionSet hashed_set(const Scope& scope, const Touched& touched, Simulated& out) const;
  Result<ChaincodeInterest> interest();

  const ViewPtr view_;
  const std::string tx_id_;
  RowReader reader_;
  std::map<Scope, Touched> touched_;
  std::size_t written_bytes_ = 0;
  bool has_written_ = false;
  const char* forbids_writes_ = nullptr;
};

}  // namespace hanse::fabric
