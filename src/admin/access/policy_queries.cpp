// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/policy_queries.hpp"

#include <algorithm>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/decision.hpp"
#include "access/rpc/facades.hpp"
#include "admin/access/revocation_commands.hpp"
#include "base/display/name_list.hpp"
#include "base/display/nearest_word.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

// An API key that was passed instead of a name is not repeated.
Error unknown_policy_name(std::string_view kind, const std::string& name, const auto& known) {
  std::vector<std::string> names;
  names.reserve(known.size());
  for (const auto& entry : known) names.push_back(entry.first);
  return {Code::not_found, fmt::format("the policy has no {} \"{:.64}\"; available: {}{}", kind,
                                       name.starts_with(auth::kApiKeyPrefix) ? "hk_…" : printable(name),
                                       names.empty() ? "none" : some_of(names), did_you_mean(name, names))};
}

Result<auth::Access> access_of_method(const std::string& name) {
  std::string hint = "see docs/reference/rpc.md";
  for (const rpc::Described& method : rpc::all_methods()) {
    if (method.name == name) return method.access;
    if (in_lower_case(method.name) == in_lower_case(name)) hint = fmt::format("did you mean {}?", method.name);
  }
  return fail(Code::not_found, "there is no method \"{:.64}\"; {}", printable(name), hint);
}

std::string patterns_text(const std::vector<std::string>& patterns) {
  return patterns.empty() ? "none" : printable(some_of(patterns));
}

std::vector<std::string> untested_conditions(const auth::Role& role, const auth::Action& action) {
  const auth::MethodClass method_class = action.access.method_class;
  std::vector<std::string> notes;
  if (role.groups && !action.group)
    notes.push_back(fmt::format("only in these groups: {}; test one with --group", patterns_text(*role.groups)));
  if (role.topics && !action.topic && method_class == auth::MethodClass::messaging)
    notes.push_back(fmt::format("only on these topics: {}; test one with --topic", patterns_text(*role.topics)));
  if ((role.senders || role.is_confined) && !action.sender && method_class == auth::MethodClass::send)
    notes.emplace_back("only from some accounts; test one with --sender");
  if (role.is_confined)
    notes.emplace_back("the role is confined: it sees only its own accounts' data, and calls only listed functions");
  return notes;
}

// The labels of processes, by what is wrong with them.
struct PolicyGaps {
  std::vector<std::string> open, stale, unconfirmed, separate;
  std::map<std::string, std::vector<std::string>> by_console_role;
};

void check_policy_of(const LocalProcess& process, std::uint64_t expected, PolicyGaps& gaps) {
  if (process.pid == 0) return;
  const auto in_force = running_policy_fingerprint(process);
  std::vector<std::string>& labels = has_own_policy(process) && in_force != expected ? gaps.separate
                                     : in_force                                      ? gaps.stale
                                                                                     : gaps.unconfirmed;
  if (const std::string label = label_of(process); in_force != expected && std::ranges::count(labels, label) == 0)
    labels.push_back(label);
}

Result<void> add_to_listing(const PolicyHolder& holder, PolicyListing& listing, PolicyGaps& gaps) {
  const std::string label = label_of(holder.process);
  const auto running = running_settings(holder.process);
  const bool is_published = running && running->role == Role::node;
  if (holder.config_error && !is_published) return std::unexpected(*holder.config_error);
  if (holder.config_error) listing.warnings.push_back(holder.config_error->text);
  const auto saved = holder.has_policy() ? load_policy(holder.rpc.access_policy_file) : LoadedPolicy();
  if (!saved && !is_published) return pass(saved);
  if (!saved) listing.warnings.push_back(saved.error().text);
  const auth::PolicyFiles& files = is_published ? running->policy : saved->files;
  const std::uint64_t expected = auth::fingerprint(saved ? saved->files : files);
  if (!saved) gaps.stale.push_back(label);
  else check_policy_of(holder.process, expected, gaps);
  if (holder.process.pid != 0)
    for (const LocalProcess& follower : running_followers(holder)) check_policy_of(follower, expected, gaps);
  if (running && running->value_of("[console] enabled") == "yes" && !running->value_of("[console] anonymous").empty())
    gaps.by_console_role[running->value_of("[console] anonymous")].push_back(label);
  if (files.path.empty()) {
    gaps.open.push_back(label);
    return {};
  }
  const node::Revocations record = TRY(node::read_revocations(holder.process.folder));
  if (const auto checked = node::check_policy_keeps_revocations(holder.rpc.access_policy_file, record); !checked)
    listing.warnings.push_back(checked.error().text);
  auth::Policy policy = TRY(auth::parse_policy(is_published ? files : TRY(node::with_revocations(files, record))));
  mark_revoked_certificates(holder.process.folder, record, policy);
  for (std::string& warning : find_ungrouped_contracts(policy, holder.groups))
    if (std::ranges::count(listing.warnings, warning) == 0) listing.warnings.push_back(std::move(warning));
  add_shared_policy(listing.policies, holder, files, std::move(policy));
  return {};
}

