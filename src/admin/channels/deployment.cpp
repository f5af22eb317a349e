// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/deployment.hpp"

#include <filesystem>

#include "admin/layout/chain_files.hpp"
#include "base/temporary_folder.hpp"
#include "fabric/chaincode/program.hpp"
#include "fabric/chaincode/sample.hpp"
#include "fabric/lifecycle/package.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

Result<DefinitionArgs> deploy(LocalNetwork& network, ChaincodePlan plan, std::string package) {
  const auto opened = TRY(open_raw_package(package));
  plan.package = std::move(package);
  plan.package_id = opened.package.id;
  return define_chaincode(network, plan);
}

// The definition names no package, so the next run changes nothing on the channel.
Result<void> build_and_define(const ChaincodeProgram& program, const Deployment& options, const Notify& report) {
  const auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  for (const LocalNode* peer : network->peers())
    if (!peer->settings.is_development)
      return fail(
          Code::bad_config,
          "{}: [chaincode] development is off; enable it on every peer and restart them, or use `hanse dev --fabric`",
          settings_file_in(peer->folder));
  report(fmt::format("building {} as {}", options.source, program.type));
  TRY(build(program, {}));
  TRY(define_chaincode(*network, options.plan));
  return {};
}

// Probes with an Init call, which the peer rejects without running the chaincode. The error shows whether it has
// registered.
Result<bool> has_registered(LocalNetwork& network, const ChannelPeers& peers, const ChaincodePlan& plan) {
  for (const LocalNode* peer : peers.members) {
    const auto answer = network.query_peer(*peer, {plan.channel_id, plan.name, {"Init"}, true});
    if (!answer && answer.error().code == Code::unreachable) return pass(answer);
    if (!answer && answer.error().cause != Cause::init_rejected) return false;
  }
  return true;
}

}  // namespace

Result<DefinitionArgs> deploy_chaincode(const Deployment& options) {
  if (std::error_code absent; options.source != kSampleType && fs::is_directory(options.source, absent))
    return fail(Code::bad_request,
                "{} is a directory; package it with `peer lifecycle chaincode package`, or use `hanse chaincode run`",
                options.source);
  auto package =
      TRY(options.source == kSampleType ? make_package(kSampleType, kSampleType, {}) : read_whole_file(options.source));
  const auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  return deploy(*network, options.plan, std::move(package));
}

Result<void> run_chaincode(Deployment options, const Notify& report) {
  const auto type = TRY(type_of_source(options.source));
  const TemporaryFolder output("chaincode");
  const ChaincodeProgram program{type, fs::absolute(options.source), "", output.path(), true};
  options.plan.package_id = options.plan.name + ":development";
  TRY(build_and_define(program, options, report));
  // This must precede all threads. An earlier thread could receive the signal and exit without stopping the chaincode.
  const node::StopSignals stop(true);
  const auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  const auto peers = TRY(network->channel_peers(options.plan.channel_id));
  std::vector<ChaincodeProcess> processes;
  processes.reserve(peers.members.size());
  for (const LocalNode* peer : peers.members) {
    processes.push_back(
        TRY(ChaincodeProcess::start(program, {fmt::format("127.0.0.1:{}", peer->settings.chaincode_port),
                                              peer->settings.peer->msp_id, options.plan.package_id})));
  }
  for (Result<bool> is_ready = false; !stop.wait_for(std::chrono::milliseconds(100));) {
    if (std::ranges::any_of(processes, &ChaincodeProcess::has_ended))
      return fail(Code::execution_failed, "the chaincode process exited");
    if (*is_ready) continue;
    is_ready = has_registered(*network, peers, options.plan);
    if (!is_ready) return pass(is_ready);
    if (*is_ready)
      report(fmt::format("{} is running for {} peer(s) of {}; after changing the code, press Ctrl-C and run it again",
                         options.plan.name, processes.size(), options.plan.channel_id));
  }
  return {};
}

Result<void> prepare_development(const std::string& home, const NetworkPlan& plan) {
  const auto nodes = TRY(admin::chain_nodes(home));
  if (needs_organisations(home, nodes)) TRY(write_organisations(home, nodes, plan));
  const auto network = TRY(LocalNetwork::open(home));
  const auto has_channels = [](const LocalNode& node) { return !node.settings.files.stores().empty(); };
  if (std::error_code absent; fs::exists(fmt::format("{}/{}.block", home, kDefaultChannel), absent) ||
                              std::ranges::any_of(network->nodes(), has_channels))
    return {};
  const ConsensusKind consensus = nodes.size() >= 4 ? ConsensusKind::pbft : ConsensusKind::raft;
  TRY(create_channel(*network, home, {.id = kDefaultChannel, .consensus = consensus}, true));
  return {};
}

Result<ConfigPtr> deploy_sample(LocalNetwork& network) {
  const LocalNode* peer = TRY(network.peer_of("", kDefaultChannel));
  ConfigPtr config = TRY(network.config(*peer, kDefaultChannel));
  if (!network.query_peer(
          *peer, {kDefaultChannel, "_lifecycle", {"QueryChaincodeDefinition", encode(DefinitionName{"basic"})}}))
    TRY(deploy(network, {.name = "basic"}, make_package(kSampleType, kSampleType, {})));
  return config;
}

}  // namespace hanse::fabric
