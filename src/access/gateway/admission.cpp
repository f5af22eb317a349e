// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/gateway/admission.hpp"

#include "base/hex.hpp"

namespace hanse::gateway {
namespace {

Result<std::set<NodeId>> parse_list(const char* name, const std::vector<std::string>& texts) {
  std::set<NodeId> ids;
  for (const std::string& text : texts) {
    const auto id = fixed_from_hex<NodeId::kSize>(text);
    if (!id) return fail(Code::bad_config, "{} list: invalid node ID \"{}\": {}", name, text, id.error().text);
    ids.insert(*id);
  }
  return ids;
}

template <class... Args>
std::unexpected<Refused> refuse_peer(Refusal reason, fmt::format_string<Args...> text, Args&&... args) {
  return std::unexpected(Refused{reason, fmt::format(text, std::forward<Args>(args)...)});
}

}  // namespace

std::string_view name_of(Refusal refusal) {
  static constexpr std::string_view kNames[kRefusalCount] = {
      "certificate", "broken",      "timeout", "version",         "chain",     "itself",        "own_node_key",
      "denied",      "not_allowed", "proof",   "no_common_group", "duplicate", "two_processes", "revoked"};
  return kNames[static_cast<std::size_t>(refusal)];
}

Refusal refusal_of(const Error& of_tls) {
  switch (of_tls.code) {
    case Code::refused:
      return Refusal::revoked;
    case Code::bad_certificate:
      return Refusal::certificate;
    case Code::timeout:
      return Refusal::timeout;
    default:
      return Refusal::broken;
  }
}

Result<AccessLists> AccessLists::parse(const std::vector<std::string>& allow, const std::vector<std::string>& deny) {
  auto allowed = TRY(parse_list("allow", allow));
  auto denied = TRY(parse_list("deny", deny));
  return AccessLists{std::move(allowed), std::move(denied)};
}

std::expected<void, Refused> AccessLists::check(const NodeId& node_id) const {
  if (deny.contains(node_id)) return refuse_peer(Refusal::denied, "node {} is on the deny list", to_hex(node_id));
  if (!allow.empty() && !allow.contains(node_id))
    return refuse_peer(Refusal::not_allowed, "node {} is not on the allow list", to_hex(node_id));
  return {};
}

std::expected<void, Refused> Admission::check(const SessionView& seen_by_peer, const Hello& hello,
                                              const GroupClaim& claim, const NodeId& own_id) const {
  if (claim.node_id == own_id)
    return refuse_peer(Refusal::own_node_key, "the peer uses this node's ID in group {}: {}", claim.group_id,
                       kOneKeyInTwoPlaces);
  const auto proved = verify(claim.suite, claim.node_id, claim_digest(seen_by_peer, hello, claim), claim.proof);
  if (!proved)
    return refuse_peer(Refusal::proof, "node {} failed to prove ownership of its key in group {}: {}",
                       to_hex(claim.node_id), claim.group_id, proved.error().text);
  return {};
}

std::expected<std::vector<ProvedGroup>, Refused> Admission::admit(const SessionView& session, const Hello& hello,
                                                                  const AccessLists& lists,
                                                                  std::span<const ProvedGroup> known) const {
  if (hello.version != kSessionVersion)
    return refuse_peer(Refusal::version, "unsupported session version {}; expected {}", hello.version, kSessionVersion);
  if (hello.chain_id != chain_id_)
    return refuse_peer(Refusal::chain, "the peer belongs to chain \"{}\"; expected \"{}\"", hello.chain_id, chain_id_);
  const SessionView seen_by_peer = session.seen_by_peer();
  std::vector<ProvedGroup> proved;
  bool is_member = false;
  for (const LocalGroupPtr& own : groups_) {
    const GroupMembership& group = *own;
    const auto claim = std::ranges::find(hello.claims, group.group_id, &GroupClaim::group_id);
    if (claim == hello.claims.end() || claim->suite != group.suite) continue;
    if (auto listed = lists.check(claim->node_id); !listed) {
      // A key for a group that the peer has only asked to join must not cost it the others.
      const bool only_asks = listed.error().reason == Refusal::not_allowed && !group.is_member(claim->node_id);
      if (only_asks && hello.claims.size() > 1) continue;
      return std::unexpected(std::move(listed.error()));
    }
    proved.push_back({own, claim->node_id});
    if (std::ranges::count(known, proved.back()) == 0)
      if (auto checked = check(seen_by_peer, hello, *claim, group.node_id); !checked)
        return std::unexpected(std::move(checked.error()));
    is_member |= group.is_member(claim->node_id);
  }
  if (is_member) return proved;
  std::string claimed;
  for (const GroupClaim& claim : hello.claims) claimed += fmt::format(" {}:{}", claim.group_id, to_hex(claim.node_id));
  const std::string text =
      "the peer is not a member of any group on this node; it claims" + (claimed.empty() ? " no groups" : claimed);
  return std::unexpected(Refused{Refusal::no_common_group, text, std::move(proved)});
}

}  // namespace hanse::gateway
