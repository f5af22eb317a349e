// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_record.hpp"

#include <openssl/evp.h>
#include <simdjson.h>

#include <algorithm>
#include <cctype>
#include <chrono>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/utc_time.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::auth {
namespace {

constexpr std::array<std::string_view, 4> kAuditKindNames = {"change", "denial", "login", "read"};
constexpr std::string_view kHashOpening = R"(,"hash":")";
constexpr std::string_view kHashClosing = R"("})";
constexpr std::size_t kHashDigits = 2 * Hash::kSize;
constexpr std::size_t kEndingSize = kHashOpening.size() + kHashDigits + kHashClosing.size();

// sha256() looks the algorithm up by name on each call, which costs more than hashing a line.
Hash hash_of_line(std::string_view text) {
  static EVP_MD* const kAlgorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);
  thread_local const OpensslHandle<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  Hash hash;
  CHECK(EVP_DigestInit_ex(context.get(), kAlgorithm, nullptr) == 1);
  CHECK(EVP_DigestUpdate(context.get(), text.data(), text.size()) == 1);
  CHECK(EVP_DigestFinal_ex(context.get(), hash.bytes.data(), nullptr) == 1);
  return hash;
}

std::array<char, kHashDigits> hash_digits(const Hash& hash) {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::array<char, kHashDigits> digits{};
  for (std::size_t i = 0; i < Hash::kSize; ++i) {
    digits[2 * i] = kHexDigits[hash.bytes[i] >> 4];
    digits[2 * i + 1] = kHexDigits[hash.bytes[i] & 15];
  }
  return digits;
}

void append_hash_ending(std::string& out, const Hash& hash) {
  out.append(kHashOpening).append(hash_digits(hash).data(), kHashDigits).append(kHashClosing);
}

void append_hashed_part(std::string& out, std::uint64_t sequence, std::string_view entry, const Hash& previous) {
  out.append(R"({"seq":)").append(fmt::format_int(sequence).c_str()).append(",").append(entry);
  out.append(R"(,"prev":")").append(hash_digits(previous).data(), kHashDigits).append("\"");
}

void append_json_string(std::string& out, std::string_view text) {
  unsigned needs_escaping = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    needs_escaping |= static_cast<unsigned>(byte < 0x20) | static_cast<unsigned>(byte > 0x7e) |
                      static_cast<unsigned>(byte == '"') | static_cast<unsigned>(byte == '\\');
  }
  if (needs_escaping != 0) out += JsonWriter().text(text).take();
  else out.append(1, '"').append(text).append(1, '"');
}

// Cuts between UTF-8 characters.
std::string cut_field(std::string_view text, std::size_t size_max) {
  constexpr std::string_view kEllipsis = "...";
  std::size_t size = size_max - kEllipsis.size();
  for (int i = 0; i < 3 && (static_cast<unsigned char>(text[size]) & 0xc0) == 0x80; ++i) --size;
  return std::string(text.substr(0, size)).append(kEllipsis);
}

void append_event(std::string& out, const AuditEvent& event, bool is_limited) {
  out.append(R"("kind":")").append(audit_kind_name(event.kind)).append("\"");
  for (const auto& [key, value] : audit_fields_of(event)) {
    if (value->empty()) continue;
    const std::size_t size_max = value == &event.detail ? kAuditDetailSizeMax : kAuditFieldSizeMax;
    out.append(",\"").append(key).append("\":");
    if (is_limited && value->size() > size_max) append_json_string(out, cut_field(*value, size_max));
    else append_json_string(out, *value);
  }
}

void append_count(std::string& out, std::uint64_t count) {
  if (count != 1) out.append(R"(,"count":)").append(fmt::format_int(count).c_str());
}

// Removes one of `separators` and then `size` digits from the start of `text`, if they are there.
std::optional<unsigned> consume_digits(std::string_view& text, std::string_view separators, std::size_t size) {
  const std::size_t start = separators.empty() ? 0 : 1;
  if (text.size() < start + size || (start == 1 && !separators.contains(text.front()))) return std::nullopt;
  const auto number = parse_int<unsigned>(text.substr(start, size));
  if (number) text.remove_prefix(start + size);
  return number;
}

