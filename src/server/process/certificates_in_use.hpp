// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The certificates that a node last loaded, for health reports and metrics. Thread-safe.
#pragma once

#include <mutex>

#include "base/metrics.hpp"
#include "node/config/certificates.hpp"

namespace hanse::node {

class CertificatesInUse {
 public:
  // Rereads the files and updates the metrics. An unreadable file changes nothing here; the gateway fails on it.
  void refresh(const NodeConfig& settings, Registry& metrics);
  void set_refusal(std::string why);  // Records why the newest files were rejected; empty if they were accepted.
  std::pair<std::vector<NetworkFacts::Certificate>, std::string> now() const;

 private:
  mutable std::mutex mutex_;
  std::vector<NetworkFacts::Certificate> certificates_;
  std::string refusal_;
};

}  // namespace hanse::node
