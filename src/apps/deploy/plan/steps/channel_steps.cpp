// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/channel_steps.hpp"

#include <algorithm>

#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "base/encoding/base64.hpp"
#include "crypto/x509/x509_keys.hpp"

namespace hanse::deploy {
namespace {

constexpr std::size_t kBftConsentersMin = 4;  // With fewer, BFT tolerates no failure.
constexpr const char* kNeedsEarlierSteps = "earlier steps must finish first";

struct ChannelGenesis {
  std::string source;  // its file, or the node that has a copy
  std::string bytes;
  fabric::GenesisSummary summary;
};

class ChannelPlanner {
 public:
  ChannelPlanner(const Context& context, const Channel& channel, Plan& plan)
      : context_(context), deployment_(context.deployment), channel_(channel), plan_(plan) {
    for (const std::string& name : channel.nodes) nodes_.push_back(deployment_.find_process(name));
  }

  Result<void> run() {
    const auto genesis = TRY(find_genesis());
    if (!genesis) return context_.options.goal == Goal::apply ? plan_without_genesis() : Result<void>();
    TRY(check_genesis(*genesis));
    plan_.notes.push_back(
        fmt::format("the genesis block of channel {} has the hash {}", channel_.name, genesis->summary.hash));
    if (!channel_.is_shared() && !context_.local.genesis_blocks.contains(channel_.name))
      plan_.steps.push_back({.action = Action::write_file,
                             .summary = fmt::format("restore {} from {}", own_genesis_file(channel_), genesis->source),
                             .files = {{own_genesis_file(channel_), genesis->bytes}}});
    for (const Process* node : nodes_)
      if (context_.is_known(node->host)) plan_node(*node, *genesis);
    return {};
  }

 private:
  const ChannelState* state_of(const Process& node) const {
    const auto& channels = context_.state_of(node).channels;
    const auto found = channels.find(channel_.name);
    return found == channels.end() ? nullptr : &found->second;
  }

  const Process* find_joined_node() const {
    const auto found =
        std::ranges::find_if(deployment_.processes, [&](const Process& node) { return state_of(node) != nullptr; });
    return found == deployment_.processes.end() ? nullptr : &*found;
  }

  Result<ChannelGenesis> parse_genesis(std::string source, std::string bytes) const {
    auto summary = fabric::summarise_genesis(bytes);
    if (!summary) return fail(summary.error(), "{}: {}", source, summary.error().text);
    if (summary->channel != channel_.name)
      return fail(Code::bad_config, "{} is the genesis block of channel {}, not {}", source, summary->channel,
                  channel_.name);
    return ChannelGenesis{std::move(source), std::move(bytes), std::move(*summary)};
  }

  // Returns the block from the operator's machine, or else a host's copy. All of them must agree.
  Result<std::optional<ChannelGenesis>> find_genesis() const {
    std::optional<ChannelGenesis> found;
    if (const auto local = context_.local.genesis_blocks.find(channel_.name);
        local != context_.local.genesis_blocks.end())
      found = TRY(parse_genesis(genesis_path(deployment_, channel_), local->second));
    for (const Process& node : deployment_.processes) {
      const ChannelState* state = state_of(node);
      if (state == nullptr || state->genesis.empty()) continue;
      auto bytes = TRY(from_base64(state->genesis));
      if (found && found->bytes == bytes) continue;
      auto copy =
          TRY(parse_genesis(fmt::format("channels/{}.block of {}", channel_.name, node.name), std::move(bytes)));
      if (!found) found = std::move(copy);
      else if (found->summary.hash != copy.summary.hash)
        return fail(Code::wrong_genesis,
                    "{} has joined channel {} with a genesis block that differs from {}; restore the correct block, or "
                    "give the new channel another name",
                    node.name, channel_.name, found->source);
    }
    return found;
  }

  // Raft identifies a consenter by its TLS key, and BFT by its signing key. A renewed certificate keeps both.
  bool is_consenter(const Process& node, const fabric::GenesisSummary& genesis) const {
    const bool is_raft = genesis.consensus == ConsensusKind::raft;
    const Files& files = context_.state_of(node).files;
    const auto own = files.find(is_raft ? tls_certificate(kOrderer).file : signing_certificate(kOrderer).file);
    return node.has_orderer() && own != files.end() &&
           std::ranges::any_of(genesis.consenters, [&](const fabric::ChannelNode& consenter) {
             return x509::certify_same_key(own->second, is_raft ? consenter.tls_certificate : consenter.identity);
           });
  }

  Result<void> check_genesis(const ChannelGenesis& genesis) const {
    if (channel_.consensus && channel_.consensus != genesis.summary.consensus)
      return fail(Code::bad_config,
                  "[channel {}] consensus differs from the genesis block, which is permanent; set it to {}",
                  channel_.name, name_of(genesis.summary.consensus));
    const auto is_stranger = [&](const Process* node) {
      return has_current_fabric_files(context_, *node) && !is_consenter(*node, genesis.summary);
    };
    if (!channel_.is_shared() && find_joined_node() == nullptr && std::ranges::all_of(nodes_, is_stranger))
      return fail(
          Code::wrong_genesis,
          "{} lists none of the orderers of [channel {}]. If no node has ever joined that channel, delete the file",
          genesis.source, channel_.name);
    return {};
  }

