// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The EVM of one block: transactions and calls over a journal, one after the other.
//
// Runs form a stack: a native contract may call back into the EVM, and that run stands above its caller's, on the same
// journal.
//
// An Evm costs about a microsecond to make and belongs to one thread. An Error is this node's own trouble (a read that
// failed, a fault of the interpreter): the journal is then worthless.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>

#include "protocol/transaction.hpp"
#include "storage/state/journal.hpp"

struct bridge_vm;

namespace hanse::vm {

// Rules of the EVM; numbers of bridge/hanse_bridge.h.
enum class Fork : std::uint8_t { shanghai = 10, cancun = 11, prague = 12, osaka = 13 };

struct BlockInfo {
  Fork fork = Fork::osaka;
  std::uint64_t chain_id = 0;
  std::uint64_t tx_gas_limit_max = 0;   // in place of the cap of EIP-7825
  std::uint64_t gas_limit = 0;
  BlockNumber number = 0;
  std::uint64_t timestamp = 0;  // in the unit that contracts read
  Hash prevrandao;
  Address beneficiary;                  // of what transactions pay above the base fee
  std::uint64_t base_fee = 0;           // of a unit of gas; burnt
  std::uint64_t excess_blob_gas = 0;    // gives the price of a blob (EIP-4844)
  std::function<Hash(BlockNumber)> block_hash;
  const std::atomic<bool>* discarded = nullptr;   // true: the run is an Error from its next look at an account on
  bool brief = false;                   // a run that could go another way with more gas is an Error
  bool codeless_hash_is_zero = false;   // EXTCODEHASH of an account that has no code; else the hash of nothing
  std::optional<std::uint64_t> blob_base_fee;  // replaces the price that follows from excess_blob_gas
  bool has_wasm = false;                       // WebAssembly contracts can be deployed and called
  std::int64_t time_s = 0;                     // The timestamp in seconds, for built-in contracts.
  bool removes_destroyed_code = false;         // SELFDESTRUCT removes the code of a contract of any age.
  bool creates_from_zero = false;              // A contract's first CREATE hashes 0 instead of its nonce, which is 1.
};

struct Callee {
  Address to, from;
  U256 value;
  BytesView input;
  std::uint64_t gas = 0;
  std::uint32_t depth = 0;              // of the called frame; a transaction's first is 0
  bool is_static = false;
  bool is_delegated = false;            // DELEGATECALL or CALLCODE: the code of `to` on the storage of another
};

enum class Answered : std::int32_t { ok = 0, reverted = 1, failed = 2 };
struct Answer {
  Answered status = Answered::ok;
  std::uint64_t gas_used = 0;           // failed: all of the call's gas, whatever stands here
  Bytes output;
  std::string remark;  // ok: for the person who sent the transaction, where it called the contract itself
};

// Whether a frame may run.
struct Permission {
  std::int32_t refusal = 0;    // why not, as Outcome::refusal; 0: it may
  std::uint64_t gas_used = 0;  // of a call's gas, for finding out
  Bytes output;                // what the refused frame reverts with
};

class Evm;
class Tracer;
struct WasmRequest;

// Contracts that are not EVM code. An empty `route` sends every address to the EVM. Delegating to a native contract fails:
// `from` would be the caller of the contract that delegates, which has not called the native one.
enum class Route : std::int32_t { evm = 0, native = 1 };
struct Contracts {
  std::function<Route(const Address&)> route;
  std::function<Answer(const Callee&, Evm&)> run;   // changes of a contract that does not answer ok are undone
  // Asked before a frame runs, be it a call or a creation; one that may not reverts. Empty: all may.
  std::function<Permission(const Callee&, bool creates, Evm&)> permits = {};
  // Told of each contract that comes to be, before its code runs; within its frame, so that a revert undoes what this
  // does.
  std::function<void(const Address& contract, Evm&)> created = {};
  // Whether an EIP-7702 authorization of this account is valid. Empty: any account may delegate.
  std::function<bool(const Address& authority, Evm&)> may_delegate = {};
  // State overrides of a call, which take precedence over `route`: the number of the Ethereum precompile that runs at
  // an address, or 0 for the account's own code.
  std::map<Address, std::uint16_t> overridden = {};
  // Required with BlockInfo::has_wasm; see wasm.hpp.
  std::function<Answer(const WasmRequest&, Evm&)> wasm = {};
};

// A transaction as the EVM sees it.
struct Message {
  std::uint8_t type = 0;                // EIP-2718
  bool keep_nonce = false;              // the sender's nonce is neither checked nor raised
  bool sender_may_have_code = false;
  bool is_question = false;  // nobody signed it, and it will have no effect
  Address from;
  std::optional<Address> to;            // none: creates a contract
  std::optional<Address> created;       // its address, where it is not the CREATE rule's
  std::uint64_t nonce = 0;
  std::uint64_t gas_limit = 0;
  std::size_t code_size_max = 0;        // of contracts that it creates; 0: EIP-170
  U256 gas_price;                       // paid for each unit of gas
  U256 value;
  BytesView input;
  std::span<const AccessListEntry> access_list;
  std::span<const Authorization> authorizations;
  std::span<const Hash> blobs;  // versioned hashes
  U256 blob_fee_max;            // for a unit of blob gas
  bool skips_base_fee = false;  // it runs even if `gas_price` is below the base fee
  // The BFS path that the sender named, if its arguments and results are SCALE-encoded. A creation is entered there.
  std::string_view path = {};
};

enum class Ending : std::int32_t { success = 0, reverted = 1, halted = 2, rejected = 3 };
// Why it halted or was rejected; numbers of bridge/hanse_bridge.h.
enum class Reason : std::int32_t {
  none = 0,
  out_of_gas = 1,
  bad_instruction = 2,
  bad_jump = 3,
  stack_underflow = 4,
  stack_overflow = 5,
  address_in_use = 6,
  precompile_failed = 7,
  no_funds = 8,
  static_violation = 9,
  code_refused = 10,
  call_too_deep = 11,
  other_halt = 12,
  wasm_invalid = 13,
  wasm_unreachable = 14,
  wasm_trap = 15,
  nonce_too_low = 32,
  nonce_too_high = 33,
  cannot_pay = 34,
  intrinsic_gas = 35,
  sender_has_code = 36,
  init_code_too_long = 37,
  gas_limit_too_high = 38,
  other_rejection = 39,
  unread = 64,   // not of the bridge: the data met no contract, where that is a failure
  refused = 65,  // nor this: the first frame was not permitted
};
struct Outcome {
  Ending ending = Ending::success;
  Reason reason = Reason::none;
  std::uint64_t gas_used = 0;
  Bytes output;
  std::optional<Address> created;
  std::string text;              // why, for a person; on success, what a native contract remarked
  std::int32_t refusal = 0;      // with Reason::refused: the number that `permits` gave
  std::uint64_t peak_gas = 0;    // of a transaction: the gas used before refunds
  std::uint8_t last_opcode = 0;  // of a transaction that halted
};

// A native contract that is called back and calls again takes our stack, not only gas.
constexpr std::size_t kRunsMax = 64;

class Evm {
 public:
  // All three outlive the Evm.
  Evm(const BlockInfo& block, state::Journal& journal, const Contracts& contracts);
  ~Evm();
  Evm(const Evm&) = delete;
  Evm& operator=(const Evm&) = delete;

