// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/handover/orderer_import.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/consenter/block_import.hpp"
#include "fabric/consenter/cut_block.hpp"
#include "fabric/consenter/rows.hpp"
#include "fabric/migration/block_files.hpp"
#include "fabric/migration/history_check.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

static_assert(kOrderedEnvelopeBytesMax == kEnvelopeBytesMax);

Result<void> check_continues(BlockFiles& files, const BlockImport& target) {
  if (files.first_block() > 0) return fail(Code::corrupt, "the block files start at block {}", files.first_block());
  if (target.height() > files.height())
    return fail(Code::refused, "the Hanse orderer already has {} blocks, but the Fabric orderer has only {}",
                target.height(), files.height());
  if (target.height() == 0) return {};
  const auto block = TRY(files.read(target.height() - 1));
  if (hash_of(block.header) == as_text(target.last_hash())) return {};
  return fail(Code::wrong_genesis, "block {} differs from the one that the Hanse orderer has", block.header.number);
}

std::string_view port_of(std::string_view address) { return address.substr(address.rfind(':') + 1); }

// Fabric's orderers can listen for each other on a second port, which Hanse's do not have.
std::vector<std::string> unmapped_cluster_addresses(const ChannelConfig& config, const OrdererImport& import) {
  std::set<std::string, std::less<>> client_ports{std::to_string(import.port)};
  for (const Organisation& one : config.orderers)
    for (const std::string& address : one.addresses) client_ports.emplace(port_of(address));
  std::vector<std::string> addresses;
  for (const ConsenterEntry& one : config.consenters)
    if (!client_ports.contains(port_of(one.address)) && !import.mapped_addresses.contains(one.address))
      addresses.push_back(printable(one.address));
  return addresses;
}

Result<void> check_identity(const ChannelConfig& config, const OrdererKeys& keys) {
  const auto own = TRY(config.msps->identify(keys.identity.identity().serialized));
  if (!own->is_valid()) return fail(Code::bad_certificate, "{}", own->problem);
  return config.check("/Channel/Orderer/Writers", own);
}

// Those that need a configuration update come first, because Fabric's orderers must still be running for that.
std::vector<std::string> obstacles_to_start(const BlockImport& target, const OrdererKeys& keys,
                                            const OrdererImport& import) {
  const ChannelConfig& config = *target.config();
  const bool is_bft = config.consensus != ConsensusKind::raft;
  std::vector<std::string> all;
  if (!config.orderable) all.push_back("Hanse cannot order this channel: " + config.orderable.error().text);
  else if (std::ranges::count(config.consenters, keys.tls.identity().key_id, &ConsenterEntry::tls_key) == 0)
    all.emplace_back("the consenter set does not list this orderer's TLS certificate as a client certificate");
  else if (is_bft && !keys.votes_in(config))
    all.emplace_back("the consenter set does not list this orderer's identity");
  if (const auto checked = check_identity(config, keys); !checked)
    all.push_back(fmt::format("the channel rejects this orderer's identity ({}); check msp_id and msp in fabric.ini",
                              checked.error().text));
  if (const auto addresses = unmapped_cluster_addresses(config, import); !addresses.empty())
    all.push_back(
        fmt::format("Hanse has no cluster port; under [addresses] in fabric.ini, map {} to the client addresses",
                    fmt::join(addresses, ", ")));
  if (const auto checked = target.check_base(); !checked) all.push_back(checked.error().text);
  if (!import.is_source_stopped) all.emplace_back("the Fabric orderer is running");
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
                       obstacles_to_start(target, keys, import)};
  if (std::string warning = envelope_limit_warning(target.config()->batch); !warning.empty())
    copied.warnings.push_back(std::move(warning));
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
