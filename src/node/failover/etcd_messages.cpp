// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/etcd_messages.hpp"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "base/encoding/base64.hpp"
#include "base/text_encoding.hpp"

namespace hanse::failover {
namespace {

using Json = nlohmann::json;

Json row_as_json(const PairRow& row) {
  Json confirmed = Json::array();
  for (const Position& one : row.progress.confirmed)
    confirmed.push_back(Json::array({one.database, one.timeline, one.term, one.batch}));
  return {{"term", row.term},
          {"primary", row.primary},
          {"life", row.life},
          {"standby", row.standby},
          {"holders", row.holders},
          {"pair", row.pair},
          {"generation", row.progress.generation},
          {"confirmed", confirmed}};
}

// Throws on a malformed value.
ProgressReport progress_in(const Json& row) {
  if (!row.contains("confirmed")) return {};
  ProgressReport report{row.at("generation").get<std::uint64_t>()};
  for (const Json& one : row.at("confirmed"))
    report.confirmed.push_back({one.at(0).get<std::string>(), one.at(1).get<std::uint64_t>(),
                                one.at(2).get<std::uint64_t>(), one.at(3).get<std::uint64_t>()});
  return report;
}

// Throws on a malformed response. etcd encodes 64-bit numbers as strings and omits empty fields.
Revision revision_in(const Json& answer) {
  const Json& responses = answer.at("responses");
  const Json& range = responses.at(responses.size() - 1).at("response_range");
  if (!range.contains("kvs")) return {};
  const Json& found = range.at("kvs").at(0);
  const auto value = from_base64(trimmed(found.at("value").get<std::string>()), {.requires_padding = true});
  const Json row = Json::parse(value.value_or(""));
  Revision revision{.row = PairRow{row.at("term").get<std::uint64_t>(), row.at("primary").get<std::string>(),
                                   row.at("life").get<std::uint64_t>(), row.at("standby").get<std::uint64_t>(),
                                   row.at("holders").get<std::map<std::string, std::uint64_t>>(),
                                   row.at("pair").get<std::uint64_t>(), progress_in(row)}};
  const auto number = found.at("mod_revision").get<std::string>();
  std::from_chars(number.data(), number.data() + number.size(), revision.number);
  return revision;
}

// Returns a string member of a JSON object, or an empty string.
std::string json_text_at(const Json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Json parse_response_body(std::string_view body) {
  return body.size() > kEtcdResponseBytesMax ? Json() : Json::parse(body, nullptr, false);
}

// The gateway's gRPC codes are too broad to tell these causes apart, and etcd's own client also matches the texts.
struct KnownRejection {
  std::string_view message;
  EtcdRejection::Kind kind;
  Code code;
  std::string_view explanation;
};
constexpr std::string_view kTokenRejected = "the login token was rejected; check etcd's --auth-token setting";
constexpr std::array<KnownRejection, 9> kKnownRejections{{
    {"database space exceeded", EtcdRejection::Kind::cluster_wide, Code::refused,
     "etcd is out of space (NOSPACE alarm); run `etcdctl compact`, `etcdctl defrag` and `etcdctl alarm disarm`"},
    {"permission denied", EtcdRejection::Kind::cluster_wide, Code::refused,
     "permission denied; grant [failover] etcd_user a role with readwrite permission on [failover] key"},
    {"authentication failed", EtcdRejection::Kind::cluster_wide, Code::bad_config,
     "wrong user name or password; check [failover] etcd_user and etcd_password_file"},
    {"user name is empty", EtcdRejection::Kind::needs_login, Code::bad_config,
     "etcd requires a login; set [failover] etcd_user and etcd_password_file"},
    {"invalid auth token", EtcdRejection::Kind::needs_login, Code::bad_config, kTokenRejected},
    {"revision of auth store is old", EtcdRejection::Kind::needs_login, Code::bad_config, kTokenRejected},
    {"revision in header is old", EtcdRejection::Kind::needs_login, Code::bad_config, kTokenRejected},
    {"authentication is not enabled", EtcdRejection::Kind::login_disabled, Code::bad_config,
     "authentication is not enabled"},
    {"CommonName of client", EtcdRejection::Kind::other, Code::bad_certificate,
     "with authentication enabled, etcd's JSON gateway rejects a client certificate that has a common name (CN); "
     "issue [failover] etcd_certificate without one, and log in with etcd_user"},
}};

}  // namespace

std::string etcd_request(const std::string& key, const std::optional<Revision>& swap) {
  const std::string name = to_base64(key);
  const Json read{{"request_range", {{"key", name}}}};
  if (!swap) return Json{{"success", Json::array({read})}}.dump();
  const std::string row = row_as_json(*swap->row).dump(-1, ' ', false, Json::error_handler_t::replace);
  const Json put{{"request_put", {{"key", name}, {"value", to_base64(row)}}}};
  const Json same{
      {"key", name}, {"target", "MOD"}, {"result", "EQUAL"}, {"mod_revision", std::to_string(swap->number)}};
  return Json{{"compare", Json::array({same})}, {"success", Json::array({put, read})}, {"failure", Json::array({read})}}
      .dump();
}

Result<Revision> parse_etcd_answer(std::string_view body) {
  if (body.size() > kEtcdResponseBytesMax)
    return fail(Code::bad_encoding, "oversized response ({} bytes)", body.size());
  try {
    Revision revision = revision_in(Json::parse(body));
    if (!revision.row || revision.number > 0) return revision;
  } catch (const Json::exception&) {  // NOLINT(bugprone-empty-catch): all shapes get the one error below
  }
  return fail(Code::bad_encoding, "the response is not a failover record; check that nothing else uses [failover] key");
}

std::string parse_etcd_cluster_id(std::string_view body) {
  const Json response = parse_response_body(body);
  const auto header = response.find("header");
  return header == response.end() ? "" : json_text_at(*header, "cluster_id");
}

std::string etcd_login_request(const std::string& user, const std::string& password) {
  return Json{{"name", user}, {"password", password}}.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Result<std::string> parse_etcd_token(std::string_view body) {
  std::string token = json_text_at(parse_response_body(body), "token");
  if (token.empty() || !std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; }))
    return fail(Code::bad_encoding, "the response to the login contains no valid token");
  return token;
}

EtcdRejection parse_etcd_rejection(int status, std::string_view body) {
  std::string message = json_text_at(parse_response_body(body), "message");
  if (message.empty()) message = trimmed(body);
  for (const KnownRejection& known : kKnownRejections)
    if (message.contains(known.message)) return {known.kind, {known.code, std::string(known.explanation)}};
  if (status == 404)
    return {.error = {Code::bad_config,
                      "this port has no JSON gateway (status 404); use etcd 3.4 or later with enable-grpc-gateway set "
                      "to true, and the port of --listen-client-http-urls if that is set"}};
  return {.error = {Code::unreachable, fmt::format("status {}: {}", status, printable(message.substr(0, 200)))}};
}

}  // namespace hanse::failover
