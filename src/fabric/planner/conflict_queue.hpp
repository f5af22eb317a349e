// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Orders the proposals of a channel that would invalidate each other, as a deterministic state machine.
//
// Two proposals conflict if one writes a key that the other reads. A proposal is admitted after its simulation, unless
// it conflicts with an admitted proposal or with an older waiting one. Otherwise it waits for its turn, and the host
// then simulates it again. A proposal waits only for older ones and for claims that expire, so there is no deadlock.
//
// An endorsed proposal keeps its claim for a lease, within which the client must submit it. A client's lease halves
// whenever an expired one has made others wait, and grows again with time and with each submission.
//
// A foreign proposal comes from another gateway for this peer's endorsement. It is admitted or refused, and a refused
// one keeps its place while its gateway retries. Of two that gateways endorse at the same time, the older one wins.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hanse::fabric {

// The keys that a simulation has touched.
struct Footprint {
  std::vector<std::string> reads, writes;
  std::vector<std::pair<std::string, std::string>> ranges;  // It has read all keys in [first, second).
};

struct Contender {
  std::string tx_id;
  std::uint64_t client = 0;
  std::uint64_t ticket = 0;  // When it reached its gateway, in microseconds since 1970.
  std::string gateway;       // Empty unless the proposal is foreign.
};

class ConflictQueue {
 public:
  using Ms = std::int64_t;
  static constexpr Ms kLeaseMsMax = 1'000;
  static constexpr Ms kStepMsMax = 5'000;  // How long others wait for a simulation, for endorsers or for ordering.

  // Returns nothing if the proposal may be endorsed, and otherwise a key on which it conflicts. Replaces what an
  // earlier simulation with this ID has claimed.
  std::optional<std::string> admit(const Contender& contender, Footprint footprint, Ms now_ms);
  // Starts the lease of a proposal that has all its endorsements. If it has lost to a foreign proposal meanwhile,
  // returns the key, and the proposal waits again.
  std::optional<std::string> confirm(const std::string& tx_id, Ms now_ms);
  void cancel(const std::string& tx_id, Ms now_ms);  // Removes a proposal unless its client has received it.
  void on_submitted(const std::string& tx_id, Ms now_ms);
  void on_finished(const std::string& tx_id, Ms now_ms);  // It is in a block, or the orderers have rejected it.
  void expire(Ms now_ms);

  // Returns the proposals that no longer wait. The host must call admit() or cancel() for each.
  std::vector<std::string> take_turns() { return std::exchange(turns_, {}); }
  bool is_empty() const { return entries_.empty(); }

 private:
  // A lapsed proposal claims nothing. It is kept for a while, because its client may still submit it.
  enum class State : std::uint8_t { waiting, endorsing, endorsed, submitted, lapsed };
  struct Entry {
    Contender contender;
    Footprint footprint;
    State state = State::waiting;
    bool is_blocked = false;  // It waits, and has not been given its turn.
    Ms since_ms = 0, deadline_ms = 0;
    std::set<std::string> dependents;  // The proposals to look at again when this one changes.
  };
  // Claims come before waiting proposals. Within each kind, older proposals come first.
  struct Precedes {
    bool operator()(const Entry* left, const Entry* right) const;
  };
  using Entries = std::set<Entry*, Precedes>;
  using KeyUsers = std::map<std::string, Entries>;
  struct Lease {
    Ms length_ms = 0, set_at_ms = 0;
  };

  // Returns the key of a conflict with an entry that precedes `rank`, and makes `entry` a dependent of that entry.
  std::optional<std::string> find_conflict(const Entry& entry, Entry& rank);
  void set_state(Entry& entry, State state, Ms now_ms);
  void set_deadline(Entry& entry, Ms deadline_ms);
  void index(Entry& entry, bool is_added);
  void wake(const std::set<std::string>& dependents, Ms now_ms);
  void remove(Entry& entry, Ms now_ms);
  void adapt_lease(const Entry& entry, bool was_used, Ms now_ms);
  Ms lease_ms(std::uint64_t client, Ms now_ms) const;

  std::unordered_map<std::string, Entry> entries_;  // By transaction ID.
  KeyUsers readers_, writers_;
  Entries range_readers_;
  std::set<std::pair<Ms, std::string>> deadlines_;
  std::map<std::uint64_t, Lease> leases_;  // Of the clients that have less than the full lease.
  std::vector<std::string> turns_;
};

}  // namespace hanse::fabric
