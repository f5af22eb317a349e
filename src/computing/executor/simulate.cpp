// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/simulate.hpp"

#include <map>

#include "base/check.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/overridden_state.hpp"
#include "computing/tracing/transfers.hpp"

namespace hanse::executor {
namespace {

using port::Simulate;

constexpr BlockNumber kBlocksMax = 256;  // with the empty ones between them
constexpr std::uint64_t kTimeMax = 1ull << 50;

// Of execution-apis, for what cannot be sent.
enum Refusal : std::int32_t {
  kNonceTooLow = -38010,
  kNonceTooHigh = -38011,
  kPriceTooLow = -38012,
  kTooLittleGas = -38013,
  kCannotPay = -38014,
  kBlockIsFull = -38015,
  kNumbersFall = -38020,
  kTimesFall = -38021,
  kSenderHasCode = -38024,
  kInitCodeTooLong = -38025,
  kTooManyBlocks = -38026,
  kOther = -32000,
};

std::int32_t refusal_of(vm::Reason reason) {
  switch (reason) {
    case vm::Reason::nonce_too_low:
      return kNonceTooLow;
    case vm::Reason::nonce_too_high:
      return kNonceTooHigh;
    case vm::Reason::cannot_pay:
      return kCannotPay;
    case vm::Reason::intrinsic_gas:
      return kTooLittleGas;
    case vm::Reason::sender_has_code:
      return kSenderHasCode;
    case vm::Reason::init_code_too_long:
      return kInitCodeTooLong;
    case vm::Reason::gas_limit_too_high:
      return kBlockIsFull;
    default:
      return kOther;
  }
}

U256 price_above(const U256& base_fee, const Transaction& tx) {
  U256 price = base_fee;
  return add_to(price, tx.max_priority_fee) ? std::min(price, tx.gas_price) : tx.gas_price;
}

class Simulation {
 public:
  Simulation(const BlockContext& base, const state::StateReader& state, const Simulate& request,
             tracing::TraceBudget& budget)
      : base_(base),
        config_(*base.config),
        request_(request),
        budget_(budget),
        transfers_(budget),
        number_(base.head.number),
        time_s_(static_cast<std::uint64_t>(base.head.time_ms / 1000)),
        parent_(base.block_hash(number_)),
        state_(std::shared_ptr<void>(), &state) {}

  Result<Simulate::Reply> run() {
    for (const Simulate::Block& block : request_.blocks) {
      const BlockNumber number = block.block.number.value_or(number_ + 1);
      if (number <= number_)
        refuse(kNumbersFall, fmt::format("block numbers must be in order: {} <= {}", number, number_));
      else if (number - base_.head.number > kBlocksMax) refuse(kTooManyBlocks, "too many blocks");
      while (reply_.refused == 0 && number_ + 1 < number)
        if (const auto ran = run_block({}); !ran) return pass(ran);
      if (reply_.refused == 0)
        if (const auto ran = run_block(block); !ran) return pass(ran);
      if (reply_.refused != 0) break;
    }
    return std::move(reply_);
  }

 private:
  void refuse(std::int32_t code, std::string why) { reply_.refused = code, reply_.why = std::move(why); }

  BlockContext next_context(const port::BlockOverride& instead) {
    const std::uint64_t time_s = instead.timestamp_s.value_or(time_s_ + 1);
    if (time_s <= time_s_)
      refuse(kTimesFall, fmt::format("block timestamps must be in order: {} <= {}", time_s, time_s_));
    time_s_ = time_s;
    BlockContext context = base_;
    context.head.number = ++number_;
    context.head.time_ms = static_cast<TimeMs>(std::min<std::uint64_t>(time_s, kTimeMax) * 1000);
    context.parent_header = parent_;
    context.is_over = false;
    context.block_hash = [this](BlockNumber number) {
      const auto own = hashes_.find(number);
      return own == hashes_.end() ? base_.block_hash(number) : own->second;
    };
    return context;
  }

  Result<void> run_block(const Simulate::Block& block) {
    const BlockContext context = next_context(block.block);
    if (reply_.refused != 0) return {};
    if (!block.overrides.empty()) {
      auto state = OverriddenState::over(*state_, config_.suite, block.overrides);
      if (!state) return pass(state);
      below_.push_back(std::exchange(state_, std::make_shared<const OverriddenState>(std::move(*state))));
    }
    Workspace workspace(context, *state_);
    begin_block(context, workspace.journal);
    put_instead(config_, block.block, workspace.block);
    if (!request_.validates) workspace.block.base_fee = 0;  // nobody pays it
    std::vector<Transaction> transactions;
    ExecutedBlock executed;
    std::uint64_t gas_left = block.block.gas_limit.value_or(config_.block_gas_limit);
    for (const Simulate::Call& call : block.calls) {
      Transaction tx = transaction_of(workspace, call, gas_left, transactions.size());
      if (call.call.gas_limit > gas_left)
        refuse(kBlockIsFull,
               fmt::format("block gas limit reached: {} of gas are left, {} wanted", gas_left, call.call.gas_limit));
      if (reply_.refused != 0) return {};
      auto receipt = run_call(workspace, tx);
      if (!receipt) return pass(receipt);
      if (reply_.refused != 0) return {};
      gas_left -= std::min(gas_left, receipt->gas_used);
      transactions.push_back(std::move(tx));
      executed.receipts.push_back(std::move(*receipt));
    }
    auto diff = workspace.journal.diff();
    if (!diff) return pass(diff);
    finish(context, block.block, std::move(*diff), std::move(transactions), std::move(executed));
    return {};
  }

