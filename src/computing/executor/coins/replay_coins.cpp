// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/coins/replay_coins.hpp"

#include <map>
#include <set>

#include "codec/abi.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/vm/opcodes.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::executor {
namespace {

// Decodes a call of the built-in contract Balance.
std::optional<CoinMovement> balance_call_movement(Suite suite, BytesView input) {
  constexpr std::size_t kSelectorSize = 4;
  if (input.size() < kSelectorSize) return std::nullopt;
  const auto is_call_of = [&](std::string_view signature) {
    const Hash hash = hash_of(suite, as_bytes(signature));
    return std::ranges::equal(input.first(kSelectorSize), BytesView(hash).first(kSelectorSize));
  };
  CoinMovement movement;
  if (is_call_of("addBalance(address,uint256)")) movement.kind = MovementKind::mint;
  else if (is_call_of("subBalance(address,uint256)")) movement.kind = MovementKind::burn;
  else if (is_call_of("transfer(address,address,uint256)")) movement.kind = MovementKind::built_in;
  else return std::nullopt;
  abi::Reader arguments(input.subspan(kSelectorSize));
  const auto next_address = [&] {
    const Hash word = arguments.number().value_or(U256()).to_be();
    return Address::of(BytesView(word).last(Address::kSize));
  };
  if (movement.kind != MovementKind::mint) movement.from = next_address();
  if (movement.kind != MovementKind::burn) movement.to = next_address();
  movement.amount = arguments.number().value_or(U256());
  return movement;
}

// Collects the payments of one transaction's frames, without those that were reverted.
class PaymentTracer final : public vm::Tracer {
 public:
  PaymentTracer(Suite suite, const vm::Evm& evm) : suite_(suite), evm_(evm) {}

  void begin(const vm::Message& /*message*/, const vm::BlockInfo& /*block*/, state::Journal& /*journal*/) override {
    payments.clear();
    self_destructed.clear();
    frames_.clear();
  }

  bool enter(std::uint8_t opcode, const vm::Callee& frame) override {
    MovementKind kind = frames_.empty() ? MovementKind::transaction : MovementKind::contract;
    frames_.push_back(payments.size());
    if (frame.is_delegated) return true;
    if (opcode == vm::SELFDESTRUCT) {
      kind = MovementKind::self_destruct;
      self_destructed.insert(frame.from);
    }
    add({0, kind, frame.from, frame.to, frame.value});
    if (frame.to == built_in(0x1011) && evm_.route_of(frame.to) == vm::Route::native)
      if (const auto movement = balance_call_movement(suite_, frame.input)) add(*movement);
    return true;
  }

  void leave(const vm::FrameEnd& end) override {
    if (end.ending != vm::Ending::success) payments.resize(frames_.back());
    frames_.pop_back();
  }

  void end(std::uint64_t /*gas_used*/, std::string_view /*error*/) override {}

  std::vector<CoinMovement> payments;
  std::set<Address> self_destructed;  // These may lose coins that go to nobody.

 private:
  void add(const CoinMovement& movement) {
    if (!movement.amount.is_zero() && movement.from != movement.to) payments.push_back(movement);
  }

  Suite suite_;
  const vm::Evm& evm_;
  std::vector<std::size_t> frames_;  // the number of payments before each running frame
};

// One execution of the block. It checks the `watched` accounts after every transaction.
class CoinReplay {
 public:
  CoinReplay(const BlockContext& context, const state::StateReader& parent, std::set<Address> watched)
      : config_(*context.config),
        workspace_(context, parent),
        tracer_(config_.suite, workspace_.evm),
        watched_(std::move(watched)) {
    begin_block(context, workspace_.journal);
  }

