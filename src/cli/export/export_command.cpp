// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/export/export_command.hpp"

#include <csignal>

#include "apps/export/service/daemon.hpp"
#include "apps/export/service/replay.hpp"
#include "base/temporary_folder.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/export/export_output.hpp"
#include "os/private_files.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::seconds kBoundedExportRetryTime{60};

struct ExportArguments {
  std::string config;
  exporter::SourceOverride node;
  std::string to_block;
  std::optional<std::uint32_t> retry_seconds;
  BlockNumber replay_from = 0;
  std::optional<BlockNumber> replay_to;
  exporter::VerifyOptions verify;
  bool verifies_all = false;  // It is the default, and has no effect.
};

exporter::RunOptions export_run_options(const ExportArguments& arguments) {
  exporter::RunOptions options;
  options.stops_at_head = arguments.to_block == "latest";
  if (const auto number = number_in(arguments.to_block, 0, exporter::kBlockNumberMax))
    options.last_block = static_cast<BlockNumber>(*number);
  if (!arguments.to_block.empty()) options.retry_for = kBoundedExportRetryTime;
  if (arguments.retry_seconds) options.retry_for = std::chrono::seconds(*arguments.retry_seconds);
  return options;
}

Result<Answer> export_run(const exporter::ExportConfig& config, const ExportArguments& arguments, Format format) {
  const exporter::RunOptions options = export_run_options(arguments);
  std::optional<SharedFiles> shared;  // The packaged service asks for this with its umask.
  if (shares_only_with_group()) shared.emplace();
  const Log log = TRY(Log::open({})).with("export");
  log.info("exporting to {}", config.sink.description);
  ExportProgress progress(log, options.last_block);
  exporter::DaemonCallbacks callbacks;
  callbacks.on_progress = [&](const exporter::ExportStatus& status) { progress.show(status); };
  const auto to_answer = [&](const exporter::ExportStatus& status) {
    Answer answer = export_status_answer(status);
    if (arguments.to_block.empty()) answer.verdict.reset();  // A service that is stopped has checked nothing.
    return answer;
  };
  callbacks.on_stop_timeout = [&](const exporter::ExportStatus& status) {
    progress.clear();
    const Answer answer = apply_verdict(to_answer(status));
    print_output(format == Format::json ? answer.json : answer.text);
    std::_Exit(answer.exit_code);
  };
  const auto status = exporter::run_daemon(config, options, callbacks);
  progress.clear();
  return render_with(to_answer, status);
}

Result<Answer> export_replay(const exporter::ExportConfig& config, const ExportArguments& arguments, Format format) {
  const TemporaryFolder state("replay");
  const auto replay = TRY(exporter::create_replay(config, arguments.replay_from, arguments.replay_to, state.path()));
  ExportArguments bounded = arguments;
  bounded.to_block = std::to_string(replay.last_block);
  return export_run(replay.config, bounded, format);
}

Result<Answer> export_status(const exporter::ExportConfig& config, const ExportArguments&, Format) {
  return render_with(export_status_answer, exporter::query_status(config));
}

Result<Answer> export_verify(const exporter::ExportConfig& config, const ExportArguments& arguments, Format) {
  return render_with(export_verify_answer, exporter::verify_export(config, arguments.verify));
}

Action with_export_config(const std::shared_ptr<ExportArguments>& arguments, decltype(&export_run) action) {
  return [arguments, action](Format format) -> Result<Answer> {
    std::signal(SIGPIPE, SIG_IGN);
    return action(TRY(exporter::load_export_config(arguments->config, arguments->node)), *arguments, format);
  };
}

void add_export_node_options(Command& command, exporter::SourceOverride& node) {
  command.add_option("--rpc", node.url, "node URL (default: the configured node, or localhost)");
  command.add_option("--group", node.group, "access this group through the FISCO BCOS API");
  add_credential_options(command, node.credentials);
}

void add_export_config_options(Command& command, ExportArguments& arguments) {
  command.add_option("CONFIG", arguments.config,
                     "configuration file (default: export.ini; if that file is missing, data is exported to hanse.db)");
  add_export_node_options(command, arguments.node);
}

