// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/ssh/ssh_session.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text_encoding.hpp"
#include "os/process.hpp"

namespace hanse::deploy {
namespace {

constexpr std::size_t kSkippedLinesMax = 10'000;

std::vector<std::string> ssh_command(const SshTarget& target, const char* log_level) {
  std::vector<std::string> argv{"ssh", "-T"};
  if (!target.config_file.empty()) argv.insert(argv.end(), {"-F", target.config_file});
  for (const char* option : {"BatchMode=yes", "StrictHostKeyChecking=yes", "ConnectTimeout=10", "ServerAliveInterval=5",
                             "ServerAliveCountMax=3", "ForwardAgent=no", "ForwardX11=no", "ClearAllForwardings=yes",
                             "RemoteCommand=none", log_level})
    argv.insert(argv.end(), {"-o", option});
  argv.insert(argv.end(), {"--", target.destination, "sh"});
  return argv;
}

// ssh prints the key that a server presents only in its debug output.
std::string presented_host_key(const SshTarget& target) {
  constexpr std::string_view kPrefix = "Server host key: ";
  const auto result = run_program({ssh_command(target, "LogLevel=DEBUG1"), std::chrono::seconds(30)}, {});
  const std::size_t at = result ? result->errors.rfind(kPrefix) : std::string::npos;
  if (at == std::string::npos) return "a key";
  const std::string_view rest = std::string_view(result->errors).substr(at + kPrefix.size());
  return printable(trimmed(rest.substr(0, rest.find('\n'))));
}

std::string read_tail(int descriptor) {
  constexpr off_t kBytesMax = 4096;
  struct stat status{};
  if (::fstat(descriptor, &status) != 0) return "";
  std::string text(kBytesMax, '\0');
  const ssize_t count = ::pread(descriptor, text.data(), text.size(), std::max<off_t>(0, status.st_size - kBytesMax));
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  return text;
}

}  // namespace

Result<std::unique_ptr<SshSession>> SshSession::start(const SshTarget& target, const std::string& script) {
  int sockets[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets) != 0)
    return fail(Code::io, "cannot create a socket: {}", std::generic_category().message(errno));
  const int errors = ::memfd_create("ssh-errors", MFD_CLOEXEC);
  const auto pid =
      spawn_process({.argv = ssh_command(target, "LogLevel=ERROR"),
                     .files = {{.descriptor = sockets[1]}, {.descriptor = sockets[1]}, {.descriptor = errors}}});
  ::close(sockets[1]);
  std::unique_ptr<SshSession> session(new SshSession(target, pid.value_or(0), sockets[0], errors));
  if (!pid) return fail(pid.error(), "cannot run ssh: {}; install the OpenSSH client", pid.error().text);
  // The braces make the shell read the whole script before it runs any of it. A failed write shows in the next read.
  (void)session->stream_.write("{\n" + script + "\nexit\n}\n", std::chrono::seconds(10));
  return session;
}

SshSession::SshSession(SshTarget target, pid_t pid, int socket, int errors)
    : target_(std::move(target)), pid_(pid), socket_(socket), errors_(errors), stream_(socket, socket) {}

SshSession::~SshSession() {
  if (pid_ != 0) kill_and_reap(pid_);
  ::close(socket_);
  ::close(errors_);
}

void SshSession::close_input() const { ::shutdown(socket_, SHUT_WR); }

Result<std::string> SshSession::read_marker(std::chrono::seconds timeout) {
  for (std::size_t skipped = 0; skipped < kSkippedLinesMax; ++skipped) {
    auto line = stream_.read_line(timeout);
    if (!line) return std::unexpected(explain(line.error()));
    if (line->starts_with("hanse-deploy ")) return line;
  }
  return fail(Code::bad_frame, "the login scripts print too much output; silence them for non-interactive sessions");
}

Error SshSession::explain(const Error& error) const {
  const std::string report = read_tail(errors_);
  if (report.contains("IDENTIFICATION HAS CHANGED") || report.contains("REVOKED HOST KEY"))
    return {Code::refused, fmt::format("the host key has changed: {} presents {}. Someone may be intercepting the "
                                       "connection. If the host was reinstalled, verify its key and update known_hosts",
                                       target_.destination, presented_host_key(target_))};
  if (report.contains("Host key verification failed"))
    return {Code::refused, fmt::format("the host key is unknown: {0} presents {1}. Verify that fingerprint, then run "
                                       "`ssh {0}` once to accept it",
                                       target_.destination, presented_host_key(target_))};
  std::string text;
  for (const char c : trimmed(report))
    if (c != '\r') text += c == '\n' ? "; " : std::string(1, c);
  return {Code::unreachable, text.empty() ? error.text : printable(text)};
}

}  // namespace hanse::deploy
