// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/development/development_chain.hpp"

#include <algorithm>
#include <thread>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/executor/code_caches.hpp"
#include "computing/tracing/console.hpp"
#include "computing/vm/evm.hpp"
#include "node/development/known_contracts.hpp"
#include "node/group/admission/change_risks.hpp"
#include "node/group/admission/summarize.hpp"
#include "node/queries/state_point.hpp"
#include "protocol/settings.hpp"
#include "protocol/status.hpp"
#include "protocol/transactions/any_sender.hpp"
#include "protocol/transactions/identity.hpp"
#include "scheduling/group/payload.hpp"
#include "storage/state/journal.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::node {
namespace {

constexpr std::uint64_t kBlocksAtOnceMax = 100'000, kSecondsMax = 1ull << 40;

Result<std::unique_ptr<kv::KvStore>> copy_of(const kv::Snapshot& snapshot) {
  kv::WriteBatch rows;
  TRY(snapshot.scan(Bytes{}, Bytes{0xff}, [&](BytesView key, BytesView value) {
    rows.put(to_bytes(key), to_bytes(value));
    return true;
  }));
  auto store = kv::open_memory();
  TRY(store->write(rows, false));
  return store;
}

// A sender whose key nobody has signs with one that follows from its address, so that two senders never share a hash.
KeyPair stand_in_for(const Address& sender) { return *KeyPair::from_secret(Suite::standard, keccak256(sender)); }

DevelopmentPlan with_switch(DevelopmentPlan plan, const std::atomic<bool>& on) {
  if (plan.watcher)
    plan.watcher = [&on, watcher = std::move(plan.watcher)](const RunReport& run) {
      if (on) watcher(run);
    };
  return plan;
}

}  // namespace

DevelopmentChain::DevelopmentChain(GroupHostConfig config, std::string node_name, DevelopmentPlan plan,
                                   Threads& threads, Registry& metrics, Log log)
    : config_(std::move(config)),
      node_name_(std::move(node_name)),
      plan_(with_switch(std::move(plan), reports_)),
      threads_(threads),
      metrics_(metrics),
      log_(std::move(log)),
      automatic_(plan_.block_interval_ms == 0) {}

Result<std::unique_ptr<DevelopmentChain>> DevelopmentChain::open(GroupHostConfig config, std::string node_name,
                                                                 DevelopmentPlan plan, Threads& threads,
                                                                 Registry& metrics, Log log) {
  config.genesis.config.features.set(kAnySender);
  std::unique_ptr<DevelopmentChain> chain(
      new DevelopmentChain(std::move(config), std::move(node_name), std::move(plan), threads, metrics, std::move(log)));
  TRY(chain->revert({}));
  return chain;
}

// Readers go on with the former life until the new one stands; it ends when the last of its calls has answered.
Result<void> DevelopmentChain::begin(std::unique_ptr<kv::KvStore> store) {
  auto host = TRY(GroupHost::open(config_, std::move(store), threads_, metrics_, log_));
  host->stop();
  GroupHost& open = *host;
  const auto read_pool = [this] {
    return PoolSnapshot{std::make_shared<const txpool::Waiting>(pool_->waiting({})),
                        chosen_time().value_or(threads_.wall_ms())};
  };
  auto life = std::make_unique<Life>(std::move(host), NodeService(open, node_name_, plan_.watcher, read_pool));
  {
    const std::lock_guard lock(life_mutex_);
    life_.swap(life);
  }
  std::erase_if(recent_, [&](const txpool::DecidedBlock& block) { return block.number > open.view()->head().number; });
  waiting_.clear();
  fill_pool();
  return {};
}

// ---- transactions

const KeyPair* DevelopmentChain::key_of(const Address& address) const {
  const auto key = std::ranges::find(plan_.accounts, address,
                                     [](const KeyPair& one) { return address_of(one.suite, one.public_key); });
  return key == plan_.accounts.end() ? nullptr : &*key;
}

std::vector<Address> DevelopmentChain::accounts() const {
  std::vector<Address> addresses;
  for (const KeyPair& key : plan_.accounts) addresses.push_back(address_of(key.suite, key.public_key));
  return addresses;
}

