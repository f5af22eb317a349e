// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/access/audit.hpp"

#include <algorithm>

#include "access/auth/audit/audit_heads.hpp"
#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/audit_trails.hpp"
#include "admin/pki/audit_check.hpp"
#include "admin/pki/command_audit.hpp"
#include "base/text_encoding.hpp"
#include "cli/parser/skip_option.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr const char* kAuditDirectoryHelp = "chain, node, RPC service or audit log directory";

struct AuditVerifyArguments {
  std::string directory;
  std::vector<std::string> heads;
  std::vector<std::string> log_files;
  std::vector<std::string> skipped;
};

struct AuditAcknowledgeArguments {
  std::string directory;
  std::string reason;
};

struct AuditSearchArguments {
  std::string directory;
  std::string text;
  std::string kind;
  std::string caller;
  std::string since;
  std::string until;
  std::uint32_t limit = 100;
};

template <auto kParse>
std::string audit_option_problem(const std::string& value) {
  const auto parsed = kParse(value);
  return parsed ? "" : parsed.error().text;
}

std::string describe_verification(const std::string& log, const auth::AuditVerification& result, std::size_t heads) {
  if (const auto& problem = result.problem) {
    const std::string line = problem->line == 0 ? "" : fmt::format(":{}", problem->line);
    std::string text = fmt::format("{}  FAILED\n  {}{}: {}\n", log, problem->file, line, problem->text);
    if (result.open_loss.empty()) return text;
    if (result.open_loss != problem->text) text += fmt::format("  {}\n", result.open_loss);
    return text + fmt::format("  {}\n", auth::audit_loss_fix(log));
  }
  if (result.records == 0) return log + "  is empty\n";
  std::string text = fmt::format("{}  ok, {} {}\n  head {}\n", log, result.records,
                                 result.records == 1 ? "record" : "records", auth::format_audit_head(result.head));
  if (result.first_sequence > 1)
    text += fmt::format("  starts at record {}; earlier files were archived or removed\n", result.first_sequence);
  if (result.torn_lines > 0) text += fmt::format("  writes interrupted by a crash: {}\n", result.torn_lines);
  if (result.gaps > 0)
    text +=
        fmt::format("  possible gaps after a crash or a full disk: {}; search for {}\n", result.gaps, auth::kAuditGap);
  if (result.losses > 0)
    text += fmt::format("  acknowledged losses: {}; search for {}\n", result.losses, auth::kAuditLoss);
  if (heads > 0) text += fmt::format("  heads matched: {} of {}", result.heads_matched, heads);
  else text += "  to detect a log that was rewritten together with its checkpoint, pass --head or --heads-from";
  if (result.heads_matched < heads) text += "; the others are older than the first record";
  return text + "\n";
}

void write_verification(JsonWriter& json, const std::string& log, const auth::AuditVerification& result) {
  json.begin_object().key("directory").text(log).key("ok").boolean(!result.problem);
  json.key("records").number(result.records).key("first_sequence").number(result.first_sequence);
  if (result.records > 0) json.key("head").text(auth::format_audit_head(result.head));
  json.key("gaps").number(result.gaps).key("losses").number(result.losses);
  if (!result.open_loss.empty()) json.key("unacknowledged_loss").text(result.open_loss);
  json.key("torn_lines").number(result.torn_lines).key("heads_matched").number(result.heads_matched);
  if (const auto& problem = result.problem) {
    json.key("problem").begin_object().key("file").text(problem->file).key("line").number(problem->line);
    json.key("text").text(problem->text).end_object();
  }
  json.end_object();
}

Result<Answer> run_audit_verify(const AuditVerifyArguments& arguments) {
  auth::AuditVerifyOptions options;
  for (const std::string& head : arguments.heads) options.heads.push_back(TRY(auth::parse_audit_head(head)));
  for (const std::string& file : arguments.log_files) {
    const auto heads = TRY(auth::read_audit_heads(file));
    options.heads.insert(options.heads.end(), heads.begin(), heads.end());
  }
  const auto [logs, verdict] = TRY(check_audit_logs(arguments.directory, options.heads, arguments.skipped));
  Answer answer{.verdict = verdict};
  JsonWriter json;
  json.begin_object().key("logs").begin_array();
  for (const auto& [log, result, head_count] : logs) {
    answer.text += describe_verification(log, result, head_count);
    write_verification(json, log, result);
  }
  answer.json = json.end_array().key("ok").boolean(verdict.has_passed()).end_object().take();
  return answer;
}

Result<Answer> run_audit_acknowledge(const AuditAcknowledgeArguments& arguments) {
  if (trimmed(arguments.reason).empty()) return fail(Code::bad_request, "--reason must say what happened");
  const auto logs = TRY(auth::find_audit_logs(arguments.directory));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("acknowledged").begin_array();
  for (const std::string& log : logs) {
    const auth::AuditEvent event{.source = "cli", .caller = admin::operator_name(), .detail = arguments.reason};
    const std::string loss = TRY(auth::acknowledge_audit_loss(log, event));
    if (loss.empty()) continue;
    answer.text += fmt::format("{}  acknowledged\n  {}\n", log, loss);
    json.begin_object().key("directory").text(log).key("loss").text(loss).end_object();
  }
  if (answer.text.empty()) answer.text = "there is no loss to acknowledge\n";
  answer.json = json.end_array().end_object().take();
  return answer;
}

