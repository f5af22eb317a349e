// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds chaincode with the toolchain in PATH (go, npm, mvn or gradle) and runs it as a process that dials the peer.
#pragma once
#include <sys/types.h>

#include <chrono>
#include <stop_token>
#include <utility>
#include <vector>

#include "fabric/chaincode/chaincode_sandbox.hpp"

namespace hanse::fabric {

struct ChaincodeProgram {
  std::string type;        // One of golang, node and java.
  std::string source;      // The source directory.
  std::string path;        // The main package of a Go program. Empty means the source directory.
  std::string output;      // The directory for build output that is kept outside the source.
  bool is_edited = false;  // True if the source is a developer's working directory, not an unpacked package.
};

// A command that runs in the source directory. Leading NAME=VALUE arguments set environment variables.
using Argv = std::vector<std::string>;
std::vector<Argv> build_steps(const ChaincodeProgram& program);
Argv start_command(const ChaincodeProgram& program, const std::string& peer_address);

// Detects the chaincode type from go.mod, package.json, pom.xml or build.gradle.
Result<std::string> type_of_source(const std::string& folder);

// Runs the build steps. Errors: not_found, timeout, execution_failed (with the start and end of the build output).
Result<void> build(const ChaincodeProgram& program, const std::stop_token& stop);
// Does the same in a sandbox, and replaces `log_file` with the output of each step.
Result<void> build(const ChaincodeProgram& program, const ChaincodeSandbox& sandbox, const std::string& log_file,
                   const std::stop_token& stop);

// Returns the whole file if it is small, and otherwise only its start and its end.
std::string read_both_ends(const std::string& path);
// Returns the start and the end of a build's output, with paths relative to `source`.
std::string excerpt_of(std::string_view said, const std::string& source);

// A running chaincode, or a script of an external builder. The destructor kills the process and its children.
class ChaincodeProcess {
 public:
  struct Peer {
    std::string address, msp_id;
    std::string name;      // The chaincode registers under this name.
    std::string log_file;  // Output is appended to this file. If empty, the process inherits stdout and stderr.
  };

  // A process in a sandbox needs a log file.
  static Result<ChaincodeProcess> start(const ChaincodeProgram& program, const Peer& peer,
                                        const ChaincodeSandbox* sandbox = nullptr);
  // Starts a command with this environment. An empty `directory` means the sandbox's home directory, or else the node's
  // working directory.
  static Result<ChaincodeProcess> start(Argv argv, Argv environment, const std::string& directory,
                                        const std::string& log_file, const ChaincodeSandbox* sandbox);
  ChaincodeProcess(ChaincodeProcess&& other) noexcept
      : pid_(std::exchange(other.pid_, 0)), sandbox_(std::move(other.sandbox_)) {}
  ~ChaincodeProcess();
  bool has_ended() const;
  // Blocks until the process ends. Returns false if the deadline or a stop request comes first.
  bool wait_until(std::chrono::steady_clock::time_point deadline, const std::stop_token& stop = {}) const;
  // Sends SIGTERM to the process, but not to its children.
  void terminate() const;
  // Returns the wait status of a process that has ended. Its children keep running only if it has no sandbox.
  int reap() &&;

 private:
  explicit ChaincodeProcess(pid_t pid) : pid_(pid) {}
  explicit ChaincodeProcess(std::unique_ptr<Sandbox> sandbox) : pid_(sandbox->pid()), sandbox_(std::move(sandbox)) {}
  pid_t pid_;
  std::unique_ptr<Sandbox> sandbox_;
};

}  // namespace hanse::fabric
