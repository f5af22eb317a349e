// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse dev, and what another part of the program adds to its chain.
#pragma once
#include "management/cli/command.hpp"

namespace hanse::cli {

// Where it is wanted, the chain has two nodes at least.
struct DevExtension {
  std::function<void(Command&)> declare;  // its options
  std::function<bool()> is_wanted;
  std::function<Result<void>(const std::string& home)> prepare;   // before the nodes start
  std::function<Result<Answer>(const std::string& home)> finish;  // once they serve; its answer is shown with theirs
};

void add_dev(Commands& commands, const DevExtension& extension);

}  // namespace hanse::cli
