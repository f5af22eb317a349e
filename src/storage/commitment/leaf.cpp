// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/leaf.hpp"

#include "codec/rlp.hpp"
#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

// An account's value: these flags, the hashes that they name, then the RLP of nonce and balance.
constexpr std::uint8_t kHasStorage = 1, kHasCode = 2;

struct AccountParts {
  BytesView storage_root, code_hash, numbers;
};

AccountParts parts_of(BytesView value) {
  if (value.empty()) return {};
  const auto size_of = [&](std::uint8_t flag, std::size_t at) {
    return (value[0] & flag) != 0 && value.size() >= at + Hash::kSize ? Hash::kSize : 0;
  };
  const std::size_t root = size_of(kHasStorage, 1), code = size_of(kHasCode, 1 + root);
  return {value.subspan(1, root), value.subspan(1 + root, code), value.subspan(1 + root + code)};
}

}  // namespace

Hash path_of(Suite suite, const Owner& owner, BytesView key) {
  const Hash once = hash_of(suite, key);
  return is_rows_trie(owner) ? hash_of(suite, once) : once;
}

BytesView without_zeros(BytesView word) {
  return {std::ranges::find_if(word, [](std::uint8_t byte) { return byte != 0; }), word.end()};
}

AccountLeaf AccountLeaf::of(BytesView value) {
  const AccountParts parts = parts_of(value);
  rlp::Reader numbers(parts.numbers);
  AccountLeaf leaf{numbers.read_u64(), numbers.read_u256(), {}, {}};
  if (!parts.storage_root.empty()) leaf.storage_root = Hash::of(parts.storage_root);
  if (!parts.code_hash.empty()) leaf.code_hash = Hash::of(parts.code_hash);
  return leaf;
}

void AccountLeaf::append_to(Bytes& value) const {
  if (*this == AccountLeaf()) return;
  value.push_back(static_cast<std::uint8_t>((storage_root ? kHasStorage : 0) | (code_hash ? kHasCode : 0)));
  if (storage_root) append(value, *storage_root);
  if (code_hash) append(value, *code_hash);
  rlp::put_uint(value, nonce);
  rlp::put_uint(value, balance);
}

void hashed_value(Suite suite, const Owner& owner, BytesView value, Bytes& out) {
  out.clear();
  if (owner) return rlp::put_bytes(out, value);
  const auto [storage_root, code_hash, numbers] = parts_of(value);
  const std::size_t items = numbers.size() + 2 * kHashItemSize;
  out.resize(list_head_size(items) + items);
  std::uint8_t* at = put_bytes(put_list_head(out.data(), items), numbers);
  for (const BytesView hash : {storage_root.empty() ? BytesView(proof::empty_root(suite)) : storage_root,
                               code_hash.empty() ? BytesView(hash_of_nothing(suite)) : code_hash}) {
    *at++ = kHashItem;
    at = put_bytes(at, hash);
  }
}

}  // namespace hanse::commitment
