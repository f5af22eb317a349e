// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger of a stopped Fabric peer. Its state, history and indexes are not read, so its state database may be
// CouchDB.
#include <algorithm>
#include <filesystem>

#include "fabric/migration/block_files.hpp"
#include "fabric/migration/private_entries.hpp"
#include "fabric/migration/store_lock.hpp"
#include "storage/kv/rocksdb/leveldb_reader.hpp"

namespace hanse::fabric {
namespace {

class FileSource final : public LedgerSource {
 public:
  explicit FileSource(std::string channel_id) : channel_id_(std::move(channel_id)) {}

  Result<void> open(const std::string& directory, SourceContent content) {
    const std::string ledgers = directory + "/ledgersData", private_store = ledgers + "/pvtdataStore";
    if (std::error_code absent; !std::filesystem::is_directory(ledgers, absent))
      return fail(Code::not_found, "{} has no ledgersData; specify the peer's fileSystemPath", directory);
    if (lock_.emplace(private_store).is_in_use())
      return fail(Code::in_use, "the Fabric peer in {} is running; stop it, or read from it with --peer", directory);
    if (lock_->is_unreadable())
      return fail(Code::io, "cannot read {}/LOCK; run this command as the Fabric peer's user", private_store);
    blocks_ = TRY(BlockFiles::open(ledgers + "/chains/chains/" + channel_id_));
    if (content == SourceContent::blocks_and_private_data) private_data_ = TRY(kv::LevelDbReader::open(private_store));
    return {};
  }

  std::uint64_t first_block() const override { return blocks_.first_block(); }
  std::uint64_t height() const override { return blocks_.height(); }

  Result<SourceBlock> read(std::uint64_t number) override {
    SourceBlock out{TRY(blocks_.read(number))};
    if (!private_data_) return out;
    const std::string prefix = private_entries_prefix(channel_id_, number);
    TRY(private_data_->scan(prefix, [&](std::string_view key, std::string_view value) {
      return add_private_entry(number, key.substr(prefix.size()), value, out.private_writes);
    }));
    return out;
  }

 private:
  const std::string channel_id_;
  std::optional<LevelDbLock> lock_;
  BlockFiles blocks_;
  std::optional<kv::LevelDbReader> private_data_;
};

}  // namespace

Result<LedgerSourcePtr> open_file_source(const std::string& directory, const std::string& channel_id,
                                         SourceContent content) {
  auto source = std::make_unique<FileSource>(channel_id);
  TRY(source->open(directory, content));
  return source;
}

std::vector<std::string> installed_packages(const std::string& directory) {
  std::vector<std::string> paths;
  std::error_code absent;
  for (std::filesystem::directory_iterator at(directory + "/lifecycle/chaincodes", absent), end; !absent && at != end;
       at.increment(absent))
    if (at->path().string().ends_with(".tar.gz")) paths.push_back(at->path());
  std::ranges::sort(paths);
  return paths;
}

}  // namespace hanse::fabric
