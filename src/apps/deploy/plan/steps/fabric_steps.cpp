// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/fabric_steps.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "apps/deploy/plan/steps/channel_steps.hpp"

namespace hanse::deploy {
namespace {

// A channel trusts the CAs in its configuration, so certificates from a new CA would lock the node out.
void check_authorities_unchanged(const Context& context, const Process& node, Plan& plan) {
  const ProcessState& state = context.state_of(node);
  for (const auto& [path, authority] : node.authority_files) {
    if (!authority.starts_with(kFabricDirectory) || !state.record.digests.contains(path)) continue;
    const auto local = context.local.authorities.find(authority);
    if (local != context.local.authorities.end() && content_digest(local->second) == state.record.digests.at(path))
      continue;
    plan.errors.push_back(
        fmt::format("{} has joined channels that trust the CA in {}, which is missing or has been "
                    "replaced; restore that directory from a backup",
                    node.name, authority));
    return;
  }
}

// A channel identifies a consenter by its keys, so a missing key must not be replaced silently.
void check_orderer_keys(const Context& context, const Process& node, Plan& plan) {
  const ProcessState& state = context.state_of(node);
  const auto orders = [](const auto& channel) { return channel.second.has_orderer; };
  if (!node.has_orderer() || std::ranges::none_of(state.channels, orders)) return;
  for (const CertificateSpec& spec : {signing_certificate(kOrderer), tls_certificate(kOrderer)})
    if (!state.certified_keys.contains(spec.file))
      block_process(
          node.name,
          fmt::format("{} or its certificate is missing or damaged in {} on {}, and a channel accepts only that key. "
                      "Restore the files. If only the certificate is lost, add --accept outage to issue it again",
                      spec.key_file, node.name, node.host),
          plan);
}

void plan_administrators(const Context& context, Plan& plan) {
  Step step{.action = Action::create_identity, .summary = "issue the certificates of the Fabric administrators"};
  for (const CertificateSpec& spec : administrator_certificates(context.deployment)) {
    const bool has_authority = context.local.authorities.contains(spec.authority);
    if (!has_authority) step.obstacle = "earlier steps must finish first";
    const std::string reason =
        has_authority ? reason_to_issue(context, context.local.fabric_files, spec) : "it is missing";
    if (reason.empty()) continue;
    step.certificates.push_back(spec);
    if (has_authority) step.details.push_back(fmt::format("issue {}, because {}", spec.file, reason));
  }
  if (!step.certificates.empty()) plan.steps.push_back(std::move(step));
}

// Returns the files that are missing from the organisation's directory, or differ there.
Files outdated_files(const Context& context, Files files) {
  const Files& present = context.local.fabric_files.files;
  std::erase_if(
      files, [&](const auto& file) { return present.contains(file.first) && present.at(file.first) == file.second; });
  return files;
}

void plan_operator_files(const Context& context, Plan& plan) {
  MspFiles wanted = operator_files(context.deployment);
  Step step{.action = Action::write_file,
            .summary = "write the MSP directories and the list of Fabric nodes in fabric/"};
  for (const auto& [path, authority] : wanted.authority_files)
    if (context.local.authorities.contains(authority)) wanted.files[path] = context.local.authorities.at(authority);
    else step.obstacle = "earlier steps must finish first";
  step.files = outdated_files(context, std::move(wanted.files));
  if (!step.files.empty()) plan.steps.push_back(std::move(step));
}

void plan_consenter_copies(const Context& context, Plan& plan) {
  Step step{.action = Action::write_file};
  std::vector<std::string> names;
  for (const Process& node : context.deployment.processes) {
    if (!node.has_orderer() || !has_current_fabric_files(context, node)) continue;
    Files copies;
    for (const auto& [copy, original] : consenter_copies(node))
      copies[copy] = context.state_of(node).files.at(original);
    copies = outdated_files(context, std::move(copies));
    if (!copies.empty()) names.push_back(node.name);
    step.files.merge(copies);
  }
  step.summary = fmt::format("copy the certificates of {} to fabric/orderer/consenters/", fmt::join(names, ", "));
  if (!names.empty()) plan.steps.push_back(std::move(step));
}

}  // namespace

void plan_fabric(const Context& context, Plan& plan) {
  for (const Process& node : context.deployment.processes) {
    if (context.is_removed(node) || context.state_of(node).channels.empty()) continue;
    check_authorities_unchanged(context, node, plan);
    if (!context.accepts(Risk::outage)) check_orderer_keys(context, node, plan);
  }
  plan_administrators(context, plan);
  plan_operator_files(context, plan);
  plan_consenter_copies(context, plan);
  for (const Channel& channel : context.deployment.channels) plan_channel(context, channel, plan);
}

}  // namespace hanse::deploy
