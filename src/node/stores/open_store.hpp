// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The store of a group on the disk, between one start and the next. Beside the data folder stands a mark that remembers
// under which node key its votes were cast: without them this node must not vote as if it had never voted
// (docs/internals/storage/durability.md §5). A store that is lost, in a group whose other members are a quorum, is set
// aside, and a new ledger begins with the record that the votes are lost; blocks come from the others, and the core
// knows when it may vote again.
//
// Besides the marker files of store_state.hpp, there are:
//   data.config        the newest configuration that this node was in: a store that cannot be read does not tell it
//   data.damaged-…     what was set aside, with the time; nothing reads it again
#pragma once

#include <memory>
#include <string>

#include "base/log.hpp"
#include "node/config/node_config.hpp"
#include "node/stores/store_state.hpp"
#include "protocol/genesis.hpp"
#include "scheduling/ordering/restored_backup.hpp"
#include "storage/kv/kv_store.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

struct StorePlace {
  std::string folder;          // …/data
  const Genesis& genesis;
  NodeId self;
  kv::StoreMemory memory = {};
  std::optional<TikvSettings> tikv = {};  // with it the folder holds only a journal
  ledger::HistoryLimit history = {};
};

StorePlace place_of(const NodeConfig& config, const GroupFolder& group, const Genesis& genesis, const NodeId& self,
                    const kv::StoreMemory& memory);

// Where the ledger is: in the store of the folder itself, or in TiKV with that as its journal. Errors: io, corrupt.
Result<std::unique_ptr<kv::KvStore>> ledger_store(const StorePlace& place, std::unique_ptr<kv::KvStore> local);
// Does the same for a running node, which also benefits from background work.
Result<std::unique_ptr<kv::KvStore>> served_store(const StorePlace& place, std::unique_ptr<kv::KvStore> local,
                                                  const Log& log);
// Opens the ledger of a stopped node as it is, without replacing a damaged database.
Result<std::unique_ptr<ledger::Ledger>> open_ledger_at(const StorePlace& place);
// Does the same, but never writes to TiKV, so it is safe for a journal that may be outdated. Fails with not_found if
// the journal belongs to no database yet.
Result<std::unique_ptr<ledger::Ledger>> inspect_ledger_at(const StorePlace& place);

kv::TikvCluster cluster_of(const TikvSettings& settings);
// Returns the name under which TiKV records this node's databases of this group.
std::string owner_of(const StorePlace& place);

// Errors: bad_config (the folder is gone, or another key wrote it), in_use, newer_data, older_data, corrupt, io.
Result<std::unique_ptr<kv::KvStore>> open_intact_store(const StorePlace& place, const Log& log);
// Marks the database as lost. Errors: corrupt (the group has no quorum without this node), io.
Result<void> give_up_damaged_store(const StorePlace& place, const Error& damage, const Log& log);
// Combines the two: a database that does not open is replaced by an empty one. A ledger that node/repair can rebuild
// must be opened with open_intact_store().
Result<std::unique_ptr<kv::KvStore>> open_store(const StorePlace& place, const Log& log);

// In each new epoch. One of an earlier epoch than is known changes nothing: a ledger that began again comes past them all.
Result<void> keep_config(const StorePlace& place, const GroupConfig& config);
// Returns the newest configuration that was kept, or that of the genesis.
Result<GroupConfig> known_config(const StorePlace& place);

// The others of the group as it is now are a quorum: what this node lost can be fetched, and it may stay silent meanwhile.
bool can_fetch_again(const StorePlace& place);

// A small file beside the store can be written and synced, and there is room for more.
bool takes_writes(const std::string& folder);

// The node that opens this ledger next is silent until nothing that it may have voted for is undecided. Answers the
// question of its VotesLostRecord. With `backup` it may also vote once it has the blocks of all other members.
Result<std::uint64_t> note_votes_lost(ledger::Ledger& ledger, std::optional<ordering::RestoredBackup> backup = {});
Result<void> note_votes_lost(kv::KvStore& store);  // Does the same in a database that no ledger has opened.

// By the ledger of a node that is silent; what stands there is set aside.
Result<void> replace_store(const StorePlace& place, const Log& log);

}  // namespace hanse::node
