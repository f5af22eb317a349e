// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/config/node_config.hpp"
#include "node/config/service_config.hpp"

// A config.ini that is accepted, written as a program writes it, is accepted as the same.
FUZZ_TARGET(node_config, .per_byte = 1024) {
  using namespace hanse;
  const auto config = node::parse_node_config(as_text(input), "/node0");
  if (!config) return;
  const std::string text = node::to_text(*config);
  const auto again = node::parse_node_config(text, "/node0");
  CHECK(again && node::to_text(*again) == text);
}

FUZZ_TARGET(service_config, .per_byte = 1024) {
  using namespace hanse;
  const auto config = node::parse_service_config(as_text(input), "/rpc0");
  if (!config) return;
  const std::string text = node::to_text(*config);
  const auto again = node::parse_service_config(text, "/rpc0");
  CHECK(again && node::to_text(*again) == text);
}
