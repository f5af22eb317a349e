// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/proof/trie_nodes.hpp"

#include "codec/rlp.hpp"

namespace hanse::proof {
namespace {

constexpr std::size_t kBranchItems = 17;

std::unexpected<Error> malformed_node(std::string_view what) { return fail(Code::bad_encoding, "{}", what); }

// An item of a trie node: a byte string, or the encoding of an embedded node.
struct Item {
  BytesView bytes;
  bool is_node = false;
};

Result<std::vector<Item>> items_of(BytesView node) {
  std::vector<Item> items;
  rlp::Reader reader(node);
  for (reader.enter_list(); reader.more() && items.size() < kBranchItems;) {
    if (!reader.next_is_list()) {
      items.push_back({reader.read_bytes()});
      continue;
    }
    const std::uint8_t* const begin = reader.position();
    reader.enter_list();
    reader.read_bytes();
    reader.read_bytes();
    reader.leave_list();  // only a leaf is that short
    items.push_back({{begin, reader.position()}, true});
    if (items.back().bytes.size() >= Hash::kSize) return malformed_node("embedded trie node is too long");
  }
  reader.leave_list();
  reader.finish();
  if (reader.failed() || (items.size() != 2 && items.size() != kBranchItems))
    return malformed_node("trie node is not a branch, extension or leaf");
  return items;
}

Bytes nibbles_of(BytesView bytes) {
  Bytes nibbles;
  for (const std::uint8_t byte : bytes) {
    nibbles.push_back(byte >> 4);
    nibbles.push_back(byte & 15);
  }
  return nibbles;
}

// The result of following a path through one node: a child, or the end of the path with an optional value.
struct Step {
  Item child;
  std::optional<BytesView> value;
};

Result<Step> step(BytesView node, BytesView& path) {
  const auto items = TRY(items_of(node));
  if (items.size() == kBranchItems) {
    if (path.empty() || !items.back().bytes.empty()) return malformed_node("trie key ends at a branch node");
    const Item& child = items[path.front()];
    path = path.subspan(1);
    return Step{child, {}};
  }
  const Bytes own = nibbles_of(items.front().bytes);
  if (items.front().is_node || own.empty() || own[0] > 3 || (own[0] % 2 == 0 && own[1] != 0))
    return malformed_node("trie node has a malformed path");
  const BytesView part = BytesView(own).subspan(2 - own[0] % 2);
  const Item& second = items.back();
  const bool is_leaf = own[0] >= 2;
  if (second.bytes.empty() || (is_leaf ? second.is_node : part.empty())) return malformed_node("trie node is empty");
  if (is_leaf) return Step{{}, equal(part, path) ? std::optional(second.bytes) : std::nullopt};
  if (part.size() > path.size() || !equal(part, path.first(part.size()))) return Step{};
  path = path.subspan(part.size());
  return Step{second, {}};
}

}  // namespace

const Hash& empty_root(Suite suite) {
  static const Hash standard = hash_of(Suite::standard, Bytes{0x80}), sm = hash_of(Suite::sm, Bytes{0x80});
  return suite == Suite::standard ? standard : sm;
}

Result<std::optional<Bytes>> value_in(Suite suite, const Hash& root, BytesView key, const Nodes& nodes) {
  const Bytes whole_path = nibbles_of(key);
  BytesView path = whole_path;
  std::size_t used = 0;
  Step at{{root == empty_root(suite) ? BytesView() : BytesView(root)}, {}};
  while (!at.child.bytes.empty()) {
    BytesView node = at.child.bytes;
    if (!at.child.is_node) {
      if (used == nodes.size()) return malformed_node("the proof is missing a trie node");
      node = nodes[used++];
      if (!equal(hash_of(suite, node), at.child.bytes))
        return fail(Code::bad_encoding, "trie node {} does not match its expected hash", used - 1);
    }
    at = TRY(step(node, path));
  }
  if (used != nodes.size()) return malformed_node("the proof has unused trie nodes");
  return at.value ? std::optional(to_bytes(*at.value)) : std::nullopt;
}

Result<Account> account_in(Suite suite, const Hash& state_root, const Address& address, const Nodes& nodes) {
  const auto value = TRY(value_in(suite, state_root, hash_of(suite, address), nodes));
  if (!value) return Account{.storage_root = empty_root(suite), .code_hash = hash_of_nothing(suite)};
  rlp::Reader reader(*value);
  reader.enter_list();
  const Account account{reader.read_u64(), reader.read_u256(), reader.read_fixed<32>(), reader.read_fixed<32>(), true};
  reader.leave_list();
  reader.finish();
  if (reader.failed()) return malformed_node("malformed account leaf");
  return account;
}

Result<Hash> slot_in(Suite suite, const Hash& storage_root, const Hash& slot, const Nodes& nodes) {
  const auto value = TRY(value_in(suite, storage_root, hash_of(suite, slot), nodes));
  if (!value) return Hash();
  rlp::Reader reader(*value);
  const U256 number = reader.read_u256();
  reader.finish();
  if (reader.failed()) return malformed_node("malformed storage slot leaf");
  return number.to_be();
}

}  // namespace hanse::proof
