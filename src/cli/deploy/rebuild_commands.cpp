// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/rebuild_commands.hpp"

#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/rebuild.hpp"
#include "cli/deploy/deploy_command.hpp"
#include "cli/deploy/deploy_output.hpp"
#include "cli/parser/risks.hpp"

namespace hanse::cli {
namespace {

struct RebuildOptions {
  Risks accepted;
  std::string path;
  std::vector<std::string> hosts;
};

using Operation = std::function<Result<deploy::ApplyResult>(const deploy::Deployment&, const deploy::ReportProgress&)>;

// An operation applies the file several times, so the steps are collected as they are reported.
Result<Answer> run_operation(const std::string& path, Format format, const Operation& operation,
                             const std::string& success) {
  const auto deployment = TRY(deploy::load_deployment(path));
  const auto print = format == Format::text ? print_output : print_notice;
  std::vector<deploy::Progress> steps;
  const deploy::ReportProgress report = [&](const deploy::Progress& progress) {
    print(progress_line(progress));
    if (progress.state != deploy::Progress::State::started) steps.push_back(progress);
  };
  deploy::ApplyResult result = TRY(operation(deployment, report));
  result.steps = std::move(steps);
  Answer answer = apply_answer(result);
  if (result.outcome == deploy::Outcome::done) answer.text = success;
  return answer;
}

}  // namespace

void add_deploy_rebuild(Commands& commands, Command& noun) {
  const auto options = std::make_shared<RebuildOptions>();
  const auto add = [&](const char* name, const char* help, const char* example, const char* success,
                       const Operation& operation) -> Command& {
    Command& verb = commands.add(noun, name, help, example, [options, operation, success](Format format) {
      return run_operation(options->path, format, operation, success);
    });
    add_deployment_argument(verb, options->path);
    return verb;
  };
  constexpr const char* kDataLossHelp = "the lost sealers formed a quorum, and blocks that only they had are given up";
  add("backup", "copy a new backup of every node to the deployment directory", "hanse deploy backup bank-a",
      "every node has a new backup", deploy::back_up_deployment);
  Command& rebuild =
      add("rebuild", "rebuild lost hosts from their standbys or backups; exit with status 3 if other members must help",
          "hanse deploy rebuild bank-a --host host0", "all processes are ready",
          [options](const deploy::Deployment& deployment, const deploy::ReportProgress& report) {
            return deploy::rebuild_hosts(deployment, options->hosts, options->accepted, report);
          });
  rebuild.add_option("--host", options->hosts, "name of a reinstalled or new host in the deployment file; repeatable")
      ->required()
      ->allow_extra_args(false);
  add_risks(rebuild, options->accepted,
            {{Risk::rollback, "no member has a sealer left, and blocks after the newest backup are given up"},
             {Risk::data_loss, kDataLossHelp}});
  Command& recover = add(
      "recover", "restore a quorum after too many sealers were rebuilt; exit with status 3 if other members must act",
      "hanse deploy recover bank-a", "every group has a quorum, and all processes are ready",
      [options](const deploy::Deployment& deployment, const deploy::ReportProgress& report) {
        return deploy::recover_quorum(deployment, options->accepted, report);
      });
  add_risks(recover, options->accepted, {{Risk::data_loss, kDataLossHelp}});
}

}  // namespace hanse::cli
