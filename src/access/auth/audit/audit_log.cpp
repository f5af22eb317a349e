// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_log.hpp"

#include <pthread.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <vector>

#include "access/auth/audit/audit_heads.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "access/auth/audit/audit_writer.hpp"
#include "access/auth/audit/denial_tally.hpp"
#include "base/utc_time.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

using AuditClock = std::chrono::steady_clock;

// Reads and logins are dropped first. The log reports that it is failing well before it drops a change, so that the
// transactions that were already accepted still fit. Denials wait in the tally, not in the queue.
constexpr std::size_t kQueueBytesForReads = 8u << 20;
constexpr std::size_t kQueueBytesFailing = 16u << 20;
constexpr std::size_t kQueueBytesMax = 32u << 20;
constexpr std::size_t kQueueBytesKept = 1u << 20;  // A larger buffer is freed after use.

constexpr std::chrono::milliseconds kWritePause(20);  // Events that arrive during the pause wake nothing.
constexpr std::chrono::milliseconds kTimerInterval(250);
constexpr std::chrono::seconds kSyncInterval(1);
constexpr std::chrono::seconds kHeadInterval(60);

struct SavedFile {
  std::string path, bytes;
};

using DurableCallbacks = std::vector<std::move_only_function<void(Result<void>)>>;

std::unexpected<Error> cannot_record_sends() {
  return fail(Code::unreachable, "the node cannot write its audit log, so it accepts no transactions");
}

}  // namespace

struct AuditLog::Impl {
  Impl(std::string directory, Registry& metrics, Log own_log)
      : log(std::move(own_log)),
        written_metric(metrics.counter("hanse_audit_records_total", "Records written to the audit log.")),
        dropped_metric(metrics.counter("hanse_audit_dropped_events_total",
                                       "Events that were not recorded because the audit log's queue was full.")),
        failing_metric(metrics.gauge("hanse_audit_failing", "1 if the audit log cannot be written or cannot keep up.")),
        loss_metric(metrics.gauge("hanse_audit_unacknowledged_loss",
                                  "1 if audit records were lost or altered and this has not been acknowledged.")),
        open_marker(directory + ".open"),
        writer(std::move(directory)) {}

  void enqueue(AuditKind kind, std::string_view entry);
  void update_failing();
  void run();
  void mark_open();
  void collect(bool is_last);
  Result<void> write(bool is_last);
  void report(const Result<void>& written);
  void run_callbacks(bool is_written);
  void report_loss();
  void log_head(bool is_last);

  const Log log;
  Counter& written_metric;
  Counter& dropped_metric;
  Gauge& failing_metric;
  Gauge& loss_metric;
  // This file exists until the last event has been written. It is outside the log's directory, whose disk may be full.
  const std::string open_marker;
  std::atomic<bool> is_failing = false;
  std::atomic<bool> records_reads = false;
  std::atomic<bool> guards_sends = false;
  std::atomic<bool> writes_ahead = false;

  std::mutex mutex;  // Guards this group. It is never held during I/O.
  std::condition_variable wake, callbacks_ended;
  std::string queue;  // Entries.
  DenialTally denials;
  std::array<std::uint64_t, 4> dropped = {};  // By kind, since the last notice.
  std::optional<std::string> write_error;     // Only the log's thread changes it.
  std::optional<std::string> open_loss;       // Only the log's thread changes it.
  std::optional<SavedFile> queued_file;       // It follows the events in `queue`.
  DurableCallbacks queued_callbacks;          // So do these.
  std::size_t callback_count = 0;             // Queued, in the batch or running.
  bool is_waiting = false;                    // The thread needs to be woken for the next event.
  bool is_stopping = false;
  std::thread thread;

  // Only the log's thread uses these.
  AuditWriter writer;
  std::string batch;  // Entries that have left the queue and are not yet written.
  std::optional<SavedFile> batch_file;
  DurableCallbacks batch_callbacks;
  AuditHead synced_head;
  AuditHead logged_head;
  AuditClock::time_point next_sync = {};
  AuditClock::time_point next_head = {};
  std::int64_t failing_since_ms = 0;
};

void AuditLog::Impl::enqueue(AuditKind kind, std::string_view entry) {
  if (queue.size() + entry.size() > (kind == AuditKind::change ? kQueueBytesMax : kQueueBytesForReads)) {
    ++dropped.at(static_cast<std::size_t>(kind));
    dropped_metric.add();
    return;
  }
  queue += entry;
  if (queue.size() >= kQueueBytesFailing) update_failing();
}

void AuditLog::Impl::update_failing() {
  const bool failing = write_error || queue.size() >= kQueueBytesFailing;
  is_failing.store(failing, std::memory_order_relaxed);
  failing_metric.set(failing ? 1 : 0);
}

