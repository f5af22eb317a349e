// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_commands.hpp"

#include <algorithm>
#include <filesystem>

#include "access/auth/policy/api_key.hpp"
#include "admin/access/policy_queries.hpp"
#include "base/config_list.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "keys/certificate_files.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr TimeMs kSecondMs = 1'000, kKeyDayMs = 86'400'000;

// Returns a sentence for the operator and the audit log, or an empty string if the command does not apply to a holder.
using HolderEditor =
    std::function<Result<std::string>(const auth::Policy& policy, std::vector<node::ConfigEdit>& edits)>;

// Checks that the node will find the revocation in the damaged text. Returns the summary, as `editor` does.
Result<std::string> edit_damaged_policy(const PolicyHolder& holder, const Error& damage, const HolderEditor& editor,
                                        PolicyPlan& plan) {
  const std::string& path = holder.rpc.access_policy_file;
  auto saved = TRY(read_small_file(path));
  std::vector<node::ConfigEdit> edits;
  const auth::Policy before = node::readable_policy(TRY(decode_text(saved, path)));
  auto summary = TRY(editor(before, edits));
  if (edits.size() != 1) return std::unexpected(damage);  // The error may be hiding the client or its key.
  node::ConfigEdit& edit = edits.front();
  edit.value = edit.value.value_or("");  // A missing line removes no key.
  auto text = TRY(node::edit_config(saved, path, edits));
  const auto values = node::readable_values(TRY(decode_text(text, path)));
  const auto [first, last] = values.equal_range({edit.section, edit.key});
  if (std::distance(first, last) != 1 || first->second != edit.value) return std::unexpected(damage);
  plan.warnings.push_back(
      fmt::format("{}. A running node applies only the revocation, and cannot restart until you "
                  "correct the file",
                  damage.text));
  TRY(plan.record(holder, before, node::readable_policy(TRY(decode_text(text, path)))));
  TRY(plan.write(holder, std::move(saved), std::move(text), summary));
  return summary;
}

// Changes only the record. An edit could make the file valid, and so put all its other old rules into force.
Result<void> revoke_beside_old_copy(const PolicyHolder& holder, const LoadedPolicy& old_copy,
                                    const std::vector<node::ConfigEdit>& edits, const Error& reason, PolicyPlan& plan) {
  const std::string& path = holder.rpc.access_policy_file;
  const auto edited = TRY(load_policy(path, TRY(node::edit_config(old_copy.saved, path, edits))));
  const std::size_t warning_count = plan.warnings.size();
  TRY(plan.record(holder, old_copy.policy, edited.policy));
  plan.warnings.resize(warning_count);
  plan.warnings.push_back(reason.text + ". Until then, a running node applies only revocations, and cannot restart");
  return {};
}

// Returns the editor's summary, and adds the holder's unedited policy to `results`.
Result<std::string> edit_policy(const PolicyHolder& holder, const HolderEditor& editor, bool is_revocation,
                                PolicyPlan& plan, std::vector<SharedPolicy>& results) {
  auto current = load_policy(holder.rpc.access_policy_file);
  if (!current && is_revocation) return edit_damaged_policy(holder, current.error(), editor, plan);
  if (!current) return pass(current);
  const auto is_current = node::check_policy_keeps_revocations(current->files.path, holder.process.folder);
  if (!is_current && !is_revocation) return pass(is_current);
  std::vector<node::ConfigEdit> edits;
  auto summary = editor(current->policy, edits);
  if (!summary && summary.error().code == Code::not_found)
    return fail(summary.error(), "{}: {}", label_of(holder.process), summary.error().text);
  if (!summary) return summary;
  if (!is_current && !edits.empty()) TRY(revoke_beside_old_copy(holder, *current, edits, is_current.error(), plan));
  if (is_current && !edits.empty()) TRY(plan.edit(holder, *current, edits, *summary));
  else if (!summary->empty()) plan.summaries[holder.process.folder] = *summary;
  for (std::string& warning : find_ungrouped_contracts(current->policy, holder.groups))
    if (std::ranges::count(plan.warnings, warning) == 0) plan.warnings.push_back(std::move(warning));
  add_shared_policy(results, holder, current->files, std::move(current->policy));
  return summary;
}

