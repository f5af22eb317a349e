// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests of the node port (node_port.hpp) that read the state or run calls on it.
#pragma once

#include "codec/tars.hpp"
#include "protocol/ports/block_requests.hpp"
#include "protocol/ports/trace_options.hpp"

namespace hanse::port {

// What a call finds instead of the state (geth's "state override set").
struct AccountOverride {
  Address address;
  std::optional<U256> balance;
  std::optional<std::uint64_t> nonce;
  std::optional<Bytes> code;
  bool whole_storage = false;  // slots that are not named are zero
  std::vector<std::pair<Hash, Hash>> slots;
  std::optional<Address> move_precompile_to;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.balance), field(3, self.nonce), field(4, self.code);
    field(5, self.whole_storage), field(6, self.slots), field(7, self.move_precompile_to);
  }
};

struct BlockOverride {  // and instead of the block that it runs in
  std::optional<BlockNumber> number;
  std::optional<std::uint64_t> timestamp_s, gas_limit, base_fee;
  std::optional<Address> beneficiary;
  std::optional<Hash> prevrandao;
  std::optional<std::uint64_t> blob_base_fee;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.timestamp_s), field(3, self.gas_limit), field(4, self.base_fee);
    field(5, self.beneficiary), field(6, self.prevrandao), field(7, self.blob_base_fee);
  }
};

// A contract function that a confined client may execute.
struct AllowedFunction {
  Address contract;
  Bytes selector;  // Four bytes, or empty for every function of the contract.
  bool operator==(const AllowedFunction&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.contract);
    field(2, self.selector);
  }
};

// State is asked for after block `at`: not_found for one that is not decided, not_supported where it is no longer kept.
// With `pending`, the state is the latest one after the executable transactions of the pool have run on it.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the members are in the order of their tags.
struct CallContract {
  struct Reply {
    std::int32_t status = 0;
    Bytes output;
    std::uint64_t gas_used = 0;
    std::string message;
    BlockNumber block = 0;
    static void fields(auto& self, auto&& field) {
      field(1, self.status), field(2, self.output), field(3, self.gas_used), field(4, self.message);
      field(5, self.block);
    }
  };
  Address from;
  std::optional<Address> to;
  U256 value;
  Bytes input;
  std::uint64_t gas_limit = 0;
  U256 gas_price;
  std::vector<AccessListEntry> access_list;
  BlockRef at;
  bool in_next_block = false;  // as a transaction that is sent now would run, not as in block `at`
  std::vector<AccountOverride> overrides;
  BlockOverride block;
  std::optional<std::uint64_t> chain_id;  // refused where it is not the group's
  bool is_native = false;                 // it fails where a native transaction would
  std::optional<U256> tip;                // EIP-1559: `gas_price` is then the fee cap
  std::vector<Authorization> authorizations;
  bool as_transaction = false;  // the sender's status and permissions are checked
  bool pending = false;
  std::string path;  // the recipient as a BFS path; input and output are then SCALE-encoded
  // If set, the call fails with Code::refused unless each of its frames runs one of `allowed_functions`.
  bool is_confined = false;
  std::vector<AllowedFunction> allowed_functions;
  static void fields(auto& self, auto&& field) {
    field(1, self.from), field(2, self.to), field(3, self.value), field(4, self.input), field(5, self.gas_limit);
    field(6, self.gas_price), field(7, self.access_list), field(8, self.at), field(9, self.in_next_block);
    field(10, self.overrides), field(11, self.block), field(12, self.chain_id), field(13, self.is_native);
    field(14, self.tip), field(15, self.authorizations), field(16, self.as_transaction), field(17, self.pending);
    field(18, self.path);
    field(19, self.is_confined);
    field(20, self.allowed_functions);
  }
};

struct EstimateGas {
  using Reply = std::uint64_t;
  CallContract call;
  static void fields(auto& self, auto&& field) { field(1, self.call); }
};

struct GetAccount {
  struct Reply {
    U256 balance;
    std::uint64_t nonce = 0;
    std::uint64_t pending_nonce = 0;
    Bytes code;
    std::string abi;
    std::string path;  // the canonical BFS path at which the contract was deployed, if any
    static void fields(auto& self, auto&& field) {
      field(1, self.balance), field(2, self.nonce), field(3, self.pending_nonce), field(4, self.code);
      field(5, self.abi), field(6, self.path);
    }
  };
  Address address;
  BlockRef at;
  bool pending = false;
  std::string path;  // if set, the account at this BFS path instead of `address`
  // Set it unless Reply::pending_nonce is needed, which may take longer and fails if the node is overloaded.
  bool skips_pool = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.at), field(3, self.pending), field(4, self.path);
    field(5, self.skips_pool);
  }
};

