// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/proof/verifier.hpp"

#include <charconv>

#include "codec/rlp.hpp"
#include "protocol/bound_hash.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::proof {
namespace {

template <class... Args>
std::unexpected<Error> wrong(fmt::format_string<Args...> text, Args&&... args) {
  return fail(Code::bad_encoding, text, std::forward<Args>(args)...);
}

struct Vote {  // Mirrors ordering::Commit, which belongs to a higher module.
  Epoch epoch = 0;
  View view = 0;
  BlockNumber number = 0;
  Hash proposal, header;
  static void fields(auto& self, auto&& field) {
    field(1, self.epoch), field(2, self.view), field(3, self.number), field(4, self.proposal), field(5, self.header);
  }
};

// The message has no length fields. The gas digits end at the timestamp's first byte, which is zero, and the sealers
// are known. The parsed header must encode to the same bytes. Block 0 has no parent.
Result<BlockHeader> parse_header(BytesView message, std::span<const Sealer> sealers, bool has_parent = true) {
  constexpr std::size_t kParentAt = 12;
  const std::size_t roots_at = has_parent ? kParentAt + Hash::kSize : sizeof(std::int32_t);
  const std::size_t number_at = roots_at + (3 * Hash::kSize);
  const std::size_t gas_at = number_at + sizeof(BlockNumber);
  const std::size_t gas_end = as_text(message).find('\0', gas_at), count = sealers.size();
  if (gas_end == std::string_view::npos || message.size() - gas_end < 16 + count * (NodeId::kSize + 8))
    return wrong("header is truncated, or its sealers do not match its epoch");
  const auto hash_at = [&](std::size_t place) { return Hash::of(message.subspan(roots_at + (32 * place))); };
  BlockHeader header{.version = read_be<std::int32_t>(message.data()),
                     .number = read_be<BlockNumber>(&message[number_at]),
                     .parent_hash = has_parent ? Hash::of(message.subspan(kParentAt)) : Hash(),
                     .transactions_root = hash_at(0),
                     .receipts_root = hash_at(1),
                     .state_root = hash_at(2),
                     .timestamp_ms = read_be<TimeMs>(&message[gas_end]),
                     .sealer = read_be<std::int64_t>(&message[gas_end + 8])};
  std::from_chars(as_text(message).data() + gas_at, as_text(message).data() + gas_end, header.gas_used);
  for (const Sealer& sealer : sealers) {
    header.sealer_list.push_back(sealer.node);
    header.weights.push_back(static_cast<std::int64_t>(sealer.weight));
  }
  header.extra_data = to_bytes(message.first(message.size() - 8 * count).subspan(gas_end + 16 + count * NodeId::kSize));
  if (header.number < 0 || (header.number > 0) != has_parent || !equal(header_message(header), message))
    return wrong("header is malformed, or its sealers do not match its epoch");
  return header;
}

Result<std::vector<NodeIndex>> signers_of(const GroupConfig& config, const Vote& vote,
                                          std::span<const IndexedSignature> signatures) {
  const Hash digest = bound_hash_of(config.suite, "hanse.commit.v1", config.chain_id, config.group_id, vote);
  std::vector<NodeIndex> signers;
  std::uint64_t signed_weight = 0, total = 0;
  for (const Sealer& sealer : config.sealers) total += sealer.weight;
  for (const auto& [node, signature] : signatures) {
    if (node >= config.sealers.size()) return wrong("block {} is signed by unknown sealer {}", vote.number, node);
    if (std::ranges::count(signers, node) != 0)
      return wrong("duplicate signature from sealer {} on block {}", node, vote.number);
    if (!hanse::verify(config.suite, config.sealers[node].node, digest, signature))
      return wrong("invalid signature from sealer {} on block {}", node, vote.number);
    signers.push_back(node);
    signed_weight += config.sealers[node].weight;
  }
  if (const std::uint64_t quorum = quorum_weight(consensus_of(config), total); signed_weight < quorum)
    return wrong("block {} has a signature weight of {}, below the quorum of {}", vote.number, signed_weight, quorum);
  return signers;
}

Result<Fact> check(Suite, const ProvenHeader&, std::monostate) { return Fact(); }

Result<Fact> check(Suite suite, const ProvenHeader& block, const AccountClaim& claim) {
  if (claim.slots.size() > kSlotsMax) return wrong("a proof can cover at most {} slots", kSlotsMax);
  const auto account = TRY(account_in(suite, block.header.state_root, claim.address, claim.nodes));
  ProvenAccount proven{claim.address, account, {}};
  for (const auto& [slot, nodes] : claim.slots) {
    const auto value = TRY(slot_in(suite, account.storage_root, slot, nodes));
    proven.slots.emplace_back(slot, value);
  }
  return proven;
}

Result<Fact> check(Suite suite, const ProvenHeader& block, const RowClaim& claim) {
  if (claim.table.size() > kTableBytesMax) return wrong("table name exceeds {} bytes", kTableBytesMax);
  const auto account = TRY(account_in(suite, block.header.state_root, kRowsAccount, claim.account_nodes));
  const Bytes start{'t', static_cast<std::uint8_t>(claim.table.size())};
  const Hash slot = Hasher(suite).update(start).update(as_bytes(claim.table)).update(claim.row).finish();
  const auto held = TRY(slot_in(suite, account.storage_root, slot, claim.nodes));
  if (held != (claim.value ? hash_of(suite, *claim.value) : Hash()))
    return wrong("the row's value does not match the state trie");
  return ProvenRow{claim.table, claim.row, claim.value};
}

Result<Bytes> leaf_at(Suite suite, const std::optional<Hash>& root, std::uint32_t index, const Nodes& nodes) {
  Bytes key;
  rlp::put_uint(key, std::uint64_t{index});
  auto leaf = TRY(value_in(suite, root.value_or(Hash()), key, nodes));
  if (!leaf) return wrong("the block has no transaction {}", index);
  return std::move(*leaf);
}

Result<Transaction> transaction_in(Suite suite, BytesView leaf) {
  if (leaf.front() != kNativeLeafType) return decode_transaction(suite, TransactionKind::web3, leaf);
  Transaction tx;
  tx.kind = TransactionKind::native;
  rlp::Reader reader(leaf.subspan(1));
  reader.enter_list();
  tx.hash = reader.read_fixed<Hash::kSize>();
  tx.sender = reader.read_fixed<Address::kSize>();
  const BytesView to = reader.read_bytes();
  if (!to.empty()) tx.to = Address::of(to);
  tx.value = reader.read_u256();
  tx.input = to_bytes(reader.read_bytes());
  reader.leave_list();
  reader.finish();
  if (reader.failed() || (tx.to && to.size() != Address::kSize)) return wrong("malformed transaction leaf");
  return tx;
}

Result<ProvenReceipt> receipt_in(BytesView leaf) {
  rlp::Reader reader(leaf.subspan(leaf.front() < 0x80 ? 1 : 0));  // after its type
  reader.enter_list();
  if (rlp::Reader(reader).read_bytes().size() == Hash::kSize)
    return fail(Code::not_supported, "the receipt predates Byzantium and has no status; prove the transaction instead");
  ProvenReceipt receipt{reader.read_u64() == 1, reader.read_u64(), {}};
  reader.read_fixed<Bloom::kSize>();
  for (reader.enter_list(); reader.more(); reader.leave_list()) {
    reader.enter_list();
    LogEntry& log = receipt.logs.emplace_back(reader.read_fixed<Address::kSize>());
    for (reader.enter_list(); reader.more();) log.topics.push_back(reader.read_fixed<Hash::kSize>());
    reader.leave_list();
    log.data = to_bytes(reader.read_bytes());
  }
  reader.leave_list();
  reader.leave_list();
  reader.finish();
  if (reader.failed()) return wrong("malformed receipt leaf");
  return receipt;
}

Result<Fact> check(Suite suite, const ProvenHeader& block, const TransactionClaim& claim) {
  const auto leaf = leaf_at(suite, block.extra.transactions_trie, claim.index, claim.nodes);
  auto transaction = TRY(leaf ? transaction_in(suite, *leaf) : pass(leaf));
  TRY(check_sender_is_proven(block, transaction));
  ProvenTransaction proven{claim.index, std::move(transaction), {}, claim.log};
  if (claim.receipt_nodes) {
    const auto receipt_leaf = leaf_at(suite, block.extra.receipts_trie, claim.index, *claim.receipt_nodes);
    proven.receipt = TRY(receipt_leaf ? receipt_in(*receipt_leaf) : pass(receipt_leaf));
  }
  if (claim.log && (!proven.receipt || *claim.log >= proven.receipt->logs.size()))
    return wrong("the transaction has no event {}", *claim.log);
  return proven;
}

Result<ProvenHeader> parse_imported(BytesView message, BlockNumber number, const Hash& hash) {
  auto header = TRY(parse_header(message, {}, number > 0));
  auto extra = TRY(check_imported_header(header, number));
  return ProvenHeader{std::move(header), std::move(extra), hash, {}, {}};
}

// Verifies the next header of a path from the genesis. `later` is the previous one.
Result<ProvenHeader> follow_history(const ProvenHeader& later, BytesView message) {
  const Hash hash = keccak256(message);
  const BlockNumber number = later.header.number;
  if (number > 0 && hash == later.header.parent_hash) return parse_imported(message, number - 1, hash);
  if (number > 0 && hash == later.extra.skip_hash) return parse_imported(message, skip_target(number), hash);
  return wrong("block {} does not link to the next header of the proof", number);
}

}  // namespace

