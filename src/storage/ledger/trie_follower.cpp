// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/trie_follower.hpp"

#include "codec/tars.hpp"

namespace hanse::ledger {

bool is_checkpoint_row(BytesView key, bool is_erased) {
  const auto tag = static_cast<Tag>(key.front());
  return tag == Tag::trie_node || tag == Tag::saved_tries || (tag == Tag::trie_changes && is_erased);
}

bool is_checkpoint_record(BytesView key) { return static_cast<Tag>(key.front()) == Tag::saved_tries; }

TrieFollower::TrieFollower(std::shared_ptr<const kv::KvStore> store, std::size_t cache_bytes)
    : store_(std::move(store)), tries_(std::make_unique<TrieRows>(cache_bytes)) {}

Result<std::unique_ptr<LedgerView>> TrieFollower::view_if_changed() {
  if (!tries_->root()) {
    const auto saved = TRY(store_->get(key_of(Tag::saved_tries)));
    if (!saved) return nullptr;
  }
  for (;;) {
    const auto row = TRY(store_->get(key_of(Tag::head)));
    const auto head = tars::decode<Head>(row.value_or(Bytes()));
    if (!row || !head || head->number < number_) return fail(Code::corrupt, "ledger: the head entry is invalid");
    if (head->number == number_) return nullptr;
    auto view = std::make_unique<LedgerView>(store_, *head, config_, 0);
    // A block may have been written before the view took its snapshot.
    const auto in_view = TRY(view->snapshot().get(key_of(Tag::head)));
    if (in_view == row) return view;
  }
}

Result<void> TrieFollower::advance(const Write& write) {
  const auto view = TRY(view_if_changed());
  if (!view) return {};
  if (!tries_->root()) *config_ = TRY(view->config_at(view->head().number));
  kv::WriteBatch batch;
  TRY(tries_->follow(batch, *view, number_));
  if (!batch.empty()) TRY(write(batch));
  tries_->written();
  number_ = view->head().number;
  return {};
}

}  // namespace hanse::ledger
