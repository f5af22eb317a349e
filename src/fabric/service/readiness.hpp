// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a load balancer may send a channel's clients to this node. Use it only on the loop.
#pragma once
#include "fabric/service/credentials.hpp"
#include "fabric/service/problems.hpp"

namespace hanse::fabric {

class Readiness {
 public:
  // `certificates` must outlive this object.
  explicit Readiness(std::span<const CertificateValidity> certificates) : certificates_(certificates) {}

  // Returns why each channel is not ready, with one line per reason: an error in `problems`, a role that has not yet
  // connected or caught up, or a certificate of this node outside its validity period.
  std::map<std::string, std::string> evaluate(const Roles& roles, const ChannelProblems& problems, TimeMs steady_ms);

 private:
  std::span<const CertificateValidity> certificates_;
  std::map<std::string, TimeMs> settled_at_ms_;
};

}  // namespace hanse::fabric
