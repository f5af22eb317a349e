// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The consenters' P-256 keys, for the checkers and Byzantine nodes. A PBFT Commit is signed with its block's seal,
// which any holder of the proposal can compute, so all seals are stored here.
#pragma once

#include "sim/channel/organisations.hpp"

namespace hanse::channel {

class ConsenterKeys final : public sim::KeyRing {
 public:
  ConsenterKeys(ConsensusKind kind, std::size_t nodes);

  void note(const fabric::BlockSeal& seal) const { seals_.try_emplace(seal.hash(), seal); }

  Bytes sign(NodeNumber node, const Hash& digest) const override;
  Bytes sign_commit(NodeNumber node, const Hash& digest, const Hash& header) const override;
  Hash invent_header(const Hash& random) const override;
  bool verify(const NodeId& signer, const Hash& digest, const Bytes& signature) const override;

 private:
  mutable std::map<Hash, fabric::BlockSeal> seals_;  // by their hash
};

}  // namespace hanse::channel
