// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/ledger_view.hpp"

#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/proof/proof_errors.hpp"
#include "storage/commitment/cached_state.hpp"
#include "storage/ledger/block_rows.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {
namespace {

template <class T>
Result<T> decode_row(BytesView value, BlockNumber number, std::string_view what) {
  auto decoded = tars::decode<T>(value);
  if (!decoded)
    return fail(Code::corrupt, "ledger: cannot decode the {} of block {}: {}", what, number, decoded.error().text);
  return decoded;
}

// A genesis balance of zero stores an empty account, which has no leaf. The trie cache reports it as absent, and a read
// from the database must agree.
void omit_empty_account(BytesView key, std::optional<Bytes>& value) {
  static const Bytes kEmpty = tars::encode(state::Account());
  if (value == kEmpty && state::account_in(key)) value.reset();
}

}  // namespace

LedgerView::LedgerView(std::shared_ptr<const kv::KvStore> store, Head head, std::shared_ptr<const GroupConfig> config,
                       BlockNumber oldest_state, std::shared_ptr<LatestRows> latest, Kept kept)
    : store_(std::move(store)),
      snapshot_(store_->snapshot()),
      head_(head),
      config_(std::move(config)),
      oldest_state_(oldest_state),
      latest_(std::move(latest)),
      version_(latest_->newest()),
      kept_(std::move(kept)) {}

Result<Bytes> LedgerView::row(Tag tag, BlockNumber number, std::string_view what) const {
  if (number < 0 || number > head_.number)
    return fail(Code::not_found, "block {} does not exist; the latest block is {}", number, head_.number);
  auto value = TRY(snapshot_->get(key_of(tag, number)));
  if (value) return std::move(*value);
  TRY(keeps_whole(number));
  if (number == 0 && genesis_number() > 0 && kept_.first_whole > 1) return not_kept(0);  // It comes with block 1.
  return fail(Code::corrupt, "ledger: the {} of block {} is missing", what, number);
}

Result<LedgerView::HashedHeader> LedgerView::header(BlockNumber number) const {
  const auto value = TRY(row(Tag::header, number, "header"));
  if (value.size() < Hash::kSize) return fail(Code::corrupt, "ledger: the header of block {} is truncated", number);
  auto header = TRY(decode_row<BlockHeader>(BytesView(value).subspan(Hash::kSize), number, "header"));
  return HashedHeader{std::move(header), Hash::of(value), value.size()};
}

Result<Hash> LedgerView::header_hash(BlockNumber number) const {
  if (number == head_.number) return head_.header;
  const auto value = TRY(row(Tag::header, number, "header"));
  if (value.size() < Hash::kSize) return fail(Code::corrupt, "ledger: the header of block {} is truncated", number);
  return Hash::of(value);
}

Result<Hash> LedgerView::web3_hash(BlockNumber number) const {
  if (!config_->features.has(Feature::ethereum_header)) return header_hash(number);
  if (number == head_.number && head_.ethereum_hash) return *head_.ethereum_hash;
  const auto found = TRY(header(number));
  return web3_hash_of(found.header, found.hash);
}

Result<BlockNumber> LedgerView::number_of(const Hash& header_hash) const {
  const auto value = TRY(snapshot_->get(key_of(Tag::block_number, header_hash)));
  if (!value || value->size() != 8)
    return fail(Error{.code = Code::not_found, .cause = Cause::unknown_hash}, "{}", proof::kUnknownBlock.wording);
  return read_be<BlockNumber>(value->data());
}

Result<ProposalHead> LedgerView::proposal_head(BlockNumber number) const {
  if (number == 0 || number == genesis_number()) return ProposalHead{};
  const auto value = TRY(row(Tag::proposal, number, "proposal"));
  return decode_row<ProposalHead>(value, number, "proposal");
}