bool is_unsigned(const Genesis& genesis, const Proof& proof) {
  return genesis.imported && proof.block.signatures.empty();
}

Result<ProvenHeader> check_unsigned(const Genesis& genesis, const Proof& proof) {
  if (!genesis.imported || !proof.epochs.empty() || proof.block.view != 0)
    return wrong("a block without signatures must be imported, and its proof must have no epochs or view");
  ProvenHeader block{.header = genesis_header(genesis, genesis.imported->state_root)};
  block.hash = header_hash(genesis.config.suite, block.header);
  block.extra.state_root_scheme = kTrieScheme;
  if (proof.history.empty() && keccak256(proof.block.header) == block.hash) return block;
  for (const Bytes& message : proof.history) block = TRY(follow_history(block, message));
  block = TRY(follow_history(block, proof.block.header));
  block.old_chain_id = genesis.config.web3_chain_id;
  return block;
}

Result<void> check_sender_is_proven(const ProvenHeader& block, const Transaction& tx) {
  if (!block.old_chain_id || !tx.chain_id || tx.chain_id == block.old_chain_id) return {};
  return fail(Code::not_supported, "cannot prove the sender of a private transaction in imported block {}",
              block.header.number);
}

Result<ProvenHeader> Members::check(const SignedHeader& signed_header) const {
  auto header = TRY(parse_header(signed_header.header, config_.sealers));
  auto extra = tars::decode<HeaderExtra>(header.extra_data);
  if (!extra) return wrong("the extra data of block {} is malformed", header.number);
  if (extra->epoch != config_.epoch || header.number < first_number_)
    return wrong(
        "block {} belongs to epoch {}, but the proof's epoch changes lead to epoch {}, which starts at block {}",
        header.number, extra->epoch, config_.epoch, first_number_);
  const Hash hash = hash_of(config_.suite, signed_header.header);
  auto signers = TRY(signers_of(config_, {extra->epoch, signed_header.view, header.number, extra->proposal, hash},
                                signed_header.signatures));
  return ProvenHeader{std::move(header), std::move(*extra), hash, std::move(signers), {}};
}

