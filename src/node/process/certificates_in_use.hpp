// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The certificates of a node as it read them last, for its problems and its metrics. Any thread.
#pragma once

#include <mutex>

#include "base/metrics.hpp"
#include "node/folder/certificates.hpp"

namespace hanse::node {

class CertificatesInUse {
 public:
  // Nothing changes where one cannot be read: that keeps the gateway from starting.
  void refresh(const NodeConfig& settings, Registry& metrics);
  void set_refusal(std::string why);  // of the newest files; empty: they were taken
  std::pair<std::vector<NetworkFacts::Certificate>, std::string> now() const;

 private:
  mutable std::mutex mutex_;
  std::vector<NetworkFacts::Certificate> certificates_;
  std::string refusal_;
};

}  // namespace hanse::node
