// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/health/health.hpp"

#include <fmt/chrono.h>

#include <algorithm>

#include "base/hex.hpp"
#include "node/group/health/expiry.hpp"
#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::node {
namespace {

constexpr TimeMs kOutrunMsMax = 20'000;

using port::Problem;
using port::ProblemKind;
using port::Severity;

constexpr TimeMs kStalledAfterMs = 10'000;  // a leader that fails costs a second or two
constexpr TimeMs kClockToleranceMs = 5'000;
constexpr TimeMs kChainAheadMsMax = 60'000;
constexpr std::size_t kNamedMax = 8;

// A sealer whose store was replaced waits for blocks that the others must decide without it.
constexpr char kTooManySilent[] =
    "too many sealers are non-voting to recover automatically. Run `hanse doctor` on each of them, and repair any full "
    "disk or failed key device. Only if they report votes_lost, see "
    "docs/operate/runbooks/recovery.md#several-lost-disks";

constexpr char kRestoreWaits[] =
    "restore and start every member of the group. If a sealer will never return, see "
    "docs/operate/runbooks/recovery.md#all-databases-lost";

std::string at(TimeMs ms) { return fmt::format("{:%FT%TZ}", fmt::gmtime(static_cast<std::time_t>(ms / 1000))); }

std::string name_of(const NodeId& node, const NetworkFacts& network) {
  const std::string digits = to_hex(node).substr(0, 16);
  const auto known = network.names.find(node);
  return known == network.names.end() ? digits : fmt::format("{} ({})", known->second, digits);
}

std::string names_of(const std::vector<NodeId>& nodes, const HealthInputs& facts) {
  std::string out;
  for (std::size_t i = 0; i < std::min(nodes.size(), kNamedMax); ++i)
    out += fmt::format("{}{}", i == 0 ? "" : ", ",
                       nodes[i] == facts.self ? "this node" : name_of(nodes[i], facts.network));
  if (nodes.size() > kNamedMax) out += fmt::format(" and {} more", nodes.size() - kNamedMax);
  return out;
}

struct Voters {
  std::int64_t weight = 0, quorum = 0;
  std::size_t count = 0;
  std::vector<NodeId> away, silent;
};

Voters voters_of(const HealthInputs& facts) {
  const ordering::SealerSet sealers(facts.config);
  Voters out{.quorum = static_cast<std::int64_t>(sealers.quorum())};
  const auto& [core, self] = std::tie(facts.core, facts.self);
  const bool writes = !facts.store_error || is_damage(*facts.store_error);
  const bool votes = !ordering::is_silent(core.condition) && writes && !facts.device_error;
  for (const Sealer& sealer : facts.config.sealers) {
    if (sealer.node != self && std::ranges::find(core.peers, sealer.node, &PeerHead::node) == core.peers.end()) {
      out.away.push_back(sealer.node);
    } else if (sealer.node == self ? !votes : std::ranges::find(core.silent, sealer.node) != core.silent.end()) {
      out.silent.push_back(sealer.node);
    } else {
      out.weight += static_cast<std::int64_t>(sealer.weight);
      ++out.count;
    }
  }
  return out;
}

const char* fix_of_quorum(const HealthInputs& facts, const Voters& voters) {
  if (facts.core.restore_awaits) return kRestoreWaits;
  if (!voters.away.empty())
    return "start the disconnected nodes or fix the network; if they are up, run `hanse group list` on them to check "
           "that they run this group";
  return facts.store_error ? "fix this node's disk first" : kTooManySilent;
}

void check_quorum(const HealthInputs& facts, const Voters& voters, std::vector<Problem>& out) {
  const std::size_t others = facts.config.sealers.size() - (facts.core.self ? 1 : 0);
  if (facts.core.peers.empty() && others > 0)
    out.push_back({ProblemKind::no_peers, voters.weight < voters.quorum ? Severity::not_ready : Severity::warning,
                   "no other member is connected",
                   "check [p2p] peers, the network, the certificates and the peers' releases; the log lists rejected "
                   "connections. Run `hanse group list` on the peers to check that they run this group"});
  if (voters.weight >= voters.quorum) return;
  std::string text =
      fmt::format("no quorum: only {} of {} sealers are voting", voters.count, facts.config.sealers.size());
  if (!voters.away.empty()) text += "; not connected: " + names_of(voters.away, facts);
  if (!voters.silent.empty()) text += "; non-voting: " + names_of(voters.silent, facts);
  out.push_back({ProblemKind::no_quorum, Severity::not_ready, std::move(text), fix_of_quorum(facts, voters)});
}

// Returns the peers' oldest block if this node needs an earlier one. More sealers must report it than may be faulty.
std::optional<BlockNumber> first_kept_beyond_reach(const HealthInputs& facts) {
  const ordering::SealerSet sealers(facts.config);
  std::optional<BlockNumber> first;
  ordering::WeightSum others = sealers.total();  // the weight of the sealers that do not say so
  for (const PeerHead& peer : facts.core.peers) {
    if (peer.number <= facts.core.decided) continue;
    if (peer.first_whole <= facts.core.decided + 1) return std::nullopt;
    first = std::min(peer.first_whole, first.value_or(peer.first_whole));
    if (const auto index = sealers.index_of(peer.node)) others -= sealers.weight(*index);
  }
  // All sealers that a new node knows may have been replaced.
  return others < sealers.quorum() || !is_member(facts.config, facts.self) ? first : std::nullopt;
}

void check_membership(const HealthInputs& facts, std::vector<Problem>& out) {
  const group::GroupStatus& core = facts.core;
  if (facts.lacks_state) {
    out.push_back({ProblemKind::behind, Severity::not_ready,
                   "this node lacks the group's imported state, and does not vote until it has fetched a snapshot",
                   "wait, and make sure that a member with the state is running and that this node is a member"});
    return;
  }
  if (const auto first = first_kept_beyond_reach(facts))
    return out.push_back(
        {ProblemKind::behind, Severity::not_ready,
         fmt::format("this node needs block {}, but the oldest block on its connected peers is {}", core.decided + 1,
                     *first),
         "start a member that has all blocks, or run `hanse archive restore` on a peer. Alternatively stop this node, "
         "set [storage] join = snapshot, rename groups/ID/data.initialised to data.lost and restart it. On TiKV, see "
         "docs/operate/tikv.md#download-the-ledger-again"});
  if (!is_member(facts.config, facts.self))
    out.push_back({ProblemKind::not_member, Severity::not_ready,
                   fmt::format("this node is not a member of the group; its latest block is {} ({})", core.appended,
                               at(facts.last_block_ms)),
                   "add the node to the group, or stop it"});
  if (core.startup_target && *core.startup_target > core.decided)
    out.push_back({ProblemKind::behind, Severity::not_ready,
                   fmt::format("this node's database ends at block {}, but a peer has reported block {}", core.decided,
                               *core.startup_target),
                   "wait; the node proposes nothing until it has fetched those blocks. If they do not arrive, see "
                   "docs/operate/backup-and-archive.md#restore-a-node"});
  else if (core.startup_target && facts.network.rejects_peers && misses_peers(facts.config, facts.self, facts.network))
    out.push_back({ProblemKind::behind, Severity::not_ready,
                   "this node's database may be out of date, and a peer that may have newer blocks cannot connect",
                   "the log says why the peer is rejected. Correct the clock, certificates or allow list. If the peer "
                   "is not a member, stop this node and run `hanse recover resume DIR`"});
  else if (core.startup_target)
    out.push_back(
        {ProblemKind::behind, Severity::not_ready, "checking whether any peer has newer blocks", "wait a few seconds"});
  else if (core.syncing)
    out.push_back({ProblemKind::behind, Severity::not_ready,
                   fmt::format("catching up, block {} of {}", core.appended, core.highest_known),
                   "wait; if the gap does not shrink, check the peers"});
  else if (facts.outrun_for_ms >= kOutrunMsMax)
    out.push_back({ProblemKind::behind, Severity::not_ready,
                   fmt::format("this node stays at block {}, although other sealers report later blocks", core.decided),
                   "run `hanse doctor` on those sealers; if they report misconduct, see "
                   "docs/concepts/security-model.md#stale-copies"});
}

void check_key(const HealthInputs& facts, std::vector<Problem>& out) {
  if (!facts.core.misconduct.empty())
    out.push_back({ProblemKind::misconduct, Severity::error, facts.core.misconduct,
                   "Raft does not tolerate Byzantine faults; compare the members' reports and latest blocks, then stop "
                   "the faulty node and remove it from the group"});
  for (const PeerHead& peer : facts.core.peers)
    if ((peer.number > 0 && peer.number == facts.core.decided && peer.header != facts.core.head_header) ||
        std::ranges::count(facts.forked_peers, peer) > 0)
      out.push_back({ProblemKind::misconduct, Severity::error,
                     fmt::format("{} has a different block {}", name_of(peer.node, facts.network), peer.number),
                     "stop sending transactions and compare that block on all members; see "
                     "docs/operate/newest-history.md#the-history-has-forked"});
  for (const auto& [node, where] : facts.network.two_processes) {
    if (node == facts.self)
      out.push_back({ProblemKind::duplicate_key, Severity::error, "another process is using this node's key: " + where,
                     "stop one of the two processes immediately; `hanse doctor` on another member shows both "
                     "addresses. This problem takes up to ten minutes to clear"});
    else
      out.push_back({ProblemKind::duplicate_key, Severity::warning,
                     fmt::format("two processes are using the key of {}: {}", name_of(node, facts.network), where),
                     "tell that node's operator to stop one of them immediately"});
  }
}

// The severity is not `stopped`: the node still follows the chain, and a restart would lose its connections.
void check_device(const HealthInputs& facts, std::vector<Problem>& out) {
  if (facts.device_error)
    out.push_back({ProblemKind::halted, Severity::error,
                   "this node cannot vote or open peer connections: " + facts.device_error->text,
                   "repair the key device; do not restart the node, which resumes automatically "
                   "(docs/operate/hardware-keys.md)"});
  else if (facts.has_key_in_device && facts.config.rotation && is_candidate(facts.config, facts.self))
    out.push_back({ProblemKind::halted, Severity::error,
                   "this node cannot join the rotating committee: its key device cannot compute a VRF",
                   "replace this member's key with one stored in a file (docs/operate/hardware-keys.md)"});
}

void check_certificate(const HealthInputs& facts, std::vector<Problem>& out) {
  for (const NetworkFacts::Certificate& one : facts.network.certificates)
    if (auto found = expiry_problem(one, facts.now_ms))
      out.push_back({ProblemKind::certificate, found->is_over ? Severity::error : Severity::warning,
                     std::move(found->text), std::move(found->fix)});
  if (!facts.network.certificates_refused.empty())
    out.push_back({ProblemKind::certificate, Severity::warning,
                   "cannot load the new certificates: " + facts.network.certificates_refused,
                   "fix the file and send SIGHUP to the node", port::kRejectedFiles});
}

// Peers reject a node whose clock is far off, so without their times it compares with its latest block's timestamp.
void check_clock(const HealthInputs& facts, std::vector<Problem>& out) {
  const auto ahead = facts.core.clock_ahead_ms;
  const TimeMs off = ahead ? std::abs(*ahead) : facts.last_block_ms - facts.now_ms;
  if (const TimeMs lead = facts.last_block_ms - facts.now_ms; off < kClockToleranceMs && lead >= kChainAheadMsMax)
    out.push_back({ProblemKind::clock_off, Severity::error,
                   fmt::format("the chain's time is {} s ahead of the members' clocks; its latest block is dated {}",
                               lead / 1000, at(facts.last_block_ms)),
                   "check all clocks. Block times cannot decrease, so contracts see this time until it has passed; see "
                   "docs/concepts/security-model.md#clocks"});
  if (off < kClockToleranceMs) return;
  const char* const what = !ahead       ? "behind the timestamp of its latest block"
                           : *ahead > 0 ? "ahead of its peers"
                                        : "behind its peers";
  out.push_back({ProblemKind::clock_off, Severity::error, fmt::format("this node's clock is {} s {}", off / 1000, what),
                 "synchronise the clock (chrony, systemd-timesyncd); restart the node if the problem persists"});
}

void check_environment(const HealthInputs& facts, std::vector<Problem>& out) {
  for (const auto& [node, difference] : facts.network.other_genesis)
    out.push_back(
        {ProblemKind::other_genesis, Severity::error,
         fmt::format("ignoring {}, which has a different genesis: {}", name_of(node, facts.network), difference),
         "compare the genesis fingerprints in `hanse group list` across members. On the node with the wrong genesis, "
         "remove the group, delete its directory and its line in config.ini, and rejoin. If it is the node's only "
         "group, stop the node, delete groups/ID/data* and install the correct genesis. Both fixes erase that node's "
         "ledger"});
  for (const std::string& role : facts.network.missing_services)
    out.push_back({ProblemKind::site_link, Severity::error,
                   fmt::format("no {} service is connected to this node", role),
                   "start the service; if it is running, check `hanse site status` and its log"});
  out.insert(out.end(), facts.network.of_site.begin(), facts.network.of_site.end());
  if (facts.room)
    out.push_back({ProblemKind::disk_room, Severity::warning,
                   fmt::format("the disk has {} MiB left, but the largest database compaction needs {} MiB",
                               facts.room->free_bytes >> 20, facts.room->needed_bytes >> 20),
                   "free some disk space; without compaction, reads slow down as the database grows"});
}

std::string fix_of_disk(const Error& error) {
  if (error.cause == Cause::tikv_failure)
    return "bring TiKV back with its data intact, or see docs/operate/runbooks/sites.md#tikv-lost-data";
  if (error.code == Code::corrupt) return "check the disk, and see docs/operate/runbooks/recovery.md#damaged-database";
  return "free some disk space or check the disk for faults; the node resumes automatically";
}

}  // namespace

