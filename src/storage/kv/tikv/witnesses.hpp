// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Detects regions that have lost acknowledged writes, as after `pd-ctl unsafe remove-failed-stores`.
//
// Such a region is empty or lacks the end of its Raft log, so in both cases it lacks the last write. Each flush
// therefore remembers its last version in each region as a witness. A few older witnesses are kept too, so that both
// halves of a region usually have one after a split. The sweep keeps each key's newest version, so a witness or a later
// version of its key must always exist. The owner must lock this class.
#pragma once

#include <set>

#include "storage/kv/tikv/versions.hpp"

namespace hanse::kv::tikv {

class Witnesses {
 public:
  static Result<Witnesses> load(const Snapshot& journal);
  // Advances to the cluster's completion mark, and returns false if it was there already. Another process may have
  // flushed and collected garbage since this journal was saved.
  bool catch_up(Sequence completed);

  // Fails with corrupt if one of the regions lacks a witness.
  Result<void> check(const Client& client, std::span<const RawRange> regions) const;
  // Records a flush. Its versions must ascend, and must have been written to regions that passed check().
  Result<void> add(const Client& client, std::span<const NewVersion> versions, const Horizon& flush);
  void erase(const RawRange& range);
  // Adds the changes since the last call to a batch for the journal.
  void save(WriteBatch& batch);

 private:
  std::set<Bytes> keys_;  // Cluster keys of versions.
  Horizon flush_;         // The last flush. Later versions may be from a flush that hides a loss.
  WriteBatch unsaved_;
};

}  // namespace hanse::kv::tikv
