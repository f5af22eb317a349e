// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse migrate import-orderer, export-orderer, maintenance
#include "admin/channels/handover.hpp"

#include "admin/channels/maintenance.hpp"
#include "base/hex.hpp"
#include "cli/fabric/commands.hpp"
#include "cli/progress/progress_bar.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

constexpr cli::ExitCode kNotReady{3};

cli::Answer handover_answer(const std::vector<CopiedChannel>& channels, std::string_view next) {
  std::string text;
  Json list = Json::array();
  for (const CopiedChannel& one : channels) {
    const std::string hash = to_hex(one.last_hash);
    text += fmt::format("{}: copied {} block(s); height {}, last block hash {}\n", one.id, one.block_count, one.height,
                        hash);
    for (const std::string& obstacle : one.obstacles) text += fmt::format("  not ready: {}\n", obstacle);
    for (const std::string& warning : one.warnings) text += fmt::format("  warning: {}\n", warning);
    list.push_back({{"channel", one.id},
                    {"blocks", one.block_count},
                    {"height", one.height},
                    {"block_hash", hash},
                    {"obstacles", one.obstacles},
                    {"warnings", one.warnings}});
  }
  const bool is_ready = std::ranges::all_of(channels, [](const CopiedChannel& one) { return one.obstacles.empty(); });
  text += is_ready ? fmt::format("next: check that every orderer prints the same hashes, then {}", next)
                   : "next: follow docs/operate/hand-over-ordering.md, then run this command again";
  const Json json{{"ready", is_ready}, {"channels", list}};
  return {text, json.dump(-1, ' ', false, Json::error_handler_t::replace), is_ready ? cli::kDone : kNotReady};
}

Result<cli::Answer> migrate_import_orderer(const HandoverOptions& options, cli::Format format) {
  cli::ProgressBar bar(format);
  const auto channels = TRY(import_orderer(options, bar.on_progress()));
  return handover_answer(channels, "run: hanse chain start " + options.node.folder);
}

Result<cli::Answer> migrate_export_orderer(const HandoverOptions& options, cli::Format format) {
  cli::ProgressBar bar(format);
  const auto channels = TRY(export_orderer(options, bar.on_progress()));
  return handover_answer(channels, "start the Fabric orderer");
}

Result<cli::Answer> migrate_maintenance(const MaintenanceOptions& options) {
  const auto changes = TRY(set_maintenance(options));
  std::string text;
  Json list = Json::array();
  for (const MaintenanceChange& one : changes) {
    text += fmt::format("{}{}: maintenance mode {} {}; height {}", text.empty() ? "" : "\n", one.channel_id,
                        one.was_already_applied ? "was already" : "is", options.is_on ? "on" : "off", one.height);
    list.push_back({{"channel", one.channel_id}, {"height", one.height}, {"changed", !one.was_already_applied}});
  }
  return cli::Answer{text, Json{{"maintenance", options.is_on}, {"channels", list}}.dump()};
}

void add_orderer_options(cli::Command& app, PeerChoice& node, std::vector<std::string>& channel_ids) {
  app.add_option("CHANNELS", channel_ids, "channel names (default: all)");
  app.add_option("--dir", node.folder, "node or chain directory")->required();
  app.add_option("--node", node.node_name, "node to act on, if the directory contains several orderers");
}

void add_maintenance(cli::Commands& commands, cli::Command& migrate) {
  const auto options = std::make_shared<MaintenanceOptions>();
  const auto state = std::make_shared<std::string>();
  cli::Command& app = commands.add(
      migrate, "maintenance", "pause or resume the ordering of transactions, on Fabric's orderers or Hanse's",
      "hanse migrate maintenance on --dir /srv/orderer1 --sign OrdererMSP=admin/msp", [options, state](cli::Format) {
        options->is_on = *state == "on";
        return migrate_maintenance(*options);
      });
  app.add_option("STATE", *state, "on pauses, off resumes")->one_of_ignoring_case({"on", "off"})->required();
  add_orderer_options(app, options->node, options->channel_ids);
  add_sign_option(app, options->signers);
}

}  // namespace

void add_handover(cli::Commands& commands, cli::Command& migrate) {
  const auto options = std::make_shared<HandoverOptions>();
  cli::Command& import = commands.add(
      migrate, "import-orderer",
      "copy a Fabric orderer's blocks into a stopped Hanse orderer; exit with status 3 until it is ready to take over",
      "hanse migrate import-orderer --dir /srv/orderer1 --files /var/hyperledger/production/orderer",
      [options](cli::Format format) { return migrate_import_orderer(*options, format); });
  cli::Command& back = commands.add(
      migrate, "export-orderer",
      "append a stopped Hanse orderer's blocks to a stopped Fabric orderer's files; exit with status 3 if not ready",
      "hanse migrate export-orderer --dir /srv/orderer1 --files orderer --wal orderer/etcdraft/wal "
      "--snap orderer/etcdraft/snapshot",
      [options](cli::Format format) { return migrate_export_orderer(*options, format); });
  for (cli::Command* app : {&import, &back}) {
    add_orderer_options(*app, options->node, options->channel_ids);
    app->add_option("--files", options->ledger_directory, "FileLedger.Location of the Fabric orderer")->required();
  }
  back.add_option("--wal", options->wal_directory, "Consensus.WALDir of the Fabric orderer")->required();
  back.add_option("--snap", options->snapshot_directory, "Consensus.SnapDir of the Fabric orderer")->required();
  add_maintenance(commands, migrate);
}

}  // namespace hanse::fabric
