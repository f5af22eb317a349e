// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A standby opens its ports only when it takes over, which is too late to find that a certificate or key is damaged.
// This class loads those files whenever they change, tries the ports, and reports what would fail.
//
// It also remembers the last usable TLS certificates and keys, as a primary keeps those that it has loaded. It never
// puts back a CA bundle or a revocation list, because an older one could admit a peer that has been shut out.
#pragma once

#include <map>

#include "node/config/certificates.hpp"

namespace hanse::node {

// Reads those keys of config.ini again that a standby applies when it takes over. An invalid file changes nothing.
void apply_takeover_settings(NodeConfig& settings);

class TakeoverCheck {
 public:
  // Unless `checks_now` is set, it reads the files at most once a second.
  void update(const NodeConfig& settings, TimeMs steady_ms, bool checks_now);
  // Puts back each certificate and key that no longer form a pair, and keeps the damaged file as NAME.damaged. It does
  // not recreate a deleted file, or touch a link or a file outside the node's directory.
  void repair(const NodeConfig& settings, const Log& log) const;
  std::string obstacle() const;  // Returns the first reason why a takeover would fail, or an empty text.
  bool has_busy_port() const { return !port_error_.empty(); }  // Unlike a file, repair() cannot fix that.

 private:
  using Files = std::map<std::string, std::string>;  // The bytes of each readable file, by path.

  std::optional<TimeMs> updated_ms_;
  Files usable_;  // As they were when the check last passed.
  std::string error_, port_error_;
  std::vector<NetworkFacts::Certificate> certificates_;
};

}  // namespace hanse::node