// A revocation has no effect on a node that serves every request.
void warn_if_still_served(const PolicyHolders& holders, PolicyPlan& plan) {
  std::vector<std::string> logging;
  for (const PolicyHolder& holder : holders) {
    if (holder.config_error) plan.warnings.push_back(holder.config_error->text);
    if (!holder.has_policy()) plan.is_complete = false;
    const auto running = running_settings(holder.process);
    const bool keeps_mode =
        running && (!load_policy(holder.rpc.access_policy_file) ||
                    !node::check_policy_keeps_revocations(holder.rpc.access_policy_file, holder.process.folder));
    const auto text = keeps_mode ? running->policy.text : read_text_file(holder.rpc.access_policy_file).value_or("");
    if (!node::readable_policy(text).only_logs) continue;
    logging.push_back(label_of(holder.process));
    plan.ineffective.insert(holder.process.folder);
  }
  if (logging.empty()) return;
  plan.is_complete = false;
  plan.warnings.push_back(
      fmt::format("the revoked credentials STILL WORK on {}, because `mode = log` serves every "
                  "request; set `mode = enforce`, then run `hanse client reload`",
                  some_of(logging)));
}

// Plans `editor`'s edits for each holder that has a policy. Returns the number of holders to which it applied.
Result<std::size_t> edit_policies(const std::string& folder, const PolicyHolders& holders, const HolderEditor& editor,
                                  PolicyPlan& plan, bool is_revocation = false) {
  for (const PolicyHolder& holder : holders)
    if (holder.config_error && !check_has_policy(folder, holders)) return std::unexpected(*holder.config_error);
  TRY(check_has_policy(folder, holders));
  std::map<std::string, std::vector<std::string>> names_by_summary;
  std::vector<std::string> open, skipped;
  std::vector<SharedPolicy> policies;
  // One node must not block a revocation on the others.
  std::vector<std::pair<const PolicyHolder*, Error>> failures;
  for (const PolicyHolder& holder : holders) {
    const std::string label = label_of(holder.process);
    if (!holder.has_policy()) {
      open.push_back(label);
      continue;
    }
    const auto summary = edit_policy(holder, editor, is_revocation, plan, policies);
    if (!summary && !is_revocation) return pass(summary);
    if (summary) (summary->empty() ? skipped : names_by_summary[*summary]).push_back(label);
    else failures.emplace_back(&holder, summary.error());
  }
  if (names_by_summary.empty() && !failures.empty()) return std::unexpected(failures.front().second);
  for (const auto& [holder, error] : failures) {
    plan.warnings.push_back(fmt::format("NOTHING WAS REVOKED on {}: {}", label_of(holder->process), error.text));
    plan.ineffective.insert(holder->process.folder);
    plan.is_complete = false;
  }
  if (auto difference = compare_policies(policies)) plan.warnings.push_back(std::move(*difference));
  if (is_revocation) warn_if_still_served(holders, plan);
  for (const auto& [summary, names] : names_by_summary)
    plan.report.done.push_back(fmt::format("{}: {}", some_of(names), summary));
  if (!skipped.empty())
    plan.report.done.push_back(some_of(skipped) + ": unchanged, because the policy has no such client or key");
  if (!open.empty())
    plan.report.next.push_back(
        fmt::format("there is NO ACCESS POLICY on {}; run: hanse client init {}", some_of(open), folder));
  return holders.size() - open.size() - skipped.size() - failures.size();
}

std::string keys_text(const std::vector<auth::KeyEntry>& keys) {
  std::string text;
  for (const auth::KeyEntry& key : keys) text += (text.empty() ? "" : ", ") + auth::to_text(key);
  return text;
}

// Returns the ISSUER/NAME by which the policy knows the certificate. A client's SM2 certificates share theirs.
Result<std::string> load_certificate_entry(const std::string& file) {
  const auto certificate = TRY(x509::load_certificate(file));
  if (certificate.authority)
    return fail(Code::bad_certificate, "{} is a CA certificate; pass the client's certificate, such as sdk.crt", file);
  std::string entry = certificate.issuer + "/" + certificate.name;
  if (certificate.issuer.empty() || certificate.name.empty() || printable(entry) != entry ||
      certificate.name.contains(','))
    return fail(Code::bad_certificate,
                "{} cannot be listed as \"{}\": it and its CA need common names without control characters, and its "
                "own must not have a comma",
                file, printable(entry));
  return entry;
}

// Never quotes a value, because it could be a private key that was pasted by mistake.
Result<std::string> accounts_text(const std::vector<std::string>& accounts) {
  std::string text;
  for (const std::string& given : accounts) {
    const auto account = fixed_from_hex<Address::kSize>(trimmed(given));
    if (!account) return fail(Code::bad_request, "--account must be an address of 40 hex digits");
    text += (text.empty() ? "" : ", ") + to_hex0x(*account);
  }
  return text;
}