  // As the client could sign it: with the sender's next nonce and the gas that is left, where it names none.
  Transaction transaction_of(Workspace& workspace, const Simulate::Call& call, std::uint64_t gas_left,
                             std::size_t place) {
    Transaction tx{.kind = TransactionKind::web3, .type = 2, .sender = call.call.from, .to = call.call.to};
    const auto* sender = workspace.journal.peek_account(tx.sender);
    tx.nonce = call.nonce.value_or(sender ? sender->nonce : 0);
    tx.value = call.call.value;
    tx.gas_limit = std::min(call.call.gas_limit == 0 ? gas_left : call.call.gas_limit, config_.tx_gas_limit);
    tx.gas_price = call.call.gas_price, tx.max_priority_fee = call.tip;
    tx.chain_id = config_.web3_chain_id;
    tx.input = call.call.input;
    tx.access_list = call.call.access_list;
    // It has no signature: its hash tells it from the others of its block, and from those upon another parent.
    Bytes named = to_bytes(parent_);
    append(named, as_bytes(fmt::format("{}:{}", number_, place)));
    tx.hash = tx.identity = keccak256(named);
    return tx;
  }

  Result<Receipt> run_call(Workspace& workspace, const Transaction& tx) {
    vm::Message message = message_for(config_, tx);
    workspace.journal.begin_transaction();
    if (request_.validates) {
      const U256 base_fee(workspace.block.base_fee);
      if (!base_fee.is_zero()) message.gas_price = price_above(base_fee, tx);
      if (message.gas_price < std::max(base_fee, config_.gas_price)) {
        refuse(kPriceTooLow,
               fmt::format("max fee per gas less than block base fee: {} is offered", tx.gas_price.to_decimal()));
        return Receipt();
      }
    } else {
      const auto* sender = workspace.journal.peek_account(tx.sender);
      message.nonce = sender ? sender->nonce : 0;
      message.sender_may_have_code = true;
      message.gas_price = {};
    }
    workspace.evm.trace(request_.with_transfers ? &transfers_ : nullptr);
    if (request_.with_transfers) transfers_.begin(message, workspace.block, workspace.journal);
    auto ended = workspace.evm.transact(message);
    if (!ended) return pass(ended);
    vm::Outcome& outcome = *ended;
    if (outcome.ending == vm::Ending::rejected) refuse(refusal_of(outcome.reason), outcome.text);
    Receipt receipt{.version = 1, .status = status_of(workspace.evm, tx.to, outcome), .gas_used = outcome.gas_used};
    receipt.contract_address = outcome.created;
    receipt.logs = workspace.journal.take_logs();
    if (request_.with_transfers) receipt.logs = transfers_.take_logs();
    receipt.effective_gas_price = message.gas_price;
    receipt.message = message_of(outcome);
    receipt.output = std::move(outcome.output);
    workspace.journal.end_transaction(true);
    size_ += receipt.output.size() + tx.input.size();
    for (const LogEntry& log : receipt.logs) size_ += log.data.size() + sizeof(Receipt);
    if (!budget_.allows(2 * size_) || !budget_.allows_time()) return std::unexpected(*budget_.spent());
    return receipt;
  }

  void finish(const BlockContext& context, const port::BlockOverride& instead, state::StateDiff diff,
              std::vector<Transaction> transactions, ExecutedBlock executed) {
    std::vector<const Transaction*> ran;
    for (const Transaction& tx : transactions) ran.push_back(&tx);
    complete_block(context, ran, std::move(diff), executed);
    if (!executed.diff->empty()) state_ = std::make_shared<const state::Overlay>(state_, executed.diff);
    parent_ = hashes_[number_] = executed.header_hash;
    port::BlockView view{.header = std::move(executed.header), .hash = executed.header_hash};
    for (const Transaction& tx : transactions) view.transaction_hashes.push_back(tx.hash);
    view.transactions = std::move(transactions);
    reply_.blocks.push_back({std::move(view), instead, std::move(executed.receipts)});
  }

  const BlockContext& base_;
  const GroupConfig& config_;
  const Simulate& request_;
  tracing::TraceBudget& budget_;
  tracing::TransferTracer transfers_;
  BlockNumber number_;  // of the last block
  std::uint64_t time_s_;
  Hash parent_;
  std::map<BlockNumber, Hash> hashes_;  // of those simulated
  std::shared_ptr<const state::StateReader> state_;
  std::vector<std::shared_ptr<const state::StateReader>> below_;  // what overridden states read
  std::size_t size_ = 0;
  Simulate::Reply reply_;
};

}  // namespace

Result<Simulate::Reply> simulate(const BlockContext& context, const state::StateReader& state, const Simulate& request,
                                 tracing::TraceBudget& budget) {
  return Simulation(context, state, request, budget).run();
}

}  // namespace hanse::executor
