// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/channel_transaction.hpp"

#include "apps/export/model/values.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::exporter {
namespace {

std::optional<std::int64_t> to_time_ms(const std::optional<fabric::Timestamp>& time) {
  if (!time || time->seconds < 0 || time->seconds > kTimestampMsMax / 1000) return std::nullopt;
  return (time->seconds * 1000) + std::clamp(time->nanos / 1'000'000, 0, 999);
}

void read_action(const fabric::ActionPayload& payload, ChannelTransaction& tx) {
  const auto proposal = decode_or_empty<fabric::ProposalPayload>(payload.proposal_payload);
  auto invocation = decode_or_empty<fabric::InvocationSpec>(proposal.input);
  if (invocation.spec && invocation.spec->input) tx.arguments = std::move(invocation.spec->input->args);
  if (!payload.action) return;
  for (const fabric::Endorsement& endorsement : payload.action->endorsements)
    tx.endorser_msp_ids.push_back(fabric::decode_committed<fabric::SerializedIdentity>(endorsement.endorser).msp_id);
  const auto response = fabric::decode_committed<fabric::ResponsePayload>(payload.action->response_payload);
  auto action = fabric::decode_committed<fabric::ChaincodeAction>(response.action);
  tx.response = std::move(action.response);
  if (!action.event.empty()) tx.event = fabric::decode_committed<fabric::ChaincodeEvent>(action.event);
  tx.results = fabric::decode_committed<fabric::ReadWriteSet>(action.results);
}

}  // namespace

ChannelTransaction read_channel_transaction(std::string_view envelope) {
  const auto payload = fabric::open_committed_payload(fabric::decode_committed<fabric::Envelope>(envelope).payload);
  if (!payload) return {};
  ChannelTransaction tx{.type = payload->channel.type,
                        .id = payload->channel.tx_id,
                        .time_ms = to_time_ms(payload->channel.timestamp),
                        .creator = fabric::decode_committed<fabric::SerializedIdentity>(payload->signer.creator)};
  if (tx.type != fabric::HeaderType::endorser_transaction) return tx;
  const auto extension = fabric::decode_committed<fabric::HeaderExtension>(payload->channel.extension);
  if (extension.chaincode) tx.chaincode = extension.chaincode->name;
  const auto actions = fabric::decode_committed<fabric::TransactionActions>(payload->data).actions;
  if (!actions.empty()) read_action(fabric::decode_committed<fabric::ActionPayload>(actions.front().payload), tx);
  return tx;
}

}  // namespace hanse::exporter
