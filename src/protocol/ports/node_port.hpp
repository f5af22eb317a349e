// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node port: what RPC asks of a group, in the same process or from another one. Requests name their reply. A
// service has one `handle(R, ReplyTo<R>)` for each.
//
// A node that is not current fails with not_current where the answer depends on the latest block: for the latest or
// pending state, and instead of saying that a block, transaction or payment does not exist.
//
// A request's place in NodePort and its tags are its form on the wire (docs/internals/wire/site.md), so both only grow.
// An older node skips tags that it does not know: a field that it must not ignore needs a new request, or an entry in
// is_extended (access/port/remote.cpp).
#pragma once

#include <tuple>

#include "protocol/genesis.hpp"
#include "protocol/payment_id.hpp"
#include "protocol/ports/block_requests.hpp"
#include "protocol/ports/state_requests.hpp"
#include "protocol/proof/proof.hpp"
#include "protocol/scheduling.hpp"

namespace hanse::port {

struct GetRetention {  // the oldest block for which this node serves each kind of data
  struct Reply {
    BlockNumber head = 0;
    Hash head_hash;  // as the Web3 port shows it
    BlockNumber oldest_body = 0, oldest_state = 0;
    std::optional<BlockNumber> oldest_proof;                // none: the group has no state trie
    std::optional<BlockNumber> state_blocks, proof_blocks;  // how many are retained, with the head; none: all
    static void fields(auto& self, auto&& field) {
      field(1, self.head), field(2, self.head_hash), field(3, self.oldest_body), field(4, self.oldest_state);
      field(5, self.oldest_proof), field(6, self.state_blocks), field(7, self.proof_blocks);
    }
  };
  static void fields(auto&, auto&&) {}
};
struct GetGroupInfo {
  struct Reply {
    GroupConfig config;
    std::string genesis;
    NodeId self;
    std::string node_name;
    bool is_wasm = false;            // set by the WASM port, not by the node
    BlockNumber genesis_number = 0;  // The blocks before it were imported.
    bool reserved = false;           // Its tag must not be reused: 0.4.0 reads it as `strict_nonces`.
    TimeMs view_timeout_ms = 0;      // This node's. Release 0.4.0 does not report it.
    static void fields(auto& self, auto&& field) {
      field(1, self.config), field(2, self.genesis), field(3, self.self), field(4, self.node_name);
      field(5, self.is_wasm);
      field(6, self.genesis_number);
      field(7, self.reserved);
      field(8, self.view_timeout_ms);
    }
  };
  static void fields(auto&, auto&&) {}
};
struct GetStatus {                                        // consensus, sync and pool as an operator sees them
  struct Reply {
    BlockNumber number = 0; Hash block_hash; Hash state_root; Epoch epoch = 0; View view = 0; NodeIndex leader = 0;
    std::optional<NodeIndex> self; std::size_t pending = 0; bool syncing = false;
    BlockNumber highest_known = 0; bool halted = false; std::string halt_reason;
    std::uint64_t transaction_count = 0, failed_transaction_count = 0;
    std::vector<PeerHead> peers;                          // connected members of the group
    BlockNumber first_whole = 0;                          // as that of a peer
    std::vector<NodeId> non_voting;  // those of this node and its peers that cannot vote at the moment
    bool is_stale = false;           // The node cannot confirm that it has the latest block.
    static void fields(auto& self, auto&& field) {
      field(1, self.number), field(2, self.block_hash), field(3, self.state_root), field(4, self.epoch);
      field(5, self.view), field(6, self.leader), field(7, self.self), field(8, self.pending);
      field(9, self.syncing), field(10, self.highest_known), field(11, self.halted), field(12, self.halt_reason);
      field(13, self.transaction_count), field(14, self.failed_transaction_count), field(15, self.peers);
      field(16, self.first_whole), field(17, self.non_voting);
      field(18, self.is_stale);
    }
  };
  static void fields(auto&, auto&&) {}
};
struct GetPool {  // what waits at this node; too_large where an answer cannot hold it
  struct Reply {
    std::size_t pending_count = 0, queued_count = 0;  // could be sealed now; behind a nonce that is missing
    std::vector<Transaction> pending, queued;         // filled when asked for
    static void fields(auto& self, auto&& field) {
      field(1, self.pending_count), field(2, self.queued_count), field(3, self.pending), field(4, self.queued);
    }
  };
  std::optional<Address> sender;  // none: of everybody
  bool with_transactions = false;
  static void fields(auto& self, auto&& field) { field(1, self.sender), field(2, self.with_transactions); }
};

// What transactions used (docs/operate/metering.md).
struct Usage {
  std::uint64_t transactions = 0, gas = 0, sent_bytes = 0, stored_bytes = 0;
  bool operator==(const Usage&) const = default;
  Usage& operator+=(const Usage& more) {
    transactions += more.transactions;
    gas += more.gas;
    sent_bytes += more.sent_bytes;
    stored_bytes += more.stored_bytes;
    return *this;
  }
  static void fields(auto& self, auto&& field) {
    field(1, self.transactions), field(2, self.gas), field(3, self.sent_bytes), field(4, self.stored_bytes);
  }
};
struct GetUsage {  // one page of a range of blocks; not_found where the range is not decided yet
  struct Reply {
    BlockNumber last = 0;                            // of this page; the next one begins after it
    Usage total;                                     // of all senders, also where one was asked for
    std::vector<std::pair<Address, Usage>> senders;  // by address
    // Of the node that answers, whatever the range: its traffic since the group started there, and its files.
    std::uint64_t peer_bytes_in = 0, peer_bytes_out = 0, store_bytes = 0;
    static void fields(auto& self, auto&& field) {
      field(1, self.last), field(2, self.total), field(3, self.senders), field(4, self.peer_bytes_in);
      field(5, self.peer_bytes_out), field(6, self.store_bytes);
    }
  };
  BlockNumber first = 0, last = 0;
  std::optional<Address> sender;  // none: all
  static void fields(auto& self, auto&& field) { field(1, self.first), field(2, self.last), field(3, self.sender); }
};

// not_supported where the block commits to no tries, or its state is too far back.
struct GetProof {
  using Reply = proof::Proof;
  proof::Claim claim;  // without nodes, values and index
  Hash transaction;    // of a TransactionClaim, whose block is then the one that is meant
  BlockRef at;
  Epoch first_epoch = 0;        // the asker has followed the changes up to this one
  bool is_claim_alone = false;  // without genesis, epochs and block
  static void fields(auto& self, auto&& field) {
    field(1, self.claim), field(2, self.transaction), field(3, self.at), field(4, self.first_epoch);
    field(5, self.is_claim_alone);
  }
};

// A bulk read for `hanse export`. RPC passes the query and the reply (export_port.hpp) on without decoding them.
struct ReadExport {
  using Reply = Bytes;
  Bytes query;
  static void fields(auto& self, auto&& field) { field(1, self.query); }
};

// Errors: not_supported if the group lacks payment IDs.
struct GetPayment {
  struct Reply {
    std::optional<PaymentRecord> record;
    std::string message;  // These two are from the receipt of a payment that reverted, if the node still has it.
    Bytes output;
    static void fields(auto& self, auto&& field) {
      field(1, self.record), field(2, self.message), field(3, self.output);
    }
  };
  Address sender;
  std::string id;
  static void fields(auto& self, auto&& field) { field(1, self.sender), field(2, self.id); }
};

using NodePort =
    std::tuple<SubmitTransaction, WaitReceipt, GetTransaction, GetBlock, GetBlockReceipts, GetHead, CallContract,
               EstimateGas, GetAccount, GetStorage, GetLogs, GetGroupInfo, GetStatus, TraceTransaction, TraceBlock,
               TraceCall, CreateAccessList, WaitBlocks, WaitTransactions, GetPool, Simulate, GetPendingBlock, GetUsage,
               GetProof, GetStorageValues, GetRetention, GetContractPaths, ReadExport, GetPayment>;

}  // namespace hanse::port