Result<Proposal> LedgerView::proposal(BlockNumber number) const {
  const auto head = TRY(proposal_head(number));
  if (number == 0 || number == genesis_number()) return Proposal{};
  auto payload = TRY(snapshot_->get(key_of(Tag::payload, number, head.payload_hash)));
  if (const auto kept = keeps_whole(number); !payload && !kept) return pass(kept);
  if (!payload) return fail(Code::corrupt, "ledger: the payload of block {} is missing", number);
  return Proposal{head, std::move(*payload)};
}

Result<Certificate> LedgerView::certificate(BlockNumber number) const {
  if (number >= 0 && number <= genesis_number()) return Certificate{};
  const auto value = TRY(row(Tag::certificate, number, "certificate"));
  return decode_row<Certificate>(value, number, "certificate");
}

Result<std::vector<IndexedSignature>> LedgerView::header_signatures(BlockNumber number) const {
  // They come after their block, perhaps with none behind it: the view would not have them.
  const auto value = TRY(store_->get(key_of(Tag::header_signatures, number)));
  if (!value) return std::vector<IndexedSignature>{};
  return decode_row<std::vector<IndexedSignature>>(*value, number, "signature list");
}

Result<GroupConfig> LedgerView::config_at(BlockNumber number) const {
  std::optional<Bytes> newest;
  TRY(snapshot_->scan(key_of(Tag::config), key_of(Tag::config, number + 1), [&](BytesView, BytesView value) {
    newest = to_bytes(value);
    return true;
  }));
  if (!newest) return fail(Code::corrupt, "ledger: no configuration at block {}", number);
  return decode_row<GroupConfig>(*newest, number, "configuration");
}

Result<std::string> LedgerView::genesis_text() const {
  const auto genesis = TRY(header(genesis_number()));
  return std::string(as_text(genesis.header.extra_data));
}

Result<std::vector<Hash>> LedgerView::run_hashes(BlockNumber number) const {
  const auto value = TRY(snapshot_->get(key_of(Tag::native_hashes, number)));
  if (value) return split_hashes(*value);
  auto identities = run_identities(number);
  const auto kept = keeps_whole(number);
  if (kept || !identities || identities->empty()) return identities;
  // A snapshot brings identities alone: no transaction is found by them, and those of native ones are not their hashes.
  const auto place = TRY(place_of(identities->front()));
  if (!place) return pass(kept);
  return identities;
}

Result<std::vector<Hash>> LedgerView::run_identities(BlockNumber number) const {
  if (number == 0 || number == genesis_number()) return std::vector<Hash>{};
  const auto decided = TRY(proposal(number));
  std::vector<Hash> identities = split_hashes(decided.payload);
  const auto header_row = TRY(header(number));
  const auto extra = TRY(decode_row<HeaderExtra>(header_row.header.extra_data, number, "header's extra data"));
  if (extra.not_run.empty()) return identities;
  std::vector<bool> left_out(identities.size());
  for (const std::uint32_t place : extra.not_run)
    if (place < identities.size()) left_out[place] = true;
  std::size_t kept = 0;
  for (std::size_t i = 0; i < identities.size(); ++i)
    if (!left_out[i]) identities[kept++] = identities[i];
  identities.resize(kept);
  return identities;
}

Result<std::optional<Place>> LedgerView::place_of(const Hash& transaction) const {
  const auto value = TRY(snapshot_->get(place_key(transaction)));
  if (!value) return std::nullopt;
  const auto place = tars::decode<Place>(*value);
  if (!place) return fail(Code::corrupt, "ledger: cannot decode a transaction index entry: {}", place.error().text);
  return *place;
}

Result<std::vector<bool>> LedgerView::have_run(std::span<const Sought> transactions) const {
  std::vector<Bytes> keys;
  keys.reserve(transactions.size());
  for (const auto& [hash, nonce_unused] : transactions) keys.push_back(nonce_unused ? refused_key(hash) : place_key(hash));
  const auto places = TRY(snapshot_->get_all(keys));
  std::vector<bool> have;
  for (const auto& place : places) have.push_back(place.has_value());
  return have;
}

