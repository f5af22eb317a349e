// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/signed_act.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse::admin {
namespace {

SignedAct sample(std::uint8_t signer) {
  SignedAct signed_act{{"chain0", "group0", 2, 100, {{Address{{1}}, 3}}, {}, 0}, {}};
  signed_act.signatures[NodeId{{signer}}] = Bytes(65, signer);
  return signed_act;
}

TEST(SignedAct, IsReadWhoeverSavedIt) {
  const std::string text = sample(1).to_text();
  for (const auto& [how, saved] : saved_by_all("# to sign until Friday\n" + text)) {
    const auto read = parse_signed_act(saved, "act.txt");
    ASSERT_TRUE(read) << how << ": " << read.error().text;
    EXPECT_EQ(read->to_text(), text) << how;
  }
}

TEST(SignedAct, NamesWhatIsWrong) {
  const auto why = [](const std::string& text) {
    const auto read = parse_signed_act(text, "act.txt");
    return read ? "" : read.error().text;
  };
  const std::string text = sample(1).to_text();
  EXPECT_NE(why("").find("[act] chain_id is missing"), std::string::npos) << why("");
  EXPECT_NE(why(text + "abc = 12\n").find("[signatures] abc must have the form"), std::string::npos);
  EXPECT_NE(why(text + "[other]\na = 1\n").find("unknown key"), std::string::npos);
  EXPECT_NE(why("[act]\nchain_id = a\ngroup_id = b\nnumber = 0\n").find("number must be a number from 1"),
            std::string::npos);
}

TEST(SignedAct, GathersSignaturesOfCopies) {
  const TemporaryFolder folder("acts");
  const auto path = [&](const char* name) { return (folder.path() / name).string(); };
  ASSERT_TRUE(write_small_file(path("a"), sample(1).to_text(), kPublicMode));
  ASSERT_TRUE(write_small_file(path("b"), sample(2).to_text(), kPublicMode));
  SignedAct other = sample(3);
  other.act.number = 3;
  ASSERT_TRUE(write_small_file(path("c"), other.to_text(), kPublicMode));
  EXPECT_EQ(load_signed_acts({path("a"), path("b")}).value().signatures.size(), 2u);
  EXPECT_FALSE(load_signed_acts({path("a"), path("c")}));
  EXPECT_FALSE(load_signed_acts({path("a"), path("d")}));
}

}  // namespace
}  // namespace hanse::admin
