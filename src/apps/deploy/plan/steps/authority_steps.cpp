// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/authority_steps.hpp"

#include <algorithm>

#include "admin/layout/trust_bundle.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "base/encoding/base64.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kTrustedTag = "# also trust the CA ", kRetiredTag = "# no longer trust the CA ";

bool has_authority(const Files& files, const std::string& path, const std::string& authority) {
  return files.contains(path) && admin::add_authority(files.at(path), authority) == files.at(path);
}

// Returns true if `holds` is true of every process that depends on the CA, and none has a change to finish.
bool holds_everywhere(const Context& context, const std::function<bool(const Process&, const ProcessState&)>& holds) {
  return std::ranges::all_of(context.deployment.processes, [&](const Process& process) {
    if (context.is_removed(process) ||
        std::ranges::count(process.certificates, kOrganisationCa, &CertificateSpec::authority) == 0)
      return true;
    const ProcessState& state = context.state_of(process);
    return context.is_known(process.host) && !state.is_interrupted && state.rejection.empty() && holds(process, state);
  });
}

bool is_successor_trusted(const Context& context) {
  return holds_everywhere(context, [&](const Process& process, const ProcessState& state) {
    const auto trusts_it = [&](const std::string& path) {
      return !state.files.contains(path) || has_authority(state.files, path, context.local.draft.authority);
    };
    return trusts_it(kTrustFile) && std::ranges::all_of(process.authority_files, [&](const auto& file) {
             return file.second != kOrganisationCa || trusts_it(file.first);
           });
  });
}

bool is_unused(const Context& context, const std::string& issuer) {
  return holds_everywhere(context, [&](const Process& process, const ProcessState& state) {
    return std::ranges::none_of(process.certificates, [&](const CertificateSpec& spec) {
      if (!state.files.contains(spec.file)) return false;
      const auto certificate = x509::parse_certificate(state.files.at(spec.file));
      return certificate && certificate->issuer == issuer;
    });
  });
}

// Once one node has retired the CA, a host that is unreachable or was rolled back does not bring it back.
bool is_still_trusted(const Context& context, const std::string& name) {
  const auto& stages = context.deployment.replaced_authorities;
  if (!stages.contains(name) || !context.local.predecessors.contains(name)) return false;
  if (stages.at(name) != AuthorityStage::retire) return true;
  const auto has_retired_it = [&](const Process* node) {
    const Files& files = context.state_of(*node).files;
    return has_authority(files, kTrustFile, context.local.draft.authority) &&
           !has_authority(files, kTrustFile, context.local.predecessors.at(name));
  };
  return std::ranges::none_of(context.active_nodes(), has_retired_it) && !is_unused(context, name);
}

void forecast_stages(const Context& context, const std::string& name, AuthorityStage stage, bool has_successor,
                     Plan& plan) {
  const auto forecast = [&](std::string summary, const char* obstacle) {
    plan.steps.push_back({.action = Action::reload, .summary = std::move(summary), .obstacle = obstacle});
  };
  if (stage >= AuthorityStage::renew && (!has_successor || may_keep_certificates_of(context, name)))
    forecast("replace the certificates from " + name, "every process must trust the new CA first");
  if (stage == AuthorityStage::retire && (!has_successor || is_still_trusted(context, name)))
    forecast("stop trusting " + name, "every process must have a certificate from the new CA first");
}

}  // namespace

void plan_authority_changes(const Context& context, Plan& plan) {
  const LocalState& local = context.local;
  const std::string current = x509::parse_certificate(local.draft.authority).value_or(x509::Certificate()).name;
  const bool has_partners = !local.requests.empty() || local.invitation.has_value();
  for (const auto& [name, stage] : context.deployment.replaced_authorities) {
    if (name != current && !local.predecessors.contains(name)) {
      plan.errors.push_back(fmt::format("[ca {}] is none of your CAs; the current one is {}", name, current));
      continue;
    }
    if (name == current && has_partners && stage != AuthorityStage::trust)
      plan.errors.push_back(fmt::format(
          "[ca {}]: start with stage = trust, because the other members must trust the new CA first", name));
    if (name == current)
      plan.steps.push_back({.action = Action::create_authority,
                            .summary = "create the successor of the CA " + name,
                            .path = kOrganisationCa});
    forecast_stages(context, name, stage, name != current, plan);
    if (has_partners && stage != AuthorityStage::renew)
      plan.notes.push_back(fmt::format("after `apply`, the other members need your {} to {}",
                                       request_file(context.deployment.organisation),
                                       stage == AuthorityStage::trust ? "trust the new CA" : "stop trusting " + name));
  }
}

std::string trusted_authorities(const Context& context, const std::string& directory) {
  const auto& authorities = context.local.authorities;
  if (!authorities.contains(directory)) return "";
  if (directory != kOrganisationCa) return authorities.at(directory);
  const std::string former = own_former_authorities(context).trusted;
  return authorities.at(directory) + (former.empty() ? "" : "\n" + former);
}

bool may_keep_certificates_of(const Context& context, const std::string& issuer) {
  return is_still_trusted(context, issuer) &&
         (context.deployment.replaced_authorities.at(issuer) == AuthorityStage::trust ||
          !is_successor_trusted(context));
}

FormerAuthorities own_former_authorities(const Context& context) {
  FormerAuthorities former;
  for (const auto& [name, certificate] : context.local.predecessors)
    if (is_still_trusted(context, name)) former.trusted += certificate;
    else former.retired.insert(name);
  return former;
}

bool retires_authority(const ProcessState& state, const Files& wanted) {
  if (!state.files.contains(kTrustFile) || !wanted.contains(kTrustFile)) return false;
  return std::ranges::any_of(admin::split_certificates(state.files.at(kTrustFile)),
                             [&](const std::string& one) { return !has_authority(wanted, kTrustFile, one); });
}

std::string former_authority_lines(const FormerAuthorities& former) {
  std::string lines;
  for (const std::string& certificate : admin::split_certificates(former.trusted))
    lines += fmt::format("{}{}\n", kTrustedTag, to_base64(certificate));
  for (const std::string& name : former.retired) lines += fmt::format("{}{}\n", kRetiredTag, name);
  return lines;
}

Result<FormerAuthorities> read_former_authorities(std::string_view requests, const std::string& organisation) {
  FormerAuthorities former;
  for (const std::string& line : split(requests, '\n')) {
    std::string name;
    if (line.starts_with(kRetiredTag)) {
      name = trimmed(std::string_view(line).substr(kRetiredTag.size()));
      former.retired.insert(name);
    } else if (line.starts_with(kTrustedTag)) {
      const auto text = TRY(from_base64(trimmed(std::string_view(line).substr(kTrustedTag.size()))));
      const std::vector<std::string> certificates = admin::split_certificates(text);
      if (certificates.size() != 1) return fail(Code::bad_certificate, "each line must have one certificate");
      name = TRY(x509::parse_certificate(certificates.front())).name;
      former.trusted += certificates.front();
    } else {
      continue;
    }
    if (admin::organisation_of(name) != organisation)
      return fail(Code::bad_certificate, "{} is not a CA of {}", printable(name), organisation);
  }
  return former;
}

}  // namespace hanse::deploy
