// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/trie_rows.hpp"

#include <limits>

#include "codec/tars.hpp"
#include "storage/commitment/cached_state.hpp"
#include "storage/commitment/nodes_on_ways.hpp"
#include "storage/kv/format.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {
namespace {

static_assert(static_cast<std::uint8_t>(Tag::trie_node) == commitment::kNodeTag &&
              commitment::kNodeTag == kv::kHashesTag);

constexpr std::size_t kChangesForABlock = 64;  // Reading a block's entry counts as this many changed keys.
constexpr std::size_t kManyKeys = 20'000;      // Rebuilding fewer is not worth starting threads.
constexpr std::size_t kStepBytesMin = 256u << 10;
constexpr std::size_t kAllBytes = std::numeric_limits<std::size_t>::max();

// Bounds the time and memory that rebuilding the tries takes after a crash. A changed key needs up to 1 KiB.
std::size_t changes_max_for(std::size_t cache_bytes) {
  return std::clamp<std::size_t>(cache_bytes / 1'024, std::min<std::size_t>(cache_bytes / 64, 500'000), 2'000'000);
}

Result<std::optional<SavedTries>> saved_in(const LedgerView& view) {
  const auto row = TRY(view.snapshot().get(key_of(Tag::saved_tries)));
  if (!row) return std::nullopt;
  const auto saved = tars::decode<SavedTries>(*row);
  if (!saved || saved->first_changes < 0 || saved->first_changes > saved->number ||
      saved->number > view.head().number || saved->partial > view.head().number)
    return fail(Code::corrupt, "ledger: the state trie checkpoint is malformed");
  return *saved;
}

// The range is inclusive, because a development chain may have amended the first block after it was saved.
Result<std::vector<Bytes>> keys_changed(const LedgerView& view, BlockNumber first, BlockNumber last) {
  std::vector<Bytes> keys;
  Result<void> good;
  const auto scanned = view.snapshot().scan(
      key_of(Tag::trie_changes, first), key_of(Tag::trie_changes, last + 1), [&](BytesView, BytesView row) {
        good = commitment::split_keys(row.subspan(std::min(row.size(), Hash::kSize)), keys);
        return good.has_value();
      });
  if (!scanned || !good) return pass(scanned ? good : scanned);
  std::ranges::sort(keys, {}, as_text);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  return keys;
}

Result<state::StateDiff> whole_state(const LedgerView& view) {
  state::StateDiff all;
  TRY(view.snapshot().scan(Bytes{0}, Bytes{kFirstLedgerTag}, [&](BytesView key, BytesView value) {
    if (key[0] != 'c') all.put(key, value);
    return true;
  }));
  return all;
}

commitment::ReadRows rows_in(const LedgerView& view) {
  return std::bind_front(&kv::Snapshot::get_all, &view.snapshot());
}

// As a change of the empty state.
state::StateDiff without_past(const state::StateDiff& diff) {
  state::StateDiff out;
  for (const auto& [key, value] : diff)
    if (value) out.put(key, *value);
  return out;
}

// Reads stored nodes without checking their hashes, which a partly written checkpoint leaves stale.
commitment::FindNode unchecked_nodes(const LedgerView& view) {
  return [&view](BytesView key, const Hash&) -> Result<commitment::NodePtr> {
    const auto row = TRY(view.snapshot().get(key));
    return row ? commitment::Node::parse(view.config().suite, key, *row) : nullptr;
  };
}

}  // namespace

TrieRows::TrieRows(std::size_t bytes_max)
    : cache_(std::make_shared<commitment::NodeCache>(bytes_max)),
      changes_max_(changes_max_for(bytes_max)),
      step_bytes_min_(std::min(bytes_max / 64, kStepBytesMin)),
      urgent_bytes_(bytes_max / 3) {}

Result<void> TrieRows::restore(const LedgerView& view) {
  has_imported_history_ = view.genesis_number() > 0;
  const auto saved = TRY(saved_in(view));
  if (!saved) return {};
  const auto tries = TRY(rebuilt_tries(view, view.head().number, view, commitment::temporary_threads()));
  saved_ = saved;
  root_ = tries.root;
  for (const commitment::TrieDiffPtr& diff : tries.diffs) {
    unsaved_changes_ =
        diff->key_count + kChangesForABlock * static_cast<std::size_t>(view.head().number - saved_->number);
    cache_->add(*diff);
  }
  cache_->trim();
  return {};
}

void TrieRows::preload(const LedgerView& view, const std::stop_token& stop) const {
  if (const auto tries = view.pinned_tries()) commitment::preload(*tries, rows_in(view), *cache_, stop);
}

void TrieRows::add(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff,
                   BytesView earlier_keys) {
  Bytes row = to_bytes(diff.root);
  if (saved_) {
    append(row, earlier_keys);
    append(row, diff.keys);
  }  // the first tries are saved at once
  batch.put(key_of(Tag::trie_changes, number), row);
  add_nodes(batch, number, diff);
}

