// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/block_archive.hpp"

#include <fcntl.h>

#include <filesystem>
#include <random>

#include "base/config_file.hpp"
#include "fabric/snapshot/record_files.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/encryption/file_stream.hpp"
#include "os/file_descriptor.hpp"
#include "os/files.hpp"
#include "storage/kv/discard_mark.hpp"
#include "storage/kv/erase_ranges.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

Result<ViewPtr> open_ledger(const std::string& database) {
  auto store = TRY(kv::open_rocksdb(database));
  return LedgerView::of(std::move(store));
}

// The ledger cannot confirm the rest of a block's metadata. Only the checksum in the file covers that.
bool is_block_of(RowReader& ledger, std::uint64_t number, const std::string& bytes) {
  const auto block = decode<Block>(bytes);
  const auto outcome = ledger.outcome(number);
  if (!block || !block->data || !outcome || block->metadata.slots.size() <= kFilterSlot) return false;
  std::string codes;
  for (const TxOutcome& tx : outcome->transactions) codes.push_back(static_cast<char>(tx.code));
  return block->header.number == number && ledger.bytes(row_key(RowTag::block_number, hash_of(block->header))) &&
         hash_of(*block->data) == block->header.data_hash && block->metadata.slots[kFilterSlot] == codes;
}

Result<void> read_blocks(const ArchivedLedger& ledger, const std::string& path, std::unique_ptr<std::istream> input,
                         BlockSpan span, const BlockVisitor& visit) {
  RecordReader file(path, std::move(input));
  for (std::uint64_t number = span.first; number <= span.last; ++number) {
    const std::string bytes = file.read_string(), checksum = file.read_string();
    if (file.has_failed()) break;
    if (digest_of(bytes) != checksum || !TRY(ledger.is_own_block(number, bytes)))
      return fail(Code::corrupt, "block {} in {} is damaged or belongs to another ledger", number, path);
    if (visit) TRY(visit(number, bytes));
  }
  return file.finish();
}

Result<void> verify_block_file(const ArchivedLedger& ledger, const std::string& path, BlockSpan span,
                               const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "verifying", ProgressUnit::blocks, span.count());
  return read_block_file(ledger, path, span, [&](std::uint64_t, const std::string&) -> Result<void> {
    stage.advance();
    return {};
  });
}

// An existing file is never replaced: it may be another ledger's only copy.
Result<void> add_block_file(const ArchivedLedger& ledger, const std::string& archive, BlockSpan span,
                            const OnProgress& on_progress) {
  const std::string path = archive + "/" + span.file_name();
  std::error_code error;
  if (fs::exists(path, error)) return verify_block_file(ledger, path, span, on_progress);
  fs::create_directories(archive, error);
  if (error) return fail(Code::io, "cannot create {}: {}", archive, error.message());
  // Several peers may write to one archive at the same time.
  const std::string unfinished = fmt::format("{}.{:08x}.tmp", path, std::random_device()());
  auto written = write_block_file(ledger, unfinished, span, UINT64_MAX, on_progress);
  if (written) fs::rename(unfinished, path, error);
  if (error) written = fail(Code::io, "cannot create {}: {}", path, error.message());
  fs::remove(unfinished, error);
  return written ? Result<void>() : pass(written);
}

Result<void> set_first_block(const LedgerView& view, std::uint64_t number) {
  kv::WriteBatch batch;
  TRY(put_first_block(view, number, batch));
  return view.store->write(batch, true);
}

// Returns the longest file that ends with the block `last` and has only blocks that the ledger once had.
std::optional<BlockSpan> find_block_file(RowReader& ledger, const std::string& archive, std::uint64_t last) {
  for (const BlockSpan& span : list_block_files(archive).value_or(std::vector<BlockSpan>()))
    if (span.last == last && ledger.outcome(span.first)) return span;
  return std::nullopt;
}

}  // namespace

ArchivedLedger archived_ledger(const ViewPtr& view) {
  const auto read_block = [view](std::uint64_t number) -> Result<std::string> {
    RowReader ledger(*view);
    std::string bytes = ledger.block(number).value_or("");
    TRY(ledger.status());
    return bytes;
  };
  const auto is_own_block = [view](std::uint64_t number, const std::string& bytes) -> Result<bool> {
    RowReader ledger(*view);
    const bool is_own = is_block_of(ledger, number, bytes);
    TRY(ledger.status());
    return is_own;
  };
  return {read_block, is_own_block};
}

Result<std::vector<BlockSpan>> list_block_files(const std::string& archive) {
  std::vector<BlockSpan> spans;
  std::error_code error;
  for (fs::directory_iterator at(archive, error), end; !error && at != end; at.increment(error)) {
    const std::string stem = at->path().stem();
    const std::size_t dash = stem.find('-');
    const BlockSpan span{number_in(stem.substr(0, dash), 0, INT64_MAX).value_or(0),
                         number_in(stem.substr(dash + 1), 0, INT64_MAX).value_or(0)};
    if (span.first <= span.last && at->path().filename() == span.file_name()) spans.push_back(span);
  }
  if (error) return fail(Code::io, "cannot read {}: {}", archive, error.message());
  std::ranges::sort(spans, {}, &BlockSpan::first);
  return spans;
}

