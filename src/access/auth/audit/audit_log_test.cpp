// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_log.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <thread>

#include "access/auth/audit/audit_heads.hpp"
#include "access/auth/audit/denial_tally.hpp"
#include "access/auth/audit/test_audit_directory.hpp"

namespace hanse::auth {
namespace {

// While it exists, writes stop part of the way and then fail, as they do on a full disk.
class FileSizeLimit {
 public:
  explicit FileSizeLimit(rlim_t bytes) : handler_(std::signal(SIGXFSZ, SIG_IGN)) {
    ::getrlimit(RLIMIT_FSIZE, &before_);
    const rlimit limit{bytes, before_.rlim_max};
    ::setrlimit(RLIMIT_FSIZE, &limit);
  }
  ~FileSizeLimit() {
    ::setrlimit(RLIMIT_FSIZE, &before_);
    std::signal(SIGXFSZ, handler_);
  }

 private:
  void (*handler_)(int);
  rlimit before_{};
};

bool becomes_true(const std::function<bool()>& condition) {
  for (int i = 0; i < 6000 && !condition(); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  return condition();
}

class AuditLogging : public testing::Test, public TestAuditDirectory {
 protected:
  std::uint64_t metric(const std::string& name) { return metrics.counter(name, "").value(); }

  std::uint64_t count_events(const AuditQuery& filter) const {
    std::uint64_t count = 0;
    AuditQuery query = filter;
    query.limit = 1000;
    do {
      const AuditPage page = search_audit_log(path, query).value();
      for (const AuditRecord& record : page.records) count += record.count;
      query.cursor = page.next;
    } while (!query.cursor.empty());
    return count;
  }

  Registry metrics;
  std::optional<AuditLog> log{std::in_place, path, metrics, Log()};
};

TEST_F(AuditLogging, RecordsAGapOnlyAfterEventsWereLeftUnwritten) {
  const auto run_once = [this] {
    log.emplace(path, metrics, Log());
    log->record({.action = "send"});
    log.reset();
  };
  run_once();
  run_once();
  ASSERT_EQ(verify_audit_log(path).value().gaps, 0U);
  {
    const FileSizeLimit full(1);
    run_once();
  }
  run_once();
  EXPECT_EQ(verify_audit_log(path).value().gaps, 1U);
}

TEST_F(AuditLogging, CreatesNothingWithoutEvents) {
  log.reset();
  EXPECT_FALSE(std::filesystem::exists(path));
}

TEST_F(AuditLogging, WritesWithoutWaitingForShutdown) {
  for (const AuditKind kind : {AuditKind::change, AuditKind::denial, AuditKind::denial, AuditKind::read}) {
    const std::uint64_t before = verify().records;
    log->record({.kind = kind});
    EXPECT_TRUE(becomes_true([&] { return verify().records == before + 1; }));
  }
}

TEST_F(AuditLogging, KeepsEveryChangeOfSeveralThreadsAndCommands) {
  const auto record_many = [this] {
    for (int i = 0; i < 5000; ++i) log->record({.caller = "thread"});
  };
  {
    const std::jthread first(record_many);
    const std::jthread second(record_many);
    for (int i = 0; i < 5; ++i) EXPECT_TRUE(append_audit_event(path, {.source = "cli"}));
  }
  log.reset();
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 10'005);
  EXPECT_EQ(metric("hanse_audit_records_total"), 10'000);
}

TEST_F(AuditLogging, LogsItsHeadWhileRunningAndAtShutdown) {
  const std::string log_file = (parent.path() / "node.log").string();
  log.emplace(path, metrics, Log::open({.file = log_file}).value());
  log->record({});
  EXPECT_TRUE(becomes_true([&] { return read_audit_heads(log_file).has_value(); }));
  log->record({});
  log.reset();
  const auto heads = read_audit_heads(log_file).value();
  ASSERT_EQ(heads.size(), 2);
  EXPECT_EQ(heads.back(), verify().head);
  EXPECT_EQ(verify({.heads = heads}).heads_matched, 2);
}

TEST_F(AuditLogging, RecoversFromAFullDiskWithoutLosingChanges) {
  {
    const FileSizeLimit limit(1000);
    for (int i = 0; i < 10; ++i) log->record({.caller = "ann"});
    ASSERT_TRUE(becomes_true([&] { return log->is_failing(); }));
    EXPECT_TRUE(log->problem().value().starts_with("cannot write " + file()));
    EXPECT_EQ(verify().records, 4);
    log->record({.caller = "ann"});
  }
  EXPECT_TRUE(becomes_true([&] { return !log->is_failing(); }));
  EXPECT_EQ(log->problem(), std::nullopt);
  log.reset();
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().torn_lines, 0);
  EXPECT_EQ(count_events({.caller = "ann"}), 11);
  EXPECT_EQ(count_events({.text = std::string(kAuditRecovered)}), 1);
}

TEST_F(AuditLogging, AlertsAboutALossWhileIdle) {
  const Gauge& alert = metrics.gauge("hanse_audit_unacknowledged_loss", "");
  log->record({});
  ASSERT_TRUE(becomes_true([&] { return verify().records == 1; }));
  std::filesystem::remove(file());
  ASSERT_TRUE(becomes_true([&] { return log->open_loss().has_value(); }));
  EXPECT_EQ(alert.value(), 1);
  ASSERT_TRUE(acknowledge_audit_loss(path, {}));
  ASSERT_TRUE(becomes_true([&] { return !log->open_loss(); }));
  EXPECT_EQ(alert.value(), 0);
}

TEST_F(AuditLogging, RejectsTransactionsWhileFailingOnlyIfItsRulesSaySo) {
  const FileSizeLimit limit(0);
  log->record({});
  ASSERT_TRUE(becomes_true([&] { return log->is_failing(); }));
  EXPECT_TRUE(log->check_sending());
  log->set_rules({.guards_sends = true});
  EXPECT_FALSE(log->check_sending());
}

TEST_F(AuditLogging, RunsCallbacksInOrderOnceTheirEventsAreWritten) {
  std::vector<std::uint64_t> order;
  for (std::uint64_t i = 1; i <= 50; ++i) {
    log->record({});
    log->when_durable([&, i](const Result<void>& durable) {
      if (durable && verify().records >= i) order.push_back(i);
    });
  }
  log->wait_for_callbacks();
  EXPECT_EQ(order.size(), 50U);
  EXPECT_TRUE(std::ranges::is_sorted(order));
}

TEST_F(AuditLogging, FailsCallbacksWhileTheDiskIsFullOnlyIfItsRulesSaySo) {
  const FileSizeLimit limit(0);
  for (const bool guards_sends : {true, false, true}) {
    std::optional<bool> has_passed;
    log->set_rules({.guards_sends = guards_sends});
    log->record({});
    log->when_durable([&](const Result<void>& durable) { has_passed = durable.has_value(); });
    log->wait_for_callbacks();
    EXPECT_EQ(has_passed, !guards_sends);
  }
}

TEST_F(AuditLogging, DropsReadsBeforeChangesAndRecordsHowMany) {
  const std::string detail(1000, 'x');
  {
    const FileSizeLimit limit(0);
    log->record({.caller = "ann"});
    ASSERT_TRUE(becomes_true([&] { return log->is_failing(); }));
    for (int i = 0; i < 10'000; ++i) log->record({.kind = AuditKind::read, .detail = detail});
    for (int i = 0; i < 1000; ++i) log->record({.caller = "ann", .detail = detail});
  }
  log.reset();
  const std::uint64_t dropped = metric("hanse_audit_dropped_events_total");
  EXPECT_GT(dropped, 0);
  EXPECT_EQ(count_events({.caller = "ann"}), 1001);
  EXPECT_EQ(count_events({.kind = AuditKind::read}), 10'000 - dropped);
  EXPECT_EQ(count_events({.text = "read events were lost"}), dropped);
}

TEST_F(AuditLogging, CountsAFloodOfDifferentDenials) {
  for (int i = 0; i < 50'000; ++i) {
    log->record({.kind = AuditKind::denial, .address = std::to_string(i % 500), .action = std::to_string(i)});
    if (i % 100 == 0) log->record({.caller = "ann"});
  }
  EXPECT_FALSE(log->is_failing());
  log.reset();
  EXPECT_EQ(count_events({.kind = AuditKind::denial}), 50'000);
  EXPECT_EQ(count_events({.caller = "ann"}), 500);
  EXPECT_LT(verify().records, 5000);
}

void add_denial(DenialTally& tally, AuditEvent event) {
  event.kind = AuditKind::denial;
  std::string fields;
  append_audit_fields(fields, event);
  tally.add(event, fields, TestAuditDirectory::kStartMs);
}

TEST(DenialTally, WritesTheFirstDenialImmediatelyAndRepeatsASecondLater) {
  DenialTally tally;
  std::string entries;
  add_denial(tally, {.caller = "ann"});
  tally.flush_if_due(entries, 5000);
  EXPECT_TRUE(std::exchange(entries, {}).ends_with("\"caller\":\"ann\"\n"));
  for (int i = 0; i < 3; ++i) add_denial(tally, {.caller = "ann"});
  tally.flush_if_due(entries, 5999);
  EXPECT_EQ(entries, "");
  tally.flush_if_due(entries, 6000);
  EXPECT_TRUE(entries.ends_with("\"caller\":\"ann\",\"count\":3\n"));
}

TEST(DenialTally, BoundsGrowthAndDelayIfEveryDenialDiffers) {
  constexpr std::int64_t kSeconds = 600;
  for (const std::string& detail : {std::string(), std::string(2000, '\1')}) {
    DenialTally tally;
    std::string lines;
    std::int64_t last_write = 0;
    for (std::int64_t second = 0; second < kSeconds; ++second) {
      for (int i = 0; i < (detail.empty() ? 200 : 10); ++i)
        add_denial(tally, {.address = fmt::format("{}.{}", second, i), .detail = detail});
      std::string entries;
      tally.flush_if_due(entries, second * 1000);
      if (!entries.empty()) last_write = second;
      ASSERT_LT(second - last_write, 30);
      for (std::string_view rest = entries; !rest.empty(); rest.remove_prefix(rest.find('\n') + 1))
        append_audit_line(lines, rest.substr(0, rest.find('\n')), {1'000'000'000'000, {}});
    }
    EXPECT_LT(lines.size(), DenialTally::kBurstBytes + (kSeconds + 30) * DenialTally::kBytesPerSecond);
  }
}

}  // namespace
}  // namespace hanse::auth
