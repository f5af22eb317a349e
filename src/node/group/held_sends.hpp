// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rule of scheduling/group/events.hpp: what stands after a Persist leaves only after that Persist, and everything
// before it, is durable. Each write that others may depend on gets the next ticket; a send names the ticket that it rests on,
// mostly the last one, and is released once the disk has caught up. A value with one owner, the group thread.
//
// A disk that is full may stay so for days. Beyond kHeldMax what comes is dropped: everything is sent again.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/check.hpp"
#include "base/plant.hpp"

namespace hanse::node {

template <class Send>
class HeldSends {
 public:
  static constexpr std::size_t kHeldMax = 4'000;

  // A Persist, or an Append that acts as one, goes to the writer under the ticket that is returned. Tickets rise by one.
  std::uint64_t next_ticket() { return ++given_; }
  std::uint64_t last_ticket() const { return given_; }

  // Calls `leave` now, or when that ticket and all before it are durable; in the order of the calls, of those that wait for
  // the same. False: it is dropped.
  template <class Leave>
  bool send(Send item, std::uint64_t after, Leave&& leave) {
    if (after <= durable_ || PLANTED(sends_do_not_wait)) leave(std::move(item));
    else if (waiting_.size() < kHeldMax) waiting_.emplace_back(after, std::move(item));
    else return false;
    return true;
  }

  template <class Leave>
  void durable_up_to(std::uint64_t ticket, Leave&& leave) {
    CHECK(ticket >= durable_ && ticket <= given_);
    durable_ = ticket;
    const std::uint64_t freed = PLANTED(first_sync_frees_all) ? given_ : durable_;
    const auto still = std::ranges::stable_partition(waiting_, [freed](const auto& one) { return one.first <= freed; });
    for (auto one = waiting_.begin(); one != still.begin(); ++one) leave(std::move(one->second));
    waiting_.erase(waiting_.begin(), still.begin());
  }

  std::size_t size() const { return waiting_.size(); }

 private:
  std::uint64_t given_ = 0;
  std::uint64_t durable_ = 0;
  std::vector<std::pair<std::uint64_t, Send>> waiting_;
};

}  // namespace hanse::node
