// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/channel_setup.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/config/update_admission.hpp"
#include "fabric/consenter/consenter.hpp"
#include "fabric/lifecycle/collections_file.hpp"
#include "fabric/lifecycle/records.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/policy/policy.hpp"
#include "fabric/service/credentials.hpp"
#include "fabric/service/settings.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"
#include "server/lock/new_files_owner.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kJoinWithin = std::chrono::seconds(30),
                                    kPollInterval = std::chrono::milliseconds(10);

Result<FabricMspConfig> organisation_of(const RoleSettings& role) {
  return check_organisation(read_node_msp(role.msp_id, role.msp_folder, role.tls_cert_file, role.tls_ca_file),
                            role.msp_folder);
}

Call lifecycle(const std::string& channel_id, const char* function, std::string argument) {
  return {channel_id, kLifecycle, {function, std::move(argument)}};
}

// Returns nothing if the chaincode is not defined.
Result<std::optional<DefinitionArgs>> query_definition(LocalNetwork& network, const LocalNode& peer,
                                                       const ChaincodePlan& plan) {
  const auto answer = network.query_peer(
      peer, lifecycle(plan.channel_id, "QueryChaincodeDefinition", encode(DefinitionName{plan.name})));
  if (!answer && answer.error().code == Code::not_found) return std::nullopt;
  const auto found = TRY(answer ? decode<QueriedDefinition<Approvals>>(*answer) : pass(answer));
  return DefinitionArgs{found.sequence,
                        plan.name,
                        found.version,
                        found.endorsement_plugin,
                        found.validation_plugin,
                        found.validation_parameter,
                        found.collections.value_or(CollectionConfigs()),
                        found.init_required};
}

bool excludes_orderer(const std::string& block, const Settings& settings) {
  if (!settings.orderer) return false;
  const auto own = read_orderer_credentials(settings);
  const auto config = ChannelConfig::from(decode<Block>(block).value_or(Block()));
  return own && config && !OrdererKeys{own->signer, own->by_tls}.votes_in(**config);
}

// Each of the next three steps may fail because the request of an interrupted run has completed in the meantime, so it
// checks the state again before it reports an error.
Result<void> install_package(LocalNetwork& network, const LocalNode& peer, const ChaincodePlan& plan) {
  const Call query = lifecycle("", "QueryInstalledChaincode", encode(TextValue{plan.package_id}));
  if (plan.package.empty() || network.query_peer(peer, query)) return {};
  const auto installed = network.query_peer(peer, lifecycle("", "InstallChaincode", encode(TextValue{plan.package})));
  return installed || network.query_peer(peer, query) ? Result<void>() : pass(installed);
}

Result<void> approve_package(LocalNetwork& network, const LocalNode& peer, const ChaincodePlan& plan,
                             DefinitionArgs approval) {
  approval.source = {{}, TextValue{plan.package_id}};
  const auto is_approved = [&] {
    const auto answer = network.query_peer(peer, lifecycle(plan.channel_id, "QueryApprovedChaincodeDefinition",
                                                           encode(DefinitionName{plan.name, approval.sequence})));
    const auto old = decode<QueriedDefinition<ChaincodeSource>>(answer.value_or(""));
    return old && old->last.package_id && old->last.package_id->text == plan.package_id &&
           old->version == approval.version && old->validation_parameter == approval.validation_parameter &&
           old->collections == approval.collections && old->init_required == approval.init_required;
  };
  if (is_approved()) return {};
  const auto sent =
      network.submit(peer, lifecycle(plan.channel_id, "ApproveChaincodeDefinitionForMyOrg", encode(approval)),
                     {peer.settings.peer->msp_id});
  return sent || is_approved() ? Result<void>() : pass(sent);
}

Result<void> commit_chaincode(LocalNetwork& network, const LocalNode& peer, const ChaincodePlan& plan,
                              const DefinitionArgs& definition) {
  const auto sent = network.submit(peer, lifecycle(plan.channel_id, "CommitChaincodeDefinition", encode(definition)));
  if (sent) return {};
  const auto committed = query_definition(network, peer, plan).value_or(std::nullopt);
  if (committed && encode(*committed) == encode(definition)) return {};
  return within("the local organisations approved the definition, but the commit failed", sent.error());
}

