// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Balances and transfers of a group's native coin and of ERC-20 tokens. An account is an address, a contract's name, or
// anything that find_account() accepts. `token` is a contract's address or name, or empty for the native coin.
#pragma once

#include "client/requests/contract_calls.hpp"
#include "client/shell/amount.hpp"
#include "client/shell/profile.hpp"

namespace hanse::shell {

struct Balance {
  Address account;
  U256 amount;
  Currency currency;  // The symbol is a contract's text, so it must be escaped for display.
};

struct TokenContract {
  std::string address;
  Currency currency{"ether", kEtherDecimals};
};

// Errors: bad_request, if the contract has no decimals().
Result<TokenContract> find_token(const Profile& profile, const std::string& token);

// Returns true if the token is a regulated one, which records references.
Result<bool> has_references(const client::Endpoint& endpoint, const Address& token);

Result<Balance> query_balance(const Profile& profile, const std::string& account, const std::string& token);

struct Payment {
  Balance sent;  // The recipient and the amount.
  client::Outcome outcome;
};

// Sends from the profile's account and waits for the block. `id` and `reference` may be empty. Errors: bad_request,
// execution_failed (also if the token returns false), and those of contract_send().
Result<Payment> send_payment(const Profile& profile, const std::string& to, const std::string& amount,
                             const std::string& token, const std::string& id, const std::string& reference);

// If the request calls a token, converts each argument such as "12.50 EUR" to base units, and reports the result.
// Errors: bad_request, also for an amount in ether unless the token has as many decimals.
Result<void> convert_token_amounts(client::ContractRequest& request, const Notify& notify);

}  // namespace hanse::shell
