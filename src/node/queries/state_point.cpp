// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/state_point.hpp"

#include "protocol/transactions/any_sender.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::node {

namespace {

// As in the block itself, after all that is in it.
void put_last_block(executor::BlockContext& context, TimeMs time_ms, std::int64_t sealer, const Hash& parent) {
  context.head.time_ms = time_ms;
  context.head.proposer = static_cast<NodeIndex>(sealer);
  context.parent_header = parent;
}

// Archiving keeps the hashes of old blocks and transactions. A snapshot has none, until its node has fetched block 1.
bool knows_old_hashes(const ledger::LedgerView& view) {
  if (view.first_whole() <= 1) return true;
  const auto hashes = view.run_hashes(1);
  return hashes && (!hashes->empty() || view.genesis_number() > 0 || view.certificate(1));
}

}  // namespace

Bytes prevrandao_row(BlockNumber block) {
  Bytes row;
  append_be(row, block);
  return row;
}

Result<std::optional<Hash>> chosen_prevrandao(const state::StateReader& state, const GroupConfig& config,
                                              BlockNumber block) {
  if (!config.features.has(kAnySender)) return std::nullopt;
  const auto row = TRY(state.get(state::table_key(kPrevrandaoTable, prevrandao_row(block))));
  return row ? std::optional(Hash::of(*row)) : std::nullopt;
}

void StatePoint::read_prevrandao() {
  const auto chosen = chosen_prevrandao(*state_, *config_, context_.head.number);
  if (chosen) context_.prevrandao = *chosen;
  else unread_ = chosen.error();
}

std::unexpected<Error> unknown_hash(const ledger::LedgerView& view, Error unknown) {
  if (unknown.code != Code::not_found || knows_old_hashes(view)) return std::unexpected(std::move(unknown));
  return fail(Code::not_supported,
              "this node cannot tell whether the hash exists: it joined from a snapshot, and lacks the blocks before "
              "{}. Use a node that has all blocks",
              view.first_whole());
}

Result<BlockNumber> resolve(const ledger::LedgerView& view, const port::BlockRef& block) {
  if (const auto* number = std::get_if<BlockNumber>(&block)) return *number;
  const auto* hash = std::get_if<Hash>(&block);
  if (hash == nullptr) return view.head().number;
  const auto number = view.number_of(*hash);
  return number ? number : unknown_hash(view, number.error());
}

Result<std::unique_ptr<StatePoint>> StatePoint::at(const ViewPtr& view, const port::BlockRef& block) {
  const auto number = TRY(resolve(*view, block));
  std::unique_ptr<StatePoint> point(new StatePoint());
  // The genesis block runs no transaction, so it has the accounts of the last imported block.
  const bool is_last_imported = number >= 0 && number == view->genesis_number() - 1;
  TRY(point->read(view, is_last_imported ? number + 1 : number));
  executor::BlockContext& context = point->context_;
  context.head.epoch = point->config_->epoch;
  context.head.number = number;
  context.is_over = true;
  point->read_prevrandao();
  if (const ledger::Head& latest = view->head(); number == latest.number) {
    put_last_block(context, latest.time_ms, latest.sealer, latest.parent);
    return point;
  }
  const auto header = TRY(view->header(number));
  put_last_block(context, header.header.timestamp_ms, header.header.sealer, header.header.parent_hash);
  return point;
}

void StatePoint::move_to_time(TimeMs now_ms) { context_.head.time_ms = std::max(context_.head.time_ms, now_ms); }

void StatePoint::move_to_next_block(TimeMs now_ms) {
  context_.parent_header = header_hash_;
  ++context_.head.number;
  context_.is_over = false;
  move_to_time(now_ms);
  read_prevrandao();
}

void StatePoint::apply(std::shared_ptr<const state::StateDiff> diff) {
  state_ = std::make_shared<const state::Overlay>(state_, std::move(diff));
  context_.is_over = true;
}

Result<std::unique_ptr<StatePoint>> StatePoint::before(const ViewPtr& view, BlockNumber block) {
  if (block == view->genesis_number()) return fail(Code::bad_request, "genesis is not traceable");
  if (block >= 0 && block < view->genesis_number())
    return fail(Code::not_supported,
                "cannot execute block {} again: it was imported from the old chain without its state; traces are "
                "available from block {} onwards",
                block, view->genesis_number() + 1);
  const auto head = TRY(view->proposal_head(block));
  std::unique_ptr<StatePoint> point(new StatePoint());
  TRY(point->read(view, block - 1));
  point->context_.head = head;
  point->read_prevrandao();
  return point;
}

// What a block after `parent` finds.
Result<void> StatePoint::read(const ViewPtr& view, BlockNumber parent) {
  TRY(view->keeps_state_of(parent));
  const auto parent_hash = TRY(view->header_hash(parent));
  if (parent == view->head().number) {
    config_ = view->shared_config();
    state_ = view;
  } else {
    auto config = TRY(view->config_at(parent + 1));
    config_ = std::make_shared<const GroupConfig>(std::move(config));
    state_ = std::make_shared<ledger::StateAt>(view, parent);
  }
  context_.config = config_.get();
  context_.parent_header = header_hash_ = parent_hash;
  if (parent == view->genesis_number()) context_.head.parent = parent_hash;  // begin_block() looks for this.
  state_number_ = parent;
  context_.block_hash = [this, view, parent](BlockNumber number) {
    if (number > parent || number < 0) return Hash{};
    const auto hash = view->web3_hash(number);
    if (!hash) unread_ = hash.error();
    return hash.value_or(Hash{});
  };
  return {};
}

}  // namespace hanse::node
