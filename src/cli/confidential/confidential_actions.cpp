// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/confidential/confidential_actions.hpp"

#include "base/hex.hpp"
#include "base/text_table.hpp"
#include "base/utc_time.hpp"
#include "cli/shell/commands.hpp"
#include "client/confidential/auditor.hpp"
#include "client/confidential/key_file.hpp"
#include "client/confidential/receipt.hpp"
#include "client/confidential/wallet.hpp"
#include "client/key_tools/secret_input.hpp"
#include "client/requests/abi_text.hpp"
#include "codec/json_writer.hpp"
#include "node/proof/proof_file.hpp"
#include "os/files.hpp"

namespace hanse::cli::confidential_verbs {
namespace {

using wallet::Token;
using wallet::Wallet;

// Writes the same fields as rows of text and as members of a JSON object.
struct Fields {
  Fields() { json.begin_object(); }

  Fields& text(const char* name, const std::string& value) {
    json.key(name).text(value);
    if (!value.empty()) rows.push_back({name, value});
    return *this;
  }
  Fields& number(const char* name, std::uint64_t value) {
    json.key(name).number(value);
    rows.push_back({name, std::to_string(value)});
    return *this;
  }
  Fields& amount(const char* name, const Token& token, const U256& value) {
    json.key(name).text(shell::format_amount(value, token.currency().decimals));
    json.key(std::string_view(name) == "amount" ? "base_units" : fmt::format("{}_base_units", name));
    json.text(value.to_decimal());
    rows.push_back({name, token.format_amount(value)});
    return *this;
  }
  Fields& block(BlockNumber value) {
    json.key("block_number").number(value);
    rows.push_back({"block", std::to_string(value)});
    return *this;
  }
  Fields& outcome(const client::Outcome& sent) {
    if (sent.is_repeat) print_notice(kRepeatNotice);
    return text("transaction", sent.transaction_hash).block(sent.block_number);
  }
  Answer take() { return {format_table(rows), json.end_object().take()}; }