void add_export_init(Commands& commands, Command& noun) {
  const auto options = std::make_shared<exporter::InitOptions>();
  const auto action = [options](Format) -> Result<Answer> {
    return export_init_answer(options->path, TRY(exporter::init_export(*options)));
  };
  Command& init = commands.add(
      noun, "init", "write an export configuration from ABI files, or from the ABIs stored on the chain",
      "hanse export init --sink postgresql --abi Token.json=0x5FbDB2315678afecb367f032d93F642f64180aa3", action);
  init.add_option("CONFIG", options->path, "file to create")->capture_default_str();
  add_export_node_options(init, options->node);
  init.add_option("--certificates", options->node.credentials.sdk_directory, "alias for --rpc-sdk")
      ->excludes("--rpc-sdk");
  init.add_option("--sink", options->sink, "type of destination; mysql includes MariaDB")
      ->one_of(exporter::sink_types())
      ->capture_default_str();
  init.add_option("--abi", options->abis,
                  "ABI or compiler artifact, as FILE=ADDRESS,ADDRESS; FILE alone matches any address; repeatable")
      ->allow_extra_args(false);
  init.add_flag("--no-contracts", options->without_contracts, "do not query the node for ABIs")->excludes("--abi");
}

void add_export_run(Commands& commands, Command& noun) {
  const auto arguments = std::make_shared<ExportArguments>();
  Command& run = commands.add(noun, "run", "export the existing blocks, then follow the chain until SIGINT or SIGTERM",
                              "hanse export run", with_export_config(arguments, export_run));
  add_export_config_options(run, *arguments);
  run.add_option("--to-block", arguments->to_block, "exit after this block: a number, or latest")
      ->check([](const std::string& text) {
        const bool is_valid = text == "latest" || number_in(text, 0, exporter::kBlockNumberMax);
        return is_valid ? "" : "expected a block number or latest";
      });
  run.add_option("--retry-seconds", arguments->retry_seconds,
                 "fail if a temporary error lasts this long (default: 60 with --to-block, otherwise unlimited)");
}

void add_export_replay(Commands& commands, Command& noun) {
  const auto arguments = std::make_shared<ExportArguments>();
  Command& replay =
      commands.add(noun, "replay", "send a webhook the rows of exported blocks again, with new message IDs",
                   "hanse export replay --from-block 1000", with_export_config(arguments, export_replay));
  add_export_config_options(replay, *arguments);
  const Range blocks(BlockNumber{0}, exporter::kBlockNumberMax);
  replay.add_option("--from-block", arguments->replay_from, "first block to send")->required()->check(blocks);
  replay.add_option("--to-block", arguments->replay_to, "last block to send (default: the last exported block)")
      ->check(blocks);
  replay.add_option("--retry-seconds", arguments->retry_seconds,
                    "fail if a temporary error lasts this long (default: 60)");
}

void add_export_status(Commands& commands, Command& noun) {
  const auto arguments = std::make_shared<ExportArguments>();
  Command& status = commands.add(noun, "status", "check that an export is up to date, and show its lag",
                                 "hanse export status", with_export_config(arguments, export_status));
  add_export_config_options(status, *arguments);
}

void add_export_verify(Commands& commands, Command& noun) {
  const auto arguments = std::make_shared<ExportArguments>();
  Command& verify = commands.add(
      noun, "verify", "compare exported rows with the chain; exit with status 1 if any differ or are left unchecked",
      "hanse export verify --from-block 1000 --to-block 1999", with_export_config(arguments, export_verify));
  add_export_config_options(verify, *arguments);
  exporter::VerifyOptions& options = arguments->verify;
  const Range blocks(BlockNumber{0}, exporter::kBlockNumberMax);
  verify.add_option("--from-block", options.first_block, "first block to check")->check(blocks);
  verify.add_option("--to-block", options.last_block, "last block to check")->check(blocks);
  verify
      .add_option("--sample", options.sample_size, "check only this many random blocks; the result is then incomplete")
      ->check(Range(1u, 100'000u));
  verify.add_flag("--all", arguments->verifies_all, "check everything, which is the default")
      ->excludes("--from-block")
      ->excludes("--to-block")
      ->excludes("--sample");
}

}  // namespace

void add_export(Commands& commands) {
  Command& noun = commands.noun("export", "export the ledger to a database, files, Kafka or a webhook");
  add_export_init(commands, noun);
  add_export_run(commands, noun);
  add_export_replay(commands, noun);
  add_export_status(commands, noun);
  add_export_verify(commands, noun);
}

}  // namespace hanse::cli
