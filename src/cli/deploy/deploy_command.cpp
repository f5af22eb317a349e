// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/deploy_command.hpp"

#include "admin/governance/proposals.hpp"
#include "admin/pki/clock_check.hpp"
#include "apps/deploy/agent/agent.hpp"
#include "apps/deploy/agent/observation.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/remote/rpc_relay.hpp"
#include "apps/deploy/run/init.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "cli/deploy/deploy_console.hpp"
#include "cli/deploy/deploy_output.hpp"
#include "cli/deploy/diagnosis_commands.hpp"
#include "cli/deploy/rebuild_commands.hpp"
#include "cli/parser/risks.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kReleaseDigestHelp =
    "SHA-256 of --release; required without a release key, unless this hanse was unpacked from that tarball";

struct ChangeOptions : deploy::ApplyOptions {
  std::string path, release, release_sha256;
};

Result<Answer> deploy_init(const deploy::InitRequest& request) {
  admin::warn_of_doubtful_clock(print_notice);
  const auto file = TRY(deploy::init_deployment(request));
  JsonWriter json;
  json.begin_object().key("file").text(file);
  return Answer{fmt::format("created {0}\nThe directory holds your CA and voting key: keep it private, and back it "
                            "up.\nnext: edit the file, give each application a key with `hanse client add {1} NAME "
                            "--role app`, then run `hanse deploy apply {1}`",
                            file, request.directory),
                json.end_object().take()};
}

Result<Answer> deploy_plan(const ChangeOptions& options) {
  const auto deployment = TRY(deploy::load_deployment(options.path));
  return render_with(plan_answer, deploy::plan_deployment(deployment, options));
}

Result<Answer> deploy_change(const ChangeOptions& options, Format format) {
  if (!options.release.empty())
    TRY(deploy::set_release(deploy::deployment_file_at(options.path), options.release, options.release_sha256));
  const auto deployment = TRY(deploy::load_deployment(options.path));
  const auto print = format == Format::text ? print_output : print_notice;
  const auto report = [&](const deploy::Progress& progress) { print(progress_line(progress)); };
  return render_with(apply_answer, deploy::apply_deployment(deployment, options, report));
}

void add_deploy_risks(Command& verb, deploy::ApplyOptions& options) {
  add_risks(verb, options.accepted,
            {kOutageRisk,
             {Risk::version, "the upgrade skips a release, or goes to an older one"},
             {Risk::outside_window, "the upgrade runs outside the upgrade window"},
             {Risk::overwrite, "settings, services or roles that the file lacks are removed"},
             {Risk::data_loss, "a node leaves its database behind, or loses a standby that has newer blocks"},
             {Risk::two_primaries, "a node leaves a standby that may still run"}},
            {{"lift", &options.lifted, "a revocation ends, as with lift:client:payments"},
             {"supersede", &options.superseded, "a revision from a lost copy of the directory is replaced"}});
}

void add_deploy_init(Commands& commands, Command& noun) {
  const auto request = std::make_shared<deploy::InitRequest>();
  Command& verb = commands.add(noun, "init", "create an organisation's directory with a deploy.ini to edit",
                               "hanse deploy init bank-a --release hanse.tar.gz --host admin@10.0.0.1",
                               [request](Format) { return deploy_init(*request); });
  verb.add_option("DIR", request->directory, "new directory, or an organisation's directory")->required();
  verb.add_option("--name", request->organisation, "organisation name (default: the directory's name)");
  verb.add_option("--release", request->release, "Hanse tarball to install on the hosts");
  verb.add_option("--release-key", request->release_key,
                  "packager's OpenSSH public key file; only releases signed with that key are installed");
  verb.add_option("--release-sha256", request->release_sha256, kReleaseDigestHelp)->type_name("HEX");
  verb.add_option("--host", request->hosts, "SSH destination of a host that will run one node; repeatable")
      ->allow_extra_args(false);
  verb.add_flag("--sm", request->sm, "use SM2 and SM3");
}

void add_deploy_plan(Commands& commands, Command& noun) {
  const auto options = std::make_shared<ChangeOptions>();
  Command& verb =
      commands.add(noun, "plan", "show the steps that `hanse deploy apply` would take, without changing anything",
                   "hanse deploy plan bank-a", [options](Format) { return deploy_plan(*options); });
  add_deployment_argument(verb, options->path);
  const auto add_goal = [&](const char* name, deploy::Goal goal, const char* help) {
    return verb.add_flag_callback(name, [options, goal] { options->goal = goal; }, help);
  };
  const Option* upgrade =
      add_goal("--upgrade", deploy::Goal::upgrade, "show the steps that `hanse deploy upgrade` would take");
  add_goal("--rollback", deploy::Goal::rollback, "show the steps that `hanse deploy rollback` would take")
      ->excludes(upgrade);
  add_deploy_risks(verb, *options);
}

