// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/ledger/test_ledger.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/snapshot/export.hpp"
#include "fabric/snapshot/import.hpp"
#include "fabric/wire/shim.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

using FileContents = std::map<std::string, std::string>;

// Unlike std::string's constructor, this does not stop at a zero byte.
template <std::size_t Size>
std::string with_zeros(const char (&text)[Size]) {
  return {text, Size - 1};
}

const Scope kSecrets{"basic", "secrets"};

// Commits a definition of "basic" in this block, as the committer does. Its collection lives for `block_to_live`.
ViewPtr define_basic(const ViewPtr& view, std::uint64_t block, std::uint64_t block_to_live) {
  Simulation simulation(view, "tx");
  const StaticCollection secrets{.name = kSecrets.collection, .block_to_live = block_to_live};
  LifecycleRecords(simulation)
      .commit({.sequence = static_cast<std::int64_t>(block),
               .name = "basic",
               .collections = CollectionConfigs{{CollectionConfig{secrets}}}});
  const auto results = decode<ReadWriteSet>(simulation.finish().value().results).value();
  const KeySet changes = decode<KeySet>(results.namespaces.at(0).set).value();
  return commit_changes(view, [&](LedgerWriter& writer) {
    for (const KeyWrite& write : changes.writes) {
      writer.set_public({{kLifecycle}, write.key}, StateRow{{block, 0}, write.value});
      writer.add(history_key({{kLifecycle}, write.key}, {block, 0}), encode(KeyModification{"tx", write.value}));
    }
  });
}

// Returns a ledger of 10 blocks. Its definitions are in blocks 2, 4 and 6, and only the last changes the collection.
ViewPtr sample_ledger() {
  const ViewPtr defined = define_basic(define_basic(define_basic(test_ledger(), 2, 100), 4, 100), 6, 5);
  return commit_changes(defined, [](LedgerWriter& writer) {
    writer.add_block(genesis_block(TestNetwork().plan));
    writer.add(row_key(RowTag::head), encode(LedgerHead{10, digest_of("9"), digest_of("8"), digest_of("commit")}));
    writer.set_public({{"z"}, "key"}, StateRow{{0, 258}, "value"});
    const PrivateValue value{"tx", kSecrets, {"price", false, "very secret"}};
    PrivateRef ref = ref_of(value);
    ref.version = {7, 1};
    writer.put(row_key(RowTag::transient, ref), encode(TransientRow{value.write}));
    writer.set_hashed(ref, StateRow{ref.version, ref.value_hash}, true, false, true);
    for (const std::string& id : {std::string(65, 'a'), std::string(64, 'c'), std::string(64, 'b'), std::string("z")})
      writer.add(row_key(RowTag::tx_location, id), encode(TxLocation{{7, 1}}));
  });
}

FileContents files_of(const LedgerView& view) {
  const TemporaryFolder folder("snapshot");
  EXPECT_TRUE(export_snapshot(view, folder.path(), {}).has_value());
  FileContents files;
  for (const auto& entry : std::filesystem::directory_iterator(folder.path()))
    files[entry.path().filename()] = read_small_file(entry.path()).value();
  return files;
}

Result<ViewPtr> import_files(const FileContents& files) {
  const TemporaryFolder folder("snapshot");
  for (const auto& [name, bytes] : files) std::ofstream(folder.path() / name, std::ios::binary) << bytes;
  const SnapshotMetadata metadata = TRY(read_snapshot_metadata(folder.path()));
  const std::shared_ptr<kv::KvStore> store = kv::open_memory();
  TRY(import_snapshot(folder.path(), metadata, store, {}));
  return LedgerView::of(store);
}

// Replaces a binary file, and makes the hashes match again.
FileContents with_file(FileContents files, const std::string& name, const std::string& bytes) {
  SnapshotMetadata metadata = parse_metadata({files[kSignableMetadataFile], files[kAdditionalMetadataFile]}).value();
  files[name] = bytes;
  metadata.file_hashes[name] = digest_of(bytes);
  const MetadataTexts texts = metadata_texts(metadata);
  files[kSignableMetadataFile] = texts.signable;
  files[kAdditionalMetadataFile] = texts.additional;
  return files;
}

TEST(Snapshot, SortsIdsByLengthAndNamespacesByName) {
  const FileContents files = files_of(*sample_ledger());
  EXPECT_EQ(files.size(), 10);
  EXPECT_EQ(files.at("txids.data"),
            "\1\1z\x40" + std::string(64, 'b') + "\x40" + std::string(64, 'c') + "\x41" + std::string(65, 'a'));
  EXPECT_EQ(files.at("txids.metadata"), "\1\4");
  EXPECT_EQ(files.at("public_state.metadata"), with_zeros("\1\4\0\1\12_lifecycle\5\5basic\xcc\1\1z\1"));
  EXPECT_TRUE(files.at("public_state.data").ends_with(with_zeros("\22\12\3key\22\5value\42\4\0\2\1\2")));
  EXPECT_EQ(files.at("private_state_hashes.metadata"), "\1\1\17basic$$hsecrets\1");
  EXPECT_EQ(files.at("confighistory.metadata"), "\1\3");
}