Result<void> check_client_is_new(const auth::Policy& policy, const ClientRequest& request) {
  for (const auto& [name, client] : policy.clients) {
    if (in_lower_case(name) != in_lower_case(request.name)) continue;
    if (client.is_revoked)
      return fail(Code::in_use, "the client {} is revoked; choose another name, or delete its section from the policy",
                  name);
    return fail(Code::in_use,
                "the client {0} already exists, with the role {1}; to give it a new key: hanse client rotate {2} {0}",
                name, client.role->name, request.folder);
  }
  return {};
}

// `credential` is an entry of `certificates` if the request has a certificate, and otherwise one of `keys`.
Result<void> plan_add_client(const ClientRequest& request, const std::string& credential, const std::string& summary,
                             const PolicyHolders& holders, PolicyPlan& plan) {
  const std::string section = "client " + request.name, accounts = TRY(accounts_text(request.accounts));
  const bool has_certificate = !request.certificate_file.empty();
  const auto editor = [&](const auth::Policy& policy, std::vector<node::ConfigEdit>& edits) -> Result<std::string> {
    const auto role = TRY(find_policy_role(policy, request.role));
    const auto present = policy.clients.find(request.name);
    const bool is_same = present != policy.clients.end() && !present->second.is_revoked && present->second.role == role;
    // The key of an interrupted run was never shown, so it is replaced.
    if (!is_same || !(has_certificate || plan.is_resumed)) TRY(check_client_is_new(policy, request));
    if (role->is_confined && accounts.empty() && !is_same)
      return fail(Code::bad_request, "the role {} is confined to the client's accounts; pass --account", role->name);
    edits.push_back({section, "role", request.role});
    if (!accounts.empty()) edits.push_back({section, "accounts", accounts});
    auto entries = is_same && has_certificate ? present->second.certificates : std::vector<std::string>();
    if (std::ranges::count(entries, credential) == 0) entries.push_back(credential);
    edits.push_back({section, has_certificate ? "certificates" : "keys", list_text(entries)});
    return fmt::format("added the client {} with the role {} and {}", request.name, request.role, summary);
  };
  TRY(edit_policies(request.folder, holders, editor, plan));
  return {};
}

// Plans an edit of the client in each policy that has it.
Result<void> edit_client(
    const ClientRequest& request, const PolicyHolders& holders,
    const std::function<Result<std::string>(const auth::ClientEntry&, std::vector<node::ConfigEdit>&)>& edit,
    PolicyPlan& plan, bool is_revocation = false) {
  std::optional<Error> missing;
  bool is_known = false;
  const auto editor = [&](const auth::Policy& policy, std::vector<node::ConfigEdit>& edits) -> Result<std::string> {
    const auto client = find_policy_client(policy, request.name);
    if (!client) missing = client.error();
    is_known |= client.has_value();
    return client ? edit(*client, edits) : std::string();
  };
  if (TRY(edit_policies(request.folder, holders, editor, plan, is_revocation)) > 0 || (is_known && plan.is_resumed))
    return {};
  if (!is_known && missing) return std::unexpected(*missing);
  return fail(Code::not_found, "the client {} has no key with this ID; list the IDs with: hanse client list {}",
              request.name, request.folder);
}

std::string describe_key(const auth::KeyEntry& key) {
  return fmt::format(
      "the key {}, {}", auth::key_id(key.hash),
      key.expires_ms == auth::kNeverMs ? "which never expires" : "valid until " + utc_text(key.expires_ms));
}

// Only a file that holds an API key is overwritten, and only by a command that replaces that key.
Result<void> check_key_file(const std::string& path, bool may_replace) {
  if (!node::entry_exists(path)) return {};
  std::error_code ignored;
  const bool holds_key = fs::is_regular_file(fs::symlink_status(path, ignored)) &&
                         trimmed(read_text_file(path).value_or("")).starts_with(auth::kApiKeyPrefix);
  if (holds_key && may_replace) return {};
  return fail(Code::in_use, "{} already exists{}; pass a new file to --key-file", path,
              holds_key ? "" : ", and is not a key file");
}

using KeyPlanner = std::function<Result<void>(const auth::KeyEntry&, const PolicyHolders&, PolicyPlan&)>;

