// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/mapping/names.hpp"
#include "apps/export/mapping/test_chain.hpp"

namespace hanse::exporter::mapping {
namespace {

constexpr std::string_view kTransfer = "Transfer(address,address,uint256)";

Batch map_block(const MappingOptions& options, const SourceBlock& block, Suite suite = Suite::standard,
                const State& state = {}) {
  const auto mapper = make_group_mapper(options, {.suite = suite}, 0, state).value();
  mapper->replay_from(0);
  Batch batch;
  for (const TablePtr& table : mapper->tables()) batch.rows_of(table);
  mapper->add_block(block, batch);
  mapper->finish_batch(batch);
  return batch;
}

// Returns the columns separated by spaces, and the rows separated by "; ".
std::string query(const Batch& batch, std::string_view table, const std::vector<std::string_view>& names) {
  const auto rows = std::ranges::find(batch.tables, table, [](const Rows& entry) { return entry.table().name; });
  if (rows == batch.tables.end()) return "no table";
  const std::vector<Column>& columns = rows->table().columns;
  std::vector<std::string> lines(rows->size());
  for (const std::string_view name : names) {
    const auto column = std::ranges::find(columns, name, &Column::name);
    if (column == columns.end()) return fmt::format("no column {}", name);
    for (std::size_t row = 0; row < rows->size(); ++row)
      lines[row].append(name == names[0] ? "" : " ").append(cell_text(*rows, row, column - columns.begin()));
  }
  return fmt::to_string(fmt::join(lines, "; "));
}

TEST(GroupMapper, RecognisesTheThreeTokenStandards) {
  constexpr std::string_view kBatch = "TransferBatch(address,address,address,uint256[],uint256[])";
  const abi::Tail ids = abi::list(std::vector<abi::Value>{U256(1), U256(2)});
  const abi::Tail amounts = abi::list(std::vector<abi::Value>{U256(10), U256(20)});
  const SourceBlock block = test_block({
      test_log(1, kTransfer, {2, 3}, abi::encode({U256(5)})),
      test_log(1, kTransfer, {2, 3, 6}),
      test_log(1, "TransferSingle(address,address,address,uint256,uint256)", {4, 2, 3},
               abi::encode({U256(7), U256(8)})),
      test_log(1, kBatch, {4, 2, 3}, abi::encode({ids, amounts})),
      test_log(1, kBatch, {4, 2, 3}, abi::encode({ids, abi::list({})})),
      test_log(1, kTransfer, {2, 3}),
      test_log(1, "Transfer", {2, 3, 6}),
  });
  EXPECT_EQ(
      query(map_block({}, block), "token_transfers", {"log_index", "batch_index", "standard", "token_id", "amount"}),
      "0 0 erc20 null 5; 1 0 erc721 6 1; 2 0 erc1155 7 8; 3 0 erc1155 1 10; 3 1 erc1155 2 20");
}

TEST(GroupMapper, ReportsAnotherTopicCountOnlyAtKnownAddresses) {
  MappingOptions options = test_options("event Transfer(address indexed, address indexed, uint)");
  options.contracts[0].addresses.emplace_back("any");
  const SourceBlock block = test_block(
      {test_log(1, kTransfer, {2, 3, 6}), test_log(9, kTransfer, {2, 3, 6}), test_log(9, kTransfer, {2, 3})});
  EXPECT_EQ(query(map_block(options, block), "undecoded_logs", {"log_index", "table_name", "reason"}),
            "0 c_evt_transfer wrong_topic_count; 2 c_evt_transfer truncated");
}

TEST(GroupMapper, RecognisesTokensThatBendTheStandard) {
  constexpr std::string_view kDeposit = "Deposit(address,uint256)";
  constexpr std::string_view kRange = "ConsecutiveTransfer(uint256,uint256,address,address)";
  const Bytes five = abi::encode({U256(5)});
  SourceBlock block = test_block({
      test_log(1, kDeposit, {7}, five),
      test_log(1, "Withdrawal(address,uint256)", {7}, five),
      test_log(2, kDeposit, {7}, five),  // a vault
      test_log(3, kDeposit, {7}, five),
      test_log(3, kTransfer, {0, 7}, five),  // one mint with two events
      test_log(4, kTransfer, {}, abi::encode({U256(7), U256(8), U256(6)})),
      test_log(5, kRange, {2, 0, 7}, five),
      test_log(5, kRange, {6, 0, 7}, five),
  });
  const auto transfers = [&] {
    return query(map_block({}, block), "token_transfers", {"log_index", "standard", "token_id", "amount"});
  };
  EXPECT_TRUE(transfers().contains("2 erc20"));
  std::get<GroupBlock>(block.content).tokens = BlockTokens{
      {{.address = test_address(1), .decimals = 18}, {test_address(2)}, {.address = test_address(3), .decimals = 0}}};
  EXPECT_EQ(transfers(), "0 erc20 null 5; 1 erc20 null 5; 5 erc20 null 6; 6 erc2309 2 4; 4 erc20 null 5");
}

TEST(GroupMapper, AddsATokenRowWheneverItsValuesChange) {
  const std::vector<std::uint8_t> decimals{0, 0, 6, 6, 0};
  const auto block_at = [&](std::size_t number) {
    SourceBlock block = test_block({});
    block.number = static_cast<BlockNumber>(number);
    std::get<GroupBlock>(block.content).tokens =
        BlockTokens{{{.address = test_address(1), .decimals = decimals[number]}}};
    return block;
  };
  State state;
  std::vector<std::string> rows;
  for (std::size_t number = 0; number < decimals.size(); ++number) {
    const auto restarted = make_group_mapper({}, {}, 0, state).value();
    Batch batch;
    restarted->add_block(block_at(number), batch);
    restarted->finish_batch(batch);
    apply_state_changes(state, batch.state_changes);
    rows.push_back(query(batch, "tokens", {"decimals"}));
  }
  EXPECT_EQ(rows, (std::vector<std::string>{"0", "no table", "6", "no table", "0"}));

  const auto verifier = make_group_mapper({}, {}, 0, state).value();
  verifier->replay_from(1);
  Batch replayed;
  for (std::size_t number = 1; number < decimals.size(); ++number) verifier->add_block(block_at(number), replayed);
  EXPECT_EQ(query(replayed, "tokens", {"block_number", "decimals"}), "2 6; 4 0");
}

TEST(GroupMapper, ListsOnlyLogsThatNoVersionOfTheEventDecodes) {
  const SourceBlock block = test_block(
      {test_log(1, "E(uint8)", {1}), test_log(1, "E(uint8)", {}, Bytes(32)), test_log(1, "E(uint8)", {1, 2})});
  const Batch batch = map_block(test_options("event E(uint8 indexed a); event E(uint8 a)"), block);
  EXPECT_EQ(query(batch, "undecoded_logs", {"log_index"}), "2; 2");
}

TEST(GroupMapper, AddsNewerTablesToAnExistingExportOnlyOnRequest) {
  MappingOptions options;
  options.fixed_tables.erase("coin_transfers");
  const State state = map_block(options, test_block({})).state_changes;
  EXPECT_EQ(make_group_mapper({}, {}, 0, state).value()->next_block(), 0);
  options = {.implied_tables = {"coin_transfers"}};
  EXPECT_EQ(make_group_mapper(options, {}, 0, state).value()->next_block(), 1);
  EXPECT_EQ(make_group_mapper(options, {}, 0, state).value()->extras().coins_from, std::nullopt);
  EXPECT_EQ(make_group_mapper(options, {}, 0, {}).value()->extras().coins_from, 0);
}

TEST(GroupMapper, ReplaysTheRowsThatEarlierConfigurationsLeft) {
  const SourceBlock block = test_block({test_log(1, "E()", {}), test_log(2, "E()", {}), test_log(3, "E()", {})});
  MappingOptions options = test_options("event E()");
  options.contracts[0].addresses.push_back(to_hex0x(test_address(2)));
  const State state = map_block(options, block).state_changes;
  options.contracts[0].from_block = 1;
  EXPECT_EQ(query(map_block(options, block, Suite::standard, state), "c_evt_e", {"_log_index"}), "0; 1");
}

TEST(GroupMapper, AcceptsBothHashesOnlyInSmGroups) {
  const MappingOptions options = test_options("event E(uint8 indexed n); function f()");
  const SourceBlock block =
      test_block({test_call(1, "f()", {}, Suite::sm)},
                 {{.logs = {test_log(1, "E(uint8)", {1}), test_log(1, "E(uint8)", {2}, {}, Suite::sm)}}});
  EXPECT_EQ(query(map_block(options, block), "c_evt_e", {"n"}), "1");
  EXPECT_EQ(query(map_block(options, block, Suite::sm), "c_evt_e", {"n"}), "1; 2");
  EXPECT_EQ(query(map_block(options, block, Suite::sm), "c_call_f", {"_success"}), "1");
}

// The arguments and the topics are those of Liquid's example contract "asset".
TEST(GroupMapper, DecodesLiquidCallsAndEvents) {
  const MappingOptions options = test_options(R"(
      event RegisterEvent(int16 code, string indexed account, uint128 indexed value)
      function register(string account, uint128 value) returns (int16))");
  const Transaction call{.to = test_address(1),
                         .input = from_hex("36ce280114616c696365e8030000000000000000000000000000").value(),
                         .path = "/asset"};
  LogEntry log = test_log(1, "RegisterEvent", {0, 0}, {0xfe, 0xff});
  log.topics[2] = fixed_from_hex<32>("00000000000000000000000000000000e8030000000000000000000000000000").value();
  const Receipt receipt{.output = {0xff, 0xff}, .logs = {log, test_log(1, "RegisterEvent", {0, 0}, {1})}};
  const Batch batch = map_block(options, test_block({call}, {receipt}));
  EXPECT_EQ(query(batch, "c_call_register", {"account", "value", "output_0"}), "alice 1000 -1");
  EXPECT_EQ(query(batch, "c_evt_register_event", {"code", "value"}), "-2 1000");
  EXPECT_EQ(query(batch, "undecoded_logs", {"reason"}), "invalid_scale");
}

TEST(GroupMapper, RecordsCallsWithTheirOutcome) {
  const Transaction call = test_call(1, "f(uint8)", test_word(7));
  const SourceBlock block =
      test_block({call, call, call, test_call(1, "f(uint8)", test_word(256))},
                 {{.output = abi::encode({"yes"})}, {.status = 16, .output = abi::error("no")}, {}, {}});
  const Batch batch = map_block(test_options("function f(uint8 n) returns (string s); function g() view"), block);
  EXPECT_EQ(query(batch, "c_call_f", {"n", "_success", "output_s", "_lossy"}), "7 1 yes 0; 7 0 null 0; 7 1 null 1");
  EXPECT_EQ(query(batch, "c_call_g", {}), "no table");
  EXPECT_EQ(query(batch, "undecoded_calls", {"transaction_index", "reason"}), "3 out_of_range");
  EXPECT_EQ(query(batch, "receipts", {"revert_reason"}), "null; no; null; null");
}

TEST(GroupMapper, MatchesAnonymousEventsByTheirExactShape) {
  const LogEntry exact{test_address(1), {test_word(1)}, abi::encode({U256(2)})};
  const LogEntry longer{test_address(1), {test_word(1)}, Bytes(64)};
  const Batch batch = map_block(test_options("event E(uint8 indexed a, uint8 b) anonymous"),
                                test_block({exact, longer, {test_address(1)}}));
  EXPECT_EQ(query(batch, "c_evt_e", {"a", "b"}), "1 2");
  EXPECT_EQ(query(batch, "undecoded_logs", {"reason"}), "");
}

TEST(GroupMapper, GivesEveryValueASafeAndDistinctName) {
  const std::string long_name(70, 'x');
  const Batch batch =
      map_block(test_options(fmt::format(
                    "event E(int, int a, int A, int a_2, int xmin, int _tokenURI, int ERC20Name, int 金额, int $, "
                    "(int b, (int, int c) d) t, string indexed s, int {})",
                    long_name)),
                test_block({}));
  EXPECT_EQ(query(batch, "c_evt_e",
                  {"arg_0", "a", "a_2", "a_2_2", "xmin_", "token_uri", "erc20_name", "u91d1_u989d", "arg", "t_b",
                   "t_d_0", "t_d_c", "s_hash", long_name.substr(0, 54) + "_" + short_hash(long_name, 8)}),
            "");
  EXPECT_EQ(table_name("sqlite_evt_e"), "c_sqlite_evt_e");
}

TEST(GroupMapper, PutsSurplusValuesInOneJsonColumn) {
  const std::string signature = fmt::format("f({})", fmt::join(std::vector<std::string>(91, "bool"), ","));
  const Batch batch = map_block(test_options("function " + signature + " returns (int)"),
                                test_block({test_call(1, signature, Bytes(91 * Hash::kSize))}, {{.status = 16}}));
  EXPECT_EQ(query(batch, "c_call_f", {"arg_89", "_overflow"}), R"(0 {"arg_90":false,"output_0":null})");
  EXPECT_EQ(batch.tables.back().table().columns.size(), kColumnCountMax);
}

TEST(GroupMapper, FlagsReplacedCharactersAndDroppedValues) {
  const std::string large(7U << 20, 'x');
  const abi::Tail items = abi::list(std::vector<abi::Value>{abi::tuple({std::string_view("\0\"\xff", 3)})});
  const Batch batch =
      map_block(test_options("event E((string s)[] items); event Large(bytes a, bytes b, string c)"),
                test_block({test_log(1, "E((string)[])", {}, abi::encode({items})),
                            test_log(1, "Large(bytes,bytes,string)", {}, abi::encode({large, large, "fits"}))}));
  EXPECT_EQ(query(batch, "c_evt_e", {"items", "_lossy"}), "[{\"s\":\"\uFFFD\\\"\uFFFD\"}] 1");
  EXPECT_EQ(query(batch, "c_evt_large", {"b", "c", "_lossy"}), "null fits 1");
  EXPECT_EQ(query(batch, "logs", {"lossy"}), "0; 1");
}

TEST(GroupMapper, KeepsNamesWhenTheAbiChanges) {
  const SourceBlock block = test_block({test_log(1, "E(uint8)", {1}), test_log(1, "E(bool)", {0})});
  const State state = map_block(test_options("event E(uint8 indexed before)"), block).state_changes;
  const Batch batch =
      map_block(test_options("event E(bool indexed b); event E(uint8 indexed after)"), block, Suite::standard, state);
  EXPECT_EQ(query(batch, "c_evt_e", {"before"}), "1");
  EXPECT_EQ(query(batch, "c_evt_e_" + short_hash("E(bool)", 8), {"b"}), "0");
}

TEST(GroupMapper, FindsDescendantsThatEmitBeforeTheyAreAnnounced) {
  MappingOptions options = test_options("event New(address indexed child); event E()");
  options.contracts[0].factories = {{"c", "New", "child"}};
  const Batch batch = map_block(options, test_block({test_log(4, "E()", {}), test_log(2, "New(address)", {3}),
                                                     test_log(1, "New(address)", {2}), test_log(3, "New(address)", {4}),
                                                     test_log(8, "New(address)", {9}), test_log(9, "E()", {})}));
  EXPECT_EQ(query(batch, "c_evt_e", {"_log_index"}), "0");
  EXPECT_EQ(query(batch, "contracts", {"log_index"}), "1; 2; 3");
}

TEST(GroupMapper, RejectsABackfillOfPrunedBlocks) {
  const State state = map_block({}, test_block({})).state_changes;
  MappingOptions options = test_options("event E()");
  const auto rejected = make_group_mapper(options, {.oldest_block = 1}, 0, state);
  ASSERT_FALSE(rejected);
  EXPECT_TRUE(rejected.error().text.contains("c_evt_e"));
  options.contracts[0].from_block = 1;
  EXPECT_TRUE(make_group_mapper(options, {.oldest_block = 1}, 0, state));
}

TEST(GroupMapper, SplitsLargeStateAndRejectsDamagedState) {
  MappingOptions options = test_options("event E()");
  for (std::uint64_t i = 0; i < 3000; ++i) options.contracts[0].addresses.push_back(to_hex0x(test_address(i)));
  const State state = map_block(options, test_block({})).state_changes;
  EXPECT_EQ(make_group_mapper(options, {}, 0, state).value()->next_block(), 1);
  ASSERT_EQ(state.size(), 5U);  // the version, the table, the cursor and two parts of the selection
  for (const auto& [key, value] : state) {
    State damaged = state;
    damaged[key] = "x";
    EXPECT_FALSE(make_group_mapper({}, {}, 0, damaged)) << key;
  }
}

}  // namespace

}  // namespace hanse::exporter::mapping
