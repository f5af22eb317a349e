// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/certificate_steps.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/pki/web3_certificates.hpp"
#include "apps/deploy/file/service_section.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/site_steps.hpp"
#include "crypto/x509/x509_keys.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kCertificateTag = "certificate ";

std::set<std::string> certificate_names_of(const Context& context, const std::string& process) {
  const std::string name = context.deployment.organisation + "-" + process;
  return {name, admin::web3_certificate_name(name)};
}

// Returns the node to whose processes the certificate was issued, or an empty string.
std::string node_of(const Context& context, const std::string& authority, const std::string& name) {
  if (authority != kOrganisationCa) return authority.substr(std::string_view(kSiteAuthorities).size());
  for (const auto& [node, request] : context.local.unlisted_requests)
    if (certificate_names_of(context, node).contains(name)) return node;
  for (const Process& process : context.deployment.processes)
    if (certificate_names_of(context, process.name).contains(name)) return process.node;
  return "";
}

// Also returns true if a process that needs a certificate with this name has not shown which key it uses.
bool may_be_in_use(const Context& context, const std::string& authority, const IssuedCertificate& certificate) {
  std::vector<std::string_view> used;
  for (const Process& process : context.deployment.processes) {
    if (context.is_removed(process)) continue;
    const ProcessState& state = context.state_of(process);
    const auto spec = std::ranges::find_if(process.certificates, [&](const CertificateSpec& one) {
      return one.authority == authority && one.name == certificate.name;
    });
    // A node that has returned to Air mode keeps the key for its next services.
    if (spec == process.certificates.end() && authority == kSiteAuthorities + process.name &&
        certificate.name == site_certificate_name(process))
      return true;
    if (spec == process.certificates.end()) continue;
    if (!state.is_installed() || state.is_interrupted || !state.certified_keys.contains(spec->file)) return true;
    if (used.emplace_back(state.files.at(spec->file)) == certificate.text) return true;
  }
  return std::ranges::any_of(used, [&](std::string_view one) { return x509::certify_same_key(one, certificate.text); });
}

// Returns the installed process that still has the certificate, or an empty string.
std::string find_holder(const Context& context, const IssuedCertificate& certificate) {
  for (const auto& [host, observed] : context.hosts)
    for (const auto& [name, state] : observed.state.processes)
      for (const auto& [path, text] : state.files)
        if (text == certificate.text && state.record.digests.contains(path)) return name;
  return "";
}

// A member whose certificate is revoked would lose its peers, and the group a vote.
std::string revocation_obstacle(const Context& context, const std::string& node, const IssuedCertificate& certificate,
                                Plan& plan) {
  const Process* listed = context.deployment.find_process(node);
  const bool is_leaving = listed != nullptr ? context.is_removed(*listed) : !node.empty();
  if (std::string reason = is_leaving ? context.reason_to_stay(node) : ""; !reason.empty()) return reason;
  if (std::string reason = reason_to_keep(context, node, certificate.name, plan); !reason.empty()) return reason;
  const std::string holder = find_holder(context, certificate);
  return holder.empty() ? "" : holder + " must stop using it first";
}

}  // namespace

std::set<std::string> deployed_certificate_names(const Context& context) {
  std::set<std::string> names;
  for (const std::string& line : context.local.history)
    if (line.starts_with(kCertificateTag)) names.insert(line.substr(kCertificateTag.size()));
  for (const auto& [node, request] : context.local.unlisted_requests) names.merge(certificate_names_of(context, node));
  for (const Process& process : context.deployment.processes) {
    if (process.kind == Kind::node && context.is_removed(process))
      names.merge(certificate_names_of(context, process.name));
    for (const CertificateSpec& spec : process.certificates)
      if (spec.authority == kOrganisationCa) names.insert(spec.name);
  }
  for (const auto& [host, observed] : context.hosts)
    for (const auto& [name, state] : observed.state.processes)
      if (state.record.organisation == context.deployment.organisation && !context.deployment.find_process(name))
        names.merge(certificate_names_of(context, name));
  return names;
}

void plan_revocations(const Context& context, Plan& plan) {
  const std::set<std::string> deployed = deployed_certificate_names(context);
  for (const std::string& name : deployed) plan.history.push_back(fmt::format("{}{}", kCertificateTag, name));
  const std::set<std::string> retired = own_former_authorities(context).retired;
  for (const auto& [authority, certificates] : context.local.issued) {
    std::map<std::string, std::vector<const IssuedCertificate*>> by_obstacle;
    for (const IssuedCertificate& one : certificates)
      if ((authority != kOrganisationCa || deployed.contains(one.name)) && !retired.contains(one.issuer) &&
          !may_be_in_use(context, authority, one))
        by_obstacle[revocation_obstacle(context, node_of(context, authority, one.name), one, plan)].push_back(&one);
    for (const auto& [obstacle, unused] : by_obstacle) {
      Step step{.action = Action::revoke, .obstacle = obstacle, .path = authority};
      std::set<std::string> names;
      for (const IssuedCertificate* one : unused) {
        names.insert(one->name);
        step.revoked.push_back(one->text);
      }
      step.summary =
          authority == kOrganisationCa
              ? fmt::format("revoke the unused certificates of {}", fmt::join(names, ", "))
              : fmt::format("revoke the access of {} to {}", fmt::join(names, ", "), node_of(context, authority, ""));
      plan.steps.push_back(std::move(step));
    }
  }
}

}  // namespace hanse::deploy