// Parses what follows a date, and returns the milliseconds since that date's midnight in UTC.
std::optional<std::int64_t> parse_time_of_day(std::string_view text) {
  if (text.empty()) return 0;
  const auto hour = consume_digits(text, "Tt ", 2);
  const auto minute = consume_digits(text, ":", 2);
  const auto second = consume_digits(text, ":", 2);
  const auto millisecond = second ? consume_digits(text, ".", 3) : std::nullopt;
  if (!hour || !minute || *hour > 23 || *minute > 59 || second.value_or(0) > 59) return std::nullopt;
  const std::int64_t local_ms = ((*hour * 60 + *minute) * 60 + second.value_or(0)) * 1000 + millisecond.value_or(0);
  if (text.empty() || text == "Z" || text == "z") return local_ms;
  const std::int64_t sign = text.front() == '-' ? -1 : 1;
  const auto zone_hours = consume_digits(text, "+-", 2);
  const auto zone_minutes = consume_digits(text, ":", 2);
  if (!zone_hours || !zone_minutes || *zone_hours > 23 || *zone_minutes > 59 || !text.empty()) return std::nullopt;
  return local_ms - sign * (*zone_hours * 60 + *zone_minutes) * 60'000;
}

// Returns false if the key is known and its value has the wrong type.
bool read_member(std::string_view key, simdjson::dom::element value, AuditRecord& record) {
  if (key == "seq") return value.get(record.sequence) == simdjson::SUCCESS;
  if (key == "count") return value.get(record.count) == simdjson::SUCCESS;
  std::string* field = key == "time" ? &record.time : nullptr;
  if (key == "encrypted") field = &record.encrypted;
  for (const auto& [name, candidate] : audit_fields_of(record.event))
    if (key == name) field = candidate;
  if (field == nullptr) return true;
  std::string_view text;
  if (value.get(text) != simdjson::SUCCESS) return false;
  *field = text;
  return true;
}

std::optional<AuditRecord> read_members(std::string_view line, bool is_chained) {
  thread_local simdjson::dom::parser parser;
  simdjson::dom::object object;
  if (parse_document(parser, line).get(object) != simdjson::SUCCESS) return std::nullopt;
  AuditRecord record;
  for (const auto member : object)
    if (!read_member(member.key, member.value, record)) return std::nullopt;
  std::string_view kind_name;
  if (object["kind"].get(kind_name) != simdjson::SUCCESS) return std::nullopt;
  const auto kind = parse_audit_kind(kind_name);
  if (!kind) return std::nullopt;
  record.event.kind = *kind;
  if (!is_chained) return record;
  std::string_view previous_digits;
  if (object["prev"].get(previous_digits) != simdjson::SUCCESS) return std::nullopt;
  const auto previous = fixed_from_hex<Hash::kSize>(previous_digits);
  if (!previous || record.sequence == 0 || record.time.empty()) return std::nullopt;
  record.previous = *previous;
  return record;
}

}  // namespace

std::string_view audit_kind_name(AuditKind kind) { return kAuditKindNames.at(static_cast<std::size_t>(kind)); }

std::optional<AuditKind> parse_audit_kind(std::string_view name) {
  const auto* const found = std::ranges::find(kAuditKindNames, name);
  if (found == kAuditKindNames.end()) return std::nullopt;
  return static_cast<AuditKind>(found - kAuditKindNames.begin());
}

std::string format_audit_time(std::int64_t unix_ms) {
  std::string text;
  text += utc_text_ms(unix_ms);
  return text;
}

Result<std::int64_t> parse_audit_time(std::string_view text) {
  namespace chrono = std::chrono;
  if (const auto complete = parse_rfc3339(text)) return *complete;
  std::string_view rest = text;
  const auto year = consume_digits(rest, "", 4);
  const auto month = consume_digits(rest, "-", 2);
  const auto day = consume_digits(rest, "-", 2);
  const auto time_ms = parse_time_of_day(rest);
  const chrono::year_month_day date(chrono::year(static_cast<int>(year.value_or(0))), chrono::month(month.value_or(0)),
                                    chrono::day(day.value_or(0)));
  if (!year || !date.ok() || !time_ms)
    return fail(Code::bad_request, "invalid time '{}'; write it as 2026-01-31 or 2026-01-31T09:30:00Z", text);
  return chrono::milliseconds(chrono::sys_days(date).time_since_epoch()).count() + *time_ms;
}

