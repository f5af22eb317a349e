// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/verify_ledger.hpp"

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/commitment/trie_part.hpp"

namespace hanse::ledger {
namespace {

constexpr std::size_t kVerifiedPartBytes = 256u << 10;

using CheckEntry = std::function<Result<void>(BytesView key, BytesView value)>;

Result<void> check_entries(const LedgerView& view, BytesView first, BytesView last, const CheckEntry& check) {
  Result<void> checked;
  TRY(view.snapshot().scan(first, last, [&](BytesView key, BytesView value) {
    checked = check(key, value);
    return checked.has_value();
  }));
  return checked;
}

BlockNumber first_kept(const LedgerView& view) { return std::max<BlockNumber>(1, view.first_whole()); }

struct Numbers {
  BlockNumber first = 0, last = 0;
};

// Checks that every kept block among `numbers` has exactly one entry with this tag.
Result<void> check_each_block(const LedgerView& view, Numbers numbers, Tag tag, std::string_view what,
                              const CheckEntry& check = {}) {
  BlockNumber next = std::max(numbers.first, first_kept(view));
  if (next > numbers.last) return {};
  const auto missing = [&] { return fail(Code::corrupt, "ledger: the {} of block {} is missing", what, next); };
  const Bytes first = key_of(tag, next), last = key_of(tag, numbers.last + 1);
  TRY(check_entries(view, first, last, [&](BytesView key, BytesView value) -> Result<void> {
    if (!equal(key, key_of(tag, next))) return missing();
    ++next;
    return check ? check(key, value) : Result<void>();
  }));
  if (next <= numbers.last) return missing();
  return {};
}

Result<void> verify_headers(const LedgerView& view, const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "verifying headers", ProgressUnit::blocks,
                      static_cast<std::uint64_t>(view.head().number + 1 - first_kept(view)));
  auto before = view.header(first_kept(view) - 1);
  if (!before && before.error().code == Code::not_supported)  // Older blocks are still being fetched after a snapshot.
    before = LedgerView::HashedHeader{{}, TRY(view.header(first_kept(view))).header.parent_hash};
  auto parent = TRY(std::move(before));
  const Numbers all{0, view.head().number};
  TRY(check_each_block(view, all, Tag::header, "header", [&](BytesView key, BytesView value) -> Result<void> {
    auto header = tars::decode<BlockHeader>(value.subspan(std::min(value.size(), Hash::kSize)));
    const bool is_intact =
        header && value.size() >= Hash::kSize && header_hash(view.config().suite, *header) == Hash::of(value);
    if (!is_intact ||
        (header->parent_hash != parent.hash && header->parent_hash != web3_hash_of(parent.header, parent.hash)))
      return fail(Code::corrupt, "ledger: the header of block {} does not match its hash or its parent",
                  number_in(key));
    parent = {std::move(*header), Hash::of(value)};
    stage.advance();
    return {};
  }));
  if (parent.hash != view.head().header) return fail(Code::corrupt, "ledger: the last header is not the ledger's head");
  return {};
}

// Only a ledger with all blocks knows how many transactions it must have.
Result<void> verify_transactions(const LedgerView& view, const OnProgress& on_progress) {
  const std::uint64_t expected = view.head().transaction_count;
  if (first_kept(view) > 1) return {};
  for (const auto& [tag, what] : {std::pair(Tag::body, "transactions"), std::pair(Tag::receipt, "receipts"),
                                  std::pair(Tag::transaction_place, "transaction index entries")}) {
    ProgressStage stage(on_progress, fmt::format("counting {}", what), ProgressUnit::transactions, expected);
    std::uint64_t count = 0;
    const bool is_packed = tag != Tag::transaction_place;
    const Bytes end{static_cast<std::uint8_t>(std::to_underlying(tag) + 1)};
    TRY(check_entries(view, key_of(tag), end, [&](BytesView, BytesView value) -> Result<void> {
      if (!is_packed) ++count;
      for (; is_packed && !value.empty(); ++count) TRY(take_sized(value));
      stage.set_done(std::min(count, expected));
      return {};
    }));
    if (count < expected)
      return fail(Code::corrupt, "ledger: {} of {} {} are missing", expected - count, expected, what);
  }
  return {};
}

// Splits an account into its leaf in the trie, if it has one, and whether it has a restriction mark.
Result<std::pair<std::optional<Bytes>, bool>> split_account(const std::optional<Bytes>& stored) {
  auto account = stored ? tars::decode<state::Account>(*stored) : state::Account();
  if (!account) return fail(Code::corrupt, "ledger: cannot decode an account: {}", account.error().text);
  const bool is_restricted = std::exchange(account->is_restricted, false);
  return std::pair(*account == state::Account() ? std::nullopt : std::optional(tars::encode(*account)), is_restricted);
}

std::unexpected<Error> differs_from_root(BytesView key) {
  return fail(Code::corrupt, "ledger: state entry {} is missing or does not match the state root", to_hex(key));
}

// Compares the flat state with a part of the trie that has been checked against the root.
Result<void> compare_part(const LedgerView& view, const commitment::CheckedPart& part) {
  std::vector<Bytes> keys;
  for (const auto& [key, value] : part.rows) keys.push_back(to_bytes(key));
  for (const Address& address : part.marked) keys.push_back(to_bytes(state::account_key(address)));
  for (const Hash& hash : part.codes) keys.push_back(to_bytes(state::code_key(hash)));
  auto values = TRY(view.snapshot().get_all(keys));
  auto stored = values.begin();
  for (const auto& [key, value] : part.rows) {
    const auto account = TRY(split_account(state::account_in(key) ? *stored : std::nullopt));
    const std::optional<Bytes>& found = state::account_in(key) ? account.first : *stored;
    if (!found || !value || !equal(*found, *value)) return differs_from_root(key);
    ++stored;
  }
  for (const Address& address : part.marked) {
    const auto account = TRY(split_account(*stored++));
    if (!account.second) return differs_from_root(state::account_key(address));
  }
  for (const Hash& hash : part.codes) {
    const std::optional<Bytes> code = std::move(*stored++);
    if (!code || hash_of(view.config().suite, *code) != hash) return differs_from_root(state::code_key(hash));
  }
  return {};
}

// Returns the number of trie leaves expected from the flat state.
Result<std::uint64_t> count_state(const LedgerView& view, const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "counting state entries", ProgressUnit::items, 0);
  std::uint64_t count = 0;
  TRY(check_entries(view, Bytes{0}, Bytes{kFirstLedgerTag}, [&](BytesView key, BytesView value) -> Result<void> {
    if (state::account_in(key)) {
      const auto account = TRY(split_account(to_bytes(value)));
      count += (account.first ? 1 : 0) + (account.second ? 1 : 0);
    } else if (key[0] == 's' || key[0] == 't') {
      ++count;
    }
    stage.set_done(count);
    return {};
  }));
  return count;
}

