// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A model of an organisation and its hosts for the planner's tests. It carries out steps on the observed state alone,
// with real keys and certificates, and every vote passes immediately.
#pragma once

#include <gtest/gtest.h>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "apps/deploy/agent/observation.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/test_files.hpp"
#include "apps/deploy/plan/context.hpp"
#include "apps/deploy/run/apply.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_server.hpp"
#include "keys/recovery_key.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::deploy {

class TestHosts {
 public:
  explicit TestHosts(std::string organisation = "bank-a") : organisation_(std::move(organisation)) {
    admin::write_organisation(directory_, organisation_, {Suite::standard}).value();
    authority_ = admin::load_organisation(directory_).value().authority;
    local.authorities[kOrganisationCa] = authority_.certificate;
    local.archives = {{"old.tar.gz", std::string(64, 'a')}, {"new.tar.gz", std::string(64, 'b')}};
    local.recovery_certificate = create_recipient("recovery").value().certificate;
    options.now_ms = wall_clock_ms();
  }

  virtual ~TestHosts() = default;

  // Returns a file with nodes node0, node1, ... on hosts host0, host1, ... Lines that follow belong to the last node.
  static std::string file_with(int node_count, const std::string& deployment_lines = "release = old.tar.gz") {
    std::string text = "[deployment]\n" + deployment_lines + "\n";
    for (int i = 0; i < node_count; ++i)
      text += fmt::format("[host host{0}]\nssh = 10.0.0.{0}\n[node node{0}]\nhost = host{0}\n", i);
    return text;
  }

  virtual void edit(const std::string& text) {
    const auto read = [&](const std::string& path) {
      return path.ends_with("access.ini") && !policy.empty() ? Result<std::string>(policy) : read_no_file(path);
    };
    deployment = parse_deployment(text, "deploy.ini", organisation_, read).value();
    local.draft = admin::draft_request(directory_, deployment.chain).value();
    for (const Host& host : deployment.hosts) hosts[host.name];
  }

  virtual Plan plan() {
    refresh_views();
    for (auto& [name, host] : hosts) {
      host.enabled_features.clear();
      if (features) host.enabled_features["group0"] = *features;
    }
    return make_plan(deployment, local, hosts, options);
  }

  // Runs steps until none can run, and returns "PROCESS ACTION" for each, except for backups.
  virtual std::vector<std::string> apply() {
    std::vector<std::string> taken;
    for (Plan next = plan(); next.errors.empty() && !next_steps(next).empty() && taken.size() < 100; next = plan())
      for (const Step* step : next_steps(next)) {
        if (step->action != Action::back_up)
          taken.push_back(step->action == Action::vote ? step->summary
                                                       : fmt::format("{} {}", step->process, name_of(step->action)));
        if (step->action >= Action::start) record_history(next);
        run(*step);
      }
    return taken;
  }

  // Runs each process's first fallback, and returns the names of these processes.
  std::vector<std::string> fall_back() {
    std::vector<std::string> names;
    for (const Step& step : plan().fallbacks) {
      if (std::ranges::count(names, step.process) > 0) continue;
      names.push_back(step.process);
      run(step);
    }
    std::ranges::sort(names);
    return names;
  }

  ProcessState& state(const std::string& name) {
    return hosts[deployment.find_process(name)->host].state.processes[name];
  }
  const x509::Identity& authority() const { return authority_; }
  std::string id(const std::string& name) { return state(name).groups["group0"].node_id; }

  Deployment deployment;
  LocalState local;
  Observations hosts;
  PlanOptions options;
  GroupState group;  // `answering` lists only other organisations' nodes.
  std::optional<std::set<std::string>> features = std::set<std::string>();  // those that a current node reports
  std::string leader = "node0";
  std::string policy;  // the text of access.ini, which edit() reads

 protected:
  void record_history(const Plan& planned) {
    for (const std::string& line : planned.history)
      if (std::ranges::count(local.history, line) == 0) local.history.push_back(line);
    local.history.push_back(planned.revision);
    for (auto& [name, host] : hosts)
      if (host.error.empty()) host.state.revision = planned.revision;
  }

  void run(const Step& step) {
    if (step.action == Action::upload) {
      ReleaseInfo release = describe_this_release();
      release.version = "0.5.0";
      if (step.path == "old.tar.gz") release = {"0.4.0", kProtocol, release.store_formats};
      hosts[step.host].has_agent = true;
      hosts[step.host].state.agent_level = kAgentLevel;
      hosts[step.host].state.releases[release_id_of(local.archives.at(step.path))] = release;
    } else if (step.action == Action::back_up) {
      back_up(step);
    } else if (step.action == Action::create_authority) {
      replace_authority();
    } else if (!step.node_ids.empty()) {
      for (const auto& [name, node_id] : step.node_ids) state(step.process).groups[name].node_id = node_id;
    } else if (step.action == Action::create_keys) {
      enrol(step.process);
    } else if (step.action == Action::write_file) {
      local.shared_files[step.path] = step.text;
    } else if (step.action == Action::vote) {
      pass_proposal(step.proposal);
    } else if (step.action == Action::stop) {
      ProcessState& stopped = hosts[step.host].state.processes[step.process];
      stopped.record = {};
      stopped.is_running = false;
    } else {
      install(step);
    }
  }

