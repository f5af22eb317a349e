// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/snapshot/recent_block.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/transactions/identity.hpp"
#include "scheduling/ordering/kinds.hpp"

namespace hanse::node::snapshot {
namespace {

bool is_remembered(const GroupConfig& config, BlockNumber snapshot, BlockNumber number) {
  return number > snapshot - BlockNumber{config.block_limit_span};
}

// Removes the items of a proposal that its block did not run.
template <class Item>
void erase_not_run(std::vector<Item>& items, const HeaderExtra& extra) {
  std::vector<Item> ran;
  for (std::uint32_t place = 0; place < items.size(); ++place)
    if (!std::ranges::binary_search(extra.not_run, place)) ran.push_back(std::move(items[place]));
  items = std::move(ran);
}

}  // namespace

BlockNumber recent_block_count(const GroupConfig& config) {
  constexpr BlockNumber kHashesOfContracts = 256;  // BLOCKHASH
  return std::max(
      {kHashesOfContracts, BlockNumber{config.block_limit_span}, ordering::history_needed(consensus_of(config))});
}

Result<RecentBlock> read_recent_block(const ledger::LedgerView& view, BlockNumber snapshot, BlockNumber number) {
  auto header = TRY(view.header(number));
  if (number <= view.genesis_number()) return RecentBlock{std::move(header.header), {}, {}};
  if (!is_remembered(view.config(), snapshot, number)) {
    const auto head = TRY(view.proposal_head(number));
    return RecentBlock{std::move(header.header), {head, {}}, {}};
  }
  auto proposal = TRY(view.proposal(number));
  RecentBlock block{std::move(header.header), std::move(proposal), {}};
  const auto nonce_keys = TRY(view.nonce_keys(number));
  if (nonce_keys.empty()) return block;
  auto stored = TRY(view.transactions(number));
  const auto extra = TRY(tars::decode<HeaderExtra>(block.header.extra_data));
  erase_not_run(stored, extra);
  for (ledger::StoredTransaction& one : stored) block.ran.push_back({one.kind, std::move(one.encoded), one.sender});
  return block;
}

// The identity of a Web3 transaction is its hash, so the root of the hashes tells whether native ones are withheld.
Result<Bytes> check_recent_block(const GroupConfig& config, BlockNumber snapshot, const Hash& hash,
                                 const RecentBlock& block) {
  const auto& [header, proposal, ran] = block;
  const auto wrong = [&](std::string_view what) {
    return fail(Code::bad_encoding, "block {} has {}", header.number, what);
  };
  const auto extra = tars::decode<HeaderExtra>(header.extra_data);
  if (!extra || header.sealer_list.size() != header.weights.size() || header_hash(config.suite, header) != hash)
    return wrong("a header that does not match the expected hash");
  const bool has_payload = is_remembered(config, snapshot, header.number);
  if (proposal_hash(config.suite, config.chain_id, config.group_id, proposal.head) != extra->proposal ||
      (has_payload ? payload_hash_of(config.suite, proposal.payload) != proposal.head.payload_hash
                   : !proposal.payload.empty()))
    return wrong("a proposal that does not match its header");
  if (!has_payload) return Bytes();
  std::vector<Hash> hashes = ledger::split_hashes(proposal.payload);
  erase_not_run(hashes, *extra);
  if (!ran.empty() && ran.size() != hashes.size()) return wrong("transactions that do not match its proposal");
  Bytes nonce_keys;
  for (std::size_t i = 0; i < ran.size(); ++i) {
    auto tx = decode_stored_transaction(config.suite, ran[i], ran[i].named_sender.value_or(Address()));
    if (!tx || !match_identity(config.suite, *tx, hashes[i]))
      return wrong("transactions that do not match its proposal");
    hashes[i] = tx->hash;
    if (tx->kind == TransactionKind::native) append(nonce_keys, ledger::nonce_key_of(config.suite, tx->nonce_text));
    if (tx->has_identity_v2) append(nonce_keys, tx->hash);
  }
  if (merkle_root(config.suite, std::move(hashes)) != header.transactions_root)
    return wrong("missing native transactions");
  return nonce_keys;
}

Result<void> check_unsigned_header(const Genesis& genesis, BlockNumber number, const Hash& hash,
                                   const BlockHeader& header) {
  const bool is_well_formed = genesis.imported && number == genesis.number()
                                  ? header == genesis_header(genesis, genesis.imported->state_root)
                                  : check_imported_header(header, number).has_value();
  if (is_well_formed && header_hash(genesis.config.suite, header) == hash) return {};
  return fail(Code::bad_encoding, "block {} has a header that does not match the expected hash", number);
}

}  // namespace hanse::node::snapshot
