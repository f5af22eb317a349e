// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/ledger.hpp"

#include <limits>

#include "base/check.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::ledger {
namespace {

constexpr BlockNumber kNumberMax = std::numeric_limits<BlockNumber>::max() - 2;   // the two that follow are numbers too

void put_what_calls_see(Head& head, const BlockHeader& header) {
  head.parent = header.parent_hash;
  head.sealer = header.sealer;
  const auto ethereum = ethereum_head_of(header);
  head.ethereum_hash = ethereum ? std::optional(ethereum->hash) : std::nullopt;
}

Result<void> write_genesis(kv::KvStore& store, const GenesisBlock& block, TimeMs now_ms) {
  if (TRY(store.get(key_of(Tag::import_progress))))
    return fail(Code::wrong_genesis, "this database is an unfinished import, not a ledger");
  kv::WriteBatch batch;
  Head head = block.head();
  head.lacks_state = head.number > 0;
  if (head.lacks_state) batch.put(key_of(Tag::first_whole), number_value(head.number + 1));
  else add_state(batch, block.diff);
  if (block.tries) TrieRows(0).add(batch, 0, *block.tries);
  block.add_rows(batch);
  batch.put(key_of(Tag::head), tars::encode(head));
  if (now_ms > 0) batch.put(key_of(Tag::begun), number_value(now_ms));
  return store.write(batch, true);
}

Result<void> check_genesis(const LedgerView& view, const GenesisBlock& expected) {
  const auto stored = TRY(view.header(view.genesis_number()));
  if (stored.hash == expected.hash) return {};
  return fail(Code::wrong_genesis, "the ledger in this directory was created from a different genesis: {}",
              genesis_difference(as_text(stored.header.extra_data), as_text(expected.header.extra_data)));
}

Result<std::optional<BlockNumber>> number_in_row(const kv::KvStore& store, Tag tag) {
  const auto row = TRY(store.get(key_of(tag)));
  if (!row) return std::nullopt;
  if (row->size() != sizeof(BlockNumber) || (*row)[0] >= 0x80)
    return fail(Code::corrupt, "ledger: entry {:x} is not a block number", static_cast<unsigned>(tag));
  return read_be<BlockNumber>(row->data());
}

// A copied database comes without its format version. An installed ledger begins when its node first runs.
Result<void> adopt_imported_ledger(kv::KvStore& store, const Head& head, TimeMs now_ms) {
  kv::WriteBatch batch;
  const auto format = TRY(store.get(Bytes{kv::kFormatTag}));
  if (!format || format->size() != 4 || read_be<std::uint32_t>(format->data()) != kv::kImportedHistoryFormatVersion)
    kv::put_format(batch, kv::kImportedHistoryFormatVersion);
  if (now_ms > 0 && head.number == head.genesis_number && !TRY(store.get(key_of(Tag::begun))))
    batch.put(key_of(Tag::begun), number_value(now_ms));
  return batch.empty() ? Result<void>() : store.write(batch, true);
}

}  // namespace

Ledger::Ledger(std::unique_ptr<kv::KvStore> store, Head head, std::shared_ptr<const GroupConfig> config,
               ConsensusLog log, ProposedRows proposed, History history, std::size_t latest_bytes_max, TrieRows tries)
    : store_(std::move(store)),
      latest_(std::make_shared<LatestRows>(latest_bytes_max)),
      tries_(std::move(tries)),
      head_(head),
      config_(std::move(config)),
      log_(std::move(log)),
      proposed_(std::move(proposed)),
      history_(std::move(history)) {
  publish();
}

