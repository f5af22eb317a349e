// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The credential of whoever owns a process's directory. Being on the process's machine proves nothing, because other
// users and proxies connect from there too. Each gate therefore writes a new API key to a file that only the owner can
// read, and accepts that key for every method under any policy. The key ends with the process.
#pragma once

#include <cstdint>
#include <string>

namespace hanse::net {

inline std::string owner_token_file(const std::string& process_directory) { return process_directory + "/rpc.token"; }

// Returns an empty path unless this user can read a token that the directory's latest process wrote. After a rollback,
// the file is older than node.pid, and the process would reject the token instead of applying its own rules.
std::string current_owner_token_file(const std::string& process_directory);

// Returns the token file of this user's node or RPC service that listens on the port. The path is empty unless that
// process owns every socket that listens on the port, so that the token cannot reach another program.
std::string find_owner_token_file(std::uint16_t port);

}  // namespace hanse::net
