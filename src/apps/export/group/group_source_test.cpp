// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "apps/export/group/known_contracts.hpp"
#include "apps/export/group/sources.hpp"
#include "apps/export/group/test_group.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "node/archive/make.hpp"

namespace hanse::exporter {
namespace {

template <class T>
std::optional<Code> source_error(const Result<T>& result) {
  return result ? std::nullopt : std::optional(result.error().code);
}

// Returns everything that a mapper can see of each block.
std::vector<Bytes> dump_blocks(Source& source, BlockNumber first, BlockNumber last) {
  std::vector<Bytes> dumps;
  BlockPage page = source.read({first, last}).value();
  for (SourceBlock& block : page.blocks) {
    auto& content = std::get<GroupBlock>(block.content);
    for (Transaction& tx : content.transactions) tx.identity = {};
    Bytes& dump = dumps.emplace_back(tars::encode(content.header));
    tars::encode_to(dump, content.transactions);
    tars::encode_to(dump, content.receipts);
    append(dump, block.hash);
    append(dump, block.parent_hash);
  }
  EXPECT_EQ(std::ssize(dumps), last - first + 1);
  return dumps;
}

TEST(NodeSource, ReturnsTheLedgersBlocksWithWeb3Hashes) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    TestGroup group(suite);
    group.deploy();
    group.deploy();
    const auto source = make_node_source(group.client());
    EXPECT_EQ(source->info().value().suite, suite);
    const BlockPage page = source->read({0, 9}).value();
    ASSERT_EQ(page.blocks.size(), 3U);
    for (std::size_t i = 1; i < 3; ++i) {
      const SourceBlock& block = page.blocks[i];
      const auto& content = std::get<GroupBlock>(block.content);
      EXPECT_EQ(block.hash, group.ledger->view()->web3_hash(block.number).value());
      EXPECT_EQ(block.parent_hash, page.blocks[i - 1].hash);
      EXPECT_EQ(content.transactions.at(0).hash, group.sent[i - 1].hash);
      EXPECT_EQ(content.transactions.at(0).sender, group.sent[i - 1].sender);
      EXPECT_EQ(content.receipts.at(0).logs.size(), 1U);
    }
    EXPECT_TRUE(source->read({3, 9}).value().blocks.empty());
    EXPECT_EQ(source_error(source->read({-1, 9})), Code::bad_request);
  }
}

TEST(NodeSource, JoinsTheChunksOfALargeBlock) {
  TestGroup group;
  group.deploy(fmt::format("[{:5000}]", 0));
  const auto source = make_node_source(group.client());
  const auto whole = dump_blocks(*source, 1, 1);
  group.limits.page_bytes = 1;
  group.limits.chunk_bytes = 100;
  EXPECT_EQ(dump_blocks(*source, 1, 1), whole);
  EXPECT_GT(group.request_count, 50U);
  EXPECT_EQ(source->read({0, 1}).value().blocks.size(), 1U);
}

TEST(NodeSource, NeverMixesTheChunksOfDifferentPages) {
  TestGroup group;
  group.limits.chunk_bytes = 100;
  port::ExportRequest request{port::ExportBlocks{0, 9}};
  const auto fetch = [&] { return node::export_chunk(group.ledger->view(), request, group.cache, group.limits); };
  request.digest = tars::decode<port::ExportChunk>(fetch().value()).value().digest;
  request.offset = 100;
  ASSERT_NE(group.cache.take(request.digest.value()), nullptr);
  EXPECT_TRUE(fetch());  // built again
  group.deploy();
  EXPECT_TRUE(fetch());  // cached
  group.cache.take(*request.digest);
  EXPECT_EQ(source_error(fetch()), Code::timeout);
}

// Blocks 1 to 8 are in two files. Blocks 2 and 6 end epochs.
struct ArchiveSourceTest : testing::Test {
  void SetUp() override {
    group.genesis.config.block_limit_span = 10;
    group.ledger = ledger::Ledger::open(kv::open_memory(), group.genesis).value();
    for (const char* limit : {"500", "600"}) {
      group.deploy();
      group.call(built_in(0x1000), "setValueByKey(string,string)", {"tx_count_limit", limit});
      group.deploy();
      group.deploy();
    }
    ASSERT_EQ(group.ledger->view()->config().epoch, 2U);
    while (group.head() < 9 + node::archive::kept_count_min(group.genesis.config)) group.deploy();
    const node::archive::Origin origin(group.genesis);
    for (const BlockNumber below : {5, 9})
      node::archive::write_archive(*group.ledger, origin, {options.archive, below}).value();
  }

  TestGroup group;
  TemporaryFolder folder{"export-archive"};
  GroupSourceOptions options{.archive = folder.path()};
};

TEST_F(ArchiveSourceTest, ReturnsTheSameBlocksAsTheNodeInAnyOrder) {
  const auto from_node = make_node_source(group.client());
  const auto from_files = open_group_source(options).value();
  EXPECT_EQ(from_files->info().value().genesis, from_node->info().value().genesis);
  EXPECT_EQ(from_files->info().value().head, 8);
  for (const auto& [first, last] : {std::pair(0, 8), {1, 1}, {3, 5}, {7, 8}, {6, 7}, {0, 0}})
    EXPECT_EQ(dump_blocks(*from_files, first, last), dump_blocks(*from_node, first, last)) << first;
  EXPECT_TRUE(from_files->read({9, 9}).value().blocks.empty());
}

