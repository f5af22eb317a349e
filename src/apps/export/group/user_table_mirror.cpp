// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/user_table_mirror.hpp"

#include <ranges>

#include "apps/export/group/export_client.hpp"
#include "apps/export/group/user_table_rows.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter {
namespace {

constexpr std::uint32_t kMirrorCursorVersion = 1;

// The State holds it in hex.
struct MirrorCursor {
  std::uint32_t version = kMirrorCursorVersion;
  std::vector<std::string> tables;  // sorted; empty selects all
  BlockNumber block = 0;
  std::optional<Hash> block_hash;             // unset before the first step
  std::optional<Bytes> scan_start = Bytes();  // unset once the snapshot is complete
  bool has_fisco2_tables = false;             // The snapshot includes them, which release 0.4.0 does not.
  bool operator==(const MirrorCursor&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.tables), field(3, self.block), field(4, self.block_hash);
    field(5, self.scan_start);
    field(6, self.has_fisco2_tables);
  }
};

std::string mirror_state_key(std::uint64_t generation) { return fmt::format("user_tables/{}", generation); }

std::string new_generation_advice(std::uint64_t generation) {
  return fmt::format("set [tables] user_tables_generation = {} to take a new snapshot into the table {}",
                     generation + 1, make_user_table(generation + 1)->name);
}

bool is_user_table_name(std::string_view name) {
  constexpr std::string_view kAllowed = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_/$@";
  constexpr std::size_t kSizeMax = 48;  // The node applies the stricter rules of its group.
  return name.size() <= kSizeMax && name.find_first_not_of(kAllowed) == std::string_view::npos &&
         !fmt::format("/{}/", name).contains("//");
}

Result<MirrorCursor> load_mirror_cursor(const UserTableOptions& options, const State& state) {
  const std::vector<std::string> tables(options.names.begin(), options.names.end());
  const auto stored = state.find(mirror_state_key(options.generation));
  if (stored == state.end()) return MirrorCursor{.tables = tables};
  const auto bytes = from_hex(stored->second);
  auto cursor = bytes ? tars::decode<MirrorCursor>(*bytes) : pass(bytes);
  if (!cursor || cursor->version != kMirrorCursorVersion)
    return fail(Code::newer_data, "the user table cursor is damaged or from a newer version; upgrade, or {}",
                new_generation_advice(options.generation));
  if (cursor->tables == tables) return cursor;
  const bool is_wider = tables.empty() || (!cursor->tables.empty() && std::ranges::includes(tables, cursor->tables));
  if (!is_wider)
    return fail(Code::bad_config,
                "[tables] user_tables omits a mirrored table, whose rows would become stale; restore the list, or {}",
                new_generation_advice(options.generation));
  cursor->tables = tables;
  cursor->scan_start = Bytes();
  return cursor;
}

// Moves the cursor by one page of writes and one page of the snapshot, and returns their rows.
Result<std::vector<port::ExportedRow>> fetch_mirror_rows(ExportClient& client, MirrorCursor& cursor, BlockNumber last) {
  if (!cursor.block_hash) {
    cursor.block_hash = TRY(client.fetch(port::ExportInfo{})).head_hash;
    cursor.block = client.head();
  }
  auto writes = TRY(client.fetch(port::ExportTableWrites{cursor.tables, cursor.block, *cursor.block_hash, last, true}));
  if (cursor.has_fisco2_tables && !writes.has_fisco2_tables)
    return fail(Code::not_supported, "this node cannot export the tables of FISCO BCOS 2.x; upgrade it");
  if (writes.has_fisco2_tables && !std::exchange(cursor.has_fisco2_tables, true)) cursor.scan_start = Bytes();
  cursor.block = writes.last;
  cursor.block_hash = writes.last_hash;
  if (cursor.scan_start) {
    auto page = TRY(client.fetch(port::ExportTableRows{cursor.tables, cursor.block, *cursor.scan_start, true}));
    std::ranges::move(page.rows, std::back_inserter(writes.rows));
    if (page.next.empty()) cursor.scan_start.reset();
    else cursor.scan_start = std::move(page.next);
  }
  return std::move(writes.rows);
}

}  // namespace

