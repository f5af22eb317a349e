// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/mapping/test_chain.hpp"

namespace hanse::exporter::mapping {
namespace {

constexpr std::uint64_t kCash = 9;
constexpr std::uint64_t kOtherCash = 8;

LogEntry transfer_log(std::uint64_t from, std::uint64_t to, std::uint64_t amount, std::uint64_t token = kCash) {
  return test_log(token, "Transfer(address,address,uint256)", {from, to}, abi::encode({U256(amount)}));
}

LogEntry reference_log(std::string_view reference, std::uint64_t token = kCash) {
  return test_log(token, "PaymentReference(string)", {}, abi::encode({reference}));
}

// The mock ciphertext has two bytes: the epoch and the amount.
LogEntry confidential_log(std::uint64_t from, std::uint64_t to, std::uint8_t epoch, std::uint8_t amount,
                          std::uint64_t token = kCash) {
  const Bytes ciphertext{epoch, amount};
  return test_log(token, "ConfidentialTransfer(address,address,uint32,bytes,string)", {from, to},
                  abi::encode({U256(epoch), as_text(ciphertext), std::string_view("INV")}));
}

class PaymentExport : public testing::Test {
 protected:
  PaymentExport() { options.tokens.push_back({.name = "Cash", .address = to_hex0x(test_address(kCash))}); }

  void add_block(std::vector<LogEntry> logs) {
    chain.push_back(test_block(std::move(logs)));
    chain.back().number = std::ssize(chain) - 1;
  }

  void set_keys(const std::set<std::uint8_t>& epochs) {
    options.tokens[0].key_files = {{"key", "password"}};
    options.tokens[0].decrypt = [this, epochs](std::span<const BytesView> ciphertexts) -> Result<DecryptedAmounts> {
      decrypted_counts.push_back(ciphertexts.size());
      DecryptedAmounts amounts(ciphertexts.size());
      for (std::size_t i = 0; i < amounts.size(); ++i)
        if (epochs.contains(ciphertexts[i][0])) amounts[i] = ciphertexts[i][1];
      return amounts;
    };
  }

  // Commits the blocks up to the first error, and returns its text. A replay replaces `rows` instead.
  std::string run(bool is_replay = false) {
    const auto created = make_group_mapper(options, ledger, 0, state);
    if (!created) return created.error().text;
    Mapper& mapper = **created;
    if (is_replay) {
      mapper.replay_from(0);
      rows.clear();
    }
    Batch batch;
    Result<void> prepared;
    while (prepared && mapper.next_block() < std::ssize(chain)) {
      prepared = mapper.prepare(std::span(chain).subspan(mapper.next_block()));
      if (prepared) mapper.add_block(chain[mapper.next_block()], batch);
    }
    mapper.finish_batch(batch);
    if (!is_replay) apply_state_changes(state, batch.state_changes);
    for (const Rows& table : batch.tables)
      for (std::size_t row = 0; row < table.size(); ++row) rows[table.table().name].push_back(describe_row(table, row));
    return prepared ? "" : prepared.error().text;
  }

  // Returns "BLOCK.LOG KIND FROM>TO AMOUNT REFERENCE", with the last digit of each address.
  static std::string describe_row(const Rows& table, std::size_t row) {
    const auto cell = [&](std::size_t column) { return cell_text(table, row, column); };
    return fmt::format("{}.{} {} {}>{} {} {}", cell(0), cell(1), cell(6), cell(7).back(), cell(8).back(), cell(9),
                       cell(10));
  }

  using Lines = std::vector<std::string>;

  MappingOptions options{.fixed_tables = {}};
  LedgerInfo ledger;
  std::vector<SourceBlock> chain;
  State state;
  std::map<std::string, Lines> rows;
  std::vector<std::size_t> decrypted_counts;  // one per call
};

TEST_F(PaymentExport, AReferenceBelongsToTheTransferOfTheSameTokenDirectlyBeforeIt) {
  add_block({transfer_log(1, 2, 10), reference_log("INV-1"), transfer_log(1, 2, 11), transfer_log(1, 2, 12),
             reference_log("foreign", kOtherCash), reference_log("late"), transfer_log(1, 2, 13, kOtherCash),
             reference_log("stray"), transfer_log(1, 2, 14)});
  auto& content = std::get<GroupBlock>(chain[0].content);
  content.transactions.emplace_back();
  content.receipts.push_back({.logs = {reference_log("next"), transfer_log(0, 1, 15), reference_log("发票\xff")}});
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_payments"], (Lines{"0.0 public 1>2 10 INV-1", "0.2 public 1>2 11 null", "0.3 public 1>2 12 null",
                                          "0.8 public 1>2 14 null", "0.10 public 0>1 15 发票\uFFFD"}));
}

