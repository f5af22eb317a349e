// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/alerts/watch.hpp"

#include <pthread.h>
#include <unistd.h>

#include <fstream>

#include "access/port/ask.hpp"
#include "base/metrics.hpp"

namespace hanse::console {
namespace {

constexpr std::chrono::milliseconds kWatchInterval{2'000};
constexpr char kCpuSeries[] = "process_cpu_seconds_total", kMemorySeries[] = "process_resident_memory_bytes";

std::string of_group(std::string_view metric, const std::string& group) {
  return fmt::format("{}{{group=\"{}\"}}", metric, group);
}

void add_process(Series& series) {
  timespec used{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  series[kCpuSeries] = static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
  double pages = 0;
  std::ifstream("/proc/self/statm") >> pages >> pages;
  series[kMemorySeries] = pages * static_cast<double>(::sysconf(_SC_PAGESIZE));
}

std::optional<double> latency_ms_of(const Series& rates, const std::string& group) {
  const double blocks = sum_of(rates, of_group("hanse_block_seconds_count", group)).value_or(0);
  if (blocks <= 0) return std::nullopt;
  return 1000 * sum_of(rates, of_group("hanse_block_seconds_sum", group)).value_or(0) / blocks;
}

Json number_or_null(std::optional<double> value) { return value ? Json(*value) : Json(); }

// Returns false if a stop was requested.
bool pause_for(std::chrono::milliseconds time, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop, time, [] { return false; });
  return !stop.stop_requested();
}

}  // namespace

Watch::Watch(const NodeContext& node, Database& database, std::function<std::vector<Finding>()> own_findings,
             std::function<void()> on_poll, std::stop_token stop)
    : node_(node),
      database_(database),
      own_findings_(std::move(own_findings)),
      on_poll_(std::move(on_poll)),
      stop_(std::move(stop)),
      sender_(node.config.name),
      thread_([this] { run(); }) {}

void Watch::run() {
  ::pthread_setname_np(::pthread_self(), "hanse-watch");
  // Close the previous run's alerts. They are raised again if the problem persists.
  save("UPDATE alerts SET until_ms = ?1 WHERE until_ms IS NULL", {wall_ms()});
  load_names();
  do {
    poll_node();
    on_poll_();
  } while (pause_for(kWatchInterval, stop_));
}

// If the database is damaged, offline members are shown by ID, and apply_rules() raises the alert.
void Watch::load_names() {
  std::ignore = for_each_row("SELECT * FROM member_names", [&](const Json& row) {
    const std::lock_guard lock(mutex_);
    if (const auto node = fixed_from_hex<NodeId::kSize>(row.value("node", "")))
      saved_names_[*node] = row.value("name", "");
  });
}

void Watch::save_names(const Ledger& ledger) {
  const node::NetworkFacts facts = ledger.network();
  for (const auto& [node, name] : facts.names) {
    std::unique_lock lock(mutex_);
    const bool is_new = std::exchange(saved_names_[node], name) != name;
    lock.unlock();
    if (is_new) save("INSERT OR REPLACE INTO member_names VALUES (?1, ?2)", {to_hex(node), name});
  }
}

std::map<NodeId, std::string> Watch::member_names(const Ledger& ledger) const {
  std::map<NodeId, std::string> names = ledger.network().names;
  const std::lock_guard lock(mutex_);
  names.insert(saved_names_.begin(), saved_names_.end());
  return names;
}

void Watch::poll_node() {
  Moment now{.series = parse_series(node_.metrics.render())};
  add_process(now.series);
  std::vector<Finding> found = own_findings_();
  const std::vector<Ledger> ledgers = node_.ledgers();
  for (const Ledger& ledger : ledgers) poll_group(ledger, now, found);
  if (node_.more_health)
    if (const auto problems = port::ask(node_.more_health, port::GetProblems{})) find_in_problems("", *problems, found);
  const auto rates_since = [&](const Moment& then) {
    return with_rates(now.series, then.series, std::chrono::duration<double>(now.at - then.at).count());
  };
  const Series rates = rates_since(last_poll_);
  apply_rules(rates, found);

  std::unique_lock lock(mutex_);
  const std::vector<Alert> changes = alerts_.update(found, wall_ms());
  for (const Ledger& ledger : ledgers) {
    Pace& pace = paces_[ledger.id()];
    pace.rate = sum_of(rates, of_group("hanse_transactions_total", ledger.id()));
    if (const auto latency_ms = latency_ms_of(rates, ledger.id())) pace.latency_ms = latency_ms;
  }
  lock.unlock();
  send_alerts(changes);
  if (!changes.empty()) record(changes);

  if (last_sample_.series.empty()) last_sample_ = now;
  if (now.at - last_sample_.at >= std::chrono::seconds(kSampleSeconds)) {
    const Series means = rates_since(last_sample_);
    for (const Ledger& ledger : ledgers) save_sample(ledger.id(), means);
    last_sample_ = now;
  }
  last_poll_ = std::move(now);
}

void Watch::poll_group(const Ledger& ledger, Moment& now, std::vector<Finding>& found) {
  auto status = port::ask(ledger.endpoint.node, port::GetStatus{});
  auto info = port::ask(ledger.endpoint.node, port::GetGroupInfo{});
  auto problems = port::ask(ledger.endpoint.health, port::GetProblems{});
  if (!status || !info || !problems) return;  // it is being stopped
  // A development chain does not export this metric.
  now.series[of_group("hanse_transactions_total", ledger.id())] = static_cast<double>(status->transaction_count);
  std::deque<BlockNumber>& numbers = numbers_[ledger.id()];
  numbers.push_back(status->number);
  const bool knows_earlier = std::ssize(numbers) > kBehindAfterMs / kWatchInterval.count();
  save_names(ledger);
  find_in_group({std::move(info->config), info->self, std::move(status->peers), member_names(ledger),
                 std::move(*problems), knows_earlier ? numbers.front() : 0},
                found);
  if (knows_earlier) numbers.pop_front();
  if (const std::string stall_reason = ledger.index->progress().stall_reason; !stall_reason.empty())
    found.push_back({ledger.id() + "/index", "console", false, ledger.id(), "indexing has stalled: " + stall_reason,
                     "indexing is retried automatically, and the ledger is not affected", kBehindAfterMs,
                     kConsoleRunbook});
}

void Watch::apply_rules(const Series& rates, std::vector<Finding>& found) {
  const auto read = for_each_row("SELECT * FROM rules", [&](const Json& row) {
    find_by_rule({row.value("name", ""), row.value("metric", ""), row.at("comparison") == "above",
                  row.value("threshold", 0.0), 1000 * row.value("for_s", TimeMs{0})},
                 rates, found);
  });
  if (!read)
    found.push_back(
        {"rules", "console", true, "", "cannot load alert rules: " + read.error().text,
         "restore console/console.db, or move it aside (console users and settings are lost), then restart the node", 0,
         kConsoleRunbook});
}

// Write errors are only logged, because a failing disk raises its own alert.
void Watch::save(std::string_view statement, std::initializer_list<Json> values) {
  if (const auto kept = database_.run(statement, values); !kept) node_.log.debug("{}", kept.error().text);
}

Result<void> Watch::for_each_row(std::string_view statement, const std::function<void(const Json& row)>& use) {
  const auto rows = TRY(database_.run(statement));
  return guarded([&] {
    std::ranges::for_each(rows, use);
    return Result<void>();
  });
}

void Watch::save_sample(const std::string& group, const Series& rates) {
  const auto sum = [&](std::string_view metric) { return number_or_null(sum_of(rates, of_group(metric, group))); };
  // A database that is not on a local disk leaves the disk's gauges at zero.
  const bool has_disk = sum_of(rates, of_group("hanse_store_bytes", group)).value_or(0) > 0 ||
                        sum_of(rates, of_group("hanse_disk_free_bytes", group)).value_or(0) > 0;
  const std::int64_t now_s = wall_ms() / 1000;
  save("INSERT OR REPLACE INTO samples VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7 * 60, ?8, ?9, ?10, ?11)",
       {group, now_s, sum("hanse_transactions_total"), number_or_null(latency_ms_of(rates, group)),
        sum("hanse_pending_transactions"), sum("hanse_peers"), sum("hanse_view_changes_total"),
        number_or_null(sum_of(rates, kCpuSeries)), number_or_null(sum_of(rates, kMemorySeries)),
        has_disk ? sum("hanse_disk_free_bytes") : Json(), sum("hanse_peer_bytes_total")});
  save(fmt::format("INSERT OR REPLACE INTO hourly_samples SELECT ledger, {} FROM samples WHERE ledger = ?1 AND at_s >= "
                   "(SELECT coalesce(max(at_s), 0) / ?2 * ?2 FROM hourly_samples WHERE ledger = ?1 AND at_s <= ?3) "
                   "GROUP BY at_s / ?2",
                   kSampleAggregates),
       {group, kHourSeconds, now_s});
  save("DELETE FROM hourly_samples WHERE at_s < ?1", {now_s - kHourlySamplesKeptSeconds});
  save("DELETE FROM samples WHERE at_s < ?1", {now_s - kSamplesKeptSeconds});
}

void Watch::record(const std::vector<Alert>& changes) {
  constexpr std::int64_t kKeptMax = 10'000;
  for (const auto& [finding, since_ms, is_raised] : changes) {
    save("UPDATE alerts SET until_ms = ?2 WHERE key = ?1 AND until_ms IS NULL", {finding.key, wall_ms()});
    if (is_raised)
      save("INSERT INTO alerts VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, NULL)",
           {finding.key, finding.kind, finding.level(), finding.group, finding.text, since_ms});
  }
  save("DELETE FROM alerts WHERE id <= (SELECT max(id) FROM alerts) - ?1", {kKeptMax});
}

void Watch::send_alerts(const std::vector<Alert>& changes) {
  AlertSender::Subscriptions subscriptions;
  std::map<std::string, std::string> last_errors;
  const auto read = for_each_row(kSelectReceivers, [&](const Json& row) {
    const std::string name = row.value("name", "");
    subscriptions[name] = {receiver_of(row), row.at("level") == "error"};
    last_errors[name] = row.value("last_error", "");
  });
  if (!read) {
    if (!changes.empty()) node_.log.error("alert not sent: cannot load receivers: {}", read.error().text);
    return;
  }
  for (const auto& [name, sent] : sender_.update(subscriptions, changes, wall_ms())) {
    const std::string error = sent ? "" : sent.error().text;
    if (!sent) node_.log.warn("cannot send alert to receiver {}, will retry: {}", name, error);
    if (error != last_errors[name]) save("UPDATE receivers SET last_error = ?2 WHERE name = ?1", {name, error});
  }
}

std::vector<Alert> Watch::raised() const {
  const std::lock_guard lock(mutex_);
  return alerts_.raised();
}

bool Watch::knows(std::string_view selector) const {
  Series series = parse_series(node_.metrics.render());
  add_process(series);
  for (const Ledger& ledger : node_.ledgers()) series[of_group("hanse_transactions_total", ledger.id())];
  return !selected(series, selector).empty();
}

Pace Watch::pace(const std::string& group) const {
  const std::lock_guard lock(mutex_);
  const auto found = paces_.find(group);
  return found == paces_.end() ? Pace() : found->second;
}

}  // namespace hanse::console
