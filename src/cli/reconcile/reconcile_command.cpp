// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse reconcile.
#include "cli/reconcile/reconcile_command.hpp"

#include <chrono>
#include <filesystem>

#include "apps/export/service/reconcile_ledger.hpp"
#include "apps/pay/result_rules.hpp"
#include "apps/reconcile/preview.hpp"
#include "apps/reconcile/reconcile.hpp"
#include "apps/reconcile/report/report_file.hpp"
#include "apps/reconcile/values/digest.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/usage_error.hpp"
#include "client/requests/proof_client.hpp"
#include "codec/json_writer.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

constexpr ExitCode kNotClean{3};

struct ReconcileOptions {
  std::string rules_file;
  std::vector<std::string> files;
  std::string preview_file;
  bool lists_tables = false;
  std::map<std::string, std::string> file_options;  // by key of [file]
  reconcile::Request request;
  exporter::SourceOverride node;
};

Result<void> override_file_options(const ReconcileOptions& options, reconcile::FileOptions& file) {
  for (const auto& [key, value] : options.file_options)
    if (!value.empty()) TRY(reconcile::set_file_option(file, key, value));
  return {};
}

Result<Answer> preview_business_file(const ReconcileOptions& options) {
  reconcile::FileOptions file;
  TRY(override_file_options(options, file));
  file.read.display_name = options.request.file_name;
  const auto preview = TRY(reconcile::preview_file(options.preview_file, file));
  return Answer{to_text(preview), to_json(preview)};
}

Result<reconcile::ProofWriter> make_proof_writer(const reconcile::LedgerDescription& ledger) {
  if (ledger.url.text.empty() && ledger.group.empty())
    return fail(Code::not_supported, "--proofs needs a running group as the source, not an archive or a channel");
  return [ledger](const std::string& transaction, const std::string& path) -> Result<void> {
    TRY(client::make_proof_file(
        {.file = path, .endpoint = {ledger.url.text, ledger.group, ledger.url.credentials}, .receipt = transaction}));
    return {};
  };
}

Result<Answer> run_reconcile(ReconcileOptions options) {
  if (!options.preview_file.empty()) return preview_business_file(options);
  std::optional<pay::ResultRules> derived;
  if (pay::is_result_file(options.rules_file)) {
    options.files.insert(options.files.begin(), std::exchange(options.rules_file, ""));
    derived = TRY(pay::derive_rules(options.files, {options.node.url, options.node.group, options.node.credentials}));
  }
  // The parser cannot require the two arguments, because --preview and --tables work without them.
  if (!options.lists_tables && options.files.empty())
    return usage_error("hanse reconcile",
                       "RULES and FILE are required, except with --preview, --tables or a result of `hanse pay`");
  std::string text = options.rules_file.empty() ? "" : TRY(read_small_file(options.rules_file));
  if (derived) text = derived->text;
  auto config = TRY(ConfigFile::parse(text, options.rules_file));
  const std::string directory = std::filesystem::path(options.rules_file).parent_path();
  auto rules = TRY(reconcile::read_rules(config, directory));
  TRY(override_file_options(options, rules.file));
  const auto ledger = TRY(exporter::open_ledger(config, directory, options.node));
  if (options.lists_tables) return Answer{reconcile::to_text(ledger->tables()), reconcile::to_json(ledger->tables())};

  reconcile::Request request = options.request;
  if (derived && request.from.empty() && request.to.empty() && !request.from_block && !request.to_block) {
    request.from_block = derived->first_block;
    request.to_block = derived->last_block;
    derived->select_transactions(rules);
  }
  request.file = options.files.front();
  request.more_files.assign(options.files.begin() + 1, options.files.end());
  request.rules_sha256 = reconcile::sha256_of_text(text);
  request.now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
  if (!request.proof_directory.empty()) request.write_proof = TRY(make_proof_writer(ledger->description()));
  auto summary = TRY(reconcile::run_reconciliation(rules, *ledger, request));
  if (derived && derived->unpaid_count > 0)
    summary.doubts.omit(fmt::format("rows that the result does not list as paid: {}", derived->unpaid_count));
  const Verdict verdict = summary.verdict();
  return Answer{to_text(summary), to_json(summary), verdict.has_passed() ? kDone : kNotClean, verdict};
}