Result<void> stage_genesis(const LocalNetwork& network, const ChannelPlan& plan, bool joins, const std::string& file) {
  for (const auto& [folder, settings] : network.nodes())
    if (joins && std::ranges::count(settings.files.stores(), plan.id, &node::ChannelStore::id) > 0)
      return fail(Code::in_use, "{} has already joined channel {}; get its genesis block with `peer channel fetch 0`",
                  folder, plan.id);
  const auto block = TRY(genesis_of(network, plan));
  return write_small_file(file, encode(block), kPublicMode);
}

}  // namespace

Result<FabricMspConfig> check_organisation(Result<FabricMspConfig> msp, const std::string& folder) {
  if (msp && msp->tls_root_certs.empty())
    return fail(Code::bad_config,
                "{} has no certificate in tlscacerts/, so its nodes would be unreachable; copy their tls/ca.crt there",
                folder);
  if (msp && msp->admins.empty() && !(msp->node_units && msp->node_units->admin))
    return fail(Code::bad_config,
                "{} defines no administrator; add admincerts/, or an AdminOUIdentifier to NodeOUs in config.yaml",
                folder);
  return msp;
}

Result<BftConsenter> consenter_of(const LocalNode& node, std::uint32_t id) {
  const RoleSettings& role = *node.settings.orderer;
  const auto signer = TRY(read_signer(role.msp_id, role.msp_folder));
  const auto tls = TRY(read_tls(role));
  const std::string host = node.settings.peer ? net::parse_host_port(node.settings.peer_address)->host : "localhost";
  return BftConsenter{id,
                      certified_host(tls.certificate.text, host),
                      role.port,
                      role.msp_id,
                      decode<SerializedIdentity>(signer.identity().serialized)->certificate,
                      tls.certificate.text,
                      tls.certificate.text};
}

Result<Block> genesis_of(const LocalNetwork& network, ChannelPlan plan) {
  for (const LocalNode& node : network.nodes()) {
    if (const auto& role = node.settings.orderer) {
      const auto msp = TRY(organisation_of(*role));
      const auto consenter = TRY(consenter_of(node, static_cast<std::uint32_t>(plan.consenters.size() + 1)));
      if (!plan.consenters.empty() && plan.orderer_msp.name != msp.name)
        return fail(Code::not_supported,
                    "the orderers belong to several organisations; create the block with configtxgen");
      plan.orderer_msp = msp;
      plan.consenters.push_back(consenter);
    }
    if (const auto& role = node.settings.peer) {
      const auto msp = TRY(organisation_of(*role));
      const auto address = net::parse_host_port(node.settings.peer_address);
      auto known = std::ranges::find_if(plan.peers, [&](const auto& one) { return one.msp.name == msp.name; });
      if (known == plan.peers.end()) known = plan.peers.insert(known, {msp});
      known->anchors.push_back({address->host, address->port});
    }
  }
  plan.time_ms = wall_ms();
  Block block = genesis_block(plan);
  const auto config = TRY(ChannelConfig::from(block));
  TRY(check_consenter_certificates(*config));
  return block;
}

Result<std::string> write_join_block(const std::string& node_folder, const std::string& block) {
  const std::string folder = node::ChannelFiles{node_folder}.join_folder();
  std::string file = folder + "/" + to_hex(sha256_of({block})).substr(0, 16) + ".block";
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  TRY(write_small_file(file, block, kPublicMode));
  return file;
}

Result<void> wait_for_joining(const std::string& file, const std::string& node_folder) {
  std::error_code ignored;
  if (!poll_until(kJoinWithin, [&] { return !fs::exists(file, ignored); }, kPollInterval))
    return fail(Code::timeout, "timed out waiting for {} to join; restart it if it started without fabric.ini",
                node_folder);
  const fs::path rejection = fs::path(file).replace_extension("refused");
  const auto why = read_small_file(rejection);
  fs::remove(rejection, ignored);
  if (why) return fail(Code::refused, "{}: {}", node_folder, *why);
  return {};
}

Result<std::vector<std::string>> join_nodes(const LocalNetwork& network, const std::string& block) {
  if (network.is_remote())
    return fail(Code::not_supported,
                "these nodes are on other machines; add a [channel] section to deploy.ini instead");
  std::map<std::string, std::string> files;  // by node directory
  for (const LocalNode& node : network.nodes()) {
    const auto primary = TRY(node.primary_files());
    files[node.folder] = TRY(write_join_block(primary.folder, block));
  }
  std::vector<std::string> outcomes;
  Result<void> all_joined;
  for (const LocalNode& node : network.nodes()) {
    const bool runs = node.is_serving();
    const auto joined = runs ? wait_for_joining(files.at(node.folder), node.folder) : Result<void>();
    if (all_joined) all_joined = joined;
    outcomes.emplace_back(runs ? "joined" : "will join at its next start");
    if (excludes_orderer(block, node.settings))
      outcomes.back() += "; to join its orderer, use a config block that lists it as a consenter";
  }
  return all_joined ? Result<std::vector<std::string>>(outcomes) : pass(all_joined);
}