void describe_gaps(const PolicyGaps& gaps, const std::string& folder, PolicyListing& listing) {
  std::vector<std::string>& warnings = listing.warnings;
  if (auto difference = compare_policies(listing.policies)) warnings.push_back(std::move(*difference));
  if (!gaps.open.empty()) warnings.push_back("the nodes differ: there is no access policy on " + some_of(gaps.open));
  if (!gaps.stale.empty())
    warnings.push_back(
        fmt::format("the policy file differs from the policy in force on {}; run: hanse client reload {}",
                    some_of(gaps.stale), folder));
  if (!gaps.separate.empty())
    warnings.push_back(
        fmt::format("{} has a policy of its own; run the command for its directory too", some_of(gaps.separate)));
  if (!gaps.unconfirmed.empty())
    warnings.push_back("cannot find out which policy is in force on " + some_of(gaps.unconfirmed));
  for (const auto& [role, labels] : gaps.by_console_role)
    listing.notes.push_back(fmt::format(
        "on {}, programs on the node's machine have the console role {} without a login", some_of(labels), role));
}

}  // namespace

ClientStatus client_status(const auth::ClientEntry& client, TimeMs now_ms) {
  if (client.is_revoked) return ClientStatus::revoked;
  const auto is_valid = [now_ms](const auth::KeyEntry& key) { return now_ms < key.expires_ms; };
  if (!client.certificates.empty() || std::ranges::any_of(client.keys, is_valid)) return ClientStatus::active;
  return client.keys.empty() ? ClientStatus::no_credential : ClientStatus::expired;
}

std::string_view client_status_name(ClientStatus status) {
  constexpr std::array<std::string_view, 4> kNames{"active", "revoked", "expired", "no-credential"};
  return kNames.at(static_cast<std::size_t>(status));
}

Result<auth::RolePtr> find_policy_role(const auth::Policy& policy, const std::string& name) {
  if (const auto found = policy.roles.find(name); found != policy.roles.end()) return found->second;
  return std::unexpected(unknown_policy_name("role", name, policy.roles));
}

Result<auth::ClientEntry> find_policy_client(const auth::Policy& policy, const std::string& name) {
  if (const auto found = policy.clients.find(name); found != policy.clients.end()) return found->second;
  return std::unexpected(unknown_policy_name("client", name, policy.clients));
}

Result<void> check_has_policy(const std::string& folder, const PolicyHolders& holders) {
  if (std::ranges::any_of(holders, &PolicyHolder::has_policy)) return {};
  return fail(Code::not_found,
              "{0} has no access policy, so every client may call every method; create one with: hanse client init {0}",
              folder);
}

Result<PolicyListing> list_policies(const std::string& folder) {
  auto holders = TRY(find_readable_policy_holders(folder));
  use_paths_in_force(holders);
  PolicyListing listing;
  PolicyGaps gaps;
  for (const PolicyHolder& holder : holders) TRY(add_to_listing(holder, listing, gaps));
  if (listing.policies.empty() && !gaps.stale.empty())
    return fail(Code::not_found,
                "the access policy in force on {} differs from what config.ini names; run: hanse doctor {}",
                some_of(gaps.stale), folder);
  if (listing.policies.empty()) TRY(check_has_policy(folder, {}));
  describe_gaps(gaps, folder, listing);
  for (const UnappliedSetting& one : find_unapplied_settings(holders))
    if (one.kind != UnappliedSetting::Kind::harmless) listing.warnings.push_back(one.text + "; " + one.fix);
  return listing;
}

Result<AccessExplanation> explain_access(const auth::Policy& policy, const AccessQuery& query, TimeMs now_ms) {
  if (query.client.empty() == query.role.empty()) return fail(Code::bad_request, "pass either --client or --role");
  auth::Action action{query.method, TRY(access_of_method(query.method)), query.group, {}, query.topic};
  if (query.sender) {
    const auto sender = fixed_from_hex<Address::kSize>(*query.sender);
    if (!sender) return fail(Code::bad_request, "--from must be an address of 40 hex digits");
    action.sender = *sender;
  }
  auth::ClientEntry client;
  if (query.client.empty()) client.role = TRY(find_policy_role(policy, query.role));
  else client = TRY(find_policy_client(policy, query.client));
  const auth::Caller caller{query.client, client.role, client.accounts};
  const auth::Decision decision = auth::decide(caller, action);
  AccessExplanation result{.is_allowed = auth::is_allowed(decision),
                           .role = client.role->name,
                           .reason = auth::explain(caller, action, decision),
                           .limits = client.role->limits};
  if (const ClientStatus status = client_status(client, now_ms);
      !query.client.empty() && status != ClientStatus::active) {
    result.is_allowed = false;
    result.reason = fmt::format("the client {} {}", query.client,
                                status == ClientStatus::revoked   ? "is revoked"
                                : status == ClientStatus::expired ? "has only expired keys"
                                                                  : "has no key or certificate");
  }
  result.is_served = result.is_allowed || policy.only_logs;
  if (result.is_allowed) result.notes = untested_conditions(*client.role, action);
  if (policy.only_logs)
    result.notes.emplace_back("the policy has `mode = log`, so denied requests are logged and served");
  return result;
}

}  // namespace hanse::admin
