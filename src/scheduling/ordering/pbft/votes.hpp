// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Prepares for one undecided number. Of each sealer, the first one of its highest view is kept.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "scheduling/ordering/pbft/messages.hpp"
#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::ordering::pbft {

class PrepareVotes {
 public:
  void add(NodeIndex from, const Prepare& vote, const Bytes& signature);
  // Returns the certificate of (view, proposal) once it has a quorum.
  std::optional<PreparedCertificate> quorum(const SealerSet& sealers, View view, const Hash& proposal) const;
  // Returns the proposal that a quorum prepared in `view`, even if its content is unknown here.
  std::optional<Hash> quorum_proposal(const SealerSet& sealers, View view) const;
  std::vector<NodeIndex> voters(View view, const Hash& proposal) const;
  std::size_t size() const { return votes_.size(); }

 private:
  struct Vote {
    Prepare vote;
    Bytes signature;
  };
  std::map<NodeIndex, Vote> votes_;
};

}  // namespace hanse::ordering::pbft
