// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse dev`, and the hook through which Fabric extends its chain.
#pragma once
#include "cli/command.hpp"

namespace hanse::cli {

// An enabled extension raises the node count to at least two.
struct DevExtension {
  std::function<void(Command&)> declare;  // its options
  std::function<bool()> is_wanted;
  std::function<Result<void>(std::size_t node_count)> choose_free_ports;
  std::function<Result<void>(const std::string& home)> prepare;   // before the nodes start
  std::function<Result<Answer>(const std::string& home)> finish;  // after they start; printed with the banner
};

void add_dev(Commands& commands, const DevExtension& extension);

}  // namespace hanse::cli