// A ledger that was written without a history for a while has one only from its last block on, and one that kept fewer blocks
// until now no more than those: the store may have dropped what was further back.
Result<Ledger::History> Ledger::open_history(kv::KvStore& store, const LedgerView& view, HistoryLimit limit) {
  const bool is_timed = limit.blocks > 0 && limit.seconds > 0;
  const BlockNumber head = view.head().number, blocks = is_timed ? kWholeHistory : limit.blocks;
  const auto begin = TRY(number_in_row(store, Tag::history_begin));
  const auto kept = TRY(number_in_row(store, Tag::history_blocks));
  if (blocks > 0 && begin && kept == blocks && !is_timed) return History{blocks, *begin};
  History history{limit.blocks, head};
  if (begin) history.begin = std::max(*begin, head - std::min(head, kept.value_or(kWholeHistory)));
  if (is_timed) history.period = TRY(TrailingPeriod::load(view, history.begin, limit.seconds * 1000));
  kv::WriteBatch batch;
  if (blocks > 0) {
    batch.put(key_of(Tag::history_begin), number_value(history.begin));
    batch.put(key_of(Tag::history_blocks), number_value(blocks));
  } else if (begin) {
    batch.erase(key_of(Tag::history_begin));
    batch.erase(key_of(Tag::history_blocks));
  }
  if (!batch.empty()) TRY(store.write(batch, false));
  return history;
}

// The first block is stored with the block that lets older history go, so no later limit can claim what is gone.
void Ledger::advance_history(kv::WriteBatch& batch) {
  history_.period->add(head_.number, head_.time_ms);
  const BlockNumber begin = std::min(history_.period->first_block(), head_.number - history_.blocks);
  if (begin <= history_.begin) return;
  history_.begin = begin;
  batch.put(key_of(Tag::history_begin), number_value(begin));
}

Result<std::unique_ptr<Ledger>> Ledger::open(std::unique_ptr<kv::KvStore> store, const Genesis& genesis,
                                             HistoryLimit history, std::size_t latest_bytes_max, TimeMs now_ms,
                                             std::size_t trie_bytes_max, std::unique_ptr<TrieRows> warm_tries) {
  const GenesisBlock first = make_genesis_block(genesis);
  auto row = TRY(store->get(key_of(Tag::head)));
  if (!row) {
    TRY(write_genesis(*store, first, now_ms));
    row = TRY(store->get(key_of(Tag::head)));
    CHECK(row.has_value());
  }
  auto head = tars::decode<Head>(*row);
  if (!head) return fail(Code::corrupt, "ledger: cannot decode the head entry: {}", head.error().text);
  if (head->genesis_number < 0 || head->number < head->genesis_number || head->number > kNumberMax)
    return fail(Code::corrupt, "ledger: the head entry has invalid block number {}", head->number);
  auto log = TRY(ConsensusLog::load(*store->snapshot()));
  auto proposed = TRY(ProposedRows::load(*store->snapshot(), head->number));

  if (warm_tries) {
    const auto changes = TRY(store->get(key_of(Tag::trie_changes, head->number)));
    if (!changes || changes->size() < Hash::kSize || warm_tries->root() != Hash::of(*changes)) warm_tries.reset();
  }
  TrieRows tries = warm_tries ? std::move(*warm_tries) : TrieRows(trie_bytes_max);

  auto config = std::make_shared<GroupConfig>();
  std::unique_ptr<Ledger> ledger(new Ledger(
      std::move(store), *head, config, std::move(log), std::move(proposed), {.blocks = kWholeHistory}, latest_bytes_max,
      std::move(tries)));  // forgets nothing of a ledger that may be another one's
  TRY(check_genesis(*ledger->view_, first));
  if (genesis.imported) TRY(adopt_imported_ledger(*ledger->store_, *head, now_ms));
  ledger->history_ = TRY(open_history(*ledger->store_, *ledger->view_, history));
  const auto begun = TRY(number_in_row(*ledger->store_, Tag::begun));
  ledger->begun_ms_ = begun.value_or(0);
  const auto last = TRY(ledger->view_->header(head->number));
  put_what_calls_see(ledger->head_, last.header);
  const auto first_whole = TRY(number_in_row(*ledger->store_, Tag::first_whole));
  ledger->first_whole_ = first_whole.value_or(0);
  *config = TRY(ledger->view_->config_at(head->number + 1));
  if (!warm_tries) TRY(ledger->tries_.restore(*ledger->view_));
  ledger->publish();
  return ledger;
}

