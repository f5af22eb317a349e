// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/ordered_blocks.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric {
namespace {

// These tags share the key space with the consensus log.
constexpr std::uint8_t kEnvelopesTag = 0x85, kOrderedTag = 0x86, kBeginningTag = 0xa0, kHeadTag = 0xa1;
constexpr std::uint8_t kStoresTag = 0xa3;  // 0xa2 is the orderer's

struct Beginning {
  std::string genesis;
  TimeMs time_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.genesis), field(2, self.time_ms); }
};

// The seal lets a restarted consenter resend a Commit before it has cut the proposal again.
struct KeptRecord {
  group::Record record;
  BlockSeal seal;
  static void fields(auto& self, auto&& field) { field(1, self.record), field(2, self.seal); }
};

Bytes numbered(std::uint8_t tag, BlockNumber number, BytesView rest = {}) {
  Bytes key{tag};
  append_be(key, number);
  append(key, rest);
  return key;
}

template <class T>
Result<T> read_row(const kv::KvStore& store, const Bytes& key) {
  auto row = TRY(store.get(key));
  const auto plain = !row                      ? fail(Code::corrupt, "entry not found")
                     : key[0] == kEnvelopesTag ? kv::unpacked(std::move(*row))
                                               : std::move(*row);
  auto value = plain ? tars::decode<T>(*plain) : pass(plain);
  if (!value) return fail(Code::corrupt, "the orderer database is corrupt: {}", value.error().text);
  return value;
}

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

Result<OrderedBlocks::Loaded> OrderedBlocks::load() {
  const auto beginning = TRY(read_row<Beginning>(store_, {kBeginningTag}));
  const auto head = TRY(read_row<BlockSeal>(store_, {kHeadTag}));
  const auto config_block = TRY(opened_block(head.last_config));
  const auto config = TRY(ChannelConfig::from(config_block));
  TRY(config->orderable);
  const auto genesis = TRY(decode<Block>(beginning.genesis));
  Loaded loaded{.config = config, .head = head, .genesis = sha256_of({der_of(genesis.header)})};
  group::Restored& restored = loaded.restored;
  restored.config = group_config_of(*config, loaded.genesis);
  restored.head = {0, head.hash(), head.hash()};
  loaded.store_id = beginning.time_ms;
  const auto has_stores = TRY(store_.get(Bytes{kStoresTag}));
  loaded.stores = TRY(has_stores ? read_row<KnownStores>(store_, {kStoresTag}) : KnownStores());
  const auto last = static_cast<BlockNumber>(head.number),
             span = static_cast<BlockNumber>(restored.config.block_limit_span);
  const BlockNumber back = std::max(span, ordering::history_needed(config->consensus));
  for (BlockNumber number = std::max<BlockNumber>(1, last - back + 1); number <= last; ++number) {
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
  return store_.write(batch, false);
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
  return store_.write(batch, false);
}

Result<OrderedBlock> OrderedBlocks::ordered(BlockNumber number) const {
  return read_row<OrderedBlock>(store_, numbered(kOrderedTag, number));
}

Result<std::vector<std::string>> OrderedBlocks::envelopes(const ProposalKey& key) const {
  return read_row<std::vector<std::string>>(store_, numbered(kEnvelopesTag, key.first, key.second));
}

Result<std::string> OrderedBlocks::block(std::uint64_t number) const {
  if (number == 0) return TRY(read_row<Beginning>(store_, {kBeginningTag})).genesis;
  return encode(TRY(opened_block(number)));
}

Result<Block> OrderedBlocks::opened_block(
    std::uint64_t number, const std::function<std::optional<EnvelopeList>(const Proposal&)>& find_cached) const {
  if (number == 0) return decode<Block>(TRY(block(0)));
  auto stored = TRY(ordered(static_cast<BlockNumber>(number)));
  const auto known = find_cached ? find_cached(stored.proposal) : std::nullopt;
  auto listed = TRY(known ? std::vector<std::string>() : envelopes(key_of(stored.proposal)));
  if (known)
    for (const EnvelopeBytes& one : *known) listed.push_back(*one);
  Block block{stored.seal.header(), BlockData(), {std::vector<std::string>(kSlotCount)}};
  for (std::uint32_t i = 0; i < listed.size(); ++i)
    if (!std::ranges::binary_search(stored.left_out, i)) block.data->envelopes.push_back(std::move(listed[i]));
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