  void back_up(const Step& step) {
    const std::string& node = deployment.find_process(step.process)->node;
    for (const auto& [name, node_id] : step.node_ids) local.sealed_keys[node][name] = node_id;
    if (step.path.empty()) return;
    admin::BackupSummary& backup = local.backups[node];
    backup = {step.path, options.now_ms + hosts[step.host].clock_ahead_ms.value_or(0), {}, local.recovery_certificate};
    for (const auto& [name, one] : state(step.process).groups) backup.ledgers[name] = one.node_id;
    for (const auto& [name, channel] : state(step.process).channels)
      backup.ledgers.insert({{"peer/" + name, ""}, {"orderer/" + name, ""}});
  }

  void replace_authority() {
    local.predecessors[x509::parse_certificate(authority_.certificate).value().name] = authority_.certificate;
    admin::rotate_authority({.folder = directory_}).value();
    authority_ = admin::load_organisation(directory_).value().authority;
    local.authorities[kOrganisationCa] = authority_.certificate;
    local.draft = admin::draft_request(directory_, deployment.chain).value();
  }

  void enrol(const std::string& name) {
    admin::NodeRequest draft = local.draft;
    draft.node = name;
    draft.address = deployment.find_process(name)->p2p_addresses.front();
    const auto enrolment = admin::enrol_node(root_.path() / name, draft).value();
    const auto text = admin::approve_enrolment(directory_, enrolment, name).value();
    local.own_requests[name] = {admin::read_request(text, name).value(), text};
    state(name).groups["group0"].node_id = to_hex(local.own_requests[name].request.groups.front().node);
  }

  void pass_proposal(const std::vector<std::string>& words) {
    if (words[0] == "governor") {
      if (words[2] == "0") group.governors.erase(words[1].substr(2));
      else group.governors.insert(words[1].substr(2));
      return;
    }
    group.sealers.erase(words[1]);
    group.observers.erase(words[1]);
    if (words[0] == "node" && words[2] == "0") group.observers.insert(words[1]);
    else if (words[0] == "node") group.sealers[words[1]] = std::stoull(words[2]);
  }

  void install(const Step& step) {
    ProcessState& process = state(step.process);
    const Record previous = std::exchange(process.record, step.install.record);
    process.record.previous_release =
        previous.release == process.record.release ? previous.previous_release : previous.release;
    if (step.install.is_rollback) process.record.previous_release.clear();
    node::Revocations revoked = node::parse_revocations(process.files[node::kRevokedNamesFile]);
    revoked.merge(node::parse_revocations(step.install.revocations));
    process.files = step.install.files;
    for (const CertificateSpec& spec : step.certificates) {
      const auto validity = x509::Validity::days(deployment.certificate_days);
      const x509::Identity& issuer = sites_.contains(spec.authority) ? sites_.at(spec.authority) : authority_;
      const auto issued = spec.use == CertificateUse::server
                              ? x509::issue_server(issuer, spec.name, spec.hosts, validity)
                              : x509::issue(issuer, spec.name, x509::Usage::node, validity);
      process.files[spec.file] = issued.value().certificate;
      process.certified_keys.insert(spec.file);
    }
    for (const auto& [path, content] : process.files) process.record.digests[path] = content_digest(content);
    if (!revoked.changes.empty()) process.files[node::kRevokedNamesFile] = node::revocations_text(revoked);
    process.unit = step.install.unit;
    process.record.unit_digest = content_digest(process.unit);
    process.running_release = process.record.release;
    process.is_running = process.is_enabled = true;
    process.is_interrupted = false;
    if (step.install.encryption.is_set()) process.encryption = step.install.encryption;
    if (!group.sealers.empty()) return;
    const Genesis genesis = Genesis::parse(process.files.at(genesis_file("group0"))).value();
    for (const Sealer& sealer : genesis.config.sealers) group.sealers[to_hex(sealer.node)] = sealer.weight;
    for (const Governor& governor : genesis.committee.governors) group.governors.insert(to_hex(governor.account));
  }

  void refresh_views() {
    GroupState view = group;
    for (const Process& node : deployment.processes)
      if (state(node.name).is_running) view.answering.insert(id(node.name));
    for (const std::string& peer : view.answering) view.peer_blocks[peer] = view.block;
    for (const Process& node : deployment.processes) {
      view.node_id = id(node.name);
      view.leads = node.name == leader;
      state(node.name).groups["group0"] =
          state(node.name).is_running ? view : GroupState{view.node_id, "it is not running"};
    }
  }

  TemporaryFolder root_{"deploy"};
  std::string organisation_, directory_ = root_.path() / "organisation";
  x509::Identity authority_;
  std::map<std::string, x509::Identity> sites_;  // A site that is not listed shares `authority_`.
};

}  // namespace hanse::deploy
