// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state of a database's directory, and the marker files next to it from which that state follows. Other code asks
// store_state() and does not read these files.
//
//   data/CURRENT             RocksDB has created a database
//   data/HANSE-INCOMPLETE    the directory is being filled (store_directory.hpp)
//   data.initialised         the ID of the node whose votes the database has
//   data.lost                why the database must not be used; it is replaced at the next start
//   journal.lost-tikv        set with journal.lost if the data in TiKV is unusable too
//   data.importing           an imported ledger is being installed (recovery/install_import.hpp)
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/result.hpp"

namespace hanse::node {

// If several apply, the last one is the state.
enum class StoreState : std::uint8_t {
  unused,      // There is no database, and no sign that there ever was one.
  present,     // There is a database, which may still turn out to be damaged.
  missing,     // The node has used a database that is no longer there.
  lost,        // The database is marked as lost, whether or not its files remain.
  incomplete,  // A restore, a move or a snapshot is filling the directory, or was interrupted.
  importing,   // The same, for an import.
};

StoreState store_state(const std::string& folder);
inline bool is_given_up(const std::string& folder) { return store_state(folder) != StoreState::present; }

// The paths of the marker files, for the code that writes them or names them in a message.
inline std::string owner_file(const std::string& folder) { return folder + ".initialised"; }
inline std::string lost_file(const std::string& folder) { return folder + ".lost"; }
inline std::string lost_tikv_file(const std::string& folder) { return folder + ".lost-tikv"; }
inline std::string importing_file(const std::string& folder) { return folder + ".importing"; }

// Returns the hex ID of the node that has used the database, or nothing if none has. The ID is empty if an early
// release wrote the file. Errors: io.
Result<std::optional<std::string>> read_store_owner(const std::string& folder);
// Returns true if the node must not resume from the data in TiKV that belongs to this journal.
bool is_tikv_data_lost(const std::string& folder);

// These are durable on return. Errors: io.
Result<void> write_store_owner(const std::string& folder, const std::string& node_id);
Result<void> give_up_store(const std::string& folder, const std::string& why);
Result<void> give_up_tikv_data(const std::string& folder, const std::string& why);  // Gives up the journal too.

}  // namespace hanse::node