void DevelopmentChain::impersonate(const std::optional<Address>& address, bool on) {
  if (!address) impersonates_all_ = on;
  else if (on) impersonated_.insert(*address);
  else impersonated_.erase(*address);
}

Result<Bytes> DevelopmentChain::sign(const Address& signer, const Hash& digest) const {
  const KeyPair* key = key_of(signer);
  if (key == nullptr) return fail(Code::refused, "unknown account {}: this node has no key for it", to_hex0x(signer));
  return hanse::sign(*key, digest);
}

Result<Transaction> DevelopmentChain::completed(const port::UnsignedTransaction& transaction) const {
  Transaction tx = transaction.fields;
  tx.chain_id = view()->config().web3_chain_id;
  tx.nonce = transaction.nonce.value_or(0);
  if (transaction.nonce) return tx;
  const Transaction* const one = &tx;
  const auto summary = TRY(summarize({&one, 1}, *view(), threads_.wall_ms()));
  tx.nonce = pending_nonce(tx.sender, summary.front().account_nonce);
  return tx;
}

Result<Bytes> DevelopmentChain::sign(const port::UnsignedTransaction& transaction) const {
  const KeyPair* key = key_of(transaction.fields.sender);
  if (key == nullptr)
    return fail(Code::refused, "unknown account {}: this node has no key for it", to_hex0x(transaction.fields.sender));
  const auto tx = TRY(completed(transaction));
  return sign_web3_transaction(*key, tx);
}

Result<Hash> DevelopmentChain::submit(const port::UnsignedTransaction& transaction) {
  const Address& sender = transaction.fields.sender;
  const KeyPair* key = key_of(sender);
  if (key == nullptr && !impersonates_all_ && !impersonated_.contains(sender))
    return fail(Code::refused, "unknown account {}: this node has no key for it and is not impersonating it",
                to_hex0x(sender));
  const auto tx = TRY(completed(transaction));
  auto decoded = TRY(decode_transaction(config_.genesis.config.suite, TransactionKind::web3,
                                        sign_web3_transaction(key ? *key : stand_in_for(sender), tx)));
  put_sender(config_.genesis.config.suite, decoded, sender);
  return admit(std::move(decoded));
}

Result<Hash> DevelopmentChain::submit(EncodedTransaction transaction) {
  auto decoded = TRY(decode_transaction(config_.genesis.config.suite, std::move(transaction)));
  assign_identity(view()->config(), decoded);
  return admit(std::move(decoded));
}

Result<Hash> DevelopmentChain::admit(Transaction transaction) {
  const auto body = std::make_shared<const Transaction>(std::move(transaction));
  TRY(check_transaction(view()->config(), *body));
  TRY(state::check_payment_tag(*view(), view()->config().features, body->sender, payment_tag_of(*body), body->hash));
  TRY(check_change_risks(*body, *view(), {config_.key.public_key}, threads_.wall_ms()));
  const Transaction* const one = body.get();
  const auto summary = TRY(summarize({&one, 1}, *view(), threads_.wall_ms()));
  if (const auto refused = pool_->add(summary.front(), threads_.wall_ms(), true, false))
    return fail(*refused, "{}", refusal_sentence(*refused));
  life_->host->bodies().add({&body, 1});
  life_->host->tell_subscribers({&body, 1});
  waiting_.push_back(body);
  if (!pool_->take_outbid().empty()) forget_those_that_left();
  if (automatic_ && body->kind == TransactionKind::native) {
    const BlockNumber head = view()->head().number;
    pacing_.note(body->block_limit, head, threads_.steady_ms());
    std::this_thread::sleep_for(std::chrono::milliseconds(pacing_.pause_ms(head, threads_.steady_ms())));
  }
  TRY(make_due_blocks());
  return body->hash;
}

std::uint64_t DevelopmentChain::pending_nonce(const Address& sender, std::uint64_t account_nonce) const {
  return pool_->pending_nonce(sender, account_nonce);
}

