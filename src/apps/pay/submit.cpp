// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/submit.hpp"

#include <future>
#include <thread>

#include "base/hex.hpp"
#include "client/requests/sending.hpp"
#include "codec/json_writer.hpp"
#include "os/poll_until.hpp"

namespace hanse::pay {
namespace {

Result<void> drive_outbox(outbox::Outbox& outbox, std::vector<outbox::Payment> payments, Refusals& refusals) {
  using Clock = std::chrono::steady_clock;
  TRY(outbox.add(std::move(payments)));
  for (auto progress_at = Clock::now(); !outbox.store().open_payments().all().empty();) {
    const bool has_progressed = TRY(outbox.advance());
    for (const auto& [id, payment] : outbox.store().finished())
      if (payment.state == outbox::State::not_sent) refusals[id] = payment.failure.value_or(outbox::Failure()).text;
    if (has_progressed) progress_at = Clock::now();
    else if (Clock::now() - progress_at < std::chrono::seconds(5)) std::this_thread::sleep_for(kDefaultPollInterval);
    else return fail(Code::timeout, "{}", outbox.explain_wait(outbox.store().open_payments().all().front()));
  }
  return {};
}

sdk::Request request_to_send(const Address& account, const outbox::Payment& payment) {
  JsonWriter json;
  json.begin_array().begin_object().key("from").hex(account).key("to").hex(payment.call.to.value_or(Address()));
  json.key("data").hex(payment.call.input).key("gas").quantity(payment.call.gas_limit);
  if (payment.call.chain_id) json.key("chainId").quantity(*payment.call.chain_id);
  return {"eth_sendTransaction", json.key("idempotencyKey").text(payment.id).end_object().end_array().take()};
}

// A signer responds to a batch when all of it is executed, so several batches keep it busy.
std::vector<sdk::Response> ask_in_parallel(std::span<const sdk::Transport> connections,
                                           std::span<const sdk::Request> requests) {
  std::vector<std::future<std::vector<sdk::Response>>> parts;
  for (const sdk::Transport& connection : connections) {
    const std::size_t count = requests.size() / (connections.size() - parts.size());
    parts.push_back(std::async(std::launch::async, connection, requests.first(count)));
    requests = requests.subspan(count);
  }
  std::vector<sdk::Response> responses;
  for (auto& part : parts) std::ranges::move(part.get(), std::back_inserter(responses));
  return responses;
}

Result<void> ask_signer(const std::vector<sdk::Transport>& connections, const Address& account,
                        const std::vector<outbox::Payment>& payments, Refusals& refusals) {
  constexpr std::int32_t kReverted = 3, kOutcomeUnknown = -32002;
  std::vector<sdk::Request> requests;
  requests.reserve(payments.size());
  for (const outbox::Payment& payment : payments) requests.push_back(request_to_send(account, payment));
  const std::vector<sdk::Response> responses = ask_in_parallel(connections, requests);
  Result<void> all;
  for (std::size_t i = 0; i < payments.size(); ++i) {
    const Result<std::string>& result = responses[i].result;
    if (result || result.error().rpc_code == kReverted) continue;
    const Error& error = result.error();
    if (error.rpc_code == 0 || error.rpc_code == kOutcomeUnknown || error.text.contains("is busy")) all = pass(result);
    else refusals[payments[i].id] = error.text;
  }
  return all;
}

}  // namespace

// The ledger remembers the IDs, so the outbox needs no file.
Result<Submit> submit_with_key(const client::Endpoint& endpoint, const KeyPair& key) {
  auto outbox = TRY(outbox::Outbox::open({.account = address_of(key.suite, key.public_key),
                                          .nodes = {client::connector_of(endpoint)},
                                          .sign = client::signer_of(key)}));
  return [shared = std::make_shared<outbox::Outbox>(std::move(outbox))](std::vector<outbox::Payment> payments,
                                                                        Refusals& refusals) {
    return drive_outbox(*shared, std::move(payments), refusals);
  };
}

Result<Submit> submit_to_signer(const net::ServerUrl& signer, const Address& account) {
  constexpr std::uint32_t kTimeoutMs = 40'000;  // A signer responds within 30 s.
  std::vector<sdk::Transport> connections(8);
  for (sdk::Transport& one : connections) one = sdk::batching_transport(signer, kTimeoutMs);
  if (!TRY(sdk::call_one(connections.front(), {"eth_accounts", "[]"})).contains(to_hex0x(account)))
    return fail(Code::bad_request, "the signer's token does not allow payments from {}", to_hex0x(account));
  return std::bind_front(ask_signer, std::move(connections), account);
}

}  // namespace hanse::pay