  // The caller begins and ends the transaction in the journal.
  Result<Outcome> transact(const Message& message);
  // A call within the transaction that runs, upon the journal as it stands. Halts when kRunsMax are on the stack.
  Result<Outcome> call(const Callee& callee);

  // Between transactions: what runs from now on is told to `tracer`, which outlives that; null: to nobody.
  void trace(Tracer* tracer);
  Tracer* tracer() const { return tracer_; }

  const BlockInfo& block() const { return block_; }
  Route route_of(const Address& address) const { return contracts_.route ? contracts_.route(address) : Route::evm; }
  state::Journal& journal() { return journal_; }
  // Of the transaction that runs: who signed it, and whether it is one.
  const Address& origin() const { return origin_; }
  bool is_question() const { return is_question_; }
  std::string_view path() const { return path_; }
  Fork fork() const { return block_.fork; }

 private:
  struct Free { void operator()(bridge_vm* vm) const; };
  friend struct HostTable;

  Hash block_hash(BlockNumber number);                  // of one of the last 256
  bridge_vm* push();
  Result<Outcome> settle(bridge_vm* vm, std::int32_t status);

  const BlockInfo& block_;
  state::Journal& journal_;
  const Contracts& contracts_;
  std::vector<std::unique_ptr<bridge_vm, Free>> vms_;   // kept for the next run at the same place
  std::size_t depth_ = 0;                               // runs on the stack
  std::vector<std::optional<Hash>> block_hashes_;       // by number % 256: code may ask a million times
  Bytes native_output_;
  Address origin_;
  std::string_view path_;
  bool is_question_ = false;
  std::int32_t refusal_ = 0;  // of the transaction's first frame
  std::string remark_;        // of the native contract that it called
  Tracer* tracer_ = nullptr;
};

// For a CodeCache: finds the jump destinations.
std::shared_ptr<const void> analyse_code(BytesView code);

}  // namespace hanse::vm
