// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/step_runner.hpp"

#include <algorithm>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/governance/governance.hpp"
#include "admin/governance/proposal_changes.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/run/fabric_files.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/remote_group.hpp"
#include "apps/deploy/run/site_authorities.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

Result<void> save_public_file(const std::string& path, const std::string& text) {
  TRY(node::create_parent_directories(path));
  return write_small_file(path, text, kPublicMode);
}

}  // namespace

Result<std::string> StepRunner::run(const Step& step, const LocalState& local) {
  switch (step.action) {
    case Action::upload:
      return upload(step, local);
    case Action::create_authority:
      return create_authority(step, local);
    case Action::create_identity:
      return create_identity(deployment_, step, std::bind_front(&StepRunner::issue, this));
    case Action::create_channel:
      return create_channel(deployment_, step);
    case Action::join:
      return TRY(TRY(fleet_.agent(step.host))->call(JoinRequest{step.process, step.text})).note;
    case Action::create_keys:
      return create_keys(step, local);
    case Action::write_file:
      TRY(save_public_files(deployment_, step.files.empty() ? Files{{step.path, step.text}} : step.files));
      return step.files.empty() ? "it contains no secrets" : "";
    case Action::start:
    case Action::reload:
    case Action::restart:
      return install(step, local);
    case Action::vote:
      return vote(step);
    case Action::stop:
      return TRY(TRY(fleet_.agent(step.host))->call(UninstallRequest{step.process})).note;
    case Action::revoke:
      TRY(revoke_site_certificates(deployment_.directory + "/" + step.path, step.revoked_names));
      return "";
  }
  std::unreachable();
}

Result<std::string> StepRunner::upload(const Step& step, const LocalState& local) const {
  const Host& host = *deployment_.find_host(step.host);
  const bool provides_agent = step.path == host.agent && !fleet_.agent(host.name);
  TRY(upload_release(deployment_, host, {step.path, local.archives.at(step.path)}, provides_agent));
  return "";
}

Result<std::string> StepRunner::create_authority(const Step& step, const LocalState& local) const {
  std::string name = step.path;
  // A channel combines the CAs of several organisations, so their names must differ.
  if (name.starts_with(kFabricDirectory)) name.replace(0, name.find('/'), deployment_.organisation);
  else name += "-ca";
  std::ranges::replace(name, '/', '-');
  const bool is_site = step.path.starts_with(kSiteAuthorities);
  const auto validity = x509::Validity::days(is_site ? kSiteAuthorityDays : admin::kCertificateDays);
  const Suite suite = is_site ? x509::suite_of(local.draft.authority) : Suite::standard;
  const auto authority = TRY(x509::create_authority(name, validity, suite));
  const std::string directory = deployment_.directory + "/" + step.path;
  TRY(node::create_parent_directories(directory));
  TRY(node::write_folder(directory, true, [&](node::FolderWriter& writer) -> Result<void> {
    writer.file("ca.crt", authority.certificate, kPublicMode);
    writer.file("ca.key", authority.key, kSecretMode);
    return {};
  }));
  return "";
}

Result<std::string> StepRunner::create_keys(const Step& step, const LocalState& local) const {
  EnrolRequest request{.process = step.process,
                       .chain_id = local.draft.chain_id,
                       .organisation = local.draft.organisation,
                       .address = deployment_.find_process(step.process)->p2p_addresses.front(),
                       .authority = local.draft.authority,
                       .time_ms = wall_clock_ms()};
  for (const admin::RequestedGroup& group : local.draft.groups)
    request.groups.push_back({group.id, to_hex(group.governor), group.suite == Suite::sm});
  Connection* agent = TRY(fleet_.agent(step.host));
  const std::string enrolment = TRY(agent->call(request)).text;
  const std::string name = "the enrolment of " + step.process;
  // The governor signs only what was asked for.
  const auto enrolled = TRY(admin::read_enrolment(enrolment, name));
  if (enrolled.node != request.process || enrolled.address != request.address ||
      enrolled.chain_id != request.chain_id ||
      !std::ranges::equal(enrolled.groups, request.groups, {}, &admin::RequestedGroup::id, &EnrolledGroup::id))
    return fail(Code::bad_signature, "{} differs from what was requested", name);
  const auto text = TRY(admin::approve_enrolment(deployment_.directory, enrolment, name));
  TRY(save_public_file(own_request_path(deployment_, step.process), text));
  return "";
}

Result<std::string> StepRunner::issue(const CertificateSpec& spec, const std::string& request) {
  const std::scoped_lock lock(authorities_mutex_);
  if (!authorities_.contains(spec.authority)) {
    const admin::AuthorityOptions options{.folder = deployment_.directory + "/" + spec.authority,
                                          .days = deployment_.certificate_days};
    authorities_.emplace(spec.authority, TRY(admin::Authority::open(options, deployment_.directory)));
  }
  const admin::Authority& authority = authorities_.at(spec.authority);
  admin::CertificateChange copies;
  const auto usage = spec.use == CertificateUse::client ? x509::Usage::client : x509::Usage::node;
  auto certificate = TRY(
      spec.use == CertificateUse::fabric ? authority.answer_member(request, {spec.name, spec.unit, spec.hosts}, copies)
      : spec.use == CertificateUse::server
          ? authority.answer_server(request, spec.name, spec.hosts, admin::kWeb3CertificateDays, copies)
          : authority.answer(request, spec.name, usage, copies));
  if (!authority.check_key_not_revoked(certificate))
    return fail(Code::refused, "the key {} belongs to a revoked certificate; delete it on the host and apply again",
                spec.key_file);
  TRY(copies.apply({}));
  return certificate;
}

Result<void> StepRunner::add_certificates(Connection& agent, const LocalState& local,
                                          const std::vector<CertificateSpec>& certificates, InstallRequest& request) {
  for (const CertificateSpec& spec : certificates) {
    if (request.files.contains(spec.file)) continue;
    const bool is_sm =
        spec.use != CertificateUse::server && x509::suite_of(local.authorities.at(spec.authority)) == Suite::sm;
    const Text signing_request = TRY(agent.call(CertifyRequest{request.process, spec.key_file, spec.name, is_sm}));
    request.files[spec.file] = TRY(issue(spec, signing_request.text));
  }
  return {};
}

Result<std::string> StepRunner::install(const Step& step, const LocalState& local) {
  Connection* agent = TRY(fleet_.agent(step.host));
  InstallRequest request = step.install;
  TRY(add_certificates(*agent, local, step.certificates, request));
  for (InstallRequest& companion : request.companions)
    TRY(add_certificates(*agent, local, deployment_.find_process(companion.process)->certificates, companion));
  // The agent may stop the process and wait for it twice: once for the change, and once for the rollback.
  return TRY(agent->call(request, 2 * std::chrono::seconds(request.ready_seconds + 150))).note;
}

Result<std::string> StepRunner::vote(const Step& step) const {
  const auto client =
      TRY(connect_through_agents(fleet_, deployment_, step.group, *deployment_.find_process(step.process),
                                 deployment_.find_process(step.witness)));
  const auto key = TRY(admin::load_governor(deployment_.directory, client->suite()));
  const auto committee = TRY(admin::ask_committee(*client));
  const auto changes = TRY(admin::read_changes(step.proposal));
  const auto proposal = TRY(admin::propose(*client, committee, std::span(&key, 1), {changes}));
  return fmt::format("proposal {}: {}", proposal.id, text_of(proposal.proposal.status));
}

}  // namespace hanse::deploy
