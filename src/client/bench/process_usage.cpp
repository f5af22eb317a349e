// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/process_usage.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include "client/bench/bench_load.hpp"

namespace hanse::bench {
namespace {

constexpr std::chrono::microseconds kIdleInterval{200'000};
constexpr int kIdleIntervalsMax = 150;
constexpr double kIdleShareOfCore = 0.03;  // per process

std::optional<double> read_proc_field(int pid, std::string_view name, std::string_view key) {
  std::ifstream file(fmt::format("/proc/{}/{}", pid, name));
  double value = 0;
  for (std::string word; file >> word;)
    if (word == key && file >> value) return value;
  return std::nullopt;
}

double read_sent_bytes(int pid) {
  constexpr int kSentBytesColumn = 9;
  std::ifstream file(fmt::format("/proc/{}/net/dev", pid));
  double total = 0;
  for (std::string line; std::getline(file, line);) {
    if (!line.contains(':')) continue;
    std::istringstream columns(line.substr(line.find(':') + 1));
    double value = 0;
    for (int i = 0; i < kSentBytesColumn; ++i) columns >> value;
    total += value;
  }
  return total;
}

void add_thread_times(int pid, std::map<std::string, double>& cpu_us) {
  std::error_code error;
  std::filesystem::directory_iterator task(fmt::format("/proc/{}/task", pid), error);
  for (; task != std::filesystem::directory_iterator(); task.increment(error)) {
    std::ifstream comm(task->path() / "comm");
    std::ifstream schedstat(task->path() / "schedstat");
    std::string name;
    double nanoseconds = 0;
    if (std::getline(comm, name) && schedstat >> nanoseconds) cpu_us[name] += nanoseconds / 1'000;
  }
}

}  // namespace

Result<ProcessUsage> read_usage(const std::vector<int>& pids) {
  ProcessUsage usage{.written_bytes = 0, .network_bytes = read_sent_bytes(pids.front())};
  for (const int pid : pids) {
    usage.cpu_us += TRY(process_cpu_us(pid));
    add_thread_times(pid, usage.thread_cpu_us);
    usage.peak_rss_mib = std::max(usage.peak_rss_mib, read_proc_field(pid, "status", "VmHWM:").value_or(0) / 1'024);
    const auto written = read_proc_field(pid, "io", "write_bytes:");
    if (written && usage.written_bytes) *usage.written_bytes += *written;
    else usage.written_bytes.reset();
  }
  return usage;
}

ProcessUsage usage_between(const ProcessUsage& before, ProcessUsage after) {
  after.cpu_us -= before.cpu_us;
  after.network_bytes -= before.network_bytes;
  if (before.written_bytes && after.written_bytes) *after.written_bytes -= *before.written_bytes;
  else after.written_bytes.reset();
  // The sum for a name falls if one of its threads has exited.
  for (const auto& [name, us] : before.thread_cpu_us)
    after.thread_cpu_us[name] = std::max(0.0, after.thread_cpu_us[name] - us);
  return after;
}

Result<bool> wait_until_idle(const std::vector<int>& pids) {
  const double idle_us =
      kIdleShareOfCore * static_cast<double>(kIdleInterval.count()) * static_cast<double>(pids.size());
  for (int i = 0; i < kIdleIntervalsMax; ++i) {
    const auto before = TRY(read_usage(pids));
    std::this_thread::sleep_for(kIdleInterval);
    const auto used = usage_between(before, TRY(read_usage(pids)));
    if (used.cpu_us <= idle_us && used.written_bytes.value_or(0) == 0) return true;
  }
  return false;
}

}  // namespace hanse::bench
