// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/handover/orderer_import.hpp"

#include <algorithm>

#include "fabric/consenter/block_import.hpp"
#include "fabric/consenter/rows.hpp"
#include "fabric/migration/block_files.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

Result<void> check_continues(BlockFiles& files, const BlockImport& target) {
  if (files.first_block() > 0) return fail(Code::corrupt, "the block files start at block {}", files.first_block());
  if (target.height() > files.height())
    return fail(Code::refused, "the Hanse orderer already has {} blocks, and the Fabric orderer only {}",
                target.height(), files.height());
  if (target.height() == 0) return {};
  const auto block = TRY(files.read(target.height() - 1));
  if (hash_of(block.header) == as_text(target.last_hash())) return {};
  return fail(Code::wrong_genesis, "block {} differs from the one that the Hanse orderer has", block.header.number);
}

// Those that need a configuration update come first, because Fabric's orderers must still be running for that.
std::vector<std::string> obstacles_to_start(const BlockImport& target, const OrdererKeys& keys,
                                            bool is_source_stopped) {
  const ChannelConfig& config = *target.config();
  const bool is_bft = config.consensus != ConsensusKind::raft;
  std::vector<std::string> all;
  if (!config.orderable) all.push_back("Hanse cannot order this channel: " + config.orderable.error().text);
  else if (std::ranges::count(config.consenters, keys.tls.identity().key_id, &ConsenterEntry::tls_key) == 0)
    all.emplace_back("the consenter set does not list this orderer's TLS certificate as a client certificate");
  else if (is_bft && !keys.votes_in(config))
    all.emplace_back("the consenter set does not list this orderer's identity");
  if (const auto checked = target.check_base(); !checked) all.push_back(checked.error().text);
  if (!is_source_stopped) all.emplace_back("the Fabric orderer is running");
  return all;
}

}  // namespace

Result<CopiedChannel> import_ordered_blocks(const OrdererImport& import, kv::KvStore& store, const OrdererKeys& keys,
                                            const OnProgress& on_progress) {
  auto files = TRY(BlockFiles::open(import.block_directory));
  auto target = TRY(BlockImport::open(store, import.channel_id));
  TRY(check_continues(files, target));
  const std::uint64_t count = files.height() - target.height();
  ProgressStage stage(on_progress, "importing", ProgressUnit::blocks, count);
  for (SignatureCache cache; target.height() < files.height(); stage.advance()) {
    const auto block = TRY(files.read(target.height()));
    TRY(target.add(block, cache));
  }
  CopiedChannel copied{import.channel_id, count, target.height(), target.last_hash(),
                       obstacles_to_start(target, keys, import.is_source_stopped)};
  const bool is_ready = copied.obstacles.empty();
  kv::WriteBatch batch;
  if (is_ready) {
    const auto config_block = TRY(files.read(target.last_config()));
    batch.put(Bytes{orderer_rows::kJoinedWithTag}, as_bytes(encode(config_block)));
  }
  TRY(store.write(batch, true));
  if (is_ready) TRY(target.finish(import.now_ms));
  return copied;
}

}  // namespace hanse::fabric
