// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/consortium.hpp"

#include <gtest/gtest.h>

#include "admin/chain/test_organisations.hpp"
#include "admin/layout/local_node.hpp"

namespace hanse::admin {
namespace {

TEST(Consortium, AssemblyNeedsTheRequestOfEveryLocalNode) {
  TestOrganisations banks;
  const std::string own = banks.request("bank-a");
  AssembleRequest request{.folder = banks.folder("bank-a"), .requests = {banks.request("bank-b")}};
  const auto incomplete = assemble_chain(request);
  ASSERT_FALSE(incomplete);
  EXPECT_EQ(incomplete.error().code, Code::bad_config);

  request.requests.push_back(own);
  const auto complete = assemble_chain(request);
  ASSERT_TRUE(complete) << complete.error().text;
  EXPECT_EQ(complete->assembly.nodes.size(), 2u);
}

TEST(Consortium, ANodeWithoutItsLinksVotesWithTheOrganisationsKeyOfEachSuite) {
  TestOrganisations banks;
  ASSERT_TRUE(assemble_chain({.folder = banks.folder("bank-a"), .requests = {banks.request("bank-a")}}));
  const LocalNode restored = load_node(banks.folder("bank-a/node0")).value();
  ASSERT_EQ(restored.config.groups.size(), 2U);
  for (const node::GroupFolder& group : restored.config.groups) {
    const std::string link = governance_key_file(group);
    const std::filesystem::path key = std::filesystem::canonical(link);
    ASSERT_TRUE(std::filesystem::is_symlink(link));
    std::filesystem::remove(link);
    EXPECT_EQ(std::filesystem::weakly_canonical(governance_key_file(group)), key);
  }
}

TEST(Consortium, ARequestForAnotherChainIsNotTrusted) {
  TestOrganisations banks;
  banks.request("bank-a");
  banks.plan.chain_id = "other";
  const auto trusted = trust_organisation({.folder = banks.folder("bank-a"), .who = banks.request("bank-b")});
  ASSERT_FALSE(trusted);
  EXPECT_TRUE(trusted.error().text.contains("is for chain other")) << trusted.error().text;
}

}  // namespace
}  // namespace hanse::admin
