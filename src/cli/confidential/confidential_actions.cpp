// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/confidential/confidential_actions.hpp"

#include "cli/confidential/confidential_fields.hpp"
#include "client/confidential/key_file.hpp"
#include "client/confidential/receipt.hpp"
#include "client/confidential/wallet.hpp"
#include "client/key_tools/secret_input.hpp"
#include "client/requests/abi_text.hpp"
#include "node/proof/proof_file.hpp"
#include "os/files.hpp"

namespace hanse::cli::confidential_verbs {
namespace {

using wallet::Token;
using wallet::Wallet;

constexpr const char* kLacksEarlierKey = "some amounts are encrypted for another key of the account; add it with --key";

Result<Answer> render_sent(const Result<client::Outcome>& sent) {
  return render_with([](const client::Outcome& outcome) { return Fields().outcome(outcome).take(); }, sent);
}

// A password prompt may take a long time, so the token is read at the block that is the latest afterwards.
Result<Wallet> open_wallet(Token& token, const Options& options) {
  const Address account = TRY(token.resolve(options.connection.profile.from));
  auto keys = TRY(load_keys(options));
  TRY(token.pin_latest_block());
  if (keys.size() > 1) {
    const auto current = std::ranges::find(keys, TRY(token.read_key(account)), &confidential::SecretKey::public_key);
    if (current != keys.end()) std::iter_swap(keys.begin(), current);
  }
  return Wallet(token, account, std::move(keys), print_notice);
}

// Adds the balance, and returns why it is incomplete, or nothing.
std::string add_balance(Fields& fields, const Token& token, const wallet::AccountState& state) {
  const std::size_t unreadable_count = wallet::count_unreadable(state.buckets);
  fields.sum("amount", token, wallet::sum_of(state.buckets), unreadable_count == 0)
      .number("buckets", state.buckets.size());
  if (unreadable_count == 0) return "";
  fields.number("unreadable", unreadable_count);
  return fmt::format("{}. If it is lost, ask the auditor to run `hanse confidential recover`", kLacksEarlierKey);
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

}  // namespace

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

Result<Answer> new_key(const Options& options) {
  const std::string password_file = options.password_files.empty() ? "" : options.password_files.front();
  const confidential::Point key = TRY(wallet::create_key_file(options.file, password_file));
  return Fields().text("file", options.file).text("key", to_hex0x(key)).take();
}

Result<Answer> register_key(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  return render_sent(TRY(open_wallet(token, options)).register_key());
}

Result<Answer> replace_key(const Options& options) {
  Options with_new_key = options;
  with_new_key.key_files.insert(with_new_key.key_files.begin(), options.file);
  Token token = TRY(Token::open(options.connection));
  const Address account = TRY(token.resolve(options.connection.profile.from));
  Wallet owner(token, account, TRY(load_keys(with_new_key)), print_notice);
  TRY(owner.replace_key(options.acknowledges));
  TRY(token.pin_latest_block());
  const wallet::AccountState state = TRY(owner.read_account());
  Fields fields;
  fields.text("account", to_hex0x(account)).text("key", to_hex0x(state.key));
  const std::string gap = add_balance(fields, token, state);
  return fields.take_unless_incomplete(gap);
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
  const std::string gap = add_balance(fields.text("account", to_hex0x(owner.account())), token, state);
  fields.amount("public", token, TRY(token.read_word("balanceOf(address)", {wallet::word_of(owner.account())})));
  fields.block(token.block());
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
  return fields.take_unless_incomplete(gap);
}

Result<Answer> show_payments(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const wallet::PaymentHistory history = TRY(TRY(open_wallet(token, options)).read_payments(options.first_block));
  std::vector<TextRow> rows{{"BLOCK", "TRANSACTION", "FROM", "TO", "AMOUNT", "REFERENCE"}};
  std::string gap;
  Fields fields;
  fields.number("first_block", static_cast<std::uint64_t>(history.first_block)).block(token.block());
  fields.json.key("payments").begin_array();
  for (const auto& [block, log_index, transaction, event, amount] : history.payments) {
    Fields payment;
    payment.block(block).number("log_index", log_index).text("transaction", to_hex0x(transaction));
    payment.text("from", to_hex0x(event.from)).text("to", to_hex0x(event.to)).decrypted(token, amount);
    fields.json.raw(payment.text("reference", event.reference).take().json);
    rows.push_back({std::to_string(block), to_hex0x(transaction), to_hex0x(event.from), to_hex0x(event.to),
                    amount ? token.format_amount(*amount) : "unreadable", event.reference});
    if (!amount) gap = kLacksEarlierKey;
  }
  fields.json.end_array();
  if (history.lacks_blocks)
    gap += fmt::format("{}this node has no blocks before {}; use another node, or pass --from-block",
                       gap.empty() ? "" : ". Also, ", history.first_block);
  Answer answer = fields.take_unless_incomplete(gap);
  answer.text = history.payments.empty() ? "no payments" : format_table(rows);
  return answer;
}

Result<Answer> show_holds(const Options& options) {
  Token token = TRY(Token::open(options.connection));
  const auto holds = TRY(TRY(open_wallet(token, options)).read_holds(options.hold_id));
  std::string text, gap;
  Fields fields;
  fields.json.key("holds").begin_array();
  for (const wallet::StoredHold& hold : holds) {
    const Answer one = render_hold(token, hold);
    text += (text.empty() ? "" : "\n") + one.text;
    fields.json.raw(one.json);
    if (!hold.amount) gap = kLacksEarlierKey;
  }
  fields.json.end_array();
  Answer answer = fields.take_unless_incomplete(gap);
  answer.text = holds.empty() ? "no holds" : text;
  return answer;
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
  Answer answer = render_payment(TRY(wallet::verify_receipt(receipt, token, options.trust)));
  answer.verdict = Verdict();
  return answer;
}

}  // namespace hanse::cli::confidential_verbs
