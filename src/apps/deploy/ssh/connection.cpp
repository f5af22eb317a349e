// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/ssh/connection.hpp"

#include <condition_variable>
#include <fstream>

namespace hanse::deploy {
namespace {

constexpr auto kLoginTimeout = std::chrono::seconds(60);
constexpr auto kUnpackTimeout = std::chrono::seconds(600);
constexpr auto kHeartbeatInterval = std::chrono::seconds(2);

// Cloned machines share a machine ID, and containers share a boot ID, but not their root directory.
constexpr std::string_view kInstallationMarker = "hanse-deploy on ";
constexpr std::string_view kStartAgent = R"sh(
installation=$(cat /proc/sys/kernel/random/boot_id && stat -c %d:%i / && echo "$install") 2>/dev/null || installation=
echo && echo "hanse-deploy on" "$(echo $installation)"
if [ -x "$install/$link/bin/hanse" ]; then
  exec $sudo "$install/$link/bin/hanse" deploy agent --install-directory "$install" --data-directory "$data" $user
fi
$sudo true && echo && echo "hanse-deploy bare")sh";

// The inner script must not contain single quotes.
constexpr std::string_view kUnpackRelease = R"sh(
exec $sudo sh -c '
set -e
umask 022
install=$1 id=$2 sha256=$3 link=$4
release=$install/releases/$id partial=$install/releases/.partial.$$
if [ ! -d "$release" ]; then
  for old in "$install"/releases/.partial.*; do [ -d "/proc/${old##*.}" ] || rm -rf "$old"; done
  trap "rm -rf \"\$partial\"" EXIT
  trap "exit 1" HUP INT PIPE TERM
  rm -rf "$partial"
  mkdir -p "$partial/files"
  echo && echo "hanse-deploy send"
  cat >"$partial/archive"
  [ "$(sha256sum <"$partial/archive")" = "$sha256  -" ] ||
    { echo "the upload is incomplete, or the release has changed since it was checked" >&2; exit 1; }
  cd "$partial/files"
  tar -xzf ../archive --strip-components=1 --no-same-owner
  find bin lib* -type f -exec sha256sum {} + >../checksums 2>/dev/null || [ -s ../checksums ]
  bin/hanse --version >version ||
    { echo "the release does not run on this host ($(uname -m))" >&2; exit 1; }
  bin/hanse deploy agent --describe >capabilities 2>/dev/null || : >capabilities
  mv ../checksums .
  rm ../archive
  sync -f .
  [ -d "$release" ] || mv -T "$partial/files" "$release"
fi
if [ -n "$link" ]; then
  [ -s "$release/capabilities" ] ||
    { echo "this release has no deployment agent; use release 0.4.0 or later" >&2; exit 1; }
  ln -sfn "releases/$id" "$install/$link"
fi
sync "$install" "$install/releases"
echo && echo "hanse-deploy done"
' sh "$install" "$id" "$sha256" "$agent")sh";

// Returns the script's variables. The file's reader has checked that the directories need no quoting.
std::string script_variables(const Host& host) {
  const std::string base = "$HOME/.local/share/hanse";
  const std::string install = host.uses_sudo ? "/opt/hanse" : base;
  const std::string data = host.uses_sudo ? "/var/lib/hanse" : base + "/data";
  return fmt::format("install=\"{}\" data=\"{}\" link=agent-{} sudo= user=\n{}\n",
                     host.install_directory.empty() ? install : host.install_directory,
                     host.data_directory.empty() ? data : host.data_directory, kProtocol,
                     host.uses_sudo ? R"sh([ "$(id -u)" = 0 ] || sudo="sudo -n")sh" : "user=--user");
}

Result<void> send_archive(SshSession& session, const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::string chunk(1u << 20, '\0');
  while (file.read(chunk.data(), static_cast<std::streamsize>(chunk.size())).gcount() > 0)
    TRY(session.stream().write({chunk.data(), static_cast<std::size_t>(file.gcount())}, kLoginTimeout));
  return {};
}

}  // namespace

Result<std::unique_ptr<Connection>> Connection::open(const Deployment& deployment, const Host& host,
                                                     std::string* installation) {
  auto session = TRY(SshSession::start({host.ssh, deployment.ssh_config}, script_variables(host).append(kStartAgent)));
  const std::string first = TRY(session->read_marker(kLoginTimeout));
  if (installation != nullptr && first.starts_with(kInstallationMarker))
    *installation = first.substr(kInstallationMarker.size());
  if (TRY(session->read_marker(kLoginTimeout)) != kGreeting) return std::unique_ptr<Connection>();
  return std::unique_ptr<Connection>(new Connection(std::move(session)));
}

Connection::Connection(std::unique_ptr<SshSession> session) : session_(std::move(session)) {
  heartbeat_ = std::jthread([this](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    while (!stop.stop_requested() && send("\n")) never.wait_for(lock, stop, kHeartbeatInterval, [] { return false; });
  });
}

Result<void> Connection::send(std::string_view bytes) {
  const std::scoped_lock lock(write_mutex_);
  return session_->stream().write(bytes, kLoginTimeout);
}

Result<std::string> Connection::exchange(std::string_view name, const std::string& json, std::chrono::seconds timeout) {
  const std::scoped_lock lock(call_mutex_);
  if (broken_) return std::unexpected(*broken_);
  const auto sent = send(fmt::format("{} {}\n", name, json));
  const auto line = sent ? session_->stream().read_line(timeout) : pass(sent);
  if (auto response = line ? parse_response(*line) : std::nullopt) return std::move(*response);
  const Error cause = session_->explain(line ? Error{Code::bad_frame, "unexpected response"} : line.error());
  broken_ = cause.with_text("lost the connection: " + cause.text);
  return std::unexpected(*broken_);
}

Result<std::unique_ptr<SshSession>> start_script(const Deployment& deployment, const Host& host,
                                                 const std::string& script) {
  return SshSession::start({host.ssh, deployment.ssh_config}, script_variables(host) + script);
}

Result<void> upload_release(const Deployment& deployment, const Host& host, const Archive& archive,
                            bool provides_agent) {
  const std::string script =
      fmt::format("{}id={} sha256={} agent={}{}", script_variables(host), release_id_of(archive.sha256), archive.sha256,
                  provides_agent ? "$link" : "", kUnpackRelease);
  const auto session = TRY(SshSession::start({host.ssh, deployment.ssh_config}, script));
  if (TRY(session->read_marker(kLoginTimeout)) != "hanse-deploy send") return {};
  // If the script stops reading, its own message says why.
  const auto sent = send_archive(*session, archive.file);
  session->close_input();
  TRY(session->read_marker(sent ? kUnpackTimeout : std::chrono::seconds(5)));
  return {};
}

}  // namespace hanse::deploy
