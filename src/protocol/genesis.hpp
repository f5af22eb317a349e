// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Genesis: the text file that all members of a group share. Its canonical text stands in the extraData of the genesis
// block, so that a node with another genesis is recognised and told what differs. Encoding, line ends, comments and the
// order of keys may differ between members: the canonical text has none of them.
#pragma once

#include <map>
#include <string>

#include "protocol/block.hpp"
#include "protocol/committee.hpp"
#include "protocol/group_config.hpp"

namespace hanse {

// The section [import]: the group continues another chain, whose blocks precede the genesis block (imported_block.hpp).
struct ImportedHistory {
  BlockNumber last_block = 0;
  Hash last_hash;     // The Ethereum hash of the last block.
  Hash history_hash;  // The native header hash of the last block, which is the parent hash of the genesis block.
  Hash state_root;    // Of the genesis block: the old state without its empty accounts, plus the committee.
  bool operator==(const ImportedHistory&) const = default;
};

struct Genesis {
  GroupConfig config;
  TimeMs timestamp_ms = 0;           // of the genesis block
  std::map<Address, U256> balances;  // accounts funded in the genesis block
  Committee committee;               // without governors the group is not governed
  std::optional<ImportedHistory> imported;

  BlockNumber number() const { return imported ? imported->last_block + 1 : 0; }  // of the genesis block

  // docs/internals/wire/genesis.md. Errors name file, line and key.
  static Result<Genesis> parse(std::string_view saved, const std::string& name = "genesis");
  static Result<Genesis> load(const std::string& path);
  std::string to_text() const;                           // canonical; parse(to_text()) is the same genesis
};

// Returns the header of the genesis block. With imported history, `state_root` must be that of the section [import].
BlockHeader genesis_header(const Genesis& genesis, const Hash& state_root);
// Fails with bad_config if the rest of the genesis does not allow imported history. parse() also checks this.
Result<void> check_can_import(const Genesis& genesis);

// The first difference between two canonical texts, for a person: "consensus.node.2: 04ab…:1 here, absent there"; empty
// when there is none.
std::string genesis_difference(std::string_view here, std::string_view there);

}  // namespace hanse
