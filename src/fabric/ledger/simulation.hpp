// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Simulates a transaction on a view and records its read-write set, without changing the ledger. As in Fabric, a
// transaction does not see its own writes. Not thread-safe.
#pragma once

#include <deque>
#include <set>

#include "fabric/ledger/view.hpp"
#include "fabric/wire/shim.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

// Records the result of a range query for phantom detection. Up to `degree` reads are kept as keys and versions. More
// are summarised as the top level of a Merkle tree, exactly as in Fabric.
class RangeDigest {
 public:
  static constexpr std::uint32_t kDegree = 50;

  explicit RangeDigest(std::uint32_t degree = kDegree) : degree_(degree) {}
  void add(KeyRead read);
  void finish(RangeQuery& into) &&;  // Sets either `reads` or `summary`, or neither if nothing was read.

 private:
  void add_leaf();

  std::uint32_t degree_;
  RangeReads pending_;
  std::vector<std::vector<std::string>> levels_;
};

// Returns the next encoded result, or nothing at the end. A cursor must not outlive its simulation.
using Cursor = std::function<std::optional<std::string>()>;

struct Simulated {
  std::string results;  // An encoded ReadWriteSet.
  std::vector<PrivateValue> private_values;
  ChaincodeInterest interest;
};

class Simulation {
 public:
  static constexpr std::size_t kWrittenBytesMax = 100u << 20;

  Simulation(ViewPtr view, std::string tx_id) : view_(std::move(view)), tx_id_(std::move(tx_id)), reader_(*view_) {}
  Simulation(const Simulation&) = delete;
  const ViewPtr& view() const { return view_; }

  // Records a read and returns the value, or "" if absent. Fails with not_found if this peer has only its hash.
  Result<std::string> value(const StateKey& key);
  // Records a read without accessing the database. `version` must be the key's version in this view.
  void record_read(const StateKey& key, const Version& version);
  std::string value_hash(const StateKey& key);
  std::vector<MetadataEntry> metadata(const StateKey& key);

  // Records a write; an empty value deletes. Errors: bad_request (after a private or paginated query), too_large.
  Result<void> put(const StateKey& key, std::string value, bool is_purge = false);
  Result<void> put_metadata(const StateKey& key, MetadataEntry entry);

  // Iterates over the KeyValues in [start, end). An empty `end` is unbounded. Public results enter the read set.
  Cursor range(const Scope& scope, const std::string& start, const std::string& end);
  // Returns the next key before `end`, or "" if there is none. Records no read.
  std::string key_after(const Scope& scope, const std::string& key, const std::string& end);
  Cursor history(const StateKey& key);  // Iterates over the key's KeyModifications, newest first.
  // A private or paginated query cannot be validated, so it fails after a write and forbids later writes.
  Result<void> record_query(const Scope& scope, bool is_paginated);

  // Returns the read-write set. Call it once. Fails if a database read has failed or a key policy is malformed.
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

  std::optional<StateRow> read(const StateKey& key);
  Result<void> record_write(std::size_t bytes);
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
