// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/repair/patch.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "node/archive/restore.hpp"
#include "node/config/paths.hpp"
#include "node/stores/store_directory.hpp"
#include "storage/kv/damaged_store.hpp"
#include "storage/kv/verify_store.hpp"
#include "storage/ledger/block_rows.hpp"

namespace hanse::node::repair {
namespace {

using ledger::key_of;
using ledger::number_in;
using ledger::Tag;

// The last entry that is written to a patch.
struct PatchedFiles {
  struct File : kv::DamagedFile {
    static void fields(auto& self, auto&& field) {
      field(1, self.name);
      field(2, self.first);
      field(3, self.last);
    }
  };
  static constexpr std::array<std::uint8_t, 1> kKey{0};

  std::vector<File> files;
  std::optional<Bytes> first_whole;  // The ledger's entry. The patch omits the blocks that were archived by then.
  static void fields(auto& self, auto&& field) {
    field(1, self.files);
    field(2, self.first_whole);
  }
};

std::string patch_folder(const StorePlace& place) { return place.folder + ".patch"; }

Tag tag_of(const kv::DamagedFile& file) { return static_cast<Tag>(file.first[0]); }

// Returns the entries with this tag of a block that the ledger cannot read.
Result<kv::WriteBatch> fetch_rows(const StorePlace& place, const ledger::LedgerView& view, Tag tag, BlockNumber number,
                                  BlockFetcher& fetcher) {
  const auto config = TRY(view.config_at(std::max(number, view.genesis_number())));
  const auto own_hash = TRY(view.header_hash(number));
  const auto fetched = TRY(fetcher.fetch(number, config, [&](const archive::Block& block) {
    auto header = number <= view.genesis_number()
                      ? archive::check_unsigned_header(archive::Origin(place.genesis), block)
                      : proof::Members(config).check(block.signed_header);
    if (header && header->hash != own_hash) header = fail(Code::corrupt, "it differs from this node's header");
    return header;
  }));
  kv::WriteBatch all, rows;
  const auto empty = kv::open_memory();
  TRY(archive::add_restored_block(*empty->snapshot(), config.suite, fetched.block, fetched.checked, all));
  all.for_each([&](BytesView key, const std::optional<BytesView>& value) {
    if (key[0] == std::to_underlying(tag)) rows.put(key, *value);
  });
  return rows;
}

Result<void> replace_files(const StorePlace& place, const Log& log) {
  const auto patch = TRY(kv::open_rocksdb(patch_folder(place)));
  const auto entry = TRY(patch->get(PatchedFiles::kKey));
  if (!entry) return {};
  const auto patched = TRY(tars::decode<PatchedFiles>(*entry));
  std::optional<Bytes> first_whole;
  TRY(kv::read_rocksdb(place.folder, place.folder, [&](const kv::Snapshot& ledger) -> Result<void> {
    first_whole = TRY(ledger.get(key_of(Tag::first_whole)));
    return {};
  }));
  if (first_whole < patched.first_whole) return {};
  for (const kv::DamagedFile& file : patched.files) {
    const kv::KeyRange range{key_of(tag_of(file), number_in(file.first)),
                             key_of(tag_of(file), number_in(file.last) + 1)};
    TRY(kv::replace_damaged_file(place.folder, file, range, *patch->snapshot()));
    log.warn("repaired {}/{}", place.folder, file.name);
  }
  return {};
}

}  // namespace

bool can_patch(std::span<const kv::DamagedFile> files, const ledger::LedgerView& view) {
  return !files.empty() && std::ranges::all_of(files, [&](const kv::DamagedFile& file) {
    const Tag tag = tag_of(file);
    return (tag == Tag::payload || tag == Tag::body || tag == Tag::receipt) &&
           std::min(file.first.size(), file.last.size()) >= ledger::kNumberedKeySize && file.last[0] == file.first[0] &&
           number_in(file.last) <= view.head().number;
  });
}

Result<void> write_patch(const StorePlace& place, std::span<const kv::DamagedFile> files,
                         const ledger::LedgerView& view, BlockFetcher& fetcher) {
  TRY(remove_tree(patch_folder(place)));
  const auto patch = TRY(kv::open_rocksdb(patch_folder(place), {8U << 20, 32U << 20}));
  PatchedFiles patched{.files = {}, .first_whole = TRY(view.snapshot().get(key_of(Tag::first_whole)))};
  for (const kv::DamagedFile& file : files) {
    const Tag tag = tag_of(file);
    const BlockNumber first = std::max(number_in(file.first), tag == Tag::payload ? 0 : view.first_whole());
    for (BlockNumber number = first; number <= number_in(file.last); ++number) {
      kv::WriteBatch rows;
      const auto read = ledger::each_block_row(view, tag, number, [&](BytesView key, BytesView value) {
        rows.put(key, value);
        return Result<void>();
      });
      if (!read) rows = TRY(fetch_rows(place, view, tag, number, fetcher));
      TRY(patch->write(rows, false));
    }
    patched.files.push_back({file});
  }
  kv::WriteBatch batch;
  batch.put(PatchedFiles::kKey, tars::encode(patched));
  return patch->write(batch, true);
}

Result<void> apply_patch(const StorePlace& place, const Log& log) {
  if (!path_exists(patch_folder(place))) return {};
  if (store_state(place.folder) == StoreState::present)
    if (const auto replaced = replace_files(place, log); !replaced)
      log.error("cannot repair {}: {}", place.folder, replaced.error().text);
  return remove_tree(patch_folder(place));
}

}  // namespace hanse::node::repair