TEST_F(PaymentExport, TheAuditorSeesEachChangeOfOwnershipOnceAndAMemberSeesNoHiddenAmount) {
  add_block({transfer_log(0, 1, 100), transfer_log(1, kCash, 90), confidential_log(1, 2, 1, 30),
             confidential_log(1, 2, 1, 31, kOtherCash), transfer_log(kCash, 2, 5), transfer_log(kCash, 3, 25),
             test_log(kCash, "Seized(address,address,uint64,string)", {2, 3},
                      abi::encode({U256(25), std::string_view("order 7")}))});
  const Lines seen_by_members{"0.0 public 0>1 100 null", "0.1 public 1>9 90 null", "0.4 public 9>2 5 null",
                              "0.5 public 9>3 25 null"};
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows, (std::map<std::string, Lines>{{"cash_payments", seen_by_members}}));
  set_keys({1});
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_payments"], seen_by_members);
  EXPECT_EQ(rows["cash_audited_payments"],
            (Lines{"0.0 public 0>1 100 null", "0.2 confidential 1>2 30 INV", "0.6 seizure 2>3 25 order 7"}));
  EXPECT_EQ(decrypted_counts, std::vector<std::size_t>{1});
}

TEST_F(PaymentExport, StopsBeforeTheFirstBlockOfAMissingKeyAndResumesThere) {
  add_block({confidential_log(1, 2, 1, 10)});
  add_block({confidential_log(1, 2, 1, 11), confidential_log(1, 2, 2, 12)});
  add_block({confidential_log(1, 2, 1, 13)});
  set_keys({1});
  const std::string error = run();
  EXPECT_TRUE(error.contains("auditor epoch 2,")) << error;
  EXPECT_EQ(rows["cash_audited_payments"].size(), 1U);
  set_keys({1, 2});
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_audited_payments"], (Lines{"0.0 confidential 1>2 10 INV", "1.0 confidential 1>2 11 INV",
                                                  "1.1 confidential 1>2 12 INV", "2.0 confidential 1>2 13 INV"}));
  EXPECT_EQ(decrypted_counts, (std::vector<std::size_t>{4, 3}));
}

TEST_F(PaymentExport, ListsUnreadablePaymentsWithoutAnAmountIfAskedTo) {
  add_block({confidential_log(1, 2, 1, 11), confidential_log(1, 2, 2, 12)});
  set_keys({2});
  options.tokens[0].lists_unreadable = true;
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_audited_payments"], (Lines{"0.0 confidential 1>2 null INV", "0.1 confidential 1>2 12 INV"}));
}

TEST_F(PaymentExport, AnAccountGetsOnlyItsOwnPaymentsAndItsTableNeverChangesOwner) {
  add_block({transfer_log(0, 1, 100), transfer_log(0, 3, 7), transfer_log(1, kCash, 90), confidential_log(1, 2, 1, 30),
             confidential_log(3, 2, 9, 4), confidential_log(2, 1, 1, 5)});
  set_keys({1});
  options.tokens[0].account = test_address(1);
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_own_payments"],
            (Lines{"0.0 public 0>1 100 null", "0.3 confidential 1>2 30 INV", "0.5 confidential 2>1 5 INV"}));
  options.tokens[0].account = test_address(2);
  EXPECT_TRUE(run().contains("was not created for the account"));
}

TEST_F(PaymentExport, DecryptsNothingTwiceWhileAnotherTableIsBackfilled) {
  set_keys({1});
  add_block({confidential_log(1, 2, 1, 10), transfer_log(1, 2, 3, kOtherCash)});
  EXPECT_EQ(run(), "");
  add_block({confidential_log(1, 2, 2, 11)});
  set_keys({2});
  options.tokens.push_back({.name = "other", .address = to_hex0x(test_address(kOtherCash))});
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_audited_payments"], (Lines{"0.0 confidential 1>2 10 INV", "1.0 confidential 1>2 11 INV"}));
  EXPECT_EQ(rows["other_payments"], Lines{"0.1 public 1>2 3 null"});
}

