// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/token_balances.hpp"

namespace hanse::node::index {
namespace {

// index_rows.cpp has the database's other tags.
enum TokenTag : std::uint8_t {
  kRangeTag = 0x03,
  kNonstandardLastTag = 0x04,
  kBalanceTag = 0xa3,
  kRankTag = 0xa4,
  kItemTag = 0xa5,
  kTotalsTag = 0xa6
};
constexpr std::size_t kKeySizeMax = 75;

// Reads the fields of a key or value. Missing bytes read as zero.
struct FieldReader {
  BytesView next(std::size_t size) {
    const BytesView field = rest.first(std::min(size, rest.size()));
    rest = rest.subspan(field.size());
    return field;
  }
  U256 word() { return U256::from_be(next(Hash::kSize)); }
  std::uint64_t number(std::size_t size = sizeof(std::uint64_t)) { return U256::from_be(next(size)).limbs[0]; }
  Address address() { return Address::of(next(Address::kSize)); }
  Token token() { return {address(), static_cast<TokenStandard>(number(1))}; }
  Sum sum() { return {word(), static_cast<std::int64_t>(number())}; }

  BytesView rest;
};

void append_field(Bytes& out, BytesView bytes) { append(out, bytes); }
void append_field(Bytes& out, TokenTag tag) { out.push_back(tag); }
void append_field(Bytes& out, std::integral auto number) { append_be(out, number); }
void append_field(Bytes& out, const Token& token) {
  append(out, token.contract);
  out.push_back(static_cast<std::uint8_t>(token.standard));
}
void append_field(Bytes& out, const Sum& sum) {
  append(out, sum.low.to_be());
  append_be(out, sum.high);
}

Bytes joined(const auto&... fields) {
  Bytes out;
  out.reserve(kKeySizeMax);
  (append_field(out, fields), ...);
  return out;
}

U256 inverted(U256 number) {
  for (std::uint64_t& limb : number.limbs) limb = ~limb;
  return number;
}

// The flag keeps an account's totals ahead of its IDs, of which there may be very many.
Bytes balance_key(const Address& holder, const Token& token, const std::optional<U256>& id) {
  Bytes key = joined(kBalanceTag, holder, static_cast<std::uint8_t>(id.has_value()), token);
  if (id) append(key, id->to_be());
  return key;
}

Holding holding_of(BytesView balance_key, const Sum& sum) {
  FieldReader fields{balance_key.subspan(1)};
  Holding holding{.holder = fields.address(), .amount = sum.is_balance() ? sum.low : U256()};
  const bool has_id = fields.number(1) != 0;
  holding.token = fields.token();
  if (has_id) holding.id = fields.word();
  return holding;
}

// Returns the key under which a balance appears in its token's list of items or holders.
Bytes listing_key(const Holding& holding) {
  return joined(holding.id ? kItemTag : kRankTag, holding.token, holding.id.value_or(inverted(holding.amount)).to_be(),
                holding.holder);
}

TokenTotals totals_of(const Token& token, BytesView value) {
  FieldReader fields{value};
  return {token, fields.number(), fields.number(), fields.number(), fields.sum(), fields.number()};
}

// RocksDB inserts neighbouring keys faster, so each kind of write is collected separately.
struct BalanceWrites {
  kv::WriteBatch balances, unlisted, listed;
};

// The counts in `totals` are changes, which may wrap around.
void update_balance(BytesView key, const Sum& before, const Sum& after, std::map<Token, TokenTotals>& totals,
                    BalanceWrites& writes) {
  if (after == Sum()) writes.balances.erase(key);
  else writes.balances.put(key, joined(after));
  const Holding holding = holding_of(key, after);
  if (before.is_balance()) writes.unlisted.erase(listing_key(holding_of(key, before)));
  if (after.is_balance()) writes.listed.put(listing_key(holding), holding.id ? joined(after) : Bytes());
  if (holding.id) return;
  TokenTotals& token = totals[holding.token];
  token.holders += std::uint64_t{after.is_balance()} - std::uint64_t{before.is_balance()};
  token.unexplained += std::uint64_t{after.high != 0} - std::uint64_t{before.high != 0};
}

// Visits up to `count` entries that start with `prefix`, from `cursor` on. Returns the cursor of the next entry.
Result<Bytes> scan_prefix(const kv::Snapshot& rows, const Bytes& prefix, BytesView cursor, std::size_t count,
                          const std::function<void(BytesView key, BytesView value)>& visit) {
  Bytes next;
  const Bytes first = joined(prefix, FieldReader{cursor}.next(kKeySizeMax - 1));
  TRY(rows.scan(first, joined(prefix, Bytes(kKeySizeMax, 0xff)), [&](BytesView key, BytesView value) {
    if (count == 0) {
      next = to_bytes(key.subspan(prefix.size()));
      return false;
    }
    --count;
    visit(key, value);
    return true;
  }));
  return next;
}

Result<HoldingPage> read_listing(const kv::Snapshot& rows, TokenTag tag, const Token& token, BytesView cursor,
                                 std::size_t count) {
  HoldingPage page;
  const Bytes prefix = joined(tag, token);
  page.next = TRY(scan_prefix(rows, prefix, cursor, count, [&](BytesView key, BytesView value) {
    FieldReader fields{key.subspan(prefix.size())};
    const U256 order = fields.word();
    if (tag == kItemTag) page.items.push_back({fields.address(), token, order, FieldReader{value}.word()});
    else page.items.push_back({fields.address(), token, std::nullopt, inverted(order)});
  }));
  return page;
}

}  // namespace

void Sum::add(const Sum& other) { high += other.high + (add_to(low, other.low) ? 0 : 1); }
void Sum::subtract(const U256& amount) { high -= subtract_from(low, amount) ? 0 : 1; }

void TokenBatch::add(const Receipt& receipt) {
  for (const LogEntry& log : receipt.logs)
    for (const Transfer& transfer : decoder_.transfers_in(log)) add(transfer);
}

void TokenBatch::add(const Transfer& transfer) {
  TokenTotals& totals = totals_[transfer.token];
  ++totals.transfers;
  if (transfer.from.is_zero()) totals.supply.add({transfer.amount});
  if (transfer.to.is_zero()) totals.supply.subtract(transfer.amount);
  change(transfer, std::nullopt);
  if (transfer.token.standard == TokenStandard::erc1155 && size() >= kIdChangesMax) ++totals.skipped_ids;
  else if (transfer.id) change(transfer, transfer.id);
}

void TokenBatch::add(const Address& contract, const NonstandardTransfer& transfer) {
  const bool is_range = transfer.form == NonstandardTransfer::Form::consecutive;
  const Token token{contract, is_range ? TokenStandard::erc721 : TokenStandard::erc20};
  add(Transfer{{transfer.from, transfer.to}, token, std::nullopt, transfer.amount});
  if (!is_range) return;
  if (transfer.amount > U256(kIdChangesMax - range_id_count_)) {
    ++totals_[token].skipped_ids;
    return;
  }
  range_id_count_ += transfer.amount.limbs[0];
  const Transfer item{{transfer.from, transfer.to}, token, std::nullopt, 1};
  U256 id = transfer.first_id;
  for (std::uint64_t i = 0; i < transfer.amount.limbs[0]; ++i) {
    change(item, id);
    std::ignore = add_to(id, 1);
  }
}

void TokenBatch::change(const Transfer& transfer, const std::optional<U256>& id) {
  if (!transfer.from.is_zero()) changes_[balance_key(transfer.from, transfer.token, id)].subtract(transfer.amount);
  if (!transfer.to.is_zero()) changes_[balance_key(transfer.to, transfer.token, id)].add({transfer.amount});
}

Result<kv::WriteBatch> TokenBatch::rows(const kv::Snapshot& stored, const TokenRange& range) && {
  std::vector<Bytes> keys;
  keys.reserve(changes_.size());
  for (const auto& [key, change] : changes_) keys.push_back(key);
  const kv::Values balances = TRY(stored.get_all(keys));
  BalanceWrites writes;
  for (auto balance = balances.begin(); auto& [key, sum] : changes_) {
    const Sum before = *balance ? FieldReader{**balance}.sum() : Sum();
    ++balance;
    sum.add(before);
    if (sum != before) update_balance(key, before, sum, totals_, writes);
  }
  kv::WriteBatch rows = std::move(writes.balances);
  rows.append(std::move(writes.unlisted));
  rows.append(std::move(writes.listed));
  for (const auto& [token, change] : totals_) {
    const Bytes key = joined(kTotalsTag, token);
    TokenTotals totals = totals_of(token, TRY(stored.get(key)).value_or(Bytes()));
    totals.supply.add(change.supply);
    rows.put(key,
             joined(totals.transfers + change.transfers, totals.holders + change.holders,
                    totals.unexplained + change.unexplained, totals.supply, totals.skipped_ids + change.skipped_ids));
  }
  rows.put(joined(kRangeTag), joined(range.first, range.last));
  rows.put(joined(kNonstandardLastTag), joined(range.nonstandard_last));
  return rows;
}

Result<TokenRange> read_token_range(const kv::Snapshot& rows) {
  const auto value = TRY(rows.get(joined(kRangeTag)));
  if (!value) return TokenRange();
  const Bytes nonstandard_last = TRY(rows.get(joined(kNonstandardLastTag))).value_or(Bytes());
  FieldReader fields{*value};
  return TokenRange{static_cast<BlockNumber>(fields.number()), static_cast<BlockNumber>(fields.number()),
                    static_cast<BlockNumber>(FieldReader{nonstandard_last}.number())};
}

Result<std::vector<TokenTotals>> list_tokens(const kv::Snapshot& rows, const std::optional<Address>& contract,
                                             std::size_t count) {
  std::vector<TokenTotals> tokens;
  TRY(scan_prefix(rows, contract ? joined(kTotalsTag, *contract) : joined(kTotalsTag), {}, count,
                  [&](BytesView key, BytesView value) {
                    tokens.push_back(totals_of(FieldReader{key.subspan(1)}.token(), value));
                  }));
  return tokens;
}

Result<HoldingPage> list_holders(const kv::Snapshot& rows, const Token& token, BytesView cursor, std::size_t count) {
  return read_listing(rows, kRankTag, token, cursor, count);
}

Result<HoldingPage> list_items(const kv::Snapshot& rows, const Token& token, BytesView cursor, std::size_t count) {
  return read_listing(rows, kItemTag, token, cursor, count);
}

Result<HoldingPage> list_holdings(const kv::Snapshot& rows, const Address& holder, BytesView cursor,
                                  std::size_t count) {
  HoldingPage page;
  page.next = TRY(scan_prefix(rows, joined(kBalanceTag, holder), cursor, count, [&](BytesView key, BytesView value) {
    if (const Sum sum = FieldReader{value}.sum(); sum.is_balance()) page.items.push_back(holding_of(key, sum));
  }));
  return page;
}

}  // namespace hanse::node::index