Result<StoredTransaction> LedgerView::transaction(const Place& place) const {
  TRY(keeps_whole(place.number));
  const auto head = TRY(proposal_head(place.number));
  const auto row = TRY(snapshot_->get(body_key(place.number, head.payload_hash, place.place)));
  if (!row) return fail(Code::corrupt, "ledger: transaction {} of block {} is missing", place.place, place.number);
  const auto value = TRY(sized_at(*row, place.place % kTogether));
  return parse_body(value);
}

Result<std::vector<StoredTransaction>> LedgerView::transactions(BlockNumber number) const {
  std::vector<StoredTransaction> transactions;
  TRY(each_sized(Tag::body, number, [&](BytesView value) -> Result<void> {
    transactions.push_back(TRY(parse_body(value)));
    return {};
  }));
  return transactions;
}

Result<Receipt> LedgerView::receipt(BlockNumber number, std::uint32_t index) const {
  TRY(keeps_whole(number));
  const auto row = TRY(snapshot_->get(receipt_key(number, index)));
  if (!row) return fail(Code::corrupt, "ledger: receipt {} of block {} is missing", index, number);
  const auto value = TRY(sized_at(*row, index % kTogether));
  return decode_row<Receipt>(value, number, "receipt");
}

Result<std::vector<Receipt>> LedgerView::receipts(BlockNumber number) const {
  if (number < 0 || number > head_.number)
    return fail(Code::not_found, "block {} does not exist; the latest block is {}", number, head_.number);
  std::vector<Receipt> receipts;
  TRY(each_sized(Tag::receipt, number, [&](BytesView value) -> Result<void> {
    receipts.push_back(TRY(decode_row<Receipt>(value, number, "receipt")));
    return {};
  }));
  return receipts;
}

Result<void> LedgerView::each_sized(Tag tag, BlockNumber number,
                                    const std::function<Result<void>(BytesView)>& visit) const {
  TRY(keeps_whole(number));
  return each_block_row(*this, tag, number, [&](BytesView, BytesView row) -> Result<void> {
    while (!row.empty()) {
      const auto value = TRY(take_sized(row));
      TRY(visit(value));
    }
    return {};
  });
}

Result<std::vector<Hash>> LedgerView::nonce_keys(BlockNumber number) const {
  const auto value = TRY(snapshot_->get(key_of(Tag::nonce_keys, number)));
  return value ? split_hashes(*value) : std::vector<Hash>{};
}

Result<CertifiedBlock> LedgerView::certified_block(BlockNumber number) const {
  auto decided = TRY(proposal(number));
  auto proof = TRY(certificate(number));
  auto bodies = TRY(transactions(number));
  CertifiedBlock block{std::move(decided), std::move(proof), {}};
  block.transactions.reserve(bodies.size());
  for (StoredTransaction& body : bodies)
    block.transactions.push_back({body.kind, std::move(body.encoded), body.sender});
  return block;
}

Result<void> LedgerView::keeps_whole(BlockNumber number) const {
  if (number <= 0 || number >= kept_.first_whole) return {};
  return not_kept(number);
}

Result<void> LedgerView::has_state() const {
  if (!head_.lacks_state) return {};
  return fail(Code::not_supported,
              "this node does not have the group's imported state yet; it is fetching a snapshot from other members");
}

std::unexpected<Error> LedgerView::not_kept(BlockNumber number) const {
  return fail(Code::not_supported,
              "block {} is not kept on this node, which archived it or joined from a snapshot; the oldest available "
              "block is {}",
              number, kept_.first_whole);
}

// What was unsaved when this view was taken may be in the store alone by now.
std::optional<commitment::Trie> LedgerView::tries() const {
  if (!kept_.trie_root) return std::nullopt;
  const auto find = [this](BytesView key, const Hash& hash) -> Result<commitment::NodePtr> {
    auto node = stored_nodes(config_->suite, *store_)(key, hash);
    return node && !*node ? stored_nodes(config_->suite, *snapshot_)(key, hash) : node;
  };
  return commitment::Trie{config_->suite, *kept_.trie_root, find, {}, kept_.nodes.get()};
}