Result<ProvenHeader> Members::follow(const EpochEnd& end) {
  auto last = check(end.last);
  if (!last) return last;
  const BlockNumber number = last->header.number;
  if (bound_hash(config_.suite, "hanse.config.v1", config_.chain_id, config_.group_id, end.next_config) !=
      last->extra.next_config)
    return wrong("the configuration in the proof does not match block {}", number);
  auto next = tars::decode<GroupConfig>(end.next_config);
  if (!next || next->epoch != config_.epoch + 1 || next->sealers.empty() ||
      number == std::numeric_limits<BlockNumber>::max())
    return wrong("block {} does not end an epoch", number);
  const auto has_weight = [](const Sealer& sealer) { return sealer.weight > 0 && sealer.weight <= kSealerWeightMax; };
  if (!std::ranges::all_of(next->sealers, has_weight) ||
      std::tie(next->suite, next->chain_id, next->group_id) !=
          std::tie(config_.suite, config_.chain_id, config_.group_id))
    return wrong("block {} commits to a configuration with a different group or an invalid sealer weight", number);
  config_ = std::move(*next);
  first_number_ = number + 1;
  return last;
}

Result<Fact> check_claim(Suite suite, const ProvenHeader& block, const Claim& claim) {
  if (claim.index() != 0 && block.extra.state_root_scheme != kTrieScheme)
    return wrong("block {} has no state trie, so only its header can be proved", block.header.number);
  return std::visit([&](const auto& one) { return check(suite, block, one); }, claim);
}

Result<Proven> verify(const Genesis& genesis, const Proof& proof) {
  if (const std::string text = genesis.to_text(); text != proof.genesis)
    return fail(Code::wrong_genesis, "the proof is for a group with a different genesis: {:.400}",
                genesis_difference(text, proof.genesis));
  if (!is_unsigned(genesis, proof) && !proof.history.empty()) return wrong("only an imported block has a history");
  Members members(genesis.config, genesis.number());
  for (const EpochEnd& end : proof.epochs) TRY(members.follow(end));
  auto block = TRY(is_unsigned(genesis, proof) ? check_unsigned(genesis, proof) : members.check(proof.block));
  auto fact = TRY(check_claim(genesis.config.suite, block, proof.claim));
  return Proven{members.config(), std::move(block), std::move(fact)};
}

}  // namespace hanse::proof