Result<void> TrieRows::follow(kv::WriteBatch& batch, const LedgerView& view, BlockNumber last) {
  if (!root_) {
    TRY(restore(view));
    if (saved_) put_saved(batch, *saved_);  // A copied checkpoint comes without its format version.
    return {};
  }
  const BlockNumber number = view.head().number;
  const Suite suite = view.config().suite;
  const auto keys = TRY(keys_changed(view, last + 1, number));
  const commitment::Trie base{suite, *root_, stored_nodes(suite, view.snapshot()), {}, cache_.get()};
  const auto rows = [&] { return std::vector<BytesView>(keys.begin(), keys.end()); };
  const auto diff = TRY(commitment::commit_keys(commitment::with_read_ahead(base, rows, rows_in(view)), keys, view));
  const Hash root = TRY(trie_root_at(view, number));
  if (diff->root != root)
    return fail(Code::corrupt, "ledger: the state of block {} does not match its stored state root", number);
  unsaved_changes_ += kChangesForABlock * static_cast<std::size_t>(number - last - 1);
  add_nodes(batch, number, *diff);
  return {};
}

void TrieRows::add_nodes(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff) {
  const CheckpointPolicy policy = policy_();
  root_ = diff.root;
  unsaved_changes_ += diff.key_count + kChangesForABlock;
  cache_->add(diff);
  if (!checkpoint_ && is_checkpoint_due(number, policy)) start_checkpoint(number);
  if (!checkpoint_) return;
  // A checkpoint advances twice as fast as blocks change nodes, so it ends before the cache fills up with dirty nodes.
  std::size_t step_bytes = step_bytes_min_;
  for (const auto& written : diff.nodes) step_bytes += 2 * written.node->lines() * commitment::kLineBytes;
  if (policy.batch_bytes_max && cache_->unsaved_bytes() <= urgent_bytes_) {
    const std::size_t room = *policy.batch_bytes_max - std::min(*policy.batch_bytes_max, batch.bytes());
    step_bytes = std::clamp(room, step_bytes_min_, step_bytes);
  }
  continue_checkpoint(batch, saved_ ? step_bytes : kAllBytes);
}

bool TrieRows::is_checkpoint_due(BlockNumber number, const CheckpointPolicy& policy) const {
  if (!saved_ || saved_->partial) return true;
  if (policy.blocks_max && number - saved_->number >= *policy.blocks_max) return true;
  if (policy.unsaved_bytes_max && cache_->unsaved_bytes() > *policy.unsaved_bytes_max) return true;
  return cache_->must_save() || unsaved_changes_ > changes_max_;
}

void TrieRows::add_to_first(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff) {
  root_ = diff.root;
  is_initial_state_ = true;
  ++unsaved_changes_;
  cache_->add(diff);
  if (cache_->must_save()) save(batch, number);
}

void TrieRows::save(kv::WriteBatch& batch, BlockNumber number) {
  continue_checkpoint(batch, kAllBytes);
  if (unsaved_changes_ == 0) return;
  start_checkpoint(number);
  continue_checkpoint(batch, kAllBytes);
}

bool TrieRows::save_part(kv::WriteBatch& batch, BlockNumber number) {
  const CheckpointPolicy policy = policy_();
  const auto bytes_max = policy.batch_bytes_max;
  if (!bytes_max) {
    save(batch, number);
    return true;
  }
  if (!checkpoint_ && unsaved_changes_ > 0) start_checkpoint(number);
  continue_checkpoint(batch, std::max({*bytes_max, step_bytes_min_, commitment::kLineBytes}));
  return !checkpoint_ && unsaved_changes_ == 0;
}

void TrieRows::start_checkpoint(BlockNumber number) {
  checkpoint_ = Checkpoint{number, root_.value_or(Hash()), cache_->version(), cache_->take_unsaved()};
  unsaved_changes_ = 0;
}

// The recorded keys lead from any earlier step of any earlier checkpoint to the last block, so a step may be lost.
void TrieRows::continue_checkpoint(kv::WriteBatch& batch, std::size_t bytes_max) {
  if (!checkpoint_) return;
  const bool is_losable = saved_ && !is_initial_state_;
  kv::WriteBatch step;
  add_checkpoint_step(step, bytes_max);
  if (is_losable) batch.append_losable(std::move(step));
  else batch.append(std::move(step));
}

