// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/shapes.hpp"

namespace hanse::rpc::web3 {
namespace {

BlockNumber number_of(const BlockParam& block, BlockNumber head) {
  if (const auto* number = std::get_if<BlockNumber>(&block)) return *number;
  const auto* word = std::get_if<BlockWord>(&block);
  if (!word || *word == BlockWord::earliest) return 0;
  return *word == BlockWord::pending ? head + 1 : head;
}

void send_range(const port::Caller<port::NodePort>& node, port::GetLogs request, Reply reply) {
  node->send(std::move(request), answer_with(std::move(reply), node_error, logs_json));
}

// A range that reaches the head, other than by its number, is complete only on a current node.
void send_up_to_head(const port::Caller<port::NodePort>& node, port::GetLogs request, BlockParam first, BlockParam last,
                     bool must_be_current, Reply reply) {
  must_be_current |= !std::holds_alternative<BlockNumber>(last) && last != BlockParam(BlockWord::earliest);
  auto send = [=, request = std::move(request)](const port::GetHead::Reply& head, Reply reply) mutable {
    const BlockNumber named = number_of(last, head.number);
    request.first = number_of(first, head.number);
    request.last = std::min(named, head.number);
    if (named > head.number && !must_be_current)
      send_up_to_head(node, std::move(request), first, last, true, std::move(reply));
    else if (request.first > named) reply(refuse(kInvalidParams, "invalid block range params"));
    else if (request.first > request.last) reply("[]");  // wholly beyond the latest block
    else send_range(node, std::move(request), std::move(reply));
  };
  node->send(port::GetHead{must_be_current}, then(std::move(reply), node_error, std::move(send)));
}

// Who heard of a block from one node may ask the next one for its events before that has it. An answer without them
// would read as "there were none", and the client would never ask again. So the last block that a client names is
// waited for.
constexpr std::uint32_t kBlockWaitMs = 1'000;

enum class Beyond : std::uint8_t { refused, left_out };  // what a range names that does not come

void reject_range(const port::GetHead::Reply& head, Reply reply) {
  reply(refuse(kInvalidParams,
               fmt::format("block range extends beyond current head block: the latest block is {}", head.number)));
}

void logs_to_named_block(const Group& group, Params& params, Reply reply, Beyond beyond) {
  LogFilterParam filter = params.log_filter(0);
  if (!params.ok()) return reply(params.refusal());
  const auto* last = std::get_if<BlockNumber>(&filter.last);
  if (filter.block || last == nullptr) return answer_logs(group.node, std::move(filter), std::move(reply));
  const auto go_on = [node = group.node, named = *last, beyond, filter = std::move(filter)](
                         const port::GetHead::Reply& head, Reply reply) mutable {
    if (named <= head.number) return answer_logs(node, std::move(filter), std::move(reply));
    const auto answer = [node, beyond, filter = std::move(filter)](const std::vector<Hash>& come, Reply reply) mutable {
      if (!come.empty() || beyond == Beyond::left_out) return answer_logs(node, std::move(filter), std::move(reply));
      node->send(port::GetHead{.must_be_current = true}, then(std::move(reply), node_error, &reject_range));
    };
    node->send(port::WaitBlocks{named - 1, kBlockWaitMs}, then(std::move(reply), node_error, answer));
  };
  group.node->send(port::GetHead{}, then(std::move(reply), node_error, go_on));
}

}  // namespace

std::string logs_json(const std::vector<port::GetLogs::Entry>& entries) {
  JsonWriter json(entries.size() * 700);
  json.begin_array();
  for (const auto& entry : entries) {
    const Place place{entry.block_hash, entry.block_number, entry.transaction_index, entry.block_time_ms};
    write_log(json, entry.log, place, entry.transaction_hash, entry.log_index, entry.path);
  }
  return json.end_array().take();
}

void get_logs(const Group& group, Params& params, Reply reply) {
  logs_to_named_block(group, params, std::move(reply), Beyond::refused);
}

void get_logs_so_far(const Group& group, Params& params, Reply reply) {
  logs_to_named_block(group, params, std::move(reply), Beyond::left_out);
}

void answer_logs(const port::Caller<port::NodePort>& node, LogFilterParam filter, Reply reply) {
  if (std::holds_alternative<Hash>(filter.first) || std::holds_alternative<Hash>(filter.last))
    return reply(
        refuse(kInvalidParams,
               "invalid params: fromBlock, toBlock: expected a block number or tag; use blockHash for a hash"));
  port::GetLogs request{.addresses = std::move(filter.addresses), .topics = std::move(filter.topics)};
  if (filter.block) {
    node->send(port::GetBlock{*filter.block, false},
               then(std::move(reply), node_error,
                    [node, request = std::move(request)](const port::BlockView& block, Reply reply) mutable {
                      request.first = request.last = block.header.number;
                      send_range(node, std::move(request), std::move(reply));
                    }));
    return;
  }
  send_up_to_head(node, std::move(request), filter.first, filter.last, false, std::move(reply));
}

}  // namespace hanse::rpc::web3