  Result<void> plan_without_genesis() {
    if (channel_.is_shared()) {
      plan_.waiting.push_back(fmt::format(
          "share the msp/ and consenters/ directories in {}/fabric with the other members of channel {}, and "
          "save its genesis block as {}",
          deployment_.directory, channel_.name, channel_.block_file));
      return {};
    }
    if (const Process* node = find_joined_node())
      return fail(Code::in_use,
                  "{0} has already joined a channel named {1}, but {2} is missing; restore that file, or get it with "
                  "`peer channel fetch 0`",
                  node->name, channel_.name, genesis_path(deployment_, channel_));
    plan_.steps.push_back(creation_step());
    for (const Process* node : nodes_)
      if (context_.is_known(node->host)) plan_.steps.push_back(join_step(*node, "", kNeedsEarlierSteps));
    return {};
  }

  Step creation_step() const {
    Step step{.action = Action::create_channel, .path = own_genesis_file(channel_)};
    fabric::GenesisRequest& request = step.genesis;
    request = {.channel = channel_.name,
               .block_size = channel_.block_size,
               .peer_msp_id = deployment_.peer_msp_id,
               .peer_msp_folder = deployment_.directory + "/" + public_msp_directory(kPeer),
               .orderer_msp_id = deployment_.orderer_msp_id,
               .orderer_msp_folder = deployment_.directory + "/" + public_msp_directory(kOrderer)};
    for (const Process* node : nodes_) {
      const std::string& host = deployment_.find_host(node->host)->address;
      Files files = context_.state_of(*node).files;
      if (!has_current_fabric_files(context_, *node)) step.obstacle = kNeedsEarlierSteps;
      if (node->has_peer()) request.anchors.push_back({host, node->fabric_settings.peer_port});
      if (node->has_orderer())
        request.consenters.push_back({host, node->fabric_settings.orderer_port,
                                      files[signing_certificate(kOrderer).file],
                                      files[tls_certificate(kOrderer).file]});
    }
    for (const Process& node : deployment_.processes)
      if (!fabric_roles(node).empty() && !context_.is_removed(node) && !context_.is_known(node.host))
        step.obstacle =
            fmt::format("the state of {} is unknown, and its nodes may already have joined the channel", node.host);
    const std::size_t count = request.consenters.size();
    request.consensus =
        channel_.consensus.value_or(count >= kBftConsentersMin ? ConsensusKind::pbft : ConsensusKind::raft);
    step.summary = fmt::format("create channel {} with {} consenter{} ({})", channel_.name, count,
                               count == 1 ? "" : "s", name_of(request.consensus));
    step.details = {fmt::format("its fault tolerance is {}", faulty_weight_max(request.consensus, count))};
    return step;
  }

  Step join_step(const Process& node, const std::string& block, std::string obstacle) const {
    return {.action = Action::join,
            .host = node.host,
            .process = node.name,
            .summary = "join channel " + channel_.name,
            .obstacle = std::move(obstacle),
            .text = to_base64(block)};
  }

  // An orderer that has left the channel is not joined again.
  void plan_node(const Process& node, const ChannelGenesis& genesis) {
    const ChannelState* state = state_of(node);
    const bool is_current = has_current_fabric_files(context_, node), orders = is_consenter(node, genesis.summary);
    const bool lists_peers = std::ranges::count(genesis.summary.peer_msp_ids, deployment_.peer_msp_id) > 0;
    // This is the node's own rule. A peer may join with a block that was created before its organisation was admitted.
    const bool peers = node.has_peer() && (lists_peers || !orders);
    if (is_current && node.has_orderer() && !orders && (state == nullptr || !state->has_orderer))
      plan_.notes.push_back(
          fmt::format("the orderer of {} is not a consenter of channel {}", node.name, channel_.name));
    const bool must_join = state == nullptr || state->genesis.empty() || (peers && !state->has_peer);
    if (must_join && (peers || orders || !is_current) && context_.options.goal == Goal::apply)
      plan_.steps.push_back(join_step(node, genesis.bytes, is_current ? "" : kNeedsEarlierSteps));
    if (state != nullptr && context_.state_of(node).is_running && !state->not_ready.empty())
      report_not_ready(node, *state, genesis.summary);
  }

  // Other organisations may be the cause, unless the node's orderer has a quorum or this organisation's orderers form
  // one.
  void report_not_ready(const Process& node, const ChannelState& state, const fabric::GenesisSummary& genesis) {
    const auto& margins = context_.state_of(node).channel_margins;
    const bool has_quorum = margins.contains(channel_.name) && margins.at(channel_.name) >= 0;
    const auto own = std::ranges::count_if(nodes_, [&](const Process* one) { return is_consenter(*one, genesis); });
    const bool needs_others = channel_.is_shared() && !has_quorum &&
                              std::cmp_less(own, quorum_weight(genesis.consensus, genesis.consenters.size()));
    (needs_others ? plan_.waiting : plan_.unhealthy)
        .push_back(fmt::format("{} is not ready on channel {}{}: {}", node.name, channel_.name,
                               needs_others ? ", which needs the orderers of other members" : "", state.not_ready));
  }

  const Context& context_;
  const Deployment& deployment_;
  const Channel& channel_;
  Plan& plan_;
  std::vector<const Process*> nodes_;
};

}  // namespace

void plan_channel(const Context& context, const Channel& channel, Plan& plan) {
  if (const auto planned = ChannelPlanner(context, channel, plan).run(); !planned)
    plan.errors.push_back(planned.error().text);
}

bool has_current_fabric_files(const Context& context, const Process& node) {
  const ProcessState& state = context.state_of(node);
  const auto settings = state.files.find(kFabricFile);
  const auto is_current = [&](const CertificateSpec& spec) {
    return spec.use != CertificateUse::fabric ||
           (context.local.authorities.contains(spec.authority) && reason_to_issue(context, state, spec).empty());
  };
  return state.is_running && !state.is_interrupted && settings != state.files.end() &&
         settings->second == node.files.at(kFabricFile) && std::ranges::all_of(node.certificates, is_current);
}

}  // namespace hanse::deploy
