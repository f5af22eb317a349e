// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/payments.hpp"

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/argument_syntax.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/shell/address_book.hpp"
#include "client/shell/contract_names.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::shell {
namespace {

using client::GroupClient;

Result<Address> resolve_account(const Profile& profile, const std::string& text) {
  return AddressBook{profile.endpoint, profile.accounts}.resolve(text);
}

Result<std::string> call_for_value(const Profile& profile, const std::string& contract, const char* function,
                                   std::vector<std::string> arguments = {}) {
  const auto output = TRY(client::contract_call(
      {.endpoint = profile.endpoint, .address = contract, .function = function, .arguments = std::move(arguments)}));
  return output.values.front();
}

// The symbol is optional, and some early tokens return bytes32 instead of a string.
std::string query_symbol(const Profile& profile, const std::string& contract) {
  if (const auto text = call_for_value(profile, contract, "symbol()(string)")) return *text;
  const std::string word = call_for_value(profile, contract, "symbol()(bytes32)").value_or("");
  const Bytes bytes = from_hex(word).value_or(Bytes());
  return {bytes.begin(), std::ranges::find(bytes, 0)};
}

Result<U256> query_coins(const Profile& profile, GroupClient& group, const Address& account) {
  if (profile.endpoint.group.empty()) return sdk::Web3Client(client::server_of(profile.endpoint)).balance(account);
  const std::string is_enabled = TRY(client::ask_setting(group, "feature_balance_precompiled"));
  if (is_enabled != "1")
    return fail(Code::not_supported,
                "the FISCO BCOS API returns balances only if the group enables "
                "feature_balance_precompiled; enable it, or use the Web3 port without --group");
  const std::string text =
      TRY(call_for_value(profile, to_hex0x(built_in(0x1011)), "getBalance(address)(uint256)", {to_hex0x(account)}));
  return U256::from_decimal(text);
}

}  // namespace

// Guessing the decimals could send the wrong amount, so they are required although ERC-20 makes them optional.
Result<TokenContract> find_token(const Profile& profile, const std::string& token) {
  if (token.empty()) return TokenContract();
  const std::string address = to_hex0x(TRY(resolve_account(profile, token)));
  const auto decimals = call_for_value(profile, address, "decimals()(uint8)");
  const auto count = number_in(decimals.value_or(""), 0, 255);
  if (!count)
    return fail(Code::bad_request, "{} is not an ERC-20 token with decimals(): {}", token,
                decimals ? *decimals : decimals.error().text);
  return TokenContract{address, {query_symbol(profile, address), static_cast<unsigned>(*count)}};
}

Result<bool> has_references(const client::Endpoint& endpoint, const Address& token) {
  const auto probe = call_for_value({endpoint}, to_hex0x(token), "PAYMENTS_MAX()(uint256)");
  if (probe) return true;
  const Code code = probe.error().code;
  if (code == Code::execution_reverted || code == Code::execution_failed || code == Code::not_found) return false;
  return pass(probe);
}

Result<Balance> query_balance(const Profile& profile, const std::string& account, const std::string& token) {
  const auto group = TRY(client::connect(profile.endpoint));
  const Address address = TRY(resolve_account(profile, account));
  const auto [contract, currency] = TRY(find_token(profile, token));
  if (token.empty()) {
    const U256 coins = TRY(query_coins(profile, *group, address));
    return Balance{address, coins, currency};
  }
  const std::string text = TRY(call_for_value(profile, contract, "balanceOf(address)(uint256)", {to_hex0x(address)}));
  const U256 tokens = TRY(U256::from_decimal(text));
  return Balance{address, tokens, currency};
}

Result<Payment> send_payment(const Profile& profile, const std::string& to, const std::string& amount,
                             const std::string& token, const std::string& id, const std::string& reference) {
  TRY(client::connect(profile.endpoint));  // It explains a wrong URL or port.
  const Address recipient = TRY(resolve_account(profile, to));
  const auto [contract, currency] = TRY(find_token(profile, token));
  const U256 value = TRY(token.empty() ? parse_coins(amount) : parse_tokens(amount, currency));
  client::ContractRequest request{profile.endpoint, profile.accounts, profile.from};
  request.tracking.id = id;
  attach_names(request);
  if (token.empty()) {
    request.address = to_hex0x(recipient);
    request.value = value.to_decimal();
    request.data = "0x";
  } else {
    request.address = contract;
    request.function = "transfer(address,uint256)";
    request.arguments = {to_hex0x(recipient), value.to_decimal()};
    if (!reference.empty()) {
      request.function = "transferWithReference(address,uint256,string)";
      request.arguments.push_back(reference);
    }
    request.checks_code = true;  // This also fetches the return value.
  }
  client::Outcome outcome = TRY(client::contract_send(request));
  if (!token.empty() && outcome.output == Bytes(abi::kWordSize))
    return fail(Code::execution_failed, "the token rejected the transfer: transaction {} returned false",
                outcome.transaction_hash);
  // The node may no longer know what an earlier transaction returned, but a transfer always emits this event.
  const std::string event = to_hex(keccak256(as_bytes("Transfer(address,address,uint256)")));
  if (!token.empty() && outcome.is_repeat && outcome.output.empty() && !outcome.receipt.contains(event))
    return fail(Code::execution_failed, "transaction {} was executed, but the node shows no Transfer event for it",
                outcome.transaction_hash);
  return Payment{{recipient, value, currency}, std::move(outcome)};
}

Result<void> convert_token_amounts(client::ContractRequest& request, const Notify& notify) {
  const auto inputs = client::parse_signature(request.function).value_or(client::AbiFunction()).inputs;
  for (std::size_t i = 0; i < std::min(inputs.size(), request.arguments.size()); ++i) {
    std::string& text = request.arguments[i];
    const auto integer = client::parse_magnitude(text);
    const std::string lower = in_lower_case(text);
    const bool is_ether = lower.ends_with("ether") || lower.ends_with("eth");
    const bool has_unit = lower.find_first_not_of("0123456789.,_+- ") != lower.npos;
    if (inputs[i].kind != client::AbiType::Kind::uint || !has_unit || (integer && !is_ether)) continue;
    const auto token = find_token({request.endpoint, "", request.accounts}, request.address);
    if (!token || (integer && token->currency.decimals == kEtherDecimals)) continue;
    const U256 amount = TRY(parse_tokens(text, token->currency));
    text = amount.to_decimal();
    notify(fmt::format("note: {} is sent as {}", format_tokens(amount, token->currency), text));
  }
  return {};
}

}  // namespace hanse::shell
