// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/consenter_links.hpp"

#include <algorithm>

#include "base/hex.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kDialEveryMs = 500, kRejectionEveryMs = 2'000;
constexpr std::size_t kQueuedBytesMax = 64u << 20;  // Further messages are dropped. The core retransmits.

}  // namespace

ConsenterLinks::~ConsenterLinks() {
  for (auto& [id, link] : links_) hang_up(link);
}

void ConsenterLinks::hang_up(Link& link) {
  if (!link.stream) return;
  link.stream->on_message = {};
  link.stream->on_end = {};
  link.stream->finish();
}

void ConsenterLinks::update(const std::vector<ConfigPtr>& configs, const NodeId& self, TimeMs now_ms) {
  if (configs != configs_) {
    configs_ = configs;
    std::map<NodeId, Link> wanted;
    for (const ConfigPtr& config : configs)
      for (const ConsenterEntry& one : config->consenters)
        if (one.vote_key != self) wanted[one.vote_key] = {one, config->id, config->tls_authorities(config->orderers)};
    std::vector<NodeId> gone;
    for (auto& [id, link] : links_) {
      const auto next = wanted.find(id);
      if (next != wanted.end() && next->second.entry == link.entry) link.authorities = next->second.authorities;
      else {
        hang_up(link);
        gone.push_back(id);
      }
    }
    for (const NodeId& id : gone) links_.erase(id);
    links_.merge(wanted);
    for (const NodeId& id : gone) on_peer_(id, false);
  }
  for (auto& [id, link] : links_)
    if (!link.stream && now_ms >= link.due_ms) {
      link.due_ms = now_ms + kDialEveryMs;
      dial(link);
    }
}

void ConsenterLinks::dial(Link& link) {
  const auto client = dialer_.client(link.entry.address, link.authorities);
  if (!client) return report_problem(link, client.error().text);
  link.client = *client;
  link.stream = link.client->open(kStep);
  link.stream->send(link.channel_id);
  link.stream->on_message = [this, &link](const std::string& message) {
    on_response(link, decode<LinkResponse>(message).value_or(LinkResponse()));
  };
  link.stream->on_end = [this, &link](const GrpcStatus& status) {
    link.stream.reset();
    link.was_rejected = status.code == GrpcCode::permission_denied;
    report_problem(link, status.message);
    if (std::exchange(link.is_connected, false)) on_peer_(link.entry.vote_key, false);
  };
}

void ConsenterLinks::on_response(Link& link, const LinkResponse& response) {
  if (link.is_connected) return;
  const bool has_base = response.base_hash.size() == Hash::kSize && response.base_number > 0;
  link.base = has_base ? ChannelBase{response.base_number, Hash::of(as_bytes(response.base_hash))} : ChannelBase();
  if (link.base != base_) {
    report_problem(link,
                   fmt::format("it took over the channel at block {} ({:.8}), and this orderer at block {} ({:.8})",
                               link.base.number, to_hex(link.base.hash), base_.number, to_hex(base_.hash)));
    return;
  }
  link.is_connected = true;
  log_.info("connected to consenter {}", link.entry.address);
  link.problem.clear();
  on_peer_(link.entry.vote_key, true);
}

std::optional<ReportedBase> ConsenterLinks::later_base(const ChannelConfig& config) const {
  const std::size_t count =
      config.consensus == ConsensusKind::raft ? 1 : faulty_weight_max(config.consensus, config.consenters.size()) + 1;
  std::map<ChannelBase, std::vector<std::string>, std::greater<>> reports;
  for (const auto& [id, link] : links_)
    if (link.base.number > base_.number && std::ranges::count(config.consenters, id, &ConsenterEntry::vote_key) > 0)
      reports[link.base].push_back(link.entry.address);
  for (auto& [base, addresses] : reports)
    if (addresses.size() >= count) return ReportedBase{base, std::move(addresses)};
  return std::nullopt;
}

void ConsenterLinks::report_problem(Link& link, const std::string& problem) {
  if (std::exchange(link.problem, problem) != problem)
    log_.warn("cannot reach consenter {}: {}", link.entry.address, problem);
}

void ConsenterLinks::send(const std::optional<NodeId>& to, BytesView message) {
  for (const auto& [id, link] : links_)
    if ((!to || *to == id) && link.is_connected && link.stream->queued_bytes() < kQueuedBytesMax)
      link.stream->send(as_text(message));
}

std::vector<ClientPtr> ConsenterLinks::take_rejecting(TimeMs now_ms) {
  std::vector<ClientPtr> clients;
  for (auto& [id, link] : links_) {
    if (now_ms < link.rejection_due_ms || !std::exchange(link.was_rejected, false)) continue;
    link.rejection_due_ms = now_ms + kRejectionEveryMs;
    clients.push_back(link.client);
  }
  return clients;
}

// The SubjectPublicKeyInfo of P-256 has 91 bytes, and ends with the point.
PublicKey tls_key_of(const net::TlsPeer& peer) {
  constexpr std::string_view kCurve = "\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07";
  const std::string_view der = as_text(peer.public_key);
  const bool is_p256 = der.size() == 91 && der.substr(13, kCurve.size()) == kCurve;
  return is_p256 ? PublicKey::of(as_bytes(der).last(PublicKey::kSize)) : hashed_key_id(der);
}

std::optional<NodeId> ConsenterLinks::consenter_with(const net::TlsPeer& peer) const {
  const PublicKey key = tls_key_of(peer);
  for (const auto& [id, link] : links_)
    if (link.entry.tls_key == key) return id;
  return std::nullopt;
}

void ConsenterLinks::dial_soon(const NodeId& consenter) { links_.at(consenter).due_ms = 0; }

std::size_t ConsenterLinks::connected_count() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(links_, [](const auto& one) { return one.second.is_connected; }));
}

}  // namespace hanse::fabric