// Every leaf must be in the flat state. Equal counts then show that the flat state has nothing else.
Result<std::uint64_t> verify_state(const LedgerView& view, const commitment::Trie& trie,
                                   const OnProgress& on_progress) {
  const auto stored_count = TRY(count_state(view, on_progress));
  ProgressStage stage(on_progress, "verifying the state", ProgressUnit::items, stored_count);
  std::uint64_t leaf_count = 0;
  std::vector<commitment::WantedPart> wanted;
  if (trie.root != proof::empty_root(trie.suite)) wanted.push_back(commitment::whole_trie({}, trie.root));
  while (!wanted.empty()) {
    const commitment::WantedPart next = std::move(wanted.back());
    wanted.pop_back();
    const auto part = commitment::read_part(trie, view, next.name, kVerifiedPartBytes);
    auto checked = part ? commitment::check_part(trie.suite, next, *part) : pass(part);
    if (!checked && (checked.error().code == Code::io || checked.error().code == Code::corrupt)) return pass(checked);
    if (!checked)
      return fail(Code::corrupt, "ledger: the state trie is incomplete or altered: {}", checked.error().text);
    TRY(compare_part(view, *checked));
    leaf_count += checked->rows.size() + checked->marked.size();
    std::ranges::move(checked->below, std::back_inserter(wanted));
    stage.set_done(leaf_count);
  }
  if (leaf_count == stored_count) return leaf_count;
  return fail(Code::corrupt, "ledger: the state has {} entries, but the state root covers {}", stored_count,
              leaf_count);
}

}  // namespace

Result<VerifiedLedger> verify_ledger(const LedgerView& view, const OnProgress& on_progress) {
  VerifiedLedger verified{.number = view.head().number, .block = view.head().header, .first_kept = first_kept(view)};
  TRY(view.has_state());
  TRY(verify_headers(view, on_progress));
  const Numbers imported{0, view.genesis_number() - 1}, ordered{view.genesis_number() + 1, verified.number};
  TRY(check_each_block(view, imported, Tag::proposal, "proposal"));
  TRY(check_each_block(view, ordered, Tag::proposal, "proposal"));
  TRY(check_each_block(view, ordered, Tag::certificate, "certificate"));
  TRY(verify_transactions(view, on_progress));
  const auto trie = view.tries();
  if (!trie) return verified;
  const auto last = TRY(view.header(verified.number));
  if (verified.number > 0 && last.header.state_root != trie->root)
    return fail(Code::corrupt, "ledger: the state trie does not have the state root of block {}", verified.number);
  verified.state_root = trie->root;
  verified.state_entry_count = TRY(verify_state(view, *trie, on_progress));
  return verified;
}

}  // namespace hanse::ledger
