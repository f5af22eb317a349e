// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/batch_transport.hpp"
#include "apps/migration/replay/block_source.hpp"
#include "base/display/printable.hpp"
#include "base/hex.hpp"

namespace hanse::replay {
namespace {

std::string_view unquoted(std::string_view json) {
  return json.size() >= 2 && json.front() == '"' ? json.substr(1, json.size() - 2) : json;
}

class RpcSource final : public BlockSource {
 public:
  explicit RpcSource(net::ServerUrl url) : url_(std::move(url)), transport_(sdk::batching_transport(url_)) {}

  Result<std::optional<BlockNumber>> head() override {
    const auto text = call_one(transport_, {"eth_blockNumber"});
    if (!text) return fail(text.error(), "{}: eth_blockNumber: {}", url_, printable(text.error().text));
    const auto number = U256::from_quantity(unquoted(*text));
    if (!number || *number > U256(std::numeric_limits<BlockNumber>::max() / 2))
      return fail(Code::bad_encoding, "{}: eth_blockNumber does not return a block number", url_);
    return std::optional(static_cast<BlockNumber>(number->limbs[0]));
  }

  Result<std::vector<Bytes>> read(BlockNumber first, BlockNumber last) override {
    auto blocks = request(first, std::min(last, first + batch_size_ - 1));
    // Blocks may have grown beyond what the node or this client accepts in one response.
    if (!blocks && batch_size_ > 1) blocks = request(first, first);
    if (!blocks && blocks.error().rpc_code != 0 && !has_answered_) {
      uses_older_method_ = !uses_older_method_;
      const auto other = request(first, first);
      if (!other)
        return fail(blocks.error(),
                    "{}; {}. Enable the node's debug API: --http.api eth,debug for geth and GoQuorum, "
                    "or --rpc-http-api ETH,DEBUG for Besu",
                    blocks.error().text, other.error().text);
      blocks = other;
    }
    if (!blocks) return blocks;
    has_answered_ = true;
    std::size_t bytes = 1;
    for (const Bytes& block : *blocks) bytes += block.size();
    const std::size_t fitting =
        std::min({kBatchBytes * blocks->size() / bytes + 1, 4 * blocks->size(), kBatchBlocksMax});
    batch_size_ = static_cast<BlockNumber>(fitting);
    return blocks;
  }

 private:
  // Returns the blocks up to the first that fails, and at least one.
  Result<std::vector<Bytes>> request(BlockNumber first, BlockNumber last) {
    const std::string method = uses_older_method_ ? "debug_getBlockRlp" : "debug_getRawBlock";
    std::vector<sdk::Request> calls;
    for (BlockNumber number = first; number <= last; ++number)
      calls.push_back({method, uses_older_method_ ? fmt::format("[{}]", number) : fmt::format("[\"{:#x}\"]", number)});
    std::vector<Bytes> blocks;
    for (const sdk::Response& response : transport_(calls)) {
      const Result<std::string>& text = response.result;
      Result<Bytes> block = !text             ? Result<Bytes>(pass(text))
                            : *text == "null" ? fail(Code::not_found, "the node does not have the block")
                                              : from_hex(unquoted(*text));
      if (block && block->size() > kBlockBytesMax)
        block = fail(Code::too_large, "the block has {} bytes; the limit is {}", block->size(), kBlockBytesMax);
      if (!block && blocks.empty())
        return fail(block.error(), "{}: {} for block {}: {}", url_, method, first, printable(block.error().text));
      if (!block) break;
      blocks.push_back(std::move(*block));
    }
    return blocks;
  }

  net::ServerUrl url_;
  sdk::Transport transport_;
  BlockNumber batch_size_ = 1;
  bool uses_older_method_ = false, has_answered_ = false;
};

}  // namespace

std::unique_ptr<BlockSource> open_block_rpc(net::ServerUrl url) { return std::make_unique<RpcSource>(std::move(url)); }

}  // namespace hanse::replay
