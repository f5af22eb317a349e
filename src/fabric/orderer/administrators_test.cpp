// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/administrators.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

TEST(Administrators, AreRecognisedAsEachToolIssuesThem) {
  for (const char* subject : {"CN=ordererAdmin,OU=admin,O=Hyperledger,C=US", "CN=ann,OU=org1+OU=admin+OU=department1",
                              "CN=Admin@example.com,L=San Francisco,C=US", "CN=bank-a-admin", R"(CN=a\\,OU=admin)"})
    EXPECT_TRUE(is_administrator_subject(subject)) << subject;
}

TEST(Administrators, ExcludeUsersAndNodesWhateverTheirNames) {
  for (const char* subject :
       {"", "CN=clerk,OU=client", "CN=Admin@example.com,OU=client", "CN=bank-admin,OU=user", "CN=a,OU=client+OU=admin",
        "CN=a,OU=administrators", "CN=orderer2,OU=orderer", "CN=User1@example.com", "CN=CA server",
        R"(CN=a,OU=user,O=b\,OU=admin)", R"(CN=a\+OU=admin,OU=user)", "CN=a,O=bank-admin"})
    EXPECT_FALSE(is_administrator_subject(subject)) << subject;
}

}  // namespace
}  // namespace hanse::fabric