// The key file is staged first, so that an unwritable path changes nothing. It is installed last, so that an
// application that watches the file never reads a key that the nodes do not accept yet.
Result<ClientReport> run_with_new_key(const std::string& verb, const ClientRequest& request, TimeMs now_ms,
                                      const KeyPlanner& planner) {
  if (request.days < 1 || request.days > kKeyDaysMax)
    return fail(Code::bad_request, "--days must be between 1 and {}", kKeyDaysMax);
  ClientReport report{.key = auth::new_api_key()};
  const auth::KeyEntry& entry = report.entry.emplace(
      auth::hash_of_key(report.key),
      request.never_expires ? auth::kNeverMs : now_ms - now_ms % kSecondMs + request.days * kKeyDayMs);
  node::StagePlan staged;
  auto changed = run_policy_change({request.folder, verb, request.name},
                                   [&](PolicyHolders& holders, PolicyPlan& plan) -> Result<void> {
                                     TRY(planner(entry, holders, plan));
                                     if (request.key_file.empty()) return {};
                                     TRY(check_key_file(request.key_file, verb == "rotate" || plan.is_resumed));
                                     const node::FileWrites file{{request.key_file, report.key + '\n', kSecretMode}};
                                     staged = TRY(node::plan_staging(file, "/"));
                                     return node::stage_files(file);
                                   });
  const auto installed = changed ? node::install_staged(staged, "/") : Result<void>(pass(changed));
  if (!installed) node::discard_staged(staged, "/");
  report.policy = TRY(std::move(changed));
  if (request.key_file.empty()) return report;
  if (!installed)
    return fail(installed.error(), "the key was added but not saved: {}. Replace it with: hanse client rotate {} {}",
                installed.error().text, request.folder, request.name);
  report.key.clear();
  report.policy.steps.done.push_back("wrote the key to " + request.key_file);
  return report;
}

// A reload also applies the Web3 TLS files. An error in them must not hold up a revocation, so it is only reported.
// Returns the number of holders with such files.
std::size_t note_web3_tls(const PolicyHolders& holders, CertificateReport& report, bool& is_valid) {
  std::vector<std::string> valid;
  std::size_t count = 0;
  for (const PolicyHolder& holder : holders) {
    if (holder.rpc.web3_cert_file.empty()) continue;
    ++count;
    const std::string label = label_of(holder.process);
    const auto checked = check_web3_tls(holder.process);
    is_valid &= checked.has_value();
    if (checked) valid.push_back(label);
    else report.next.push_back(fmt::format("{} CANNOT LOAD its Web3 TLS files: {}", label, checked.error().text));
  }
  if (!valid.empty()) report.done.push_back(some_of(valid) + ": the Web3 TLS files are valid");
  return count;
}

bool has_unrecorded_revocations(const PolicyHolder& holder) {
  const auto record = node::read_revocations(holder.process.folder);
  const node::Revocations in_policy = node::revoked_by_files({.policy_file = holder.rpc.access_policy_file});
  return !record || !std::ranges::includes(record->names(), in_policy.names());
}

Result<void> check_client_name(const std::string& name) {
  if (name.starts_with(auth::kApiKeyPrefix))
    return fail(Code::bad_request, "NAME looks like an API key; pass the client's name from `hanse client list`");
  if (auth::is_policy_name(name)) return {};
  return fail(Code::bad_request,
              "a client's name must be 1 to 64 letters, digits, dots, hyphens or underscores, and cannot be `none`");
}

}  // namespace

