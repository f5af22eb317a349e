// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/status.hpp"

#include <utility>

namespace hanse {
namespace {

constexpr std::pair<std::int32_t, std::string_view> kNames[] = {
    {0, "None"},
    {2, "OutOfGasLimit"},
    {7, "NotEnoughCash"},
    {10, "BadInstruction"},
    {11, "BadJumpDestination"},
    {12, "OutOfGas"},
    {13, "OutOfStack"},
    {14, "StackUnderflow"},
    {15, "PrecompiledError"},
    {16, "RevertInstruction"},
    {17, "ContractAddressAlreadyUsed"},
    {18, "PermissionDenied"},
    {19, "CallAddressError"},
    {20, "GasOverflow"},
    {21, "ContractFrozen"},
    {22, "AccountFrozen"},
    {23, "AccountAbolished"},
    {24, "ContractAbolished"},
    {32, "WASMValidationFailure"},
    {33, "WASMArgumentOutOfRange"},
    {34, "WASMUnreachableInstruction"},
    {35, "WASMTrap"},
    {64, "DuplicatePayment"},
    {65, "PaymentExpired"},
    {10000, "NonceCheckFail"},
    {10001, "BlockLimitCheckFail"},
    {10002, "TxPoolIsFull"},
    {10003, "Malformed"},
    {10004, "AlreadyInTxPool"},
    {10005, "TxAlreadyInChain"},
    {10006, "InvalidChainId"},
    {10007, "InvalidGroupId"},
    {10008, "InvalidSignature"},
    {10009, "RequestNotBelongToTheGroup"},
    {10010, "TransactionPoolTimeout"},
    {10011, "AlreadyInTxPoolAndAccept"},
    {10012, "OverFlowValue"},
    {10013, "MaxInitCodeSizeExceeded"},
    {10014, "SenderNoEOA"},
    {10015, "InsufficientFunds"},
    {10100, "GasLimitTooHigh"},
    {10101, "GasPriceTooLow"},
    {10102, "NonceTooHigh"},
    {10103, "AccountFrozen"},
    {10104, "AccountAbolished"},
    {10105, "Replaced"},
    {10106, "GasPriceTooHigh"},
    {10107, "IntrinsicGasTooLow"},
    {10108, "DuplicatePayment"},
};

}  // namespace

std::string_view status_name(std::int32_t status) {
  for (const auto& [number, name] : kNames)
    if (number == status) return name;
  return "Unknown";
}

std::string_view refusal_sentence(Code admission) {
  switch (admission) {
    case Code::nonce_used:
      return "an executed or pending transaction already uses this nonce; use a new nonce";
    case Code::block_limit_failed:
      return "the block limit has expired or is too far ahead; sign the transaction again with a current block limit";
    case Code::pool_full:
      return "this node or this sender has too many pending transactions; try again later";
    case Code::malformed:
      return "malformed transaction";
    case Code::already_in_pool:
      return "the transaction is already in the pool; wait for its receipt";
    case Code::already_in_chain:
      return "the transaction was already executed; query its receipt";
    case Code::wrong_chain_id:
      return "the transaction was signed for a different chain";
    case Code::wrong_group_id:
      return "the transaction was signed for a different group";
    case Code::invalid_signature:
      return "invalid transaction signature";
    case Code::wrong_group:
      return "this node is not a member of the group; send the transaction to a member";
    case Code::pool_timeout:
      return "the transaction expired in the pool and was dropped; send it again";
    case Code::already_accepted:
      return "a pending transaction already uses this nonce; raise the gas price by at least 10% to replace it";
    case Code::value_too_long:
      return "a number in the transaction does not fit in 256 bits";
    case Code::init_code_too_long:
      return "the init code exceeds the size limit";
    case Code::sender_is_contract:
      return "the sender is a contract; only externally owned accounts can send transactions";
    case Code::insufficient_funds:
      return "the sender's balance does not cover gas and value, including its earlier transactions in the pool";
    case Code::gas_limit_too_high:
      return "the gas limit exceeds the group's tx_gas_limit";
    case Code::underpriced:
      return "transaction gas price below minimum; the price or tip must be at least tx_gas_price (eth_gasPrice)";
    case Code::gas_price_too_high:
      return "the gas price does not fit in 128 bits";
    case Code::nonce_too_high:
      return "the nonce is too far ahead of the account's nonce; check eth_getTransactionCount";
    case Code::sender_frozen:
      return "Account is frozen.";
    case Code::sender_abolished:
      return "Account is abolished.";
    case Code::replaced:
      return "this transaction was replaced by another one with the same nonce";
    case Code::intrinsic_gas_too_low:
      return "the gas limit is below the transaction's intrinsic gas";
    default: return status_name(admission);
  }
}

}  // namespace hanse
