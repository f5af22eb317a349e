// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Groups that `hanse group new` has proposed, and that no node of the folder has joined. No node starts a group because
// a committee has voted, so their founder has to hear what became of them.
#pragma once

#include "codec/json_writer.hpp"
#include "management/admin/chain/local_node.hpp"

namespace hanse::admin {

// A line for each genesis in `folder` whose proposal is open or has passed, as far as a node that runs can tell. In
// JSON they are the member "proposed" of `object`.
std::string list_proposed_groups(const std::string& folder, JsonWriter& object);

}  // namespace hanse::admin
