// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/step_runner.hpp"

#include <algorithm>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/governance/governance.hpp"
#include "admin/governance/group_proposal.hpp"
#include "admin/governance/proposal_changes.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/run/fabric_files.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/remote_group.hpp"
#include "apps/deploy/run/saved_backups.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "client/requests/accepting_client.hpp"
#include "keys/recovery_key.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

// A site's CA outlives its certificates, so that a renewal never has to reach all hosts at the same time.
constexpr std::int64_t kSiteAuthorityDays = 36'500;

Result<void> save_public_file(const std::string& path, const std::string& text) {
  TRY(node::create_parent_directories(path));
  return write_small_file(path, text, kPublicMode);
}

std::string key_uri_for(const Process& process, Suite suite) {
  return process.key_uris.contains(suite) ? process.key_uris.at(suite) : "";
}

// Votes for the genesis in the step's text, and saves it once it has been approved.
Result<std::string> approve_group(client::GroupClient& client, const KeyPair& key, const Step& step,
                                  const std::string& directory) {
  const auto genesis = TRY(Genesis::parse(step.text, step.path));
  std::string remark = step.group + " has no committee to ask";
  if (TRY(admin::is_governed(client))) {
    const auto committee = TRY(admin::ask_committee(client));
    if (committee.rules == 0)
      return fail(Code::not_supported,
                  "the committee uses older rules; upgrade it with `hanse proposal new DIR committee-rules 1`");
    auto found = TRY(admin::find_founding(client, committee, genesis));
    if (!found || found->proposal.status != admin::ProposalStatus::passed)
      found = TRY(admin::propose(client, committee, std::span(&key, 1), {admin::founding_changes(genesis)}));
    remark = fmt::format("proposal {}: {}", found->id, text_of(found->proposal.status));
    if (found->proposal.status != admin::ProposalStatus::passed) return remark;
  }
  TRY(save_public_file(directory + "/" + step.path, step.text));
  return remark;
}

}  // namespace

Result<std::string> StepRunner::run(const Step& step, const LocalState& local) {
  switch (step.action) {
    case Action::upload:
      return upload(step, local);
    case Action::back_up:
      return save_backup(deployment_, fleet_, step, local);
    case Action::create_authority:
      if (step.path == kRecoveryKeyFile) return save_recovery_key(deployment_);
      return step.path == kOrganisationCa ? replace_authority() : create_authority(step, local);
    case Action::create_identity:
      return create_identity(deployment_, step, std::bind_front(&StepRunner::issue, this));
    case Action::create_channel:
      return create_channel(deployment_, step);
    case Action::join:
      if (!step.group.empty())
        return TRY(TRY(fleet_.agent(step.host))
                       ->call(AddGroupRequest{step.process, step.text, step.group}, std::chrono::minutes(4)))
            .note;
      return TRY(TRY(fleet_.agent(step.host))->call(JoinRequest{step.process, step.text})).note;
    case Action::create_keys:
      return step.node_ids.empty() ? create_keys(step, local) : transfer_keys(step);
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
      return revoke(step);
  }
  std::unreachable();
}

