// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco {
namespace {

using Status = port::GetStatus::Reply;

void from_status(const Group& group, Reply reply, std::string (*write)(const Status&)) {
  group.node->send(port::GetStatus{}, answer_with(std::move(reply), node_error, write));
}

// A text that is neither an address nor a path is treated as an empty account.
void from_account(const Group& group, Params& params, Reply reply, std::string (*write)(const port::GetAccount::Reply&)) {
  const std::string text = params.text(2, "address");
  if (!params.ok()) return reply(params.refusal());
  if (group.is_wasm_port && group.is_path(text)) {
    group.node->send(port::GetAccount{.path = text}, answer_with(std::move(reply), node_error, write));
    return;
  }
  const auto address = fixed_from_hex<20>(text);
  if (!address) return reply(write({}));
  group.node->send(port::GetAccount{.address = *address, .skips_pool = true},
                   answer_with(std::move(reply), node_error, write));
}

JsonWriter& write_usage(JsonWriter& json, const port::Usage& usage) {
  json.key("transactions").number(usage.transactions).key("gas").number(usage.gas);
  return json.key("sentBytes").number(usage.sent_bytes).key("storedBytes").number(usage.stored_bytes);
}

std::string usage_json(const port::GetUsage::Reply& page, const ClientTraffic& clients) {
  JsonWriter json;
  json.begin_object().key("lastBlock").number(page.last);
  write_usage(json.key("total").begin_object(), page.total).end_object();
  json.key("accounts").begin_array();
  for (const auto& [sender, usage] : page.senders)
    write_usage(json.begin_object().key("account").hex(sender), usage).end_object();
  json.end_array().key("node").begin_object().key("storeBytes").number(page.store_bytes);
  json.key("peerBytesIn").number(page.peer_bytes_in).key("peerBytesOut").number(page.peer_bytes_out);
  json.key("clientBytesIn").number(clients.bytes_in.value()).key("clientBytesOut").number(clients.bytes_out.value());
  return json.end_object().end_object().take();
}

}  // namespace

void get_code(const Group& group, Params& params, Reply reply) {
  from_account(group, params, std::move(reply), [](const port::GetAccount::Reply& account) -> std::string {
    return account.code.empty() ? "\"\"" : JsonWriter().hex(account.code).take();
  });
}

void get_abi(const Group& group, Params& params, Reply reply) {
  from_account(group, params, std::move(reply),
               [](const port::GetAccount::Reply& account) { return JsonWriter().text(account.abi).take(); });
}

void get_pbft_view(const Group& group, Params&, Reply reply) {
  from_status(group, std::move(reply), [](const Status& status) { return std::to_string(status.view); });
}

void get_pending_tx_size(const Group& group, Params&, Reply reply) {
  from_status(group, std::move(reply), [](const Status& status) { return std::to_string(status.pending); });
}

void get_total_transaction_count(const Group& group, Params&, Reply reply) {
  from_status(group, std::move(reply), [](const Status& status) {
    JsonWriter json;
    json.begin_object().key("blockNumber").number(status.number);
    json.key("transactionCount").number(status.transaction_count);
    return json.key("failedTransactionCount").number(status.failed_transaction_count).end_object().take();
  });
}

void get_group_usage(const Group& group, Params& params, Reply reply) {
  port::GetUsage request{.first = params.integer(2, "first block"), .last = params.integer(3, "last block")};
  if (params.has(4)) request.sender = params.address(4, "account");
  if (!params.ok()) return reply(params.refusal());
  const auto write = [clients = group.traffic](const auto& page) { return usage_json(page, *clients); };
  group.node->send(request, answer_with(std::move(reply), node_error, write));
}

}  // namespace hanse::rpc::fisco