bool misses_peers(const GroupConfig& config, const NodeId& self, const NetworkFacts& network) {
  if (std::ranges::count(network.missing_services, "gateway") > 0) return true;
  Weight own = 0, total = 0;
  for (const Sealer& sealer : config.sealers) {
    total += sealer.weight;
    if (sealer.node == self) own = sealer.weight;
  }
  return network.rejects_peers && own >= quorum_weight(consensus_of(config), total);
}

bool is_outrun(const GroupConfig& config, const group::GroupStatus& core) {
  const auto ahead_count = std::ranges::count_if(core.peers, [&](const PeerHead& peer) {
    return peer.number > core.decided && std::ranges::count(config.sealers, peer.node, &Sealer::node) > 0;
  });
  return 3 * ahead_count > std::ssize(config.sealers);
}

Health evaluate_health(const HealthInputs& facts) {
  Health out;
  const group::GroupStatus& core = facts.core;
  if (core.condition == group::Condition::halted)
    out.problems.push_back(
        {ProblemKind::halted, Severity::stopped, "halted: " + core.halt_reason,
         "do not let this node vote until it is repaired; see docs/operate/runbooks/consensus.md#halted-group"});
  if (facts.store_error && is_damage(*facts.store_error))
    out.problems.push_back({ProblemKind::disk_failing, Severity::error,
                            "the database is damaged: " + facts.store_error->text, fix_of_disk(*facts.store_error)});
  else if (facts.store_error)
    out.problems.push_back({ProblemKind::disk_failing, Severity::stopped, "halted: " + facts.store_error->text,
                            fix_of_disk(*facts.store_error)});
  else if (facts.store_outage)
    out.problems.push_back({ProblemKind::disk_failing, Severity::not_ready, facts.store_outage->text,
                            fmt::format("bring TiKV back{}; the node then resumes automatically",
                                        facts.store_outage->code == Code::refused
                                            ? " to a writable state by adding a store or freeing disk space"
                                            : "")});
  check_membership(facts, out.problems);
  const Voters voters = voters_of(facts);
  out.voting = voters.count;
  out.margin = voters.weight - voters.quorum;
  // A lagging node or a non-member does not know the current sealers.
  if (!core.syncing && is_member(facts.config, facts.self)) check_quorum(facts, voters, out.problems);
  if (core.waits_ms >= kStalledAfterMs)
    out.problems.push_back(
        {ProblemKind::stalled, Severity::not_ready,
         fmt::format("no new block for {} s despite pending transactions; the latest block is {} ({})",
                     core.waits_ms / 1000, core.decided, at(facts.last_block_ms)),
         "fix this node's other problems; if there are none, check the other members' logs"});
  if (core.restore_awaits)
    out.problems.push_back(
        {ProblemKind::votes_lost, Severity::warning,
         "this node was restored from a backup and will not vote until it has caught up with " +
             (core.restore_awaits->empty() ? "the other members" : names_of(*core.restore_awaits, facts)),
         kRestoreWaits});
  else if (core.condition == group::Condition::votes_lost)
    out.problems.push_back(
        {ProblemKind::votes_lost, Severity::warning,
         "this node is non-voting because it has lost the record of its votes",
         voters.weight < voters.quorum ? fix_of_quorum(facts, voters)
         : consensus_of(facts.config) == ConsensusKind::raft
             ? "wait: voting resumes once this node has caught up and a new leader is elected"
             : "wait: voting resumes after about 16 more blocks. If the group is idle and some sealers run an older "
               "release, send transactions"});
  const auto is_not_ready = [](const Problem& one) { return one.severity >= Severity::not_ready; };
  if (facts.is_stale && std::ranges::none_of(out.problems, is_not_ready))
    out.problems.push_back({ProblemKind::behind, Severity::not_ready,
                            fmt::format("too few sealers have confirmed that block {} is the latest", core.appended),
                            "wait a few seconds, then check this node's connections and the sealers' health"});
  check_device(facts, out.problems);
  check_key(facts, out.problems);
  check_clock(facts, out.problems);
  check_environment(facts, out.problems);
  check_certificate(facts, out.problems);
  std::ranges::stable_sort(out.problems, std::greater(), &Problem::severity);
  out.ready = out.problems.empty() || out.problems.front().severity < Severity::not_ready;
  return out;
}

void HealthLog::update(const std::vector<Problem>& problems, TimeMs now_ms) {
  for (std::size_t kind = 0; kind < seen_.size(); ++kind) {
    const auto found = std::ranges::find(problems, static_cast<ProblemKind>(kind), &Problem::kind);
    Seen& seen = seen_[kind];
    if (found == problems.end()) {
      if (seen.is_logged) log_.info("resolved: {}", port::kProblemNames[kind]);
      seen = {};
      continue;
    }
    if (!seen.since) seen.since = now_ms;
    const TimeMs delay_ms = found->kind == ProblemKind::behind ? kBehindLastsMs : kLastsMs;
    if (seen.is_logged || now_ms - *seen.since < delay_ms) continue;
    seen.is_logged = true;
    const std::string line = fmt::format("{}: {}. Fix: {}", port::kProblemNames[kind], found->text, found->fix);
    if (found->severity == Severity::warning) log_.warn("{}", line);
    else log_.error("{}", line);
  }
}

}  // namespace hanse::node
