// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The export queries that read the state: user tables and stored ABIs.
#include <map>

#include "computing/executor/calls/trace.hpp"
#include "computing/precompiled/tables/conditions.hpp"
#include "computing/precompiled/tables/files.hpp"
#include "node/queries/export_fisco2.hpp"
#include "node/queries/node_service.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::node {
namespace {

using precompiled::kTableFolder;

// Prefixes of state keys. They are sorted, end in an ASCII character, and do not contain each other.
using KeyPrefixes = std::vector<std::string>;

constexpr std::size_t kExportedItemBytes = 64;  // an estimate of the overhead per row, field or contract

std::string table_key_prefix(std::string_view table, std::string_view row = {}) {
  return std::string(as_text(state::table_key(table, as_bytes(row))));
}

// Reverses state::table_key().
std::pair<std::string_view, std::string_view> split_table_key(BytesView key) {
  return {as_text(key.subspan(2, key[1])), as_text(key.subspan(2U + key[1]))};
}

Result<KeyPrefixes> bfs_table_prefixes(const std::vector<std::string>& names) {
  KeyPrefixes prefixes;
  for (const std::string& name : names) {
    const std::string path = precompiled::table_path(name);
    if (precompiled::canonical_path(path) != path) return fail(Code::bad_request, "invalid table name {:.100}", name);
    prefixes.push_back(table_key_prefix(path));
  }
  // A key has the length of its table's name in front, so all tables take one range per length.
  for (std::size_t size = 1; names.empty() && size <= port::kExportTableNameSizeMax; ++size) {
    const std::string example = table_key_prefix(precompiled::table_path(std::string(size, 'x')));
    prefixes.push_back(example.substr(0, example.size() - size));
  }
  return prefixes;
}

bool reads_fisco2_tables(const ledger::LedgerView& view, bool with_ids) {
  return with_ids && view.config().features.has(Feature::fisco2_rules);
}

// Returns no prefix if the group cannot have a row.
Result<KeyPrefixes> user_table_prefixes(const ledger::LedgerView& view, const std::vector<std::string>& names,
                                        bool with_ids, const std::optional<std::string>& key = {}) {
  if (names.size() > port::kExportTableCountMax)
    return fail(Code::too_large, "a query can name at most {} tables", port::kExportTableCountMax);
  const bool is_fisco2 = reads_fisco2_tables(view, with_ids);
  KeyPrefixes prefixes =
      TRY(is_fisco2 ? fisco2_table_prefixes(view.config().suite, names, key) : bfs_table_prefixes(names));
  // Tables cannot be dropped, so a chain whose /tables directory is empty has never had one.
  if (!is_fisco2 && !TRY(view.get(state::table_key("keys of /tables", {})))) prefixes.clear();
  std::ranges::sort(prefixes);
  prefixes.erase(std::ranges::unique(prefixes).begin(), prefixes.end());
  return prefixes;
}

bool has_any_prefix(BytesView key, const KeyPrefixes& prefixes) {
  const auto after = std::upper_bound(prefixes.begin(), prefixes.end(), as_text(key));
  return after != prefixes.begin() && as_text(key).starts_with(*std::prev(after));
}

// Calls `visit`, which returns the bytes that it added to the page, for the latest state's keys from `start` on.
// Returns where the next page starts, or nothing after the last key.
Result<Bytes> scan_key_page(const ledger::LedgerView& view, const KeyPrefixes& prefixes, BytesView start,
                            const ExportLimits& limits, const std::function<Result<std::size_t>(BytesView)>& visit) {
  ExportBudget budget(limits);
  for (const std::string& prefix : prefixes) {
    std::string end = prefix;
    ++end.back();
    const std::string_view first = std::max<std::string_view>(prefix, as_text(start));
    if (first >= end) continue;
    std::vector<Bytes> keys;
    std::size_t scanned_bytes = 0;
    bool is_complete = true;
    TRY(view.snapshot().scan(as_bytes(first), as_bytes(end), [&](BytesView key, BytesView value) {
      keys.push_back(to_bytes(key));
      scanned_bytes += value.size();
      is_complete = keys.size() < limits.scanned_keys && scanned_bytes < limits.page_bytes;
      return is_complete;
    }));
    for (Bytes& key : keys) {
      budget.add(TRY(visit(key)));
      key.push_back(0);  // the smallest key after it
      if (budget.is_spent()) return std::move(key);
    }
    if (!is_complete) return std::move(keys.back());
    if (budget.is_spent()) return to_bytes(end);
  }
  return Bytes();
}

// The ledger reports pruned data as not_supported, which an exporter could not tell from an older node's reply.
template <class T>
Result<T> pruned_as_not_found(Result<T> result) {
  if (!result && result.error().code == Code::not_supported) result.error().code = Code::not_found;
  return result;
}

Result<void> check_block_reached(const ledger::LedgerView& view, BlockNumber block) {
  if (block < 0) return fail(Code::bad_request, "invalid block {}: must not be negative", block);
  if (block <= view.head().number) return {};
  return fail(Code::timeout, "the node is at block {}, but the user tables were exported up to block {}",
              view.head().number, block);
}

class UserRowReader {
 public:
  explicit UserRowReader(ViewPtr view) : view_(std::move(view)), fisco2_(view_) {}