struct GetContractPaths {
  // For each address, the canonical path at which the contract was deployed, or an empty string.
  using Reply = std::vector<std::string>;
  std::vector<Address> addresses;
  static void fields(auto& self, auto&& field) { field(1, self.addresses); }
};

struct GetStorage {
  using Reply = Hash;
  Address address;
  Hash slot;
  BlockRef at;
  bool pending = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.slot), field(3, self.at), field(4, self.pending);
  }
};

struct GetStorageValues {           // reads all slots from the same state
  using Reply = std::vector<Hash>;  // in the order of the request
  std::vector<AccessListEntry> accounts;
  BlockRef at;
  bool pending = false;
  static void fields(auto& self, auto&& field) { field(1, self.accounts), field(2, self.at), field(3, self.pending); }
};

// Of what ran, as JSON text: its form is the tracer's. execution_failed and too_large name the limit that was met.
struct TraceTransaction {
  using Reply = std::string;
  Hash hash;
  TraceOptions options;
  static void fields(auto& self, auto&& field) { field(1, self.hash), field(2, self.options); }
};

struct TraceBlock {
  using Reply = std::string;
  BlockRef block;
  TraceOptions options;
  static void fields(auto& self, auto&& field) { field(1, self.block), field(2, self.options); }
};

struct TraceCall {
  using Reply = std::string;
  CallContract call;
  TraceOptions options;
  std::optional<std::uint64_t>
      transaction_index;  // upon what those before it did in block `call.at`; none: after all of them
  static void fields(auto& self, auto&& field) {
    field(1, self.call), field(2, self.options), field(3, self.transaction_index);
  }
};

struct CreateAccessList {  // what the call touches
  struct Reply {
    std::vector<AccessListEntry> list;
    std::uint64_t gas_used = 0;
    std::string error;
    static void fields(auto& self, auto&& field) { field(1, self.list), field(2, self.gas_used), field(3, self.error); }
  };
  CallContract call;
  static void fields(auto& self, auto&& field) { field(1, self.call); }
};

// Blocks of calls upon the state after `at`, each upon what those before it did (eth_simulateV1 of execution-apis).
struct Simulate {
  struct Call {
    CallContract call;                   // without its own block, state and overrides
    std::optional<std::uint64_t> nonce;  // none: the sender's next
    U256 tip;
    bool has_gas_limit = false;  // the limit applies even if it is 0
    static void fields(auto& self, auto&& field) {
      field(1, self.call), field(2, self.nonce), field(3, self.tip), field(4, self.has_gas_limit);
    }
  };
  struct Block {
    BlockOverride block;
    std::vector<AccountOverride> overrides;
    std::vector<Call> calls;
    // Empty lists are written: the decoder grants memory by the bytes that it reads.
    static void fields(auto& self, auto&& field) {
      field(1, self.block), field(2, tars::required(self.overrides)), field(3, tars::required(self.calls));
    }
  };
  struct Simulated {
    BlockView block;                      // with transactions, which nobody signed
    BlockOverride instead;                // of what the header says
    std::vector<Receipt> receipts;        // of each call
    std::vector<std::uint64_t> peak_gas;  // of each call, before refunds
    static void fields(auto& self, auto&& field) {
      field(1, self.block), field(2, self.instead), field(3, self.receipts), field(4, self.peak_gas);
    }
  };
  struct Reply {
    std::vector<Simulated> blocks;
    std::int32_t refused = 0;  // the code of execution-apis for a call that cannot be sent, and why
    std::string why;
    static void fields(auto& self, auto&& field) { field(1, self.blocks), field(2, self.refused), field(3, self.why); }
  };
  std::vector<Block> blocks;
  BlockRef at;
  bool validates = false;       // as transactions: nonces, prices and balances must be right
  bool with_transfers = false;  // value that moves is shown as a log of 0xeeee…
  bool pending = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.blocks), field(2, self.at), field(3, self.validates), field(4, self.with_transfers);
    field(5, self.pending);
  }
};

}  // namespace hanse::port
