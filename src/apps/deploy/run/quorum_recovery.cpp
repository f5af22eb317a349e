// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <filesystem>

#include "apps/deploy/agent/rebuild_messages.hpp"
#include "apps/deploy/plan/steps/backup_steps.hpp"
#include "apps/deploy/run/observed.hpp"
#include "apps/deploy/run/rebuild.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

constexpr std::chrono::minutes kRecoverTimeout{12};
constexpr const char* kRecoveryExtension = ".recovery";

std::vector<std::string> recovery_files_in(const std::string& directory) {
  std::vector<std::string> paths;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(directory, failed), end; one != end; one.increment(failed))
    if (one->path().extension() == kRecoveryExtension) paths.push_back(one->path());
  return paths;
}

std::set<std::string> stalled_groups(const Context& context) {
  std::set<std::string> ids;
  for (const Process* node : context.active_nodes()) {
    const ProcessState& state = context.state_of(*node);
    for (const auto& [id, group] : state.groups) {
      if (group.node_id.empty() || state.files.contains(group_status_file(id))) continue;
      const auto view = context.view_of(id);
      if (!view ||
          admin::standstill(sealers_of(*view->state), node_ids_of(view->state->answering), voting_of(*view->state)))
        ids.insert(id);
    }
  }
  return ids;
}

class QuorumRecovery {
 public:
  QuorumRecovery(const Observed& observed, Risks accepted, const ReportProgress& report)
      : observed_(observed), context_(observed.context), accepted_(accepted), report_(report) {}

  // Returns what the other members have to do, or an empty string. It leaves the sealers stopped.
  Result<std::string> run(const std::set<std::string>& groups) {
    const std::string name = context_.deployment.organisation + kRecoveryExtension;
    for (const std::string& path : recovery_files_in(context_.deployment.directory)) {
      if (path.ends_with("/" + name)) continue;
      auto file = decode<RecoveryFile>(TRY(read_whole_file(path)));
      if (!file) return fail(file.error(), "{}: {}", path, file.error().text);
      received_.push_back(std::move(*file));
    }
    RecoveryFile own;
    bool is_waiting = false;
    std::string reasons;
    for (const std::string& group : groups) {
      const auto recovered = recover_group(group, own.groups[group]);
      if (recovered == true) continue;
      is_waiting = true;
      if (recovered) continue;
      if (recovered.error().code != Code::bad_config || !is_shared_group(context_.deployment, group))
        return pass(recovered);
      reasons += fmt::format(" ({}: {})", group, recovered.error().text);
    }
    if (!is_waiting) return "";
    TRY(write_small_file(context_.deployment.directory + "/" + name, encode(own), kPublicMode));
    return fmt::format(
        "send {} to the other members, who put it next to their deploy.ini and run `hanse deploy recover`. Put any "
        "file that they send back next to yours, and run `hanse deploy recover` again{}",
        name, reasons);
  }

 private:
  Result<RecoveryReply> call(const Process& process, RecoverRequest request) const {
    request.process = process.name;
    return TRY(observed_.fleet.agent(process.host))->call(request, kRecoverTimeout);
  }

  // Returns the sealers whose votes are lost, and then the others.
  Result<std::array<std::vector<const Process*>, 2>> stop_sealers(const std::string& group, GroupRecovery& own) const {
    std::array<std::vector<const Process*>, 2> sealers;
    for (const Process* node : context_.active_nodes()) {
      if (node->role != Role::sealer) continue;
      const Process& acting = acting_process(context_, *node);
      // Otherwise the other process would take over, and lack the record that the recovery writes.
      if (const Process* other = context_.deployment.find_partner(acting)) TRY(call(*other, {}));
      const Step step{Action::stop, acting.host, acting.name, "stop the node and inspect its votes in " + group};
      TRY(run_reported(step, report_, [&]() -> Result<std::string> {
        const std::string lost = TRY(call(acting, {.group = group})).lost;
        sealers.at(lost.empty() ? 1 : 0).push_back(&acting);
        if (!lost.empty()) own.lost.push_back(lost);
        return lost.empty() ? "they are intact" : "they are lost";
      }));
    }
    return sealers;
  }

