// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/access/client_output.hpp"

#include <utility>

#include "access/auth/policy/api_key.hpp"
#include "base/display/name_list.hpp"
#include "base/display/text_table.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

void write_texts(JsonWriter& json, std::string_view key, const std::vector<std::string>& texts) {
  json.key(key).begin_array();
  for (const std::string& text : texts) json.text(text);
  json.end_array();
}

void write_key_expiry(JsonWriter& json, const auth::KeyEntry& key) {
  if (key.expires_ms == auth::kNeverMs) json.key("expires").null();
  else json.key("expires").text(utc_text(key.expires_ms));
}

void write_client(JsonWriter& json, const std::string& name, const auth::ClientEntry& client, TimeMs now_ms) {
  json.begin_object().key("name").text(name).key("role").text(client.role->name);
  json.key("status").text(client_status_name(client_status(client, now_ms))).key("keys").begin_array();
  for (const auth::KeyEntry& key : client.keys) {
    json.begin_object().key("id").text(auth::key_id(key.hash));
    write_key_expiry(json, key);
    json.end_object();
  }
  json.end_array();
  write_texts(json, "certificates", client.certificates);
  json.key("accounts").begin_array();
  for (const Address& account : client.accounts) json.hex(account);
  json.end_array().end_object();
}

std::vector<std::string> credential_lines(const auth::ClientEntry& client, TimeMs now_ms) {
  std::vector<std::string> lines;
  for (const auth::KeyEntry& key : client.keys) {
    const std::string expiry = key.expires_ms == auth::kNeverMs
                                   ? "never expires"
                                   : (now_ms < key.expires_ms ? "expires " : "expired ") + utc_text(key.expires_ms);
    lines.push_back(fmt::format("key {}, {}", auth::key_id(key.hash), expiry));
  }
  for (const std::string& certificate : client.certificates) lines.push_back("certificate " + printable(certificate));
  if (lines.empty()) lines.emplace_back("none");
  return lines;
}

std::string client_table(const auth::Policy& policy, TimeMs now_ms) {
  if (policy.clients.empty()) return "no clients; add one with `hanse client add`\n";
  // The header is as wide as the longest status, so that the layout does not depend on the clients' statuses.
  std::vector<TextRow> rows{{"CLIENT", "ROLE", "STATUS       ", "CREDENTIALS"}};
  for (const auto& [name, client] : policy.clients) {
    TextRow row{name, client.role->name, std::string(client_status_name(client_status(client, now_ms)))};
    for (const std::string& line : credential_lines(client, now_ms)) {
      row.push_back(line);
      rows.push_back(std::exchange(row, TextRow(3)));
    }
  }
  return format_table(rows);
}

// Describes the callers that have access although the policy does not list them as clients.
std::string other_callers_text(const auth::Policy& policy) {
  std::string text;
  const auto add_role = [&text](std::string_view callers, const auth::RolePtr& role) {
    if (role) text += fmt::format("{} have the role {}\n", callers, role->name);
  };
  add_role("callers without a credential", policy.anonymous_role);
  add_role("other trusted certificates", policy.certificate_role);
  if (policy.wallet) add_role("wallets that sign in", policy.wallet->role);
  for (const auth::IssuerEntry& issuer : policy.issuers)
    text += fmt::format("tokens have the roles that [issuer {}] assigns\n", issuer.settings.name);
  return text;
}

void write_other_callers(JsonWriter& json, const auth::Policy& policy) {
  const auto write_role = [&json](std::string_view key, const auth::RolePtr& role) {
    if (role) json.key(key).text(role->name);
    else json.key(key).null();
  };
  json.key("other_callers").begin_object();
  write_role("anonymous", policy.anonymous_role);
  write_role("certificates", policy.certificate_role);
  write_role("wallet", policy.wallet ? policy.wallet->role : nullptr);
  json.key("issuers").begin_array();
  for (const auth::IssuerEntry& issuer : policy.issuers) json.text(issuer.settings.name);
  json.end_array().end_object();
}

// Returns the limits that are set, by their keys in the policy file.
std::vector<std::pair<std::string_view, std::uint64_t>> named_limits(const auth::Limits& limits) {
  std::vector<std::pair<std::string_view, std::uint64_t>> all{{"rate", limits.rate},
                                                              {"burst", limits.burst},
                                                              {"daily_quota", limits.daily_quota},
                                                              {"concurrent_requests", limits.concurrent_requests},
                                                              {"websockets", limits.websockets}};
  std::erase_if(all, [](const auto& limit) { return limit.second == 0; });
  return all;
}