TEST_F(PaymentExport, RejectsNewKeysIfTheEarlierBlocksArePruned) {
  add_block({confidential_log(1, 2, 1, 10)});
  EXPECT_EQ(run(), "");
  set_keys({1});
  ledger.oldest_block = 1;
  EXPECT_TRUE(run().contains("cannot backfill the table cash_audited_payments from block 0"));
}

TEST_F(PaymentExport, FillsTheGapWhenTheKeysReturn) {
  for (const bool has_keys : {true, false}) {
    if (has_keys) set_keys({1});
    else options.tokens[0].key_files.clear();
    add_block({confidential_log(1, 2, 1, 10)});
    EXPECT_EQ(run(), "");
  }
  set_keys({1});
  EXPECT_EQ(run(), "");
  EXPECT_EQ(rows["cash_audited_payments"], (Lines{"0.0 confidential 1>2 10 INV", "1.0 confidential 1>2 10 INV"}));
}

TEST_F(PaymentExport, ReplaysTheRowsFromBeforeARaisedFirstBlock) {
  set_keys({1});
  add_block({confidential_log(1, 2, 1, 10)});
  EXPECT_EQ(run(), "");
  add_block({confidential_log(1, 2, 1, 11)});
  add_block({confidential_log(1, 2, 1, 12)});
  options.tokens[0].from_block = 2;
  EXPECT_EQ(run(), "");
  const Lines stored{"0.0 confidential 1>2 10 INV", "2.0 confidential 1>2 12 INV"};
  EXPECT_EQ(rows["cash_audited_payments"], stored);
  EXPECT_EQ(run(true), "");
  EXPECT_EQ(rows["cash_audited_payments"], stored);
}

TEST_F(PaymentExport, NeverMixesTokensInATable) {
  add_block({transfer_log(1, 2, 3)});
  EXPECT_EQ(run(), "");
  options.tokens[0].address = to_hex0x(test_address(kOtherCash));
  EXPECT_TRUE(run().contains("give [token.Cash] another name"));
}

TEST_F(PaymentExport, StopsAtATransferThatItCannotDecode) {
  add_block({test_log(kCash, "Transfer(address,address,uint256)", {1, 2, 3})});
  EXPECT_TRUE(run().contains("in block 0, its event Transfer cannot be decoded (wrong_topic_count)"));
}

TEST(TokenSection, PairsKeysWithPasswordsAndExplainsMistakes) {
  const std::string address = "address = 0x5FbDB2315678afecb367f032d93F642f64180aa3\n";
  const std::vector<std::pair<std::string, std::string>> cases{
      {address + "auditor_keys = a, \"b,c\"\npassword_file = p", "/d/a /d/p; /d/b,c /d/p; "},
      {address + "auditor_keys = a, /b\npassword_file = p, q", "/d/a /d/p; /b /d/q; "},
      {address + "auditor_keys = a", "expected one file for all"},
      {address + "auditor_keys = a, b, c\npassword_file = p, q", "expected one file for all"},
      {address + "account_keys = a\npassword_file = p", "set both account and account_keys"},
      {address + "account = bank\naccount_keys = a\npassword_file = p", "expected 0x and 40 hex digits"},
      {address + "account = bank\naccount_keys = a\nauditor_keys = b", "cannot be combined"},
      {address + "password_file = p", "only with auditor_keys"},
      {address + "[token.CASH]\n" + address, "cash_payments, which belongs to another section"},
      {address + "[token.-]\n" + address, "needs a name"},
      {"from_block = 1", "expected one address"},
      {"address = any", "expected 0x and 40 hex digits"},
      {"address = 0x5FbDB2315678afecb367f032d93F642f64180aA3", "checksum"},
  };
  for (const auto& [lines, expected] : cases) {
    ConfigFile file = ConfigFile::parse("[token.cash]\n" + lines, "export.ini").value();
    const auto options = read_mapping_options(file, "/d");
    std::string actual = options ? "" : options.error().text;
    if (options)
      for (const auto& [key, password] : options->tokens[0].key_files) actual += fmt::format("{} {}; ", key, password);
    EXPECT_TRUE(actual.contains(expected)) << actual;
  }
}

}  // namespace

}  // namespace hanse::exporter::mapping
