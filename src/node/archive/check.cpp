// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/check.hpp"

#include "protocol/ethereum/bloom.hpp"
#include "protocol/transactions/identity.hpp"
#include "storage/commitment/list_trie.hpp"
#include "storage/ledger/genesis_block.hpp"

namespace hanse::node::archive {
namespace {

std::unexpected<Error> wrong(const Block& block, std::string_view what) {
  return fail(Code::corrupt, "block {} has {}", block.number(), what);
}

// Archive files do not store senders, so they are recovered from the signatures.
Result<std::vector<Transaction>> transactions_of(Suite suite, const Block& block) {
  const BytesView payload = block.proposal.payload;
  if (payload.size() != block.transactions.size() * Hash::kSize)
    return wrong(block, "a transaction count that differs from its proposal");
  std::vector<UnverifiedTransaction> parsed;
  for (const EncodedTransaction& encoded : block.transactions) {
    auto one = parse_transaction(suite, {encoded.kind, encoded.bytes});
    if (!one) return wrong(block, fmt::format("a malformed transaction at index {}", parsed.size()));
    parsed.push_back(std::move(*one));
  }
  put_hashes(suite, parsed);
  std::vector<Transaction> transactions;
  for (Result<Transaction>& tx : with_signers(suite, parsed)) {
    if (!tx || !match_identity(suite, *tx, Hash::of(payload.subspan(transactions.size() * Hash::kSize))))
      return wrong(block, fmt::format("a transaction at index {} that differs from its proposal", transactions.size()));
    transactions.push_back(std::move(*tx));
  }
  return transactions;
}

std::vector<std::uint32_t> executed_indices(std::size_t count, std::span<const std::uint32_t> not_run) {
  std::vector<bool> left_out(count);
  for (const std::uint32_t place : not_run)
    if (place < count) left_out[place] = true;
  std::vector<std::uint32_t> run;
  for (std::uint32_t place = 0; place < count; ++place)
    if (!left_out[place]) run.push_back(place);
  return run;
}

// No native root covers these fields, but they follow from those that one does.
bool have_consistent_offsets(std::span<const Receipt> receipts) {
  std::uint64_t index = 0, gas_used = 0, log_count = 0;
  for (const Receipt& receipt : receipts) {
    gas_used += receipt.gas_used;
    if (receipt.transaction_index != index++ || receipt.cumulative_gas_used != gas_used ||
        receipt.first_log_index != log_count)
      return false;
    log_count += receipt.logs.size();
  }
  return true;
}

Result<void> check_roots(Suite suite, const CheckedBlock& checked, const Block& block) {
  const BlockHeader& header = checked.proven.header;
  const HeaderExtra& extra = checked.proven.extra;
  const std::vector<const Transaction*> ran = checked.ran();
  std::vector<Hash> hashes;
  hashes.reserve(ran.size());
  for (const Transaction* tx : ran) hashes.push_back(tx->hash);
  if (merkle_root(suite, hashes) != header.transactions_root ||
      (extra.transactions_trie &&
       commitment::list_root(suite, commitment::transaction_leaves(ran)) != *extra.transactions_trie))
    return wrong(block, "transactions that do not match its header");
  if (block.receipts.size() != ran.size())
    return wrong(block, "different numbers of receipts and executed transactions");
  // Only the receipts trie covers this field, and an ordered block may have none.
  if (extra.imported.empty() &&
      std::ranges::any_of(block.receipts, [](const Receipt& receipt) { return receipt.post_state.has_value(); }))
    return wrong(block, "a state root in one of its receipts");
  receipt_hashes(suite, block.receipts, hashes);
  Bloom bloom;
  if (merkle_root(suite, std::move(hashes)) != header.receipts_root || !have_consistent_offsets(block.receipts) ||
      (extra.receipts_trie &&
       commitment::list_root(suite, commitment::receipt_leaves(ran, block.receipts, bloom)) != *extra.receipts_trie))
    return wrong(block, "receipts that do not match its header");
  return {};
}

Result<CheckedBlock> check_unsigned_contents(proof::ProvenHeader proven, const Block& block) {
  CheckedBlock checked{std::move(proven), {}, executed_indices(block.transactions.size(), {})};
  for (const EncodedTransaction& encoded : block.transactions) {
    auto tx = decode_stored_transaction(Suite::standard, encoded, encoded.named_sender.value_or(Address()));
    if (!tx || tx->kind != TransactionKind::web3)
      return wrong(block, fmt::format("a malformed transaction at index {}", checked.transactions.size()));
    checked.transactions.push_back(std::move(*tx));
  }
  const BlockHeader& header = checked.proven.header;
  if (block.proposal != imported_proposal(header, checked.transactions))
    return wrong(block, "a proposal that does not match its transactions");
  if (!is_genesis(header) && senders_hash(checked.transactions) != checked.proven.extra.proposal)
    return wrong(block, "senders that do not match its header");
  TRY(check_roots(Suite::standard, checked, block));
  return checked;
}

}  // namespace

Origin::Origin(const Genesis& genesis)
    : text(genesis.to_text()),
      config(genesis.config),
      header(ledger::make_genesis_block(genesis).header),
      hash(header_hash(config.suite, header)) {}

Result<void> check_origin(const Origin& origin, const FileHead& head) {
  if (head.genesis == origin.text) return {};
  return fail(Code::wrong_genesis, "the file belongs to a group with a different genesis: {:.400}",
              genesis_difference(origin.text, head.genesis));
}

std::vector<const Transaction*> CheckedBlock::ran() const {
  std::vector<const Transaction*> out;
  out.reserve(run.size());
  for (const std::uint32_t place : run) out.push_back(&transactions[place]);
  return out;
}

Result<proof::ProvenHeader> check_unsigned_header(const Origin& origin, const Block& block) {
  if (!block.unsigned_header || !block.next_config.empty()) return wrong(block, "the form of an ordered block");
  const BlockHeader& header = *block.unsigned_header;
  if (block.header_0.has_value() != (block.number() == 1) ||
      (block.header_0 && (!check_imported_header(*block.header_0, 0) ||
                          header_hash(Suite::standard, *block.header_0) != header.parent_hash)))
    return wrong(block, "a wrong header for block 0");
  if (block.number() == origin.header.number) {
    if (header != origin.header) return wrong(block, "a header that differs from the genesis");
    return proof::ProvenHeader{header, {}, origin.hash, {}};
  }
  auto extra = check_imported_header(header, block.number());
  if (!extra) return wrong(block, "a malformed header");
  return proof::ProvenHeader{header, std::move(*extra), header_hash(Suite::standard, header), {}};
}

Result<CheckedBlock> check_contents(const GroupConfig& config, proof::ProvenHeader proven, const Block& block) {
  if (is_genesis(proven.header) || !proven.extra.imported.empty())
    return check_unsigned_contents(std::move(proven), block);
  const Proposal& proposal = block.proposal;
  if (proposal_hash(config.suite, config.chain_id, config.group_id, proposal.head) != proven.extra.proposal ||
      payload_hash_of(config.suite, proposal.payload) != proposal.head.payload_hash)
    return wrong(block, "a proposal that does not match its header");
  auto transactions = TRY(transactions_of(config.suite, block));
  std::vector<std::uint32_t> run = executed_indices(transactions.size(), proven.extra.not_run);
  CheckedBlock checked{std::move(proven), std::move(transactions), std::move(run)};
  TRY(check_roots(config.suite, checked, block));
  return checked;
}

Result<void> BlockChecker::follow(const proof::EpochEnd& end) {
  const auto last = members_.follow(end);
  if (!last) return fail(Code::corrupt, "invalid membership change: {}", last.error().text);
  return {};
}

Result<proof::ProvenHeader> BlockChecker::check_signed_header(const Block& block) {
  const bool ends_epoch = !block.next_config.empty();
  auto proven =
      ends_epoch ? members_.follow({block.signed_header, block.next_config}) : members_.check(block.signed_header);
  if (!proven) return fail(Code::corrupt, "invalid certificate for block {}: {}", block.number(), proven.error().text);
  if (proven->header.number != block.number()) return wrong(block, "the header of another block");
  if (!ends_epoch && proven->extra.next_config != config_hash(members_.config()))
    return wrong(block, "ended its epoch but lacks the next configuration");
  return proven;
}

Result<CheckedBlock> BlockChecker::check(const Block& block) {
  const BlockNumber first_ordered = origin_.header.number + 1;
  auto proven =
      TRY(block.number() < first_ordered ? check_unsigned_header(origin_, block) : check_signed_header(block));
  if (block.number() == first_ordered) parent_ = origin_.hash;
  if (parent_ && proven.header.parent_hash != *parent_)
    return wrong(block, "a parent hash that does not match the previous block");
  parent_ = proven.hash;
  if (depth_ == Depth::headers) return CheckedBlock{std::move(proven), {}, {}};
  return check_contents(members_.config(), std::move(proven), block);  // no epoch changes suite, chain or group
}

Result<void> BlockChecker::finish(const FileEnd& end) const {
  if (end.last >= origin_.header.number) return {};
  const auto unlinked = [&] {
    return fail(Code::corrupt, "imported block {} does not lead to the group's genesis", end.last);
  };
  BlockNumber number = origin_.header.number - 1;
  Hash hash = origin_.header.parent_hash;
  for (const BlockHeader& header : end.path) {
    const auto extra = check_imported_header(header, number);
    if (!extra || number <= end.last || header_hash(Suite::standard, header) != hash) return unlinked();
    const BlockNumber next = next_on_path(number, end.last);
    hash = next == number - 1 ? header.parent_hash : extra->skip_hash.value_or(Hash());
    number = next;
  }
  if (number != end.last || hash != parent_) return unlinked();
  return {};
}

}  // namespace hanse::node::archive
