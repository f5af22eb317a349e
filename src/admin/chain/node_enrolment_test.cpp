// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/node_enrolment.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "admin/chain/organisation.hpp"
#include "base/temporary_folder.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

struct NodeEnrolment : testing::Test {
  void SetUp() override {
    ASSERT_TRUE(write_organisation(organisation, "bank-a", {Suite::standard, Suite::sm}));
    draft = draft_request(organisation, {.groups = {{"second", Suite::sm}, {"first", Suite::standard}}}).value();
    draft.node = "node0";
    draft.address = "10.0.0.1:30300";
  }

  TemporaryFolder root{"enrolment"};
  std::string organisation = root.path() / "bank-a", node = root.path() / "node0";
  NodeRequest draft;
};

TEST_F(NodeEnrolment, BecomesARequestOnlyOnceApproved) {
  const std::string enrolment = enrol_node(node, draft).value();
  EXPECT_FALSE(read_request(enrolment, "enrolment"));
  const std::string text = approve_enrolment(organisation, enrolment, "enrolment").value();
  EXPECT_EQ(read_request(text, "request").value(), read_enrolment(enrolment, "enrolment").value());
}

TEST_F(NodeEnrolment, KeepsItsKeysWhenRepeated) {
  const NodeRequest first = read_enrolment(enrol_node(node, draft).value(), "first").value();
  EXPECT_EQ(read_enrolment(enrol_node(node, draft).value(), "second").value(), first);
}

TEST_F(NodeEnrolment, CreatesNoKeyWhereDataExists) {
  std::filesystem::create_directories(node + "/groups/first/data");
  EXPECT_EQ(enrol_node(node, draft).error().code, Code::refused);
}

TEST_F(NodeEnrolment, IsNotApprovedIfModified) {
  std::string enrolment = enrol_node(node, draft).value();
  enrolment.replace(enrolment.find("10.0.0.1"), 8, "10.0.0.2");
  EXPECT_EQ(approve_enrolment(organisation, enrolment, "enrolment").error().code, Code::bad_signature);
}

TEST_F(NodeEnrolment, IsNotApprovedByAnotherOrganisation) {
  const std::string other = root.path() / "bank-b";
  ASSERT_TRUE(write_organisation(other, "bank-b", {Suite::standard}));
  EXPECT_EQ(approve_enrolment(other, enrol_node(node, draft).value(), "enrolment").error().code, Code::bad_certificate);
}

TEST_F(NodeEnrolment, RequestsACertificateForTheKeyThatExists) {
  const std::string file = node + "/conf/tls.key";
  ASSERT_TRUE(request_certificate(file, "node0", Suite::standard));
  const std::string key = read_small_file(file).value();
  const std::string request = request_certificate(file, "node0", Suite::standard).value();
  const x509::Identity authority = load_organisation(organisation).value().authority;
  const auto certificate = x509::answer_request(authority, request, "", x509::Usage::node, x509::Validity::days(1));
  EXPECT_TRUE(x509::certifies_key(certificate.value(), key));
}

}  // namespace
}  // namespace hanse::admin
