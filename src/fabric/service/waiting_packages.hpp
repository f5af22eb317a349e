// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Installs the packages that a restore has put into fabric/install, one at a time, and removes each file afterwards. A
// package that fails to install is kept for the next start.
#pragma once
#include <filesystem>

#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

std::vector<std::filesystem::path> packages_in(const std::string& folder);

// Use it only on the loop.
class WaitingPackages {
 public:
  WaitingPackages(const Peer& peer, const std::string& folder) : peer_(peer), waiting_(packages_in(folder)) {
    install_next();
  }
  WaitingPackages(const WaitingPackages&) = delete;

  const std::vector<std::string>& failures() const { return failures_; }

 private:
  void install_next();

  const Peer& peer_;
  std::vector<std::filesystem::path> waiting_;
  std::vector<std::string> failures_;
};

}  // namespace hanse::fabric