Result<void> read_block_file(const ArchivedLedger& ledger, const std::string& path, BlockSpan span,
                             const BlockVisitor& visit) {
  if (TRY(encryption::header_of_file(path))) {
    const auto file = TRY(encryption::DecryptedFile::open(path));
    const auto read = read_blocks(ledger, path, std::make_unique<std::istream>(file->stream().rdbuf()), span, visit);
    return file->error() ? std::unexpected(*file->error()) : read;
  }
  auto input = std::make_unique<std::ifstream>(path, std::ios::binary);
  if (!*input) return fail(Code::io, "cannot read {}: {}", path, std::generic_category().message(errno));
  return read_blocks(ledger, path, std::move(input), span, visit);
}

Result<BlockSpan> write_block_file(const ArchivedLedger& ledger, const std::string& path, BlockSpan span,
                                   std::uint64_t bytes_max, const OnProgress& on_progress) {
  ProgressStage stage(on_progress, "archiving", ProgressUnit::blocks, span.count());
  std::optional<encryption::NodeKeys> keys;
  if (const auto keys_file = encryption::keys_file_of(path)) keys = TRY(encryption::load_node_keys(*keys_file));
  RecordWriter file(path, keys ? &keys->ring.front() : nullptr);
  std::uint64_t size = 0;
  for (std::uint64_t number = span.first; number <= span.last; ++number) {
    const std::string bytes = TRY(ledger.read_block(number));
    file.write_string(bytes);
    file.write_string(digest_of(bytes));
    stage.advance();
    size += bytes.size();
    if (size >= bytes_max) span.last = number;
  }
  TRY(file.finish());
  // Evicts the file from the page cache, so that verification reads from the disk.
  if (const auto synced = FileDescriptor::open(path, O_RDONLY))
    ::posix_fadvise(synced.get(), 0, 0, POSIX_FADV_DONTNEED);
  TRY(verify_block_file(ledger, path, span, on_progress));
  return span;
}

Result<void> put_first_block(const LedgerView& view, std::uint64_t number, kv::WriteBatch& batch) {
  StoredConfig config = TRY(read_stored_config(view));
  const SnapshotOrigin origin{number, std::move(config.channel_id), std::move(config.envelope)};
  if (number == 0) batch.erase(as_bytes(row_key(RowTag::origin)));
  else batch.put(as_bytes(row_key(RowTag::origin)), as_bytes(encode(origin)));
  return {};
}

Result<MovedBlocks> archive_blocks(const std::string& database, std::uint64_t before, const std::string& archive,
                                   const OnProgress& on_progress) {
  ViewPtr view = TRY(open_ledger(database));
  if (before >= view->head.height) return fail(Code::bad_request, "the peer does not have block {}", before);
  const std::uint64_t first = std::max(before, view->first_block);
  const MovedBlocks moved{first - view->first_block, first};
  if (moved.count > 0) {
    TRY(add_block_file(archived_ledger(view), archive, {view->first_block, first - 1}, on_progress));
    TRY(sync_path(archive));
    TRY(sync_path(archive + "/.."));
    TRY(set_first_block(*view, first));
  }
  view.reset();
  report_progress(on_progress, {"freeing disk space"});
  const kv::KeyRange range{to_bytes(as_bytes(row_key(RowTag::block, 1))),
                           to_bytes(as_bytes(row_key(RowTag::block, first)))};
  if (first > 1) TRY(kv::erase_ranges(database, {&range, 1}));
  return moved;
}

Result<MovedBlocks> restore_blocks(const std::string& database, const std::string& archive,
                                   const OnProgress& on_progress) {
  const ViewPtr view = TRY(open_ledger(database));
  ProgressStage stage;
  const auto write_block = [&](std::uint64_t number, const std::string& bytes) {
    kv::WriteBatch batch;
    kv::put_packed(batch, as_bytes(row_key(RowTag::block, number)), as_bytes(bytes));
    stage.advance();
    return view->store->write(batch, false);
  };
  kv::WriteBatch mark;
  mark.erase(kv::discard_mark_key(static_cast<std::uint8_t>(RowTag::block)));
  TRY(view->store->write(mark, false));
  RowReader ledger(*view);
  std::uint64_t first = view->first_block;
  // A ledger that joined by snapshot has no results for the blocks that it never had.
  while (first > 0 && ledger.outcome(first - 1)) {
    const auto span = find_block_file(ledger, archive, first - 1);
    if (!span)
      return fail(Code::not_found, "{} has no file that ends with block {}; the peer's oldest block is {}", archive,
                  first - 1, first);
    stage = ProgressStage(on_progress, "restoring " + span->file_name(), ProgressUnit::blocks, span->count());
    TRY(read_block_file(archived_ledger(view), archive + "/" + span->file_name(), *span, write_block));
    first = span->first;
    TRY(set_first_block(*view, first));
  }
  TRY(ledger.status());
  return MovedBlocks{view->first_block - first, first};
}

}  // namespace hanse::fabric