void AuditLog::Impl::mark_open() {
  if (::access(open_marker.c_str(), F_OK) == 0)
    batch +=
        audit_notice(kAuditGap, "the process was killed, or could not write the log; its last events may be missing");
  else if (const auto marked = write_small_file(open_marker, "", kSecretMode); !marked)
    log.warn("the audit log will not be able to record a crash: {}", marked.error().text);
}

void AuditLog::Impl::run() {
  ::pthread_setname_np(::pthread_self(), "audit log");
  mark_open();
  std::unique_lock lock(mutex);
  for (;;) {
    const bool is_last = is_stopping;
    // After a failure the batch is retried alone, which bounds it.
    if (batch.empty() || is_last) collect(is_last);
    lock.unlock();
    const std::uint64_t before = writer.records_written();
    const Result<void> written = write(is_last);
    written_metric.add(writer.records_written() - before);
    report_loss();
    if (!is_last) report(written);
    else if (!written) log.error("the last audit events were lost: {}", written.error().text);
    else ::unlink(open_marker.c_str());
    run_callbacks(written.has_value());
    log_head(is_last);
    if (is_last) return;

    lock.lock();
    wake.wait_for(lock, write_error ? kTimerInterval : kWritePause,
                  [this] { return is_stopping || (!write_error && !queued_callbacks.empty()); });
    if (is_stopping || write_error || !queue.empty() || !batch.empty() || !queued_callbacks.empty()) continue;
    is_waiting = true;
    const auto is_woken = [this] { return !is_waiting || is_stopping; };
    if (denials.empty() && writer.head() == logged_head) wake.wait_until(lock, next_sync, is_woken);
    else wake.wait_for(lock, kTimerInterval, is_woken);
    is_waiting = false;
  }
}

void AuditLog::Impl::collect(bool is_last) {
  if (batch.empty()) batch.swap(queue);
  else batch += std::exchange(queue, {});
  if (queued_file) batch_file = std::exchange(queued_file, std::nullopt);
  batch_callbacks.swap(queued_callbacks);
  const auto now = std::chrono::duration_cast<std::chrono::milliseconds>(AuditClock::now().time_since_epoch());
  if (is_last) denials.flush(batch);
  else denials.flush_if_due(batch, now.count());
  for (std::size_t kind = 0; kind < dropped.size(); ++kind) {
    const std::uint64_t count = std::exchange(dropped.at(kind), 0);
    if (count == 0) continue;
    const std::string_view name = audit_kind_name(static_cast<AuditKind>(kind));
    batch += audit_notice(kAuditDropped, fmt::format("{} events were lost because the queue was full", name), count);
  }
  update_failing();
}

Result<void> AuditLog::Impl::write(bool is_last) {
  if (!batch.empty()) {
    std::string_view rest = batch;
    Result<void> appended = writer.append(rest);
    batch.erase(0, batch.size() - rest.size());
    if (!appended) return appended;
    if (batch.capacity() > kQueueBytesKept) batch.shrink_to_fit();
  }
  if (!is_last && !write_error && !batch_file && batch_callbacks.empty() && AuditClock::now() < next_sync) return {};
  TRY(writer.sync());
  synced_head = writer.head();
  next_sync = AuditClock::now() + kSyncInterval;
  if (const auto file = std::exchange(batch_file, std::nullopt)) {
    if (const auto saved = write_small_file(file->path, file->bytes, kSecretMode); !saved)
      log.warn("the next start may record a change again: {}", saved.error().text);
  }
  return {};
}

void AuditLog::Impl::run_callbacks(bool is_written) {
  if (!is_written) {  // The queue is not collected until the batch has been written, which may take long.
    const std::lock_guard lock(mutex);
    for (auto& then : std::exchange(queued_callbacks, {})) batch_callbacks.push_back(std::move(then));
  }
  const std::size_t count = batch_callbacks.size();
  if (count == 0) return;
  for (auto& then : batch_callbacks) then(is_written || !guards_sends ? Result<void>() : cannot_record_sends());
  batch_callbacks.clear();
  const std::lock_guard lock(mutex);
  callback_count -= count;
  callbacks_ended.notify_all();
}

void AuditLog::Impl::report_loss() {
  const auto& loss = writer.open_loss();
  std::optional<std::string> text = loss ? std::optional(describe_open_loss(*loss)) : std::nullopt;
  if (text == open_loss) return;
  if (text) log.error("{}", *text);
  else log.info("the loss of audit records was acknowledged");
  loss_metric.set(text ? 1 : 0);
  const std::lock_guard lock(mutex);
  open_loss = std::move(text);
}

