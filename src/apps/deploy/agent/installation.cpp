// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/installation.hpp"

#include <filesystem>
#include <thread>

#include "access/auth/policy/policy_file.hpp"
#include "admin/process/process_control.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "apps/deploy/agent/observation.hpp"
#include "apps/deploy/agent/rebuild.hpp"
#include "apps/deploy/agent/reload_check.hpp"
#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/encoding/base64.hpp"
#include "base/utc_time.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/promotion.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

constexpr auto kPollInterval = std::chrono::milliseconds(50);
constexpr auto kReloadTimeout = std::chrono::seconds(15);
constexpr unsigned kOwnerTaskSeconds = 90;

std::string record_file(const HostLayout& layout, const std::string& process) {
  return layout.state(process) + "/record.json";
}

std::string pending_file(const HostLayout& layout, const std::string& process) {
  return layout.state(process) + "/pending.json";
}

Result<void> save_file(const std::string& path, std::string_view text, unsigned mode) {
  if (read_small_file(path) == text) return {};
  TRY(node::create_parent_directories(path));
  return write_small_file(path, text, mode);
}

Result<void> remove_file(const std::string& path) {
  std::error_code failed;
  if (fs::remove(path, failed)) return sync_path(fs::path(path).parent_path());
  if (failed) return fail(Code::io, "cannot remove {}: {}", path, failed.message());
  return {};
}

class Installation {
 public:
  Installation(const HostLayout& layout, const InstallRequest& request)
      : layout_(layout),
        request_(request),
        directory_(layout.directory(request.process)),
        unit_(layout, request.process) {}

  Result<Done> run() {
    TRY(create_process_directory(layout_, request_.process));
    if (layout_.has_user_units) TRY(enable_lingering());
    TRY(prepare_host());
    TRY(begin());
    const bool were_in_force = check_reload(std::chrono::seconds(0)).has_value();
    if (!restarts_) earlier_mark_ = reload_mark(directory_);
    if (const auto applied = apply(); !applied) return std::unexpected(roll_back(applied.error()));
    // If the old files were rejected too, a rollback would repair nothing, and could undo a revocation.
    const auto reloaded = check_reload(kReloadTimeout);
    if (!reloaded && were_in_force) return std::unexpected(roll_back(reloaded.error()));
    TRY(save_file(record_file(layout_, request_.process), encode(pending_.target), kSecretMode));
    TRY(update_links());
    TRY(remove_file(pending_file(layout_, request_.process)));
    TRY(reloaded);
    return Done{note_};
  }

 private:
  // These fail before the process is interrupted.
  Result<void> prepare_host() const {
    for (const std::string& path : request_.writable_directories) {
      if (!is_plain_path(path) || !path.starts_with('/')) return fail(Code::bad_request, "invalid directory {}", path);
      TRY(create_writable_directory(layout_, request_.process, path));
    }
    if (!request_.encryption.is_set()) return {};
    return change_as_owner(directory_, kOwnerTaskSeconds, [&] { return check_key_service(request_.encryption); });
  }

  // A process that starts exits if it cannot load a file that it needs.
  Result<void> check_reload(std::chrono::seconds timeout) const {
    const std::string& kind = request_.record.kind;
    const bool reloads_files = kind == name_of(Kind::node) || kind == name_of(Kind::rpc) ||
                               kind == name_of(Kind::gateway) || kind == name_of(Kind::executor) ||
                               kind == name_of(Kind::standby);
    if (!reloads_files) return {};
    return restarts_ ? check_optional_files(directory_) : check_files_in_force(directory_, timeout, earlier_mark_);
  }