void add_deploy_change(Commands& commands, Command& noun, deploy::Goal goal, const std::string& name,
                       const char* help) {
  const auto options = std::make_shared<ChangeOptions>();
  options->goal = goal;
  Command& verb = commands.add(noun, name, help, fmt::format("hanse deploy {} bank-a", name),
                               [options](Format format) { return deploy_change(*options, format); });
  add_deployment_argument(verb, options->path);
  if (goal == deploy::Goal::upgrade) {
    Option* release = verb.add_option("--release", options->release,
                                      "Hanse tarball to upgrade to; its path is saved in the deployment file");
    verb.add_option("--release-sha256", options->release_sha256, kReleaseDigestHelp)->type_name("HEX")->needs(release);
  }
  verb.add_option("--plan", options->expected_plan,
                  "plan ID printed by `hanse deploy plan`; fail if the steps have changed");
  add_deploy_risks(verb, *options);
}

void add_deploy_status(Commands& commands, Command& noun) {
  const auto path = std::make_shared<std::string>();
  const auto action = [path](Format) -> Result<Answer> {
    const auto deployment = TRY(deploy::load_deployment(*path));
    return render_with(status_answer, deploy::deployment_status(deployment));
  };
  Command& verb =
      commands.add(noun, "status", "show processes, groups and drift; exit with status 3 on any problem or drift",
                   "hanse deploy status bank-a", action);
  add_deployment_argument(verb, *path);
}

void add_deploy_vote(Commands& commands, Command& noun) {
  struct Options : ProposalRequest {
    std::string path;
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format) -> Result<Answer> {
    const auto deployment = TRY(deploy::load_deployment(options->path));
    const auto relay = TRY(deploy::RpcRelay::start(deployment, options->group));
    options->folder = deployment.directory;
    options->group = relay->group();
    options->rpc = relay->url();
    const auto report = TRY(proposal_vote(*options));
    const NumberedProposal& after = report.numbered;
    const auto text = fmt::format("proposal {} ({}) is {}: {}{}", after.id, words_of(after.proposal),
                                  text_of(after.proposal.status), votes_text(after, report.committee), report.warnings);
    JsonWriter json;
    return Answer{text, json.begin_object().key("result").text(text).end_object().take()};
  };
  Command& verb = commands.add(noun, "vote", "vote on an open proposal; the voting key stays on this machine",
                               "hanse deploy vote 3 bank-a", action);
  verb.add_option("NUMBER", options->id, "proposal number, as shown by `hanse deploy status`")->required();
  add_deployment_argument(verb, options->path);
  verb.add_option("--group", options->group, "group ID (default: the first group)");
  verb.add_flag("--against", options->disagrees, "vote against the proposal");
  add_risks(verb, options->accepted, {kOutageRisk, kHistoryRisk, kIrreversibleRisk});
}

void add_deploy_agent(Commands& commands, Command& noun) {
  struct Options : deploy::HostLayout {
    bool describes = false;
  };
  const auto options = std::make_shared<Options>();
  const auto action = [options](Format) -> Result<Answer> {
    if (!options->describes) return without_output(deploy::run_agent(*options));
    const std::string json = deploy::encode(deploy::describe_this_release());
    return Answer{json, json};
  };
  Command& verb = commands.add(noun, "agent", "run the host agent; the other deploy commands start it over SSH",
                               "hanse deploy agent --describe", action);
  verb.add_flag("--describe", options->describes,
                "print this release's agent protocol, features and store formats, and exit");
  verb.add_option("--install-directory", options->install_directory, "directory for releases and deployment records");
  verb.add_option("--data-directory", options->data_directory, "directory that contains each process's directory");
  verb.add_flag("--user", options->has_user_units, "use the login user's systemd instance");
}

}  // namespace

void add_deployment_argument(Command& verb, std::string& path) {
  path = deploy::kDeploymentFile;
  verb.add_option("FILE", path, "deployment file, or the directory that contains deploy.ini")->capture_default_str();
}

void add_deploy(Commands& commands) {
  Command& noun = commands.noun("deploy", "install, change and upgrade your organisation's hosts over ssh");
  add_deploy_init(commands, noun);
  add_deploy_check(commands, noun);
  add_deploy_plan(commands, noun);
  add_deploy_change(commands, noun, deploy::Goal::apply, "apply",
                    "make the hosts match the deployment file; exit with status 3 if waiting for other organisations");
  add_deploy_status(commands, noun);
  add_deploy_change(commands, noun, deploy::Goal::upgrade, "upgrade",
                    "upgrade processes one at a time to the release in the deployment file, without losing quorum");
  add_deploy_change(commands, noun, deploy::Goal::rollback, "rollback",
                    "roll back upgraded processes to their previous release, one at a time");
  add_deploy_rebuild(commands, noun);
  add_deploy_vote(commands, noun);
  add_deploy_logs(commands, noun);
  add_deploy_monitoring(commands, noun);
  add_deploy_console(commands, noun);
  add_deploy_agent(commands, noun);
}

}  // namespace hanse::cli
