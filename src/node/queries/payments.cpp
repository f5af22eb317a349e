// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Looks up payment IDs.
#include "node/queries/node_service.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::node {
namespace {

Result<port::GetPayment::Reply> look_up_payment(const GroupHost& host, const port::GetPayment& request,
                                                bool is_current) {
  const auto view = host.view();
  const GroupConfig& config = view->config();
  const auto record = TRY(state::find_payment(*view, request.sender, payment_key(config.suite, request.id)));
  if (!record && !is_current)
    return fail(Code::not_current,
                "this node cannot confirm that its block {} is the latest: it is behind, cut off from the sealers or "
                "not a member of the group",
                view->head().number);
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
  // A development chain, which has its own pool, makes every block itself.
  reply(look_up_payment(host_, request, read_pool_ || host_.status().core.is_current));
}

}  // namespace hanse::node