TEST_F(ArchiveSourceTest, RejectsForgedMissingAndForeignBlocks) {
  const std::string path = folder.path() / node::archive::file_name(1, 4);
  node::archive::RecordEncoder encoder;
  Bytes forged;
  node::archive::read_file(path, [&](node::archive::Record& record) {
    if (auto* block = std::get_if<node::archive::Block>(&record)) block->receipts.at(0).logs.clear();
    append(forged, encoder.encode(record).value());
    return true;
  }).value();
  std::filesystem::remove(path);
  EXPECT_EQ(source_error(open_group_source(options).value()->read({0, 8})), Code::not_found);
  std::ofstream(path) << as_text(forged);
  EXPECT_EQ(source_error(open_group_source(options).value()->read({0, 8})), Code::corrupt);

  options.genesis = folder.path() / "genesis";
  std::ofstream(options.genesis) << TestGroup().genesis.to_text();
  EXPECT_EQ(source_error(open_group_source(options)), Code::wrong_genesis);
  std::filesystem::rename(path, folder.path() / node::archive::file_name(1, 3));
  EXPECT_EQ(source_error(open_group_source(options)), Code::corrupt);
}

TEST(KnownContracts, AreNamedAfterTheirLinksAndGroupedByAbi) {
  TestGroup group;
  group.limits.scanned_keys = 1;
  const auto link = [&](const char* path, const Address& target) {
    group.call(built_in(0x100e), "link(string,string,string)", {path, to_hex(target), "of the link"});
  };
  group.deploy();
  group.deploy("[1]");
  group.deploy("[1]");
  link("/apps/Token/1.0", group.deploy("[2]"));
  link("/apps/token/1_0", group.deploy());
  const auto contracts = known_contracts(*group.client()).value();
  ASSERT_EQ(contracts.size(), 3U);
  EXPECT_EQ(contracts[0].addresses.size(), 2U);
  EXPECT_EQ(contracts[1].name, "token_1_0");
  EXPECT_EQ(contracts[2].name, "token_1_0_2");
  std::map<std::string, BlockNumber> blocks;
  for (const KnownContract& contract : contracts) blocks[contract.abi] = contract.from_block.value_or(-1);
  EXPECT_EQ(blocks, (decltype(blocks){{"[1]", 2}, {"[2]", 4}, {"of the link", 6}}));
}

TEST(ExportResponse, TellsTemporaryErrorsFromPermanentOnes) {
  const std::pair<int, Code> cases[] = {{-32601, Code::not_supported}, {-32000, Code::unreachable},
                                        {400, Code::timeout},          {404, Code::unreachable},
                                        {500, Code::not_found},        {506, Code::unreachable}};
  for (const auto& [rpc_code, code] : cases) {
    const std::string body = fmt::format(R"({{"error":{{"code":{},"message":"x"}}}})", rpc_code);
    EXPECT_EQ(source_error(parse_export_response(body)), code) << rpc_code;
  }
  const auto endpoint = net::Endpoint::open("http://127.0.0.1:1").value();
  EXPECT_EQ(classify_rejection(*endpoint, {.status = 503}).code, Code::unreachable);
  EXPECT_EQ(classify_rejection(*endpoint, {.status = 429}).code, Code::unreachable);
  EXPECT_EQ(classify_rejection(*endpoint, {.status = 401}).code, Code::refused);
  EXPECT_EQ(classify_rejection(*endpoint, {.status = 403}).code, Code::refused);
  EXPECT_EQ(classify_rejection(*endpoint, {.status = 404}).code, Code::bad_config);
  EXPECT_EQ(source_error(parse_export_response(R"({"result":1})")), Code::bad_encoding);
  EXPECT_EQ(parse_export_response(R"({"result":"YWJjZA=="})").value(), "abcd");
}

TEST(GroupSourceOptions, RejectContradictionsAndHideTokens) {
  const auto read = [](const std::string& lines) {
    auto file = ConfigFile::parse("[source]\n" + lines, "export.ini").value();
    return read_group_source_options(file, "/etc");
  };
  EXPECT_EQ(describe(read("group = g").value()), "g at http://127.0.0.1:20200");
  EXPECT_EQ(describe(read("url = http://node:1/token").value()), "http://node:1");
  EXPECT_EQ(describe(read("url = https://app:secret@node:1").value()), "https://node:1");
  EXPECT_EQ(read("url = https://node:1\ntoken_file = t").value().credentials.token_file, "/etc/t");
  EXPECT_EQ(describe(read("archive = old").value()), "archive /etc/old");
  for (const char* lines :
       {"archive = a\ngroup = g", "genesis = g", "url = http://node:1\ntoken_file = t", "archive = a\nca = c",
        "url = http://a:b@node", "group = g\ncertificates = c", "tls_protocol = tls"})
    EXPECT_EQ(source_error(read(lines)), Code::bad_config) << lines;
}

}  // namespace
}  // namespace hanse::exporter
