// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse pay.
#include "cli/pay/pay_command.hpp"

#include "apps/pay/batch.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/confirm.hpp"
#include "cli/progress/progress_bar.hpp"
#include "cli/shell/commands.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr ExitCode kNotAllPaid{3};

struct PayOptions {
  pay::BatchOptions batch;
  bool is_dry_run = false, is_sure = false;
};

std::string tally_line(std::string_view label, const pay::Tally& tally, const pay::Batch& batch) {
  return fmt::format("{:<9} {} {}, {}\n", label, tally.count, tally.count == 1 ? "payment" : "payments",
                     shell::format_tokens(tally.total, batch.terms().currency));
}

std::string describe_batch(const pay::Batch& batch) {
  const pay::PaymentFile& file = batch.file();
  const pay::Standing& standing = batch.standing();
  std::string text = fmt::format("batch     {} ({})\n", printable(file.batch), file.description);
  text += tally_line("file", file.all, batch);
  if (const std::span lines(file.repeated_lines); !lines.empty())
    text += fmt::format("repeated  {} with the payee and amount of an earlier row: line {}{}\n", lines.size(),
                        fmt::join(lines.first(std::min<std::size_t>(lines.size(), 10)), ", "),
                        lines.size() > 10 ? " and others" : "");
  if (standing.paid.count > 0) text += tally_line("earlier", standing.paid, batch);
  if (standing.failed.count > 0) text += tally_line("skipped", standing.failed, batch);
  return text + tally_line("to pay", standing.open, batch) +
         fmt::format("balance   {} in {}", shell::format_tokens(batch.balance(), batch.terms().currency),
                     to_hex0x(batch.terms().payer));
}

JsonWriter begin_standing(const pay::Batch& batch, const pay::Standing& standing) {
  const auto& [symbol, decimals] = batch.terms().currency;
  JsonWriter json;
  json.begin_object().key("batch").text(batch.file().batch).key("symbol").text(symbol);
  json.key("balance_before").text(shell::format_amount(batch.balance(), decimals));
  json.key("repeated").number(std::uint64_t{batch.file().repeated_lines.size()});
  for (const auto& [name, tally] : {std::pair("file", batch.file().all), std::pair("paid", standing.paid),
                                    std::pair("failed", standing.failed), std::pair("open", standing.open)}) {
    json.key(name).begin_object().key("count").number(tally.count);
    json.key("total").text(shell::format_amount(tally.total, decimals)).end_object();
  }
  return json;
}

Answer render_standing(const pay::Batch& batch, const pay::Standing& standing) {
  std::string text = tally_line("paid", standing.paid, batch);
  if (standing.failed.count > 0)
    text += tally_line("failed", standing.failed, batch) + "          Fix the cause, and add --retry-failed.\n";
  if (standing.open.count > 0)
    text += tally_line("open", standing.open, batch) +
            "          They may still be executed. Repeat the command to finish them.\n";
  if (!standing.first_problem.empty()) text += fmt::format("cause     {}\n", standing.first_problem);
  return {text + "result    " + printable(batch.result_path()),
          begin_standing(batch, standing).key("result").text(batch.result_path()).end_object().take(),
          standing.paid.count == batch.file().all.count ? kDone : kNotAllPaid};
}

Result<Answer> run_pay(const PayOptions& options, Format format) {
  ProgressBar bar(format);
  auto prepared = pay::Batch::prepare(options.batch, bar.on_progress());
  if (!prepared) return fail(prepared.error(), "this run has paid nothing: {}", prepared.error().text);
  pay::Batch& batch = *prepared;
  const auto affordable = batch.check_balance();
  if (options.is_dry_run && affordable)
    return Answer{describe_batch(batch), begin_standing(batch, batch.standing()).end_object().take()};
  bar.notify()(describe_batch(batch));
  TRY(affordable);
  if (batch.standing().open.count > 0 && !options.is_sure && !confirm("Pay?"))
    return fail(Code::refused, "nothing was paid");
  return render_standing(batch, TRY(batch.pay(bar.on_progress())));
}

void add_payment_file_options(Command& command, pay::FileOptions& file) {
  command.add_option("FILE", file.path, "CSV file, workbook, JSON Lines or pain.001 message")->required();
  command.add_option("--batch", file.batch, "name of this run of payments; a table needs one, such as payroll-2027-01");
  command.add_option("--payees", file.payees_file, "table that maps the file's accounts, such as IBANs, to addresses");
  command.add_option("--sheet", file.sheet, "sheet to pay, if the workbook has several");
  command.add_option("--payee-column", file.payee_column, "header of the payees (default: detected)");
  command.add_option("--amount-column", file.amount_column, "header of the amounts (default: detected)");
  command.add_option("--reference-column", file.reference_column, "header of the references (default: detected)");
  command.add_option("--decimal-separator", file.decimal_separator, "separator in the amounts (default: detected)")
      ->one_of({"point", "comma"});
}

}  // namespace

void add_pay(Commands& commands) {
  const auto options = std::make_shared<PayOptions>();
  pay::BatchOptions& batch = options->batch;
  Command& command = commands.add(commands.root(), "pay",
                                  "pay each row of a file exactly once; exit with status 3 if some rows are not paid",
                                  "hanse pay payroll.xlsx --batch payroll-2027-01 --token euro --from test0\n"
                                  "  hanse pay pain001.xml --payees accounts.csv --token euro --from test0 --dry-run",
                                  [options](Format format) { return run_pay(*options, format); });
  add_payment_file_options(command, batch.file);
  command.add_option("--token", batch.token, "address or name of the ERC-20 token to pay in")->required();
  command.add_option("--total", batch.total, "pay only if the file adds up to this amount");
  command.add_option("--out", batch.result_path, "result file (default: BATCH.result.csv or .xml, next to FILE)");
  command.add_flag("--dry-run", options->is_dry_run, "check the file and show its totals, but pay nothing");
  command.add_flag("--retry-failed", batch.retries_failed, "pay the rows whose earlier attempt has failed");
  command.add_flag("--yes", options->is_sure, "do not ask for confirmation");
  Option* signer = command.add_option("--signer-url", batch.signer.text, "pay through this signing service");
  command.add_option("--signer-token-file", batch.signer.credentials.token_file, "file with the signer's token")
      ->needs(signer);
  command.add_option("--signer-ca", batch.signer.credentials.ca_file, "CA certificate of the signer")->needs(signer);
  add_account_options(command, batch.profile.from, batch.profile.accounts)->required();
  add_endpoint_options(command, batch.profile.endpoint);
}

}  // namespace hanse::cli
