// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stores of Fabric's channels in a node's folder: fabric/peer/CHANNEL and fabric/orderer/CHANNEL.
#pragma once

#include <set>
#include <string>

namespace hanse::node {

std::set<std::string> channel_stores_in(const std::string& node_folder);
bool is_channel_store(const std::string& store);

}  // namespace hanse::node
