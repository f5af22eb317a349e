// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The handlers of the web3 façade by theme; what each is called and takes stands in methods.cpp.
#pragma once

#include <span>

#include "access/rpc/method_table.hpp"
#include "access/rpc/web3/group.hpp"

namespace hanse::rpc::web3 {

std::span<const Method<Group>> methods();
std::span<const Method<Group>> development_methods();  // beside them, where group.development is served

// deal_tokens.cpp: of a development node
void deal_tokens(const Group& group, Params& params, Reply reply);   // (OWNER, TOKEN, BALANCE)
void allow_tokens(const Group& group, Params& params, Reply reply);  // (OWNER, SPENDER, TOKEN, ALLOWANCE)

// chain.cpp
void client_version(const Group& group, Params& params, Reply reply);
void sha3(const Group& group, Params& params, Reply reply);
void net_version(const Group& group, Params& params, Reply reply);
void net_listening(const Group& group, Params& params, Reply reply);
void net_peer_count(const Group& group, Params& params, Reply reply);
void protocol_version(const Group& group, Params& params, Reply reply);
void chain_id(const Group& group, Params& params, Reply reply);
void genesis_chain_id(const Group& group, Params& params, Reply reply);
void syncing(const Group& group, Params& params, Reply reply);
void accounts(const Group& group, Params& params, Reply reply);
void no(const Group& group, Params& params, Reply reply);          // false
void zero(const Group& group, Params& params, Reply reply);        // 0x0
void one(const Group& group, Params& params, Reply reply);         // 0x1
void no_address(const Group& group, Params& params, Reply reply);  // the zero address
void empty_list(const Group& group, Params& params, Reply reply);
void block_number(const Group& group, Params& params, Reply reply);
void fork_config(const Group& group, Params& params, Reply reply);
void capabilities(const Group& group, Params& params, Reply reply);

// fees.cpp
void gas_price(const Group& group, Params& params, Reply reply);
void fee_history(const Group& group, Params& params, Reply reply);

// state.cpp
void get_balance(const Group& group, Params& params, Reply reply);
void get_transaction_count(const Group& group, Params& params, Reply reply);
void get_code(const Group& group, Params& params, Reply reply);
void get_storage_at(const Group& group, Params& params, Reply reply);
void get_storage_values(const Group& group, Params& params, Reply reply);

// proofs.cpp
void get_payment(const Group& group, Params& params, Reply reply);
void get_proof(const Group& group, Params& params, Reply reply);
void get_whole_proof(const Group& group, Params& params, Reply reply);
// The result of eth_getProof. `slots` pairs each slot of the claim with its value; `keys` are the slots as sent.
std::string account_proof_json(const proof::AccountClaim& claim, const proof::Account& account,
                               const std::vector<std::pair<Hash, Hash>>& slots, const std::vector<std::string>& keys);

// export.cpp
void read_export(const Group& group, Params& params, Reply reply);

// calls.cpp
void call(const Group& group, Params& params, Reply reply);
void estimate_gas(const Group& group, Params& params, Reply reply);
port::CallContract call_at(Params& params, std::size_t block_place = 1);  // (CALL, BLOCK)
port::CallContract call_with_overrides(Params& params);  // (CALL, BLOCK, state overrides, block overrides)
// Makes the call run as a transaction would: with permission checks, and after the latest block instead of in it.
void run_where_sent(port::CallContract& call);
port::CallContract call_to_estimate(port::CallContract call);
// Goes on with the gas that the call needs; one that fails is answered as eth_estimateGas answers it.
using GasUser = std::move_only_function<void(std::uint64_t gas, Reply reply)>;
void with_gas_of(const Group& group, port::CallContract call, Reply reply, GasUser use);

// fill_transaction.cpp
void fill_transaction(const Group& group, Params& params, Reply reply);
// Continues with the transaction, in which the type, chain id, fees and gas limit are filled in.
using TransactionUser = std::move_only_function<void(port::UnsignedTransaction transaction, Reply reply)>;
void with_defaults(const Group& group, TransactionParam param, Reply reply, TransactionUser use);

// replay.cpp
void replay_call(const Group& group, Params& params, Reply reply);
void replay_raw_transaction(const Group& group, Params& params, Reply reply);
void replay_transaction(const Group& group, Params& params, Reply reply);
void replay_block(const Group& group, Params& params, Reply reply);

// trace_filter.cpp
void trace_filter(const Group& group, Params& params, Reply reply);
void trace_get(const Group& group, Params& params, Reply reply);

// transactions.cpp
void send_raw_transaction(const Group& group, Params& params, Reply reply);
void send_raw_transaction_sync(const Group& group, Params& params, Reply reply);
void get_raw_transaction(const Group& group, Params& params, Reply reply);
void get_raw_transaction_in_block(const Group& group, Params& params, Reply reply);
void get_transaction_receipt(const Group& group, Params& params, Reply reply);
void get_transaction_by_hash(const Group& group, Params& params, Reply reply);
void get_transaction_in_block(const Group& group, Params& params, Reply reply);

// blocks.cpp
void get_block(const Group& group, Params& params, Reply reply);
void get_header(const Group& group, Params& params, Reply reply);
void get_block_receipts(const Group& group, Params& params, Reply reply);
void get_block_transaction_count(const Group& group, Params& params, Reply reply);
void get_uncle(const Group& group, Params& params, Reply reply);
void get_uncle_count(const Group& group, Params& params, Reply reply);
void get_raw_header(const Group& group, Params& params, Reply reply);
void get_raw_block(const Group& group, Params& params, Reply reply);
void get_raw_receipts(const Group& group, Params& params, Reply reply);

// debug.cpp
void trace_transaction(const Group& group, Params& params, Reply reply);
void trace_call(const Group& group, Params& params, Reply reply);
void trace_block(const Group& group, Params& params, Reply reply);
void list_calls_of_transaction(const Group& group, Params& params, Reply reply);  // as Parity's nodes do
void list_calls_of_block(const Group& group, Params& params, Reply reply);
void create_access_list(const Group& group, Params& params, Reply reply);

// otterscan.cpp
void ots_api_level(const Group& group, Params& params, Reply reply);
void ots_header(const Group& group, Params& params, Reply reply);
void ots_has_code(const Group& group, Params& params, Reply reply);
void ots_transaction_error(const Group& group, Params& params, Reply reply);
void ots_internal_operations(const Group& group, Params& params, Reply reply);
void ots_trace(const Group& group, Params& params, Reply reply);
void ots_block_details(const Group& group, Params& params, Reply reply);
void ots_block_transactions(const Group& group, Params& params, Reply reply);
void ots_search_before(const Group& group, Params& params, Reply reply);
void ots_search_after(const Group& group, Params& params, Reply reply);
void ots_by_nonce(const Group& group, Params& params, Reply reply);
void ots_contract_creator(const Group& group, Params& params, Reply reply);

// pool.cpp
void pool_status(const Group& group, Params& params, Reply reply);
void pool_content(const Group& group, Params& params, Reply reply);
void pool_inspect(const Group& group, Params& params, Reply reply);
void pool_content_from(const Group& group, Params& params, Reply reply);
void pool_besu_statistics(const Group& group, Params& params, Reply reply);
void pool_besu_hashes(const Group& group, Params& params, Reply reply);
void pool_besu_transactions(const Group& group, Params& params, Reply reply);

// validators.cpp
void get_validators(const Group& group, Params& params, Reply reply);
void get_signer_metrics(const Group& group, Params& params, Reply reply);
void clique_status(const Group& group, Params& params, Reply reply);
void no_votes(const Group& group, Params& params, Reply reply);
void node_address(const Group& group, Params& params, Reply reply);
void is_validator(const Group& group, Params& params, Reply reply);
void node_info(const Group& group, Params& params, Reply reply);
void list_peers(const Group& group, Params& params, Reply reply);

// simulate.cpp
void simulate(const Group& group, Params& params, Reply reply);

// logs.cpp
std::string logs_json(const std::vector<port::GetLogs::Entry>& entries);
void answer_logs(const port::Caller<port::NodePort>& node, LogFilterParam filter, Reply reply);
void get_logs(const Group& group, Params& params, Reply reply);
void get_logs_so_far(const Group& group, Params& params, Reply reply);  // the range may end beyond the latest block

// filter_questions.cpp
void new_filter(const Group& group, Params& params, Reply reply);
void new_block_filter(const Group& group, Params& params, Reply reply);
void new_pending_transaction_filter(const Group& group, Params& params, Reply reply);
void get_filter_changes(const Group& group, Params& params, Reply reply);
void get_filter_logs(const Group& group, Params& params, Reply reply);
void uninstall_filter(const Group& group, Params& params, Reply reply);

// subscriptions.cpp
void subscribe(const Group& group, Params& params, Reply reply);
void unsubscribe(const Group& group, Params& params, Reply reply);

}  // namespace hanse::rpc::web3
