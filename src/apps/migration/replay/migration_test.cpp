// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/migration.hpp"

#include <gtest/gtest.h>
#include <zlib.h>

#include <mutex>

#include "apps/migration/replay/test_chain.hpp"
#include "base/temporary_folder.hpp"
#include "net/http/http_server.hpp"

namespace hanse::replay {
namespace {

// Serves the blocks up to a head, with one of the two methods.
class MockNode {
 public:
  MockNode(const TestOldChain& chain, std::string method) : method_(std::move(method)) {
    serve(chain, chain.blocks.size() - 1);
    server_ = net::HttpServer::start(io_, {}, [this](const net::HttpRequest& request, net::HttpReply reply) {
                const auto calls = nlohmann::json::parse(request.body);
                nlohmann::json responses;
                if (calls.is_object()) responses = respond(calls);
                else
                  for (const auto& call : calls) responses.push_back(respond(call));
                reply({.body = responses.dump()});
              }).value();
  }
  void serve(const TestOldChain& chain, std::size_t head) {
    const std::lock_guard lock(mutex_);
    blocks_.assign(chain.blocks.begin(), chain.blocks.begin() + static_cast<std::ptrdiff_t>(head) + 1);
  }
  std::unique_ptr<BlockSource> source() const {
    return open_block_rpc(fmt::format("http://127.0.0.1:{}", server_->port()));
  }

 private:
  nlohmann::json respond(const nlohmann::json& call) {
    const std::lock_guard lock(mutex_);
    nlohmann::json response{{"id", call["id"]}};
    if (call["method"] == "eth_blockNumber") response["result"] = U256(blocks_.size() - 1).to_quantity();
    else if (call["method"] != method_) response["error"] = {{"code", -32601}, {"message", "no such method"}};
    else if (method_ == "debug_getBlockRlp")
      response["result"] = to_hex(blocks_.at(call["params"][0].get<std::size_t>()));
    else response["result"] = to_hex0x(blocks_.at(std::stoul(call["params"][0].get<std::string>(), nullptr, 16)));
    return response;
  }

  const std::string method_;
  std::mutex mutex_;
  std::vector<Bytes> blocks_;
  net::IoPool io_{1};
  std::unique_ptr<net::HttpServer> server_;
};

class MigrationTest : public testing::Test {
 protected:
  void create(const TestOldChain& chain) {
    chain.save(root);
    migration.reset();
    migration = Migration::create(directory, root + "/genesis.json").value();
  }
  Result<ImportResult> import_file(std::string_view content, const ImportOptions& options = {}) {
    TRY(write_small_file(root + "/export", content, kPublicMode, false));
    return migration->import(*TRY(open_block_file(root + "/export")), options);
  }
  BlockNumber last_block() const { return migration->status().value().last_block; }
  static testing::AssertionResult fails_with(const Error& error, std::string_view text) {
    return error.text.contains(text) ? testing::AssertionSuccess() : testing::AssertionFailure() << error.text;
  }
  template <class T>
  static testing::AssertionResult fails_with(const Result<T>& result, std::string_view text) {
    return result ? testing::AssertionFailure() << "it succeeded" : fails_with(result.error(), text);
  }

