// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/protection_steps.hpp"

#include "apps/deploy/plan/releases.hpp"

namespace hanse::deploy {
namespace {

std::string describe_encryption_spec(const EncryptionSpec& spec) {
  return fmt::format("{}, using {}", spec.cipher, encryption::describe(spec.service));
}

std::string protection_error(const Context& context, const Process& process) {
  const ProcessState& state = context.state_of(process);
  if (!process.encryption.is_set() && process.key_uris.empty()) return "";
  if (process.encryption.is_set() && state.encryption.is_set() && state.encryption != process.encryption)
    return fmt::format("it is encrypted with {}. Correct the file, or run `hanse encryption rotate` on {} first",
                       describe_encryption_spec(state.encryption), process.host);
  for (const admin::GroupPlan& group : context.deployment.chain.groups) {
    const auto key = state.groups.find(group.id);
    if (!process.key_uris.contains(group.suite) || key == state.groups.end() || key->second.node_id.empty() ||
        key->second.key_uri == process.key_uris.at(group.suite))
      continue;
    return fmt::format("its key for {} is in {}; see docs/operate/deploy-production.md#keep-node-keys-in-hardware",
                       group.id, key->second.key_uri.empty() ? "a file" : key->second.key_uri);
  }
  return "";
}

// Two nodes that name one key of a networked device would vote as the same member.
void check_distinct_keys(const Context& context, Plan& plan) {
  std::map<std::string, std::string> owners;
  for (const Process* node : context.active_nodes())
    for (const admin::GroupPlan& group : context.deployment.chain.groups) {
      const std::string id = context.node_id(*node, group.id);
      const std::string& owner = owners.try_emplace(id, node->name).first->second;
      if (id.empty() || owner == node->name) continue;
      plan.errors.push_back(fmt::format(
          "{} and {} have the same key in {}. Replace the newer one with a node of another name and its own key", owner,
          node->name, group.id));
      return;
    }
}

}  // namespace

void check_protection(const Context& context, Plan& plan) {
  check_distinct_keys(context, plan);
  if (context.options.goal != Goal::apply) return;
  for (const Process& process : context.deployment.processes)
    if (const std::string error = context.is_removed(process) ? "" : protection_error(context, process); !error.empty())
      block_process(process.name, fmt::format("{}: {}", process.name, error), plan);
}

void plan_encryption(const Context& context, const Process& process, InstallRequest& install, FileChanges& changes) {
  const ProcessState& state = context.state_of(process);
  if (!process.encryption.is_set() || (state.encryption.is_set() && !state.is_partly_encrypted)) return;
  // A rollback could not return an encrypted node to the old release.
  if (state.is_installed() && context.options.goal != Goal::apply) return;
  install.encryption = process.encryption;
  changes.details.push_back("encrypt its data with " + describe_encryption_spec(process.encryption));
  changes.needs_restart = true;
}

std::vector<std::string> describe_protection(const Process& process) {
  std::vector<std::string> lines;
  lines.reserve(process.key_uris.size() + 1);
  for (const auto& [suite, uri] : process.key_uris) lines.push_back("keep the key in " + uri);
  if (process.encryption.is_set())
    lines.push_back("encrypt its data with " + describe_encryption_spec(process.encryption));
  return lines;
}

}  // namespace hanse::deploy
