// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Frees the disk space of the entries that discard marks cover (discard_mark.hpp). A thread, which starts with the
// first mark, rewrites one SST file at a time in place, without those entries. A file that is covered completely is
// dropped almost unread. The thread acts on a mark only once the mark is durable and no older snapshot exists.
//
// It ignores the marks that the database had when it was opened, because an older release may have restored their
// entries without erasing them. The next mark covers whatever was left.
#pragma once

#include <rocksdb/compaction_filter.h>

#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>

#include "storage/kv/kv_store.hpp"
#include "storage/kv/rocksdb/families.hpp"

namespace hanse::kv {

// Column families need this filter for their marks to have an effect. It is active only in a Reclaimer's compactions.
std::shared_ptr<rocksdb::CompactionFilterFactory> discard_filter();

class Reclaimer {
 public:
  // `sync` makes all earlier writes durable, and returns false if the database is broken. The thread calls it.
  Reclaimer(rocksdb::DB& db, const Families& families, std::function<bool()> sync);

  // The writer calls this after each batch. If the batch erases or narrows a mark, it waits for the file in progress.
  void on_written(const WriteBatch& batch);

 private:
  struct Mark {
    std::string first, end;  // keys
    rocksdb::SequenceNumber sequence = 0;
  };

  void set_mark(std::uint8_t tag, BytesView range, rocksdb::SequenceNumber sequence);
  void run(const std::stop_token& stop);
  bool reclaim(const Mark& mark, std::uint64_t version, const std::stop_token& stop);
  bool is_worth_rewriting(const Mark& mark, const rocksdb::SstFileMetaData& file) const;

  rocksdb::DB& db_;
  const Families& families_;
  const std::function<bool()> sync_;
  std::set<std::string> rewritten_;  // The files that the thread has written under the current marks.

  std::mutex rewriting_;  // Held while a file is rewritten. Lock it before `mutex_`.
  std::mutex mutex_;      // Guards the two members below.
  std::map<std::uint8_t, Mark> marks_;
  std::uint64_t version_ = 0;  // Counts the changes of `marks_`.
  std::condition_variable_any changed_;
  std::jthread thread_;
};

}  // namespace hanse::kv