Result<std::string> StepRunner::upload(const Step& step, const LocalState& local) const {
  const Host& host = *deployment_.find_host(step.host);
  const bool provides_agent = !fleet_.agent(host.name);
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

Result<std::string> StepRunner::replace_authority() {
  const std::scoped_lock lock(authorities_mutex_);
  authorities_.erase(kOrganisationCa);
  TRY(admin::rotate_authority({.folder = deployment_.directory}));
  return "back up ca/, and give your clients sdk/ca.crt, which has both CAs";
}

Result<std::string> seal_key_of(const Fleet& fleet, const Process& sender, const std::string& group,
                                const std::string& recipient) {
  return TRY(TRY(fleet.agent(sender.host))->call(SealKeyRequest{sender.name, group, recipient})).text;
}

Result<void> deliver_keys(const Deployment& deployment, Connection& agent, const Process& receiver,
                          const std::map<std::string, std::string>& node_ids, const SealKey& seal) {
  for (const auto& [group, id] : node_ids) {
    const AddedGroup* added = deployment.find_added_group(group);
    const Suite suite = added != nullptr
                            ? added->suite
                            : std::ranges::find(deployment.chain.groups, group, &admin::GroupPlan::id)->suite;
    StoreKeyRequest request{receiver.name, group, id, "", key_uri_for(receiver, suite), receiver.encryption};
    if (request.key_uri.empty()) {
      const Text recipient = TRY(agent.call(RecipientRequest{receiver.name}));
      request.envelope = TRY(seal(group, recipient.text));
    }
    TRY(agent.call(request));
  }
  return {};
}

Result<std::string> StepRunner::transfer_keys(const Step& step) const {
  const Process& standby = *deployment_.find_process(step.process);
  const auto seal = [&](const std::string& group, const std::string& recipient) {
    return seal_key_of(fleet_, *deployment_.find_process(standby.node), group, recipient);
  };
  TRY(deliver_keys(deployment_, *TRY(fleet_.agent(step.host)), standby, step.node_ids, seal));
  return "";
}

Result<std::string> StepRunner::create_keys(const Step& step, const LocalState& local) const {
  const Process& process = *deployment_.find_process(step.process);
  EnrolRequest request{.process = step.process,
                       .chain_id = local.draft.chain_id,
                       .organisation = local.draft.organisation,
                       .address = process.p2p_addresses.front(),
                       .authority = local.draft.authority,
                       .time_ms = wall_clock_ms(),
                       .encryption = process.encryption};
  for (const admin::RequestedGroup& group : local.draft.groups)
    request.groups.push_back(
        {group.id, to_hex(group.governor), group.suite == Suite::sm, key_uri_for(process, group.suite)});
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

Result<admin::Authority*> StepRunner::open_authority(const std::string& directory) {
  if (!authorities_.contains(directory)) {
    const admin::AuthorityOptions options{.folder = deployment_.directory + "/" + directory,
                                          .days = deployment_.certificate_days};
    authorities_.emplace(directory, TRY(admin::Authority::open(options, deployment_.directory)));
  }
  return &authorities_.at(directory);
}

// Nothing renews a list, so it is valid for as long as a CA.
Result<std::string> StepRunner::revoke(const Step& step) {
  const std::scoped_lock lock(authorities_mutex_);
  admin::Authority* authority = TRY(open_authority(step.path));
  const auto lists = TRY(authority->revoke(step.revoked, kSiteAuthorityDays));
  TRY(write_small_file(authority->file("crl.pem"), lists, kPublicMode));
  return "";
}

Result<std::string> StepRunner::issue(const CertificateSpec& spec, const std::string& request) {
  const std::scoped_lock lock(authorities_mutex_);
  const admin::Authority& authority = *TRY(open_authority(spec.authority));
  admin::CertificateChange copies;
  const auto usage = spec.use == CertificateUse::client ? x509::Usage::client : x509::Usage::node;
  auto certificate = TRY(
      spec.use == CertificateUse::fabric ? authority.answer_member(request, {spec.name, spec.unit, spec.hosts}, copies)
      : spec.use == CertificateUse::server
          ? authority.answer_server(request, spec.name, spec.hosts, admin::kWeb3CertificateDays, copies)
          : authority.answer(request, spec.name, usage, copies));
  if (!authority.check_key_not_revoked(certificate))
    return fail(Code::bad_key, "the key {} belongs to a revoked certificate; delete it on the host and apply again",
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
    const auto certify = [&](bool replaces_key) -> Result<std::string> {
      return issue(
          spec, TRY(agent.call(CertifyRequest{request.process, spec.key_file, spec.name, is_sm, replaces_key})).text);
    };
    auto certificate = certify(false);
    if (!certificate && certificate.error().code == Code::bad_key && spec.may_replace_key) certificate = certify(true);
    request.files[spec.file] = TRY(std::move(certificate));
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
  const std::chrono::seconds encrypting(request.encryption.is_set() || step.restores ? kEncryptionSecondsMax : 0);
  return TRY(agent->call(request, 2 * std::chrono::seconds(request.ready_seconds + 150) + encrypting)).note;
}

Result<std::string> StepRunner::vote(const Step& step) const {
  auto connected = TRY(connect_through_agents(fleet_, deployment_, step.group, *deployment_.find_process(step.process),
                                              deployment_.find_process(step.witness)));
  Risks accepted = accepted_;
  accepted.add(Risk::outage);  // The plan has checked the quorum, with what all hosts report.
  const auto client = client::accept_risks(std::move(connected), accepted);
  const auto key = TRY(admin::load_governor(deployment_.directory, client->suite()));
  if (step.proposal.empty()) return approve_group(*client, key, step, deployment_.directory);
  const auto committee = TRY(admin::ask_committee(*client));
  const auto changes = TRY(admin::read_changes(step.proposal));
  const auto proposal = TRY(admin::propose(*client, committee, std::span(&key, 1), {changes}));
  return fmt::format("proposal {}: {}", proposal.id, text_of(proposal.proposal.status));
}

}  // namespace hanse::deploy
