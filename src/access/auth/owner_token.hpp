// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The credential of whoever owns a process's directory. Being on the process's machine proves nothing, because other
// users and proxies connect from there too. Each gate therefore writes a new API key to a file that only the owner can
// read, and accepts that key for every method under any policy. The key ends with the process.
#pragma once

#include <string>

namespace hanse::auth {

inline std::string owner_token_file(const std::string& process_directory) { return process_directory + "/rpc.token"; }

}  // namespace hanse::auth