// Values come from clients. They are quoted where necessary, so that one cannot pass for another field.
std::string describe_audit_record(const auth::AuditRecord& record) {
  std::string text = fmt::format("{}  #{}  {}", record.time, record.sequence, auth::audit_kind_name(record.event.kind));
  for (const auto& [key, value] : auth::audit_fields_of(record.event)) {
    if (value->empty()) continue;
    const bool is_plain = std::ranges::all_of(*value, [](char c) { return c > '"' && c <= '~' && c != '='; });
    text += fmt::format(" {}={}", key, is_plain ? *value : JsonWriter().text(*value).take());
  }
  if (record.count != 1) text += fmt::format(" count={}", record.count);
  return printable(text);
}

Result<Answer> run_audit_search(const AuditSearchArguments& arguments) {
  auth::AuditQuery query{.text = arguments.text,
                         .kind = auth::parse_audit_kind(arguments.kind),
                         .caller = arguments.caller,
                         .limit = arguments.limit};
  if (!arguments.since.empty()) query.since_ms = TRY(auth::parse_audit_time(arguments.since));
  if (!arguments.until.empty()) query.until_ms = TRY(auth::parse_audit_time(arguments.until));
  const auto logs = TRY(auth::find_audit_logs(arguments.directory));
  const auth::AuditMatches found = TRY(auth::search_audit_logs(logs, query));

  Answer answer;
  JsonWriter json;
  json.begin_object().key("matches").begin_array();
  for (const auto& [log, record] : found.matches) {
    answer.text += (logs.size() > 1 ? log + "  " : "") + describe_audit_record(record) + "\n";
    json.begin_object().key("directory").text(log).key("record").raw(auth::audit_record_json(record)).end_object();
  }
  json.end_array().key("more").boolean(found.has_more).key("damaged_lines").number(found.damaged_lines);
  answer.json = json.end_object().take();
  if (found.matches.empty()) print_notice("no records match");
  if (found.has_more) print_notice("older records match too; raise --limit or set --until");
  if (found.damaged_lines > 0)
    print_notice(fmt::format("invalid lines skipped: {}; run `hanse audit verify`", found.damaged_lines));
  return answer;
}

void add_audit_verify(Commands& commands, Command& audit) {
  const auto arguments = std::make_shared<AuditVerifyArguments>();  // shared with the action
  Command& verify =
      commands.add(audit, "verify", "check that no record has been lost, edited, removed, inserted or reordered",
                   "hanse audit verify /tmp/chain/node0 --heads-from node0.log",
                   [arguments](Format) { return run_audit_verify(*arguments); });
  verify.add_option("DIR", arguments->directory, kAuditDirectoryHelp)->required();
  verify.add_option("--head", arguments->heads, "saved head hash that the log in DIR must still contain")
      ->type_name("SEQ:HASH")
      ->allow_extra_args(false)
      ->check(audit_option_problem<auth::parse_audit_head>);
  verify
      .add_option("--heads-from", arguments->log_files, "check every head found in this copy of the process's log file")
      ->type_name("LOGFILE")
      ->allow_extra_args(false);
  add_skip_option(verify, arguments->skipped, {"history"});
}

void add_audit_acknowledge(Commands& commands, Command& audit) {
  const auto arguments = std::make_shared<AuditAcknowledgeArguments>();  // shared with the action
  Command& acknowledge =
      commands.add(audit, "acknowledge", "end the alert about lost or altered records, and record who ended it and why",
                   "hanse audit acknowledge /tmp/chain/node0 --reason INC-4711",
                   [arguments](Format) { return run_audit_acknowledge(*arguments); });
  acknowledge.add_option("DIR", arguments->directory, kAuditDirectoryHelp)->required();
  acknowledge.add_option("--reason", arguments->reason, "what happened, or a reference to the incident")->required();
}

void add_audit_search(Commands& commands, Command& audit) {
  const auto arguments = std::make_shared<AuditSearchArguments>();  // shared with the action
  Command& search = commands.add(audit, "search", "print the newest records that match all filters",
                                 "hanse audit search /tmp/chain --kind denial --since 2026-01-31",
                                 [arguments](Format) { return run_audit_search(*arguments); });
  search.add_option("DIR", arguments->directory, kAuditDirectoryHelp)->required();
  search.add_option("--text", arguments->text, "text to search for in any field (case-insensitive)");
  search.add_option("--kind", arguments->kind, "kind of event")
      ->one_of_ignoring_case({"change", "denial", "login", "read"});
  search.add_option("--caller", arguments->caller, "caller name (exact match, case-insensitive)");
  search
      .add_option("--since", arguments->since,
                  "show only records at or after this date or time, such as 2026-01-31T09:30; UTC by default")
      ->type_name("TIME")
      ->check(audit_option_problem<auth::parse_audit_time>);
  search.add_option("--until", arguments->until, "show only records before this date or time")
      ->type_name("TIME")
      ->check(audit_option_problem<auth::parse_audit_time>);
  search.add_option("--limit", arguments->limit, "maximum number of records")
      ->check(Range(1u, 100'000u))
      ->capture_default_str();
}

}  // namespace

void add_audit(Commands& commands) {
  Command& audit = commands.noun("audit", "verify and search audit logs, and acknowledge lost records");
  add_audit_verify(commands, audit);
  add_audit_search(commands, audit);
  add_audit_acknowledge(commands, audit);
}

}  // namespace hanse::cli