  const TemporaryFolder folder{"replay"};
  const std::string root = folder.path().string(), directory = root + "/migration";
  std::unique_ptr<Migration> migration;
};

TEST_F(MigrationTest, ResumesFromAnyExportThatHasTheNextBlock) {
  TestOldChain chain(Consensus::qbft);
  chain.extend(9);
  create(chain);
  EXPECT_EQ(import_file(chain.export_blocks(1), {.last_block = 2}).value().blocks, 2u);
  EXPECT_TRUE(fails_with(import_file(chain.export_blocks(4)), "block 3: the source has block 4"));
  EXPECT_EQ(import_file(chain.export_blocks(3), {.last_block = 2}).value().blocks, 0u);
  EXPECT_EQ(import_file(chain.export_blocks(), {.last_block = 5}).value().transactions, 3u);
  EXPECT_TRUE(fails_with(import_file(chain.export_blocks(), {.last_block = 4}), "cannot go back to block 4"));
  migration.reset();
  migration = Migration::open(directory).value();
  EXPECT_TRUE(fails_with(import_file(chain.export_blocks(6), {.last_block = 10}), "the source has no block 10"));
  const MigrationStatus status = migration->status().value();
  EXPECT_EQ(status.history_hash, chain.writer->progress()->header_hash);
  EXPECT_EQ(status.totals, chain.totals());
  EXPECT_EQ(status.validators, chain.validators());
  EXPECT_EQ(status.quorum, 3u);
}

TEST_F(MigrationTest, KeepsTheBlocksBeforeTheDamageInAFile) {
  TestOldChain chain(Consensus::clique);
  chain.extend(3);
  create(chain);
  const std::string whole = chain.export_blocks();
  EXPECT_TRUE(fails_with(import_file(""), "the file is empty"));
  EXPECT_TRUE(fails_with(import_file(chain.genesis_text), "the data is not a block"));
  EXPECT_TRUE(fails_with(import_file("\xfb\x7f\xff\xff\xff"), "the limit is"));
  EXPECT_TRUE(fails_with(import_file(whole.substr(0, whole.size() - 1)), "after block 2: the file is truncated"));
  EXPECT_EQ(last_block(), 2);
  std::string changed = whole;
  changed[whole.size() - 5] ^= 1;
  EXPECT_TRUE(fails_with(import_file(changed), "block 3: transactionsRoot"));

  gzFile file = gzopen((root + "/export.gz").c_str(), "wb");
  gzwrite(file, whole.data(), static_cast<unsigned>(whole.size()));
  gzclose(file);
  const std::string compressed = read_small_file(root + "/export.gz").value();
  EXPECT_TRUE(fails_with(import_file(compressed.substr(0, compressed.size() - 30)), "gzip data is truncated"));
  EXPECT_EQ(import_file(compressed).value().blocks, 1u);
}

TEST_F(MigrationTest, BelongsToOneChainAndOneProcess) {
  TestOldChain chain(Consensus::clique), other(Consensus::clique, 4, R"({"gasLimit": 9})");
  EXPECT_EQ(Migration::open(directory).error().code, Code::not_found);
  create(chain);
  EXPECT_EQ(Migration::open(directory).error().code, Code::in_use);
  EXPECT_EQ(Migration::create(root, root + "/genesis.json").error().code, Code::refused);
  EXPECT_TRUE(fails_with(import_file(other.export_blocks()), "its gasLimit differs"));
  create(TestOldChain(Consensus::clique, 4, R"({"config": {"londonBlock": 7}})"));
  EXPECT_EQ(migration->config().rules_at(7, 0).fork, Fork::london);
  migration.reset();
  other.save(root);
  EXPECT_EQ(Migration::create(directory, root + "/genesis.json").error().code, Code::wrong_genesis);
}

TEST_F(MigrationTest, AcceptsNewValidatorRulesOnlyForLaterBlocks) {
  TestOldChain chain(Consensus::qbft);
  chain.extend(3);
  create(chain);
  import_file(chain.export_blocks()).value();
  migration.reset();
  const auto accepts = [&](int block, std::string_view keys) {
    const auto patch = fmt::format(R"({{"config": {{"transitions": {{"qbft": [{{"block": {}, {} "{:040}"{}}}]}}}}}})",
                                   block, keys, 1, keys.ends_with('[') ? "]" : "");
    TestOldChain(Consensus::qbft, 4, patch).save(root);
    return Migration::create(directory, root + "/genesis.json").has_value();
  };
  for (const char* keys :
       {R"("validators": [)", R"("validatorSelectionMode": "contract", "validatorContractAddress":)"}) {
    EXPECT_FALSE(accepts(3, keys)) << keys;
    EXPECT_TRUE(accepts(4, keys)) << keys;
  }
}

TEST_F(MigrationTest, RejectsAFileThatChangesAPastRewardOrLacksAPastFork) {
  TestOldChain chain(Consensus::qbft);
  chain.extend(3);
  create(chain);
  import_file(chain.export_blocks()).value();
  migration.reset();
  for (const char* patch : {R"({"config": {"transitions": {"qbft": [{"block": 3, "blockreward": "5"}]}}})",
                            R"({"config": {"berlinBlock": 4}})"}) {
    TestOldChain(Consensus::qbft, 4, patch).save(root);
    const auto created = Migration::create(directory, root + "/genesis.json");
    ASSERT_FALSE(created) << patch;
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "lacks a fork or changes the reward", created.error().text);
  }
}

TEST_F(MigrationTest, FollowsCliqueToTheLastBlockOnlyOnceItIsConfirmed) {
  const char* slow = R"({"config": {"clique": {"period": 3600}}})";
  TestOldChain chain(Consensus::clique, 1, slow), replaced(Consensus::clique, 1, slow);
  chain.extend(3);
  replaced.extend(1);
  replaced.add({}).value();
  create(chain);
  MockNode node(replaced, "debug_getRawBlock");
  const auto reorganise = [&](const Progress&) { node.serve(chain, 3); };
  migration->import(*node.source(), {.last_block = 2, .follow = true, .on_progress = reorganise}).value();
  EXPECT_EQ(migration->status()->last_hash, chain.writer->view()->web3_hash(2).value());
}

TEST_F(MigrationTest, FollowsANodeWithEitherMethodUntilTheLastBlock) {
  TestOldChain chain(Consensus::qbft, 1);
  chain.extend(8);
  create(chain);
  EXPECT_TRUE(fails_with(migration->import(*MockNode(chain, "none").source()), "Enable the node's debug API"));
  MockNode older(chain, "debug_getBlockRlp"), newer(chain, "debug_getRawBlock");
  older.serve(chain, 3);
  EXPECT_EQ(migration->import(*older.source()).value().blocks, 3u);

  newer.serve(chain, 5);
  std::stop_source stop;
  const auto stop_at_5 = [&](const Progress& progress) {
    if (progress.done == 5) stop.request_stop();
  };
  const ImportOptions stopping{.follow = true, .on_progress = stop_at_5, .stop = stop.get_token()};
  EXPECT_TRUE(migration->import(*newer.source(), stopping).value().was_stopped);
  const auto grow = [&](const Progress&) { newer.serve(chain, 8); };
  EXPECT_EQ(migration->import(*newer.source(), {.last_block = 7, .follow = true, .on_progress = grow}).value().blocks,
            2u);
}

TEST_F(MigrationTest, StaysBehindTheHeadOfCliqueAndDetectsAReorganisation) {
  TestOldChain chain(Consensus::clique, 1), fork(Consensus::clique, 1);
  chain.extend(kConfirmationBlocks + 2);
  fork.extend(3);
  fork.add({}).value();
  create(chain);
  MockNode node(chain, "debug_getRawBlock");
  EXPECT_EQ(migration->import(*node.source()).value().unconfirmed_blocks, std::uint64_t{kConfirmationBlocks});
  EXPECT_EQ(last_block(), 2);
  EXPECT_EQ(migration->import(*node.source(), {.last_block = 4}).value().blocks, 2u);
  node.serve(fork, 4);
  EXPECT_TRUE(fails_with(migration->import(*node.source(), {.last_block = 4}), "reorganised"));
}

}  // namespace
}  // namespace hanse::replay
