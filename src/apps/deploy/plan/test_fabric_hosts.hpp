// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Extends TestHosts with Fabric. The steps on the operator's machine run for real, in a temporary directory. An orderer
// votes while it runs and has joined.
#pragma once

#include <filesystem>

#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/plan/test_hosts.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/step_runner.hpp"
#include "base/encoding/base64.hpp"

namespace hanse::deploy {

class TestFabricHosts : public TestHosts {
 public:
  using TestHosts::TestHosts;

  // Like file_with(), but every node is a peer and an orderer.
  static std::string fabric_file(int node_count, const std::string& release = "old.tar.gz") {
    std::string text = "[deployment]\nrelease = " + release + "\n";
    for (int i = 0; i < node_count; ++i)
      text +=
          fmt::format("[host host{0}]\nssh = 10.0.0.{0}\n[node node{0}]\nhost = host{0}\nfabric = peer, orderer\n", i);
    return text;
  }

  void edit(const std::string& text) override {
    TestHosts::edit(text);
    deployment.directory = directory_;
  }

  Plan plan() override {
    LocalState loaded = load_local_state(deployment, {}).value();
    local.authorities = std::move(loaded.authorities);
    local.shared_files = std::move(loaded.shared_files);
    local.fabric_files = std::move(loaded.fabric_files);
    local.genesis_blocks = std::move(loaded.genesis_blocks);
    refresh_margins();
    return TestHosts::plan();
  }

  // Runs steps until none can run, and returns "PROCESS ACTION" for each.
  std::vector<std::string> apply() override {
    std::vector<std::string> taken;
    for (Plan next = plan(); next.errors.empty() && !next_steps(next).empty() && taken.size() < 100; next = plan())
      for (const Step* step : next_steps(next)) {
        if (step->action != Action::back_up)
          taken.push_back(fmt::format("{} {}", step->process, name_of(step->action)));
        run_any(*step);
      }
    return taken;
  }

  std::string path(const std::string& name) const { return directory_ + "/" + name; }

  std::int64_t other_voters = 0;       // consenters of other organisations that vote
  std::set<std::string> old_orderers;  // nodes that report no margin

 private:
  void run_any(const Step& step) {
    if (step.host.empty()) {
      const Fleet fleet(deployment, Fleet::Access::read);
      StepRunner(deployment, fleet).run(step, local).value();
    } else if (step.action == Action::join) {
      const auto genesis = fabric::summarise_genesis(from_base64(step.text).value()).value();
      const Process& node = *deployment.find_process(step.process);
      const std::string& host = deployment.find_host(node.host)->address;
      const bool orders = std::ranges::count(genesis.consenters, host, &fabric::ChannelNode::host) > 0;
      state(node.name).channels[genesis.channel] = {node.has_peer(), orders, true, step.text};
    } else {
      run(step);
      for (const CertificateSpec& spec : step.certificates)
        if (spec.use == CertificateUse::fabric) certify(step.process, spec);
    }
  }

  void certify(const std::string& node, const CertificateSpec& spec) {
    const auto request = admin::request_certificate(root_.path() / node / spec.key_file, spec.name, Suite::standard);
    const auto authority = admin::Authority::open({path(spec.authority), "", deployment.certificate_days}, directory_);
    admin::CertificateChange ignored;
    const auto certificate =
        authority.value().answer_member(request.value(), {spec.name, spec.unit, spec.hosts}, ignored);
    state(node).files[spec.file] = certificate.value();
    state(node).record.digests[spec.file] = content_digest(*certificate);
  }

  void refresh_margins() {
    std::map<std::string, std::int64_t> voters;
    for (const Process& node : deployment.processes)
      for (const auto& [name, channel] : state(node.name).channels)
        voters[name] += channel.has_orderer && state(node.name).is_running ? 1 : 0;
    for (const Process& node : deployment.processes) {
      ProcessState& own = state(node.name);
      own.channel_margins.clear();
      own.unavailable_consenters.clear();
      for (const auto& [name, channel] : own.channels) {
        const auto genesis = fabric::summarise_genesis(from_base64(channel.genesis).value());
        if (!genesis || !channel.has_orderer || !own.is_running || old_orderers.contains(node.name)) continue;
        const auto quorum = static_cast<std::int64_t>(quorum_weight(genesis->consensus, genesis->consenters.size()));
        own.channel_margins[name] = voters[name] + other_voters - quorum;
        own.unavailable_consenters[name] = std::ssize(genesis->consenters) - voters[name] - other_voters;
      }
    }
  }
};

}  // namespace hanse::deploy
