// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/test_wire_layout.hpp"

namespace hanse::site {
namespace {

TEST(SiteWire, IsTheOneThatIsWrittenDown) {
  const std::string present = "head " + layout_of(port::Head()) + '\n' + layouts_of(LinkWire()) +
                              layouts_of(port::NodeWire()) + layouts_of(port::HealthWire()) + layouts_of(AmopWire()) +
                              layouts_of(ToRpcWire()) + layouts_of(FromGatewayWire()) + layouts_of(ToGatewayWire());
  expect_recorded_layouts("site_wire.txt", present);
}

}  // namespace
}  // namespace hanse::site
