// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for the token balances in the index.
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

using node::index::HoldingPage;
using node::index::TokenStandard;
using node::index::TokenTotals;

constexpr std::size_t kTokensListedMax = 100'000;

const char* standard_name(TokenStandard standard) {
  if (standard == TokenStandard::erc20) return "ERC-20";
  return standard == TokenStandard::erc721 ? "ERC-721" : "ERC-1155";
}

// Calls `read` on the index's thread, and adds the range of blocks that its result covers.
Result<Json> read_token_page(const Call& call, const std::function<Result<Json>(const kv::Snapshot&)>& read) {
  Result<Json> page;
  Result<node::index::TokenRange> range;
  TRY(call.ledger.index->read_tokens([&](const kv::Snapshot& rows) {
    page = read(rows);
    range = node::index::read_token_range(rows);
  }));
  if (!range) return pass(range);
  if (page) page->update({{"first_block", range->first}, {"last_block", range->last}});
  return page;
}

// Sorts by the number of transfers, descending.
Result<std::vector<TokenTotals>> busiest_tokens(const Call& call, const kv::Snapshot& rows) {
  std::optional<Address> contract;
  if (call.arguments.has("address")) contract = Address::of(call.arguments.bytes("address"));
  auto all = TRY(node::index::list_tokens(rows, contract, kTokensListedMax));
  std::ranges::stable_sort(all, std::greater(), &TokenTotals::transfers);
  return all;
}

Json holdings_json(const HoldingPage& page) {
  Json items = Json::array();
  for (const node::index::Holding& one : page.items)
    items.push_back({{"holder", to_hex0x(one.holder)},
                     {"token", to_hex0x(one.token.contract)},
                     {"standard", standard_name(one.token.standard)},
                     {"id", one.id ? Json(one.id->to_decimal()) : Json()},
                     {"amount", one.amount.to_decimal()}});
  return {{"items", std::move(items)}, {"older", page.next.empty() ? Json() : Json(to_hex0x(page.next))}};
}

}  // namespace

Result<Json> tokens(const Call& call) {
  return read_token_page(call, [&](const kv::Snapshot& rows) -> Result<Json> {
    const auto all = TRY(busiest_tokens(call, rows));
    Json items = Json::array();
    auto next = static_cast<std::size_t>(call.arguments.number_or("before", 0));
    for (; next < all.size() && std::ssize(items) < page_count(call); ++next) {
      const TokenTotals& one = all[next];
      items.push_back({{"address", to_hex0x(one.token.contract)},
                       {"standard", standard_name(one.token.standard)},
                       {"transfers", one.transfers},
                       {"holders", one.holders},
                       {"skipped_ids", one.skipped_ids},
                       {"unexplained", one.unexplained},
                       {"supply", one.supply.high == 0 ? Json(one.supply.low.to_decimal()) : Json()}});
    }
    return Json{{"items", std::move(items)}, {"older", next < all.size() ? Json(next) : Json()}};
  });
}

Result<Json> holders(const Call& call) {
  return read_token_page(call, [&](const kv::Snapshot& rows) -> Result<Json> {
    const auto all = TRY(busiest_tokens(call, rows));
    if (all.empty()) return holdings_json({});
    const auto list = call.arguments.flag("by_id") ? node::index::list_items : node::index::list_holders;
    return holdings_json(
        TRY(list(rows, all.front().token, call.arguments.bytes("before"), static_cast<std::size_t>(page_count(call)))));
  });
}

Result<Json> holdings(const Call& call) {
  return read_token_page(call, [&](const kv::Snapshot& rows) -> Result<Json> {
    return holdings_json(
        TRY(node::index::list_holdings(rows, Address::of(call.arguments.bytes("address")),
                                       call.arguments.bytes("before"), static_cast<std::size_t>(page_count(call)))));
  });
}

}  // namespace hanse::console
