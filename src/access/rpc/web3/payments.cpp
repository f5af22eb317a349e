// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/payments.hpp"

#include "access/rpc/revert_reason.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {

port::GetPayment read_payment_query(Params& params) {
  const Address sender = params.address(0, "account");
  const std::string text = params.text(1, "payment ID");
  const auto id = parse_payment_id(text);
  if (!id) params.refuse("invalid params: " + id.error().text);
  // A client that hashes another spelling into its transaction would never find the payment.
  if (id && *id != text)
    params.refuse("invalid params: give and hash the payment ID without surrounding spaces or quotes");
  return {sender, text};
}

Outcome payment_outcome(const std::string& id, const Result<port::GetPayment::Reply>& found) {
  if (!found && found.error().code == Code::not_supported) return refuse(kMethodNotFound, found.error().text);
  if (!found) return std::unexpected(node_error(found.error()));
  const auto& [record, message, output] = *found;
  if (!record) return "null";
  JsonWriter json;
  json.begin_object().key("id").text(id).key("status").text(name_of(record->outcome));
  json.key("transactionHash").hex(record->transaction);
  json.key("blockNumber").quantity(static_cast<std::uint64_t>(record->block_number)).key("contractAddress");
  record->contract ? json.hex(*record->contract) : json.null();
  json.key("digest").hex(record->digest).key("reason");
  if (record->outcome != PaymentOutcome::reverted) return json.null().end_object().take();
  json.text(message.empty() || !output.empty() ? revert_text(output) : message).key("revertData").hex(output);
  return json.end_object().take();
}

void get_payment(const Group& group, Params& params, Reply reply) {
  const port::GetPayment request = read_payment_query(params);
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  group.node->send(request,
                   [id = request.id, reply = std::move(reply)](const Result<port::GetPayment::Reply>& found) mutable {
                     reply(payment_outcome(id, found));
                   });
}

}  // namespace hanse::rpc::web3
