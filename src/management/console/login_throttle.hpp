// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Slows down who guesses passwords. A try counts as wrong from its beginning, so that many at once gain nothing. An
// address has 5 free tries, and then waits twice as long each time, up to 15 minutes. A name has 20, whoever tries it,
// and waits at most a minute: more would let a stranger lock its owner out for long. Time is handed in.
#pragma once

#include <map>
#include <string>

#include "protocol/types.hpp"

namespace hanse::console {

class LoginThrottle {
 public:
  // 0: it may go ahead. Else how long to wait.
  TimeMs begin(const std::string& name, const std::string& address, TimeMs now_ms) {
    if (tries_.size() >= kKeptMax)
      std::erase_if(tries_, [&](const auto& one) { return one.second.next_ms + kAddress.wait_ms_max < now_ms; });
    if (tries_.size() >= kKeptMax) return kName.wait_ms_max;
    const std::string of_name = "name " + name, of_address = "address " + address;
    if (const TimeMs wait_ms = std::max(wait_of(of_name, now_ms), wait_of(of_address, now_ms)); wait_ms > 0)
      return wait_ms;
    count(tries_[of_name], kName, now_ms), count(tries_[of_address], kAddress, now_ms);
    return 0;
  }

  // The address gets this one try back and no more: who has an account must not guess others' in between.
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

}  // namespace hanse::console
