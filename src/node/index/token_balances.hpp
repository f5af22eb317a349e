// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Token balances, computed by summing transfer events (docs/internals/storage/console.md). Contracts are never called,
// so a token that changes balances without an event has wrong sums, which can be negative. Such sums are kept, but not
// listed. All functions that read the database can fail with io or corrupt.
#pragma once

#include <map>

#include "node/index/token_transfers.hpp"
#include "protocol/assets/token_events.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node::index {

// The blocks whose events the balances include.
struct TokenRange {
  BlockNumber first = 1, last = 0;
  BlockNumber nonstandard_last = 0;  // It is behind `last` after an older release has extended the balances.

  BlockNumber complete_last() const { return std::min(last, nonstandard_last); }
};

// The signed number high × 2^256 + low. No chain has enough events to overflow it.
struct Sum {
  U256 low;
  std::int64_t high = 0;

  void add(const Sum& other);
  void subtract(const U256& amount);
  bool is_balance() const { return high == 0 && !low.is_zero(); }
  bool operator==(const Sum&) const = default;
};

struct TokenTotals {
  Token token;
  std::uint64_t transfers = 0, holders = 0;
  std::uint64_t unexplained = 0;  // The number of accounts whose sum is negative or exceeds 256 bits.
  Sum supply;                     // Mints minus burns.
  std::uint64_t skipped_ids =
      0;  // The number of transfers that changed only totals, because their block was too large.
};

struct Holding {
  Address holder;
  Token token;
  std::optional<U256> id;  // If this is absent, `amount` is the total of all IDs.
  U256 amount;
  bool operator==(const Holding&) const = default;
};

// Collects the balance changes of a range of blocks, so that each balance is read and written once.
class TokenBatch {
 public:
  // An ERC-1155 batch event costs so little gas per ID that one block can change millions of balances.
  static constexpr std::size_t kIdChangesMax = 200'000;

  explicit TokenBatch(Suite suite) : decoder_(suite) {}

  void add(const Receipt& receipt);
  void add(const Transfer& transfer);
  void add(const Address& contract, const NonstandardTransfer& transfer);
  std::size_t size() const { return changes_.size(); }
  // Returns the writes that apply the changes to `stored` and record `range`.
  Result<kv::WriteBatch> rows(const kv::Snapshot& stored, const TokenRange& range) &&;

 private:
  void change(const Transfer& transfer, const std::optional<U256>& id);

  std::uint64_t range_id_count_ = 0;  // of the ERC-2309 events so far
  TransferDecoder decoder_;
  std::map<Bytes, Sum> changes_;  // by the balance's key
  std::map<Token, TokenTotals> totals_;
};

struct HoldingPage {
  std::vector<Holding> items;
  Bytes next;  // The `cursor` of the next page; empty on the last page.
};

Result<TokenRange> read_token_range(const kv::Snapshot& rows);
// Returns up to `count` tokens of one contract or of all, sorted by address.
Result<std::vector<TokenTotals>> list_tokens(const kv::Snapshot& rows, const std::optional<Address>& contract,
                                             std::size_t count);
// Lists a token's holders, the largest first.
Result<HoldingPage> list_holders(const kv::Snapshot& rows, const Token& token, BytesView cursor, std::size_t count);
// Lists the owners of a token's IDs in ascending order of ID. A 32-byte ID is also a valid cursor.
Result<HoldingPage> list_items(const kv::Snapshot& rows, const Token& token, BytesView cursor, std::size_t count);
// Lists an account's total of each token, followed by its IDs. A page may be short even though it has a successor.
Result<HoldingPage> list_holdings(const kv::Snapshot& rows, const Address& holder, BytesView cursor, std::size_t count);

}  // namespace hanse::node::index
