// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/balance_reader.hpp"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "apps/export/mapping/test_chain.hpp"

namespace hanse::exporter {
namespace {

using mapping::test_address;
using testing::IsSubstring;

constexpr std::uint64_t kToken = 0x70, kAlice = 0xa1, kBob = 0xb0;
const reconcile::BalanceQuery kSupply{.token = to_hex0x(test_address(kToken))};
const reconcile::BalanceQuery kTokens{kSupply.token, to_hex0x(test_address(kAlice))};
const reconcile::BalanceQuery kCoins{.account = kTokens.account};

// One per block, from block 1 on. Each moves as many coins as tokens, and 0 is the address of mints and burns.
struct Transfer {
  std::uint64_t from, to, amount;
};

// A node with a short state history, and an export that followed it.
class BalanceReading : public testing::Test, Source, Sink {
 protected:
  // Returns the balances after the blocks from -1 to the head, or the first error.
  std::string balances(const reconcile::BalanceQuery& query) {
    BalanceSources sources{std::bind_front(&BalanceReading::call, this), group, *this, this, {}, exported};
    sources.exported_tables = make_group_mapper({}, {}, 0, {}).value()->tables();
    std::vector<std::string> found;
    for (BlockNumber block = -1; block <= std::ssize(transfers); ++block) {
      const auto balance = read_balance(sources, query, block);
      if (!balance) return balance.error().text;
      found.push_back(balance->to_decimal());
    }
    return fmt::to_string(fmt::join(found, " "));
  }

  std::vector<Transfer> transfers{
      {0, kAlice, 100}, {kAlice, kBob, 70}, {kAlice, kAlice, 5}, {kBob, 0, 20}, {0, kBob, 1}};
  std::string group;
  BlockNumber oldest_state = 0, oldest_block = 0;
  reconcile::BlockRange exported;
  bool is_erc20 = true, is_registered = false, is_first_mint_silent = false;
  std::uint64_t unreported_loss = 0;

 private:
  Result<std::string> call(std::string_view method, std::string_view params) const {
    EXPECT_EQ(method == "callAtBlock", params.starts_with(R"(["group0")"));
    const auto calls = [&](std::string_view signature) {
      return params.contains(to_hex0x(keccak256(as_bytes(signature))).substr(0, 10));
    };
    const auto quoted = [](const Bytes& output) { return fmt::format("\"{}\"", to_hex0x(output)); };
    if (calls("allowance(address,address)")) return quoted(is_erc20 ? abi::encode({U256()}) : Bytes());
    if (calls("accountOf(address)")) return quoted(abi::encode({U256(is_registered ? 7 : 0), U256(), U256()}));
    const BlockNumber block = std::stol(std::string(params.substr(params.rfind("0x"))), nullptr, 16);
    if (block < oldest_state) return fail(Code::refused, "the state is no longer kept");
    std::map<std::uint64_t, std::uint64_t> held;
    for (const auto& [from, to, amount] : std::span(transfers).first(static_cast<std::size_t>(block))) {
      held[from] -= amount;
      held[to] += amount;
    }
    const U256 units = (calls("totalSupply()") ? 0 - held[0] : held[kAlice]) - unreported_loss;
    return method == "eth_getBalance" ? fmt::format("\"{}\"", units.to_quantity()) : quoted(abi::encode({units}));
  }

  SourceBlock block_at(BlockNumber number, bool has_state) const {
    const auto [from, to, amount] = transfers.at(static_cast<std::size_t>(number - 1));
    const auto log_of = [&](std::uint64_t token) {
      return mapping::test_log(token, "Transfer(address,address,uint256)", {from, to}, abi::encode({U256(amount)}));
    };
    SourceBlock block = mapping::test_block({log_of(kToken), log_of(kToken + 1)});
    block.number = number;
    auto& content = std::get<GroupBlock>(block.content);
    if (number == 1 && is_first_mint_silent) content.receipts[0] = {.contract_address = test_address(kToken)};
    content.coins = {.gap = std::string(kGapStatePruned)};
    if (has_state)
      content.coins = {.movements = {{.from = test_address(from), .to = test_address(to), .amount = amount}}};
    return block;
  }

