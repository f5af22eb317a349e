// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for reconciliation. Nothing is kept between requests, so only the caller sees a file and its results.
#include <filesystem>
#include <fstream>

#include "access/auth/gate.hpp"
#include "base/encoding/base64.hpp"
#include "base/text_encoding.hpp"
#include "net/address.hpp"
#include "net/client/owner_token.hpp"
#include "net/client/server_url.hpp"
#include "server/console/methods.hpp"
#include "server/console/reconcile_job.hpp"
#include "server/console/reconcile_rules.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kUploadBytesMax = 4u << 20, kReportsBytesMax = 32u << 20, kListedDifferencesMax = 5'000;
constexpr std::size_t kRuleCountMax = 200, kRuleValueBytesMax = 8u << 10, kFileCountMax = 100, kNameBytesMax = 200;
constexpr const char* kReportFormats[] = {"csv", "xlsx", "html"};

// The caller names these files, so they stay out of the job's working directory, where other names have a meaning.
const std::string kRulesDirectory = "rules-and-lookups/";

struct Upload {
  std::string name;
  Bytes content;
};

bool is_one_line(std::string_view text) {
  return std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
}

bool is_strings(const Json& item, std::size_t count) {
  return item.is_array() && item.size() == count &&
         std::all_of(item.begin(), item.end(), std::mem_fn(&Json::is_string));
}

// Reads a list of [name, hex].
Result<std::vector<Upload>> uploads_in(const Call& call, std::string_view argument) {
  const Json& given = call.arguments[argument];
  if (given.size() > kFileCountMax)
    return fail(Code::too_large, "{}: at most {} files are allowed; use a ZIP archive", argument, kFileCountMax);
  std::vector<Upload> uploads;
  for (const Json& item : given) {
    if (!is_strings(item, 2)) return fail(Code::bad_request, "{}: each item must be [name, hex]", argument);
    const auto [name, hex] = item.get<std::array<std::string, 2>>();
    if (name.empty() || name.size() > kNameBytesMax || name == "." || name == ".." || name == kRulesName ||
        name.contains('/') || !is_one_line(name))
      return fail(Code::bad_request, "{}: rename the file \"{:.64}\"; a name has up to {} bytes and no directory",
                  argument, printable(name), kNameBytesMax);
    uploads.push_back({name, TRY(from_hex(hex))});
  }
  return uploads;
}

// Returns the [source] section for the node's own port or, failing that, for that of an RPC service. The job has no
// client certificate, so it needs a port that accepts plain HTTP.
Result<std::string> own_source_section(const Call& call) {
  const node::NodeConfig& config = call.node.config;
  std::vector<std::pair<std::string, rpc::RpcConfig>> processes{{config.folder, config.rpc}};
  for (const auto& [name, service] : services_in(config)) processes.emplace_back(service.folder, service.rpc);
  const auto own = TRY(session(call));
  const bool has_web3 = own.contains("web3") && own.value("web3_group", Json()) == call.ledger.id();
  for (const auto& [folder, ports] : processes) {
    const std::string host = net::reachable_host(ports.listen_host);
    const bool is_loopback = net::is_loopback_host(host);
    const bool allows_plain = ports.plain == net::Plain::all || (ports.plain == net::Plain::loopback && is_loopback);
    const bool uses_web3 = has_web3 && ports.web3_port.value_or(0) != 0 && !(allows_plain && ports.native_port);
    const std::uint16_t port = (uses_web3 ? ports.web3_port : ports.native_port).value_or(0);
    if (port == 0) continue;
    std::string text = fmt::format("[source]\nurl = http://{}\n", net::to_text({host, port}));
    if (!uses_web3) text += fmt::format("group = {}\n", call.ledger.id());
    if (is_loopback && call.node.gate != nullptr && call.node.gate->has_policy())
      text += fmt::format("token_file = {}\n", net::owner_token_file(folder));
    return text;
  }
  return fail(Code::not_supported, "this node has no RPC port that serves the group");
}

// Returns the argument `rules_file`, or writes the argument `rules` as such a file.
Result<std::string> given_rules(const Call& call) {
  const Json& given = call.arguments["rules"];
  if (call.arguments.has("rules_file")) {
    if (!given.empty()) return fail(Code::bad_request, "pass either rules or rules_file");
    return call.arguments.text("rules_file");
  }
  if (given.size() > kRuleCountMax) return fail(Code::too_large, "rules: at most {} items are allowed", kRuleCountMax);
  std::string text, previous_section;
  for (const Json& rule : given) {
    if (!is_strings(rule, 3))
      return fail(Code::bad_request, "rules: each item must be three strings: [section, key, value]");
    const auto [section, key, value] = rule.get<std::array<std::string, 3>>();
    TRY(check_rule_key(section, key));
    if (value.size() > kRuleValueBytesMax || !is_one_line(section) || !is_one_line(key) || !is_one_line(value))
      return fail(Code::bad_request, "rules: {:.64} must be one line of at most {} bytes", key, kRuleValueBytesMax);
    if (section != previous_section) text += fmt::format("{}[{}]\n", text.empty() ? "" : "\n", section);
    previous_section = section;
    text += fmt::format("{} = {}\n", key, value);
  }
  return text;
}

