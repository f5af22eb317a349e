// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Looks up payment IDs.
#include "node/queries/node_service.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::node {
namespace {

Result<port::GetPayment::Reply> look_up_payment(const GroupHost& host, const port::GetPayment& request) {
  const auto view = host.view();
  const GroupConfig& config = view->config();
  const auto record = TRY(state::find_payment(*view, request.sender, payment_key(config.suite, request.id)));
  if (!has_payment_ids(config.features)) return fail(Code::not_supported, "the group lacks {}", kPaymentIdsKey);
  port::GetPayment::Reply reply{record};
  if (!record || record->outcome != PaymentOutcome::reverted) return reply;
  if (const auto place = view->place_of(record->transaction).value_or(std::nullopt)) {
    Receipt receipt = view->receipt(place->number, place->index).value_or(Receipt());
    reply.message = std::move(receipt.message);
    reply.output = std::move(receipt.output);
  }
  return reply;
}

}  // namespace

void NodeService::handle(const port::GetPayment& request, port::ReplyTo<port::GetPayment> reply) {
  reply(look_up_payment(host_, request));
}

}  // namespace hanse::node
