// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/text_table.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/shell/commands.hpp"
#include "client/requests/sending.hpp"
#include "client/requests/unseen_payment.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

using outbox::Payment;
using outbox::State;

struct OutboxOptions {
  shell::Profile profile;
  std::string id;
};

Result<outbox::Outbox> open_own_outbox(const shell::Profile& profile) {
  const auto group = TRY(client::connect(profile.endpoint));
  const KeyPair key = TRY(client::find_account(profile.accounts, profile.from, group->suite()));
  return client::open_outbox(profile.endpoint, address_of(key.suite, key.public_key), &key);
}

std::string describe_payment(const Payment& payment) {
  std::vector<TextRow> rows{{"id", payment.id}, {"status", std::string(name_of(payment.state))}};
  const bool is_call_known = payment.call.to || (!payment.digest.is_zero() && !payment.is_cancelling);
  if (is_call_known && !is_superseded(payment)) {
    rows.push_back({"to", payment.call.to ? to_hex0x(*payment.call.to) : "a new contract"});
    rows.push_back({"value", payment.call.value.to_decimal() + " wei"});
  }
  if (payment.transaction) rows.push_back({"transaction", to_hex0x(*payment.transaction)});
  if (payment.block_number > 0) rows.push_back({"block", std::to_string(payment.block_number)});
  if (payment.failure) rows.push_back({"reason", printable(payment.failure->text)});
  return format_table(rows);
}

Result<Answer> list_pending(const OutboxOptions& options) {
  outbox::Outbox box = TRY(open_own_outbox(options.profile));
  const std::vector<Payment> pending = TRY(box.store().find_unsettled());
  std::string text;
  JsonWriter json;
  json.begin_object().key("payments").begin_array();
  for (const Payment& payment : pending) {
    text += (text.empty() ? "" : "\n") + describe_payment(payment);
    json.raw(to_json(payment));
  }
  return Answer{text.empty() ? "no pending payments" : text, json.end_array().end_object().take()};
}

Result<Answer> finish_or_cancel(const OutboxOptions& options, bool cancels) {
  outbox::Outbox box = TRY(open_own_outbox(options.profile));
  const std::string id = TRY(parse_payment_id(options.id));
  if (cancels) TRY(box.cancel(id));
  const Payment payment = TRY(client::finish_payment(box, id));
  if (is_final(payment.state)) client::UnseenPayment::settle_id(box.store().path() + ".unseen", id);
  if (!cancels && is_superseded(payment)) TRY(outbox::check_content(payment, Hash()));
  const bool is_as_requested = is_final(payment.state) && (payment.state == State::succeeded) != cancels;
  return Answer{describe_payment(payment), to_json(payment), is_as_requested ? kDone : kFailed};
}

}  // namespace

void add_id_option(Command& command, std::string& id) {
  command.add_option("--id", id, "payment ID: repeating the command with this ID never sends a second transaction")
      ->check([](const std::string& value) {
        const auto valid = parse_payment_id(value);
        return valid ? "" : valid.error().text;
      });
}

void add_outbox(Commands& commands) {
  const auto options = std::make_shared<OutboxOptions>();
  Command& noun = commands.noun("outbox", "finish or cancel interrupted payments");
  Command& listing =
      commands.add(noun, "list", "list an account's payments whose outcome is not known yet",
                   "hanse outbox list --from test0", [options](Format) { return list_pending(*options); });
  Command& finishing = commands.add(noun, "finish", "send a payment if necessary, and fail unless it has succeeded",
                                    "hanse outbox finish INV-17 --from test0",
                                    [options](Format) { return finish_or_cancel(*options, false); });
  Command& cancelling = commands.add(noun, "cancel", "cancel a payment, and fail if it has already succeeded",
                                     "hanse outbox cancel INV-17 --from test0",
                                     [options](Format) { return finish_or_cancel(*options, true); });
  for (Command* command : {&finishing, &cancelling}) command->add_option("ID", options->id, "payment ID")->required();
  for (Command* command : {&listing, &finishing, &cancelling}) {
    add_account_options(*command, options->profile.from, options->profile.accounts)->required();
    add_endpoint_options(*command, options->profile.endpoint);
  }
}

}  // namespace hanse::cli
