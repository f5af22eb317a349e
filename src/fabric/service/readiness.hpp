// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a load balancer may send a channel's clients to this node. On the loop.
#pragma once
#include "fabric/service/credentials.hpp"
#include "fabric/service/problems.hpp"

namespace hanse::fabric {

class Readiness {
 public:
  explicit Readiness(std::span<const CertificateValidity> certificates) : certificates_(certificates) {}  // they outlive it

  // Of every channel a line for each error among its `problems`, for a role that has yet to meet the others or to catch
  // up, and for each of the node's own certificates that is out of date.
  std::map<std::string, std::string> evaluate(const Roles& roles, const ChannelProblems& problems, TimeMs steady_ms);

 private:
  std::span<const CertificateValidity> certificates_;
  std::map<std::string, TimeMs> settled_at_ms_;
};

}  // namespace hanse::fabric
