// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deduplicates and rate-limits log lines about rejected sessions. A rejected peer retries every few seconds, usually
// from another port, so it is logged again only after a minute's absence. The caller supplies the time.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "net/rate_limit.hpp"

namespace hanse::gateway {

class RefusalLines {
 public:
  using Time = net::TokenBucket::Time;
  static constexpr std::uint64_t kPerSecond = 10;
  static constexpr std::chrono::seconds kAwayFor{60};
  static constexpr std::size_t kToldMax = 1'000, kComparedBytes = 300;

  explicit RefusalLines(Time now) : rate_(kPerSecond, now) {}

  // Records a rejection and returns true if `line`, which names the peer and the reason, should be logged. Set
  // `by_port` if only the port distinguishes the peer from others on its host.
  bool take(std::string_view line, bool by_port, Time now) {
    if (told_.size() >= kToldMax) std::erase_if(told_, [&](const auto& one) { return now - one.second > kAwayFor; });
    if (told_.size() >= kToldMax) told_.clear();
    const std::string_view compared = line.substr(0, kComparedBytes);
    const auto [at, is_new] = told_.try_emplace(by_port ? std::string(compared) : without_ports(compared), now);
    const bool is_told = !is_new && now - std::exchange(at->second, now) <= kAwayFor;
    if (is_told) return false;
    if (rate_.take(1, now).count() == 0) return true;
    told_.erase(at);
    return false;
  }

 private:
  static std::string without_ports(std::string_view line) {
    std::string out;
    for (std::size_t i = 0; i < line.size(); ++i) {
      out += line[i];
      if (line[i] == ':') i = std::min(line.find_first_not_of("0123456789", i + 1), line.size()) - 1;
    }
    return out;
  }

  net::TokenBucket rate_;
  std::map<std::string, Time> told_;  // When each line last occurred.
};

}  // namespace hanse::gateway
