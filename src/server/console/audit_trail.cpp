// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/audit_trail.hpp"

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"

namespace hanse::console {
namespace {

constexpr std::string_view kRowCursorPrefix = "row-";
constexpr char kDetailKey[] = "detail";  // Holds AuditNote::detail among a row's arguments.
constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();

// A temporary trigger belongs to this connection, so the rows that another run or release adds are not marked.
constexpr char kMarkChainedRows[] =
    "CREATE TEMP TRIGGER mark_chained AFTER INSERT ON audit BEGIN "
    "INSERT OR IGNORE INTO audit_chained VALUES (NEW.id); END";

// The table stores no error codes, so a denial is recognised by its text.
constexpr char kSelectUnchainedRows[] = R"(
SELECT * FROM (
  SELECT *, CASE WHEN method LIKE 'login%' AND error != '' OR error LIKE '% requires the % role%' THEN 'denial'
                 WHEN method LIKE 'login%' OR method = 'logout' THEN 'login'
                 ELSE 'change' END AS kind
  FROM audit WHERE id < ?1 AND id NOT IN audit_chained AND at_ms >= ?2 AND at_ms < ?3)
WHERE ?4 IN ('', kind) AND (?5 = '' OR name = ?5 COLLATE NOCASE)
  AND instr(lower(printf('console %s %s %s %s %s', name, address, method, arguments, error)), lower(?6)) > 0
ORDER BY id DESC LIMIT ?7)";

std::string text_of_value(const Json& value) { return value.is_string() ? value.get<std::string>() : json_text(value); }

std::string take_argument(Json& arguments, const char* name) {
  if (!arguments.contains(name)) return "";
  std::string text = text_of_value(arguments[name]);
  arguments.erase(name);
  return text;
}

Json entry_json(const auth::AuditEvent& event, Json sequence, TimeMs at_ms, std::uint64_t count) {
  return {{"sequence", std::move(sequence)}, {"at_ms", at_ms},         {"kind", auth::audit_kind_name(event.kind)},
          {"source", event.source},          {"caller", event.caller}, {"address", event.address},
          {"action", event.action},          {"group", event.group},   {"target", event.target},
          {"outcome", event.outcome},        {"detail", event.detail}, {"transaction", event.transaction},
          {"sender", event.sender},          {"count", count}};
}

Json row_entry_json(const Json& row) {
  AuditedRequest request{.method = row.value("method", ""), .is_denied = row.at("kind") == "denial"};
  if (auto arguments = parse_json(row.value("arguments", "")); arguments && arguments->is_object())
    request.arguments = std::move(*arguments);
  request.note.detail = take_argument(request.arguments, kDetailKey);
  if (const std::string error = row.value("error", ""); !error.empty()) request.error = Error{Code::internal, error};
  const Visitor visitor{.name = row.value("name", ""), .address = row.value("address", "")};
  return entry_json(audit_event_of(visitor, request), nullptr, row.value("at_ms", TimeMs{0}), 1);
}

std::string_view outcome_of(const AuditedRequest& request, bool is_login) {
  if (!request.error) return "ok";
  if (request.error->code == Code::rate_limited) return "rate-limited";
  return request.is_denied || (is_login && request.error->code == Code::refused) ? "denied" : "failed";
}

// An intact chain can still lack events, which the log then reports in entries of its own.
Result<std::uint64_t> count_dropped_events(const std::string& directory) {
  constexpr int kPagesMax = 100;  // Clients can put the searched text into other entries.
  auth::AuditQuery query{.text = std::string(auth::kAuditDropped), .limit = 1'000};
  std::uint64_t count = 0;
  for (int i = 0; i < kPagesMax; ++i) {
    const auto page = TRY(auth::search_audit_log(directory, query));
    for (const auth::AuditRecord& record : page.records)
      if (record.event.source == auth::kAuditNoticeSource && record.event.action == auth::kAuditDropped)
        count += record.count;
    if (page.records.size() < query.limit || page.next.empty()) break;
    query.cursor = page.next;
  }
  return count;
}

}  // namespace

auth::AuditEvent audit_event_of(const Visitor& visitor, const AuditedRequest& request) {
  const bool is_login = request.method.starts_with("login");
  auth::AuditEvent event{.source = "console",
                         .caller = request.note.caller.empty() ? visitor.name : request.note.caller,
                         .address = visitor.address,
                         .action = request.method,
                         .outcome = std::string(outcome_of(request, is_login)),
                         .sender = request.note.sender};
  // An older release may have created a user with the command's name.
  if (in_lower_case(event.caller).starts_with(kOwnerName)) event.caller.insert(0, "user ");
  if (visitor.is_owner && request.note.caller.empty()) event.caller = kOwnerName;
  if (request.is_denied || (is_login && request.error) || event.outcome == "rate-limited")
    event.kind = auth::AuditKind::denial;
  else if (is_login || request.method == "logout") event.kind = auth::AuditKind::login;
  else if (request.is_read) event.kind = auth::AuditKind::read;

  Json arguments = request.arguments;
  event.group = take_argument(arguments, "group");
  event.target = take_argument(arguments, arguments.contains("name")    ? "name"
                                          : arguments.contains("topic") ? "topic"
                                                                        : "address");
  if (!request.error && !request.is_read) event.transaction = take_argument(arguments, "transaction");
  std::vector<std::string> parts;
  // During an outage, the user gets general advice and the note has the cause.
  const bool has_cause = request.error && request.error->code == Code::unreachable && !request.note.detail.empty();
  if (request.error && !has_cause) parts.push_back(request.error->text);
  if (!request.note.detail.empty()) parts.push_back(request.note.detail);
  for (const auto& [name, value] : arguments.items()) {
    // Quotation marks keep a user's text from looking like further arguments.
    const std::string text = text_of_value(value);
    parts.push_back(fmt::format("{}: {}", name, text.contains(';') ? json_text(value) : text));
  }
  event.detail = fmt::format("{}", fmt::join(parts, "; "));
  return event;
}

AuditTrail::AuditTrail(Database& database, std::function<auth::AuditLog*()> chain, std::string node_directory, Log log)
    : database_(database), chain_(std::move(chain)), node_directory_(std::move(node_directory)), log_(std::move(log)) {}

std::string AuditTrail::directory_of(const std::string& service) const {
  return auth::audit_directory(service.empty() ? node_directory_ : node_directory_ + "/" + service);
}

void AuditTrail::start_marking_rows() {
  if (std::exchange(marks_rows_, true)) return;
  if (const auto created = database_.run(kMarkChainedRows); !created)
    log_.warn("the audit page may list console events twice: {}", created.error().text);
}

void AuditTrail::record(const Visitor& visitor, const AuditedRequest& request, TimeMs now_ms) {
  const std::lock_guard lock(record_mutex_);
  if (auth::AuditLog* const chain = chain_()) {
    chain->record(audit_event_of(visitor, request));
    start_marking_rows();
  }
  // Rate-limited attempts get no row, because anyone could fill the disk with them.
  if (request.error && request.error->code == Code::rate_limited) return;
  const std::string& name = request.note.caller.empty() ? visitor.name : request.note.caller;
  Json arguments = request.arguments;
  if (!request.error && !request.note.detail.empty()) arguments[kDetailKey] = request.note.detail;
  const std::string summary = json_text(arguments);
  std::string error = request.error ? request.error->text : "";
  if (request.error && !request.note.detail.empty()) error += "; " + request.note.detail;
  const auto written = database_.run("INSERT INTO audit VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6)",
                                     {now_ms, name, visitor.address, request.method, summary, error});
  if (!written)
    log_.error("cannot write to the audit log: {} {} by '{}' from {}: {}", request.method, summary, name,
               visitor.address, written.error().text);
}

void AuditTrail::record_in_chain(auth::AuditEvent event) const {
  if (auth::AuditLog* const chain = chain_()) chain->record(std::move(event));
}

// Fills the page up to the query's limit.
Result<void> AuditTrail::append_rows(const auth::AuditQuery& query, std::int64_t before_id, Json& page) const {
  Json& items = page["items"];
  const std::size_t room = query.limit - std::min(query.limit, items.size());
  const auto rows =
      TRY(database_.run(kSelectUnchainedRows,
                        {before_id, query.since_ms.value_or(0), query.until_ms.value_or(kNoLimit),
                         query.kind ? auth::audit_kind_name(*query.kind) : "", query.caller, query.text, room + 1}));
  for (std::size_t i = 0; i < std::min(room, rows.size()); ++i) items.push_back(row_entry_json(rows[i]));
  if (rows.size() > room)
    page["older"] = fmt::format("{}{}", kRowCursorPrefix, rows.back().at("id").get<std::int64_t>() + 1);
  return {};
}

Result<Json> AuditTrail::search(const auth::AuditQuery& query, const std::string& service) const {
  Json page{{"items", Json::array()}, {"older", nullptr}, {"damaged_lines", 0}};
  if (service.empty() && query.cursor.starts_with(kRowCursorPrefix)) {
    const auto before_id = parse_int<std::int64_t>(std::string_view(query.cursor).substr(kRowCursorPrefix.size()));
    if (!before_id) return fail(Code::bad_request, "before: must be the `older` value of an earlier response");
    TRY(append_rows(query, *before_id, page));
    return page;
  }
  const auto found = TRY(auth::search_audit_log(directory_of(service), query));
  for (const auth::AuditRecord& record : found.records)
    page["items"].push_back(
        entry_json(record.event, record.sequence, auth::parse_audit_time(record.time).value_or(0), record.count));
  page["damaged_lines"] = found.damaged_lines;
  if (!found.next.empty()) page["older"] = found.next;
  else if (service.empty()) TRY(append_rows(query, kNoLimit, page));
  return page;
}

Result<Json> AuditTrail::verify(const std::optional<auth::AuditHead>& checkpoint, const std::string& service) const {
  auth::AuditVerifyOptions options{.recent_bytes = auth::kAuditRecentBytes};
  if (checkpoint) options.heads.push_back(*checkpoint);
  const auto verified = TRY(auth::verify_audit_log(directory_of(service), options));
  const std::uint64_t dropped = TRY(count_dropped_events(directory_of(service)));
  const auth::AuditLog* const chain = chain_();
  Json result{{"is_recording", chain != nullptr},
              {"write_error", chain == nullptr || !service.empty() ? "" : chain->problem().value_or("")},
              {"records", verified.records},
              {"first_sequence", verified.first_sequence},
              {"last_sequence", verified.head.sequence},
              {"head", verified.records == 0 ? "" : auth::format_audit_head(verified.head)},
              {"is_partial", verified.is_partial},
              {"has_head", verified.heads_matched != 0},
              {"dropped_events", dropped},
              {"gaps", verified.gaps},
              {"losses", verified.losses},
              {"unacknowledged_loss", verified.open_loss},
              {"problem", ""}};
  if (const auto& problem = verified.problem) {
    const std::string line = problem->line == 0 ? "" : fmt::format(":{}", problem->line);
    result["problem"] =
        problem->file.empty() ? problem->text : fmt::format("{}{}: {}", problem->file, line, problem->text);
  }
  return result;
}

Result<std::string> AuditTrail::acknowledge(const Visitor& visitor, std::string reason,
                                            const std::string& service) const {
  auth::AuditEvent event = audit_event_of(visitor, {});
  event.detail = std::move(reason);
  return auth::acknowledge_audit_loss(directory_of(service), std::move(event));
}

}  // namespace hanse::console
