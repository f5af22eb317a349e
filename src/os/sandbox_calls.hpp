// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The seccomp filter of a Sandbox, and the supervisor's responses to the system calls that the filter passes to it.
//
// The filter closes the ways in which a process can affect another process of the same user despite Landlock: signals,
// resource limits, scheduling, local sockets, shared memory, key rings, and the modes, owners and times of files.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <vector>

#include "os/file_descriptor.hpp"
#include "os/sandbox_groups.hpp"

namespace hanse {

// Permanently filters the calling thread and its future children. The thread must have set no_new_privs. Returns the
// listener, which becomes readable when a call waits for a response. On failure it is empty, and errno has the cause.
FileDescriptor filter_system_calls();

struct SandboxExtent {
  pid_t group = 0;  // The process group. While it is 0, a process may create a group; afterwards none can leave it.
  // All paths are canonical. Metadata may be changed only in `directories`.
  std::vector<std::filesystem::path> readable, writable, directories;
};

// What the supervisor remembers between calls.
struct SandboxState {
  SandboxGroups groups;
  bool was_memory_unreadable = false;  // A change of metadata failed because the kernel hid the call's arguments.
};

// Responds to one waiting call. Call it only if the listener is readable.
void respond_to_system_call(int listener, const SandboxExtent& extent, SandboxState& state);

}  // namespace hanse
