// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies a channel from a Fabric orderer's block files into a Hanse orderer's database. It never writes to the files,
// and they may be growing, so most blocks can be copied before the Fabric orderer is stopped.
#pragma once
#include "base/progress.hpp"
#include "fabric/consenter/consenter.hpp"

namespace hanse::fabric {

// The state of one channel after it has been copied in either direction.
struct CopiedChannel {
  std::string id;
  std::uint64_t block_count = 0, height = 0;
  Hash last_hash;
  std::vector<std::string> obstacles;  // Why the target must not start yet. Empty if it is ready.
  std::vector<std::string> warnings = {};
};

struct OrdererImport {
  std::string channel_id;
  std::string block_directory;  // chains/CHANNEL under the Fabric orderer's FileLedger.Location.
  bool is_source_stopped = false;
  TimeMs now_ms = 0;
  std::uint16_t port = 0;                  // The port on which the Hanse orderer listens.
  std::set<std::string> mapped_addresses;  // The keys of its [addresses] section.
};

// Verifies and copies the blocks that `store` lacks. If there is no obstacle, the last block becomes the base from
// which the Hanse orderer continues. Errors: those of BlockFiles and BlockImport; refused if the store is ahead.
Result<CopiedChannel> import_ordered_blocks(const OrdererImport& import, kv::KvStore& store, const OrdererKeys& keys,
                                            const OnProgress& on_progress);

}  // namespace hanse::fabric
