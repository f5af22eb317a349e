// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A model of two banks that share one group. Unlike TestHosts, it derives each node's connections from what the
// processes really run, and a host keeps running after its section has been deleted.
#pragma once

#include "apps/deploy/plan/facts.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "apps/deploy/plan/test_hosts.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/split.hpp"
#include "crypto/x509/x509_revocation.hpp"

namespace hanse::deploy {

class TestBank;

// A running node, as its peers see it.
struct TestEndpoint {
  const TestBank* bank = nullptr;
  ProcessState* state = nullptr;
  std::string id;
  std::set<std::string> addresses, dialled;
  x509::Certificate certificate;
  std::vector<x509::RevocationList> lists;
};

struct TestConsortium {
  GroupState group;
  std::set<std::string> features;
  std::vector<TestBank*> banks;

  std::vector<TestEndpoint> endpoints() const;
  static bool are_connected(const TestEndpoint& one, const TestEndpoint& other);
};

class TestBank : public TestHosts {
 public:
  using Sections = std::map<std::string, std::map<std::string, std::string>>;
  struct Issued {
    std::string host, process, authority, text;
    x509::Certificate certificate;
  };

  TestBank(const std::string& organisation, TestConsortium& consortium)
      : TestHosts(organisation), consortium_(consortium) {
    consortium.banks.push_back(this);
  }

  // Each process gets a host of its own, whose name is also its address.
  std::string add_host() {
    std::string host = fmt::format("{}-h{}", organisation_, ++host_count_);
    sections["host " + host];
    return host;
  }

  // Does what loading the directory does.
  void save() {
    std::string text;
    for (const auto& [header, keys] : sections) {
      text += fmt::format("[{}]\n", header);
      for (const auto& [key, value] : keys) text += fmt::format("{} = {}\n", key, value);
    }
    hosts.merge(unlisted_hosts_);
    edit(text);
    for (const auto& [host, observed] : Observations(hosts))
      if (deployment.find_host(host) == nullptr) unlisted_hosts_.insert(hosts.extract(host));
    requests.insert(local.own_requests.begin(), local.own_requests.end());
    local.own_requests.clear();
    local.unlisted_requests.clear();
    for (const auto& [node, stored] : requests)
      if (deployment.find_process(node) != nullptr) local.own_requests[node] = stored;
      else local.unlisted_requests[node] = stored.request;
  }

  void send_request_to(TestBank& other) const {
    const std::string& text = local.shared_files.at(request_file(organisation_));
    other.local.requests[organisation_] = read_requests(text, organisation_).value();
    other.local.lost_nodes[organisation_] = lost_nodes_in(text);
    other.received_lists_ = revocation_lists_in(text).value();
  }

  Plan plan() override {
    observe();
    local.revocation_lists = own_lists_ + received_lists_;
    Observations reachable = hosts;
    for (auto& [name, host] : reachable) {
      host.enabled_features["group0"] = consortium_.features;
      if (lost_hosts.contains(name)) host = {.error = "no route"};
    }
    return make_plan(deployment, local, reachable, options);
  }

  // Returns true if the command would exit with status 0.
  bool run_command(Goal goal) {
    options.goal = goal;
    for (int round = 0; round < 100; ++round) {
      last_plan = plan();
      const std::vector<const Step*> steps = next_steps(last_plan);
      if (!last_plan.errors.empty() || steps.empty()) return has_converged(last_plan, goal);
      if (steps.front()->action >= Action::start) record_history(last_plan);
      for (const Step* step : steps)
        if (!run_step(*step)) return false;
    }
    ADD_FAILURE() << "the steps never end: " << last_plan.steps.front().summary;
    return false;
  }

  // Calls `visit` with the host, the name and the state of every running process, whether the file lists it or not.
  void for_each_running(const auto& visit) {
    for (Observations* some : {&hosts, &unlisted_hosts_})
      for (auto& [host, observed] : *some)
        for (auto& [name, process] : observed.state.processes)
          if (process.is_running) visit(host, name, process);
  }

  void add_endpoints(std::vector<TestEndpoint>& all) {
    for_each_running([&](const std::string& host, const std::string& name, ProcessState& node) {
      if (node.record.kind != "node") return;
      TestEndpoint one{this, &node, node.groups["group0"].node_id};
      for_each_running([&](const std::string& where, const std::string&, const ProcessState& part) {
        for (const auto& [purpose, port] : part.record.ports)
          if (part.record.node == name && port == deployment.chain.p2p_port)
            one.addresses.insert(fmt::format("{}:{}", where, port));
      });
      one.dialled = dialled_.at(host + name);
      one.certificate = parsed_.at(node.files.at(kCertificateFile));
      if (node.files.contains(kRevocationFile))
        one.lists = x509::parse_revocation_lists(node.files.at(kRevocationFile)).value();
      if (!one.addresses.empty()) all.push_back(std::move(one));
    });
  }

  static bool runs_old_release(const ProcessState& process) { return process.running_release.starts_with('a'); }

  Sections sections;
  std::set<std::string> lost_hosts;  // The operator cannot reach them, but they keep running.
  std::map<std::string, StoredRequest> requests;
  std::vector<Issued> issued;
  Plan last_plan;