  Result<LedgerInfo> info() override { return LedgerInfo{.head = std::ssize(transfers), .oldest_block = oldest_block}; }
  Result<BlockPage> read(const ReadOptions& options) override {
    EXPECT_GE(options.first, oldest_block);
    return BlockPage{.blocks = {block_at(options.first, options.extras.coins_from && options.first > oldest_state)}};
  }

  Result<void> scan(const TablePtr& table, std::int64_t first, std::int64_t last, const RowVisitor& visit) override {
    const auto mapper = make_group_mapper({}, {}, first, {}).value();
    Batch batch;
    for (BlockNumber number = first; number <= last; ++number) mapper->add_block(block_at(number, true), batch);
    for (const Rows& rows : batch.tables)
      if (rows.table().name == table->name) TRY(visit(rows));
    return {};
  }
  Result<Checkpoint> load() override { return {}; }
  Result<void> create_tables(std::span<const TablePtr> /*tables*/) override { return {}; }
  Result<void> create_indexes(std::span<const TablePtr> /*tables*/) override { return {}; }
  Result<void> commit(const Batch& /*batch*/, std::uint64_t /*revision*/) override { return {}; }
};

constexpr const char* kSupplies = "0 0 100 100 100 80 81";
constexpr const char* kBalances = "0 0 100 30 30 30 30";

TEST_F(BalanceReading, TokensDoNotDependOnTheStateHistoryOrThePort) {
  for (const char* port_group : {"", "group0"}) {
    group = port_group;
    for (oldest_state = 0; oldest_state <= 5; ++oldest_state) {
      EXPECT_EQ(balances(kSupply), kSupplies);
      EXPECT_EQ(balances(kTokens), kBalances);
    }
  }
}

TEST_F(BalanceReading, CoinsNeedTheStateOrAnExportWithoutGaps) {
  for (const char* port_group : {"", "group0"}) {
    group = port_group;
    oldest_state = 0;
    exported = {};
    EXPECT_EQ(balances(kCoins), kBalances);
    oldest_state = 3;
    EXPECT_PRED_FORMAT2(IsSubstring, "block 1 are unknown (state_pruned)", balances(kCoins));
    exported = {0, 2};
    EXPECT_PRED_FORMAT2(IsSubstring, "block 3 are unknown", balances(kCoins));
    exported = {0, 3};
    EXPECT_EQ(balances(kCoins), kBalances);
  }
}

TEST_F(BalanceReading, PrunedBlocksNeedAnExportThatCoversThem) {
  oldest_state = 5;
  oldest_block = 4;
  exported = {2, 5};
  EXPECT_PRED_FORMAT2(IsSubstring, "nor block 1", balances(kSupply));
  exported = {0, 2};
  EXPECT_PRED_FORMAT2(IsSubstring, "nor block 3", balances(kSupply));
  exported = {0, 5};
  EXPECT_EQ(balances(kSupply), kSupplies);
}

TEST_F(BalanceReading, IsZeroBeforeAConstructorThatMintsWithoutAnEvent) {
  oldest_state = 5;
  is_first_mint_silent = true;
  EXPECT_EQ(balances(kSupply), kSupplies);
}

TEST_F(BalanceReading, FailsIfTheEventsContradictTheBalance) {
  oldest_state = 5;
  unreported_loss = 1;
  EXPECT_PRED_FORMAT2(IsSubstring, "do not add up", balances(kTokens));
}

TEST_F(BalanceReading, RejectsAnAddressThatIsNoTokenEvenBeforeTheFirstBlock) {
  transfers.clear();
  is_erc20 = false;
  EXPECT_PRED_FORMAT2(IsSubstring, "not an ERC-20 token", balances(kSupply));
}

TEST_F(BalanceReading, RejectsTheAddressOfMintsAsAnAccount) {
  EXPECT_PRED_FORMAT2(IsSubstring, "zero address", balances({kSupply.token, to_hex0x(Address())}));
}

TEST_F(BalanceReading, KnowsTheSupplyButNotTheBalanceOfAConfidentialAccount) {
  is_registered = true;
  EXPECT_EQ(balances(kSupply), kSupplies);
  EXPECT_PRED_FORMAT2(IsSubstring, "may be encrypted", balances(kTokens));
}

}  // namespace
}  // namespace hanse::exporter