  // All statements must name the same view, so a second round asks for the highest.
  Result<void> collect_statements(const std::vector<const Process*>& intact, RecoverRequest request,
                                  std::uint64_t others_view, GroupRecovery& own) const {
    own.view = others_view;
    for (int round = 0; round < 2; ++round) {
      own.statements.clear();
      for (const Process* node : intact) {
        RecoveryReply reply = TRY(call(*node, request));
        own.view = std::max(own.view, reply.view);
        if (!reply.statement.empty()) own.statements.push_back(std::move(reply.statement));
      }
      request.view = own.view;
    }
    return {};
  }

  // Returns true if no other member has to act.
  Result<bool> recover_group(const std::string& group, GroupRecovery& own) const {
    GroupRecovery all;
    for (const RecoveryFile& file : received_) {
      if (!file.groups.contains(group)) continue;
      const GroupRecovery& other = file.groups.at(group);
      all.lost.insert(all.lost.end(), other.lost.begin(), other.lost.end());
      all.statements.insert(all.statements.end(), other.statements.begin(), other.statements.end());
      all.view = std::max(all.view, other.view);
    }
    const bool are_others_lost = !all.lost.empty();
    const auto view = context_.view_of(group);
    const auto is_voting = [&](const Process* node) {
      return node->role != Role::sealer || view->state->answering.contains(context_.node_id(*node, group));
    };
    const Error not_needed{Code::refused,
                           fmt::format("{} has no quorum, but no sealer is known to have lost its votes. Start the "
                                       "sealers that are down, or put their member's {} file next to deploy.ini",
                                       group, kRecoveryExtension)};
    if (!are_others_lost && view && std::ranges::all_of(context_.active_nodes(), is_voting))
      return std::unexpected(not_needed);
    const auto [lost, intact] = TRY(stop_sealers(group, own));
    all.lost.insert(all.lost.end(), own.lost.begin(), own.lost.end());
    if (all.lost.empty()) return std::unexpected(not_needed);
    const RecoverRequest collect{.group = group, .lost = all.lost, .accepts_data_loss = accepted_.has(Risk::data_loss)};
    TRY(collect_statements(intact, collect, all.view, own));
    all.statements.insert(all.statements.end(), own.statements.begin(), own.statements.end());
    if (all.statements.empty()) return false;
    for (const Process* node : lost) TRY(call(*node, {.group = group, .statements = all.statements}));
    return !are_others_lost;
  }

  const Observed& observed_;
  const Context& context_;
  const Risks accepted_;
  const ReportProgress& report_;
  std::vector<RecoveryFile> received_;
};

// Returns nothing if every group has a quorum.
Result<std::optional<std::string>> recover_stalled_groups(const Deployment& deployment, Risks accepted,
                                                          const ReportProgress& report) {
  Observed observed(deployment, Fleet::Access::write);
  TRY(observed.refresh());
  const std::set<std::string> groups = stalled_groups(observed.context);
  if (groups.empty()) return std::nullopt;
  return TRY(QuorumRecovery(observed, accepted, report).run(groups));
}

}  // namespace

Result<ApplyResult> recover_quorum(const Deployment& deployment, Risks accepted, const ReportProgress& report) {
  // After a rollback, the sealers wait for each other and need no statements.
  if (!accepted.has(Risk::rollback)) {
    const auto recovery = recover_stalled_groups(deployment, accepted, report);
    if (!recovery || *recovery) {
      auto started = start_processes(deployment, report);
      if (!recovery) return pass(recovery);
      const std::string awaited = recovery->value_or("");
      if (!started || started->outcome == Outcome::failed) return started;
      started->remaining = {.waiting = {awaited}};
      if (!awaited.empty()) return started;
    }
  }
  if (TRY(wait_for_nodes(deployment, std::chrono::seconds(deployment.ready_seconds))))
    for (const std::string& path : recovery_files_in(deployment.directory)) TRY(node::remove_tree(path));
  // A rebuilt sealer votes only after further blocks, which an idle group does not commit.
  ApplyOptions options;
  options.needs_margin = false;
  return apply_deployment(deployment, options, report);
}

}  // namespace hanse::deploy