Result<port::GetPool::Reply> DevelopmentChain::pool(const port::GetPool& request) const {
  return pool_view(life_->host->bodies(), pool_->waiting(request.sender), request.with_transactions);
}

port::BlockView DevelopmentChain::pending_block() const {
  return node::pending_block(*view(), life_->host->bodies(), pool_->waiting({}),
                             chosen_time().value_or(threads_.wall_ms()));
}

void DevelopmentChain::put_chosen_time(port::CallContract& call) const {
  const auto chosen = chosen_time();
  if (chosen && !call.block.timestamp_s) call.block.timestamp_s = static_cast<std::uint64_t>(*chosen / 1000);
}

void DevelopmentChain::fill_pool() {
  const GroupConfig& config = view()->config();
  pool_ = std::make_unique<txpool::TxPool>(config, config_.limits.pool, view()->head().number, recent_);
  std::vector<const Transaction*> transactions;
  for (const Body& body : waiting_) transactions.push_back(body.get());
  if (const auto summaries = summarize(transactions, *view(), threads_.wall_ms()))
    for (const TxSummary& summary : *summaries) pool_->add(summary, threads_.wall_ms(), true, false);
  forget_those_that_left();
}

void DevelopmentChain::forget_those_that_left() {
  std::erase_if(waiting_, [&](const Body& body) { return !pool_->waits(body->identity); });
  life_->host->bodies().drop(pool_->take_released());
}

bool DevelopmentChain::drop(const Hash& transaction) {
  const auto found = std::ranges::find(waiting_, transaction, [](const Body& body) { return body->hash; });
  if (found == waiting_.end()) return false;
  life_->host->bodies().drop({&(*found)->identity, 1});
  waiting_.erase(found);
  fill_pool();
  return true;
}

void DevelopmentChain::drop_all(const std::optional<Address>& sender) {
  std::erase_if(waiting_, [&](const Body& body) {
    const bool goes = !sender || body->sender == *sender;
    if (goes) life_->host->bodies().drop({&body->identity, 1});
    return goes;
  });
  fill_pool();
}

// ---- blocks and time

Result<void> DevelopmentChain::make_due_blocks() {
  while (automatic_ && pool_->can_seal(view()->head().number + 1, 1)) TRY(make_block(1));
  return {};
}

Result<void> DevelopmentChain::set_automatic(bool automatic) {
  automatic_ = automatic;
  return make_due_blocks();
}

Result<BlockNumber> DevelopmentChain::mine(const port::MineBlocks& request) {
  if (request.count > kBlocksAtOnceMax)
    return fail(Code::bad_request, "cannot mine {} blocks in one request; the limit is {}", request.count,
                kBlocksAtOnceMax);
  if (request.interval_s > kSecondsMax) return fail(Code::bad_request, "interval {} s is too long", request.interval_s);
  if (request.timestamp_s) TRY(set_time({.next_block_s = request.timestamp_s}));
  for (std::uint64_t i = 0; i < request.count; ++i) {
    if (i > 0 && request.interval_s > 0)
      next_block_ms_ = view()->head().time_ms + static_cast<TimeMs>(request.interval_s) * 1000;
    TRY(make_block(view()->config().tx_count_limit));
  }
  return view()->head().number;
}

void DevelopmentChain::set_clock(TimeMs now_ms) {
  threads_.set_wall_ahead(now_ms - (threads_.wall_ms() - threads_.wall_ahead()));
}

Result<std::int64_t> DevelopmentChain::set_time(const port::SetTime& request) {
  const std::uint64_t latest_s = static_cast<std::uint64_t>(view()->head().time_ms) / 1000;
  const std::uint64_t wanted_s = request.next_block_s.value_or(request.now_s.value_or(latest_s));
  if (wanted_s < latest_s)
    return fail(Code::bad_request, "Timestamp error: {} is lower than the latest block's timestamp {}", wanted_s,
                latest_s);
  if (wanted_s > kSecondsMax || request.advance_s > kSecondsMax) return fail(Code::bad_request, "time is out of range");
  const TimeMs true_ms = threads_.wall_ms() - threads_.wall_ahead();
  if (request.now_s) set_clock(static_cast<TimeMs>(wanted_s) * 1000);
  if (request.next_block_s) next_block_ms_ = static_cast<TimeMs>(wanted_s) * 1000;
  if (request.spacing_s) spacing_ms_ = static_cast<TimeMs>(std::min(*request.spacing_s, kSecondsMax)) * 1000;
  threads_.set_wall_ahead(threads_.wall_ahead() + static_cast<TimeMs>(request.advance_s) * 1000);
  return (next_block_ms_.value_or(true_ms + threads_.wall_ahead()) - true_ms) / 1000;
}