Result<UserTableOptions> read_user_table_options(ConfigFile& file) {
  UserTableOptions options;
  options.generation = TRY(file.number_or("tables", "user_tables_generation", 1, 1, 1'000'000));
  // The other keys of [tables] are flags, so true and false must not be mistaken for names.
  auto items = TRY(read_list(file, "tables", "user_tables", ListItems::values));  // An empty name is an error.
  if (items.size() == 1) items = TRY(read_list(file, "tables", "user_tables"));
  const std::string list = items.size() == 1 ? items.front() : file.text_or("tables", "user_tables", "none");
  const auto flag = file.flag_or("tables", "user_tables", false);
  options.is_enabled = flag.value_or(list != "none");
  if (flag || list == "none" || list == "all") return options;
  const auto invalid = [&](std::string_view text) {
    return std::unexpected(file.error_at("tables", "user_tables", text));
  };
  constexpr std::string_view kDirectory = "/tables/";
  for (std::string_view name : items) {
    if (name.starts_with(kDirectory)) name.remove_prefix(kDirectory.size());
    if (!is_user_table_name(name))
      return invalid(fmt::format("\"{:.100}\" is not a valid table name", printable(name)));
    options.names.emplace(name);
  }
  if (options.names.empty() || options.names.size() > port::kExportTableCountMax)
    return invalid(fmt::format("expected all, none, or up to {} names", port::kExportTableCountMax));
  return options;
}

struct UserTableMirror::Impl {
  std::unique_ptr<ExportClient> client;
  std::uint64_t generation = 1;
  TablePtr table;
  MirrorCursor cursor;
};

UserTableMirror::UserTableMirror(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
UserTableMirror::~UserTableMirror() = default;

Result<std::unique_ptr<UserTableMirror>> UserTableMirror::open(const UserTableOptions& options,
                                                               const GroupSourceOptions& source, const State& state) {
  if (!options.is_enabled || !source.archive.empty()) return nullptr;
  return open(options, TRY(open_export_client(source)), state);
}

Result<std::unique_ptr<UserTableMirror>> UserTableMirror::open(const UserTableOptions& options,
                                                               std::unique_ptr<ExportClient> client,
                                                               const State& state) {
  auto cursor = TRY(load_mirror_cursor(options, state));
  auto impl = std::make_unique<Impl>(
      Impl{std::move(client), options.generation, make_user_table(options.generation), std::move(cursor)});
  return std::unique_ptr<UserTableMirror>(new UserTableMirror(std::move(impl)));
}

const TablePtr& UserTableMirror::table() const { return impl_->table; }
BlockNumber UserTableMirror::block() const { return impl_->cursor.block; }

Result<bool> UserTableMirror::advance(Batch& batch, BlockNumber last) {
  MirrorCursor cursor = impl_->cursor;
  const auto rows = fetch_mirror_rows(*impl_->client, cursor, last);
  if (!rows && rows.error().code == Code::not_found)
    return fail(rows.error(),
                "cannot continue mirroring user tables: {}; use a node with a larger [storage] history_blocks, or {}",
                rows.error().text, new_generation_advice(impl_->generation));
  if (!rows) return pass(rows);
  if (!rows->empty()) {
    Rows& added = batch.rows_of(impl_->table);
    for (const port::ExportedRow& row : *rows) add_user_table_row(row, added);
  }
  if (cursor != impl_->cursor) batch.state_changes[mirror_state_key(impl_->generation)] = to_hex(tars::encode(cursor));
  impl_->cursor = cursor;
  return !cursor.scan_start && cursor.block >= std::min(last, impl_->client->head());
}

}  // namespace hanse::exporter