  // Returns false if a transaction ends differently than its receipt says.
  Result<bool> run(std::span<const Transaction> ran, std::span<const Receipt> receipts) {
    if (ran.size() != receipts.size()) return false;
    for (; index_ < ran.size(); ++index_) {
      workspace_.journal.begin_transaction();
      const Receipt receipt = TRY(run_told(workspace_, config_, ran[index_], &tracer_));
      workspace_.journal.end_transaction(true);
      if (receipt.status != receipts[index_].status || receipt.gas_used != receipts[index_].gas_used) return false;
      TRY(add_transaction(ran[index_], receipt));
    }
    const state::StateDiff diff = TRY(workspace_.journal.diff());
    for (const auto change : diff)
      if (const auto address = state::account_in(change.key)) TRY(balance_of(*address));  // adds it to explained_
    for (const auto& [address, explained] : explained_)
      if (TRY(balance_of(address)).actual != explained) unexplained.insert(address);
    return true;
  }

  std::vector<CoinMovement> movements;
  std::set<Address> unexplained;  // Accounts that are not watched, and whose balance changed outside a frame.

 private:
  struct Balance {
    U256 actual;
    U256* explained;  // the parent block's balance plus the movements so far
  };

  Result<Balance> balance_of(const Address& address) {
    const auto* account = workspace_.journal.peek_account(address);
    if (account == nullptr) return std::unexpected(*workspace_.journal.error());
    const auto entry = explained_.try_emplace(address, account->parent ? account->parent->balance : U256()).first;
    return Balance{account->balance, &entry->second};
  }

  // A sum may wrap around until explain_balance() has added the mint that funded a payment.
  Result<void> add(CoinMovement movement) {
    movement.transaction = index_;
    if (movement.from) std::ignore = subtract_from(*TRY(balance_of(*movement.from)).explained, movement.amount);
    if (movement.to) std::ignore = add_to(*TRY(balance_of(*movement.to)).explained, movement.amount);
    movements.push_back(movement);
    return {};
  }

  // Adds the mint or burn that accounts for the difference, whichever is smaller modulo 2^256.
  Result<void> explain_balance(const Address& address) {
    const Balance balance = TRY(balance_of(address));
    U256 gain = balance.actual;
    std::ignore = subtract_from(gain, *balance.explained);
    if (gain.is_zero()) return {};
    U256 loss;
    std::ignore = subtract_from(loss, gain);
    if (gain < loss) return add({0, MovementKind::mint, std::nullopt, address, gain});
    return add({0, MovementKind::burn, address, std::nullopt, loss});
  }

  Result<void> add_transaction(const Transaction& tx, const Receipt& receipt) {
    // A native transaction that no contract reads fails after its frame has succeeded.
    if (receipt.status == 0)
      for (const CoinMovement& payment : tracer_.payments) TRY(add(payment));
    U256 fee = receipt.effective_gas_price;
    std::ignore = multiply_by(fee, receipt.gas_used);  // A price has at most 128 bits.
    if (!fee.is_zero()) TRY(add({0, MovementKind::fee, tx.sender, workspace_.block.beneficiary, fee}));
    for (const Address& address : watched_) TRY(explain_balance(address));
    for (const Address& address : tracer_.self_destructed) TRY(explain_balance(address));
    return {};
  }

  const GroupConfig& config_;
  Workspace workspace_;
  PaymentTracer tracer_;
  const std::set<Address> watched_;
  std::map<Address, U256> explained_;
  std::uint32_t index_ = 0;
};

}  // namespace

Result<BlockCoins> replay_coins(const BlockContext& context, const state::StateReader& parent,
                                std::span<const Transaction> ran, std::span<const Receipt> receipts) {
  std::set<Address> watched;
  // The second pass finds the transactions that changed the balances which the first could not explain.
  for (int attempt = 0; attempt < 2; ++attempt) {
    CoinReplay replay(context, parent, watched);
    if (!TRY(replay.run(ran, receipts))) break;
    if (replay.unexplained.empty()) return BlockCoins{.movements = std::move(replay.movements)};
    watched = std::move(replay.unexplained);
  }
  return BlockCoins{.gap = std::string(kGapReplayDiffers)};
}

}  // namespace hanse::executor
