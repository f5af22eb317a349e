// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/auth/client.hpp"
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/filters.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {
namespace {

using Node = port::Caller<port::NodePort>;
using FilterPtr = std::shared_ptr<Filter>;

std::string hashes_json(const std::vector<Hash>& hashes) {
  JsonWriter json(2 + hashes.size() * 69);
  json.begin_array();
  for (const Hash& hash : hashes) json.hex(hash);
  return json.end_array().take();
}

std::string caller_name(const Params& params) { return params.client() ? params.client()->caller().name : ""; }

FilterPtr make_filter(const Params& params, FilterKind kind, LogFilterParam logs = {}) {
  auto filter = std::make_shared<Filter>(kind, std::move(logs));
  filter->owner = caller_name(params);
  return filter;
}

FilterPtr own_filter(const Group& group, const Params& params, const std::string& id) {
  FilterPtr filter = group.filters->find(id, Filters::Clock::now());
  return filter && filter->owner == caller_name(params) ? filter : nullptr;
}

// A filter begins with what comes after `told`.
void add(const Group& group, FilterPtr filter, std::uint64_t told, Reply reply) {
  filter->told = told;
  reply(JsonWriter().text(group.filters->add(std::move(filter), Filters::Clock::now())).take());
}

void begin_with_next_block(const Group& group, FilterPtr filter, Reply reply) {
  group.node->send(port::GetHead{}, then(std::move(reply), node_error, [group, filter](const auto& head, Reply reply) {
                     add(group, filter, static_cast<std::uint64_t>(head.number), std::move(reply));
                   }));
}

FilterPtr find(const Group& group, Params& params, Reply& reply) {  // null: answered
  const std::string id = params.text(0, "filter id");
  if (!params.ok()) return reply(params.refusal()), nullptr;
  FilterPtr filter = own_filter(group, params, id);
  if (!filter) reply(refuse(kServerError, "filter not found"));
  const auto& client = params.client();
  if (!filter || !client || filter->kind != FilterKind::pending) return filter;
  // The filter outlives changes to its owner's role. Each API has its own name for the method that creates it.
  if (client->allows({"newPendingTransactionFilter", classes::kPool})) return filter;
  const auto allowed = client->authorise({"eth_newPendingTransactionFilter", classes::kPool});
  if (allowed) return filter;
  reply(refuse(kAccessDenied, allowed.error().text));
  return nullptr;
}

void answer_new_blocks(const Node& node, const FilterPtr& filter, Reply reply) {
  const std::uint64_t told = filter->told;
  node->send(port::WaitBlocks{static_cast<BlockNumber>(told)},
             answer_with(std::move(reply), node_error, [filter, told](const std::vector<Hash>& hashes) -> std::string {
               return filter->move_on(told, told + hashes.size()) ? hashes_json(hashes) : "[]";
             }));
}

void answer_new_transactions(const Node& node, const FilterPtr& filter, Reply reply) {
  const std::uint64_t told = filter->told;
  node->send(port::WaitTransactions{told},
             answer_with(std::move(reply), node_error, [filter, told](const auto& news) -> std::string {
               return filter->move_on(told, news.place) ? hashes_json(news.hashes) : "[]";
             }));
}

// The logs of blocks after `told` up to `last`; of fewer, when they are too many for one answer: the next question
// brings the others.
void answer_new_logs(const Node& node, const FilterPtr& filter, BlockNumber told, BlockNumber last, Reply reply) {
  const auto* from = std::get_if<BlockNumber>(&filter->logs.first);
  const auto* to = std::get_if<BlockNumber>(&filter->logs.last);
  port::GetLogs query{.first = std::max(told + 1, from ? *from : 0), .last = std::min(last, to ? *to : last)};
  if (filter->logs.block || query.first > query.last) return reply("[]");
  query.addresses = filter->logs.addresses, query.topics = filter->logs.topics;
  const BlockNumber half = query.first + (query.last - query.first) / 2;
  node->send(query, [node, filter, told, last, half, divisible = query.first < query.last,
                     reply = std::move(reply)](Result<std::vector<port::GetLogs::Entry>> entries) mutable {
    if (!entries && entries.error().code == Code::too_large && divisible)
      return answer_new_logs(node, filter, told, half, std::move(reply));
    if (!entries) return reply(std::unexpected(node_error(entries.error())));
    reply(filter->move_on(static_cast<std::uint64_t>(told), static_cast<std::uint64_t>(last)) ? logs_json(*entries)
                                                                                              : "[]");
  });
}

}  // namespace

void new_filter(const Group& group, Params& params, Reply reply) {
  const auto filter = make_filter(params, FilterKind::logs, params.log_filter(0));
  if (!params.ok()) return reply(params.refusal());
  begin_with_next_block(group, filter, std::move(reply));
}

void new_block_filter(const Group& group, Params& params, Reply reply) {
  begin_with_next_block(group, make_filter(params, FilterKind::blocks), std::move(reply));
}

void new_pending_transaction_filter(const Group& group, Params& params, Reply reply) {
  const FilterPtr filter = make_filter(params, FilterKind::pending);
  group.node->send(port::WaitTransactions{},
                   then(std::move(reply), node_error, [group, filter](const auto& pool, Reply reply) {
                     add(group, filter, pool.place, std::move(reply));
                   }));
}

void get_filter_changes(const Group& group, Params& params, Reply reply) {
  const FilterPtr filter = find(group, params, reply);
  if (!filter) return;
  if (filter->kind == FilterKind::blocks) return answer_new_blocks(group.node, filter, std::move(reply));
  if (filter->kind == FilterKind::pending) return answer_new_transactions(group.node, filter, std::move(reply));
  const auto told = static_cast<BlockNumber>(filter->told.load());
  group.node->send(port::GetHead{},
                   then(std::move(reply), node_error, [node = group.node, filter, told](const auto& head, Reply reply) {
                     answer_new_logs(node, filter, told, head.number, std::move(reply));
                   }));
}

void get_filter_logs(const Group& group, Params& params, Reply reply) {
  const FilterPtr filter = find(group, params, reply);
  if (!filter) return;
  if (filter->kind != FilterKind::logs) return reply(refuse(kServerError, "filter not found: not a log filter"));
  answer_logs(group.node, filter->logs, std::move(reply));
}

void uninstall_filter(const Group& group, Params& params, Reply reply) {
  const std::string id = params.text(0, "filter id");
  if (!params.ok()) return reply(params.refusal());
  reply(own_filter(group, params, id) && group.filters->remove(id) ? "true" : "false");
}

}  // namespace hanse::rpc::web3
