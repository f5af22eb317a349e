// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One run of the system's ssh, so that the user's configuration, agent, jump hosts and certificates apply. The remote
// command is always `sh`, and a script arrives on its standard input: ssh would pass arguments through a shell that may
// be of any kind. Host keys are always checked strictly.
#pragma once

#include <sys/types.h>

#include <memory>

#include "apps/deploy/agent/line_stream.hpp"

namespace hanse::deploy {

struct SshTarget {
  std::string destination, config_file;
};

class SshSession {
 public:
  // Starts ssh and sends the script. The shell may read ahead, so send nothing more until the script has printed a
  // marker. Errors: not_found (there is no ssh), io.
  static Result<std::unique_ptr<SshSession>> start(const SshTarget& target, const std::string& script);
  ~SshSession();
  SshSession(const SshSession&) = delete;
  SshSession& operator=(const SshSession&) = delete;

  LineStream& stream() { return stream_; }
  // Signals the end of the input to the script.
  void close_input() const;
  // Skips what login scripts print, and returns the next line that starts with "hanse-deploy ".
  Result<std::string> read_marker(std::chrono::seconds timeout);
  // Returns the stream's error with what ssh or the script reported. The code is Code::refused if the host key is
  // unknown or has changed.
  Error explain(const Error& error) const;

 private:
  SshSession(SshTarget target, pid_t pid, int socket, int errors);

  SshTarget target_;
  pid_t pid_;
  int socket_, errors_;
  LineStream stream_;
};

}  // namespace hanse::deploy
