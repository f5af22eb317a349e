// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The actions of `hanse confidential` that need an auditor's key.
#include "cli/confidential/confidential_actions.hpp"
#include "cli/confidential/confidential_fields.hpp"
#include "client/confidential/auditor.hpp"
#include "client/confidential/key_file.hpp"

namespace hanse::cli::confidential_verbs {
namespace {

using wallet::Token;

// Prints the calls if the run is dry, and otherwise sends them in order.
Result<void> send_calls(Token& token, const Options& options, std::span<const Bytes> calls, Fields& fields) {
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
  return {};
}

Result<void> require_sender(const Options& options) {
  if (options.is_dry_run || !options.connection.profile.from.empty()) return {};
  return fail(Code::bad_request, "specify --from, or use --dry-run to print the call data for someone else to send");
}

std::string describe_gap(const wallet::MissingKeys& keys) { return keys.empty() ? "" : wallet::describe_missing(keys); }

void add_accounts(Fields& fields, const Token& token, const wallet::Audit& audit) {
  fields.json.key("accounts").begin_array();
  for (const wallet::AuditedAccount& one : audit.accounts) {
    const std::string address = to_hex0x(one.address);
    const bool lags = one.oldest_epoch < audit.epoch;
    Fields account;
    const bool is_complete = one.unreadable_count == 0;
    account.text("account", address)
        .sum("amount", token, one.balance, is_complete)
        .sum("held", token, one.held, is_complete);
    account.number("oldest_epoch", one.oldest_epoch).number("unreadable", one.unreadable_count);
    account.json.key("lags").boolean(lags);
    fields.json.raw(account.take().json);
    if (lags) fields.rows.push_back({"lagging", fmt::format("{} has funds in epoch {}", address, one.oldest_epoch)});
    if (one.unreadable_count > 0)
      fields.rows.push_back({"unreadable", fmt::format("{} buckets or holds of {}", one.unreadable_count, address)});
  }
  fields.json.end_array();
}

void add_holds(Fields& fields, const Token& token, const wallet::Audit& audit) {
  fields.json.key("holds").begin_array();
  for (const wallet::StoredHold& hold : audit.holds) {
    fields.json.raw(render_hold(token, hold).json);
    const std::string amount = hold.amount ? token.format_amount(*hold.amount) : "an unreadable amount";
    fields.rows.push_back({fmt::format("hold {}", hold.id),
                           fmt::format("{} from {} to {}", amount, to_hex0x(hold.from), to_hex0x(hold.to))});
  }
  fields.json.end_array();
}

}  // namespace

Result<Answer> set_auditor(const Options& options) {
  TRY(require_sender(options));
  const auto key = TRY(load_only_key(options));
  Token token = TRY(Token::open(options.connection));
  if (!options.is_dry_run) TRY(wallet::check_keys_differ(key, TRY(token.load_signer())));
  const Bytes call = TRY(wallet::prepare_set_auditor(token, key));
  Fields fields;
  TRY(send_calls(token, options, {&call, 1}, fields.text("key", to_hex0x(key.public_key()))));
  return fields.take();
}

Result<Answer> seize(const Options& options, wallet::Operation operation) {
  TRY(require_sender(options));
  const auto keys = TRY(load_keys(options));
  Token token = TRY(Token::open(options.connection));
  if (!options.is_dry_run) TRY(wallet::check_may_seize(token));
  const Address account = TRY(token.resolve(options.account));
  const Address to = TRY(token.resolve(options.to));
  const wallet::Seizure seizure = TRY(wallet::prepare_seizure(token, keys, operation, account, to, options.reference));
  Fields fields;
  fields.amount("amount", token, seizure.amount).number("unreadable", seizure.unreadable_count);
  TRY(send_calls(token, options, seizure.calls, fields));
  return fields.take_unless_incomplete(describe_gap(seizure.missing_keys));
}

Result<Answer> audit(const Options& options) {
  const auto keys = TRY(load_keys(options));
  Token token = TRY(Token::open(options.connection));
  const wallet::Audit result = TRY(wallet::audit_token(token, keys));
  const bool is_complete = result.missing_keys.empty();
  Fields fields;
  fields.block(token.block()).number("epoch", result.epoch).amount("supply", token, result.supply);
  fields.amount("pool", token, result.pool).sum("balances", token, result.balances, is_complete);
  fields.sum("held", token, result.held, is_complete).json.key("adds_up").boolean(result.adds_up());
  add_accounts(fields, token, result);
  add_holds(fields, token, result);
  if (is_complete)
    fields.rows.push_back({"result", fmt::format("{} accounts and {} holds {} to the pool", result.accounts.size(),
                                                 result.holds.size(), result.adds_up() ? "add up" : "DO NOT add up")});
  return fields.take(result.verdict());
}

}  // namespace hanse::cli::confidential_verbs