  // Returns nothing if the key is not that of a row.
  Result<std::optional<port::ExportedRow>> read(BytesView state_key, BlockNumber block) {
    const auto [path, stored_key] = split_table_key(state_key);
    if (!path.starts_with(kTableFolder)) return pruned_as_not_found(fisco2_.read(path, stored_key, block));
    const precompiled::TableInfo* info = TRY(find_info(std::string(path)));
    if (info->is_numeric && stored_key.size() != sizeof(std::int64_t)) return mismatch(path);
    const auto stored = TRY(pruned_as_not_found(ledger::StateAt(view_, block).get(state_key)));
    port::ExportedRow row{.block = block,
                          .table = std::string(path.substr(kTableFolder.size())),
                          .key_field = info->key_field,
                          .key = precompiled::key_of(*info, stored_key),
                          .is_deletion = !stored};
    if (!stored) return row;
    precompiled::Row content;
    if (info->is_key_value) content.values.emplace_back(as_text(*stored));
    else content = TRY(tars::decode<precompiled::Row>(*stored));
    if (content.values.size() > info->value_fields.size()) return mismatch(path);
    for (std::size_t i = 0; i < content.values.size(); ++i)
      row.values.emplace_back(info->value_fields[i], std::move(content.values[i]));
    return row;
  }

 private:
  static std::unexpected<Error> mismatch(std::string_view path) {
    return fail(Code::corrupt, "ledger: a row of {} does not match the table's definition", path);
  }

  // Columns are only appended, so the latest definition also describes older rows.
  Result<const precompiled::TableInfo*> find_info(const std::string& path) {
    if (const auto known = infos_.find(path); known != infos_.end()) return &known->second;
    const auto stored = TRY(view_->get(state::table_key("tables", as_bytes(path))));
    if (!stored) return mismatch(path);
    auto info = TRY(tars::decode<precompiled::TableInfo>(*stored));
    return &infos_.emplace(path, std::move(info)).first->second;
  }

  const ViewPtr view_;
  Fisco2RowReader fisco2_;
  std::map<std::string, precompiled::TableInfo> infos_;
};

std::size_t exported_size(const port::ExportedRow& row) {
  std::size_t size = kExportedItemBytes + row.key.size();
  for (const auto& [name, value] : row.values) size += kExportedItemBytes + name.size() + value.size();
  return size;
}

// A group with a state trie records the keys of recent blocks, except of the block that first built the trie. Other
// blocks are executed again.
Result<std::vector<Bytes>> keys_written_by(const ViewPtr& view, BlockNumber block) {
  std::vector<Bytes> keys;
  const auto recorded = TRY(view->snapshot().get(ledger::key_of(ledger::Tag::trie_changes, block)));
  if (recorded && recorded->size() > Hash::kSize) {
    TRY(commitment::split_keys(BytesView(*recorded).subspan(Hash::kSize), keys));
    return keys;
  }
  const auto header = TRY(view->header(block));
  const auto transactions = TRY(transactions_that_ran(*view, header.header));
  const auto before = TRY(StatePoint::before(view, block));
  executor::Rerun rerun(before->context(), before->state());
  for (const Transaction& tx : transactions) TRY(rerun.run(tx));
  const auto diff = TRY(before->unless_unread(rerun.diff()));
  for (const auto change : diff) keys.push_back(to_bytes(change.key));
  return keys;
}

// An empty history entry says that the account did not exist before that entry's block.
Result<std::optional<BlockNumber>> account_creation_block(const ledger::LedgerView& view, const Address& address) {
  const auto account = state::account_key(address);
  std::optional<BlockNumber> block;
  TRY(view.snapshot().scan(ledger::history_key(account, 0), ledger::history_key(account, ledger::kWholeHistory),
                           [&](BytesView key, BytesView before) {
                             if (before.empty()) block = read_be<BlockNumber>(key.last(sizeof(BlockNumber)).data());
                             return false;
                           }));
  return block;
}

// `key` is that of a stored ABI or a BFS file. The result's ABI is empty if the key leads to none.
Result<port::ExportedContract> exported_contract(const ledger::LedgerView& view, BytesView key) {
  const auto [table, row] = split_table_key(key);
  port::ExportedContract contract;
  if (table == precompiled::kFileTable) {
    const Bytes stored = TRY(view.get(key)).value_or(Bytes());
    auto file = TRY(tars::decode<precompiled::File>(stored));
    if (!file.address) return contract;
    contract = {*file.address, std::string(row), std::move(file.abi)};
  } else {
    contract.address = Address::of(as_bytes(row));
  }
  // Anyone can replace a link, so the deployer's ABI takes precedence.
  const auto deployed = TRY(view.get(state::table_key("abi", contract.address)));
  if (deployed) contract.abi = as_text(*deployed);
  contract.first_block = TRY(account_creation_block(view, contract.address));
  return contract;
}

}  // namespace

