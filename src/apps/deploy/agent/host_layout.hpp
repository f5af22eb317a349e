// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where the agent keeps things on a host, and as which user it touches them.
//
//   INSTALL/releases/DIGEST/      an unpacked release, which never changes
//   INSTALL/current               a link to the release that was installed last, for commands that people run
//   INSTALL/agent-PROTOCOL        a link to the release that provides the agent
//   INSTALL/state/NAME/           a process's record.json, pending.json, and copies in edited/ and replaced/
//   INSTALL/state/revision-ORG    the revision of the organisation's directory that was applied last
//   INSTALL/state/lock
//   DATA/NAME/                    the process's directory
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::deploy {

constexpr const char* kServiceUser = "hanse";

struct HostLayout {
  std::string install_directory, data_directory;
  std::string unit_directory;
  bool has_user_units = false;  // Processes run as the login user, under that user's systemd instance.

  std::string release(const std::string& digest) const { return install_directory + "/releases/" + digest; }
  std::string state(const std::string& process) const { return install_directory + "/state/" + process; }
  std::string revision_file(const std::string& organisation) const { return state("revision-" + organisation); }
  std::string directory(const std::string& process) const { return data_directory + "/" + process; }
  std::string unit_file(const std::string& process) const { return unit_directory + "/" + unit_name(process); }
  static std::string unit_name(const std::string& process) { return "hanse@" + process + ".service"; }
};

// Creates the service user and the process's directory if they are missing. Errors: io.
Result<void> create_process_directory(const HostLayout& layout, const std::string& process);

// Creates the service user if it is missing, and makes it the owner of the directory and its contents. Errors: io.
Result<void> give_to_service_user(const HostLayout& layout, const std::string& directory);

// Creates `path` for the owner of the process's directory. An existing directory is not changed. Errors: io, also if
// that user cannot write to it.
Result<void> create_writable_directory(const HostLayout& layout, const std::string& process, const std::string& path);

// While it exists, this thread accesses files as the owner of `directory`. Root must not follow links that a
// compromised node has placed in its own directory. Other users, or an absent directory, cause no switch.
// If an access blocks, for example on a named pipe, the agent ends after two minutes, which releases its lock.
// For any user, the files that are created meanwhile are accessible only to their owner.
class AsOwnerOf {
 public:
  explicit AsOwnerOf(const std::string& directory);
  ~AsOwnerOf();
  AsOwnerOf(const AsOwnerOf&) = delete;
  AsOwnerOf& operator=(const AsOwnerOf&) = delete;

 private:
  unsigned previous_umask_;
  bool is_switched_ = false;
};

// What happens to a child and its descendants if the operator's connection ends first.
enum class OnDisconnect : std::uint8_t { finish, kill };

// Runs `work` in a child process that has only the rights of the directory's owner, and returns its result. Use it for
// anything that loads a key, because a key file can name a library to load. The child is killed after `timeout_s`.
Result<std::string> run_as_owner(const std::string& directory, unsigned timeout_s,
                                 const std::function<Result<std::string>()>& work,
                                 OnDisconnect on_disconnect = OnDisconnect::finish);

// Does the same for work that returns no text.
Result<void> change_as_owner(const std::string& directory, unsigned timeout_s,
                             const std::function<Result<void>()>& work);

// Runs a system program and returns its output. Errors: io, with the program's own message; not_found; timeout.
Result<std::string> run_tool(const std::vector<std::string>& argv, int timeout_s = 120);

}  // namespace hanse::deploy