std::string format_audit_head(const AuditHead& head) { return fmt::format("{}:{}", head.sequence, to_hex(head.hash)); }

Result<AuditHead> parse_audit_head(std::string_view text) {
  const std::size_t colon = text.find(':');
  const auto sequence = parse_int<std::uint64_t>(text.substr(0, colon));
  const auto hash = fixed_from_hex<Hash::kSize>(colon == text.npos ? "" : text.substr(colon + 1));
  if (!sequence || *sequence == 0 || !hash)
    return fail(Code::bad_request, "invalid head '{}'; write a record's number, a colon and 64 hex digits", text);
  return AuditHead{*sequence, *hash};
}

void append_audit_fields(std::string& out, const AuditEvent& event) { append_event(out, event, true); }

void append_audit_entry(std::string& out, std::int64_t unix_ms, std::string_view fields, std::uint64_t count) {
  out.append(R"("time":")");
  out += utc_text_ms(unix_ms);
  out.append("\",").append(fields);
  append_count(out, count);
  out += '\n';
}

AuditHead append_audit_line(std::string& out, std::string_view entry, const AuditHead& previous) {
  const std::size_t start = out.size();
  append_hashed_part(out, previous.sequence + 1, entry, previous.hash);
  const AuditHead head{previous.sequence + 1, hash_of_line(std::string_view(out).substr(start))};
  append_hash_ending(out, head.hash);
  out += '\n';
  return head;
}

std::string audit_notice(std::string_view action, std::string detail, std::uint64_t count) {
  std::string fields;
  append_audit_fields(
      fields, {.source = std::string(kAuditNoticeSource), .action = std::string(action), .detail = std::move(detail)});
  std::string entry;
  append_audit_entry(entry, wall_clock_ms(), fields, count);
  return entry;
}

std::string abbreviate_parameters(std::string_view json) {
  constexpr std::size_t kDigitsMax = 8 + 2 * 64;  // A selector and two arguments.
  std::string text;
  std::size_t digits = 0;
  for (const char next : json) {
    digits = std::isxdigit(static_cast<unsigned char>(next)) != 0 ? digits + 1 : 0;
    if (digits <= kDigitsMax) text += next;
    else if (digits == kDigitsMax + 1) text += "...";
    if (text.size() > kAuditDetailSizeMax) break;
  }
  return text;
}

std::string format_audit_entry(const AuditRecord& record) {
  std::string entry = R"("time":)";
  append_json_string(entry, record.time);
  entry += ',';
  append_event(entry, record.event, false);
  append_count(entry, record.count);
  if (!record.encrypted.empty()) append_json_string(entry.append(R"(,"encrypted":)"), record.encrypted);
  return entry;
}

std::optional<AuditRecord> parse_audit_entry(std::string_view entry) {
  return read_members(fmt::format("{{{}}}", entry), false);
}

std::string audit_record_json(const AuditRecord& record) {
  std::string line;
  append_hashed_part(line, record.sequence, format_audit_entry(record), record.previous);
  append_hash_ending(line, record.hash);
  return line;
}

Result<AuditRecord> parse_audit_line(std::string_view line) {
  const bool has_ending = line.size() > kEndingSize && line.size() < kAuditLineSizeMax &&
                          line.substr(line.size() - kEndingSize).starts_with(kHashOpening) &&
                          line.ends_with(kHashClosing);
  auto record = has_ending ? read_members(line, true) : std::nullopt;
  if (!record) return fail(Code::bad_encoding, "the line is not an audit record");
  const std::size_t hashed_size = line.size() - kEndingSize;
  record->hash = hash_of_line(line.substr(0, hashed_size));
  const auto digits = hash_digits(record->hash);
  if (line.substr(hashed_size + kHashOpening.size(), kHashDigits) != std::string_view(digits.data(), digits.size()))
    return fail(Code::corrupt, "record {} was altered: it does not match its hash", record->sequence);
  return std::move(*record);
}

}  // namespace hanse::auth
