// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What GroupCore is told and what it answers. The host (node/group/core_host.hpp, or sim/ in tests) carries effects out
// in the order of the list. One rule is the crash-safety proof: **a Send or an Append that stands after a Persist
// leaves only after that Persist, and every earlier one, is durable**. (A SendVote may ask for less:
// needs_promise_alone.) Persist and Append are one log: a Persist is durable only when every Persist and Append before
// it is. Everything else may go on meanwhile; steps go on too.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "protocol/block.hpp"
#include "protocol/scheduling.hpp"
#include "scheduling/ordering/condition.hpp"
#include "scheduling/ordering/effects.hpp"

namespace hanse::group {

// ---- messages between members that are not votes: trusted to come from `from` (the gateway proved the node key) ----
struct SyncStatus {                 // sent on connect, on each decision and from time to time
  BlockNumber number = 0;           // last appended
  Hash header;
  Epoch epoch = 0;
  View view = 0;                    // entered or asked for: who is in a higher one sends its NewView
  TimeMs clock_ms = 0;              // of the sender; 0: it does not say
  bool silent = false;              // it votes for nothing: halted, its votes lost, or held up by its disk
  BlockNumber first_whole = 0;      // it does not keep the blocks below; 0: it keeps all
  std::uint64_t supported_features = 0;  // as in PeerHead
  BlockNumber recovery_block = 0;        // It votes for empty blocks up to this one (recovery_blocks.hpp).
  bool is_starting = false;              // It has not passed its startup check (startup_check.hpp).
  BlockNumber voted = 0;                 // The highest block that it decided or may have voted for (head_check.hpp).
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.header), field(3, self.epoch), field(4, self.view);
    field(5, self.clock_ms), field(6, self.silent), field(7, self.first_whole), field(8, self.supported_features);
    field(9, self.recovery_block);
    field(10, self.is_starting);
    field(11, self.voted);
  }
};
struct BlockRequest {               // blocks first … first + count − 1
  BlockNumber first = 0;
  std::uint32_t count = 0;
  static void fields(auto& self, auto&& field) { field(1, self.first), field(2, self.count); }
};
struct BlockReply {                 // to the core: bodies are already checked and in the host's body store
  std::vector<CertifiedBlock> blocks;
  std::size_t bytes_kept = 0;       // there, of memory; on no wire
  static void fields(auto& self, auto&& field) { field(1, self.blocks); }
};
struct ProposalRequest {            // a proposal known by its hash alone
  Hash proposal;
  static void fields(auto& self, auto&& field) { field(1, self.proposal); }
};
struct ProposalReply {
  Proposal proposal;
  static void fields(auto& self, auto&& field) { field(1, self.proposal); }
};
struct BodyRequest {                // the host answers from its body store, without the core
  std::vector<Hash> hashes;
  static void fields(auto& self, auto&& field) { field(1, self.hashes); }
};
struct Bodies {                     // gossip of new transactions (`asked` false) or the answer to a BodyRequest
  std::vector<EncodedTransaction> transactions;
  bool asked = false;
  TimeMs submitted_ms = 0;                // as in TxHistory, for the transactions that have no entry in `histories`
  std::vector<TxHistory> histories = {};  // in the order of `transactions`
  static void fields(auto& self, auto&& field) {
    field(1, self.transactions), field(2, self.asked), field(3, self.submitted_ms), field(4, self.histories);
  }
};
// A StandingRequest with this question ("stopping" in ASCII) announces that its sender is shutting down, and the reply
// acknowledges the announcement.
inline constexpr std::uint64_t kShutdownNotice = 0x73746f7070696e67;
struct StandingRequest {  // of a sealer that lost its votes (Replica::question)
  std::uint64_t question = 0;
  static void fields(auto& self, auto&& field) { field(1, self.question); }
};
struct StandingReply {              // who lost its own votes does not answer
  std::uint64_t question = 0;
  Epoch epoch = 0;
  BlockNumber decided = 0;          // appended or not
  View view = 0;                    // entered or asked for
  static void fields(auto& self, auto&& field) {
    field(1, self.question), field(2, self.epoch), field(3, self.decided), field(4, self.view);
  }
};
using PeerMessage = std::variant<SyncStatus, BlockRequest, BlockReply, ProposalRequest, ProposalReply, BodyRequest, Bodies,
                                 StandingRequest, StandingReply>;