  Result<void> begin() {
    previous_ = TRY(load_record(layout_, request_.process));
    const auto interrupted = TRY(load_pending_change(layout_, request_.process));
    const UnitStatus status = TRY(unit_.status());
    if (interrupted) {
      pending_ = *interrupted;
    } else {
      pending_ = {.unit = TRY(unit_.text()), .takes_over = request_.takes_over, .was_enabled = status.is_enabled};
      pending_.ran_outside_unit = request_.takes_over && status.pid == 0 && serves_from(directory_);
      pending_.was_running = status.is_active || pending_.ran_outside_unit;
      const Record& running = previous_.release.empty() ? request_.record : previous_;
      for (const std::string& path : request_.record.ready_paths)
        if (pending_.was_running && probe(running.monitoring, path).empty()) pending_.ready_paths.push_back(path);
    }
    restarts_ = request_.restarts || !status.is_active;
    if (restarts_) pending_.invocation = status.invocation;
    pending_.restarts = pending_.restarts || restarts_;
    pending_.target = target_record();
    for (const auto& [path, content] : request_.files) TRY(save_old_file(path));
    for (const auto& [path, digest] : previous_.digests) TRY(save_old_file(path));
    if (!interrupted && !pending_.unit.empty() && content_digest(pending_.unit) != previous_.unit_digest)
      TRY(keep_edited(HostLayout::unit_name(request_.process), pending_.unit));
    const std::string text = encode(pending_);
    if (text.size() > kSmallFileSizeMax) return fail(Code::too_large, "the managed files total more than 3 MiB");
    return save_file(pending_file(layout_, request_.process), text, kSecretMode);
  }

  Record target_record() const {
    Record record = request_.record;
    record.previous_release = record.release == previous_.release ? previous_.previous_release : previous_.release;
    if (request_.is_rollback) record.previous_release.clear();
    for (const auto& [path, content] : request_.files) record.digests[path] = content_digest(content);
    record.unit_digest = content_digest(request_.unit);
    return record;
  }

  Result<std::optional<std::string>> read_process_file(const std::string& path) const {
    if (!is_plain_path(path) || path.starts_with('/')) return fail(Code::bad_request, "invalid file name {}", path);
    const AsOwnerOf owner(directory_);
    if (!node::path_exists(directory_ + "/" + path)) return std::nullopt;
    return TRY(read_small_file(directory_ + "/" + path));
  }

  Result<void> save_old_file(const std::string& path) {
    if (pending_.files.contains(path) || pending_.absent_files.contains(path)) return {};
    const auto content = TRY(read_process_file(path));
    if (!content) {
      pending_.absent_files.insert(path);
      return {};
    }
    pending_.files[path] = to_base64(*content);
    const auto has_digest = [&](const Record& record) {
      return record.digests.contains(path) && record.digests.at(path) == content_digest(*content);
    };
    if (has_digest(pending_.target)) return {};
    if (!has_digest(previous_)) return keep_edited(path, *content);
    const std::string copy = fmt::format("{}/replaced/{}/{}", layout_.state(request_.process), started_at_, path);
    return save_file(copy, *content, kSecretMode);
  }

  Result<void> keep_edited(const std::string& path, const std::string& content) {
    const std::string directory = fmt::format("{}/edited/{}", layout_.state(request_.process), started_at_);
    note_ = "the files that were edited by hand are saved in " + directory;
    return save_file(directory + "/" + path, content, kSecretMode);
  }

  // Writes `files`, and removes the other files that this change concerns.
  Result<void> write_files(const Files& files) const {
    const AsOwnerOf owner(directory_);
    for (const auto& [path, content] : files)
      TRY(save_file(directory_ + "/" + path, content, path == kPolicyFile ? kSecretMode : kPublicMode));
    // An unchanged policy is not written, and may have been installed for everyone to read.
    if (std::error_code ignored; files.contains(kPolicyFile))
      fs::permissions(directory_ + "/" + kPolicyFile, static_cast<fs::perms>(kSecretMode), ignored);
    std::set<std::string> concerned = pending_.absent_files;
    for (const auto& [path, content] : pending_.files) concerned.insert(path);
    for (const std::string& path : concerned)
      if (!files.contains(path)) TRY(remove_file(directory_ + "/" + path));
    return {};
  }

  Result<void> record_revocations() const {
    const AsOwnerOf owner(directory_);
    TRY(node::merge_into_record(directory_, node::parse_revocations(request_.revocations)));
    return {};
  }

