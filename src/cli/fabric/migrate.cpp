// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse migrate init, check, import, compare
#include <fmt/ranges.h>

#include "admin/channels/migration.hpp"
#include "admin/pki/clock_check.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/fabric/commands.hpp"
#include "cli/migration/ethereum_command.hpp"
#include "cli/parser/skip_option.hpp"
#include "cli/progress/progress_bar.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

constexpr cli::ExitCode kDoesNotMatch{3};

cli::Answer migration_answer(std::string text, const Json& json, const std::optional<Verdict>& verdict = {}) {
  return {std::move(text), json.dump(-1, ' ', false, Json::error_handler_t::replace),
          verdict && verdict->has_failed() ? kDoesNotMatch : cli::kDone, verdict};
}

Result<cli::Answer> migrate_init(const NodeFromFabricOptions& options) {
  admin::warn_of_doubtful_clock(cli::print_notice);
  const NodeFromFabric peer = TRY(create_node_from_fabric(options));
  std::string text = fmt::format("created {}\nused: {}\nignored: {}\n", settings_file_in(peer.node_folder),
                                 fmt::join(peer.used, ", "), fmt::join(peer.ignored, ", "));
  for (const std::string& warning : peer.warnings) text += fmt::format("warning: {}\n", warning);
  text += options.core_file.empty()
              ? fmt::format("next: hanse migrate import-orderer --dir {} --files DIR", options.folder)
              : fmt::format("next: hanse migrate check CHANNEL --dir {} --peer HOST:PORT", options.folder);
  return migration_answer(
      text, {{"node", peer.node_folder}, {"used", peer.used}, {"ignored", peer.ignored}, {"warnings", peer.warnings}});
}

void add_migrate_init(cli::Commands& commands, cli::Command& migrate) {
  const auto options = std::make_shared<NodeFromFabricOptions>();
  cli::Command& app =
      commands.add(migrate, "init", "create a Hanse peer or orderer from a Fabric node's settings and MSP",
                   "hanse migrate init /srv/peer1 --core /etc/hyperledger/fabric/core.yaml --env peer1.env",
                   [options](cli::Format) { return migrate_init(*options); });
  app.add_option("DIR", options->folder, "new or empty directory")->required();
  cli::Option* core = app.add_option("--core", options->core_file, "the Fabric peer's core.yaml");
  cli::Option* orderer =
      app.add_option("--orderer-yaml", options->orderer_file, "the Fabric orderer's orderer.yaml")->excludes(core);
  app.add_option("--env", options->environment_file,
                 "file with the node's CORE_ or ORDERER_ variables, one NAME=VALUE per line");
  app.add_option("--set", options->assignments, "KEY=VALUE: replace a setting, such as peer.mspConfigPath; repeatable")
      ->allow_extra_args(false);
  app.add_option("--compare-with", options->reference_peer,
                 "HOST:PORT of a Fabric peer of this organisation; the new peer halts if their results differ")
      ->excludes(orderer);
  cli::add_port_options(app, options->chain);
}

Result<cli::Answer> migrate_check(const MigrationOptions& options, const std::vector<std::string>& skipped,
                                  cli::Format format) {
  cli::ProgressBar bar(format);
  const MigrationReport report = TRY(check_migration(options, bar.on_progress()));
  const auto blocker_count = std::ranges::count_if(report.findings, &MigrationFinding::is_blocker);
  std::string text;
  Json findings = Json::array();
  for (const MigrationFinding& one : report.findings) {
    const char* severity = one.is_blocker ? "blocker" : "warning";
    text += fmt::format("{} ({}): {}\n  remedy: {}\n", severity, one.kind, one.text, one.remedy);
    findings.push_back({{"kind", one.kind}, {"severity", severity}, {"text", one.text}, {"remedy", one.remedy}});
  }
  text +=
      fmt::format("checked blocks {} to {} with {} transaction(s): {} blocker(s), {} warning(s)", report.first_block,
                  report.height - 1, report.tx_count, blocker_count, std::ssize(report.findings) - blocker_count);
  return migration_answer(text,
                          {{"first_block", report.first_block},
                           {"height", report.height},
                           {"transactions", report.tx_count},
                           {"findings", findings}},
                          report.verdict(skipped));
}

