// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/token_errors.hpp"

#include "base/hex.hpp"
#include "client/outbox/responses.hpp"
#include "client/requests/contract_code.hpp"

namespace hanse::client {
namespace {

// The errors of ERC-6093 and of the contract library's tokens.
constexpr std::string_view kTokenErrors = R"(
error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)
error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)
error ERC20InvalidSender(address sender)
error ERC20InvalidReceiver(address receiver)
error AccountFrozen(address account)
error NotAdmitted(address account)
error EnforcedPause()
)";

}  // namespace

outbox::Payment with_token_error_name(outbox::Payment payment) {
  if (!payment.failure || payment.failure->code != Code::execution_reverted) return payment;
  const Bytes output = from_hex(outbox::read_text(payment.failure->data, "").value_or("")).value_or(Bytes());
  if (const auto name = describe_custom_error(kTokenErrors, output))
    payment.failure->text = "execution reverted: " + *name;
  return payment;
}

}  // namespace hanse::client
