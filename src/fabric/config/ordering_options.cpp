// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/ordering_options.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace hanse::fabric {
namespace {

constexpr std::int32_t kRotationOn = 2;
constexpr std::uint32_t kSmartBftBatchBytesMin = 10 * 1024;

struct SmartBftOptions {
  std::uint64_t request_batch_max_count = 0, request_batch_max_bytes = 0;
  std::string request_batch_max_interval;
  std::uint64_t incoming_message_buffer_size = 0, request_pool_size = 0;
  std::string request_forward_timeout, request_complain_timeout, request_auto_remove_timeout;
  std::string view_change_resend_interval, view_change_timeout, leader_heartbeat_timeout;
  std::uint64_t leader_heartbeat_count = 0;
  std::string collect_timeout;
  std::int32_t leader_rotation = 0;
  std::uint64_t decisions_per_leader = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.request_batch_max_count);
    field(2, self.request_batch_max_bytes);
    field(3, self.request_batch_max_interval);
    field(4, self.incoming_message_buffer_size);
    field(5, self.request_pool_size);
    field(6, self.request_forward_timeout);
    field(7, self.request_complain_timeout);
    field(8, self.request_auto_remove_timeout);
    field(10, self.view_change_resend_interval);
    field(11, self.view_change_timeout);
    field(12, self.leader_heartbeat_timeout);
    field(13, self.leader_heartbeat_count);
    field(14, self.collect_timeout);
    field(17, self.leader_rotation);
    field(18, self.decisions_per_leader);
  }
};

Result<void> check_raft_options(const RaftOptions& options) {
  if (parse_go_duration(options.tick_interval) > 0 && options.heartbeat_tick > 0 &&
      options.election_tick > options.heartbeat_tick && options.max_inflight_blocks > 0)
    return {};
  return fail(Code::bad_config,
              "the Raft options need a TickInterval, MaxInflightBlocks, and an ElectionTick above the HeartbeatTick");
}

Result<void> check_smartbft_durations(const SmartBftOptions& options) {
  const std::int64_t forward = parse_go_duration(options.request_forward_timeout);
  const std::int64_t complain = parse_go_duration(options.request_complain_timeout);
  const std::int64_t remove = parse_go_duration(options.request_auto_remove_timeout);
  const std::int64_t resend = parse_go_duration(options.view_change_resend_interval);
  const std::int64_t view_change = parse_go_duration(options.view_change_timeout);
  if (std::min({forward, complain, remove, resend, view_change, parse_go_duration(options.request_batch_max_interval),
                parse_go_duration(options.leader_heartbeat_timeout), parse_go_duration(options.collect_timeout)}) == 0)
    return fail(Code::bad_config, "each SmartBFT timeout and interval must be a duration such as 2s");
  if (forward > complain || complain > remove)
    return fail(Code::bad_config,
                "RequestComplainTimeout must be between RequestForwardTimeout and RequestAutoRemoveTimeout");
  if (resend > view_change) return fail(Code::bad_config, "ViewChangeResendInterval must not exceed ViewChangeTimeout");
  return {};
}

// Fabric replaces the options' batch limits with those of BatchSize.
Result<void> check_smartbft_options(const SmartBftOptions& options, const BatchSize& batch) {
  TRY(check_smartbft_durations(options));
  if (options.incoming_message_buffer_size == 0 || options.request_pool_size == 0 ||
      options.leader_heartbeat_count == 0)
    return fail(Code::bad_config,
                "IncomingMessageBufferSize, RequestPoolSize and LeaderHeartbeatCount must be positive");
  if (options.leader_rotation == kRotationOn && options.decisions_per_leader == 0)
    return fail(Code::bad_config, "LeaderRotation requires DecisionsPerLeader");
  if (batch.absolute_max_bytes < std::max(batch.max_message_count, kSmartBftBatchBytesMin))
    return fail(Code::bad_config, "under BFT, AbsoluteMaxBytes must be at least 10 KiB and at least MaxMessageCount");
  return {};
}

}  // namespace

std::string default_smartbft_options() {
  return encode(SmartBftOptions{.request_batch_max_count = 100,
                                .request_batch_max_bytes = 10U << 20,
                                .request_batch_max_interval = "200ms",
                                .incoming_message_buffer_size = 200,
                                .request_pool_size = 100'000,
                                .request_forward_timeout = "5s",
                                .request_complain_timeout = "20s",
                                .request_auto_remove_timeout = "3m",
                                .view_change_resend_interval = "5s",
                                .view_change_timeout = "20s",
                                .leader_heartbeat_timeout = "1m",
                                .leader_heartbeat_count = 10,
                                .collect_timeout = "1s"});
}

std::int64_t parse_go_duration(std::string_view text) {
  using Unit = std::pair<std::string_view, double>;
  constexpr Unit kUnits[] = {{"ns", 1},   {"us", 1e3}, {"µs", 1e3}, {"μs", 1e3},
                             {"ms", 1e6}, {"s", 1e9},  {"m", 60e9}, {"h", 3600e9}};
  constexpr double kNanosecondsMax = 9e18;  // Just below the range of Go's 64-bit Duration.
  double total = 0;
  while (!text.empty()) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
    text.remove_prefix(number.size());
    const std::string_view name = text.substr(0, text.find_first_of("0123456789."));
    text.remove_prefix(name.size());
    const Unit* unit = std::ranges::find(kUnits, name, &Unit::first);
    double count = 0;
    const auto [end, error] = std::from_chars(number.begin(), number.end(), count);
    if (unit == std::end(kUnits) || error != std::errc() || end != number.end()) return 0;
    total += std::floor(count * unit->second);
  }
  return total < kNanosecondsMax ? static_cast<std::int64_t>(total) : 0;
}

// Fabric's BFT orderers wait for another option instead, which is usually the shorter one.
std::int64_t batch_timeout_ms(std::string_view batch_timeout, const ConsensusType& type) {
  constexpr std::int64_t kNsPerMs = 1'000'000;
  std::int64_t timeout_ns = parse_go_duration(batch_timeout);
  if (timeout_ns == 0) timeout_ns = 2'000 * kNsPerMs;  // Earlier releases accepted some malformed durations.
  if (const auto bft = decode<SmartBftOptions>(type.metadata); bft && type.type == "BFT")
    timeout_ns = std::max(timeout_ns, parse_go_duration(bft->request_batch_max_interval));
  return (timeout_ns + kNsPerMs - 1) / kNsPerMs;
}

Result<void> check_batch_timeout(std::string_view text) {
  if (parse_go_duration(text) > 0) return {};
  return fail(Code::bad_request, "the batch timeout must be a positive duration, such as 2s or 500ms");
}

Result<void> check_ordering_options(const ConsensusType& type, const BatchSize& batch) {
  if (type.type == "BFT")
    return check_smartbft_options(decode<SmartBftOptions>(type.metadata).value_or(SmartBftOptions()), batch);
  return check_raft_options(
      decode<RaftMetadata>(type.metadata).value_or(RaftMetadata()).options.value_or(RaftOptions()));
}

}  // namespace hanse::fabric