Result<TimeMs> parse_overlap_ms(std::string_view text) {
  constexpr std::array<std::pair<char, TimeMs>, 4> kUnits{
      {{'s', kSecondMs}, {'m', 60 * kSecondMs}, {'h', 3'600 * kSecondMs}, {'d', kKeyDayMs}}};
  const std::string lower = in_lower_case(trimmed(text));
  if (lower == "0") return 0;
  for (const auto& [unit, unit_ms] : kUnits) {
    if (!lower.ends_with(unit)) continue;
    const auto count_max = static_cast<std::uint64_t>(kKeyDaysMax * kKeyDayMs / unit_ms);
    if (const auto count = number_in(std::string_view(lower).substr(0, lower.size() - 1), 0, count_max))
      return static_cast<TimeMs>(*count) * unit_ms;
  }
  return fail(Code::bad_request, "--overlap must be 0, or a whole number with a unit, such as 30s, 10m, 2h or 7d");
}

Result<PolicyReport> reload_policy(const std::string& folder) {
  const auto editor = [](const auth::Policy& policy, std::vector<node::ConfigEdit>&) -> Result<std::string> {
    return fmt::format("the policy is valid: {} role(s), {} client(s), {} mode", policy.roles.size(),
                       policy.clients.size(), policy.only_logs ? "log" : "enforce");
  };
  bool is_tls_valid = true;
  auto report = run_policy_change({folder, "reload"}, [&](PolicyHolders& holders, PolicyPlan& plan) -> Result<void> {
    plan.revokes = std::ranges::any_of(holders, has_unrecorded_revocations);
    const std::size_t tls_count = note_web3_tls(holders, plan.report, is_tls_valid);
    if (tls_count == 0 || check_has_policy(folder, holders)) TRY(edit_policies(folder, holders, editor, plan));
    return {};
  });
  if (report) report->is_complete &= is_tls_valid;
  return report;
}

Result<ClientReport> add_policy_client(const ClientRequest& request, TimeMs now_ms) {
  TRY(check_client_name(request.name));
  if (request.certificate_file.empty())
    return run_with_new_key("add", request, now_ms,
                            [&](const auth::KeyEntry& key, const PolicyHolders& holders, PolicyPlan& plan) {
                              return plan_add_client(request, auth::to_text(key), describe_key(key), holders, plan);
                            });
  const auto entry = TRY(load_certificate_entry(request.certificate_file));
  // It is another operation than adding a key, so that resuming it cannot replace the keys of an existing client.
  return ClientReport{
      TRY(run_policy_change({request.folder, "add --certificate", request.name},
                            std::bind_front(plan_add_client, request, entry, "the certificate " + entry)))};
}

Result<ClientReport> rotate_client_key(const ClientRequest& request, TimeMs now_ms) {
  TRY(check_client_name(request.name));
  const TimeMs overlap_ms = TRY(parse_overlap_ms(request.overlap));
  // The file stores whole seconds.
  const TimeMs end_ms = overlap_ms == 0 ? now_ms : (now_ms + overlap_ms + kSecondMs - 1) / kSecondMs * kSecondMs;
  const auto planner = [&](const auth::KeyEntry& key, const PolicyHolders& holders, PolicyPlan& plan) {
    const auto edit = [&](const auth::ClientEntry& client,
                          std::vector<node::ConfigEdit>& edits) -> Result<std::string> {
      if (client.is_revoked)
        return fail(Code::refused, "the client {} is revoked; add a client with another name", request.name);
      std::string summary = fmt::format("gave {} {}", request.name, describe_key(key));
      std::vector<auth::KeyEntry> keys;
      for (auth::KeyEntry older : client.keys) {
        older.expires_ms = std::min(older.expires_ms, end_ms);
        const bool is_kept = older.expires_ms > now_ms;
        summary += fmt::format("; key {} {}", auth::key_id(older.hash),
                               is_kept ? "expires at " + utc_text(older.expires_ms) : "was removed");
        if (is_kept) keys.push_back(older);
      }
      keys.push_back(key);
      edits.push_back({"client " + request.name, "keys", keys_text(keys)});
      return summary;
    };
    plan.revokes = overlap_ms == 0;
    return edit_client(request, holders, edit, plan);
  };
  return run_with_new_key("rotate", request, now_ms, planner);
}

Result<ClientReport> revoke_policy_client(const ClientRequest& request, TimeMs now_ms) {
  TRY(check_client_name(request.name));
  const std::string section = "client " + request.name, id = in_lower_case(request.key_id);
  const auto edit = [&](const auth::ClientEntry& client, std::vector<node::ConfigEdit>& edits) -> Result<std::string> {
    if (id.empty()) {
      edits.push_back({section, "revoked", "yes"});
      return "revoked the client " + request.name;
    }
    auth::ClientEntry rest = client;
    if (std::erase_if(rest.keys, [&](const auth::KeyEntry& key) { return auth::key_id(key.hash) == id; }) == 0)
      return std::string();
    edits.push_back({section, "keys", rest.keys.empty() ? std::nullopt : std::optional(keys_text(rest.keys))});
    return fmt::format(
        "removed the key {} of {}{}", id, request.name,
        client_status(rest, now_ms) == ClientStatus::active ? "" : ", which has no valid credential now");
  };
  return ClientReport{
      TRY(run_policy_change({request.folder, "revoke", request.name}, [&](PolicyHolders& holders, PolicyPlan& plan) {
        return edit_client(request, holders, edit, plan, true);
      }))};
}

}  // namespace hanse::admin