std::shared_ptr<const LedgerView> Ledger::view() const {
  const std::lock_guard lock(view_mutex_);
  return view_;
}

void Ledger::preload_tries() {
  preloader_ = std::jthread([this](const std::stop_token& stop) { tries_.preload(*view(), stop); });
}

void Ledger::add(kv::WriteBatch& batch, const BlockRows& block) {
  add(batch, block,
      rows_of({block.header.number, config_->suite, block.transactions, block.run, block.receipts, block.diff}));
}

void Ledger::add(kv::WriteBatch& batch, const BlockRows& block, RunRows of_run) {
  const BlockNumber number = block.header.number;
  CHECK(number == head_.number + 1);
  head_.number = number;
  head_.header = block.header_hash;
  head_.proposal = block.proposal_hash;
  head_.time_ms = block.header.timestamp_ms;
  put_what_calls_see(head_, block.header);
  head_.transaction_count += block.run.size();
  head_.failed_transaction_count += of_run.failed_count;

  add_header(batch, block.header_hash, block.header);
  batch.put(key_of(Tag::proposal, number), tars::encode(block.proposal.head));
  batch.put(key_of(Tag::certificate, number), tars::encode(block.certificate));
  proposed_.decide(batch, block.proposal, block.transactions);
  batch.append(std::move(of_run.rows));
  if (history_.blocks > 0) batch.append(std::move(of_run.history));
  if (history_.period) advance_history(batch);
  latest_->change(block.diff);
  CHECK((block.tries != nullptr) == config_->features.has(Feature::state_trie));
  if (block.tries) tries_.add(batch, number, *block.tries);
  if (block.next_config) {
    batch.put(key_of(Tag::config, number + 1), tars::encode(*block.next_config));
    config_ = std::make_shared<GroupConfig>(*block.next_config);
  }
  log_.erase_up_to(batch, number);
  batch.put(key_of(Tag::head), tars::encode(head_));
}

Result<void> Ledger::amend(const state::StateDiff& diff, const std::optional<GroupConfig>& next_config) {
  kv::WriteBatch batch, history;
  add_state(batch, diff);
  if (history_.blocks > 0) add_history(history, diff, head_.number);
  Result<void> good;
  history.for_each([&](BytesView key, const std::optional<BytesView>& value) {
    const auto known = store_->get(key);  // what the block itself found there
    if (!known) good = pass(known);
    else if (!*known) batch.put(key, *value);
  });
  if (!good) return good;
  if (tries_.root()) {
    const auto tries = TRY(commit_after(*view_, {}, diff));
    const auto earlier = TRY(store_->get(key_of(Tag::trie_changes, head_.number)));
    tries_.add(batch, head_.number, *tries, earlier ? BytesView(*earlier).subspan(Hash::kSize) : BytesView());
  }
  if (next_config) batch.put(key_of(Tag::config, head_.number + 1), tars::encode(*next_config));
  TRY(write(batch, true));
  if (next_config) config_ = std::make_shared<GroupConfig>(*next_config);
  latest_->change(diff);
  publish();
  return {};
}

// A block that was added and never written must not have its tries saved.
void Ledger::settle() {
  preloader_ = {};
  for (bool is_saved = false; !is_saved;) {
    kv::WriteBatch batch;
    is_saved = view()->head().number != head_.number || tries_.save_part(batch, head_.number);
    if (!batch.empty() && !write(batch, true)) return;
    store_->settle();
    if (store_->away()) return;
  }
}

void Ledger::publish() {
  tries_.written();
  const BlockNumber blocks = history_.period ? kWholeHistory : history_.blocks;
  const BlockNumber oldest_state = std::max(history_.begin, head_.number - std::min(blocks, head_.number));
  store_->forget_below(static_cast<std::uint64_t>(oldest_state) + 1);
  auto next = std::make_shared<const LedgerView>(
      store_, head_, config_, oldest_state, latest_,
      LedgerView::Kept{first_whole_, tries_.root(), tries_.cache(), tries_.cache()->version()});
  const std::lock_guard lock(view_mutex_);
  view_.swap(next);
}

}  // namespace hanse::ledger
