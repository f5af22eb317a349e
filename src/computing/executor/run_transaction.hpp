// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an execution runs in, and one transaction within it. A failure that depends on the state is a receipt.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "computing/vm/evm.hpp"
#include "protocol/ports/state_requests.hpp"

namespace hanse::executor {

// Journal and EVM over one state, for a block or a call.
struct Workspace {
  vm::BlockInfo block;
  vm::Contracts contracts;
  state::Journal journal;
  vm::Evm evm;

  Workspace(const BlockContext& context, const state::StateReader& parent);
};

Address fee_recipient(const BlockContext& context);

// What a call wants to find instead. Base fee and prices are for looking at: it pays nothing that it does not name.
void put_instead(const GroupConfig& config, const port::BlockOverride& instead, vm::BlockInfo& block);

// Runs within a transaction of the journal that the caller has begun and will end. The receipt lacks its place in the
// block (number, index, sums over the block).
Result<Receipt> run_transaction(Workspace& workspace, const GroupConfig& config, const Transaction& tx);
// The same, told to `tracer`, if there is one.
Result<Receipt> run_told(Workspace& workspace, const GroupConfig& config, const Transaction& tx, vm::Tracer* tracer);
// Returns why the transaction with this result of run_transaction is invalid and must be left out of its block. Such a
// transaction changed no state. Only groups with Feature::execution_v2 skip transactions.
std::optional<Code> skip_reason(const GroupConfig& config, const Receipt& receipt);

// Diff, roots, places of the receipts and header of a block whose transactions all ran; its receipts are there.
void complete_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                    state::StateDiff diff, ExecutedBlock& block);

// Where data met no contract Ethereum takes it, with its coins; FISCO BCOS refuses it, and so is a native client answered.
// Within the journal's transaction, once the message ran: only then is it known which addresses are Ethereum's own contracts.
void refuse_unread(vm::Evm& evm, const GroupConfig& config, const vm::Message& message, vm::Outcome& outcome);

// TransactionStatus or admission code of what became of a call of `to`, as it stands in receipts. Native contracts have
// a status of their own for what they refuse.
std::int32_t status_of(const vm::Evm& evm, const std::optional<Address>& to, const vm::Outcome& outcome);
// Why it failed, for a person; empty on success. A revert with Error(string) gives its text.
std::string message_of(const vm::Outcome& outcome);

}  // namespace hanse::executor
