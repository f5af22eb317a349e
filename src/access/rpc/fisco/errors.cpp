// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/errors.hpp"

#include "codec/json_writer.hpp"
#include "protocol/status.hpp"

namespace hanse::rpc::fisco {
namespace {

constexpr std::pair<Code, std::string_view> kStatusNames[] = {
    {Code::nonce_used, "NonceCheckFail"},
    {Code::block_limit_failed, "BlockLimitCheckFail"},
    {Code::pool_full, "TxPoolIsFull"},
    {Code::malformed, "Malformed"},
    {Code::already_in_pool, "AlreadyInTxPool"},
    {Code::already_in_chain, "TxAlreadyInChain"},
    {Code::wrong_chain_id, "InvalidChainId"},
    {Code::wrong_group_id, "InvalidGroupId"},
    {Code::invalid_signature, "InvalidSignature"},
    {Code::wrong_group, "RequestNotBelongToTheGroup"},
    {Code::pool_timeout, "TransactionPoolTimeout"},
    {Code::already_accepted, "AlreadyInTxPoolAndAccept"},
    {Code::value_too_long, "OverFlowValue"},
    {Code::init_code_too_long, "MaxInitCodeSizeExceeded"},
    {Code::sender_is_contract, "SenderNoEOA"},
    {Code::insufficient_funds, "InsufficientFunds"},
    {Code::gas_limit_too_high, "OutOfGasLimit"},
    {Code::duplicate_payment, "DuplicatePayment"},
};

// FISCO BCOS reports these in a receipt, so its clients know them by the receipt's status.
constexpr std::pair<Code, TransactionStatus> kReceiptStatuses[] = {
    {Code::sender_frozen, TransactionStatus::account_frozen},
    {Code::sender_abolished, TransactionStatus::account_abolished},
    {Code::intrinsic_gas_too_low, TransactionStatus::out_of_gas},
};

}  // namespace

RpcError node_error(const Error& error) {
  for (const auto& [code, status] : kReceiptStatuses)
    if (code == error.code) return {number_of(status), error.text, {}};
  for (const auto& [code, name] : kStatusNames)
    if (code == error.code)   // clients show the message and go by the code
      return {static_cast<int>(code), fmt::format("{}: {}", name, error.text), JsonWriter().text(error.text).take()};
  switch (error.code) {
    case Code::internal: return {kInternalError, error.text, {}};
    case Code::bad_request: return {kInvalidParams, error.text, {}};
    case Code::timeout:
    case Code::unreachable: return {kServiceNotReady, error.text, {}};
    case Code::group_not_found: return {kGroupNotExist, error.text, {}};
    case Code::not_found: return {kLedgerError, error.text, {}};
    default: return {static_cast<int>(error.code), error.text, {}};
  }
}

}  // namespace hanse::rpc::fisco