void AuditLog::Impl::report(const Result<void>& written) {
  if (written && !write_error) return;
  if (written) {
    log.info("the audit log is writable again");
    batch += audit_notice(kAuditRecovered, fmt::format("the log had been failing since {}: {}",
                                                       format_audit_time(failing_since_ms), *write_error));
  } else if (!write_error) {
    log.error("the audit log is failing: {}", written.error().text);
    failing_since_ms = wall_clock_ms();
  }
  const std::lock_guard lock(mutex);
  write_error = written ? std::nullopt : std::optional(written.error().text);
  update_failing();
}

// Only synced heads are logged. Any other could be missing after a power failure, which would look like truncation.
void AuditLog::Impl::log_head(bool is_last) {
  if (synced_head == logged_head || (!is_last && AuditClock::now() < next_head)) return;
  log.info("{}{}", kAuditHeadMessage, format_audit_head(synced_head));
  logged_head = synced_head;
  next_head = AuditClock::now() + kHeadInterval;
}

AuditLog::AuditLog(std::string directory, Registry& metrics, Log log) {
  log = log.with(kAuditLogComponent);
  impl_ = std::make_unique<Impl>(std::move(directory), metrics, std::move(log));
}

AuditLog::~AuditLog() {
  {
    const std::lock_guard lock(impl_->mutex);
    impl_->is_stopping = true;
  }
  impl_->wake.notify_one();
  if (impl_->thread.joinable()) impl_->thread.join();
}

void AuditLog::record(AuditEvent event) {  // NOLINT(performance-unnecessary-value-param)
  thread_local std::string fields;
  thread_local std::string entry;
  const std::int64_t now_ms = wall_clock_ms();
  fields.clear();
  entry.clear();
  append_audit_fields(fields, event);
  if (event.kind != AuditKind::denial) append_audit_entry(entry, now_ms, fields);

  std::unique_lock lock(impl_->mutex);
  if (event.kind == AuditKind::denial) impl_->denials.add(event, fields, now_ms);
  else impl_->enqueue(event.kind, entry);
  if (!impl_->thread.joinable()) impl_->thread = std::thread([this] { impl_->run(); });
  const bool must_wake = std::exchange(impl_->is_waiting, false);
  lock.unlock();
  if (must_wake) impl_->wake.notify_one();
}

bool AuditLog::is_failing() const { return impl_->is_failing.load(std::memory_order_relaxed); }

std::optional<std::string> AuditLog::problem() const {
  const std::lock_guard lock(impl_->mutex);
  if (impl_->write_error || !is_failing()) return impl_->write_error;
  return "events arrive faster than the audit log's disk can store them";
}

std::optional<std::string> AuditLog::open_loss() const {
  const std::lock_guard lock(impl_->mutex);
  return impl_->open_loss;
}

void AuditLog::save_after_sync(std::string path, std::string bytes) {
  const std::lock_guard lock(impl_->mutex);
  impl_->queued_file = SavedFile{std::move(path), std::move(bytes)};
}

void AuditLog::when_durable(std::move_only_function<void(Result<void>)> then) {
  const std::lock_guard lock(impl_->mutex);
  impl_->queued_callbacks.push_back(std::move(then));
  ++impl_->callback_count;
  impl_->is_waiting = false;
  impl_->wake.notify_one();
}

void AuditLog::wait_for_callbacks() {
  std::unique_lock lock(impl_->mutex);
  impl_->callbacks_ended.wait(lock, [this] { return impl_->callback_count == 0; });
}

bool AuditLog::writes_ahead() const { return impl_->writes_ahead; }

void AuditLog::set_rules(AuditRules rules) {
  impl_->writes_ahead = rules.writes_ahead;
  impl_->records_reads = rules.records_reads;
  impl_->guards_sends = rules.guards_sends;
}

bool AuditLog::records_reads() const { return impl_->records_reads; }

Result<void> AuditLog::check_sending() const {
  if (!is_failing() || !impl_->guards_sends) return {};
  return cannot_record_sends();
}

Result<void> append_audit_event(const std::string& directory, const AuditEvent& event) {
  std::string fields;
  append_audit_fields(fields, event);
  std::string entry;
  append_audit_entry(entry, wall_clock_ms(), fields);
  std::string_view entries = entry;
  AuditWriter writer(directory);
  TRY(writer.append(entries));
  // A command that has only announced itself replaces no file. The record of its outcome saves the checkpoint.
  return event.outcome == "received" ? writer.sync_file() : writer.sync();
}

Result<std::string> acknowledge_audit_loss(const std::string& directory, AuditEvent event) {
  if (TRY(find_audit_loss(directory)).empty()) return std::string();
  return AuditWriter(directory).acknowledge(std::move(event));
}

std::string audit_loss_fix(const std::string& directory) {
  return fmt::format("find out what removed or changed the records, then run: hanse audit acknowledge {} --reason TEXT",
                     directory);
}

}  // namespace hanse::auth
