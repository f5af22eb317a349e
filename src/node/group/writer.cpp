// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/writer.hpp"

#include "base/check.hpp"
#include "base/plant.hpp"
#include "codec/tars.hpp"

namespace hanse::node {
namespace {

// The core has a window of undecided numbers and a few votes for each; only re-sent ones and views come on top.
constexpr std::size_t kWriteJobsMax = 100'000;
constexpr auto kWriteRetryDelay = std::chrono::milliseconds(100);
constexpr auto kSyncWithin = std::chrono::milliseconds(20);   // of a block that nobody waits for: mostly a vote needs one before
constexpr std::size_t kUnsyncedMax = 4;                       // blocks
constexpr std::size_t kLargeBytes = 4u << 10;                 // of rows: some ten transfers

}  // namespace

void add_block(ledger::Ledger& ledger, kv::WriteBatch& batch, const ExecutedProposal& executed,
               const Certificate& certificate) {
  const auto transactions = plain(executed.bodies);
  ledger.add(batch,
             {executed.block.header, executed.block.header_hash, executed.proposal, executed.hash, certificate,
              transactions, executed.block.run, executed.block.receipts, *executed.block.diff,
              executed.block.next_config, executed.block.tries},
             executed.rows->take(executed));
}

Writer::Writer(ledger::Ledger& ledger, Runtime& runtime, WriterCallbacks callbacks, Log log)
    : ledger_(ledger),
      callbacks_(std::move(callbacks)),
      log_(std::move(log)),
      syncs_(runtime.strand(StrandKind::sync,
                            [this] { return sync(std::unique_lock(syncing_)) ? kUntilWoken : kWriteRetryDelay; })),
      jobs_(kWriteJobsMax) {
  guard_->open(callbacks_);
  jobs_.start(runtime, StrandKind::writer, [this] { return turn(); });
}

Writer::~Writer() {
  jobs_.stop();
  syncs_->stop();
  static_cast<void>(sync(std::unique_lock(syncing_)));
  guard_->close();
}

void Writer::write(WriteJob job) { CHECK(jobs_.push(std::move(job))); }

std::chrono::milliseconds Writer::turn() {
  if (!batch_) {
    std::vector<WriteJob> jobs;
    jobs_.take_all(jobs);
    if (jobs.empty()) return syncs_->wake(), kUntilWoken;
    batch_ = batch_of(jobs);
  }
  const bool shows = !batch_->blocks.empty();
  if (PLANTED(shown_before_written) && shows) ledger_.publish();
  if (!write_rows(batch_->rows, false)) return kWriteRetryDelay;
  if (batch_->first_whole) ledger_.set_first_whole(*batch_->first_whole);
  if (shows || batch_->first_whole) ledger_.publish();
  if (shows) callbacks_.published(batch_->blocks);
  for (auto& on_written : batch_->on_written) ledger_.when_replicated(std::move(on_written));
  const Unsynced unsynced = note_written(*batch_);  // from here on the other strand may tell that it is durable
  const bool is_large = batch_->rows.bytes() >= kLargeBytes;
  batch_.reset();
  if (unsynced.at_once && (is_large || jobs_.size() > 0 || !sync(std::unique_lock(syncing_, std::try_to_lock))))
    syncs_->wake();
  if (jobs_.size() > 0) return kAtOnce;
  return unsynced.at_once || !unsynced.is_waited_for() ? kUntilWoken : kSyncWithin;
}

void Writer::Unsynced::add(const Unsynced& more) {
  ticket = std::max(ticket, more.ticket);
  appended = std::max(appended, more.appended);
  block_count += more.block_count;
  at_once |= more.at_once || block_count >= kUnsyncedMax;
}

Writer::Unsynced Writer::note_written(const Batch& batch) {
  const BlockNumber appended = batch.blocks.empty() ? 0 : batch.blocks.back()->block.header.number;
  const std::lock_guard lock(mutex_);
  unsynced_.add({batch.ticket, appended, batch.blocks.size(), batch.sync});
  return unsynced_;
}

// What is written meanwhile is left to the next one.
bool Writer::sync(std::unique_lock<std::mutex> one) {
  if (!one) return false;
  Unsynced written;
  {
    const std::lock_guard lock(mutex_);
    written = std::exchange(unsynced_, {});
  }
  if (!written.is_waited_for()) return true;
  if (write_rows({}, true)) {
    ledger_.when_replicated([guard = guard_, ticket = written.ticket, appended = written.appended] {
      guard->use([&](const WriterCallbacks& callbacks) { callbacks.durable(ticket, appended); });
    });
    return true;
  }
  const std::lock_guard lock(mutex_);
  unsynced_.add(written);
  return false;
}

Writer::Batch Writer::batch_of(const std::vector<WriteJob>& jobs) {
  Batch batch;
  for (const WriteJob& job : jobs) std::visit([&](const auto& one) { add(one, batch); }, job);
  return batch;
}

void Writer::add(const WriteRecord& job, Batch& batch) {
  ledger_.log().add(batch.rows, job.record);
  if (job.proposal)
    ledger_.proposed().add(batch.rows, *job.proposal,
                           PLANTED(bodies_not_durable) ? std::vector<const Transaction*>() : plain(job.bodies));
  batch.ticket = job.ticket;
  batch.sync = true;
}

void Writer::add(const WriteBlock& job, Batch& batch) {
  const ExecutedProposal& executed = *job.executed;
  if (PLANTED(append_in_two)) {
    kv::WriteBatch records;
    ledger_.log().erase_up_to(records, executed.block.header.number);
    write_rows(records, true);
  }
  add_block(ledger_, batch.rows, executed, job.certificate);
  if (job.ticket != 0) batch.ticket = job.ticket, batch.sync = true;
  batch.blocks.push_back(job.executed);
}

void Writer::add(const WriteHeaderSignatures& job, Batch& batch) {
  batch.rows.put(ledger::key_of(ledger::Tag::header_signatures, job.number), tars::encode(job.signatures));
}

void Writer::add(const WriteLogSection& job, Batch& batch) { batch.rows.append(job.rows); }

void Writer::add(const WriteOldBlocks& job, Batch& batch) {
  batch.rows.append(job.rows);
  if (job.first_whole) batch.first_whole = job.first_whole;
  batch.on_written.push_back(job.on_written);
}

bool Writer::write_rows(const kv::WriteBatch& rows, bool sync) {
  const auto written = ledger_.write(rows, sync);
  const std::lock_guard lock(mutex_);
  if (written && failing_) log_.warn("the disk is writable again");
  if (!written && !failing_) log_.error("disk write failed, retrying: {}", written.error().text);
  if (written.has_value() == failing_) callbacks_.failing(written ? std::nullopt : std::optional(written.error()));
  failing_ = !written;
  if (PLANTED(refused_write_forgotten) && !rows.empty()) return true;
  if (PLANTED(failed_sync_forgotten) && rows.empty()) return true;
  return written.has_value();
}

}  // namespace hanse::node