void add_period_options(Command& command, reconcile::Request& request) {
  const auto check_date = [](const std::string& text) -> std::string {
    return reconcile::parse_unambiguous_time(text) ? "" : "expected a date such as 2026-01-31 or 2026-01-31T18:00";
  };
  Option* from = command.add_option("--from", request.from, "first day or start time, in the rules' time zone");
  Option* to = command.add_option("--to", request.to, "last day (inclusive) or end time (exclusive)");
  from->check(check_date)->type_name("DATE");
  to->check(check_date)->type_name("DATE");
  command.add_option("--from-block", request.from_block, "first block to compare")->excludes(from);
  command.add_option("--to-block", request.to_block, "last block to compare")->excludes(to);
}

void add_business_file_options(Command& command, ReconcileOptions& options) {
  for (const std::string_view key : reconcile::kFileOptionKeys) {
    std::string name = fmt::format("--{}", key);
    std::ranges::replace(name, '_', '-');
    command.add_option(name, options.file_options[std::string(key)], fmt::format("override [file] {}", key))
        ->check([key](const std::string& value) {
          reconcile::FileOptions unused;
          const auto set = reconcile::set_file_option(unused, key, value);
          return set ? "" : set.error().text;
        });
  }
  command.add_option("--name", options.request.file_name, "file name to show in reports and messages");
}

}  // namespace

void add_reconcile(Commands& commands) {
  const auto options = std::make_shared<ReconcileOptions>();
  reconcile::Request& request = options->request;
  Command& command = commands.add(
      commands.root(), "reconcile",
      "compare a file of business records with the ledger; exit with status 3 if they differ or may differ",
      "hanse reconcile rules.ini january.csv --from 2026-01-01 --to 2026-01-31 --report january.html\n"
      "  hanse reconcile rules.ini statements/*.xml\n"
      "  hanse reconcile payroll.result.csv\n"
      "  hanse reconcile --preview january.csv",
      [=](Format) { return run_reconcile(*options); });
  Option* rules =
      command.add_option("RULES", options->rules_file, "rules file, or a result of `hanse pay`, which needs none");
  Option* file = command.add_option(
      "FILE", options->files,
      "bank statements (camt, MT940, BAI2, OFX), tables (CSV, fixed width, workbooks, JSON Lines) or ZIP archives");
  add_period_options(command, request);
  command.add_option("--report", request.reports, "write a .csv, .xlsx, .html, .json or .jsonl report; repeatable")
      ->check(reconcile::check_report_extension)
      ->allow_extra_args(false);
  command.add_flag("--differences-only", request.reports_only_differences, "limit reports and proofs to differences");
  command.add_option("--proofs", request.proof_directory,
                     "write a proof of each reported transaction to this directory");
  command.add_flag("--dry-run", request.is_dry_run, "do not update the state file");
  command.add_flag("--rewind", request.may_rewind, "repeat an earlier period and discard the state of later runs");
  Option* preview =
      command.add_option("--preview", options->preview_file, "show this file's format, columns and first rows");
  preview->excludes(rules);
  command.add_flag("--tables", options->lists_tables, "list the ledger's tables and columns")
      ->excludes(file)
      ->excludes(preview);
  add_business_file_options(command, *options);
  command.add_option("--rpc", options->node.url, "node URL, instead of the one in the rules");
  command.add_option("--group", options->node.group, "group to read through the FISCO BCOS API");
  add_credential_options(command, options->node.credentials);
}

}  // namespace hanse::cli
