// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_audit.hpp"

#include "access/auth/audit/audit_log.hpp"
#include "admin/access/test_access_chain.hpp"

namespace hanse::admin {
namespace {

TEST(DoctorAudit, ReportsTheLostLogOfAStoppedServiceUntilItIsAcknowledged) {
  const TestAccessChain chain({.form = Form::pro});
  const std::string log = auth::audit_directory(chain.at("node0/rpc1"));
  const auto findings = [&] {
    Findings found;
    look_at_audit_logs(chain.at("node0"), found);
    return found;
  };
  ASSERT_TRUE(auth::append_audit_event(log, {}));
  EXPECT_TRUE(findings().empty());
  std::filesystem::remove_all(log);
  ASSERT_EQ(findings().size(), 1U);
  EXPECT_TRUE(findings().front().text.starts_with("rpc1: the audit log was found incomplete"));
  ASSERT_TRUE(auth::acknowledge_audit_loss(log, {}));
  EXPECT_TRUE(findings().empty());
}

}  // namespace
}  // namespace hanse::admin
