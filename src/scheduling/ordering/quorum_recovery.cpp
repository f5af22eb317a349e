// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/quorum_recovery.hpp"

#include <algorithm>
#include <map>

#include "base/display/printable.hpp"
#include "base/hex.hpp"
#include "base/plant.hpp"
#include "protocol/bound_hash.hpp"
#include "scheduling/ordering/pbft/new_view.hpp"
#include "scheduling/ordering/raft/raft.hpp"

namespace hanse::ordering {
namespace {

using pbft::PreparedRecord, pbft::proves, pbft::ViewRecord;

std::string digits(const NodeId& node) { return to_hex(node).substr(0, 16); }
std::string name_of(const Statement& one) { return fmt::format("{} ({})", printable(one.name), digits(one.node)); }
GroupName group_of(const GroupConfig& config) { return {config.suite, config.chain_id, config.group_id}; }

bool is_lost(std::span<const LostLog> lost, const NodeId& node) {
  return std::ranges::find(lost, node, &LostLog::node) != lost.end();
}

// Of each number the record of the highest view, the last one where it was repeated.
std::vector<StatedClaim> claims_in(const Start& start) {
  std::map<BlockNumber, const PreparedRecord*> highest;
  for (const Record& record : start.records) {
    const auto* prepared = std::get_if<PreparedRecord>(&record);
    if (!prepared || prepared->prepared.epoch != start.config.epoch || prepared->prepared.number <= start.head.number)
      continue;
    const auto [at, first] = highest.try_emplace(prepared->prepared.number, prepared);
    if (!first && at->second->prepared.view <= prepared->prepared.view) at->second = prepared;
  }
  std::vector<StatedClaim> claims;
  claims.reserve(highest.size());
  for (const auto& [number, record] : highest) claims.push_back({*record, {}});
  return claims;
}

struct Views {
  View reached = 0;
  std::optional<ViewRecord> last;  // of this epoch
  std::optional<View> promised;    // by an earlier statement, and not entered since
};

Views views_in(const Start& start) {
  Views out;
  for (const Record& record : start.records)
    if (const auto* view = std::get_if<ViewRecord>(&record); view && view->epoch == start.config.epoch)
      out.last = *view;
  if (out.last && out.last->stated_from) {
    out.promised = out.last->view;
    out.reached = *out.last->stated_from;
  }
  for (const Record& record : start.records) {
    const auto [epoch, view] = epoch_and_view(record);
    if (epoch == start.config.epoch && view != out.promised) out.reached = std::max(out.reached, view);
  }
  return out;
}

Result<void> check_may_state(const Start& start, std::span<const LostLog> lost) {
  const bool silent = lost_log_in(start.self, start.records).has_value();
  for (const Record& record : start.records) {
    if (epoch_and_view(record).first > start.config.epoch)
      return fail(
          Code::bad_config,
          "the consensus log has votes from a later epoch than the ledger; list this node as having lost its log");
  }
  const SealerSet sealers(start.config);
  if (!sealers.index_of(start.self))
    return fail(Code::not_found, "this node is not a sealer, so its statement is not needed");
  if (silent || is_lost(lost, start.self))
    return fail(Code::bad_config,
                "this node {}, so it cannot create a statement; give it the other sealers' statements instead. If no "
                "sealer has its votes, see docs/operate/runbooks/recovery.md#all-databases-lost",
                silent ? "has no record of its votes" : "is listed as having lost its log");
  return {};
}

}  // namespace

std::optional<LostLog> lost_log_in(const NodeId& self, std::span<const Record> records) {
  std::optional<LostLog> lost;
  for (const Record& record : records) {
    if (const auto* one = std::get_if<VotesLostRecord>(&record)) lost = {self, one->question};
    else if (!number_of(record)) lost.reset();
  }
  return lost;
}

Hash statement_digest(const Statement& statement) {
  const GroupConfig& config = statement.config;
  return bound_hash_of(config.suite, "hanse.recovery-statement.v1", config.chain_id, config.group_id, statement);
}

Loss loss_of(const GroupConfig& config, std::span<const LostLog> lost) {
  const SealerSet sealers(config);
  WeightSum weight = 0;
  for (const LostLog& one : lost)
    if (const auto index = sealers.index_of(one.node)) weight += sealers.weight(*index);
  if (weight <= sealers.faulty_max()) return Loss::tolerated;
  return weight < sealers.quorum() ? Loss::recoverable : Loss::of_blocks;
}

Result<Promise> promise_of(const Start& start, std::vector<LostLog> lost, std::optional<View> view, View step) {
  std::erase_if(lost, [&](const LostLog& one) { return !is_sealer(start.config, one.node); });  // nobody waits for them
  std::ranges::sort(lost, {}, &LostLog::node);
  TRY(check_may_state(start, lost));
  const Views views = views_in(start);
  // Who lost its log may have asked for the view above the highest that this replica knows.
  const View lowest = std::max(views.reached + 2, views.promised.value_or(0));
  const View chosen = view.value_or(views.promised.value_or((views.reached + 1) / step * step + step));
  if (chosen < lowest)
    return fail(Code::bad_config, "this node cannot resume in view {}; the view must be at least {}", chosen, lowest);
  Promise out;
  out.statement = {.name = {},
                   .node = start.self,
                   .config = start.config,
                   .decided = start.head.number,
                   .header = start.head.header,
                   .certificate = start.head.certificate,
                   .reached = views.reached,
                   .view = chosen,
                   .lost = std::move(lost),
                   .claims = claims_in(start)};
  if (consensus_of(start.config) == ConsensusKind::raft) out.statement.log = raft::Raft(start, {}).log_end();
  else
    out.record = {start.config.epoch, chosen, {}, views.reached, views.last ? views.last->earlier_life : std::nullopt};
  return out;
}

// ------------------------------------------------------------------------------------------------------ all of them

namespace {

// Of this epoch, with a quorum behind it. That of an epoch's first parent is of other sealers, and not looked at.
bool is_proved(const Statement& one, const SealerSet& sealers) {
  const auto& certificate = one.certificate;
  return certificate && certificate->epoch == one.config.epoch && certificate->number == one.decided &&
         certificate->header == one.header && sealers.weight_of(certificate->signatures) >= sealers.quorum();
}

Result<void> check_alone(const Statement& one, const SealerSet& sealers) {
  if (!sealers.index_of(one.node)) return fail(Code::bad_config, "{} is not a sealer of the group", name_of(one));
  if (is_lost(one.lost, one.node))
    return fail(Code::bad_config, "{} lost its own log; omit its statement", name_of(one));
  if (one.view <= one.reached || one.view - one.reached < 2)
    return fail(Code::bad_config, "{} reached view {} and cannot resume in view {}; recreate its statement",
                name_of(one), one.reached, one.view);
  BlockNumber last = one.decided;
  for (const StatedClaim& claim : one.claims) {
    const auto& [proposal, prepared, header] = claim.record;
    const bool good = prepared.number > last && prepared.epoch == one.config.epoch && prepared.view <= one.reached &&
                      payload_hash_of(one.config.suite, proposal.payload) == proposal.head.payload_hash &&
                      proves(group_of(one.config), sealers, {prepared.number, prepared.view, prepared.proposal},
                             {proposal.head, prepared});
    if (!good)
      return fail(Code::bad_config, "{} claims block {} without a valid proof; recreate its statement", name_of(one),
                  prepared.number);
    last = prepared.number;
  }
  return {};
}

Result<void> check_same_group(const Statement& one, const Statement& first) {
  const GroupConfig &here = one.config, &there = first.config;
  if (here.chain_id != there.chain_id || here.group_id != there.group_id)
    return fail(Code::bad_config, "{} belongs to group {} of chain {}, but {} belongs to group {} of chain {}",
                name_of(one), here.group_id, here.chain_id, name_of(first), there.group_id, there.chain_id);
  if (here.epoch != there.epoch)
    return fail(Code::bad_config,
                "{} is at block {} in epoch {}, but {} is at block {} in epoch {}; run these nodes until they are in "
                "sync, then recreate all statements",
                name_of(one), one.decided, here.epoch, name_of(first), first.decided, there.epoch);
  if (!(here == there))
    return fail(Code::bad_config, "{} and {} have different configurations for epoch {}", name_of(one), name_of(first),
                here.epoch);
  return {};
}

// `furthest`: the statement with the highest view.
Result<void> check_agrees(const Statement& one, const Statement& furthest) {
  TRY(check_same_group(one, furthest));
  if (one.lost != furthest.lost)
    return fail(Code::bad_config, "{} and {} disagree on which logs were lost; recreate one of the statements",
                name_of(one), name_of(furthest));
  if (one.view != furthest.view)
    return fail(Code::bad_config,
                "{} resumes in view {}, but {} resumes in view {}; recreate the statement from {} with --view {}",
                name_of(one), one.view, name_of(furthest), furthest.view, name_of(one), furthest.view);
  if (one.decided == furthest.decided && one.header != furthest.header)
    return fail(Code::bad_config, "{} and {} have different blocks at height {}", name_of(one), name_of(furthest),
                one.decided);
  // A block that a lost majority decided alone need not be in the most up-to-date log that is left.
  if (one.log && one.decided != furthest.decided && loss_of(one.config, one.lost) == Loss::of_blocks)
    return fail(Code::bad_config,
                "{} is at block {}, but {} is at block {}; run these nodes until they are in sync, then recreate all "
                "statements",
                name_of(one), one.decided, name_of(furthest), furthest.decided);
  return {};
}

Result<void> check_self(const Statement& one, const LostLog& self) {
  const auto named = std::ranges::find(one.lost, self.node, &LostLog::node);
  if (named == one.lost.end())
    return fail(Code::bad_config, "the statements do not list this node ({}) as having lost its log",
                digits(self.node));
  if (named->question == self.question) return {};
  return fail(Code::bad_config,
              "the statements were created for a different recovery of this node; the other sealers must recreate them "
              "with the identifier that this node reports now");
}

Result<void> check_complete(std::span<const Statement> statements, const SealerSet& sealers) {
  std::string missing;
  for (NodeIndex index = 0; index < sealers.size(); ++index) {
    const NodeId& node = sealers.node(index);
    const auto count = std::ranges::count(statements, node, &Statement::node);
    if (count > 1) return fail(Code::bad_config, "found two statements from {}; use only the later one", digits(node));
    if (count == 0 && !is_lost(statements.front().lost, node)) missing += (missing.empty() ? "" : ", ") + digits(node);
  }
  if (missing.empty()) return {};
  return fail(Code::bad_config,
              "the statement from {} is missing. If a sealer cannot create one, all other statements must list it as "
              "having lost its log",
              missing);
}

// The highest number that is proved to be decided. Without a proof only an epoch's first parent is, which all know.
BlockNumber decided_by(std::span<const Statement> statements, const SealerSet& sealers) {
  BlockNumber decided = std::ranges::min(statements, {}, &Statement::decided).decided;
  for (const Statement& one : statements)
    if (is_proved(one, sealers)) decided = std::max(decided, one.decided);
  return decided;
}

}  // namespace

std::vector<SignatureCheck> signatures_of(const Statement& statement) {
  const SealerSet sealers(statement.config);
  const GroupName group = group_of(statement.config);
  std::vector<SignatureCheck> checks;
  const auto add = [&](std::vector<SignatureCheck> more) { std::ranges::move(more, std::back_inserter(checks)); };
  if (is_proved(statement, sealers)) add(signatures_of(group, sealers, *statement.certificate));
  for (const StatedClaim& claim : statement.claims)
    if (sealers.weight_of(claim.record.prepared.signatures) > 0)
      add(signatures_of(group, sealers, claim.record.prepared));
  return checks;
}

Result<Recovery> recovery_of(std::span<const Statement> statements, const LostLog& self) {
  if (statements.empty()) return fail(Code::bad_config, "no statements were given");
  const Statement& furthest = *std::ranges::max_element(statements, {}, &Statement::view);
  if (std::ranges::all_of(furthest.config.sealers, [](const Sealer& one) { return one.weight == 0; }))
    return fail(Code::bad_config, "{} reports a group with no sealers", name_of(furthest));
  const SealerSet sealers(furthest.config);
  for (const Statement& one : statements) {
    TRY(check_agrees(one, furthest));
    TRY(check_alone(one, sealers));
  }
  TRY(check_self(furthest, self));
  TRY(check_complete(statements, sealers));

  const BlockNumber decided = decided_by(statements, sealers);
  std::map<BlockNumber, const StatedClaim*> highest;
  for (const Statement& one : statements) {
    if (PLANTED(claims_left_out) && &one != &statements.front()) break;
    for (const StatedClaim& claim : one.claims) {
      if (claim.record.prepared.number <= decided) continue;
      const auto [at, first] = highest.try_emplace(claim.record.prepared.number, &claim);
      if (!first && at->second->record.prepared.view < claim.record.prepared.view) at->second = &claim;
    }
  }
  Recovery out{{furthest.config.epoch, decided, highest.empty() ? decided : highest.rbegin()->first, furthest.view},
               {}};
  const auto by_log = [](const Statement& one) { return std::tie(one.log, one.node); };
  if (furthest.log) out.point.successor = sealers.index_of(std::ranges::max_element(statements, {}, by_log)->node);
  for (const auto& [number, claim] : highest) {
    out.claims.push_back(*claim);
    out.claims.back().record.header = {};  // `self` has voted for no result
  }
  return out;
}

}  // namespace hanse::ordering
