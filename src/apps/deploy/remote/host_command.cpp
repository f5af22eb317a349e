// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/remote/host_command.hpp"

#include <sys/wait.h>

#include <cstdlib>

#include "apps/deploy/agent/installation.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/incomplete_status.hpp"
#include "os/memory_file.hpp"
#include "os/process.hpp"

namespace hanse::deploy {
namespace {

constexpr std::size_t kCommandOutputBytesMax = 8U << 20;  // With JSON's escapes, it still fits into one message.

// Returns an encoded CommandOutput. It runs in the owner's child process.
Result<std::string> capture_command(const std::vector<std::string>& argv) {
  const MemoryFile output, errors;
  if (!output.is_good() || !errors.is_good()) return fail(Code::io, "out of memory or file descriptors");
  ::setenv(kIncompleteStatusVariable, "1", 1);
  const auto child = spawn_process(
      {.argv = argv,
       .directory = "/",
       .files = {{.path = "/dev/null"}, {.descriptor = output.descriptor()}, {.descriptor = errors.descriptor()}}});
  if (!child) return fail(Code::io, "cannot start {}: {}", argv.front(), child.error().text);
  const auto status = wait_for_exit(*child, std::chrono::seconds(kCommandSecondsMax));
  if (!status || !WIFEXITED(*status)) return fail(Code::io, "the command was killed");
  if (output.size() > kCommandOutputBytesMax)
    return fail(Code::too_large, "the output exceeds {} bytes; narrow the query", kCommandOutputBytesMax);
  return encode(CommandOutput{WEXITSTATUS(*status), output.text(kCommandOutputBytesMax), errors.text()});
}

}  // namespace

Result<CommandOutput> run_host_command(const HostLayout& layout, const CommandRequest& request) {
  if (!is_plain_name(request.process) || request.directory_index >= request.arguments.size())
    return fail(Code::bad_request, "invalid process name or arguments");
  const Record record = TRY(load_record(layout, request.process));
  if (record.release.empty()) return fail(Code::not_found, "it is not installed; run `hanse deploy apply`");
  if (!request.output_directory.empty())
    TRY(create_writable_directory(layout, request.process, request.output_directory));
  const std::string directory = layout.directory(request.process);
  std::vector<std::string> argv = request.arguments;
  argv[request.directory_index] = directory;
  argv.insert(argv.begin(), layout.release(record.release) + "/bin/hanse");
  const auto capture = [&] { return capture_command(argv); };
  const auto encoded = TRY(run_as_owner(directory, kCommandSecondsMax, capture, OnDisconnect::kill));
  return decode<CommandOutput>(encoded);
}

}  // namespace hanse::deploy
