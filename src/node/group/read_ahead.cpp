// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/read_ahead.hpp"

#include <algorithm>
#include <tuple>

#include "computing/executor/begin_block.hpp"
#include "storage/commitment/nodes_on_ways.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kRowsMax = 4'096;  // blocks with more have enough to read together themselves

}  // namespace

void read_ahead(std::span<const CertifiedBlock> blocks, std::span<const Body> bodies, const ledger::Ledger& ledger) {
  if (blocks.size() + 2 * bodies.size() > kRowsMax) return;
  std::vector<Bytes> rows;
  rows.reserve(blocks.size() + 2 * bodies.size());
  for (const CertifiedBlock& block : blocks)
    rows.push_back(executor::row_read_at_beginning(block.proposal.head.number));
  for (const Body& tx : bodies) {
    rows.push_back(to_bytes(state::account_key(tx->sender)));
    if (const std::optional<Address>& to = tx->to) rows.push_back(to_bytes(state::account_key(*to)));
  }
  std::ranges::sort(rows, {}, as_text);
  rows.erase(std::ranges::unique(rows).begin(), rows.end());
  const auto view = ledger.view();
  std::ignore = view->get_all(rows);
  if (const auto tries = view->tries())
    commitment::nodes_on_ways(*tries, std::vector<BytesView>(rows.begin(), rows.end()),
                              std::bind_front(&kv::Snapshot::get_all, &view->snapshot()));
}

}  // namespace hanse::node
