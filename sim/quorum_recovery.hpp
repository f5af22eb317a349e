// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Simulates the operators of a group that lost more disks than it tolerates (scheduling/ordering/quorum_recovery.hpp).
// Each stops a node and creates its statement; some do so twice or restart too early. Inconsistent statements are
// created again. The nodes then start, and those without disks receive the statements one by one while the group
// resumes as soon as it can.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "base/prng.hpp"
#include "scheduling/ordering/quorum_recovery.hpp"

namespace hanse::sim {

class Host;
class World;

struct OneDiskLostDue {
  std::size_t instance = 0;
};
struct StatementsDue {};
struct StatementDue {
  std::size_t instance = 0;
};
struct RecoveryDue {
  std::size_t instance = 0;
};

class QuorumRecovery {
 public:
  QuorumRecovery(World& world, Prng& prng) : world_(world), prng_(prng) {}

  void begin();
  void on(const StatementDue& due);
  void on(const RecoveryDue& due);

 private:
  void ask_all();
  bool is_named(std::uint32_t node) const;  // as one that makes no statement
  void stop(std::size_t instance);
  void start_soon(std::size_t instance);
  void note(std::size_t instance, Result<ordering::Promise> promise);
  void hand_out();

  World& world_;
  Prng& prng_;
  std::vector<ordering::LostLog> lost_;
  std::map<std::size_t, ordering::Statement> statements_;  // by instance
  std::size_t awaited_ = 0, tries_ = 0;
  std::optional<View> view_;  // that all have agreed upon; none: each finds it
};

}  // namespace hanse::sim
