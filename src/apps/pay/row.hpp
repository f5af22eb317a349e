// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One payment of a file, with its ID and its outcome. Rows wait in a spool, so a file's size does not limit memory.
#pragma once

#include "apps/reconcile/storage/spool.hpp"
#include "client/outbox/payment.hpp"
#include "codec/tars.hpp"

namespace hanse::pay {

constexpr std::size_t kRowsInMemoryBytes = std::size_t{8} << 20;

struct Row {
  std::uint64_t line = 0;
  Address payee;
  U256 amount;
  std::string reference;
  std::string group;          // pain.001: the PmtInfId
  std::uint64_t attempt = 1;  // The first one that has not failed. Each has its own ID.
  outbox::State state = outbox::State::pending;
  std::optional<Hash> transaction;
  BlockNumber block_number = 0;
  std::string reason;

  bool is_paid() const { return state == outbox::State::succeeded; }
  bool has_failed() const { return is_final(state) && !is_paid(); }

  static void fields(auto& self, auto&& field) {
    field(1, self.line), field(2, self.payee), field(3, self.amount), field(4, self.reference), field(5, self.group);
    field(6, self.attempt), field(7, self.state), field(8, self.transaction), field(9, self.block_number);
    field(10, self.reason);
  }
};

inline void add_row(reconcile::Spool& rows, const Row& row) { rows.add(as_text(tars::encode(row))); }

struct Tally {
  std::uint64_t count = 0;
  U256 total;

  // Returns false if the total overflows, which cannot happen for a subset of a valid file.
  bool add(const Row& row) {
    ++count;
    return add_to(total, row.amount);
  }
};

// Returns at most 50 printable ASCII characters, and no colon. It ignores what a spreadsheet or a typist may change:
// letter case, spaces and the spelling of a number. Ledgers keep IDs permanently, so these two must never change.
std::string id_part(std::string_view text);
std::string row_id(std::string_view batch, std::string_view reference, std::uint64_t attempt);

}  // namespace hanse::pay