  std::vector<TextRow> rows;
  JsonWriter json;
};

Result<Answer> render_sent(const Result<client::Outcome>& sent) {
  return render_with([](const client::Outcome& outcome) { return Fields().outcome(outcome).take(); }, sent);
}

Result<std::vector<confidential::SecretKey>> load_keys(const Options& options) {
  const auto& passwords = options.password_files;
  if (passwords.size() > 1 && passwords.size() != options.key_files.size())
    return fail(Code::bad_request, "specify one --password-file for all keys, or one for each --key");
  std::vector<confidential::SecretKey> keys;
  for (const std::string& file : options.key_files) {
    if (passwords.empty() && options.key_files.size() > 1) print_notice("reading " + file);
    const std::string password_file = passwords.empty() ? "" : passwords[keys.size() % passwords.size()];
    keys.push_back(TRY(wallet::load_key(file, password_file)));
  }
  return keys;
}

Result<confidential::SecretKey> load_only_key(const Options& options) {
  if (options.key_files.size() != 1) return fail(Code::bad_request, "this command takes one --key");
  auto keys = TRY(load_keys(options));
  return std::move(keys.front());
}

// A password prompt may take a long time, so the token is read at the block that is the latest afterwards.
Result<Wallet> open_wallet(Token& token, const Options& options) {
  const Address account = TRY(token.resolve(options.connection.profile.from));
  auto key = TRY(load_only_key(options));
  TRY(token.pin_latest_block());
  return Wallet(token, account, key, print_notice);
}

Result<std::uint64_t> read_amount(const Token& token, const std::string& typed) {
  if (typed != key_tools::kStandardStream) return token.parse_amount(typed);
  const auto input = TRY(key_tools::read_secret(typed, ""));
  return token.parse_amount(input.content);
}

Result<wallet::Payment> read_payment(const Token& token, const Options& options, wallet::Operation operation) {
  wallet::Payment payment{.operation = operation, .reference = options.reference};
  payment.acknowledges_interruption = options.acknowledges;
  payment.id = options.id;
  payment.amount = TRY(read_amount(token, options.amount));
  if (operation != wallet::Operation::withdraw) payment.to = TRY(token.resolve(options.to));
  if (operation != wallet::Operation::hold) return payment;
  payment.settler = TRY(token.resolve(options.settler));
  const auto deadline_ms = parse_rfc3339(options.deadline);
  if (!deadline_ms || *deadline_ms < 0)
    return fail(Code::bad_request, "invalid --deadline: expected a time such as 2030-01-31T17:00:00Z");
  payment.deadline_s = static_cast<std::uint64_t>(*deadline_ms / 1000);
  return payment;
}

// A hold's creator can choose any deadline.
std::string describe_deadline(std::uint64_t time_s) {
  constexpr std::uint64_t kYear10000 = 253'402'300'800;
  return time_s < kYear10000 ? utc_text(static_cast<std::int64_t>(time_s) * 1000) : "never";
}

Answer render_payment(const wallet::ProvenPayment& payment) {
  const wallet::PaymentReceipt& receipt = payment.receipt;
  const proof::Proven& proven = payment.inclusion.proven;
  Fields fields;
  fields.text("token", to_hex0x(receipt.token)).text("from", to_hex0x(receipt.from)).text("to", to_hex0x(receipt.to));
  fields.text("base_units", std::to_string(receipt.amount)).text("reference", payment.reference);
  fields.text("transaction", to_hex0x(receipt.transaction)).number("event", receipt.log_index);
  fields.block(proven.block.header.number).text("time", utc_text(proven.block.header.timestamp_ms));
  return fields.text("group", proven.config.group_id).text("fingerprint", payment.inclusion.fingerprint).take();
}

// Prints the calls if the run is dry, and otherwise sends them in order.
Result<Answer> send_calls(Token& token, const Options& options, std::span<const Bytes> calls, Fields fields) {
  fields.json.key(options.is_dry_run ? "calls" : "transactions").begin_array();
  for (const Bytes& call : calls) {
    std::string value = to_hex0x(call);
    if (!options.is_dry_run) {
      const auto sent = token.send(call);
      if (!sent && &call != calls.data())
        return fail(sent.error(), "{}; earlier transactions of this command were committed", sent.error().text);
      value = TRY(sent).transaction_hash;
    }
    fields.json.text(value);
    fields.rows.push_back({options.is_dry_run ? "call data" : "transaction", value});
  }
  fields.json.end_array();
  return fields.take();
}

Result<void> require_sender(const Options& options) {
  if (options.is_dry_run || !options.connection.profile.from.empty()) return {};
  return fail(Code::bad_request, "specify --from, or use --dry-run to print the call data for someone else to send");
}

}  // namespace

Result<Answer> new_key(const Options& options) {
  const std::string password_file = options.password_files.empty() ? "" : options.password_files.front();
  const confidential::Point key = TRY(wallet::create_key_file(options.file, password_file));
  return Fields().text("file", options.file).text("key", to_hex0x(key)).take();
}

Result<Answer> register_key(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  return render_sent(TRY(open_wallet(token, options)).register_key());
}

Result<Answer> deposit(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const std::uint64_t amount = TRY(read_amount(token, options.amount));
  const client::Outcome outcome = TRY(token.send(token.encode("deposit(uint64)", {U256(amount)}), {.id = options.id}));
  return Fields().amount("amount", token, amount).outcome(outcome).take();
}

Result<Answer> show_balance(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  Wallet owner = TRY(open_wallet(token, options));
  const wallet::AccountState state = TRY(owner.read_account());
  const auto pending = TRY(owner.read_pending());
  Fields fields;
  fields.text("account", to_hex0x(owner.account())).amount("amount", token, wallet::sum_of(state.buckets));
  fields.number("buckets", state.buckets.size()).block(token.block());
  fields.json.key("symbol").text(token.currency().symbol).key("interrupted").begin_array();
  for (const wallet::PendingSpend& spend : pending) {
    constexpr const char* kStatusNames[] = {"waiting", "executed", "unknown"};
    const wallet::SpendStatus status = wallet::status_of(spend, state);
    if (status == wallet::SpendStatus::failed || (spend.has_users_id && spend.state != outbox::State::pending))
      continue;
    fields.json.begin_object().key("description").text(spend.description);
    fields.json.key("status").text(kStatusNames[std::to_underlying(status)]).end_object();
    fields.rows.push_back({"note", wallet::describe(spend, status)});
  }
  fields.json.end_array();
  return fields.take();
}

Result<Answer> show_holds(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const auto holds = TRY(TRY(open_wallet(token, options)).read_holds(options.hold_id));
  std::string text;
  JsonWriter json;
  json.begin_object().key("holds").begin_array();
  for (const wallet::StoredHold& hold : holds) {
    Fields fields;
    fields.number("hold", hold.id).text("from", to_hex0x(hold.from)).text("to", to_hex0x(hold.to));
    fields.amount("amount", token, hold.amount).text("settler", to_hex0x(hold.settler));
    const Answer one =
        fields.text("deadline", describe_deadline(hold.deadline_s)).text("reference", hold.reference).take();
    text += (text.empty() ? "" : "\n") + one.text;
    json.raw(one.json);
  }
  return Answer{holds.empty() ? "no holds" : text, json.end_array().end_object().take()};
}

// It prints by itself, because the wallet must not forget the payment before the user has seen its outcome.
Result<Answer> pay(const Options& options, wallet::Operation operation) {
  Token token = TRY(Token::open(options.connection));
  const wallet::Payment payment = TRY(read_payment(token, options, operation));
  Wallet owner = TRY(open_wallet(token, options));
  return without_output(owner.pay(payment, [&](const client::Outcome& outcome) -> Result<void> {
    Fields fields;
    if (operation == wallet::Operation::hold) fields.number("hold", TRY(token.created_hold_id(outcome)));
    if (operation != wallet::Operation::withdraw) fields.text("to", to_hex0x(payment.to));
    const Answer answer = fields.amount("amount", token, payment.amount).outcome(outcome).take();
    print_output(options.format == Format::json ? answer.json : answer.text);
    if (std::ferror(stdout) == 0) return {};
    return fail(Code::io, "transaction {} was committed, but the output could not be written",
                outcome.transaction_hash);
  }));
}

Result<Answer> refresh(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const auto outcome = TRY(TRY(open_wallet(token, options)).refresh(options.acknowledges));
  if (!outcome) return Answer{"the account has no buckets", "{}"};
  return render_sent(*outcome);
}

Result<Answer> end_hold(const Options& options, std::string_view signature) {
  Token token = TRY(Token::open(options.connection));
  return render_sent(token.send(token.encode(signature, {U256(options.hold_id)}), {.id = options.id}));
}

Result<Answer> write_receipt(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const Address payer = TRY(token.resolve(options.connection.profile.from));
  const auto key = TRY(load_only_key(options));
  const auto payment = TRY(wallet::make_receipt(token, payer, key, options.transaction, options.event));
  TRY(key_tools::write_new_secret(options.file, wallet::format_receipt(payment.receipt)));
  return render_payment(payment);
}

Result<Answer> verify_receipt(const Options& options) {
  const Address token = TRY(client::parse_address(options.connection.token));
  const std::string saved = TRY(read_whole_file(options.file, proof::kFileBytesMax));
  const wallet::PaymentReceipt receipt = TRY(wallet::parse_receipt(saved));
  return render_with(render_payment, wallet::verify_receipt(receipt, token, options.trust));
}

Result<Answer> set_auditor(const Options& options) {
  TRY(require_sender(options));
  const auto key = TRY(load_only_key(options));
  Token token = TRY(Token::open(options.connection));
  if (!options.is_dry_run) TRY(wallet::check_keys_differ(key, TRY(token.load_signer())));
  const Bytes call = TRY(wallet::prepare_set_auditor(token, key));
  return send_calls(token, options, {&call, 1}, Fields().text("key", to_hex0x(key.public_key())));
}

Result<Answer> seize(const Options& options) {
  TRY(require_sender(options));
  const auto keys = TRY(load_keys(options));
  Token token = TRY(Token::open(options.connection));
  if (!options.is_dry_run) TRY(wallet::check_may_seize(token));
  const Address account = TRY(token.resolve(options.account));
  const Address to = TRY(token.resolve(options.to));
  const wallet::Seizure seizure = TRY(wallet::prepare_seizure(token, keys, account, to, options.reference));
  return send_calls(token, options, seizure.calls, Fields().amount("amount", token, seizure.amount));
}

Result<Answer> audit(const Options& options) {
  const auto keys = TRY(load_keys(options));
  Token token = TRY(Token::open(options.connection));
  const wallet::Audit result = TRY(wallet::audit_token(token, keys));
  Fields fields;
  fields.block(token.block()).number("epoch", result.epoch).amount("supply", token, result.supply);
  fields.amount("pool", token, result.pool)
      .amount("balances", token, result.balances)
      .amount("held", token, result.held);
  fields.json.key("adds_up").boolean(result.adds_up()).key("accounts").begin_array();
  for (const auto& [address, balance, oldest_epoch] : result.accounts) {
    const bool lags = oldest_epoch < result.epoch;
    Fields account;
    account.text("account", to_hex0x(address)).amount("amount", token, balance).number("oldest_epoch", oldest_epoch);
    account.json.key("lags").boolean(lags);
    fields.json.raw(account.take().json);
    if (lags)
      fields.rows.push_back({"lagging", fmt::format("{} has funds in epoch {}", to_hex0x(address), oldest_epoch)});
  }
  fields.json.end_array();
  fields.rows.push_back({"result", fmt::format("{} accounts and {} holds {} to the pool", result.accounts.size(),
                                               result.hold_count, result.adds_up() ? "add up" : "DO NOT add up")});
  Answer answer = fields.take();
  answer.exit_code = result.adds_up() ? kDone : kFailed;
  return answer;
}

}  // namespace hanse::cli::confidential_verbs
