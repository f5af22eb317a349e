// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may connect: pure decisions about a peer's hello. TLS has already checked its certificate. The lists
// and the groups may change while the process runs, so they are handed in.
#pragma once

#include <expected>
#include <set>
#include <string_view>
#include <vector>

#include "access/gateway/gateway.hpp"
#include "access/gateway/hello.hpp"

namespace hanse::gateway {

// A Bye frame carries the number, so only append.
enum class Refusal : std::uint8_t {
  certificate,  // TLS: another CA, expired, not yet valid, none
  broken,       // garbage, or a frame that has no place there
  timeout,
  version,
  chain,
  itself,        // this very process, under one of its addresses
  own_node_key,  // another process with a node key of ours
  denied,
  not_allowed,
  proof,  // the node key did not sign this session
  no_common_group,
  duplicate,      // another session with the same process is kept
  two_processes,  // of one node key, the peer's: the other one was here first
  revoked,        // TLS: its authority took the certificate back
};
inline constexpr std::size_t kRefusalCount = 14;
std::string_view name_of(Refusal refusal);   // as in metrics: "certificate", "no_common_group"
Refusal refusal_of(const Error& of_tls);     // what TLS found wrong with a peer

struct LocalGroup : GroupMembership {
  Bytes message_head;
  std::uint64_t revision = 0;  // of the gateway's groups, with which this one came
};
using LocalGroupPtr = std::shared_ptr<const LocalGroup>;  // shared by the gateway and the sessions that carry it

// The node id that a peer has proved, in one of our groups.
struct ProvedGroup {
  LocalGroupPtr group;
  NodeId node_id;
  bool operator==(const ProvedGroup&) const = default;
};

struct Refused {
  Refusal reason;
  std::string text;
  std::vector<ProvedGroup> proved = {};  // no_common_group: nodes that a group could add
};

// Release 0.4.0 recognises these reasons by their text, so they keep their wording while it is supported.
inline constexpr char kOneKeyInTwoPlaces[] = "one node key runs in two places";
inline constexpr char kAnotherIsKept[] = "another session with this process is kept";
inline constexpr char kLeadsToItself[] = "that address leads to this very process";

// Whom the operator lets in. A process is judged by each node id that it proves.
struct AccessLists {
  std::set<NodeId> allow, deny;   // an empty allow list: everybody

  // Errors: bad_config (an entry is no node id: names it).
  static Result<AccessLists> parse(const std::vector<std::string>& allow, const std::vector<std::string>& deny);
  std::expected<void, Refused> check(const NodeId& node_id) const;
};

class Admission {
 public:
  Admission(std::string chain_id, std::vector<LocalGroupPtr> groups)
      : chain_id_(std::move(chain_id)), groups_(std::move(groups)) {}

  // Every group that is ours too and whose node id is proved and passes the lists. At least one of them is a member
  // now. `known` were proved in this session already.
  std::expected<std::vector<ProvedGroup>, Refused> admit(const SessionView& session, const Hello& hello,
                                                         const AccessLists& lists,
                                                         std::span<const ProvedGroup> known = {}) const;

 private:
  std::expected<void, Refused> check(const SessionView& seen_by_peer, const Hello& hello, const GroupClaim& claim,
                                     const NodeId& own_id) const;

  const std::string chain_id_;
  const std::vector<LocalGroupPtr> groups_;
};

}  // namespace hanse::gateway
