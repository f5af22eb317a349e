// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/block_import.hpp"

#include "fabric/config/block_check.hpp"
#include "fabric/consenter/rows.hpp"
#include "fabric/wire/envelopes.hpp"
#include "storage/kv/format.hpp"

namespace hanse::fabric {
namespace {

using namespace orderer_rows;

bool is_config_block(const Block& block) {
  if (!block.data || block.data->envelopes.size() != 1) return false;
  const auto payload = open_committed_payload(decode_committed<Envelope>(block.data->envelopes.front()).payload);
  return payload && payload->channel.type == HeaderType::config;
}

Bytes block_key(std::uint64_t number) { return numbered(kImportedBlockTag, static_cast<BlockNumber>(number)); }

}  // namespace

Result<BlockImport> BlockImport::open(kv::KvStore& store, std::string channel_id) {
  BlockImport import(store, std::move(channel_id));
  import.is_finished_ = TRY(OrderedBlocks::has_begun(store));
  if (const auto tip = TRY(OrderedBlocks(store).load_tip())) {
    import.last_ = tip->seal;
    import.config_ = tip->config;
  }
  return import;
}

Hash BlockImport::last_hash() const { return last_.block_hash(); }

// Returns the configuration that follows the block. As in a peer, block 1 decides which rules apply.
Result<ConfigPtr> BlockImport::verify(const Block& block, SignatureCache& cache) const {
  const std::uint64_t number = block.header.number;
  if (number != height()) return fail(Code::refused, "expected block {}, but got block {}", height(), number);
  if (block.header.previous_hash != (number == 0 ? "" : as_text(last_hash())))
    return fail(Code::wrong_genesis, "block {} does not follow the blocks that this orderer has", number);
  ConfigPtr config = config_;
  if (number == 1 && began_under_fabric(block, *config))
    config = TRY(ChannelConfig::from(config->id, config->tree, Origin::fabric));
  if (number > 0) TRY(verify_block(block, *config, cache));
  if (number > 0 && !is_config_block(block)) return config;
  auto next = ChannelConfig::from(block, config ? config->origin : Origin::hanse);
  if (!next) return within(fmt::format("block {}", number), next.error());
  if ((*next)->id != channel_id_)
    return fail(Code::wrong_genesis, "block {} belongs to channel {}, not {}", number, (*next)->id, channel_id_);
  return next;
}

Result<void> BlockImport::retire_consenter(kv::WriteBatch& batch) const {
  if (const auto beginning = TRY(find_row<Beginning>(*store_, {kBeginningTag})))
    kv::put_packed(batch, block_key(0), as_bytes(beginning->genesis));
  for (const std::uint8_t tag : {kBeginningTag, kHeadTag, kStoresTag}) batch.erase(Bytes{tag});
  auto log = TRY(ledger::ConsensusLog::load(*store_->snapshot()));
  log.erase_all(batch);
  return {};
}

Result<void> BlockImport::add(const Block& block, SignatureCache& cache) {
  const ConfigPtr next = TRY(verify(block, cache));
  const BlockHeader& header = block.header;
  const BlockSeal seal{header.number, header.number == 0 ? Hash() : last_hash(), Hash::of(as_bytes(header.data_hash)),
                       is_config_block(block) ? header.number : last_.last_config};
  kv::WriteBatch batch;
  if (is_finished_) TRY(retire_consenter(batch));
  kv::put_packed(batch, block_key(header.number), as_bytes(encode(block)));
  batch.put(Bytes{kImportTag}, tars::encode(Import{seal, next->origin}));
  kv::put_format(batch, kv::kImportedBlocksFormatVersion);
  TRY(store_->write(batch, false));
  is_finished_ = false;
  last_ = seal;
  config_ = next;
  return {};
}

Result<void> BlockImport::check_base() const {
  if (config_ && config_->is_in_maintenance && last_.last_config > 0) return {};
  return fail(Code::refused, "the channel is not in maintenance mode");
}

Result<void> BlockImport::finish(TimeMs now_ms) {
  if (is_finished_) return {};
  TRY(check_base());
  kv::WriteBatch batch;
  batch.put(Bytes{kImportTag}, tars::encode(Import{last_, config_->origin, std::max<TimeMs>(now_ms, 1)}));
  batch.put(Bytes{kStoresTag}, tars::encode(KnownStores{StoreRank::unconfirmed}));
  batch.put(Bytes{kHeadTag}, tars::encode(last_));
  TRY(store_->write(batch, true));
  is_finished_ = true;
  return {};
}

// Entries of blocks that this store ordered itself remain, but imported blocks take precedence over them.
Result<void> BlockImport::discard() {
  kv::WriteBatch batch;
  if (is_finished_) TRY(retire_consenter(batch));
  for (std::uint64_t number = 0; number < height(); ++number) batch.erase(block_key(number));
  batch.erase(Bytes{kImportTag});
  batch.erase(Bytes{kExpirySearchTag});
  TRY(store_->write(batch, true));
  *this = BlockImport(*store_, channel_id_);
  return {};
}

}  // namespace hanse::fabric
