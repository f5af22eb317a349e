// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/ordered_blocks.hpp"

#include <algorithm>

#include "fabric/consenter/rows.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"
#include "storage/kv/format.hpp"

namespace hanse::fabric {
namespace {

using namespace orderer_rows;

// The seal lets a restarted consenter resend a Commit before it has cut the proposal again.
struct KeptRecord {
  group::Record record;
  BlockSeal seal;
  static void fields(auto& self, auto&& field) { field(1, self.record), field(2, self.seal); }
};

}  // namespace

std::vector<Hash> OrderedBlock::settled() const {
  const std::vector<Hash> listed = group::hashes_of(proposal.payload);
  std::vector<Hash> hashes;
  for (std::uint32_t i = 0; i < listed.size(); ++i)
    if (!std::ranges::binary_search(deferred, i)) hashes.push_back(listed[i]);
  return hashes;
}

Result<void> OrderedBlocks::begin(kv::KvStore& store, const Block& genesis, TimeMs now_ms) {
  kv::WriteBatch batch;
  batch.put(Bytes{kBeginningTag}, tars::encode(Beginning{encode(genesis), std::max<TimeMs>(now_ms, 1)}));
  batch.put(Bytes{kStoresTag}, tars::encode(KnownStores{StoreRank::unconfirmed}));
  batch.put(Bytes{kHeadTag}, tars::encode(BlockSeal{.data_hash = Hash::of(as_bytes(genesis.header.data_hash))}));
  return store.write(batch, true);
}

Result<bool> OrderedBlocks::has_begun(const kv::KvStore& store) { return TRY(store.get(Bytes{kHeadTag})).has_value(); }

Result<bool> OrderedBlocks::has_import(const kv::KvStore& store) {
  return TRY(store.get(Bytes{kImportTag})).has_value();
}

Result<std::optional<OrderedBlocks::Tip>> OrderedBlocks::load_tip() {
  const auto import = TRY(find_row<Import>(store_, {kImportTag}));
  const auto head = TRY(find_row<BlockSeal>(store_, {kHeadTag}));
  if (!import && !head) return std::nullopt;
  has_import_ = import.has_value();
  first_block_ = TRY(find_row<FirstBlock>(store_, {kFirstBlockTag})).value_or(FirstBlock()).number;
  expiry_ = TRY(find_row<ExpirySearch>(store_, {kExpirySearchTag})).value_or(ExpirySearch());
  if (import) {
    base_ = {import->last.number, import->last.block_hash()};
    begun_ms_ = import->time_ms;
  } else {
    begun_ms_ = TRY(read_row<Beginning>(store_, {kBeginningTag})).time_ms;
  }
  Tip tip{head ? *head : import->last};
  const auto config_block = TRY(opened_block(tip.seal.last_config));
  tip.config = TRY(ChannelConfig::from(config_block, import ? import->origin : Origin::hanse));
  channel_id_ = tip.config->id;
  return tip;
}

Result<OrderedBlocks::Loaded> OrderedBlocks::load() {
  const auto tip = TRY(load_tip());
  const auto head = TRY(read_row<BlockSeal>(store_, {kHeadTag}));
  const ConfigPtr config = tip->config;
  TRY(config->orderable);
  Loaded loaded{.config = config, .head = head, .chain_id = base_.hash, .store_id = begun_ms_};
  if (!has_import_) loaded.chain_id = sha256_of({der_of(TRY(opened_block(0)).header)});
  group::Restored& restored = loaded.restored;
  restored.config = group_config_of(*config, loaded.chain_id);
  restored.head = {static_cast<BlockNumber>(base_.number), head.hash(), head.hash()};
  loaded.stores = TRY(find_row<KnownStores>(store_, {kStoresTag})).value_or(KnownStores());
  const auto last = static_cast<BlockNumber>(head.number),
             span = static_cast<BlockNumber>(restored.config.block_limit_span);
  const BlockNumber back = std::max(span, ordering::history_needed(config->consensus));
  const auto base = static_cast<BlockNumber>(base_.number);
  // To the core, the base is the last block of an earlier epoch. Maintenance mode takes an update, so 0 is earlier.
  if (base > 0 && base > last - back) restored.recent.push_back({base, 0});
  for (BlockNumber number = std::max(base + 1, last - back + 1); number <= last; ++number) {
    const auto one = TRY(ordered(number));
    const ProposalHead& of = one.proposal.head;
    restored.recent.push_back(
        {number, of.epoch, of.first_view, number > last - span ? one.settled() : std::vector<Hash>()});
    if (number == last)
      restored.head = {number, one.certificate.proposal, one.certificate.header, of.time_ms, one.certificate};
  }
  TRY(load_records(loaded));
  return loaded;
}

Result<void> OrderedBlocks::load_records(Loaded& loaded) {
  log_ = TRY(ledger::ConsensusLog::load(*store_.snapshot()));
  for (const ledger::LogRecord& stored : log_.loaded()) {
    auto kept = tars::decode<KeptRecord>(stored.record);
    if (!kept) return fail(Code::corrupt, "consensus log: cannot decode record {}", stored.position);
    if (const Proposal* proposal = ordering::proposal_in(kept->record)) {
      auto listed = TRY(envelopes(key_of(*proposal)));
      EnvelopeList& list = loaded.proposed[key_of(*proposal)] = {};
      for (std::string& one : listed) list.push_back(std::make_shared<const std::string>(std::move(one)));
      undecided_.insert(key_of(*proposal));
      loaded.voted_for.push_back(kept->seal);
    }
    loaded.restored.records.push_back(std::move(kept->record));
  }
  loaded.restored.next_position = log_.next_position();
  log_.forget_loaded();
  return {};
}

Result<void> OrderedBlocks::save(const KnownStores& stores) {
  kv::WriteBatch batch;
  batch.put(Bytes{kStoresTag}, tars::encode(stores));
  return write(batch);
}

// put_packed() sets a lower format, so each batch sets the right one last.
Result<void> OrderedBlocks::write(kv::WriteBatch& batch) {
  if (has_import_) kv::put_format(batch, kv::kImportedBlocksFormatVersion);
  return store_.write(batch, false);
}

void OrderedBlocks::add_envelopes(kv::WriteBatch& batch, const ProposalKey& key, const EnvelopeList& envelopes) {
  if (!undecided_.insert(key).second) return;
  std::vector<std::string_view> all;
  all.reserve(envelopes.size());
  for (const EnvelopeBytes& one : envelopes) all.emplace_back(*one);
  kv::put_packed(batch, numbered(kEnvelopesTag, key.first, key.second), tars::encode(all));
}

Result<void> OrderedBlocks::add_record(const group::Persist& persist, const BlockSeal& seal,
                                       const EnvelopeList& envelopes) {
  kv::WriteBatch batch;
  if (const Proposal* proposal = ordering::proposal_in(persist.record))
    add_envelopes(batch, key_of(*proposal), envelopes);
  log_.add(batch,
           {persist.position, ordering::number_of(persist.record), tars::encode(KeptRecord{persist.record, seal})});
  return write(batch);
}

Result<void> OrderedBlocks::add_block(const OrderedBlock& block, const EnvelopeList& envelopes) {
  kv::WriteBatch batch;
  const ProposalKey decided = key_of(block.proposal);
  add_envelopes(batch, decided, envelopes);
  std::erase_if(undecided_, [&](const ProposalKey& key) {
    if (key.first <= decided.first && key != decided) batch.erase(numbered(kEnvelopesTag, key.first, key.second));
    return key.first <= decided.first;
  });
  log_.erase_up_to(batch, decided.first);
  batch.put(numbered(kOrderedTag, decided.first), tars::encode(block));
  batch.put(Bytes{kHeadTag}, tars::encode(block.seal));
  if (!expiry_.has_found && expiry_.next_block == block.seal.number) {
    ++expiry_.next_block;
    for (std::uint32_t i = 0; i < envelopes.size(); ++i)
      expiry_.has_found |= defines_expiring_collection(*envelopes[i]) && !std::ranges::binary_search(block.left_out, i);
    batch.put(Bytes{kExpirySearchTag}, tars::encode(expiry_));
  }
  return write(batch);
}

Result<void> OrderedBlocks::continue_expiry_search(std::uint64_t height) {
  constexpr std::size_t kBytesMax = 256U << 10;  // The orderer's other work waits meanwhile.
  const auto is_done = [&] { return expiry_.has_found || expiry_.next_block >= height || is_search_blocked_; };
  if (is_done()) return {};
  for (std::size_t bytes = 0; bytes < kBytesMax && !is_done();) {
    const auto block = opened_block(expiry_.next_block);
    is_search_blocked_ = !block;
    if (!block) return fail(Code::not_found, "cannot read block {}: {}", expiry_.next_block, block.error().text);
    for (const std::string& envelope : block->data.value_or(BlockData()).envelopes) {
      expiry_.has_found |= defines_expiring_collection(envelope);
      bytes += envelope.size();
    }
    ++expiry_.next_block;
  }
  kv::WriteBatch batch;
  batch.put(Bytes{kExpirySearchTag}, tars::encode(expiry_));
  return write(batch);
}

Result<OrderedBlock> OrderedBlocks::ordered(BlockNumber number) const {
  return read_row<OrderedBlock>(store_, numbered(kOrderedTag, number));
}

Result<std::vector<std::string>> OrderedBlocks::envelopes(const ProposalKey& key) const {
  if (key.first >= first_block_)
    return read_row<std::vector<std::string>>(store_, numbered(kEnvelopesTag, key.first, key.second));
  auto kept = TRY(find_row<std::vector<std::string>>(store_, numbered(kKeptEnvelopesTag, key.first)));
  if (kept) return std::move(*kept);
  return fail(Code::not_found, "block {} has been archived; this orderer's oldest block is {}", key.first,
              first_block_);
}

// Returns a block that is stored verbatim. Below the base there can also be blocks that this store ordered earlier.
Result<std::optional<std::string>> OrderedBlocks::unordered_block(std::uint64_t number) const {
  if (number > base_.number) return std::nullopt;
  if (!has_import_) return TRY(read_row<Beginning>(store_, {kBeginningTag})).genesis;
  auto row = TRY(store_.get(numbered(kImportedBlockTag, static_cast<BlockNumber>(number))));
  if (!row) return std::nullopt;
  const Bytes plain = TRY(kv::unpacked(std::move(*row)));
  return std::string(as_text(plain));
}

Result<std::string> OrderedBlocks::block(std::uint64_t number) const {
  if (auto stored = TRY(unordered_block(number))) return std::move(*stored);
  return encode(TRY(opened_block(number)));
}

Result<Block> OrderedBlocks::opened_block(
    std::uint64_t number, const std::function<std::optional<EnvelopeList>(const Proposal&)>& find_cached) const {
  if (const auto bytes = TRY(unordered_block(number))) return decode<Block>(*bytes);
  auto stored = TRY(ordered(static_cast<BlockNumber>(number)));
  const auto known = find_cached ? find_cached(stored.proposal) : std::nullopt;
  auto listed = TRY(known ? std::vector<std::string>() : envelopes(key_of(stored.proposal)));
  if (known)
    for (const EnvelopeBytes& one : *known) listed.push_back(*one);
  Block block{stored.seal.header(), BlockData(), {std::vector<std::string>(kSlotCount)}};
  for (std::uint32_t i = 0; i < listed.size(); ++i)
    if (!std::ranges::binary_search(stored.left_out, i)) block.data->envelopes.push_back(std::move(listed[i]));
  if (block.data->envelopes.empty() && stored.seal.for_fabric)
    block.data->envelopes.push_back(filler_envelope(channel_id_, stored.seal));
  block.metadata.slots[kSignaturesSlot] = std::move(stored.signatures);
  block.metadata.slots[kLastConfigSlot] = encode(Metadata{encode(LastConfig{stored.seal.last_config})});
  return block;
}

Result<CertifiedBlock> OrderedBlocks::certified(BlockNumber number) const {
  auto stored = TRY(ordered(number));
  const auto listed = TRY(envelopes(key_of(stored.proposal)));
  CertifiedBlock block{std::move(stored.proposal), std::move(stored.certificate)};
  for (const std::string& one : listed) block.transactions.push_back({.bytes = to_bytes(one)});
  return block;
}

}  // namespace hanse::fabric