std::string explanation_text(const AccessExplanation& explanation) {
  std::string text = fmt::format("{}: {}\n", explanation.is_allowed ? "allowed" : "denied", explanation.reason);
  std::string limits;
  for (const auto& [name, value] : named_limits(explanation.limits))
    limits += fmt::format("{}{} = {}", limits.empty() ? "" : ", ", name, value);
  if (explanation.is_allowed) text += fmt::format("limits: {}\n", limits.empty() ? "none" : limits);
  for (const std::string& note : explanation.notes) text += fmt::format("note: {}\n", note);
  return text;
}

void write_explanation(JsonWriter& json, const SharedPolicy& shared, const AccessExplanation& explanation) {
  write_texts(json.begin_object(), "nodes", shared.holders);
  json.key("allowed").boolean(explanation.is_allowed).key("served").boolean(explanation.is_served);
  json.key("role").text(explanation.role).key("reason").text(explanation.reason).key("limits").begin_object();
  for (const auto& [name, value] : named_limits(explanation.limits)) json.key(name).number(value);
  write_texts(json.end_object(), "notes", explanation.notes);
  json.end_object();
}

// Ends the answer with the listing's warnings, and closes its JSON object.
Answer with_listing_warnings(Answer answer, JsonWriter& json, const PolicyListing& listing) {
  for (const std::string& warning : listing.warnings) answer.text += fmt::format("warning: {}\n", warning);
  write_texts(json, "warnings", listing.warnings);
  answer.json = json.end_object().take();
  return answer;
}

}  // namespace

Answer render_client_change(const ClientReport& report) {
  const PolicyReport& policy = report.policy;
  Answer answer{.exit_code = policy.is_complete ? kDone : kFailed};
  for (const std::string& line : policy.steps.done) answer.text += line + '\n';
  if (!policy.in_force.empty()) answer.text += fmt::format("in force on {}\n", some_of(policy.in_force));
  for (const std::string& line : policy.warnings) answer.text += fmt::format("warning: {}\n", line);
  for (const std::string& line : policy.steps.next) answer.text += fmt::format("next: {}\n", line);
  if (!report.key.empty())
    answer.text += fmt::format("Store this key now; it cannot be shown again:\n{}\n", report.key);
  JsonWriter json;
  json.begin_object();
  if (!report.key.empty()) json.key("key").text(report.key);
  if (report.entry) write_key_expiry(json.key("key_id").text(auth::key_id(report.entry->hash)), *report.entry);
  write_texts(json, "done", policy.steps.done);
  write_texts(json, "in_force", policy.in_force);
  write_texts(json, "not_in_force", policy.not_in_force);
  write_texts(json, "next", policy.steps.next);
  write_texts(json, "warnings", policy.warnings);
  answer.json = json.end_object().take();
  return answer;
}

Answer render_client_list(const PolicyListing& listing, TimeMs now_ms) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("policies").begin_array();
  for (const SharedPolicy& shared : listing.policies) {
    const std::string_view mode = shared.policy.only_logs ? "log" : "enforce";
    answer.text += fmt::format("{}policy of {} (mode = {})\n{}", answer.text.empty() ? "" : "\n",
                               some_of(shared.holders), mode, client_table(shared.policy, now_ms));
    answer.text += other_callers_text(shared.policy);
    write_texts(json.begin_object(), "nodes", shared.holders);
    json.key("mode").text(mode).key("clients").begin_array();
    for (const auto& [name, client] : shared.policy.clients) write_client(json, name, client, now_ms);
    write_other_callers(json.end_array(), shared.policy);
    json.end_object();
  }
  for (const std::string& note : listing.notes) answer.text += fmt::format("note: {}\n", note);
  write_texts(json.end_array(), "notes", listing.notes);
  return with_listing_warnings(std::move(answer), json, listing);
}

Result<Answer> render_explanations(const PolicyListing& listing, const AccessQuery& query, TimeMs now_ms) {
  std::vector<Result<AccessExplanation>> results;
  results.reserve(listing.policies.size());
  for (const SharedPolicy& shared : listing.policies) results.push_back(explain_access(shared.policy, query, now_ms));
  if (std::ranges::none_of(results, &Result<AccessExplanation>::has_value)) return pass(results.front());
  Answer answer;
  JsonWriter json;
  json.begin_object().key("decisions").begin_array();
  for (std::size_t i = 0; i < results.size(); ++i) {
    const SharedPolicy& shared = listing.policies[i];
    // The client or role may exist on only some nodes.
    const AccessExplanation explanation =
        results[i] ? *results[i]
                   : AccessExplanation{.is_served = shared.policy.only_logs, .reason = results[i].error().text};
    if (results.size() > 1) answer.text += fmt::format("on {}:\n", some_of(shared.holders));
    answer.text += explanation_text(explanation);
    write_explanation(json, shared, explanation);
    if (!explanation.is_allowed) answer.exit_code = kFailed;
  }
  json.end_array().key("allowed").boolean(answer.exit_code == kDone);
  return with_listing_warnings(std::move(answer), json, listing);
}

}  // namespace hanse::cli
