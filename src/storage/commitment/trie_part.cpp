// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/trie_part.hpp"

#include "codec/rlp.hpp"
#include "codec/tars.hpp"
#include "storage/commitment/fold.hpp"
#include "storage/commitment/sized.hpp"
#include "storage/commitment/state_trie.hpp"

namespace hanse::commitment {
namespace {

constexpr std::size_t kLeavesMax = 1u << 17;  // Per received chunk; the smallest leaf has eight bytes.

std::unexpected<Error> wrong(std::string_view what) { return fail(Code::bad_encoding, "a state chunk {}", what); }

Bytes item_of(const Hash& hash) {
  Bytes item;
  rlp::put_bytes(item, hash);
  return item;
}

class LeafReader {
 public:
  LeafReader(Descent& descent, const state::StateReader* rows, std::size_t bytes_max)
      : descent_(descent), rows_(rows), bytes_max_(bytes_max) {}

  // Returns false if the leaves exceed the size limit.
  Result<bool> add_below(const Child& child, Bytes nibbles) {
    if (child.kind == Child::none) return true;
    if (leaves.size() > bytes_max_) return false;
    if (child.kind == Child::leaf) return add_leaf(child);
    Children children;
    TRY(descent_.open(child, nibbles, children));
    nibbles.push_back(0);
    for (const Child& below : children) {
      if (auto fits = add_below(below, below.kind == Child::branch ? nibbles : Bytes()); !fits || !*fits) return fits;
      ++nibbles.back();
    }
    return true;
  }

  Bytes leaves;

 private:
  Result<bool> add_leaf(const Child& leaf) {
    append_sized(leaves, leaf.key);
    if (rows_ == nullptr) {
      append_sized(leaves, leaf.value);
      return true;
    }
    const auto row = TRY(leaf.key[0] == kMarkTag ? std::optional(to_bytes(kMarkValue)) : rows_->get(leaf.key));
    if (!row) return fail(Code::corrupt, "an entry of the state trie is missing from the state");
    append_sized(leaves, *row);
    return true;
  }

