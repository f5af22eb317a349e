// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files by which an interrupted `hanse channel new` resumes, and by which `hanse doctor` recognises it.
#pragma once
#include <string_view>

namespace hanse::fabric {

// A directory in the chain's organizations/ with the fabric.ini of each node, named after the node. It is removed once
// all nodes have theirs.
inline constexpr const char* kStagedSettings = "unfinished";

// The chain's directory has a new channel's first block under this suffix until all nodes have been given the block.
inline constexpr std::string_view kUnfinishedBlock = ".block.joining";

}  // namespace hanse::fabric
