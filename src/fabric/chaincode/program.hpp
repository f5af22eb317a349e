// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chaincode as a program of this machine, built by the toolchain in PATH: go, npm, or mvn or gradle. It dials the peer.
#pragma once
#include <sys/types.h>

#include <stop_token>
#include <utility>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric {

struct ChaincodeProgram {
  std::string type;        // golang, node or java
  std::string source;      // its folder
  std::string path;        // of a Go program's main package; empty: the folder itself
  std::string output;      // a folder for what is built beside the source
  bool is_edited = false;  // a developer's own folder, not that of a package
};

// Each is run in the source's folder. A word NAME=VALUE before the program's name sets a variable.
using Argv = std::vector<std::string>;
std::vector<Argv> build_steps(const ChaincodeProgram& program);
Argv start_command(const ChaincodeProgram& program, const std::string& peer_address);

Result<std::string> type_of_source(const std::string& folder);  // by go.mod, package.json, pom.xml or build.gradle

// Errors: execution_failed with the beginning and the end of what the toolchain said, not_found, timeout.
Result<void> build(const ChaincodeProgram& program, const std::stop_token& stop);

// Ends with its owner, with all that it has started.
class ChaincodeProcess {
 public:
  struct Peer {
    std::string address, msp_id;
    std::string name;      // that it registers with
    std::string log_file;  // is appended to; empty: the chaincode inherits stdout and stderr
  };

  static Result<ChaincodeProcess> start(const ChaincodeProgram& program, const Peer& peer);
  ChaincodeProcess(ChaincodeProcess&& other) noexcept : pid_(std::exchange(other.pid_, 0)) {}
  ~ChaincodeProcess();
  bool has_ended() const;

 private:
  explicit ChaincodeProcess(pid_t pid) : pid_(pid) {}
  pid_t pid_;
};

}  // namespace hanse::fabric