std::optional<commitment::Trie> LedgerView::pinned_tries() const {
  if (!kept_.trie_root) return std::nullopt;
  auto unsaved = kept_.nodes->unsaved_at(kept_.nodes_version);
  if (!unsaved) return std::nullopt;
  return commitment::Trie{config_->suite, *kept_.trie_root, stored_nodes(config_->suite, *snapshot_),
                          std::move(*unsaved)};
}

Result<void> LedgerView::keeps_state_of(BlockNumber number) const {
  if (number < 0 || number > head_.number)
    return fail(Code::not_found, "block {} does not exist; the latest block is {}", number, head_.number);
  TRY(has_state());
  if (number < genesis_number())
    return fail(Code::not_supported,
                "block {} was imported without its state; queries begin at block {}, and proofs at block {}", number,
                genesis_number() - 1, genesis_number());
  const BlockNumber oldest = std::max(oldest_state_, static_cast<BlockNumber>(store_->forgotten_below()) - 1);
  if (number >= oldest || number == head_.number) return {};
  return fail(Code::not_supported, "the state of block {} is no longer kept; the oldest available state is at block {}",
              number, oldest);
}

// The trie cache is the larger one, but a single lookup costs a hash and several cache misses. Accounts are therefore
// copied to the faster cache. A slot is copied in one block of eight, which favours those that are read often.
std::optional<LatestRows::Value> LedgerView::cached(BytesView state_key) const {
  if (auto known = latest_->find(state_key, version_); known || !kept_.trie_root) return known;
  auto known =
      std::move(commitment::read_cached(config_->suite, *kept_.nodes, kept_.nodes_version, {&state_key, 1})[0]);
  if (known && (state::account_in(state_key) || (state_key.back() + version_) % 8 == 0))
    latest_->remember(state_key, *known, version_);
  return known;
}

Result<std::optional<Bytes>> LedgerView::get(BytesView state_key) const {
  if (head_.lacks_state) return pass(has_state());
  if (auto known = cached(state_key)) return std::move(*known);
  auto value = snapshot_->get(state_key);
  if (value && kept_.trie_root) omit_empty_account(state_key, *value);
  if (value) latest_->remember(state_key, *value, version_);
  return value;
}

Result<kv::Values> LedgerView::get_all(std::span<const Bytes> state_keys) const {
  if (head_.lacks_state) return pass(has_state());
  kv::Values values(state_keys.size());
  std::vector<std::size_t> places;                // of those that the store is asked for
  std::vector<Bytes> unknown;
  constexpr std::size_t kTogetherMin = 8;  // Fewer keys gain little from SIMD.
  const bool reads_together = kept_.trie_root && state_keys.size() >= kTogetherMin;
  auto in_tries = reads_together ? commitment::read_cached(config_->suite, *kept_.nodes, kept_.nodes_version,
                                                           std::ranges::to<std::vector<BytesView>>(state_keys))
                                 : std::vector<commitment::CachedValue>();
  for (std::size_t i = 0; i < state_keys.size(); ++i) {
    auto known = reads_together ? std::move(in_tries[i]) : cached(state_keys[i]);
    if (!known && reads_together) known = latest_->find(state_keys[i], version_);
    if (known) {
      values[i] = std::move(*known);
      continue;
    }
    places.push_back(i);
    unknown.push_back(state_keys[i]);
  }
  if (unknown.empty()) return values;
  auto read = TRY(snapshot_->get_all(unknown));
  for (std::size_t i = 0; i < places.size(); ++i) {
    if (kept_.trie_root) omit_empty_account(unknown[i], read[i]);
    latest_->remember(unknown[i], read[i], version_);
    values[places[i]] = std::move(read[i]);
  }
  return values;
}

}  // namespace hanse::ledger