  // A rollback undoes no revocation, and the process would not start with a policy that does.
  Result<void> keep_revocations_in_policy() const {
    const AsOwnerOf owner(directory_);
    const auto files = auth::read_policy_files(directory_ + "/" + kPolicyFile);
    const auto record = node::read_revocations(directory_);
    const auto kept = files && record ? node::with_revocations(*files, *record) : files;
    return kept && *kept != *files ? save_file(kept->path, kept->text, kSecretMode) : Result<void>();
  }

  Result<void> stop_outside_unit() const {
    if (!pending_.ran_outside_unit || TRY(unit_.status()).pid != 0) return {};
    return change_as_owner(directory_, kOwnerTaskSeconds, [&]() -> Result<void> {
      const admin::Processes processes{admin::process_at(directory_, admin::Role::node)};
      TRY(admin::stop_all(processes));
      return {};
    });
  }

  Result<void> change_stopped_process() const {
    if (pending_.takes_over) TRY(give_to_service_user(layout_, directory_));
    if (!request_.encryption.is_set()) return {};
    return change_as_owner(directory_, kEncryptionSecondsMax,
                           [&] { return encrypt_stopped_node(directory_, request_.encryption); });
  }

  Result<void> apply() {
    if (request_.leaves_pair) {
      // Without this record, a node that has been in a pair does not start alone.
      const AsOwnerOf owner(directory_);
      TRY(save_file(node::promotion_file(directory_), "0\n", kPublicMode));
    }
    if (!request_.revocations.empty()) TRY(record_revocations());
    TRY(write_files(request_.files));
    if (restarts_ || TRY(unit_.text()) != request_.unit || !TRY(unit_.status()).is_enabled)
      TRY(unit_.install(request_.unit));
    TRY(stop_outside_unit());
    is_activated_ = true;
    if (restarts_) {
      TRY(unit_.stop());
      if (node::entry_exists(directory_ + "/" + kRebuildFile)) note_ = TRY(finish_rebuild(directory_));
      TRY(change_stopped_process());
      for (const std::string& process : request_.displaced) TRY(Unit(layout_, process).stop());
      TRY(unit_.start());
      for (const InstallRequest& companion : request_.companions)
        if (const auto started = install_process(layout_, companion); !started)
          return fail(started.error(), "{} did not start: {}", companion.process, started.error().text);
    } else {
      TRY(unit_.reload());
    }
    return wait_until_ready(request_.record.monitoring);
  }

  Result<void> wait_until_ready(const std::string& monitoring) const {
    const auto deadline = Clock::now() + std::chrono::seconds(request_.ready_seconds);
    // An exporter reports that it is ready before it opens its sink.
    const bool must_be_stable = pending_.was_running || request_.record.kind == name_of(Kind::exporter);
    for (auto ready_since = Clock::now();; std::this_thread::sleep_for(kPollInterval)) {
      const UnitStatus status = TRY(unit_.status());
      if (status.has_failed) return fail(Code::io, "the process exited:\n{}", unit_.journal_tail());
      std::string reason = status.is_active ? "" : "it has not finished starting";
      for (const std::string& path : pending_.ready_paths)
        if (reason.empty()) reason = probe(monitoring, path);
      if (reason.empty() &&
          (!must_be_stable || Clock::now() - ready_since >= std::chrono::seconds(request_.watch_seconds)))
        return {};
      if (reason.empty()) continue;
      ready_since = Clock::now();
      if (ready_since > deadline)
        return fail(Code::timeout, "the process was not ready after {} s: {}", request_.ready_seconds, reason);
    }
  }

  // After a rollback, an installed process is started even if it was down, so that systemd keeps retrying it.
  bool should_run() const { return pending_.was_running || !previous_.release.empty(); }

