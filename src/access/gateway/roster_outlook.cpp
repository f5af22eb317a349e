// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A gateway's reports about its peers, for operators and clients.
#include "access/gateway/roster.hpp"
#include "net/address.hpp"

namespace hanse::gateway {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::seconds kCandidateFor{10};  // A rejected peer retries every 3 s.
constexpr std::chrono::seconds kRetryWithin{4};
constexpr std::size_t kCandidatesMax = 1'000;
constexpr std::chrono::minutes kTwinFor{10};  // A duplicate of our own key is reported to us only once.

}  // namespace

std::vector<Neighbour> Roster::neighbours() const {
  std::vector<Neighbour> all{{local_.tls()->certificate_hash(), net::to_text({local_.config.listen_host, port()}), {}}};
  for (const LocalGroupPtr& group : local_.groups()) all.front().nodes.emplace_back(group->group_id, group->node_id);
  const std::lock_guard lock(tables_mutex_);
  const auto add = [&](const Hash& certificate, const std::string& address, std::span<const ProvedGroup> nodes) {
    Neighbour& neighbour = all.emplace_back(certificate, address);
    for (const ProvedGroup& proved : nodes) neighbour.nodes.emplace_back(proved.group->group_id, proved.node_id);
  };
  for (const auto& [certificate, session] : processes_) add(certificate, session->address(), session->groups());
  for (const auto& [certificate, candidate] : candidates_)
    if (!processes_.contains(certificate) && Clock::now() - candidate.since < kCandidateFor)
      add(certificate, candidate.address, candidate.proved);
  return all;
}

Outlook Roster::outlook(const std::string& group_id) const {
  Outlook out;
  {
    const std::lock_guard lock(refusals_mutex_);
    out.rejects_peers = rejected_peer_at_ && Clock::now() - *rejected_peer_at_ < kRetryWithin;
  }
  const std::lock_guard lock(tables_mutex_);
  const auto found = groups_.find(group_id);
  if (found == groups_.end()) return out;
  out.names = found->second.names;
  for (const auto& [node, two] : found->second.two_processes)
    if (Clock::now() < two.until) out.two_processes[node] = two.where;
  return out;
}

void Roster::note_twin(const std::string& where) {
  std::vector<ProvedGroup> own;
  for (const LocalGroupPtr& group : local_.groups()) own.push_back({group, group->node_id});
  note_two_processes(own, where, kTwinFor);
}

void Roster::note_two_processes(std::span<const ProvedGroup> nodes, const std::string& where,
                                std::chrono::seconds lasts) {
  const std::lock_guard lock(tables_mutex_);
  for (const ProvedGroup& proved : nodes)
    if (const auto found = groups_.find(proved.group->group_id); found != groups_.end())
      found->second.two_processes[proved.node_id] = {where, Clock::now() + lasts};
}

void Roster::note_candidate(const Session& session, std::vector<ProvedGroup> proved) {
  if (proved.empty()) return;
  const auto now = Clock::now();
  const std::lock_guard lock(tables_mutex_);
  std::erase_if(candidates_, [now](const auto& one) { return now - one.second.since >= kCandidateFor; });
  if (candidates_.size() < kCandidatesMax || candidates_.contains(session.certificate()))
    candidates_[session.certificate()] = {session.address(), std::move(proved), now};
}

GatewayStats Roster::stats() const {
  const net::LinkCounters& counters = *link_config_.counters;
  GatewayStats stats{.sessions = session_count_,
                     .bytes_in = counters.bytes_in,
                     .bytes_out = counters.bytes_out,
                     .frames_in = counters.frames_in,
                     .frames_out = counters.frames_out,
                     .queue_full_drops = counters.queue_full_drops,
                     .not_connected_drops = local_.not_connected_drops,
                     .not_member_drops = local_.not_member_drops};
  std::lock_guard lock(refusals_mutex_);
  for (std::size_t i = 0; i < kRefusalCount; ++i)
    stats.refused[std::string(name_of(static_cast<Refusal>(i)))] = refused_[i];
  return stats;
}

}  // namespace hanse::gateway
