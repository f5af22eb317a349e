// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy_history.hpp"

#include <future>

#include "access/auth/audit/audit_record.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/tars.hpp"
#include "crypto/suite.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

// The hash still shows that the secret has changed.
void hide_wallet_secret(PolicyFiles& files, Policy& policy) {
  if (!policy.wallet) return;
  std::string& secret = policy.wallet->settings.secret;
  const std::string hash = to_hex(sha256(as_bytes("checkpoint " + secret)));
  for (auto& [name, text] : files.named_files)
    if (trimmed(text) == secret) text = hash;
  secret = hash;
}

// A long list takes several records, because a change must not be able to hide behind many others.
void record_in_parts(AuditEvent event, std::string_view changes, AuditLog& audit) {
  while (!changes.empty()) {
    const std::size_t comma = changes.rfind(", ", kAuditDetailSizeMax);
    const std::size_t size = changes.size() <= kAuditDetailSizeMax || comma == changes.npos ? changes.size() : comma;
    event.detail = changes.substr(0, size);
    audit.record(event);
    changes.remove_prefix(std::min(size + 2, changes.size()));
  }
}

}  // namespace

std::string last_policy_file(const std::string& process_directory) { return process_directory + "/checkpoint.policy"; }

Result<Policy> read_last_policy(const std::string& process_directory) {
  const std::string saved = TRY(read_whole_file(last_policy_file(process_directory)));
  const PolicyFiles files = TRY(tars::decode<PolicyFiles>(as_bytes(saved)));
  return parse_policy(files);
}

PolicyHistory::PolicyHistory(const std::string& process_directory) : path_(last_policy_file(process_directory)) {
  if (auto policy = read_last_policy(process_directory)) previous_ = std::move(*policy);
}

std::string PolicyHistory::record(PolicyFiles files, Policy policy, AuditLog& audit) {
  hide_wallet_secret(files, policy);
  std::string changes = describe_changes(previous_.value_or(Policy()), policy);
  if (changes.empty()) changes = "no setting changed";
  if (!previous_) changes.insert(0, "loaded, with no earlier policy to compare: ");
  else if (!has_recorded_) changes.insert(0, "loaded at startup: ");
  record_in_parts({.source = "node",
                   .action = "load policy",
                   .target = "sha256:" + to_hex(sha256(as_bytes(files.text))),
                   .outcome = "ok"},
                  changes, audit);
  const Bytes encoded = tars::encode(files);
  audit.save_after_sync(path_, std::string(as_text(encoded)));
  // The next reload finds deleted credentials by comparing with that file. A stalled disk must not block this one.
  std::promise<void> saved;
  const std::future<void> saving = saved.get_future();
  audit.when_durable([saved = std::move(saved)](const Result<void>&) mutable { saved.set_value(); });
  saving.wait_for(std::chrono::seconds(5));
  previous_ = std::move(policy);
  has_recorded_ = true;
  return changes;
}

}  // namespace hanse::auth