Result<void> DevelopmentChain::set_next_block(const port::SetNextBlock& request) {
  const auto now = view();
  GroupConfig next = now->config();
  if (request.gas_limit) next.block_gas_limit = next.tx_gas_limit = *request.gas_limit;
  if (request.web3_chain_id) next.web3_chain_id = *request.web3_chain_id;
  TRY(check_change(next, next.features));
  state::Journal journal(next.suite, *now, executor::code_cache());
  journal.begin_transaction();
  if (request.prevrandao)
    TRY(journal.set_row(kPrevrandaoTable, prevrandao_row(now->head().number + 1), to_bytes(*request.prevrandao)));
  journal.end_transaction(true);
  const auto diff = TRY(journal.diff());
  TRY(life_->host->ledger().amend(diff, next));
  fill_pool();
  return make_due_blocks();
}

std::optional<TimeMs> DevelopmentChain::chosen_time() const {
  if (next_block_ms_ || spacing_ms_ == 0) return next_block_ms_;
  return view()->head().time_ms + spacing_ms_;
}

TimeMs DevelopmentChain::next_time() {
  const TimeMs above = view()->head().time_ms + 1;
  const auto chosen = chosen_time();
  if (!chosen) return std::max(above, threads_.wall_ms());
  next_block_ms_.reset();
  set_clock(std::max(above, *chosen));
  return std::max(above, *chosen);
}

Result<void> DevelopmentChain::make_block(std::size_t tx_count_max) {
  const auto before = view();
  const GroupConfig& config = before->config();
  const BlockNumber number = before->head().number + 1;
  const std::vector<Hash> sealed = pool_->seal(number, tx_count_max, config.block_gas_limit);
  Proposal proposal{.payload = group::payload_of(sealed)};
  proposal.head = {.epoch = config.epoch,
                   .number = number,
                   .parent = before->head().proposal,
                   .time_ms = next_time(),
                   .payload_hash = payload_hash_of(config.suite, proposal.payload)};
  const Hash hash = proposal_hash(config.suite, config.chain_id, config.group_id, proposal.head);

  const auto point = TRY(StatePoint::at(before, {}));
  executor::BlockContext context = point->context();
  context.is_over = false;
  context.head = proposal.head;
  context.proposal = hash;
  context.parent_header = before->head().header;
  if (config.features.has(Feature::state_trie))
    context.commit = [&](const state::StateDiff& diff) { return ledger::commit_after(*before, {}, diff); };
  context.prevrandao = TRY(chosen_prevrandao(*before, config, number));
  tracing::ConsoleTracer console;
  if (plan_.watcher) context.tracer = &console;
  std::vector<Body> bodies = life_->host->bodies().find_all(sealed);
  CHECK(bodies.size() == sealed.size());
  const auto transactions = plain(bodies);
  auto block = TRY(point->unless_unread(executor::execute_block(context, transactions, *before)));

  const auto executed = std::make_shared<const ExecutedProposal>(
      ExecutedProposal{std::move(proposal), hash, before->shared_config(), std::move(bodies), std::move(block)});
  TRY(life_->host->append(executed));
  const ExecutionSummary summary = summary_of(*executed);
  txpool::DecidedBlock decided{number, {}, summary.nonce_keys};
  for (const std::uint32_t place : executed->block.run) decided.hashes.push_back(sealed[place]);
  pool_->decided(decided, hash, summary.not_run, summary.nonces);
  pool_->invalidate(summary.invalidations);
  if (summary.next_config) pool_->set_config(*summary.next_config);
  recent_.push_back(std::move(decided));
  if (recent_.size() > config.block_limit_span) recent_.erase(recent_.begin());
  forget_those_that_left();
  if (plan_.watcher) tell(*executed, console);
  return {};
}

