// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/make.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "node/archive/directory.hpp"
#include "node/snapshot/recent_block.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/files.hpp"
#include "storage/kv/erase_ranges.hpp"
#include "storage/ledger/make_proof.hpp"

namespace hanse::node::archive {
namespace {

namespace fs = std::filesystem;
using ledger::key_of;
using ledger::LedgerView;
using ledger::Tag;

struct CloseFile {
  void operator()(std::FILE* file) const { std::fclose(file); }  // what matters was synced before
};
using File = std::unique_ptr<std::FILE, CloseFile>;

std::unexpected<Error> write_error(const std::string& path) {
  return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
}

// Also evicts the file from the page cache, so that verification reads from the disk.
Result<void> sync_file(const std::string& path) {
  const File file(std::fopen(path.c_str(), "rbe"));
  if (!file || ::fsync(::fileno(file.get())) != 0) return write_error(path);
  ::posix_fadvise(::fileno(file.get()), 0, 0, POSIX_FADV_DONTNEED);
  return {};
}

// Streams the epoch ends. ledger::epoch_ends() would load them all and is limited to the size of a response.
template <class Visit>
Result<void> each_epoch_end_before(const LedgerView& view, BlockNumber number, const Visit& visit) {
  Result<void> good;
  const auto scanned = view.snapshot().scan(
      key_of(Tag::config, 2), key_of(Tag::config, number + 1), [&](BytesView key, BytesView config) {
        auto last = ledger::signed_header(view, ledger::number_in(key) - 1);
        good = last ? visit(proof::EpochEnd{std::move(*last), to_bytes(config)}) : pass(last);
        return good.has_value();
      });
  return scanned ? good : scanned;
}

Result<FileEnd> file_end_at(const LedgerView& view, BlockNumber last) {
  FileEnd end{last, {}};
  for (BlockNumber number = view.genesis_number() - 1; number > last; number = next_on_path(number, last))
    end.path.push_back(TRY(view.header(number)).header);
  return end;
}

Result<Block> read_unsigned_block(const LedgerView& view, BlockNumber number) {
  Block block;
  block.unsigned_header = TRY(view.header(number)).header;
  if (number == 1) block.header_0 = TRY(view.header(0)).header;
  auto certified = TRY(view.certified_block(number));
  block.proposal =
      number == view.genesis_number() ? imported_proposal(*block.unsigned_header, {}) : std::move(certified.proposal);
  block.transactions = std::move(certified.transactions);
  block.receipts = TRY(view.receipts(number));
  return block;
}

// Returns the last block written, which is at most `file.last`.
Result<BlockNumber> write_file(const LedgerView& view, const Origin& origin, const ListedFile& file,
                               const MakeRequest& request) {
  std::optional<encryption::Encryptor> encryptor;
  if (!request.keys_file.empty()) {
    const auto keys = TRY(encryption::load_node_keys(keys_file_in(request.folder)));
    encryptor.emplace(keys.ring.front(), encryption::Layout::chunks);
  }
  const File out(std::fopen(file.path.c_str(), "wbe"));
  if (!out) return write_error(file.path);
  const auto write = [&](BytesView stored) {
    return stored.empty() || std::fwrite(stored.data(), stored.size(), 1, out.get()) == 1;
  };
  RecordEncoder encoder;
  std::uint64_t bytes = 0;
  const auto add = [&](const Record& record) -> Result<void> {
    const auto encoded = TRY(encoder.encode(record));
    Bytes encrypted;
    if (encryptor) encryptor->add(encoded, encrypted);
    if (encryptor && std::holds_alternative<FileEnd>(record)) encryptor->finish(encrypted);
    if (!write(encryptor ? encrypted : encoded)) return write_error(file.path);
    if (std::holds_alternative<Block>(record)) bytes += encoded.size();
    return {};
  };
  TRY(add(FileHead{origin.text, file.first}));
  TRY(each_epoch_end_before(view, file.first, add));
  BlockNumber last = file.first - 1;
  while (last < file.last && bytes < request.file_bytes) {
    TRY(check_running(request.stop));
    auto block = TRY(read_block(view, ++last));
    TRY(add(std::move(block)));
  }
  TRY(add(TRY(file_end_at(view, last))));
  if (std::fflush(out.get()) != 0 || ::fsync(::fileno(out.get())) != 0) return write_error(file.path);
  return last;
}

// Verifies that the file on disk matches the ledger from `first` to `last`, and counts those transactions.
Result<Summary> read_back(const LedgerView& view, const Origin& origin, const ListedFile& file, BlockNumber first,
                          BlockNumber last, const std::stop_token& stop, ProgressStage& stage) {
  TRY(sync_file(file.path));
  std::uint64_t transaction_count = 0;
  const auto compare = [&](const Block& block, const CheckedBlock& checked) -> Result<void> {
    TRY(check_running(stop));
    if (block.number() < first || block.number() > last) return {};
    const auto own = TRY(view.header_hash(block.number()));
    if (own != checked.proven.hash)
      return fail(Code::corrupt, "block {} belongs to a different history than this node's", block.number());
    transaction_count += block.receipts.size();
    stage.advance();
    return {};
  };
  auto summary = TRY(check_file(origin, file, Depth::contents, compare));
  summary.last = last;
  summary.transaction_count = transaction_count;
  return summary;
}

Result<Summary> add_file(const LedgerView& view, const Origin& origin, const MakeRequest& request, BlockNumber first,
                         BlockNumber last_max, ProgressStage& stage) {
  const fs::path folder = request.folder;
  const std::string unfinished = (folder / kUnfinished).string();
  const auto last = write_file(view, origin, {unfinished, first, last_max}, request);
  auto summary =
      last ? read_back(view, origin, {unfinished, first, *last}, first, *last, request.stop, stage) : pass(last);
  std::error_code error, ignored;
  if (summary) fs::rename(unfinished, folder / file_name(first, *last), error);
  if (!summary || error) fs::remove(unfinished, ignored);
  if (error) return fail(Code::io, "cannot rename {}: {}", unfinished, error.message());
  return summary;
}

Result<void> check_file_origin(const Origin& origin, const ListedFile& file) {
  return read_file(file.path, [&](const Record& head) -> Result<bool> {
    TRY(check_origin(origin, std::get<FileHead>(head)));
    return false;
  });
}

// Checks that the archive belongs to this group and that adding blocks [first, below) leaves no gap.
Result<void> check_folder(const Origin& origin, std::span<const ListedFile> files, BlockNumber first,
                          BlockNumber below) {
  for (const ListedFile& file : files) TRY(check_file_origin(origin, file));
  if (files.empty() || (files.back().last >= first - 1 && files.front().first <= below)) return {};
  return fail(Code::bad_request,
              "the archive has blocks {} to {}, so adding {} to {} would leave a gap; use another directory",
              files.front().first, files.back().last, first, below - 1);
}

// Verifies the file that has block `first`, or writes one. The file's name is durable on return.
Result<Summary> secure_file(const LedgerView& view, const Origin& origin, const MakeRequest& request,
                            std::span<const ListedFile> files, BlockNumber first, ProgressStage& stage) {
  const BlockNumber last = request.below - 1;
  const auto next = std::ranges::lower_bound(files, first, {}, &ListedFile::last);
  const auto file = TRY(next == files.end() ? add_file(view, origin, request, first, last, stage)
                        : next->first > first
                            ? add_file(view, origin, request, first, std::min(last, next->first - 1), stage)
                            : read_back(view, origin, *next, first, std::min(last, next->last), request.stop, stage));
  TRY(sync_path(request.folder));
  return file;
}

}  // namespace

Result<Block> read_block(const LedgerView& view, BlockNumber number) {
  if (number <= view.genesis_number()) return read_unsigned_block(view, number);
  auto signed_header = TRY(ledger::signed_header(view, number));
  auto certified = TRY(view.certified_block(number));
  auto receipts = TRY(view.receipts(number));
  const auto next_config = TRY(view.snapshot().get(key_of(Tag::config, number + 1)));
  for (EncodedTransaction& tx : certified.transactions) tx.named_sender.reset();
  return Block{std::move(signed_header), std::move(certified.proposal), std::move(certified.transactions),
               std::move(receipts), next_config.value_or(Bytes())};
}

Result<BlockNumber> archive_next_file(const LedgerView& view, const Origin& origin, const MakeRequest& request) {
  const auto files = TRY(list_files(request.folder));
  if (!files.empty()) TRY(check_file_origin(origin, files.back()));
  ProgressStage stage;
  return TRY(secure_file(view, origin, request, files, first_whole_of(view), stage)).last;
}

// Adds one because snapshots are taken at the block before the latest.
BlockNumber kept_count_min(const GroupConfig& config) { return snapshot::recent_block_count(config) + 1; }

Result<Moved> write_archive(ledger::Ledger& ledger, const Origin& origin, const MakeRequest& request,
                            const BeforeMove& before_move, const OnProgress& on_progress) {
  const auto view = ledger.view();
  const BlockNumber head = view->head().number, kept = kept_count_min(view->config());
  Moved moved{.first_whole = first_whole_of(*view)};
  if (request.below <= moved.first_whole) return moved;
  if (const BlockNumber below_max = std::max<BlockNumber>(head - kept + 1, 1); request.below > below_max)
    return fail(Code::bad_request,
                "the last {} blocks must be kept for restarts and joining nodes (latest: {}); use --keep {} or more, "
                "or --below {} or less",
                kept, head, kept, below_max);
  const auto lock = TRY(lock_directory(request.folder, request.keys_file));
  const auto files = TRY(list_files(request.folder));
  TRY(check_folder(origin, files, moved.first_whole, request.below));
  ProgressStage stage(on_progress, "archiving", ProgressUnit::blocks,
                      static_cast<std::uint64_t>(request.below - moved.first_whole));
  while (moved.first_whole < request.below) {
    const BlockNumber first = moved.first_whole;
    const auto file = TRY(secure_file(*view, origin, request, files, first, stage));
    TRY(write_first_whole(ledger, file.last + 1, before_move));
    moved.first_whole = file.last + 1;
    moved.block_count += file.last + 1 - first;
    ++moved.file_count;
    moved.transaction_count += file.transaction_count;
    moved.bytes += file.bytes;
  }
  return moved;
}

std::vector<kv::KeyRange> archived_ranges(BlockNumber first_whole) {
  if (first_whole <= 1) return {};
  return {{key_of(Tag::body), key_of(Tag::body, first_whole)},
          {key_of(Tag::receipt), key_of(Tag::receipt, first_whole)}};
}

Result<void> erase_archived(const std::string& data_folder, BlockNumber first_whole) {
  if (first_whole <= 1) return {};
  return kv::erase_ranges(data_folder, archived_ranges(first_whole));
}

}  // namespace hanse::node::archive
