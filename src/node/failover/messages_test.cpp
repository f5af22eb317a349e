// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/messages.hpp"

#include "access/site/test_wire_layout.hpp"

namespace hanse::failover {
namespace {

TEST(ReplicationWire, IsTheOneThatIsRecorded) {
  site::expect_recorded_layouts("replication_wire.txt", site::layouts_of(ReplicationWire()));
}

}  // namespace
}  // namespace hanse::failover
