// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the running program. Use these functions instead of /proc/self/exe and /proc/self/cmdline.
//
// In the tarball and the rpm, PREFIX/bin/hanse is a launcher (packaging/launcher.c) that replaces itself with the
// binary PREFIX/libexec/hanse. If the system's glibc is too old, it starts that binary through the bundled dynamic
// loader, PREFIX/lib/hanse/glibc/hanse. The kernel then reports the loader's path and the loader's arguments.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hanse {

// Maps the target of /proc/PID/exe to the program that was started: PREFIX/bin/hanse for a package's binary or loader,
// and `executable` itself otherwise.
std::filesystem::path launched_program(const std::filesystem::path& executable);

// Returns the arguments after the program's name, given the target of /proc/PID/exe and the content of
// /proc/PID/cmdline.
std::vector<std::string> launched_arguments(const std::filesystem::path& executable, std::string_view command_line);

// Returns the absolute path of this program, or an empty path if /proc is not mounted.
std::filesystem::path own_program();

// Returns the path of a directory that ships with the program: next to it in a build tree, or else in share/hanse.
std::filesystem::path bundled_directory(std::string_view name);

// Returns the path to execute for a child that should run the same version as this process. If a package upgrade has
// replaced the files, the child still runs this version, except under the bundled loader, where it runs the new one.
std::string own_executable();

// Returns this process's arguments after the program's name.
std::vector<std::string> own_arguments();

}  // namespace hanse
