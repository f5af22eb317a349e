// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/quorum_recovery.hpp"

#include <algorithm>

#include "scheduling/group/restored_parts.hpp"
#include "sim/model_host.hpp"
#include "sim/world.hpp"

namespace hanse::sim {

namespace {

constexpr View kStep = 4;  // the checkers know how many views can have failed
constexpr TimeUs kLookAgain = 4'000'000;

std::optional<ordering::LostLog> lost_log(const World& world, const Host& host) {
  std::optional<ordering::LostLog> lost;
  for (const LogEntry& entry : host.disk().log()) {
    if (const auto* record = std::get_if<group::VotesLostRecord>(&entry.record))
      lost = {world.keys().id(host.node()), record->question};
    if (std::holds_alternative<pbft::ViewRecord>(entry.record)) lost.reset();
  }
  return lost;
}

bool is_first_of_its_key(const World& world, const Host& host) {
  return host.instance() == 0 || world.hosts()[host.instance() - 1]->node() != host.node();
}

void put_transactions(const Host& host, ordering::Statement& statement) {
  for (ordering::StatedClaim& claim : statement.claims)
    for (const LogEntry& entry : host.disk().log())
      if (const auto* prepared = std::get_if<pbft::PreparedRecord>(&entry.record);
          prepared && prepared->prepared == claim.record.prepared && claim.transactions.empty())
        for (const ModelTransaction& tx : entry.bodies) claim.transactions.push_back(encode(tx));
}

}  // namespace

void QuorumRecovery::begin() {
  lost_.clear();
  view_.reset();
  for (const auto& host : world_.hosts())
    if (const auto lost = lost_log(world_, *host); lost && is_first_of_its_key(world_, *host)) lost_.push_back(*lost);
  const auto is_honest = [&](const auto& host) { return host->honest() && lost_log(world_, *host); };
  if (std::ranges::none_of(world_.hosts(), is_honest)) return;
  if (tries_++ > 0)  // by then people see whose blocks nobody gets
    for (NodeNumber node = 0; node < world_.keys().size(); ++node)
      if (world_.plan().nodes[node].byzantine && !is_named(node)) lost_.push_back({world_.keys().id(node), 0});
  ask_all();
}

bool QuorumRecovery::is_named(NodeNumber node) const {
  return std::ranges::find(lost_, world_.keys().id(node), &ordering::LostLog::node) != lost_.end();
}

void QuorumRecovery::ask_all() {
  statements_.clear();
  awaited_ = 0;
  for (const auto& host : world_.hosts()) {
    if (is_named(host->node()) || !is_first_of_its_key(world_, *host)) continue;
    ++awaited_;
    world_.fault_after(static_cast<TimeUs>(prng_.between(1, 200'000)), StatementDue{host->instance()});
  }
}

void QuorumRecovery::stop(std::size_t instance) {
  if (world_.hosts()[instance]->up()) world_.crash(instance);
}

void QuorumRecovery::start_soon(std::size_t instance) {
  world_.fault_after(static_cast<TimeUs>(prng_.between(1, 100'000)), RestartDue{instance});
}

void QuorumRecovery::on(const StatementDue& due) {
  if (world_.stopped()) return;
  stop(due.instance);
  ModelHost& host = model_host(*world_.hosts()[due.instance]);
  const auto start = group::replica_start(host.restored());
  auto promise = ordering::promise_of(start, lost_, view_, kStep);
  if (!promise && view_) promise = ordering::promise_of(start, lost_, {}, kStep);  // it has got further than that
  if (promise) {
    host.stopped_disk().write(*promise->record);
    if (host.honest()) world_.checkers().on_stated(host, promise->record->epoch, promise->record->view);
    if (world_.tracing()) world_.trace(fmt::format("n{} states: view {}", host.node(), promise->record->view));
  }
  if (promise && prng_.chance(1, 6))  // the file is lost, or its machine stops before it is written
    return world_.fault_after(static_cast<TimeUs>(prng_.between(1, 100'000)), due);
  if (!view_ && prng_.chance(1, 4)) start_soon(due.instance);  // though the others are not ready yet
  note(due.instance, std::move(promise));
}

void QuorumRecovery::note(std::size_t instance, Result<ordering::Promise> promise) {
  const Host& host = *world_.hosts()[instance];
  if (promise) {
    put_transactions(host, promise->statement);
    if (!host.honest() && world_.plan().nodes[host.node()].has(Trait::hides_claims)) promise->statement.claims.clear();
    statements_[instance] = std::move(promise->statement);
  }
  if (--awaited_ == 0) hand_out();
}

void QuorumRecovery::hand_out() {
  std::vector<ordering::Statement> all;
  all.reserve(statements_.size());
  for (const auto& [instance, statement] : statements_) all.push_back(statement);
  const bool somebody_waits = !all.empty() && !all.front().lost.empty();  // a sealer, that is
  const auto recovery = ordering::recovery_of(all, somebody_waits ? all.front().lost.front() : ordering::LostLog());
  if (!recovery && world_.tracing()) world_.trace("the statements do not fit: " + recovery.error().text);
  const auto [lowest, highest] = std::ranges::minmax_element(all, {}, &ordering::Statement::view);
  if (!recovery && !all.empty() && lowest->view != highest->view) {
    view_ = highest->view;
    return ask_all();
  }
  for (const auto& host : world_.hosts())
    if (!lost_log(world_, *host)) start_soon(host->instance());
  // Where they are at different blocks, they get level. And an epoch may make sealers of those that nobody waited for.
  world_.fault_after(recovery ? kLookAgain : static_cast<TimeUs>(prng_.between(1'500'000, 3'000'000)), StatementsDue{});
  if (!recovery) return;
  for (const auto& host : world_.hosts())
    if (lost_log(world_, *host))
      world_.fault_after(static_cast<TimeUs>(prng_.between(1, 600'000)), RecoveryDue{host->instance()});
}

void QuorumRecovery::on(const RecoveryDue& due) {
  if (world_.stopped()) return;
  stop(due.instance);
  start_soon(due.instance);
  ModelHost& host = model_host(*world_.hosts()[due.instance]);
  const auto lost = lost_log(world_, host);
  if (!lost) return;  // it votes again: the others were a quorum without it
  std::vector<ordering::Statement> all;
  std::set<NodeNumber> by;
  for (const auto& [instance, statement] : statements_) {
    all.push_back(statement);
    by.insert(world_.hosts()[instance]->node());
  }
  if (std::ranges::find(all.front().lost, *lost) == all.front().lost.end()) return;  // no sealer
  auto recovery = ordering::recovery_of(all, *lost);
  if (!recovery) return world_.checkers().violate("recovery", "n{}: {}", host.node(), recovery.error().text);
  for (ordering::StatedClaim& claim : recovery->claims) {
    std::vector<ModelTransaction> bodies;
    bodies.reserve(claim.transactions.size());
    for (const EncodedTransaction& tx : claim.transactions) bodies.push_back(*decode(tx));
    if (claim.record.prepared.number > host.disk().head())
      host.stopped_disk().write(std::move(claim.record), std::move(bodies));
  }
  host.stopped_disk().write(group::VotesLostRecord{lost->question, recovery->point});
  world_.checkers().on_recovers(host.node(), by, recovery->point.epoch);
  if (world_.tracing())
    world_.trace(fmt::format("n{} gets the statements: from n{}, view {}", host.node(), recovery->point.decided,
                             recovery->point.view));
}

}  // namespace hanse::sim