TEST(Snapshot, ContainsNoPrivateKeyOrValue) {
  for (const auto& [name, bytes] : files_of(*sample_ledger()))
    EXPECT_FALSE(bytes.contains("very secret") || bytes.contains("price")) << name;
}

TEST(Snapshot, AnImportedLedgerExportsTheSameFiles) {
  const FileContents files = files_of(*sample_ledger());
  const ViewPtr imported = import_files(files).value();
  EXPECT_EQ(imported->first_block, 10);
  EXPECT_EQ(files_of(*imported), files);
}

TEST(Snapshot, AnImportedLedgerKnowsEarlierCollectionDefinitions) {
  const ViewPtr imported = import_files(files_of(*sample_ledger())).value();
  const ConfigPtr config = TestNetwork().config();
  RowReader reader(*imported);
  EXPECT_FALSE(collection_at(kSecrets, 2, *config, reader));
  EXPECT_EQ(collection_at(kSecrets, 6, *config, reader).value().config.block_to_live, 100);
  EXPECT_EQ(collection_at(kSecrets, 7, *config, reader).value().config.block_to_live, 5);
}

TEST(Snapshot, ImportedPrivateDataCanBeFetchedAndExpiresOnTime) {
  const ViewPtr original = sample_ledger();
  const ViewPtr imported = import_files(files_of(*original)).value();
  std::vector<PrivateRef> missing;
  RowReader reader(*imported);
  reader.scan(row_key(RowTag::missing), [&](std::string_view, std::string_view value) {
    missing.push_back(reader.decoded<PrivateRef>(value));
    return true;
  });
  ASSERT_EQ(missing.size(), 1);
  const KeyWrite write = RowReader(*original).private_write(missing[0]).value();
  ViewPtr view = commit_changes(imported, [&](LedgerWriter& writer) { writer.add_missing(missing[0], write); });
  view = commit_changes(view, [](LedgerWriter& writer) { writer.expire(12); });
  EXPECT_EQ(Simulation(view, "tx").value({kSecrets, "price"}).value(), "very secret");
  view = commit_changes(view, [](LedgerWriter& writer) { writer.expire(13); });
  EXPECT_FALSE(RowReader(*view).state({kSecrets, digest_of("price")}));
}

TEST(Snapshot, APeerServesAValueWhoseMetadataChangedLater) {
  const PrivateRef ref{"", {9, 0}, kSecrets, digest_of("price"), digest_of("very secret")};
  const ViewPtr view = commit_changes(sample_ledger(), [&](LedgerWriter& writer) {
    writer.set_hashed(ref, StateRow{ref.version, ref.value_hash, {{kKeyPolicy, "policy"}}}, false, false, true);
  });
  EXPECT_EQ(RowReader(*view).private_write(ref).value_or(KeyWrite()).value, "very secret");
  EXPECT_FALSE(RowReader(*view).private_write({"", {9, 0}, kSecrets, ref.key_hash, digest_of("another value")}));
}

TEST(Snapshot, NamesWhatIsWrongWithADamagedSnapshot) {
  const FileContents good = files_of(*sample_ledger());
  const auto changed = [&](const std::string& name, const std::string& bytes) {
    FileContents files = good;
    files[name] = bytes;
    return files;
  };
  FileContents incomplete = good;
  incomplete.erase("txids.data");
  const std::string ids = good.at("txids.data");
  const std::vector<std::pair<FileContents, std::string>> cases = {
      {{}, "_snapshot_signable_metadata.json"},
      {incomplete, "txids.data: No such file"},
      {changed("txids.data", ids + "x"), "txids.data does not match its hash"},
      {changed(kSignableMetadataFile, good.at(kSignableMetadataFile) + "\r\n"), "in binary mode"},
      {changed(kAdditionalMetadataFile, "{}"), "metadata is malformed"},
      {with_file(good, "txids.data", ids + "\1x"), "txids.data has more records"},
      {with_file(good, "txids.data", ids.substr(0, 100)), "txids.data is truncated"},
      {with_file(good, "txids.data", "\2" + ids.substr(1)), "txids.data has an unknown format"},
      {with_file(good, "txids.data", "\1\xff\xff\xff\xff\x7f"), "more than 128 MiB"},
      {with_file(good, "other.data", ""), "unknown file, other.data"},
      {with_file(with_file(good, "public_state.metadata", with_zeros("\1\0")), "public_state.data", "\1"),
       "no channel config"},
      {with_file(good, "private_state_hashes.metadata", "\1\1\5basic\1"), "unexpected namespace 'basic'"},
      {with_file(good, "confighistory.data", "\1\1k\1v"), "collection history is malformed"},
  };
  for (const auto& [files, expected] : cases) {
    const auto imported = import_files(files);
    ASSERT_FALSE(imported.has_value()) << expected;
    EXPECT_TRUE(imported.error().text.contains(expected)) << imported.error().text;
  }
}

TEST(Snapshot, StopsWhenAskedTo) {
  const TemporaryFolder folder("snapshot");
  std::stop_source stop;
  stop.request_stop();
  EXPECT_FALSE(export_snapshot(*sample_ledger(), folder.path(), stop.get_token()).has_value());
  EXPECT_FALSE(read_snapshot_metadata(folder.path()).has_value());
}

}  // namespace
}  // namespace hanse::fabric
