// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/agent.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "admin/chain/node_enrolment.hpp"
#include "apps/deploy/agent/channel_state.hpp"
#include "apps/deploy/agent/group_start.hpp"
#include "apps/deploy/agent/installation.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "apps/deploy/agent/key_transfer.hpp"
#include "apps/deploy/agent/line_stream.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/agent/observation.hpp"
#include "apps/deploy/agent/rebuild.hpp"
#include "apps/deploy/check/host_facts.hpp"
#include "apps/deploy/check/port_probes.hpp"
#include "apps/deploy/file/section.hpp"
#include "apps/deploy/logs/host_logs.hpp"
#include "apps/deploy/remote/host_command.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::deploy {
namespace {

constexpr unsigned kTaskSeconds = 90;

class Agent {
 public:
  explicit Agent(HostLayout layout) : layout_(std::move(layout)) {}

  // Returns the response line for a request line.
  std::string respond(std::string_view line) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const auto response =
        dispatch<ObserveRequest, LockRequest, RevisionRequest, EnrolRequest, CertifyRequest, InstallRequest,
                 UninstallRequest, JoinRequest, CallRequest, ClockRequest, InspectRequest, ListenRequest, ProbeRequest,
                 LogRequest, AddGroupRequest, RecipientRequest, SealKeyRequest, StoreKeyRequest, CommandRequest,
                 UploadRequest, RebuildRequest, RecoverRequest>(line.substr(0, space), line.substr(space));
    return response_line(response);
  }

 private:
  template <class Request, class... Others>
  Result<std::string> dispatch(std::string_view name, std::string_view json) {
    if (name == Request::kName) {
      const auto request = TRY(decode<Request>(json));
      return encode(TRY(handle(request)));
    }
    if constexpr (sizeof...(Others) > 0) return dispatch<Others...>(name, json);
    else
      return fail(Code::unknown_method, "the agent on this host is too old for this command; upgrade the host first");
  }

  Result<void> check_may_change(const std::string& process) const {
    if (lock_ < 0) return fail(Code::refused, "the host is not locked");
    if (!is_plain_name(process)) return fail(Code::bad_request, "invalid process name");
    return {};
  }

  Result<HostState> handle(const ObserveRequest& request) { return observe_host(layout_, request); }

  // It waits longer than an agent whose connection was lost takes to exit.
  Result<Done> handle(const LockRequest& request) {
    const std::string path = layout_.state("lock");
    std::error_code ignored;
    std::filesystem::create_directories(layout_.state(""), ignored);
    auto file = FileDescriptor::open(path, O_RDWR | O_CREAT, kSecretMode);
    if (!file) return fail(Code::io, "cannot open {}: {}", path, std::generic_category().message(errno));
    const auto try_lock = [&] { return try_lock_file(file) == LockStatus::locked; };
    if (!poll_until(std::chrono::seconds(2 * kSilenceSecondsMax), try_lock, std::chrono::milliseconds(100)))
      return fail(
          Code::in_use,
          "the host is locked by {}; try again when that command, or the restart that it triggered, has finished",
          read_small_file(path).value_or("another command"));
    lock_ = file.release();
    // The owner is only a hint for others, so a full disk must not prevent locking.
    if (::ftruncate(lock_, 0) == 0)
      (void)write_and_sync(lock_, request.owner + " since " + utc_text(wall_clock_ms()), path);
    return Done();
  }

  Result<Done> handle(const RevisionRequest& request) {
    if (lock_ < 0) return fail(Code::refused, "the host is not locked");
    TRY(admin::check_organisation_name(request.organisation));
    TRY(write_small_file(layout_.revision_file(request.organisation), request.revision, kPublicMode));
    return Done();
  }

  Result<Text> handle(const EnrolRequest& request) {
    TRY(check_may_change(request.process));
    admin::NodeRequest draft{.chain_id = request.chain_id,
                             .organisation = request.organisation,
                             .node = request.process,
                             .address = request.address,
                             .time_ms = request.time_ms,
                             .groups = {},
                             .authority = request.authority};
    for (const EnrolledGroup& group : request.groups) {
      if (!is_plain_name(group.id)) return fail(Code::bad_request, "invalid group ID");
      const Address governor = TRY(fixed_from_hex<Address::kSize>(group.governor));
      draft.groups.push_back({group.id, group.is_sm ? Suite::sm : Suite::standard, {}, governor});
    }
    TRY(create_process_directory(layout_, request.process));
    const std::string directory = layout_.directory(request.process);
    const auto enrol = [&]() -> Result<std::string> {
      TRY(prepare_enrolment(directory, request));
      return admin::enrol_node(directory, draft);
    };
    return Text{TRY(run_as_owner(directory, kTaskSeconds, enrol))};
  }

  Result<Text> handle(const CertifyRequest& request) {
    TRY(check_may_change(request.process));
    if (!is_plain_path(request.key_file)) return fail(Code::bad_request, "invalid key file name");
    TRY(create_process_directory(layout_, request.process));
    const std::string directory = layout_.directory(request.process);
    const Suite suite = request.is_sm ? Suite::sm : Suite::standard;
    const auto certify = [&] {
      const std::string file = directory + "/" + request.key_file;
      if (std::error_code ignored; request.replaces_key) std::filesystem::remove(file, ignored);
      return admin::request_certificate(file, request.name, suite);
    };
    return Text{TRY(run_as_owner(directory, kTaskSeconds, certify))};
  }

