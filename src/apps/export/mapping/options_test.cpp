// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "apps/export/mapping/group_mapper.hpp"
#include "base/temporary_folder.hpp"
#include "testing/saved_text.hpp"

namespace hanse::exporter::mapping {
namespace {

// Returns the name of the last table, or the error.
std::string last_table(const std::string& lines, const std::string& directory = ".") {
  ConfigFile file = ConfigFile::parse("[contract.MyToken]\n" + lines, "export.ini").value();
  const auto options = read_mapping_options(file, directory);
  if (!options) return options.error().text;
  EXPECT_TRUE(file.check_all_read());
  return make_group_mapper(*options, {}, 0, {}).value()->tables().back()->name;
}

TEST(MappingOptions, ReadsEveryFormOfAbiInEveryEncoding) {
  const TemporaryFolder directory("abi");
  const std::string json = "[{\"type\":\"receive\"},\n{\"type\":\"event\",\"name\":\"Paid\",\"inputs\":[]}]\n";
  const std::vector<std::string> forms{json, R"({"bytecode":{},"abi":)" + json + "}",
                                       R"({"output":{"abi":)" + json + "}}", R"x({"abi":"[\"event Paid()\"]"})x",
                                       "// 注释\nevent Paid();\n"};
  for (const std::string& form : forms) {
    for (const Saved& saved : saved_by_all(form)) {
      std::ofstream(directory.path() / "my, token.json") << saved.bytes;
      EXPECT_EQ(last_table("abi = my, token.json\naddress = any", directory.path()), "my_token_evt_paid") << saved.way;
    }
  }
}

TEST(MappingOptions, SelectsTablesAndExplainsMistakes) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"address = any\nmethods = get", "my_token_call_get"},
      {"address = /token\nevents = New(address, uint)", "my_token_evt_new"},
      {"address = any\nevents = none\n[tables]\ntokens = false", "coin_gaps"},
      {"", "has no address"},
      {"adress = any", "unknown key"},
      {"address = 0x12", "expected 0x and 40 hex digits"},
      {"address = 0x5FbDB2315678afecb367f032d93F642f64180aA3", "checksum"},
      {"address = any\nevents = Old", "available: New"},
      {"address = any\nabi = missing.json", "cannot read"},
      {"factory = bank.New.child", "no section [contract.bank]"},
      {"factory = MyToken.New.n", "available: child"},
      {"factory = New.child", "CONTRACT.EVENT.PARAMETER"},
      {"address = any\n[contract.my-token]", "same table prefix"},
  };
  for (const auto& [lines, expected] : cases) {
    const std::string actual =
        last_table("signatures = event New(address child, uint n); function get() view\n" + lines);
    EXPECT_TRUE(actual.contains(expected)) << actual;
  }
}

}  // namespace

}  // namespace hanse::exporter::mapping
