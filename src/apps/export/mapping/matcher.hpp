// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies a selection to the chain: it follows the factories, and decides which addresses belong in which table.
#pragma once

#include <unordered_map>

#include "apps/export/mapping/selection.hpp"
#include "base/seeded_hash.hpp"

namespace hanse::exporter::mapping {

// A log that names a child. It is a fact about the chain, and counts in each selection that has its rule and parent.
struct Announcement {
  BlockNumber block = 0;
  std::uint64_t rule_id = 0;
  Address parent;
  Address child;
  std::int64_t log_index = 0;  // not stored
};

struct Discovery {
  std::set<std::pair<std::int64_t, Address>> children;  // each with the index of a log that announces it
  std::vector<Announcement> additions;                  // the announcements that must be stored
};

// In ascending order of strength.
enum class Match : std::uint8_t { none, any_address, known_address };

class Matcher {
 public:
  // match() takes indexes into `tables`. The announcements are sorted by block.
  Matcher(const Selection& selection, Suite suite, std::span<const std::string> tables,
          std::span<const Announcement> announcements);

  bool has_table(FixedTable table) const { return fixed_tables_[table]; }
  FixedTableSet fixed_tables() const { return fixed_tables_; }
  FixedTableSet fixed_tables_at(BlockNumber block) const {
    return block < from_block_ ? FixedTableSet() : fixed_tables_;
  }

  // Adds the block's children. A child counts for the whole block, because its constructor emits before its factory.
  Discovery discover(const SourceBlock& block);
  Match match(std::size_t table, const Address& address, BlockNumber block) const;

 private:
  struct AddressHash {
    std::size_t operator()(const Address& address) const noexcept { return seeded_hash(address); }
  };
  struct Members {
    Scope scope;
    std::unordered_map<Address, BlockNumber, AddressHash> children;  // with the block of the first announcement
    Match match(const Address& address, BlockNumber block) const;
  };
  struct Rule {
    std::size_t parent;  // These two are indexes into contracts_.
    std::size_t child;
    std::size_t leaf;
    Decoder decoder;
  };

  // Applies the announcements of one block, in any order.
  Discovery apply(std::span<const Announcement> announcements);

  BlockNumber from_block_;
  FixedTableSet fixed_tables_;
  std::vector<Members> contracts_;
  std::vector<std::optional<std::size_t>> contract_of_table_;
  std::map<std::uint64_t, Rule> rules_;
};

}  // namespace hanse::exporter::mapping