// ---- events ----
struct Tick {  // every 10 ms or so; the only source of time
  TimeMs now_ms = 0;
  TimeMs overshoot_ms = 0;    // `now_ms` never goes back, so it stays that far ahead when the wall clock was set back
  bool misses_peers = false;  // A peer with newer blocks might be unable to connect. See startup_check.hpp.
};
struct VoteReceived {                                                 // outer signature verified by the host; own votes
  NodeId from;                                                        // come back this way once they have left
  ordering::Message message;
  Bytes signature;
};
struct PeerReceived { NodeId from; PeerMessage message; };            // never BodyRequest or Bodies: the host's affair
struct PeerChanged { NodeId peer; bool connected = false; };
struct TransactionsAdmitted {                                         // bodies are in the host's body store
  std::vector<TxSummary> transactions;
  std::optional<NodeId> from;                                         // none: from a client of this node
  bool asked = false;                                                 // they answer a BodyRequest
  bool saturated = false;                                             // they come as fast as the host checks
  TimeMs submitted_ms = 0;                                            // as in Bodies
  std::vector<TxHistory> histories = {};
};
struct Verified { std::uint64_t token = 0; bool good = false; };      // answers Verify
struct Executed { ExecutionSummary summary; };                        // answers Execute
struct Appended { BlockNumber number = 0; };                          // the block is durable in the ledger
// The node is shutting down and accepts no more transactions from clients. The host keeps stepping the core until
// GroupStatus::has_handed_over is set, or for kHandoverMsMax at most (handover.hpp).
struct BeginHandover {};
inline constexpr TimeMs kHandoverMsMax = 700;
using Event = std::variant<Tick, VoteReceived, PeerReceived, PeerChanged, TransactionsAdmitted, Verified, Executed,
                           Appended, BeginHandover>;

// ---- records of the consensus log, and the effects that the consensus core asks for ----
using ordering::Condition;
using ordering::Discard;
using ordering::Execute;
using ordering::Halt;
using ordering::Note;
using ordering::Persist;
using ordering::Record;
using ordering::SendVote;
using ordering::SignatureCheck;
using ordering::Verify;
using ordering::VotesLostRecord;

// ---- effects ----
struct SendPeer { std::optional<NodeId> to; PeerMessage message; };   // none: to every connected member
// Sends the bodies of these transactions to all sealers. The other members are those of Bodies.
struct Gossip {
  std::vector<Hash> hashes;
  TimeMs submitted_ms = 0;
  std::vector<TxHistory> histories = {};
};
struct ServeBlocks { NodeId to; BlockNumber first = 0; std::uint32_t count = 0; };   // host reads the ledger, bounded
struct Append {                                                       // decided: ledger rows, state diff, certificate and
  Proposal proposal;                                                  // the erasure of consensus records <= number, one
  Certificate certificate;                                            // atomic batch; `barrier`: also acts as a Persist
  bool barrier = false;                                               // for what stands after it (end of an epoch)
};
struct DropBodies { std::vector<Hash> hashes; };                      // left the pool undecided (expired, refused)
struct Verdict { Hash hash; Code code; };                             // a client's transaction was refused, or left the pool
struct Accepted {
  std::vector<Hash> hashes;
  bool from_client = true;
};  // transactions now in the pool
struct Decided { BlockNumber number = 0; Hash header; std::vector<Hash> hashes; };   // clients may be told
using Effect = std::variant<SendVote, SendPeer, Gossip, ServeBlocks, Persist, Verify, Execute, Discard, Append, DropBodies,
                            Verdict, Accepted, Decided, Halt, Note>;
using Effects = std::vector<Effect>;

// ---- what a core is built from: a restart is nothing else ----
struct DecidedHead {
  BlockNumber number = 0;
  Hash proposal;  // proposal hash (genesis: its header hash)
  Hash header;
  TimeMs time_ms = 0;
  std::optional<Certificate> certificate;   // none for genesis
};
struct RecentBlock {                // of the last blocks, rising: what the pool and the leader rule look back on
  BlockNumber number = 0;
  Epoch epoch = 0;
  View first_view = 0;
  std::vector<Hash> hashes;         // run; only for the last block_limit_span blocks
  std::vector<Hash> nonce_keys;     // native ones of them
};
struct Restored {
  GroupConfig config;               // of the epoch that number + 1 belongs to
  NodeId self;
  DecidedHead head;                 // durable in the ledger
  std::vector<RecentBlock> recent;
  std::vector<Record> records;      // of the consensus log, in order, without what appended blocks erased
  std::uint64_t next_position = 1;  // of the consensus log
  TimeMs begun_ms = 0;              // when the ledger was; 0: unknown
  BlockNumber first_whole = 0;      // as in SyncStatus
  bool may_be_copy = false;         // The database may have been rolled back since the node last ran.
  bool has_recovery_blocks = true;  // False if the ledger cannot have empty blocks.
  BlockNumber genesis_number = 0;
};

}  // namespace hanse::group
