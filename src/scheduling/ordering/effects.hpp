// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The effects that a replica emits. The first group is forwarded to the host (group/events.hpp), and GroupCore handles
// the second.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "protocol/scheduling.hpp"
#include "scheduling/ordering/kinds.hpp"

namespace hanse::ordering {

// ---- carried out by the host ----
struct SendVote {
  std::optional<NodeId> to;  // If unset, the vote goes to every sealer, including this core.
  Message message;
  bool needs_promise_alone = false;  // The log need only be durable up to the last promise (is_promise).
};
// Appends a record to the consensus log. Positions are consecutive.
struct Persist {
  std::uint64_t position = 0;
  Record record;
};
struct SignatureCheck {
  NodeId signer;
  Hash digest;
  Bytes signature;
};
// Verifies signatures. The result is good only if all are valid.
struct Verify {
  std::uint64_t token = 0;
  std::vector<SignatureCheck> checks;
};
// Executes a proposal whose parent has been executed or is in the ledger.
struct Execute {
  Proposal proposal;
};
// Releases the state overlay of a proposal.
struct Discard {
  Hash proposal;
};
// Reports that the replica has stopped voting and needs an operator.
struct Halt {
  std::string reason;
};
// Logs a line, for example about a view change.
struct Note {
  std::string text;
};

// ---- answered by GroupCore ----
// Fetches a proposal's bodies and runs the stateless checks. The reply is on_considered().
struct Consider {
  Proposal proposal;
};
// Abandons an undecided proposal. Its transactions become pending again.
struct Forget {
  Hash proposal;
};
// Fetches a proposal of which only the hash is known. The reply is on_proposal().
struct FetchProposal {
  Hash proposal;
  std::vector<NodeId> from;
};
// Responds to a peer that votes on a block that is already decided here.
struct AnswerDecided {
  NodeId to;
  BlockNumber number = 0;
};
// Emitted once for each block, in order, after its execution has produced the certified header.
struct Decide {
  Proposal proposal;
  Certificate certificate;
  ExecutionSummary summary;
};
// Rejects an invalid block from sync.
struct RefuseCertified {
  BlockNumber number = 0;
};

using Effect = std::variant<SendVote, Persist, Verify, Execute, Discard, Halt, Note, Consider, Forget, FetchProposal,
                            AnswerDecided, Decide, RefuseCertified>;
using Effects = std::vector<Effect>;

}  // namespace hanse::ordering
