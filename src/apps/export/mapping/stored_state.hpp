// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The mapper's part of the State. Version 1 has these keys below mapping/:
//
//   version                           1
//   table/NAME                        the contract's name, a space, and a JSON ABI with the table's event or function
//   selection/ID/PART                 a selection, one item per line; ID is the hash of all parts
//   cursor/ID                         the selection's next block
//   child/BLOCK/RULE/PARENT/CHILD     1
//   token/ADDRESS/BLOCK               the hash of the values in that row of `tokens`
//
// A batch normally changes one cursor, and adds one key for each new child.
#pragma once

#include "apps/export/mapping/matcher.hpp"

namespace hanse::exporter::mapping {

// A typed table, with the parameter names that it was created with.
struct CatalogueEntry {
  std::string table;
  std::string contract;
  abi::Declaration declaration;
};

// The hash of the values in each row of `tokens`.
using TokenRows = std::map<Address, std::map<BlockNumber, std::string>>;

struct StoredState {
  std::vector<CatalogueEntry> catalogue;
  std::vector<Cursor> cursors;
  std::vector<Announcement> announcements;  // sorted by block
  TokenRows tokens;
};

// Errors: bad_config if the state is damaged or has another version.
Result<StoredState> load_state(const State& state);

// These record changes.
void store_table(const CatalogueEntry& entry, State& changes);
void store_selection(const Selection& selection, State& changes);
void erase_selection(const Selection& selection, State& changes);
void store_announcement(const Announcement& announcement, State& changes);
void store_token(const Address& token, BlockNumber block, const std::string& hash, State& changes);
std::string cursor_key(const Selection& selection);

}  // namespace hanse::exporter::mapping
