// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Slows down password guessing. An attempt counts as failed from its start, so parallel attempts gain nothing. An
// address gets 5 free attempts, after which the delay doubles up to 15 minutes. A user name gets 20 across all
// addresses, with a delay of at most a minute, so that an attacker cannot lock its owner out for long. The caller
// supplies the time and the locking.
#pragma once

#include <map>
#include <string>

#include "base/result.hpp"
#include "protocol/types.hpp"

namespace hanse::console {

class LoginThrottle {
 public:
  // Counts an attempt and returns 0 if it is allowed. Otherwise returns how long to wait.
  TimeMs begin(const std::string& name, const std::string& address, TimeMs now_ms) {
    if (!make_room(now_ms)) return kName.wait_ms_max;
    const std::string of_name = "name " + name, of_address = "address " + address;
    if (const TimeMs wait_ms = std::max(wait_of(of_name, now_ms), wait_of(of_address, now_ms)); wait_ms > 0)
      return wait_ms;
    count(tries_[of_name], kName, now_ms);
    count(tries_[of_address], kAddress, now_ms);
    return 0;
  }

  // Like begin() and succeed(), but applies only the limit for names.
  TimeMs begin_name(const std::string& name, TimeMs now_ms) {
    if (!make_room(now_ms)) return kName.wait_ms_max;
    if (const TimeMs wait_ms = wait_of("name " + name, now_ms); wait_ms > 0) return wait_ms;
    count(tries_["name " + name], kName, now_ms);
    return 0;
  }
  void forget_name(const std::string& name) { tries_.erase("name " + name); }

  // Records a successful login. The address regains only this attempt, so that logging in cannot reset its count.
  void succeed(const std::string& name, const std::string& address) {
    tries_.erase("name " + name);
    Tries& tries = tries_["address " + address];
    tries = {std::max(tries.count - 1, 0), 0, tries.last_ms};
  }

 private:
  struct Rule {
    int free_count;
    TimeMs wait_ms_max;
  };
  struct Tries {
    int count = 0;
    TimeMs next_ms = 0, last_ms = 0;
  };
  static constexpr Rule kAddress{5, 900'000}, kName{20, 60'000};
  static constexpr TimeMs kForgottenAfterMs = 3'600'000;
  static constexpr std::size_t kKeptMax = 100'000;

  // Forgets old attempts if the table is full. Returns false if it stays full.
  bool make_room(TimeMs now_ms) {
    if (tries_.size() >= kKeptMax)
      std::erase_if(tries_, [&](const auto& one) { return one.second.next_ms + kAddress.wait_ms_max < now_ms; });
    return tries_.size() < kKeptMax;
  }
  TimeMs wait_of(const std::string& key, TimeMs now_ms) const {
    const auto found = tries_.find(key);
    return found == tries_.end() ? 0 : found->second.next_ms - now_ms;
  }
  static void count(Tries& tries, const Rule& rule, TimeMs now_ms) {
    tries.count = now_ms - tries.last_ms > kForgottenAfterMs ? 1 : tries.count + 1;
    const int beyond = tries.count - rule.free_count;
    tries.last_ms = now_ms;
    tries.next_ms = now_ms + (beyond < 0 ? 0 : std::min(rule.wait_ms_max, TimeMs{1'000} << std::min(beyond, 20)));
  }

  std::map<std::string, Tries> tries_;
};

// Converts a wait that LoginThrottle returned to rate_limited.
inline Result<void> require_no_wait(TimeMs wait_ms) {
  if (wait_ms <= 0) return {};
  return fail(Code::rate_limited, "too many failed login attempts; try again in {} s", (wait_ms + 999) / 1000);
}

}  // namespace hanse::console
