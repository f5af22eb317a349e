// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/whole_block.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::uint64_t kHistoryBlocksMax = 128;

// eth_feeHistory, from its newest block down. Only imported blocks have a base fee; in the others, all that a
// transaction pays for its gas is a tip.
struct FeeHistory {
  struct Block {
    double gas_used_ratio = 0;
    std::vector<U256> rewards;  // of each percentile; none: nobody paid
    U256 base_fee;
  };
  port::Caller<port::NodePort> node;
  std::uint64_t left = 0;
  std::vector<double> percentiles;
  bool with_rewards = false;
  GroupConfig config;
  BlockNumber oldest = 0;
  std::vector<Block> blocks;  // newest first
  bool ends_in_import = false;
  U256 next_base_fee;
  bool has_blobs = false;  // The blob fees of imported blocks are unknown.
};

// What was paid for a unit of gas, at each percentile of the gas that was paid for.
std::vector<U256> rewards_of(std::vector<Receipt> receipts, const std::vector<double>& percentiles) {
  std::erase_if(receipts, [](const Receipt& receipt) { return receipt.gas_used == 0; });  // refused: it paid nothing
  if (receipts.empty()) return {};
  std::ranges::sort(receipts, {}, &Receipt::effective_gas_price);
  double all = 0;
  for (const Receipt& receipt : receipts) all += static_cast<double>(receipt.gas_used);
  std::vector<U256> rewards;
  std::size_t at = 0;
  double sum = static_cast<double>(receipts[0].gas_used);
  for (const double percentile : percentiles) {
    while (sum < all * percentile / 100 && at + 1 < receipts.size())
      sum += static_cast<double>(receipts[++at].gas_used);
    rewards.push_back(receipts[at].effective_gas_price);
  }
  return rewards;
}

void write_rewards(JsonWriter& json, const FeeHistory& history) {
  // Clients derive their tip from these values, so none is below the price that the group requires at present.
  const U256& price_min = history.config.gas_price;
  json.key("reward").begin_array();
  for (auto block = history.blocks.rbegin(); block != history.blocks.rend(); ++block) {
    json.begin_array();
    for (std::size_t i = 0; i < history.percentiles.size(); ++i)
      json.quantity(block->rewards.empty() ? price_min : std::max(price_min, block->rewards[i]));
    json.end_array();
  }
  json.end_array();
}

std::string history_json(const FeeHistory& history) {
  JsonWriter json;
  const std::size_t count = history.blocks.size();
  const auto write = [&](std::string_view name, std::size_t size, std::string_view each) {
    json.key(name).begin_array();
    for (std::size_t i = 0; i < size; ++i) json.raw(each);
    json.end_array();
  };
  json.begin_object().key("oldestBlock").quantity(static_cast<std::uint64_t>(history.oldest));
  json.key("baseFeePerGas").begin_array();
  for (auto block = history.blocks.rbegin(); block != history.blocks.rend(); ++block) json.quantity(block->base_fee);
  json.quantity(history.next_base_fee).end_array();
  if (!history.has_blobs) {
    write("baseFeePerBlobGas", count + 1, "\"0x1\"");
    write("blobGasUsedRatio", count, "0");
  }
  json.key("gasUsedRatio").begin_array();
  for (auto block = history.blocks.rbegin(); block != history.blocks.rend(); ++block)
    json.raw(fmt::format("{}", block->gas_used_ratio));
  json.end_array();
  if (history.with_rewards) write_rewards(json, history);
  return json.end_object().take();
}

void add_block(FeeHistory history, port::BlockRef block, Reply reply);

void send_history(FeeHistory history, Reply reply) {
  if (!history.ends_in_import) {
    reply(history_json(history));
    return;
  }
  const auto node = history.node;
  const port::GetBlock next{history.oldest + std::ssize(history.blocks)};
  auto write = [history = std::move(history)](const port::BlockView& block) mutable {
    if (const auto old = imported_block_of(block.header)) history.next_base_fee = old->base_fee.value_or(U256());
    return history_json(history);
  };
  node->send(next, answer_with(std::move(reply), node_error, std::move(write)));
}