 private:
  bool run_step(const Step& step) {
    if (step.action == Action::create_authority) {
      sites_[step.path] = x509::create_authority("site", x509::Validity::days(9000)).value();
      local.authorities[step.path] = sites_[step.path].certificate;
      return true;
    }
    if (step.action == Action::revoke) {
      revoke(step);
      return true;
    }
    if (std::ranges::any_of(step.certificates, [&](const auto& spec) { return has_revoked_key(step, spec); }))
      return false;
    group = consortium_.group;
    run(step);
    consortium_.group = group;
    if (step.action == Action::create_keys && step.node_ids.empty())
      requests[step.process] = local.own_requests.at(step.process);
    if (!step.install.process.empty()) note_installation(step);
    return true;
  }

  bool has_revoked_key(const Step& step, const CertificateSpec& spec) {
    const Files& files = state(step.process).files;
    return !spec.may_replace_key && files.contains(spec.file) &&
           is_revoked(x509::parse_certificate(files.at(spec.file)).value(), lists_of(spec.authority));
  }

  std::string& lists_of(const std::string& authority) {
    return authority == kOrganisationCa ? own_lists_ : local.site_lists[authority];
  }

  void revoke(const Step& step) {
    const x509::Identity& issuer = step.path == kOrganisationCa ? authority_ : sites_.at(step.path);
    lists_of(step.path) = x509::revoke(issuer, lists_of(step.path), step.revoked, x509::Validity::days(9000)).value();
    std::erase_if(local.issued[step.path],
                  [&](const IssuedCertificate& one) { return std::ranges::count(step.revoked, one.text) > 0; });
  }

  // Release 0.4.0 reads its peers only when it starts.
  void note_installation(const Step& step) {
    const ProcessState& process = state(step.process);
    for (const CertificateSpec& spec : step.certificates) {
      const std::string& text = process.files.at(spec.file);
      const x509::Certificate parsed = x509::parse_certificate(text).value();
      local.issued[spec.authority].push_back({parsed.name, parsed.issuer, text, parsed.valid_until_s});
      parsed_[text] = parsed;
      issued.push_back({step.host, step.process, spec.authority, text, parsed});
    }
    const std::vector<std::string> peers = split_list(settings_among(process.files)["p2p.peers"]);
    if (step.install.restarts || !runs_old_release(process))
      dialled_[step.host + step.process] = {peers.begin(), peers.end()};
  }

  void observe() {
    for (const Process& process : deployment.processes)
      if (process.runs_groups()) state(process.name).groups["group0"] = {id(process.name), "it does not serve"};
    const std::vector<TestEndpoint> all = consortium_.endpoints();
    for_each_running([&](const std::string&, const std::string& name, ProcessState& process) {
      process.not_ready = process.record.kind == "node" ? "it has no gateway" : "";
      process.is_primary = process.record.kind == "node" && process.record.ports.contains("failover.port");
      process.stands_by = process.record.kind == "standby";
      process.is_in_sync = false;
      for_each_running([&](const std::string&, const std::string& other_name, const ProcessState& other) {
        process.is_in_sync |= other_name != name && other.record.node == process.record.node &&
                              other.record.ports.contains("failover.port");
      });
    });
    for (const TestEndpoint& own : all) {
      if (own.bank != this) continue;
      GroupState view = consortium_.group;
      view.node_id = own.id;
      for (const TestEndpoint& other : all)
        if (TestConsortium::are_connected(own, other)) view.answering.insert(other.id);
      for (const std::string& peer : view.answering) view.peer_blocks[peer] = view.block;
      own.state->not_ready =
          !view.sealers.contains(own.id) && !view.observers.contains(own.id)
              ? "it is no member"
              : admin::standstill(sealers_of(view), node_ids_of(view.answering), voting_of(view)).value_or("");
      own.state->groups["group0"] = std::move(view);
    }
  }

  TestConsortium& consortium_;
  Observations unlisted_hosts_;
  std::map<std::string, std::set<std::string>> dialled_;  // by host and process
  std::map<std::string, x509::Certificate> parsed_;       // by text, because parsing is slow
  std::string own_lists_, received_lists_;
  int host_count_ = 0;
};

inline std::vector<TestEndpoint> TestConsortium::endpoints() const {
  std::vector<TestEndpoint> all;
  for (TestBank* bank : banks) bank->add_endpoints(all);
  return all;
}

inline bool TestConsortium::are_connected(const TestEndpoint& one, const TestEndpoint& other) {
  const auto dials = [](const TestEndpoint& from, const TestEndpoint& to) {
    return std::ranges::find_first_of(from.dialled, to.addresses) != from.dialled.end();
  };
  const auto accepts = [](const TestEndpoint& judge, const TestEndpoint& peer) {
    return judge.state->files.at(kTrustFile).contains(peer.bank->authority().certificate) &&
           std::ranges::none_of(judge.lists, [&](const auto& list) { return x509::revokes(list, peer.certificate); });
  };
  return one.id == other.id || ((dials(one, other) || dials(other, one)) && accepts(one, other) && accepts(other, one));
}

}  // namespace hanse::deploy
