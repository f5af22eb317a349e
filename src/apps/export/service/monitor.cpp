// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/monitor.hpp"

#include <limits>
#include <thread>

#include "apps/export/service/failover.hpp"
#include "net/http/http_client.hpp"

namespace hanse::exporter {
namespace {

constexpr std::chrono::seconds kSourceSilenceMax{10};  // An idle exporter queries its source twice per second.
constexpr std::chrono::milliseconds kCatchUpPollInterval{250};
constexpr int kCatchUpPollCount = 12;
constexpr double kUnknown = std::numeric_limits<double>::quiet_NaN();

bool is_healthy(const ExportStatus& status) { return status.error.empty() && status.head_block; }

double age_in_seconds(TimeMs time_ms) {
  const TimeMs now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
  return static_cast<double>(now_ms - std::clamp<TimeMs>(time_ms, 0, now_ms)) / 1000;
}

Result<ExportStatus> query_exporter(const net::HostPort& address) {
  net::IoPool io(1);
  net::HttpClient client(io, {.host = net::reachable_host(address.host),
                              .port = address.port,
                              .timeout_ms = 3000,
                              .limits = {.body_bytes_max = 1u << 20}});
  return parse_status(TRY(client.get_and_wait("/status")).body);
}

Result<void> compare_with_source(SourceConfig config, const Cursor& cursor, Monitor& monitor) {
  choose_node(config, cursor);
  monitor.set_source(config.description);
  const auto source = TRY(config.open());
  TRY(check_same_chain(cursor, TRY(source->info()), *source));
  const LedgerInfo ledger = TRY(monitor.measure_lag(*source));
  if (ledger.is_finite) return {};
  if (ledger.head_state == HeadState::stale) return fail(Code::not_current, "{}", kStaleSource);
  return check_node_is_current(cursor, ledger.head);
}

Result<ExportStatus> read_status(const ExportConfig& config) {
  Phase phase = Phase::unknown;
  if (config.monitoring) {
    auto live = query_exporter(*config.monitoring);
    if (live && live->name == config.name && live->sink == config.sink.description) return live;
    if (!live && live.error().code == Code::unreachable) phase = Phase::stopped;
  }
  const Cursor cursor = TRY(read_cursor(TRY(config.sink.read_checkpoint()).state, config.from_block));
  Monitor monitor(config);
  monitor.set_cursor(cursor);
  monitor.set_phase(phase);
  if (const auto compared = compare_with_source(config.source, cursor, monitor); !compared)
    monitor.set_phase(is_temporary(compared.error()) ? phase : Phase::failed, compared.error().text);
  const std::string failure = config.sink.read_failure ? TRY(config.sink.read_failure()) : "";
  if (!failure.empty()) monitor.set_phase(Phase::failed, "the last delivery failed: " + failure);
  return monitor.status();
}

}  // namespace

Monitor::Monitor(const ExportConfig& config)
    : from_block_(config.from_block),
      status_{.name = config.name,
              .source = config.source.description,
              .sink = config.sink.description,
              .phase = Phase::starting} {
  const Labels labels{{"export", config.name}};
  rows_ = &registry_.counter("hanse_export_rows_total", "Rows committed to the sink", labels);
  retries_ = &registry_.counter("hanse_export_retries_total", "Transient source or sink errors", labels);
  commit_seconds_ =
      &registry_.histogram("hanse_export_commit_seconds", "Time to commit a batch", kSecondsBounds, labels);
  registry_.gauge("hanse_export_commit_interval_seconds", "Configured interval between commits", labels)
      .set(std::chrono::duration<double>(config.commit_interval).count());
}

void Monitor::set_phase(Phase phase, const std::string& error) {
  const std::scoped_lock lock(mutex_);
  status_.phase = phase;
  status_.error = error;
}

void Monitor::set_source(const std::string& description) {
  const std::scoped_lock lock(mutex_);
  status_.source = description;
}

void Monitor::set_cursor(const Cursor& cursor) {
  const std::scoped_lock lock(mutex_);
  has_cursor_ = true;
  if (cursor.ledger) status_.ledger = cursor.ledger->name;
  status_.row_count = cursor.row_count;
  if (!cursor.last.exists() || status_.exported_block == cursor.last.number) return;
  status_.exported_block = cursor.last.number;
  status_.exported_time_ms = cursor.last.time_ms;
  pending_since_ms_.reset();
  // The next block may not have been read yet. It is no older than this one.
  if (status_.head_block > cursor.last.number) pending_since_ms_ = cursor.last.time_ms;
}

Result<LedgerInfo> Monitor::measure_lag(Source& source) {
  LedgerInfo ledger = TRY(source.info());
  const BlockNumber next = std::max(status().exported_block.value_or(from_block_ - 1) + 1, ledger.oldest_block);
  std::optional<TimeMs> next_time_ms;
  if (next <= ledger.head) next_time_ms = TRY(read_mark(source, next)).time_ms;
  const std::scoped_lock lock(mutex_);
  status_.ledger = ledger.name;
  record_head(ledger.head, ledger.head_state);
  pending_since_ms_ = next_time_ms;
  return ledger;
}

void Monitor::record_head(BlockNumber head, HeadState state) {
  status_.head_block = head;
  head_state_ = state;
  head_reported_at_ = std::chrono::steady_clock::now();
}

void Monitor::record_page(const BlockPage& page) {
  const std::scoped_lock lock(mutex_);
  record_head(page.head, page.head_state);
  if (!pending_since_ms_ && !page.blocks.empty()) pending_since_ms_ = page.blocks.front().timestamp_ms;
}

void Monitor::record_commit(const Cursor& cursor, std::size_t row_count, std::chrono::duration<double> duration) {
  rows_->add(row_count);
  commit_seconds_->observe(duration.count());
  set_cursor(cursor);
}

ExportStatus Monitor::status() const {
  const std::scoped_lock lock(mutex_);
  ExportStatus status = status_;
  if (!status.head_block || !has_cursor_) return status;
  const BlockNumber lag = *status.head_block - status.exported_block.value_or(from_block_ - 1);
  const bool is_stale = head_state_ == HeadState::stale;
  const bool is_silent = lag <= 0 && std::chrono::steady_clock::now() - head_reported_at_ > kSourceSilenceMax;
  if (status.error.empty() && is_stale && status.phase != Phase::stopped) status.error = kStaleSource;
  if (status.error.empty() && is_silent && status.phase == Phase::following)
    status.error = "the source is unresponsive";
  if (lag <= 0 && (is_stale || is_silent || !status.error.empty())) return status;
  status.lag_blocks = std::max<BlockNumber>(0, lag);
  status.lag_seconds = lag > 0 && pending_since_ms_ ? age_in_seconds(*pending_since_ms_) : 0;
  return status;
}

std::string Monitor::render_metrics() {
  const ExportStatus now = status();
  const Labels labels{{"export", now.name}};
  registry_.gauge("hanse_export_block_number", "Block up to which every table is complete, or -1", labels)
      .set(static_cast<double>(now.exported_block.value_or(-1)));
  registry_.gauge("hanse_export_head_block_number", "Newest block that the source reported, or -1", labels)
      .set(static_cast<double>(now.head_block.value_or(-1)));
  registry_.gauge("hanse_export_lag_blocks", "Known blocks that are not yet exported; NaN if unknown", labels)
      .set(now.lag_blocks ? static_cast<double>(*now.lag_blocks) : kUnknown);
  registry_.gauge("hanse_export_lag_seconds", "Age of the oldest unexported block, or 0; NaN if unknown", labels)
      .set(now.lag_seconds.value_or(kUnknown));
  registry_.gauge("hanse_export_healthy", "1 while the source is current and the sink works, otherwise 0", labels)
      .set(is_healthy(now) ? 1 : 0);
  return registry_.render();
}

net::HttpResponse Monitor::respond(const net::HttpRequest& request) {
  constexpr const char* kPlainText = "text/plain; charset=utf-8";
  if (request.method != "GET") return {405, kPlainText, {{"Allow", "GET"}}, "use GET\n"};
  const std::string path = request.target.substr(0, request.target.find('?'));
  if (path == "/metrics") return {.content_type = "text/plain; version=0.0.4", .body = render_metrics()};
  if (path == "/status") return {.body = to_json(status())};
  if (path != "/health") return {404, kPlainText, {}, "this port serves /metrics, /health and /status\n"};
  const ExportStatus now = status();
  if (is_healthy(now)) return {200, kPlainText, {}, "ok\n"};
  return {503, kPlainText, {}, (now.error.empty() ? "the source has not responded yet" : now.error) + "\n"};
}

// A sink that hangs reports no error, and an exporter without a monitoring address reports only a webhook's errors.
// Only progress shows that they work.
Result<ExportStatus> query_status(const ExportConfig& config) {
  ExportStatus status = TRY(read_status(config));
  const std::optional<BlockNumber> head = status.head_block;
  const double interval_s = std::chrono::duration<double>(config.commit_interval).count();
  for (int poll = 0; status.error.empty() && status.lag_blocks > 0 && status.exported_block < head; ++poll) {
    const bool may_run = status.phase != Phase::stopped;
    if (may_run && status.exported_block && status.lag_seconds < interval_s) break;
    if (may_run && poll < kCatchUpPollCount) {
      std::this_thread::sleep_for(kCatchUpPollInterval);
      status = TRY(read_status(config));
    } else {
      status.error = "the export is behind: the exporter is stopped, still catching up, or cannot write to the sink";
    }
  }
  return status;
}

}  // namespace hanse::exporter