  Result<Done> handle(const InstallRequest& request) {
    TRY(check_may_change(request.process));
    for (const std::string& process : request.displaced) TRY(check_may_change(process));
    for (const InstallRequest& companion : request.companions) {
      TRY(check_may_change(companion.process));
      if (!companion.displaced.empty() || !companion.companions.empty())
        return fail(Code::bad_request, "a companion process cannot have displaced processes or companions of its own");
    }
    return install_process(layout_, request);
  }

  Result<Done> handle(const UninstallRequest& request) {
    TRY(check_may_change(request.process));
    return uninstall_process(layout_, request);
  }

  Result<Done> handle(const JoinRequest& request) {
    TRY(check_may_change(request.process));
    const std::string directory = layout_.directory(request.process);
    const auto join = [&]() -> Result<std::string> { return TRY(join_channel(directory, request)).note; };
    return Done{TRY(run_as_owner(directory, kTaskSeconds, join))};
  }

  Result<Done> handle(const AddGroupRequest& request) {
    TRY(check_may_change(request.process));
    const std::string directory = layout_.directory(request.process);
    TRY(change_as_owner(directory, 2 * kTaskSeconds, [&] { return start_added_group(directory, request); }));
    return Done();
  }

  Result<Text> handle(const RecipientRequest& request) {
    TRY(check_may_change(request.process));
    recipient_ = TRY(create_key_recipient());
    return Text{recipient_.certificate};
  }

  Result<Text> handle(const SealKeyRequest& request) {
    TRY(check_may_change(request.process));
    if (!is_plain_name(request.group)) return fail(Code::bad_request, "invalid group ID");
    const std::string directory = layout_.directory(request.process);
    return Text{TRY(run_as_owner(directory, kTaskSeconds, [&] { return seal_node_key(directory, request); }))};
  }

  Result<Done> handle(const StoreKeyRequest& request) {
    TRY(check_may_change(request.process));
    if (!is_plain_name(request.group)) return fail(Code::bad_request, "invalid group ID");
    TRY(create_process_directory(layout_, request.process));
    const std::string directory = layout_.directory(request.process);
    const x509::Identity recipient = std::exchange(recipient_, {});
    TRY(change_as_owner(directory, kTaskSeconds, [&] { return store_node_key(directory, request, recipient); }));
    return Done();
  }

  Result<Done> handle(const UploadRequest& request) {
    TRY(check_may_change(request.process));
    TRY(create_process_directory(layout_, request.process));
    TRY(store_upload(layout_.directory(request.process), request));
    return Done();
  }

  Result<Done> handle(const RebuildRequest& request) {
    TRY(check_may_change(request.process));
    TRY(create_process_directory(layout_, request.process));
    return prepare_rebuild(layout_.directory(request.process), request, std::exchange(recipient_, {}).key);
  }

  Result<RecoveryReply> handle(const RecoverRequest& request) {
    TRY(check_may_change(request.process));
    return run_recovery_step(layout_, request);
  }

  Result<Text> handle(const CallRequest& request) {
    if (!is_plain_name(request.process)) return fail(Code::bad_request, "invalid process name");
    const std::string directory = layout_.directory(request.process);
    return Text{TRY(run_as_owner(directory, kTaskSeconds, [&] { return call_node(directory, request); }))};
  }

  Result<ClockReading> handle(const ClockRequest&) { return ClockReading{wall_clock_ms()}; }
  Result<HostFacts> handle(const InspectRequest& request) { return inspect_host(layout_, request); }
  Result<PortStates> handle(const ListenRequest& request) { return listeners_.replace(layout_, request); }
  Result<ProbeResults> handle(const ProbeRequest& request) { return probe_ports(request); }
  Result<CommandOutput> handle(const CommandRequest& request) { return run_host_command(layout_, request); }
  Result<HostLogs> handle(const LogRequest& request) { return search_host_logs(layout_, request); }

  HostLayout layout_;
  TemporaryListeners listeners_;
  x509::Identity recipient_;  // It decrypts one key, and is then discarded.
  int lock_ = -1;             // It is released when the process exits.
};

// sshd and sudo may pass a minimal environment.
void complete_environment(const HostLayout& layout) {
  const char* path = std::getenv("PATH");
  ::setenv("PATH", fmt::format("{}:/usr/sbin:/sbin", path != nullptr ? path : "/usr/bin:/bin").c_str(), 1);
  if (layout.has_user_units) ::setenv("XDG_RUNTIME_DIR", fmt::format("/run/user/{}", ::getuid()).c_str(), 0);
  ::umask(022);
  std::signal(SIGHUP, SIG_IGN);
  std::signal(SIGPIPE, SIG_IGN);
}

}  // namespace

Result<void> run_agent(HostLayout layout) {
  for (const std::string& directory : {layout.install_directory, layout.data_directory})
    if (!directory.starts_with('/') || !is_plain_path(directory))
      return fail(Code::bad_config, "cannot use the directory \"{}\"; set install_directory and data_directory",
                  directory);
  if (layout.unit_directory.empty()) {
    const char* home = std::getenv("HOME");
    layout.unit_directory = layout.has_user_units ? fmt::format("{}/.config/systemd/user", home != nullptr ? home : "")
                                                  : "/etc/systemd/system";
  }
  complete_environment(layout);
  Agent agent(std::move(layout));
  LineStream stream(STDIN_FILENO, STDOUT_FILENO);
  const auto silence = std::chrono::seconds(kSilenceSecondsMax);
  TRY(stream.write(fmt::format("\n{}\n", kGreeting), silence));
  while (const auto line = stream.read_line(silence))
    if (!line->empty() && !stream.write(agent.respond(*line) + "\n", silence)) break;
  return {};
}

}  // namespace hanse::deploy
