// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/consenter_keys.hpp"

namespace hanse::channel {
namespace {

std::vector<NodeId> vote_keys(ConsensusKind kind, std::size_t nodes) {
  std::vector<NodeId> ids;
  ids.reserve(nodes);
  for (NodeNumber node = 0; node < nodes; ++node)
    ids.push_back(*(kind == ConsensusKind::raft ? keys_of(node).tls : keys_of(node).identity).identity().p256_key);
  return ids;
}

}  // namespace

ConsenterKeys::ConsenterKeys(ConsensusKind kind, std::size_t nodes) : KeyRing(vote_keys(kind, nodes)) {}

// Only those that misbehave sign here, so the kind is PBFT.
Bytes ConsenterKeys::sign(NodeNumber node, const Hash& digest) const {
  return fabric::sign_vote(keys_of(node).identity, digest).value();
}

// A header that nobody has a seal for is signed with the seal of another block.
Bytes ConsenterKeys::sign_commit(NodeNumber node, const Hash& digest, const Hash& header) const {
  const auto seal = seals_.find(header);
  return fabric::sign_commit(keys_of(node).identity, node + 1, digest,
                             seal == seals_.end() ? fabric::BlockSeal{.data_hash = header} : seal->second)
      .value();
}

Hash ConsenterKeys::invent_header(const Hash& random) const {
  const fabric::BlockSeal seal{.number = 1, .data_hash = random};
  note(seal);
  return seal.hash();
}

bool ConsenterKeys::verify(const NodeId& signer, const Hash& digest, const Bytes& signature) const {
  const auto node = number(signer);
  return node && signature_cache().verify(fabric::vote_check(signer, *node + 1, digest, signature));
}

}  // namespace hanse::channel