void DevelopmentChain::tell(const ExecutedProposal& block, const tracing::ConsoleTracer& console) const {
  for (std::size_t i = 0; i < block.block.run.size(); ++i) {
    const Transaction& tx = *block.bodies[block.block.run[i]];
    const Receipt& receipt = block.block.receipts[i];
    RunReport report{.transaction = tx.hash,
                     .block = receipt.block_number,
                     .from = tx.sender,
                     .to = tx.to,
                     .created = receipt.contract_address,
                     .selector = tx.to ? selector_of(tx.input) : Bytes(),
                     .gas_used = receipt.gas_used,
                     .succeeded = receipt.status == 0,
                     .console = console.runs().at(block.block.run[i])};
    if (!report.succeeded) report.output = receipt.output, report.message = receipt.message;
    plan_.watcher(report);
  }
}

// ---- the state, and the way back

Result<void> DevelopmentChain::change(std::span<const port::AccountOverride> accounts, std::span<const TableRow> rows) {
  const auto now = view();
  state::Journal journal(now->config().suite, *now, executor::code_cache());
  journal.begin_transaction();
  for (const auto& [address, balance, nonce, code, whole_storage, slots, moved_to] : accounts) {
    CHECK(!whole_storage && !moved_to);
    if (balance) journal.set_balance(address, *balance);
    if (nonce) journal.set_nonce(address, *nonce);
    if (code) journal.set_code(address, *code, vm::analyse_code(*code));
    for (const auto& [slot, value] : slots) {
      state::Journal::Before before;
      journal.store_slot(address, U256::from_be(slot), U256::from_be(value), false, before);
    }
  }
  for (const TableRow& row : rows) TRY(journal.set_row(row.table, row.key, row.value));
  journal.end_transaction(true);
  const auto diff = TRY(journal.diff());
  TRY(life_->host->ledger().amend(diff));
  fill_pool();  // what waits may be good now, or no more
  return make_due_blocks();
}

// A nonce never falls: transactions with those between have run, and nothing runs twice.
Result<void> DevelopmentChain::load(SavedState state) {
  for (port::AccountOverride& account : state.accounts) {
    const auto row = TRY(view()->get(state::account_key(account.address)));
    const auto present = TRY(row ? tars::decode<state::Account>(*row) : state::Account{});
    account.nonce = std::max(account.nonce.value_or(0), present.nonce);
  }
  const auto rows = TRY(rows_to_restore(*view(), std::move(state.rows)));
  TRY(change(state.accounts, rows));
  const TimeMs saved_ms = static_cast<TimeMs>(std::min(state.timestamp_s, kSecondsMax)) * 1000;
  if (saved_ms > threads_.wall_ms()) set_clock(saved_ms);
  return {};
}

std::uint64_t DevelopmentChain::take_snapshot() {
  snapshots_[++snapshot_count_] = {view(), threads_.wall_ms()};
  return snapshot_count_;
}

Result<bool> DevelopmentChain::revert(std::optional<std::uint64_t> snapshot) {
  if (!snapshot) {
    snapshots_.clear();
    threads_.set_wall_ahead(0);
    if (plan_.clock_ms) set_clock(*plan_.clock_ms);
    next_block_ms_.reset();
    TRY(begin(kv::open_memory()));
    TRY(change(known_contracts()));
    TRY(load(plan_.state));
    return true;
  }
  const auto found = snapshots_.find(*snapshot);
  if (found == snapshots_.end()) return false;
  auto store = TRY(copy_of(found->second.view->snapshot()));
  TRY(begin(std::move(store)));
  set_clock(found->second.time_ms);
  next_block_ms_.reset();
  snapshots_.erase(found, snapshots_.end());
  return true;
}

}  // namespace hanse::node