Result<port::ExportTableWrites::Page> export_page(const ViewPtr& view, const port::ExportTableWrites& query,
                                                  const ExportLimits& limits) {
  const auto prefixes = TRY(user_table_prefixes(*view, query.tables, query.with_ids));
  TRY(check_block_reached(*view, query.after));
  if (TRY(view->header_hash(query.after)) != query.after_hash)
    return fail(Code::wrong_genesis, "block {} has changed, so the chain was restored or replaced", query.after);
  const BlockNumber last = std::clamp(query.last, query.after, view->head().number);
  port::ExportTableWrites::Page page{.last = prefixes.empty() ? last : query.after,
                                     .has_fisco2_tables = reads_fisco2_tables(*view, query.with_ids)};
  UserRowReader reader(view);
  ExportBudget budget(limits);
  while (page.last < last) {
    TRY(pruned_as_not_found(view->keeps_state_of(page.last)));
    ++page.last;
    const auto keys = TRY(pruned_as_not_found(keys_written_by(view, page.last)));
    for (const Bytes& key : keys) {
      if (!has_any_prefix(key, prefixes)) continue;
      if (auto row = TRY(reader.read(key, page.last)))
        budget.add(exported_size(page.rows.emplace_back(std::move(*row))));
    }
    if (budget.is_spent()) break;
  }
  page.last_hash = TRY(view->header_hash(page.last));
  return page;
}

Result<port::ExportTableRows::Page> export_page(const ViewPtr& view, const port::ExportTableRows& query,
                                                const ExportLimits& limits) {
  const auto prefixes = TRY(user_table_prefixes(*view, query.tables, query.with_ids, query.key));
  TRY(check_block_reached(*view, query.block));
  port::ExportTableRows::Page page;
  if (prefixes.empty()) return page;
  TRY(pruned_as_not_found(view->keeps_state_of(query.block)));
  UserRowReader reader(view);
  const auto add_row = [&](BytesView key) -> Result<std::size_t> {
    auto row = TRY(reader.read(key, query.block));
    const std::size_t size = row ? exported_size(*row) : kExportedItemBytes;
    if (row && !row->is_deletion) page.rows.push_back(std::move(*row));
    return size;
  };
  page.next = TRY(scan_key_page(*view, prefixes, query.start, limits, add_row));
  return page;
}

Result<port::ExportContracts::Page> export_page(const ViewPtr& view, const port::ExportContracts& query,
                                                const ExportLimits& limits) {
  const KeyPrefixes prefixes{table_key_prefix("abi"), table_key_prefix(precompiled::kFileTable, "/apps/")};
  port::ExportContracts::Page page;
  const auto add_contract = [&](BytesView key) -> Result<std::size_t> {
    auto contract = TRY(exported_contract(*view, key));
    const std::size_t size = kExportedItemBytes + contract.path.size() + contract.abi.size();
    if (!contract.abi.empty()) page.contracts.push_back(std::move(contract));
    return size;
  };
  page.next = TRY(scan_key_page(*view, prefixes, query.start, limits, add_contract));
  return page;
}

}  // namespace hanse::node
