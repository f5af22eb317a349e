// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a replica asks for. Some effects go to the host as they are (group/events.hpp passes them on); the last group
// is answered by GroupCore itself.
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
  std::optional<NodeId> to;  // none: to every sealer, and back to this core
  Message message;
  bool needs_promise_alone = false;  // of the log: the last promise and what stands before it
};
struct Persist {
  std::uint64_t position = 0;
  Record record;
};  // positions rise by one
struct SignatureCheck {
  NodeId signer;
  Hash digest;
  Bytes signature;
};
struct Verify {
  std::uint64_t token = 0;
  std::vector<SignatureCheck> checks;
};  // good when all are
struct Execute {
  Proposal proposal;
};  // its parent was executed or is in the ledger
struct Discard {
  Hash proposal;
};  // its overlay may go
struct Halt {
  std::string reason;
};  // nothing is voted any more; a person is needed
struct Note {
  std::string text;
};  // a line for the log (view changes, sync)

// ---- answered by GroupCore ----
struct Consider {
  Proposal proposal;
};  // get its bodies, check what needs no state; then on_considered()
struct Forget {
  Hash proposal;
};  // undecided and given up: its transactions wait again
struct FetchProposal {
  Hash proposal;
  std::vector<NodeId> from;
};  // known by its hash alone; then on_proposal()
struct AnswerDecided {
  NodeId to;
  BlockNumber number = 0;
};  // somebody votes for what is decided here
struct Decide {  // in order of numbers, once each; executed with the certified header
  Proposal proposal;
  Certificate certificate;
  ExecutionSummary summary;
};
struct RefuseCertified {
  BlockNumber number = 0;
};  // a block from sync was not what it claimed

using Effect = std::variant<SendVote, Persist, Verify, Execute, Discard, Halt, Note, Consider, Forget, FetchProposal,
                            AnswerDecided, Decide, RefuseCertified>;
using Effects = std::vector<Effect>;

}  // namespace hanse::ordering
