// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "computing/precompiled/contract_fixture.hpp"

namespace hanse::precompiled {
namespace {

const Address kFiles = built_in(0x100e);
constexpr std::string_view kLink = "link(string,string,string)", kLinkVersion = "link(string,string,string,string)";

struct FileSystem : ContractFixture {
  const Address contract = vm::address(0x99);
  const std::string target = to_hex0x(contract);

  FileSystem() {
    put(contract, vm::Assembly().op({vm::STOP}));
    begin();
  }
  std::int64_t mkdir(std::string_view path) { return code(kFiles, "mkdir(string)", {path}); }
  std::int64_t touch(std::string_view path, std::string_view type) {
    return code(kFiles, "touch(string,string)", {path, type});
  }

  // "number: name/type/more name/type…"; what folders say of their files is left out.
  static std::string read(const Bytes& output) {
    abi::Reader results(output);
    std::string text = std::to_string(static_cast<std::int64_t>(results.number()->limbs[0])) + ":";
    auto files = results.list().value();
    for (std::size_t i = 0; i < files.size; ++i) {
      auto file = files.items.tuple().value();
      const auto name = file.text().value(), type = file.text().value();
      text += fmt::format(" {}/{}", name, type);
      auto more = file.list().value();
      EXPECT_TRUE(more.size == 2 || more.size == 5);
      for (std::size_t left = more.size == 2 ? 2 : 0; left > 0; --left)
        text += fmt::format("/{}", more.items.text().value());
    }
    return text;
  }
  std::string list(std::string_view path) { return read(output(kFiles, "list(string)", {path})); }
  std::string list(std::string_view path, const U256& offset, const U256& count) {
    return read(output(kFiles, "list(string,uint256,uint256)", {path, offset, count}));
  }
  Address readlink(std::string_view path) {
    return address_in(U256::from_be(output(kFiles, "readlink(string)", {path})));
  }
};

TEST_P(FileSystem, HasItsRootsFromTheBeginning) {
  EXPECT_EQ(list("/"), "0: apps/directory sys/directory tables/directory usr/directory");
  EXPECT_EQ(list("/apps"), "0:");
  EXPECT_EQ(list("/sys").substr(0, 38), "0: account_manager/link auth/link bala");
  EXPECT_EQ(list("/sys/bfs"), "0: bfs/link/000000000000000000000000000000000000100e/");
  EXPECT_EQ(readlink("/sys/table_manager"), built_in(0x1002));
  EXPECT_EQ(list("/sys/none"), "-53001:");
  for (const auto* folder : {"/", "/apps", "/sys", "/sys/bfs"}) EXPECT_EQ(mkdir(folder), -53002) << folder;
}

// Clients of FISCO BCOS look for them there. What transactions were told of the roots is in the ledger and stays as it
// is.
TEST_P(FileSystem, WhoAsksSeesTheShardsOnceThereAreAny) {
  const auto roots = [&](bool is_question) {
    const Bytes input = call_of(suite, "list(string)", {"/"});
    vm::Message call = message(kFiles, input);
    call.gas_limit = 1'000'000;
    call.is_question = is_question;
    return read(start(call)->output);
  };
  const std::string before = list("/");
  EXPECT_EQ(roots(true), before);
  EXPECT_EQ(code(built_in(0x1010), "makeShard(string)", {"orders"}), 0);
  EXPECT_EQ(roots(true), "0: apps/directory shards/directory sys/directory tables/directory usr/directory");
  EXPECT_EQ(roots(false), before);
}

TEST_P(FileSystem, EachListedFileIsPaidFor) {
  const auto gas = [&](std::string_view path) { return ask(kFiles, "list(string)", {path}).gas_used; };
  EXPECT_GT(gas("/sys"), gas("/") + 9 * 2'100);
}

TEST_P(FileSystem, FoldersAreMadeWithThoseAboveThem) {
  EXPECT_EQ(mkdir("/apps/a/b/c"), 0);
  EXPECT_EQ(mkdir("/apps/a/b"), -53002);
  EXPECT_EQ(mkdir("/apps/a/x/"), 0);
  EXPECT_EQ(list("/apps"), "0: a/directory");
  EXPECT_EQ(list("/apps//a/"), "0: b/directory x/directory");
  EXPECT_EQ(list("/apps/a/b/c"), "0:");
  EXPECT_EQ(list("/apps/a/y"), "-53001:");
}

TEST_P(FileSystem, PathsHaveTheirLimits) {
  const std::string longest = "/apps/" + std::string(122, 'a');
  EXPECT_EQ(mkdir(longest), 0);
  EXPECT_EQ(mkdir(longest + "a"), -53005);
  EXPECT_EQ(mkdir("/apps/2/3/4/5/6"), 0);
  EXPECT_EQ(mkdir("/apps/2/3/4/5/6/7"), -53005);
  EXPECT_EQ(mkdir("/apps/a-#@._Z"), 0);
  for (const auto* wrong : {"", "apps/x", "/apps/../sys/x", "/apps/.", "/apps/-a", "/apps/a b", "/apps/a\n",
                            "/apps/\xc3\xa4", "/sys/x", "/new"})
    EXPECT_EQ(mkdir(wrong), -53005) << wrong;
  EXPECT_EQ(mkdir("/shards/a"), -53003);
  EXPECT_EQ(list("/apps/.."), "-53005:");
}

TEST_P(FileSystem, FoldersAreReadPageByPage) {
  for (int i = 0; i < 70; ++i) ASSERT_EQ(mkdir(fmt::format("/usr/{:02}", i)), 0);
  EXPECT_EQ(list("/usr", 0, 2), "68: 00/directory 01/directory");
  EXPECT_EQ(list("/usr", 67, 2), "1: 67/directory 68/directory");
  EXPECT_EQ(list("/usr", 69, 9), "0: 69/directory");
  EXPECT_EQ(list("/usr", 70, 9), "0:");
  EXPECT_EQ(list("/usr", U256::from_be(Bytes(32, 0xff)), U256::from_be(Bytes(32, 0xff))), "0:");
  EXPECT_EQ(list("/", 3, 1), "0: usr/directory");
  EXPECT_EQ(list("/none", 0, 1), "-53001:");
}

TEST_P(FileSystem, ContractsGetNamesAndVersions) {
  EXPECT_EQ(code(kFiles, kLinkVersion, {" Hello ", "1.0", target, "[]"}), 0);
  EXPECT_EQ(readlink("/apps/Hello/1.0"), contract);
  EXPECT_EQ(list("/apps/Hello"), "0: 1.0/link");
  EXPECT_EQ(list("/apps/Hello/1.0"), fmt::format("0: 1.0/link/{}/[]", to_hex(contract)));
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello", "1.0", target.substr(2), "[1]"}), 0) << "it may point elsewhere later";
  EXPECT_EQ(list("/apps/Hello/1.0", 0, 500), fmt::format("0: 1.0/link/{}/[1]", to_hex(contract)));
  EXPECT_EQ(list("/apps/Hello/1.0/1.0"), "-53001:");
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello", "2.0", to_hex0x(vm::address(0x98)), ""}), -51202)
      << "nothing is there";
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello", "2.0", to_hex0x(sender), ""}), -51202) << "nobody's code";
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello", "2.0", "0x12", ""}), -51202);
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hel/lo", "2.0", target, ""}), -51202);
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello", "", target, ""}), -53005);
  EXPECT_EQ(code(kFiles, kLinkVersion, {"Hello/1.0", "2", target, ""}), -51202);
}

TEST_P(FileSystem, LinksStandUnderApps) {
  EXPECT_EQ(code(kFiles, kLink, {"/tools/x", target, ""}), 0);
  EXPECT_EQ(code(kFiles, kLink, {"/apps/tools/y", target, ""}), 0);
  EXPECT_EQ(list("/apps/tools"), "0: x/link y/link");
  EXPECT_EQ(readlink("/apps/tools/y"), contract);
  EXPECT_EQ(readlink("/apps/tools"), Address{});
  EXPECT_EQ(readlink("nothing"), Address{});
  EXPECT_EQ(code(kFiles, kLink, {"tools", target, ""}), -53002) << "a folder stays one";
  EXPECT_EQ(code(kFiles, kLink, {"tools/x/z", target, ""}), -53003) << "a link is no folder";
  EXPECT_EQ(code(kFiles, kLink, {"/../x", target, ""}), -53005);
  EXPECT_EQ(code(kFiles, kLink, {"/shards/x", target, ""}), -53005);
  EXPECT_EQ(mkdir("/apps/tools/x/z"), -53003);
}

TEST_P(FileSystem, FilesAreTouched) {
  EXPECT_EQ(touch("/apps/d", "directory"), 0);
  EXPECT_EQ(touch("/apps/d", "directory"), 0);
  EXPECT_EQ(touch("/apps/d", "link"), -53002);
  EXPECT_EQ(touch("/apps/d/c", "contract"), 0);
  EXPECT_EQ(list("/apps/d"), "0: c/contract");
  EXPECT_EQ(touch("/apps/d/c", "socket"), -53006);
  EXPECT_EQ(touch("/sys/x", "link"), -53005);
}

TEST_P(FileSystem, TablesAreFilesToo) {
  EXPECT_EQ(code(built_in(0x1002), "createKVTable(string,string,string)", {"kv", "k", "v"}), 0);
  EXPECT_EQ(list("/tables"), "0: kv/link");
  const Address table = readlink("/tables/kv");
  EXPECT_EQ(list("/tables/kv"), fmt::format("0: kv/link/{}/", to_hex(table)));
  EXPECT_EQ(output(table, "get(string)", {"k"}), abi::encode({U256(0), ""}));
  EXPECT_EQ(code(kFiles, kLinkVersion, {"kv", "1", to_hex(table), ""}), 0) << "a table is a contract";
  EXPECT_EQ(refusal(built_in(0x1002), "createKVTable(string,string,string)", {"kv/below", "k", "v"}),
            "Create table error.");
}

TEST_P(FileSystem, AConstructorNamesItsOwnContract) {
  const vm::Callee callee{.to = kFiles, .from = vm::address(0x55), .gas = 1'000'000'000, .depth = 1};
  const std::string own = to_hex(callee.from);
  vm::Callee call = callee;
  const Bytes input = call_of(suite, kLinkVersion, {"me", "1", own, ""});
  call.input = input;
  EXPECT_EQ(visit(call)->output, abi::encode({U256(0)}));
  EXPECT_EQ(readlink("/apps/me/1"), callee.from);
}

INSTANTIATE_TEST_SUITE_P(Both, FileSystem, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
