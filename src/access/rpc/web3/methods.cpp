// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/handlers.hpp"

namespace hanse::rpc::web3 {
namespace {

using enum Type;

// latest, safe and finalized are all the latest decided block.
constexpr Param kBlock{"block", block, false}, kNumber{"block", block_number}, kBlockHash{"block hash", hash};
constexpr Param kAddress{"address", address}, kHash{"transaction hash", hash}, kIndex{"index", quantity};
constexpr Param kCall{"call", Type::call}, kStateOverrides{"state overrides", state_overrides, false};
constexpr Param kBlockOverrides{"block overrides", block_overrides, false}, kFilter{"filter", filter};
constexpr Param kSigned{"signed transaction", data}, kOptions{"options", Type::trace_options, false};
constexpr Param kFilterId{"filter id", quantity}, kFull{"with transactions", boolean, false};
constexpr Param kPageSize{"page size", number}, kTraceTypeList{"trace types", any};

constexpr Method<Group> kMethods[] = {
    // clang-format off: a table
    {"web3_clientVersion", {}, text, client_version, "Returns the client name and version"},
    {"web3_sha3", {{{"data", data}}}, hash, sha3, "Returns the Keccak-256 hash of the data"},
    {"net_version", {}, text, net_version, "Returns the chain ID in decimal"},
    {"net_listening", {}, boolean, net_listening, "Always true"},
    {"net_peerCount", {}, quantity, net_peer_count, "Returns the number of connected peers in the group"},
    {"eth_protocolVersion", {}, quantity, protocol_version, "Always 0x41"},
    {"eth_chainId", {}, quantity, chain_id, "Returns the chain ID (EIP-155)"},
    {"eth_config", {}, any, fork_config, "Returns the fork ID, precompiles and system contracts (EIP-7910)"},
    {"eth_capabilities", {}, any, capabilities, "Returns the oldest blocks, state and proofs that this node serves"},
    {"eth_syncing", {}, any, syncing, "Returns the sync progress, or false if the node is in sync"},
    {"eth_accounts", {}, any, accounts, "Lists the accounts of `hanse dev`; empty on other nodes"},
    {"eth_blockNumber", {}, quantity, web3::block_number, "Returns the latest committed block number"},
    {"eth_mining", {}, boolean, no, "Always false: blocks are not mined"},
    {"eth_hashrate", {}, quantity, zero, "Always 0x0"},
    {"eth_coinbase", {}, address, no_address, "Always the zero address; a block's miner is its proposer"},
    {"txpool_status", {}, any, pool_status, "Counts this node's pending transactions and those queued behind a nonce gap", kNever,
     true},
    {"txpool_content", {}, any, pool_content, "Lists the transactions in the pool by sender and nonce", kTooMuch, true},
    {"txpool_inspect", {}, any, pool_inspect, "Summarises each transaction in the pool in one line", kTooMuch, true},
    {"txpool_contentFrom", {{kAddress}}, any, pool_content_from, "Lists one sender's transactions in the pool", kTooMuch, true},

    {"eth_gasPrice", {}, quantity, gas_price, "Returns the group's gas price (zero by default)"},
    {"eth_maxPriorityFeePerGas", {}, quantity, gas_price, "Same as `eth_gasPrice`, because the base fee is zero"},
    {"eth_baseFee", {}, quantity, zero, "Always 0x0: the whole gas price is a tip"},
    {"eth_blobBaseFee", {}, quantity, one, "Always 0x1; blob transactions are not supported"},
    {"eth_feeHistory", {{{"count", quantity}, {"newest block", Type::block_number}, {"percentiles", percentiles, false}}}, any,
     fee_history, "Returns base fees (zero), gas usage ratios and prices paid (never below the current gas price)", kNotKept, true},

    {"eth_getBalance", {{kAddress, kBlock}}, quantity, get_balance, "Returns an account's balance in wei", kNotKept},
    {"eth_getTransactionCount", {{kAddress, kBlock}}, quantity, get_transaction_count,
     "Returns an account's next nonce; `pending` includes the pool", kNotKept},
    {"eth_getCode", {{kAddress, kBlock}}, data, get_code, "Returns the code at an address, or 0x", kNotKept},
    {"eth_getStorageAt", {{kAddress, {"slot", slot}, kBlock}}, hash, get_storage_at,
     "Returns the value of a storage slot", kNotKept},
    {"eth_getStorageValues", {{{"slots by address", any}, kBlock}}, any, get_storage_values,
     "Returns up to 1,024 storage slots from the same state", kNotKept, true},
    {"eth_getProof", {{kAddress, {"slots", any}, kBlock}}, any, get_proof, "Proves an account and its slots against the block's `stateRoot` (EIP-1186)",
     kNotKept, true},
    {"hanse_getProof", {{{"subject", any}, kBlock, {"first epoch", quantity, false}}}, any, get_whole_proof,
     "Returns a proof that includes the block's certificate and all membership changes since genesis", kNotKept | kTooMuch, true},
    {"hanse_readExport", {{{"query", data}, {"awaited block", quantity, false}, {"timeout in ms", quantity, false}}}, text,
     read_export, "Returns blocks, user tables or ABIs in bulk, in the binary form that `hanse export` reads", kNever, true},
    {"eth_call", {{kCall, kBlock, kStateOverrides, kBlockOverrides}}, data, web3::call,
     "Executes a call without changing state", kNotKept | kReverts, true},
    {"eth_estimateGas", {{kCall, kBlock, kStateOverrides, kBlockOverrides}}, quantity, estimate_gas,
     "Returns the lowest gas limit at which the call succeeds", kNotKept | kReverts, true},
    {"eth_simulateV1", {{{"simulation", simulation}, kBlock}}, any, simulate,
     "Simulates blocks of calls, each on the state left by the previous one", kNotKept | kTooMuch, true},
    {"eth_createAccessList", {{kCall, kBlock, kStateOverrides}}, any, create_access_list,
     "Returns a call's access list and the gas it uses with that list", kNotKept, true},

    {"eth_fillTransaction", {{kCall}}, any, fill_transaction,
     "Fills in the nonce, fees, gas and chain ID of an unsigned transaction", kReverts, true},
    {"eth_sendRawTransaction", {{kSigned}}, hash, send_raw_transaction,
     "Submits a transaction and returns its hash once it is in the pool", kRefuses},
    {"eth_sendRawTransactionSync", {{kSigned, {"timeout in ms", quantity, false}}}, receipt, send_raw_transaction_sync,
     "Submits a transaction and waits for its receipt (EIP-7966); error code 4 on timeout", kRefuses},
    {"eth_getTransactionReceipt", {{kHash}}, receipt, get_transaction_receipt,
     "Returns a receipt, or null; waits up to 1 s (less in a batch) for a pending transaction"},
    {"eth_getTransactionByHash", {{kHash}}, transaction, get_transaction_by_hash,
     "Returns a committed or pending transaction, or null"},
    {"eth_getTransactionByBlockHashAndIndex", {{kBlockHash, kIndex}}, transaction, get_transaction_in_block,
     "Returns the transaction at an index, or null"},
    {"eth_getTransactionByBlockNumberAndIndex", {{kNumber, kIndex}}, transaction, get_transaction_in_block,
     "Returns the transaction at an index, or null"},
    {"eth_getRawTransactionByHash", {{kHash}}, data, get_raw_transaction, "Returns a transaction's signed bytes"},
    {"eth_getRawTransactionByBlockHashAndIndex", {{kBlockHash, kIndex}}, data, get_raw_transaction_in_block,
     "Returns a transaction's signed bytes"},
    {"eth_getRawTransactionByBlockNumberAndIndex", {{kNumber, kIndex}}, data, get_raw_transaction_in_block,
     "Returns a transaction's signed bytes"},
    {"debug_getRawTransaction", {{kHash}}, data, get_raw_transaction, "Returns a transaction's signed bytes"},

    {"debug_getRawHeader", {{{"block", block}}}, data, get_raw_header, "Returns an RLP-encoded header", kNotKept, true},
    {"debug_getRawBlock", {{{"block", block}}}, data, get_raw_block, "Returns an RLP-encoded block", kNotKept, true},
    {"debug_getRawReceipts", {{{"block", block}}}, any, get_raw_receipts, "Returns a block's encoded receipts (EIP-2718)", kNotKept, true},
    {"debug_getBadBlocks", {}, any, empty_list, "Always empty: a node stores only blocks that a quorum certified"},
    {"eth_getHeaderByNumber", {{kNumber}}, any, get_header, "Returns a block header, or null", kNever, true},
    {"eth_getHeaderByHash", {{kBlockHash}}, any, get_header, "Returns a block header, or null", kNever, true},
    {"eth_getBlockByNumber", {{kNumber, kFull}}, block_object, get_block, "Returns a block, or null", kNever, true},
    {"eth_getBlockByHash", {{kBlockHash, kFull}}, block_object, get_block, "Returns a block, or null", kNever,
     true},
    {"eth_getBlockReceipts", {{{"block", block}}}, receipts, get_block_receipts,
     "Returns a block's receipts in order", kNever, true},
    {"eth_getBlockTransactionCountByNumber", {{kNumber}}, quantity, get_block_transaction_count,
     "Counts a block's transactions; null for an unknown block"},
    {"eth_getBlockTransactionCountByHash", {{kBlockHash}}, quantity, get_block_transaction_count,
     "Counts a block's transactions; null for an unknown block"},
    {"eth_getUncleCountByBlockNumber", {{kNumber}}, quantity, get_uncle_count, "Returns zero: there are no uncles"},
    {"eth_getUncleCountByBlockHash", {{kBlockHash}}, quantity, get_uncle_count, "Returns zero: there are no uncles"},
    {"eth_getUncleByBlockNumberAndIndex", {{kNumber, kIndex}}, Type::nothing, web3::nothing,
     "Always null: there are no uncles"},
    {"eth_getUncleByBlockHashAndIndex", {{kBlockHash, kIndex}}, Type::nothing, web3::nothing,
     "Always null: there are no uncles"},

    {"eth_getLogs", {{kFilter}}, logs, get_logs, "Returns the logs that match a filter; limited to 10,000 unless the query covers one block", kTooMuch, true},

    {"debug_traceTransaction", {{kHash, kOptions}}, any, trace_transaction,
     "Traces a transaction; accepts geth's options", kNotKept | kTooMuch, true},
    {"debug_traceCall", {{kCall, kBlock, kOptions}}, any, trace_call, "Traces a call", kNotKept | kTooMuch, true},
    {"debug_traceBlockByNumber", {{kNumber, kOptions}}, any, trace_block,
     "Traces every transaction in a block", kNotKept | kTooMuch, true},
    {"debug_traceBlockByHash", {{kBlockHash, kOptions}}, any, trace_block,
     "Traces every transaction in a block", kNotKept | kTooMuch, true},

    {"trace_transaction", {{kHash}}, any, list_calls_of_transaction,
     "Lists a transaction's calls in Parity's format; null for an unknown transaction", kNotKept | kTooMuch, true},
    {"trace_block", {{kNumber}}, any, list_calls_of_block, "Lists a block's calls in Parity's format", kNotKept | kTooMuch, true},
    {"trace_get", {{kHash, {"trace address", any}}}, any, trace_get, "Returns one call of a transaction, or null", kNotKept | kTooMuch, true},
    {"trace_filter", {{{"filter", any}}}, any, trace_filter,
     "Lists the calls in a block range, filtered by sender and recipient", kNotKept | kTooMuch, true},
    {"trace_call", {{kCall, kTraceTypeList, kBlock}}, any, replay_call,
     "Executes a call and returns its output with any of `trace`, `stateDiff` and `vmTrace`", kNotKept | kTooMuch, true},
    {"trace_rawTransaction", {{kSigned, kTraceTypeList}}, any, replay_raw_transaction,
     "Like `trace_call`, for a signed transaction; ignores the nonce", kTooMuch, true},
    {"trace_replayTransaction", {{kHash, kTraceTypeList}}, any, replay_transaction,
     "Like `trace_call`, for a committed transaction", kNotKept | kTooMuch, true},
    {"trace_replayBlockTransactions", {{{"block", block}, kTraceTypeList}}, any, replay_block,
     "Like `trace_call`, for every transaction in a block", kNotKept | kTooMuch, true},

    {"ots_getApiLevel", {}, number, ots_api_level, "Returns 8, the supported Otterscan API level"},
    {"erigon_getHeaderByNumber", {{kNumber}}, block_object, ots_header, "Returns a block without its transactions"},
    {"ots_hasCode", {{kAddress, kBlock}}, boolean, ots_has_code, "Returns whether the address has code", kNotKept},
    {"ots_getTransactionError", {{kHash}}, data, ots_transaction_error, "Returns a transaction's revert data, or 0x", kNotKept},
    {"ots_getInternalOperations", {{kHash}}, any, ots_internal_operations,
     "Lists a transaction's internal transfers, contract creations and self-destructs", kNotKept | kTooMuch, true},
    {"ots_traceTransaction", {{kHash}}, any, ots_trace, "Lists a transaction's calls with their depths", kNotKept | kTooMuch, true},
    {"ots_getBlockDetails", {{kNumber}}, any, ots_block_details, "Returns a header with the transaction count and total fees", kNever, true},
    {"ots_getBlockDetailsByHash", {{kBlockHash}}, any, ots_block_details, "Like `ots_getBlockDetails`, by hash", kNever, true},
    {"ots_getBlockTransactions", {{kNumber, {"page", number}, kPageSize}}, any, ots_block_transactions,
     "Returns a page of a block's transactions and receipts; page 0 is the end of the block", kNever, true},
    {"ots_searchTransactionsBefore", {{kAddress, {"block", number}, kPageSize}}, any, ots_search_before,
     "Lists an address's transactions before a block (0 for the newest); requires `[console] index`", kTooMuch, true},
    {"ots_searchTransactionsAfter", {{kAddress, {"block", number}, kPageSize}}, any, ots_search_after,
     "Lists an address's transactions after a block; requires `[console] index`", kTooMuch, true},
    {"ots_getTransactionBySenderAndNonce", {{kAddress, {"nonce", number}}}, any, ots_by_nonce,
     "Returns the transaction hash, or null; requires `[console] index`", kNever, true},
    {"ots_getContractCreator", {{kAddress}}, any, ots_contract_creator,
     "Returns a contract's creator and creating transaction, or null; requires `[console] index`", kNever, true},

    {"eth_newFilter", {{kFilter}}, quantity, new_filter,
     "Creates a filter for new logs; filters expire five minutes after the last poll", kTooMuch},
    {"eth_newBlockFilter", {}, quantity, new_block_filter, "Creates a filter for new block hashes", kTooMuch},
    {"eth_newPendingTransactionFilter", {}, quantity, new_pending_transaction_filter,
     "Creates a filter for new pending transaction hashes", kTooMuch},
    {"eth_getFilterChanges", {{kFilterId}}, any, get_filter_changes, "Returns a filter's matches since the last poll", kTooMuch, true},
    {"eth_getFilterLogs", {{kFilterId}}, logs, get_filter_logs,
     "Returns all logs that match an installed filter", kTooMuch, true},
    {"eth_uninstallFilter", {{kFilterId}}, boolean, uninstall_filter, "Removes a filter; false if it does not exist"},
    {"eth_subscribe", {{{"subject", text}, {"filter or full", any, false}}}, quantity, subscribe,
     "Subscribes to `newHeads`, `logs` or `newPendingTransactions` (WebSocket only)"},
    {"eth_unsubscribe", {{{"subscription", quantity}}}, boolean, unsubscribe, "Cancels a subscription (WebSocket only)"},
    // clang-format on
};

}  // namespace

std::span<const Method<Group>> methods() { return kMethods; }

}  // namespace hanse::rpc::web3