void TrieRows::add_checkpoint_step(kv::WriteBatch& batch, std::size_t bytes_max) {
  constexpr std::size_t kAhead = 8, kLinesAhead = 6;
  auto& [number, root, version, nodes, next] = *checkpoint_;
  for (std::size_t bytes = 0; next < nodes.size() && !nodes[next]->is_gone(); ++next) {
    if (saved_ && bytes >= bytes_max) {
      if (saved_->partial != number) put_saved(batch, {saved_->number, saved_->root, saved_->first_changes, number});
      return;
    }
    if (next + kAhead < nodes.size()) commitment::fetch(nodes[next + kAhead].get(), kLinesAhead);
    const commitment::NodePtr node = std::move(nodes[next]);
    batch.put(node->key(), node->row());
    bytes += node->lines() * commitment::kLineBytes;
  }
  for (; next < nodes.size(); ++next) batch.erase(nodes[next]->key());
  BlockNumber first = saved_ ? saved_->first_changes : number;
  for (; first < number - kProvableBlocks; ++first) batch.erase(key_of(Tag::trie_changes, first));
  put_saved(batch, {number, root, first});
  finished_ = version;
  checkpoint_.reset();
}

// Releases without partial checkpoints would mistake one for corruption. The format version makes them reject it.
void TrieRows::put_saved(kv::WriteBatch& batch, const SavedTries& saved) {
  const std::uint32_t usual = saved.partial ? kv::kPartialCheckpointFormatVersion : kv::kFormatVersion;
  if (saved_) kv::put_format(batch, has_imported_history_ ? kv::kImportedHistoryFormatVersion : usual);
  saved_ = saved;
  batch.put(key_of(Tag::saved_tries), tars::encode(saved));
}

void TrieRows::written() {
  if (const auto version = std::exchange(finished_, std::nullopt)) cache_->mark_saved(*version);
  cache_->trim();
}

Result<Hash> trie_root_at(const LedgerView& view, BlockNumber number) {
  TRY(view.has_state());
  const auto row = TRY(view.snapshot().get(key_of(Tag::trie_changes, number)));
  if (row && row->size() >= Hash::kSize) return Hash::of(*row);
  const auto saved = TRY(saved_in(view));
  if (!saved && view.config().features.has(Feature::state_trie))
    return fail(Code::not_supported,
                "this group's state trie will be built in the next block; send any transaction to produce one");
  if (!saved)
    return fail(
        Code::not_supported,
        "this group has no state trie, which state proofs require; enable it with the setting feature_state_trie");
  return fail(Code::not_supported,
              "cannot prove the state of block {} on this node; the oldest provable state is at block {}", number,
              saved->first_changes);
}

Result<commitment::Trie> rebuilt_tries(const LedgerView& view, BlockNumber number, const state::StateReader& state,
                                       commitment::Threads threads) {
  const auto root = TRY(trie_root_at(view, number));
  const auto saved = TRY(saved_in(view));
  if (!saved) return fail(Code::corrupt, "ledger: the state trie checkpoint is missing");
  const Suite suite = view.config().suite;
  const BlockNumber head = view.head().number;
  const auto latest = head - number < number - saved->number ? view.pinned_tries() : std::nullopt;
  auto base = latest.value_or(commitment::Trie{suite, saved->root, stored_nodes(suite, view.snapshot()), {}});
  const bool is_partial = !latest && saved->partial;
  if (base.root == root && !is_partial) return base;
  const BlockNumber first = latest ? number : std::min(number, saved->number);
  const BlockNumber last = latest ? head : std::max(number, saved->partial.value_or(saved->number));
  const auto keys = TRY(keys_changed(view, first, last));
  commitment::Trie source = base;
  if (keys.size() >= kManyKeys) source.threads = std::move(threads);
  if (is_partial) source.find = unchecked_nodes(view);
  const auto rows = [&] { return std::vector<BytesView>(keys.begin(), keys.end()); };
  const auto diff = commitment::commit_keys(commitment::with_read_ahead(source, rows, rows_in(view)), keys, state);
  if (!diff && diff.error().code != Code::not_found) return pass(diff);
  if (!diff || (*diff)->root != root)
    return fail(Code::corrupt, "ledger: the state of block {} does not match its stored state root", number);
  return base.after(*diff);
}

Result<commitment::TrieDiffPtr> commit_after(const LedgerView& view, std::span<const Undecided> ancestors,
                                             const state::StateDiff& diff, commitment::Threads threads) {
  TRY(view.has_state());
  commitment::Trie parent = view.tries().value_or(commitment::Trie{view.config().suite});
  parent.threads = std::move(threads);
  for (const Undecided& ancestor : ancestors)
    if (ancestor.tries) parent = parent.after(ancestor.tries);
  const auto rows = [&] {
    std::vector<BytesView> keys;
    keys.reserve(diff.size());
    for (const auto& [key, value] : diff) keys.push_back(key);
    return keys;
  };
  if (parent.find || !parent.diffs.empty())
    return commitment::commit(commitment::with_read_ahead(parent, rows, rows_in(view)), diff);
  auto all = TRY(whole_state(view));
  for (const Undecided& ancestor : ancestors) all = state::StateDiff::merged(*ancestor.diff, all);
  all = without_past(state::StateDiff::merged(diff, all));
  return commitment::commit(parent, all);
}

}  // namespace hanse::ledger
