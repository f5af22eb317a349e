// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a proposal against the state of its parent and gives everything that the ledger keeps of it. Equal on every node,
// however many threads it has: serial order defines the result.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "computing/executor/partition.hpp"
#include "protocol/block.hpp"
#include "storage/commitment/trie_diff.hpp"
#include "storage/state/state.hpp"

namespace hanse::vm {
class Tracer;
}

namespace hanse::executor {

// What a block runs in.
struct BlockContext {
  const GroupConfig* config = nullptr;          // of this block's epoch; outlives the call
  ProposalHead head;
  Hash proposal;                                // proposal hash
  Hash parent_header;                           // header hash of number − 1
  std::function<Hash(BlockNumber)>
      block_hash;  // any thread: web3_hash_of one of the last 256 blocks; zero when unknown
  const std::atomic<bool>* discarded = nullptr; // true: nobody waits any more, and the run soon ends in an Error
  bool is_over = false;                         // the state is the one after this block: where clients call
  vm::Tracer* tracer = nullptr;                 // told what the block's transactions do, one after the other
  std::optional<Hash> prevrandao;               // that a developer chose; none: it follows from the parent
  // What the block changes in the parent's tries. None: the header commits to no tries, as a simulated one does not.
  std::function<Result<commitment::TrieDiffPtr>(const state::StateDiff&)> commit;
};

// Calls each(i) for every i < count, in any order and on any threads, and returns when all calls have.
using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>& each)>;

// The threads that a block may run on, and what earlier blocks taught about dividing it. It affects speed only.
struct ParallelExecution {
  std::size_t threads = 1;
  std::size_t few_transactions = 0;  // a block of at most so many runs on one thread
  ForEach for_each;
  Contention contention;
  ConflictFields conflict_fields;
  GasHistory gas_history;
  ForEach for_each_job = {};  // Runs the few jobs that compute a block's roots. If unset, `for_each` does.

  bool pays_off(std::size_t count) const { return threads > 1 && count > few_transactions; }
};

// Why a block ran in serial order and not in parts.
enum class SerialReason : std::uint8_t { one_thread, few, one_party, conflicts, backing_off };

struct ExecutedBlock {
  BlockHeader header;
  Hash header_hash;
  std::vector<std::uint32_t> run;               // places in the proposal of the transactions that ran, in order
  std::vector<Receipt> receipts;                // one for each of `run`
  std::shared_ptr<const state::StateDiff> diff;
  std::optional<GroupConfig> next_config;       // set when this block ends the epoch
  std::size_t parts = 1;                        // that ran beside each other; no part of the result
  commitment::TrieDiffPtr tries;                // of BlockContext::commit
  std::optional<Hash> ethereum_hash;            // with Feature::ethereum_header
  std::optional<SerialReason> serial_reason;    // no part of the result
  std::vector<std::pair<std::uint32_t, Code>> skipped = {};  // places of invalid transactions, with the reason

  const Hash& web3_hash() const { return ethereum_hash ? *ethereum_hash : header_hash; }
};

// `transactions` are those of the payload, in order; null `parallel`: one thread. Stops deterministically at
// block_gas_limit, and before its receipts get too long (the first always runs); state-dependent failures are receipts.
// With Feature::execution_v2, a transaction that cannot start is skipped instead and has no receipt.
// An Error is this node's own trouble (disk), never a verdict on the block.
Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution* parallel = nullptr);

// The same with the threads of other processes, for a block that is heavy enough, however few its transactions are.
struct RemoteExecution;
Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution& parallel,
                                    const RemoteExecution& remote);

// The block that the results of run_parts add up to: they have no conflicts, and together they hold exactly the
// transactions that the block keeps.
struct PartResult;
Result<ExecutedBlock> join_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                                 std::vector<PartResult> results, ParallelExecution* parallel = nullptr);

}  // namespace hanse::executor