Result<cli::Answer> migrate_import(const MigrationOptions& options, cli::Format format) {
  cli::ProgressBar bar(format);
  const auto [ledger, package_count] = TRY(import_channel(options, bar.on_progress()));
  const std::string commit_hash = to_hex(as_bytes(ledger.commit_hash));
  std::string text = fmt::format(
      "imported {} block(s), {} transaction(s) and {} package(s)\nread {} private value(s), and kept those that this "
      "organisation may hold\nheight {}, commit hash {}\n",
      ledger.block_count, ledger.tx_count, package_count, ledger.private_value_count, ledger.height, commit_hash);
  if (ledger.missing_value_count > 0)
    text += fmt::format("warning: the source lacks {} private value(s); import from another peer to add them\n",
                        ledger.missing_value_count);
  return migration_answer(text + "next: hanse chain start " + options.peer.folder,
                          {{"height", ledger.height},
                           {"blocks", ledger.block_count},
                           {"transactions", ledger.tx_count},
                           {"private_values", ledger.private_value_count},
                           {"missing_private_values", ledger.missing_value_count},
                           {"commit_hash", commit_hash},
                           {"packages", package_count}});
}

Result<cli::Answer> migrate_compare(const MigrationOptions& options, std::uint64_t first_block, cli::Format format) {
  cli::ProgressBar bar(format);
  const Comparison result = TRY(compare_channel(options, first_block, bar.on_progress()));
  const std::string commit_hash = to_hex(as_bytes(result.commit_hash));
  const bool is_match = result.difference.empty();
  std::string text =
      fmt::format("blocks {} to {} have the same validation codes", result.first_block, result.last_block);
  if (result.other_has_commit_hash) text += " and commit hashes; the last commit hash is " + commit_hash;
  return migration_answer(is_match ? text : "the other peer has " + result.difference,
                          {{"first_block", result.first_block},
                           {"last_block", result.last_block},
                           {"commit_hash", commit_hash},
                           {"difference", is_match ? Json() : Json(result.difference)}},
                          result.verdict);
}

void add_source_options(cli::Command& app, MigrationOptions& options) {
  app.add_option("NAME", options.channel_id, "channel name")->required();
  add_peer_options(app, options.peer);
  cli::Option* files = app.add_option("--files", options.source_directory, "fileSystemPath of a stopped Fabric peer");
  app.add_option("--peer", options.source_address, "HOST:PORT of a running peer of this organisation")->excludes(files);
}

}  // namespace

void add_migrate(cli::Commands& commands) {
  cli::Command& migrate = commands.noun("migrate", "move a Fabric, Besu, GoQuorum or geth network to Hanse");
  cli::add_migrate_ethereum(commands, migrate);
  add_migrate_init(commands, migrate);
  const auto options = std::make_shared<MigrationOptions>();
  const auto first_block = std::make_shared<std::uint64_t>(0);
  const auto skipped = std::make_shared<std::vector<std::string>>();
  cli::Command& check =
      commands.add(migrate, "check", "check a Fabric channel for incompatibilities; exit with status 3 on a blocker",
                   "hanse migrate check mychannel --dir /srv/peer1 --peer peer0.org1.example.com:7051",
                   [options, skipped](cli::Format format) { return migrate_check(*options, *skipped, format); });
  cli::add_skip_option(check, *skipped, {"history"});
  cli::Command& import =
      commands.add(migrate, "import", "replay a Fabric peer's blocks and private data into a stopped Hanse peer",
                   "hanse migrate import mychannel --dir /srv/peer1 --files /var/hyperledger/production",
                   [options](cli::Format format) { return migrate_import(*options, format); });
  cli::Command& compare = commands.add(
      migrate, "compare",
      "compare a running Hanse peer's results with a Fabric peer's; exit with status 3 if they differ",
      "hanse migrate compare mychannel --dir /srv/peer1 --peer peer0.org1.example.com:7051",
      [options, first_block](cli::Format format) { return migrate_compare(*options, *first_block, format); });
  for (cli::Command* app : {&check, &import, &compare}) add_source_options(*app, *options);
  compare.add_option("--from-block", *first_block, "first block to compare");
  add_handover(commands, migrate);
}

}  // namespace hanse::fabric