Result<std::string> checked_rules(const Call& call, const std::vector<Upload>& lookups) {
  std::set<std::string> names;
  for (const Upload& lookup : lookups)
    if (!names.insert(lookup.name).second)
      return fail(Code::bad_request, "two lookup tables are named {}", lookup.name);
  const std::string text = TRY(given_rules(call));
  return confine_rules(text, TRY(own_source_section(call)), names);
}

// `other_bytes` is the size of the request's other files.
Result<ReconcileJob> start_job_with_upload(const Call& call, std::size_t other_bytes = 0) {
  const Bytes upload = call.arguments.bytes("file");
  if (upload.size() + other_bytes > kUploadBytesMax)
    return fail(Code::too_large, "the upload exceeds {} MiB; use `hanse reconcile`", kUploadBytesMax >> 20);
  auto job =
      TRY(ReconcileJob::start(call.kept.reconcile_mutex, node::console_folder(call.node.config.folder) + "/reconcile"));
  TRY(job.write("upload", as_text(upload)));
  return job;
}

// Users know their files by name, so an error omits the directory.
Result<Json> run_with_rules(const Call& call, const ReconcileJob& job, const std::string& rules,
                            std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), kRulesDirectory + kRulesName);
  TRY(job.write(arguments.front(), rules));
  auto output = job.run(arguments, call.stop);
  if (const std::size_t start = output ? std::string::npos : output.error().text.find(kRulesDirectory);
      start != std::string::npos)
    output.error().text.erase(start, kRulesDirectory.size());
  return output;
}

// Joins each value to its option, so that it cannot be taken for another option.
std::vector<std::string> options_from(const Call& call, std::initializer_list<const char*> names) {
  std::vector<std::string> options;
  for (std::string name : names) {
    const std::string value = call.arguments.text(name);
    std::ranges::replace(name, '_', '-');
    if (!value.empty()) options.push_back(fmt::format("--{}={}", name, value));
  }
  return options;
}

Result<Json> read_reports(const ReconcileJob& job) {
  Json reports;
  std::size_t bytes_left = kReportsBytesMax;
  for (const char* format : kReportFormats) {
    const std::string path = job.path(fmt::format("report.{}", format));
    std::error_code error;
    const std::size_t size = std::filesystem::file_size(path, error);
    if (error) return fail(Code::io, "cannot read {}: {}", path, error.message());
    if (size > bytes_left)
      return fail(
          Code::too_large,
          "the reports exceed {} MiB; report only differences, choose a shorter period, or run `hanse reconcile`",
          kReportsBytesMax >> 20);
    bytes_left -= size;
    std::string content(size, '\0');
    if (!std::ifstream(path, std::ios::binary).read(content.data(), std::ssize(content)))
      return fail(Code::io, "cannot read {}", path);
    reports[format] = to_base64(content);
  }
  return reports;
}

// The report starts with the summary, followed by the differences.
Result<Json> read_differences(const ReconcileJob& job, std::size_t count) {
  std::ifstream report(job.path("report.jsonl"));
  Json lines = Json::array();
  std::string line;
  std::getline(report, line);
  while (lines.size() < std::min(count, kListedDifferencesMax) && std::getline(report, line))
    lines.push_back(TRY(parse_json(line)));
  return lines;
}

}  // namespace

Result<Json> reconcile_preview(const Call& call) {
  const auto job = TRY(start_job_with_upload(call));
  auto arguments = options_from(call, {"name", "encoding", "separator", "sheet", "header_row"});
  arguments.emplace_back("--preview=upload");
  return job.run(arguments, call.stop);
}

Result<Json> reconcile_tables(const Call& call) {
  const auto rules = TRY(checked_rules(call, {}));
  const auto job = TRY(start_job_with_upload(call));
  return run_with_rules(call, job, rules, {"--tables"});
}

Result<Json> reconcile_upload(const Call& call) {
  if (!call.arguments.has("rules") && !call.arguments.has("rules_file"))
    return fail(Code::bad_request, "rules is required, or else rules_file");
  const auto more_files = TRY(uploads_in(call, "more_files"));
  const auto lookups = TRY(uploads_in(call, "lookups"));
  const auto rules = TRY(checked_rules(call, lookups));
  std::size_t other_bytes = 0;
  for (const auto* uploads : {&more_files, &lookups})
    for (const Upload& upload : *uploads) other_bytes += upload.content.size();
  const auto job = TRY(start_job_with_upload(call, other_bytes));
  for (const Upload& lookup : lookups) TRY(job.write(kRulesDirectory + lookup.name, as_text(lookup.content)));
  std::vector<std::string> arguments{"upload"};
  for (const Upload& file : more_files) {
    arguments.push_back(fmt::format("file-{}/{}", arguments.size() + 1, file.name));
    TRY(job.write(arguments.back(), as_text(file.content)));
  }
  std::ranges::move(options_from(call, {"name", "from", "to", "from_block", "to_block"}),
                    std::back_inserter(arguments));
  arguments.emplace_back("--report=report.jsonl");
  for (const char* format : kReportFormats) arguments.push_back(fmt::format("--report=report.{}", format));
  if (call.arguments.flag("differences_only")) arguments.emplace_back("--differences-only");
  Json result{{"rules", rules}};
  result["summary"] = TRY(run_with_rules(call, job, rules, std::move(arguments)));
  result["is_currency_checked"] = result["summary"].value("is_currency_checked", false);
  result["reports"] = TRY(read_reports(job));
  result["differences"] = TRY(read_differences(job, result["summary"].value("differences", std::size_t{0})));
  return result;
}

}  // namespace hanse::console