Result<CreatedChannel> create_channel(const LocalNetwork& network, const std::string& folder, const ChannelPlan& plan,
                                      bool joins) {
  TRY(check_batch_timeout(plan.batch_timeout));
  const node::NewFilesOwner owner(folder);
  const std::string staged = fmt::format("{}/{}{}", folder, plan.id, kUnfinishedBlock);
  std::error_code error;
  if (!fs::exists(staged, error)) TRY(stage_genesis(network, plan, joins, staged));
  const auto bytes = read_small_file(staged);
  const auto block = bytes ? decode<Block>(*bytes) : pass(bytes);
  const auto config = block ? ChannelConfig::from(*block) : pass(block);
  if (!config) return within(staged, config.error());
  if ((*config)->consensus != plan.consensus || (*config)->batch.max_message_count != plan.batch.max_message_count)
    return fail(Code::in_use, "creation of {} was interrupted; resume it with --consensus {} --block-size {}", plan.id,
                name_of((*config)->consensus), (*config)->batch.max_message_count);
  const std::string& timeout = (*config)->tree.channel_group.groups.at(kOrderer).values.at("BatchTimeout").value;
  if (timeout != encode(TextValue{plan.batch_timeout}))
    return fail(Code::in_use, "creation of {} was interrupted; resume it with --batch-timeout {}", plan.id,
                decode<TextValue>(timeout).value_or(TextValue()).text);
  const auto outcomes = joins ? join_nodes(network, *bytes) : std::vector<std::string>();
  if (!outcomes) return fail(outcomes.error(), "{}; fix the cause and run the command again", outcomes.error().text);
  TRY(rename_path(staged, fmt::format("{}/{}.block", folder, plan.id)));
  return CreatedChannel{*config, *outcomes};
}

Result<DefinitionArgs> next_definition(const ChaincodePlan& plan, const std::optional<DefinitionArgs>& committed) {
  const std::string default_policy = encode(ApplicationPolicy{.reference = "/Channel/Application/Endorsement"});
  DefinitionArgs next =
      committed.value_or(DefinitionArgs{0, plan.name, "", "escc", "vscc", default_policy, CollectionConfigs()});
  if (plan.policy.starts_with('/')) {
    next.validation_parameter = encode(ApplicationPolicy{.reference = plan.policy});
  } else if (!plan.policy.empty()) {
    const auto policy = TRY(parse_policy(plan.policy));
    next.validation_parameter = encode(ApplicationPolicy{policy});
  }
  if (!plan.collections_file.empty()) {
    const auto saved = TRY(read_small_file(plan.collections_file));
    next.collections = TRY(parse_collections(saved, plan.collections_file));
  }
  next.init_required = plan.init_required.value_or(next.init_required);
  if (!plan.version.empty()) next.version = plan.version;
  if (committed && encode(next) == encode(*committed)) return next;
  ++next.sequence;
  if (plan.version.empty()) next.version = std::to_string(next.sequence);
  return next;
}

Result<DefinitionArgs> define_chaincode(LocalNetwork& network, const ChaincodePlan& plan) {
  const auto peers = TRY(network.channel_peers(plan.channel_id));
  const auto committed = TRY(query_definition(network, *peers.current, plan));
  auto definition = TRY(next_definition(plan, committed));
  // An approval can switch an organisation to the package immediately, so all peers must have the package first.
  for (const LocalNode* peer : peers.members) TRY(install_package(network, *peer, plan));
  std::set<std::string> organisations;
  const LocalNode* last = peers.current;  // the last peer to approve has all blocks with approvals
  for (const LocalNode* peer : peers.members) {
    if (!organisations.insert(peer->settings.peer->msp_id).second) continue;
    TRY(approve_package(network, *peer, plan, definition));
    last = peer;
  }
  if (committed && committed->sequence == definition.sequence) return definition;
  TRY(commit_chaincode(network, *last, plan, definition));
  return definition;
}

}  // namespace hanse::fabric
