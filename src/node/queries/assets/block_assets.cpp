// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/assets/block_assets.hpp"

#include <set>

#include "computing/executor/calls/call.hpp"
#include "computing/executor/coins/replay_coins.hpp"
#include "node/queries/node_service.hpp"

namespace hanse::node {
namespace {

Result<BlockCoins> replay_block(const ViewPtr& view, const BlockHeader& header, std::span<const Receipt> receipts) {
  const auto before = TRY(StatePoint::before(view, header.number));
  const auto ran = TRY(transactions_that_ran(*view, header));
  return before->unless_unread(executor::replay_coins(before->context(), before->state(), ran, receipts));
}

// Returns no bytes if the call fails. Stylus contracts use Keccak selectors in SM groups too.
Result<Bytes> call_token(const StatePoint& point, const Address& token, std::string_view signature) {
  const Suite own = point.context().config->suite;
  for (const Suite suite : {own, Suite::standard}) {
    const Hash hash = hash_of(suite, as_bytes(signature));
    const executor::CallRequest request{
        .to = token, .input = to_bytes(BytesView(hash).first(4)), .gas_limit = kTokenInfoGas};
    auto result = TRY(executor::call(point.context(), request, point.state()));
    if (result.status == 0) return std::move(result.output);
    if (own == Suite::standard) break;
  }
  return Bytes();
}

Result<TokenInfo> read_token(const ViewPtr& view, BlockNumber block, const Address& token) {
  const auto point = TRY(StatePoint::at(view, block));
  const Bytes name = TRY(call_token(*point, token, "name()"));
  const Bytes symbol = TRY(call_token(*point, token, "symbol()"));
  const Bytes decimals = TRY(call_token(*point, token, "decimals()"));
  return TokenInfo{token, decode_token_text(name), decode_token_text(symbol), decode_token_decimals(decimals)};
}

}  // namespace

Result<BlockCoins> block_coins(const ViewPtr& view, const BlockHeader& header, std::span<const Receipt> receipts) {
  if (header.number == 0) return genesis_coins(header);
  if (receipts.empty()) return BlockCoins();
  auto coins = replay_block(view, header, receipts);
  if (!coins && coins.error().code == Code::not_supported) return BlockCoins{.gap = std::string(kGapStatePruned)};
  return coins;
}

Result<BlockTokens> TokenReader::read(BlockNumber block, std::span<const Receipt> receipts) {
  std::set<Address> emitters;
  for (const Receipt& receipt : receipts)
    for (const LogEntry& log : receipt.logs)
      if (events_.may_be_transfer(log)) emitters.insert(log.address);
  BlockTokens found;
  for (const Address& token : emitters) {
    auto info = read_token(view_, block, token);
    if (!info && info.error().code == Code::not_supported) {
      found.is_from_latest_state = true;
      info = latest_.contains(token) ? latest_.at(token) : read_token(view_, view_->head().number, token);
      if (info) latest_.emplace(token, *info);
    }
    if (!info) return pass(info);
    found.tokens.push_back(std::move(*info));
  }
  return found;
}

}  // namespace hanse::node