  Result<void> restore() const {
    Files files;
    for (const auto& [path, content] : pending_.files) files[path] = TRY(from_base64(content));
    // A process that still runs from before the change is left running.
    const UnitStatus status = TRY(unit_.status());
    const bool restarts = pending_.restarts && (is_activated_ || status.invocation != pending_.invocation);
    // The files come first: if the disk is full, the process is not left stopped.
    TRY(write_files(files));
    TRY(keep_revocations_in_policy());
    if (!pending_.unit.empty() && TRY(unit_.text()) != pending_.unit) TRY(unit_.install(pending_.unit));
    if (restarts) TRY(unit_.stop());
    for (const InstallRequest& companion : request_.companions) TRY(uninstall_process(layout_, {companion.process}));
    // A node that was started by hand has no other unit to return to.
    if (pending_.unit.empty() && !pending_.ran_outside_unit) TRY(unit_.install(""));
    if (pending_.unit.empty() && pending_.takes_over && pending_.was_enabled) TRY(unit_.enable());
    if (should_run() && (restarts || is_activated_)) TRY(restarts ? unit_.start() : unit_.reload());
    for (const std::string& process : request_.displaced) TRY(Unit(layout_, process).start());
    return remove_file(pending_file(layout_, request_.process));
  }

  Error roll_back(const Error& cause) const {
    const auto with = [&](const std::string& outcome) { return cause.with_text(cause.text + "\n" + outcome); };
    if (const auto restored = restore(); !restored)
      return with("The rollback failed too: " + restored.error().text + ". Fix the cause and repeat the command.");
    if (!should_run()) return with("The change was rolled back, and the process is stopped.");
    const auto ready = wait_until_ready(previous_.release.empty() ? request_.record.monitoring : previous_.monitoring);
    return with(ready ? "The change was rolled back, and the process is running again."
                      : "The change was rolled back, but " + ready.error().text);
  }

  // A release provides the host's agent once it has proved that it can run a process.
  Result<void> update_links() const {
    TRY(link_to_release("current"));
    if (describe_release(layout_, request_.record.release).protocol != kProtocol) return {};
    return link_to_release(fmt::format("agent-{}", kProtocol));
  }

  Result<void> link_to_release(const std::string& name) const {
    const std::string link = layout_.install_directory + "/" + name;
    std::error_code failed;
    fs::remove(link + ".new", failed);
    fs::create_directory_symlink("releases/" + request_.record.release, link + ".new", failed);
    if (!failed) fs::rename(link + ".new", link, failed);
    if (failed) return fail(Code::io, "cannot update {}: {}", link, failed.message());
    return sync_path(layout_.install_directory);
  }

  const HostLayout& layout_;
  const InstallRequest& request_;
  const std::string directory_;
  const std::string started_at_ = utc_text_ms(wall_clock_ms());
  const Unit unit_;
  Record previous_;
  PendingChange pending_;
  bool restarts_ = false, is_activated_ = false;
  std::string note_, earlier_mark_;
};

// The key's certificate is about to be revoked, so a process that returns to this directory needs a new key.
Result<void> remove_site_key(const std::string& directory) {
  const AsOwnerOf owner(directory);
  return remove_file(directory + "/" + kSiteKeyFile);
}

template <class State>
Result<State> load_state(const std::string& path) {
  const auto text = TRY(read_small_file(path));
  auto state = decode<State>(text);
  if (!state) return fail(state.error(), "{} is damaged; delete it and apply again: {}", path, state.error().text);
  return state;
}

}  // namespace

Result<Record> load_record(const HostLayout& layout, const std::string& process) {
  const std::string path = record_file(layout, process);
  return node::path_exists(path) ? load_state<Record>(path) : Record();
}

Result<std::optional<PendingChange>> load_pending_change(const HostLayout& layout, const std::string& process) {
  const std::string path = pending_file(layout, process);
  if (!node::path_exists(path)) return std::nullopt;
  return TRY(load_state<PendingChange>(path));
}

Result<Done> install_process(const HostLayout& layout, const InstallRequest& request) {
  return Installation(layout, request).run();
}

Result<Done> uninstall_process(const HostLayout& layout, const UninstallRequest& request) {
  const Unit unit(layout, request.process);
  TRY(unit.stop());
  TRY(unit.install(""));
  TRY(remove_site_key(layout.directory(request.process)));
  TRY(remove_file(pending_file(layout, request.process)));
  TRY(remove_file(record_file(layout, request.process)));
  return Done{"its files remain in " + layout.directory(request.process)};
}

}  // namespace hanse::deploy
