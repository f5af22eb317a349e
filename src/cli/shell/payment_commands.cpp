// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "client/shell/payments.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

struct PaymentOptions {
  shell::Profile profile;
  std::string account, amount, token, id, reference;
};

// Adds the amount to an open JSON object, and returns it as text.
std::string write_amount(JsonWriter& json, const shell::Balance& balance) {
  const auto& [symbol, decimals] = balance.currency;
  const std::string amount = shell::format_amount(balance.amount, decimals);
  json.key("amount").text(amount).key("symbol").text(symbol).key("base_units").text(balance.amount.to_decimal());
  return shell::format_tokens(balance.amount, balance.currency);
}

Result<Answer> show_balance(const PaymentOptions& options) {
  const std::string& account = options.account.empty() ? options.profile.from : options.account;
  if (account.empty()) return fail(Code::bad_request, "specify an account, as in `hanse balance test0`");
  const shell::Balance balance = TRY(shell::query_balance(options.profile, account, options.token));
  JsonWriter json;
  const std::string text = write_amount(json.begin_object().key("account").hex(balance.account), balance);
  return Answer{text, json.end_object().take()};
}

Result<Answer> run_transfer(const PaymentOptions& options) {
  const auto [sent, outcome] = TRY(shell::send_payment(options.profile, options.account, options.amount, options.token,
                                                       options.id, options.reference));
  if (outcome.is_repeat) print_notice(kRepeatNotice);
  JsonWriter json;
  const std::string amount = write_amount(json.begin_object().key("to").hex(sent.account), sent);
  json.key("transaction").text(outcome.transaction_hash).key("block_number").number(outcome.block_number);
  return Answer{fmt::format("sent         {} to {}\ntransaction  {}\nblock        {}", amount, to_hex0x(sent.account),
                            outcome.transaction_hash, outcome.block_number),
                json.end_object().take()};
}

}  // namespace

void add_payments(Commands& commands) {
  const auto options = std::make_shared<PaymentOptions>();
  Command& balance = commands.add(commands.root(), "balance", "show an account's coin or token balance",
                                  "hanse balance test0", [options](Format) { return show_balance(*options); });
  balance.add_option("ACCOUNT", options->account, "address, contract name, key file or test account (default: --from)");
  Command& transfer = commands.add(
      commands.root(), "transfer", "send coins or tokens and wait for the receipt",
      "hanse transfer test1 1.5ether --from test0\n  hanse transfer 0x7099… 12.50 --token Points --from test0",
      [options](Format) { return run_transfer(*options); });
  transfer.add_option("TO", options->account, "recipient: address, contract name, key file or test account")
      ->required();
  transfer
      .add_option("AMOUNT", options->amount,
                  "amount in wei, or with a gwei or ether suffix; with --token, a number of tokens")
      ->required();
  add_id_option(transfer, options->id);
  for (Command* app : {&balance, &transfer}) {
    app->add_option("--token", options->token, "address or name of an ERC-20 token (default: the native coin)")
        ->check([](const std::string& value) { return trimmed(value).empty() ? "must not be empty" : ""; });
    add_account_options(*app, options->profile.from, options->profile.accounts)->required(app == &transfer);
    add_endpoint_options(*app, options->profile.endpoint);
  }
  transfer.add_option("--reference", options->reference, "public payment reference, for a regulated token")
      ->needs(transfer.get_option("--token"));
}

}  // namespace hanse::cli
