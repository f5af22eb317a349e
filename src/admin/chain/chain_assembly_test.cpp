// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_assembly.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "admin/chain/test_organisations.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "keys/key_file.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::admin {
namespace {

using Files = std::vector<std::string>;

std::string refusal(const TestOrganisations& all, const Files& files) {
  const auto assembly = all.assemble(files);
  return assembly ? "" : assembly.error().text;
}

TEST(ChainAssembly, IsTheSameForAllWhateverTheOrder) {
  TestOrganisations all;
  Files files{all.request("bank-c", 1'700'000'000'300), all.request("bank-a", 1'700'000'000'100),
              all.request("bank-b", 9'999'999'999'999)};
  std::ranges::sort(files);
  const Assembly first = all.assemble(files).value();
  do {
    const Assembly other = all.assemble(files).value();
    EXPECT_EQ(to_text(other.chain), to_text(first.chain));
  } while (std::ranges::next_permutation(files).found);
  ASSERT_EQ(first.chain.groups.size(), 2u);
  EXPECT_EQ(first.chain.groups[0].config.group_id, "group0");
  EXPECT_EQ(first.chain.groups[0].timestamp_ms, 1'700'000'000'300) << "one clock is years ahead";
  EXPECT_EQ(first.chain.groups[1].config.web3_chain_id, first.chain.groups[0].config.web3_chain_id + 1);
  EXPECT_EQ(split_certificates(first.chain.authorities).size(), 3u);
  EXPECT_EQ(spoken_digest(first.chain.groups[0]).size(), 49u);
  EXPECT_NE(spoken_digest(first.chain.groups[0]), spoken_digest(first.chain.groups[1]));
}

TEST(ChainAssembly, GivesEachChainItsOwnIds) {
  TestOrganisations all;
  const Files one{all.request("bank-a")}, another{all.request("bank-a")};
  const GroupConfig first = all.assemble(one).value().chain.groups.at(0).config;
  const GroupConfig second = all.assemble(another).value().chain.groups.at(0).config;
  EXPECT_NE(first.chain_id, second.chain_id);
  EXPECT_NE(first.web3_chain_id, second.web3_chain_id);
  EXPECT_EQ(chain_name_of(first.chain_id), "chain0");
  all.plan.fund_test_accounts = true;
  const GroupConfig test = all.assemble(one).value().chain.groups.at(0).config;
  EXPECT_EQ(test.chain_id, "chain0");
  EXPECT_EQ(test.web3_chain_id, 20'200U);
}

TEST(ChainAssembly, AnOrganisationHasOneVoteForAllItsNodes) {
  TestOrganisations all;
  const Files files{all.request("bank-a"), all.request("bank-b"), all.request("bank-a")};
  const Assembly assembly = all.assemble(files).value();
  EXPECT_EQ(assembly.nodes[1].node, "node1");
  EXPECT_EQ(split_certificates(assembly.chain.authorities).size(), 2u);
  for (const Genesis& genesis : assembly.chain.groups) {
    EXPECT_EQ(genesis.config.sealers.size(), 3u);
    ASSERT_EQ(genesis.committee.governors.size(), 2u);
    const auto key = load_key_file(all.folder("bank-a") + "/" + governor_file(genesis.config.suite));
    EXPECT_EQ(genesis.committee.governors[0].account, address_of(key->suite, key->public_key));
  }
}

TEST(ChainAssembly, NamesTheRequestsThatDoNotFitTogether) {
  TestOrganisations all;
  const std::string a = all.request("bank-a"), b = all.request("bank-b");
  EXPECT_NE(refusal(all, {a, b, a}).find("the same node key in group group0"), std::string::npos);
  EXPECT_NE(refusal(all, {}).find("no request"), std::string::npos);

  TestOrganisations others;
  others.plan.p2p_port += 50;
  EXPECT_NE(refusal(all, {a, others.request("bank-a")}).find("different CAs for bank-a"), std::string::npos);
  others.plan.chain_id = "chain1";
  EXPECT_NE(refusal(all, {a, others.request("bank-d")}).find("is for chain chain1"), std::string::npos);
  others.plan.chain_id = "chain0";
  others.plan.groups.pop_back();
  EXPECT_NE(refusal(all, {a, others.request("bank-e")}).find("is for groups group1 (sm)"), std::string::npos);
}

TEST(ChainAssembly, RefusesOneAddressForTwoNodes) {
  TestOrganisations all, others;
  EXPECT_NE(refusal(all, {all.request("bank-a"), others.request("bank-b")}).find("the same address, 127.0.0.1:30400"),
            std::string::npos);
}

// The second request of one folder from which the account was taken away meanwhile.
TEST(ChainAssembly, RefusesAnOrganisationThatChangedItsGovernor) {
  TestOrganisations all;
  const std::string first = all.request("bank-a");
  std::filesystem::remove(all.folder("bank-a") + "/governor.pem");
  EXPECT_NE(refusal(all, {first, all.request("bank-a")}).find("different governor accounts in group group0"),
            std::string::npos);
}

TEST(ChainAssembly, CanBeToldToANewcomer) {
  TestOrganisations all;
  const Invitation chain = all.assemble({all.request("bank-a"), all.request("bank-b")}).value().chain;
  const std::string text = to_text(chain);
  const auto read = read_invitation(text, "an invitation");
  ASSERT_TRUE(read) << read.error().text;
  EXPECT_EQ(to_text(*read), text);
  EXPECT_EQ(read->groups[1].config, chain.groups[1].config);
  EXPECT_EQ(read->peers, chain.peers);
  for (const std::size_t size : {std::size_t{0}, text.size() / 4, text.find("-----BEGIN")})
    EXPECT_FALSE(read_invitation(text.substr(0, size), "an invitation")) << size;
}

}  // namespace
}  // namespace hanse::admin
