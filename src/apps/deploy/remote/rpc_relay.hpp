// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets a command that signs with the organisation's keys run on the operator's machine. The relay is a native port on
// loopback that passes each JSON-RPC request to a node through its agent, with the checks of remote_group.hpp. Other
// users of the machine can reach loopback too, so it answers only at a random path.
#pragma once

#include <memory>

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

class RpcRelay {
 public:
  // Chooses the best node of the group, or of the first group if `group` is empty. Errors: unreachable (no node serves
  // it), and those of Fleet::connect().
  static Result<std::unique_ptr<RpcRelay>> start(Deployment deployment, const std::string& group);
  ~RpcRelay();

  // The URL is a secret, so it must not leave this process.
  std::string url() const;
  const std::string& group() const;

 private:
  struct Impl;
  explicit RpcRelay(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::deploy
