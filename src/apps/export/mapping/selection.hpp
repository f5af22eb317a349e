// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which rows a configuration selects, and which of them are stored.
//
// A row's content depends only on its table and the chain, and selecting more never removes a row. Each selection that
// was ever exported has a cursor: all its rows before that block are stored. A row is therefore stored exactly if some
// selection contains it and has passed its block. That one rule covers additions, removals and interrupted backfills.
#pragma once

#include <map>

#include "apps/export/mapping/fixed_tables.hpp"

namespace hanse::exporter::mapping {

struct FactoryRule {
  std::string parent;    // the name of a contract in the same selection
  std::string event;     // abi::Declaration::layout()
  std::size_t leaf = 0;  // the index of the value with the children's addresses
  auto operator<=>(const FactoryRule&) const = default;
};

// The addresses and blocks to which a contract's tables apply.
struct Scope {
  BlockNumber from_block = 0;
  bool has_any_address = false;
  std::set<Address> addresses;
  std::set<FactoryRule> factories;
  bool operator==(const Scope&) const = default;
};

struct SelectedContract {
  Scope scope;
  std::set<std::string> tables;
  bool operator==(const SelectedContract&) const = default;
};

struct Selection {
  BlockNumber from_block = 0;  // of the fixed tables; undecoded rows and children follow their contracts instead
  FixedTableSet fixed_tables;
  std::map<std::string, SelectedContract> contracts;
  bool operator==(const Selection&) const = default;
};

struct Cursor {
  Selection selection;
  BlockNumber next_block = 0;
};

// Returns true for an address or an array of addresses.
bool can_name_children(const abi::Type& type);

// Returns true only if `outer` selects every row that `inner` selects.
bool includes(const Selection& outer, const Selection& inner);

struct Gap {
  BlockNumber block = 0;
  std::string subject;  // what needs the block, for error messages
};
// Returns a block before which all rows and children of the selection are stored, or nothing if it selects none. The
// block may be earlier than necessary, which costs time but adds no rows.
std::optional<Gap> find_first_gap(const Selection& selection, std::span<const Cursor> cursors);

}  // namespace hanse::exporter::mapping
