// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a developer may do to a chain of his own: make blocks, move its time, write its state, go back, and let the node
// sign. Only `hanse dev` serves this port (node/development/development.hpp); behind a real node's façade there is
// nobody.
#pragma once

#include <tuple>

#include "protocol/ports/node_port.hpp"

namespace hanse::port {

struct ListAccounts {
  using Reply = std::vector<Address>;
};                   // those whose keys the node has
struct SignDigest {  // r ‖ s ‖ parity. refused: it has no such key
  using Reply = Bytes;
  Address signer;
  Hash digest;
};
// A web3 transaction without a signature: its sender, and what clients name. The nonce is the next one if there is
// none.
struct UnsignedTransaction {
  Transaction fields;
  std::optional<std::uint64_t> nonce;
};
struct SignTransaction {
  using Reply = Bytes;
  UnsignedTransaction transaction;
};
struct SubmitUnsigned {
  using Reply = Hash;
  UnsignedTransaction transaction;
};                    // of an impersonated sender too
struct Impersonate {  // on: transactions of `address` are taken without its key; none: of everybody
  using Reply = bool;
  std::optional<Address> address;
  bool on = true;
};

struct ChangeAccount {
  using Reply = bool;
  AccountOverride change;
};  // as if the latest block had done so

struct MineBlocks {           // what waits stands in the first
  using Reply = BlockNumber;  // of the last
  std::uint64_t count = 1;
  std::uint64_t interval_s = 0;              // between them; 0: as soon as may be
  std::optional<std::uint64_t> timestamp_s;  // of the first
};
struct SetMining {  // what is not named stays as it is
  struct Reply {
    bool automatic = true;
    std::uint64_t interval_ms = 0;
  };
  std::optional<bool> automatic;             // a block for each transaction, at once
  std::optional<std::uint64_t> interval_ms;  // a block now and then; 0: none
};
struct SetTime {  // answers by how many seconds the chain's clock is ahead
  using Reply = std::int64_t;
  std::uint64_t advance_s = 0;
  std::optional<std::uint64_t> now_s;
  std::optional<std::uint64_t> next_block_s;  // exactly; the clock goes on from there
  std::optional<std::uint64_t> spacing_s;     // from each block to the next, whatever the clock says; 0: as it says
};
struct SetNextBlock {  // what is not named follows from the chain
  using Reply = bool;
  std::optional<Hash> prevrandao;                         // of the next block alone
  std::optional<std::uint64_t> gas_limit, web3_chain_id;  // from the next block on
};

struct TakeSnapshot {
  using Reply = std::uint64_t;
};
struct RevertTo {  // false: there is no such snapshot. It and the later ones are gone then. None: to the genesis block
  using Reply = bool;
  std::optional<std::uint64_t> snapshot;
};
struct DropTransaction {
  using Reply = bool;
  Hash hash;
};  // false: it does not wait
struct DropTransactions {
  using Reply = bool;
  std::optional<Address> sender;  // none: of everybody
};
struct SetReports {  // whether the developer is told of what runs
  using Reply = bool;
  bool on = true;
};

struct DumpState {  // the accounts, in anvil's form, within gzip
  using Reply = Bytes;
};
struct LoadState {  // the same, or its JSON alone; upon the accounts that are there
  using Reply = bool;
  Bytes saved;
};

using DevelopmentPort = std::tuple<ListAccounts, SignDigest, SignTransaction, SubmitUnsigned, Impersonate,
                                   ChangeAccount, MineBlocks, SetMining, SetTime, SetNextBlock, TakeSnapshot, RevertTo,
                                   DropTransaction, DropTransactions, SetReports, DumpState, LoadState>;

}  // namespace hanse::port