  Descent& descent_;
  const state::StateReader* rows_;  // null: the leaves hold their values
  const std::size_t bytes_max_;
};

// Two values must never hash alike and give different rows.
bool is_canonical(Suite suite, const Owner& owner, BytesView key, BytesView value) {
  if (is_rows_trie(owner))
    return !key.empty() && (key[0] == 't' || (key[0] == kMarkTag && key.size() == 1 + Address::kSize));
  if (owner) return key.size() == Hash::kSize && !value.empty() && value.size() <= Hash::kSize && value[0] != 0;
  const AccountLeaf leaf = AccountLeaf::of(value);
  Bytes again;
  leaf.append_to(again);
  return key.size() == Address::kSize && !value.empty() && equal(again, value) &&
         leaf.storage_root != proof::empty_root(suite) && leaf.code_hash != hash_of_nothing(suite);
}

Result<void> check_hash(Suite suite, const WantedPart& wanted, std::vector<LeafChange> leaves) {
  const auto& [owner, nibbles] = wanted.name;
  const Trie empty{suite};
  TrieDiff nodes;
  TrieUpdate fold(empty, nodes);
  if (is_rows_trie(owner))
    for (LeafChange& leaf : leaves) leaf.value = without_zeros(fold.plan().keep(hash_of(suite, leaf.value)));
  sort_by_path(suite, owner, leaves);
  if (leaves.empty() || std::ranges::adjacent_find(leaves, {}, &LeafChange::path) != leaves.end())
    return wrong("has no leaves or a duplicate leaf");
  for (std::size_t at = 0; at < nibbles.size(); ++at)
    for (const LeafChange* leaf : {&leaves.front(), &leaves.back()})
      if (nibble_at(leaf->path.bytes.data(), at) != nibbles[at]) return wrong("has a leaf outside its range");
  const BytesView item = fold.add_part(owner, nibbles, leaves);
  TRY(fold.finish());
  if (!equal(item, wanted.item)) return wrong("does not match the block's state root");
  return {};
}

void add_checked_account(const Address& address, const AccountLeaf& leaf, CheckedPart& checked) {
  if (leaf.storage_root) checked.below.push_back(whole_trie(address, *leaf.storage_root));
  if (leaf.code_hash) checked.codes.push_back(*leaf.code_hash);
  if (const state::Account account{leaf.balance, leaf.nonce, leaf.code_hash}; account != state::Account())
    checked.rows.put(state::account_key(address), tars::encode(account));
}

Result<CheckedPart> check_leaves(Suite suite, const WantedPart& wanted, BytesView joined) {
  const Owner& owner = wanted.name.owner;
  std::vector<LeafChange> leaves;
  for (Cursor cursor{joined}; !cursor.rest.empty();) {
    const LeafChange& leaf = leaves.emplace_back(LeafChange{{}, cursor.sized(), cursor.sized()});
    if (!cursor.is_good || !is_canonical(suite, owner, leaf.key, leaf.value)) return wrong("has a malformed leaf");
    if (leaves.size() > kLeavesMax) return wrong("has too many leaves");
  }
  TRY(check_hash(suite, wanted, leaves));
  std::ranges::sort(leaves, {}, [](const LeafChange& leaf) { return as_text(leaf.key); });
  CheckedPart checked;
  for (const auto& [path, key, value] : leaves) {
    if (!owner) add_checked_account(Address::of(key), AccountLeaf::of(value), checked);
    else if (!is_rows_trie(owner))
      checked.rows.put(state::slot_key(*owner, Hash::of(key)), U256::from_be(value).to_be());
    else if (key[0] == kMarkTag) checked.marked.push_back(Address::of(key.subspan(1)));
    else checked.rows.put(key, value);
  }
  return checked;
}

Result<CheckedPart> check_branch(Suite suite, const WantedPart& wanted, const Part& part) {
  PartName name = wanted.name;
  if (name.nibbles.size() + part.extension.size() >= kPathNibbles - 1 ||
      std::ranges::any_of(part.extension, [](std::uint8_t nibble) { return nibble > 15; }))
    return wrong("has a malformed extension");
  Hash hash = hash_of(suite, part.branch);
  if (!part.extension.empty()) hash = hash_of(suite, extension_node(part.extension, hash));
  if (item_of(hash) != wanted.item) return wrong("does not match the block's state root");
  append(name.nibbles, part.extension);
  name.nibbles.push_back(0);
  CheckedPart checked;
  rlp::Reader reader(part.branch);
  for (reader.enter_list(); reader.more(); ++name.nibbles.back()) {
    const std::uint8_t* const begin = reader.position();
    if (!reader.next_is_list()) reader.read_bytes();
    else {
      reader.enter_list();
      reader.read_bytes();
      reader.read_bytes();
      reader.leave_list();
    }
    if (reader.position() > begin + 1) checked.below.push_back({name, {begin, reader.position()}});
  }
  if (reader.failed() || name.nibbles.back() != 17) return wrong("has an invalid branch node");
  return checked;
}

}  // namespace

Result<Part> read_part(const Trie& trie, const state::StateReader& state, const PartName& name, std::size_t bytes_max) {
  const auto root = TRY(name.owner ? storage_root(trie, *name.owner) : trie.root);
  Descent descent(trie, name.owner);
  auto at = descent.top(root);
  Bytes nibbles;
  Children children;
  while (at && at->kind == Child::branch && nibbles.size() + at->key.size() < name.nibbles.size()) {
    TRY(descent.open(*at, nibbles, children));
    nibbles.push_back(name.nibbles[nibbles.size()] & 15);
    at = children[nibbles.back()];
  }
  if (!at) return pass(at);
  if (at->kind == Child::none || nibbles != name.nibbles)
    return fail(Code::bad_request, "the requested state chunk does not exist");
  LeafReader reader(descent, is_rows_trie(name.owner) ? &state : nullptr, bytes_max);
  const auto fits = TRY(reader.add_below(*at, nibbles));
  if (fits) return Part{.leaves = std::move(reader.leaves)};
  const auto node = TRY(descent.open(*at, nibbles, children));
  return Part{.extension = to_bytes(at->key), .branch = to_bytes(node->rlp())};
}

WantedPart whole_trie(const Owner& owner, const Hash& root) { return {{owner, {}}, item_of(root)}; }

Result<CheckedPart> check_part(Suite suite, const WantedPart& wanted, const Part& part) {
  return part.branch.empty() ? check_leaves(suite, wanted, part.leaves) : check_branch(suite, wanted, part);
}

}  // namespace hanse::commitment
