// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reaches the agent on a host, and uploads releases. A host needs only sshd, a shell, tar and coreutils.
#pragma once

#include <memory>
#include <mutex>
#include <thread>

#include "apps/deploy/agent/messages.hpp"
#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/ssh/ssh_session.hpp"

namespace hanse::deploy {

// A running agent. Calls are thread-safe and run one at a time. After a connection error, every call fails.
class Connection {
 public:
  // Returns null if the host has no agent yet. Errors: unreachable, and refused for an unknown or changed host key.
  // `installation` receives a text that is equal for two hosts only if they have one install directory on one machine.
  // It is empty if the host cannot tell.
  static Result<std::unique_ptr<Connection>> open(const Deployment& deployment, const Host& host,
                                                  std::string* installation = nullptr);

  template <class Request>
  Result<typename Request::Response> call(const Request& request,
                                          std::chrono::seconds timeout = std::chrono::seconds(120)) {
    const auto response = TRY(exchange(Request::kName, encode(request), timeout));
    return decode<typename Request::Response>(response);
  }

 private:
  explicit Connection(std::unique_ptr<SshSession> session);
  Result<std::string> exchange(std::string_view name, const std::string& json, std::chrono::seconds timeout);
  Result<void> send(std::string_view bytes);

  std::unique_ptr<SshSession> session_;
  std::mutex call_mutex_, write_mutex_;
  std::optional<Error> broken_;
  std::jthread heartbeat_;
};

// Runs a shell script that has the variables install, data, sudo and user. `user` is empty for system units.
Result<std::unique_ptr<SshSession>> start_script(const Deployment& deployment, const Host& host,
                                                 const std::string& script);

struct Archive {
  std::string file, sha256;
};

// Unpacks the archive on the host unless it is already there, and checks that its binary runs. The release appears
// whole or not at all. With `provides_agent`, it also becomes the host's agent.
Result<void> upload_release(const Deployment& deployment, const Host& host, const Archive& archive,
                            bool provides_agent);

}  // namespace hanse::deploy