void go_on(FeeHistory history, Reply reply) {
  if (--history.left == 0 || history.oldest == 0) {
    send_history(std::move(history), std::move(reply));
    return;
  }
  const BlockNumber below = history.oldest - 1;
  add_block(std::move(history), below, std::move(reply));
}

// The history ends above a block that the node does not keep: fewer blocks than were asked for are allowed.
void end_with(const Error& error, const FeeHistory& history, Reply reply) {
  if (error.code == Code::not_supported && !history.blocks.empty()) send_history(history, std::move(reply));
  else reply(std::unexpected(node_error(error)));
}

void add_fees(FeeHistory history, const BlockHeader& header, std::vector<U256> rewards, Reply reply) {
  const auto head = ethereum_head_of(header);
  const std::uint64_t gas_limit = head ? head->gas_limit : history.config.block_gas_limit;
  const auto limit = static_cast<double>(std::max<std::uint64_t>(gas_limit, 1));
  FeeHistory::Block block{static_cast<double>(header.gas_used) / limit, std::move(rewards), {}};
  if (const auto old = imported_block_of(header)) {
    block.base_fee = old->base_fee.value_or(U256());
    for (U256& reward : block.rewards) std::ignore = subtract_from(reward, std::min(reward, block.base_fee));
    history.ends_in_import |= history.blocks.empty();
    history.has_blobs |= old->blob_gas_used.value_or(0) > 0 || old->excess_blob_gas.value_or(0) > 0;
  }
  history.blocks.push_back(std::move(block));
  history.oldest = header.number;
  go_on(std::move(history), std::move(reply));
}

void add_block(FeeHistory history, port::BlockRef block, Reply reply) {
  const auto node = history.node;
  node->send(port::GetBlock{block, false},
             [history = std::move(history), reply = std::move(reply)](Result<port::BlockView> view) mutable {
               if (!view) return end_with(view.error(), history, std::move(reply));
               if (history.percentiles.empty() || view->transaction_hashes.empty())
                 return add_fees(std::move(history), view->header, {}, std::move(reply));
               const auto node = history.node;
               node->send(port::GetBlockReceipts{view->hash},
                          [history = std::move(history), header = std::move(view->header),
                           reply = std::move(reply)](Result<std::vector<Receipt>> receipts) mutable {
                            if (!receipts) return end_with(receipts.error(), history, std::move(reply));
                            auto rewards = rewards_of(std::move(*receipts), history.percentiles);
                            add_fees(std::move(history), header, std::move(rewards), std::move(reply));
                          });
             });
}

// The node reads whole blocks in a job of clients, and what is asked from its answer is answered there too. So a
// question for block 0, which is empty, takes what follows off the thread that serves sockets.
void in_a_job(const port::Caller<port::NodePort>& node, std::move_only_function<void()> work) {
  node->send(port::GetBlock{BlockNumber{0}, true}, [work = std::move(work)](const auto&) mutable { work(); });
}

}  // namespace

void gas_price(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const auto& info) {
                     return JsonWriter().quantity(info.config.gas_price).take();
                   }));
}

void fee_history(const Group& group, Params& params, Reply reply) {
  FeeHistory history{.node = group.node};
  history.left = std::min(params.quantity(0, "block count"), kHistoryBlocksMax);   // fewer than asked for is allowed
  const port::BlockRef newest = params.block_ref(1, "newest block");
  history.percentiles = params.numbers(2, "percentiles");
  history.with_rewards = params.has(2);
  const std::vector<double>& percentiles = history.percentiles;
  if (!params.ok()) return reply(params.refusal());
  if (!std::ranges::is_sorted(percentiles) ||
      (!percentiles.empty() && (percentiles.front() < 0 || percentiles.back() > 100)))
    return reply(refuse(kServerError, "invalid reward percentile: expected ascending numbers from 0 to 100"));
  if (history.left == 0) return reply(history_json(history));
  in_a_job(group.node, [node = group.node, history = std::move(history), newest, reply = std::move(reply)]() mutable {
    node->send(port::GetGroupInfo{}, then(std::move(reply), node_error,
                                          [history = std::move(history), newest](auto& info, Reply reply) mutable {
                                            history.config = std::move(info.config);
                                            add_block(std::move(history), newest, std::move(reply));
                                          }));
  });
}

}  // namespace hanse::rpc::web3
