// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/runner.hpp"

#include <condition_variable>
#include <random>

#include "access/sdk/rejection.hpp"
#include "apps/export/service/failover.hpp"
#include "apps/export/service/pipeline.hpp"
#include "apps/export/service/token_check.hpp"

namespace hanse::exporter {
namespace {

constexpr int kBackoffFactorMax = 50;
constexpr int kLockAttemptCount = 15;

std::string new_writer_id() {
  std::random_device random;
  return fmt::format("{:08x}{:08x}", random(), random());
}

void sleep_unless_stopped(std::chrono::milliseconds duration, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop, duration, [] { return false; });
}

class Runner {
 public:
  Runner(ExportConfig config, const RunOptions& options, Monitor& monitor, std::stop_token stop)
      : config_(std::move(config)), options_(options), monitor_(monitor), stop_(std::move(stop)) {}

  Result<void> run() {
    auto backoff = options_.first_backoff;
    while (!stop_.stop_requested()) {
      failure_phase_ = Phase::retrying;
      Result<void> outcome = run_session();
      if (outcome) break;
      const Error& error = outcome.error();
      has_timed_out_ = error.code == Code::timeout;
      if (error.code == Code::in_use && has_unconfirmed_commit()) continue;
      if (error.code == Code::in_use) return fenced();
      // A credential that has worked may have expired just before its replacement is saved.
      const bool awaits_credential = has_reached_source_ && sdk::is_access_error(error);
      if (!is_temporary(error) && !awaits_credential) return outcome;
      const auto now = std::chrono::steady_clock::now();
      if (!failing_since_) {
        failing_since_ = now;
        backoff = options_.first_backoff;
      }
      if (options_.retry_for && now - *failing_since_ >= *options_.retry_for) return outcome;
      monitor_.set_phase(error.code == Code::not_current ? Phase::waiting : failure_phase_, error.text);
      monitor_.record_retry();
      sleep_unless_stopped(backoff, stop_);
      backoff = std::min(backoff * 2, options_.first_backoff * kBackoffFactorMax);
    }
    return {};
  }

 private:
  std::unexpected<Error> fenced() const {
    return fail(Code::in_use,
                "another exporter is writing to {}, so this one has stopped. The exported data is intact. Run only one "
                "exporter per destination",
                config_.sink.description);
  }

  Result<void> run_session() {
    // Opening a writer can fence another exporter, so every check that a reader can do comes first.
    const Result<Cursor> stored = peek_cursor();
    if (!stored && !is_temporary(stored.error())) return pass(stored);
    if (stored) choose_node(config_.source, *stored, has_timed_out_);
    monitor_.set_source(config_.source.description);
    const auto source = TRY(config_.source.open());
    const LedgerInfo ledger = TRY(monitor_.measure_lag(*source));
    has_reached_source_ = true;
    if (!stored) return pass(stored);
    TRY(check_source(*stored, ledger, *source));
    TRY(resolve_last_block(ledger));
    if (!has_checked_tokens_) TRY(check_tokens(config_.source));
    has_checked_tokens_ = true;

    const auto sink = TRY(open_writer());
    const Checkpoint checkpoint = TRY(sink->load());
    revision_ = checkpoint.revision;
    Cursor cursor = TRY(read_cursor(checkpoint.state, config_.from_block));
    if (cursor.highest.hash != stored->highest.hash || !stored->ledger) TRY(check_source(cursor, ledger, *source));
    monitor_.set_cursor(cursor);
    cursor.ledger = ledger;
    cursor.writer = writer_;

    Pipeline pipeline({config_, *source, *sink, monitor_, stop_}, std::move(cursor), checkpoint.revision);
    Result<void> outcome = pipeline.run(checkpoint.state, options_.last_block);
    revision_ = pipeline.revision();
    if (pipeline.has_worked()) failing_since_.reset();
    return outcome;
  }

  // Reads the cursor without taking over the sink. Fails with in_use if another exporter has taken it over.
  Result<Cursor> peek_cursor() {
    const auto checkpoint = config_.sink.read_checkpoint();
    if (!checkpoint && is_temporary(checkpoint.error())) return pass(checkpoint);
    // A writer may be able to create or recover the destination. If not, it reports the error.
    if (!checkpoint) return Cursor();
    Cursor cursor = TRY(read_cursor(checkpoint->state, config_.from_block));
    if (revision_ && checkpoint->revision > *revision_ && cursor.writer != writer_) return fenced();
    monitor_.set_cursor(cursor);
    return cursor;
  }

  // A commit that timed out can still take effect after the next session has loaded its checkpoint.
  bool has_unconfirmed_commit() const {
    const auto checkpoint = config_.sink.read_checkpoint();
    if (!checkpoint || !revision_ || checkpoint->revision <= *revision_) return false;
    const auto cursor = read_cursor(checkpoint->state, config_.from_block);
    return cursor && cursor->writer == writer_;
  }

  Result<void> check_source(const Cursor& cursor, const LedgerInfo& ledger, Source& source) {
    TRY(check_same_chain(cursor, ledger, source));
    if (ledger.is_finite) return {};
    Result<void> current = check_node_is_current(cursor, ledger.head);
    if (!current) failure_phase_ = Phase::waiting;
    return current;
  }

  // An exporter that was just killed may hold its lock for a moment longer.
  Result<std::unique_ptr<Sink>> open_writer() {
    revision_.reset();
    for (int attempt = 1;; ++attempt) {
      auto sink = config_.sink.open(SinkAccess::write);
      if (sink || sink.error().code != Code::in_use || attempt == kLockAttemptCount) return sink;
      sleep_unless_stopped(options_.first_backoff, stop_);
    }
  }

  Result<void> resolve_last_block(const LedgerInfo& ledger) {
    BlockNumber& last = options_.last_block;
    if (last == kBlockNumberMax && (options_.stops_at_head || ledger.is_finite)) {
      if (ledger.head_state == HeadState::stale)
        return fail(Code::not_current, "{}. To export the blocks that it has, use --to-block {}", kStaleSource,
                    ledger.head);
      last = ledger.head;
    }
    if (ledger.is_finite && last > ledger.head)
      return fail(Code::bad_request, "cannot export up to block {}: the archive ends at block {}", last, ledger.head);
    return {};
  }

  ExportConfig config_;  // Its source changes with each failover.
  RunOptions options_;
  Monitor& monitor_;
  std::stop_token stop_;
  std::string writer_ = new_writer_id();
  std::optional<std::uint64_t> revision_;  // the last that this process loaded or committed as a writer
  std::optional<std::chrono::steady_clock::time_point> failing_since_;
  Phase failure_phase_ = Phase::retrying;
  bool has_timed_out_ = false;  // in the last session
  bool has_reached_source_ = false;
  bool has_checked_tokens_ = false;
};

}  // namespace

Result<void> run_export(const ExportConfig& config, const RunOptions& options, Monitor& monitor,
                        const std::stop_token& stop) {
  Result<void> outcome = Runner(config, options, monitor, stop).run();
  if (outcome) monitor.set_phase(Phase::stopped);
  else
    monitor.set_phase(outcome.error().code == Code::not_current ? Phase::waiting : Phase::failed, outcome.error().text);
  return outcome;
}

}  // namespace hanse::exporter
