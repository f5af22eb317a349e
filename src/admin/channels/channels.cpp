// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/channels.hpp"

#include <filesystem>

#include "admin/chain/new_chain.hpp"
#include "admin/channels/remote_network.hpp"
#include "admin/process/stale_node.hpp"
#include "base/lower_case.hpp"
#include "fabric/endorser/statement.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

Result<void> make_nodes(const NewChannelOptions& options) {
  if (std::error_code absent; std::filesystem::exists(options.folder + "/" + kRemoteNetworkFile, absent))
    return fail(Code::not_supported,
                "these nodes are on other machines; add a [channel] section to deploy.ini instead");
  if (!admin::node_folders(options.folder)) TRY(admin::write_chain(options.chain, options.folder));
  const auto nodes = TRY(admin::node_folders(options.folder));
  if (!needs_organisations(options.folder, nodes)) return {};
  if (!admin::chain_nodes(options.folder))
    return fail(Code::bad_config, "{} is a single node; specify the chain directory, or create the node's fabric.ini",
                options.folder);
  if (std::ranges::any_of(nodes, node::is_serving))
    return fail(Code::in_use, "nodes read fabric.ini only at startup; run `hanse chain stop {}` first", options.folder);
  return write_organisations(options.folder, nodes, options.network);
}

Result<void> check_identities_are_sm2(const LocalNetwork& network) {
  for (const LocalNode& node : network.nodes())
    for (const auto& role : {node.settings.peer, node.settings.orderer}) {
      if (!role) continue;
      const Signer signer = TRY(read_signer(role->msp_id, role->msp_folder));
      if (!signer.identity().signs_with_sm2)
        return fail(Code::bad_request, "--sm applies only to new organisations, and the key in {} is not an SM2 key",
                    role->msp_folder);
    }
  return {};
}

Result<PolicyPtr> endorsement_policy(LocalNetwork& network, const LocalNode& peer, const ChannelConfig& config,
                                     const std::string& chaincode) {
  const auto answer = TRY(network.query_peer(
      peer, {config.id, kLifecycle, {"QueryChaincodeDefinition", encode(DefinitionName{chaincode})}}));
  const auto definition = TRY(decode<QueriedDefinition<Approvals>>(answer));
  const auto named = TRY(decode<ApplicationPolicy>(definition.validation_parameter));
  if (PolicyPtr policy = policy_of(named, config)) return policy;
  return fail(Code::bad_config, "cannot read the endorsement policy of {}", chaincode);
}

Result<ChannelHeights> channel_heights(LocalNetwork& network, const LocalNode& node) {
  ChannelHeights heights;
  if (!node.settings.peer) {
    for (const std::string& id : network.channels_of(node, node::kOrdererRole))
      heights.emplace(id, network.height(node, id));
    return heights;
  }
  const auto listed = TRY(network.query_peer(node, {"", "cscc", {"GetChannels"}, false, std::chrono::seconds(10)}));
  for (const auto& [id] : decode<ChannelList>(listed).value_or(ChannelList()).channels)
    heights.emplace(id, network.height(node, id));
  for (const std::string& id : channels_in(node.settings.files.role_folder(node::kPeerRole)))
    heights.try_emplace(id, fail(Code::io, "cannot open the channel's database; see the node's log"));
  return heights;
}

}  // namespace

Result<JoinedChannel> new_channel(NewChannelOptions options) {
  const std::string &id = options.channel.id, file = fmt::format("{}/{}.block", options.folder, id);
  if (!is_channel_id(id))
    return fail(Code::bad_request,
                "invalid channel name: use up to 249 of a-z, 0-9, '.' and '-', starting with a letter");
  if (std::error_code absent; std::filesystem::exists(file, absent))
    return fail(Code::in_use, "{} already exists; to join the channel, run `hanse channel join {} --dir {}`", file,
                file, options.folder);
  TRY(make_nodes(options));
  const auto network = TRY(LocalNetwork::open(options.folder));
  if (options.network.uses_sm2) TRY(check_identities_are_sm2(*network));
  const bool is_bft = options.consensus.empty() ? network->nodes().size() >= 4 : options.consensus == "pbft";
  options.channel.consensus = is_bft ? ConsensusKind::pbft : ConsensusKind::raft;
  options.channel.rules = ValidationRules::fabric;
  const auto created = TRY(create_channel(*network, options.folder, options.channel, !options.does_not_join));
  return JoinedChannel{created.config, file, network->nodes(), created.outcomes};
}

Result<JoinedChannel> join_channel(const std::string& file, const std::string& folder) {
  const auto bytes = TRY(read_small_file(file));
  const auto block = decode<Block>(bytes);
  const auto config = block
                          ? ChannelConfig::from(*block)
                          : fail(Code::bad_encoding, "not a block; create one with configtxgen or `hanse channel new`");
  if (!config) return within(file, config.error());
  const auto network = TRY(LocalNetwork::open(folder));
  const auto outcomes = TRY(join_nodes(*network, bytes));
  return JoinedChannel{*config, file, network->nodes(), outcomes};
}

ChannelListing list_channels(LocalNetwork& network) {
  ChannelListing listing;
  for (const LocalNode& node : network.nodes()) {
    const std::string name = admin::folder_name(node.folder);
    const auto& heights = listing.nodes.emplace_back(channel_heights(network, node));
    if (!heights) listing.verdict.omit(fmt::format("{}: {}", name, heights.error().text));
    if (!heights) continue;
    for (const auto& [id, height] : *heights) {
      if (!height) listing.verdict.omit(fmt::format("{} {}: {}", name, id, height.error().text));
      else if (!network.is_remote()) listing.verdict.add(admin::check_channel_is_current(node.folder, id));
    }
  }
  return listing;
}

Result<TransactionProof> prove_transaction(LocalNetwork& network, const std::string& channel_id,
                                           const std::string& tx_id) {
  const LocalNode* peer = TRY(network.peer_of("", channel_id));
  const ConfigPtr config = TRY(network.config(*peer, channel_id));
  const Call query{channel_id, "_proofs", {"GetStatement", in_lower_case(tx_id)}, false, std::chrono::seconds(10)};
  const std::string response = TRY(network.query_peer(*peer, query));
  const auto own = TRY(decode<SignedStatement>(response));
  const PolicyPtr policy = TRY(endorsement_policy(network, *peer, *config, own.chaincode));
  TransactionProof proof{own.statement};
  Signers signers;
  SignatureCache cache;
  const auto add_if_valid = [&](const Endorsement& one) {
    const IdentityPtr signer = signer_of(*config, cache, one.endorser, {own.statement}, one.signature);
    if (signer && signer->p256_key) signers.add(signer);
    if (signers.all().size() > proof.signatures.size())
      proof.signatures.emplace_back(signer, *raw_signature_of(one.signature));
  };
  add_if_valid(own.endorsement);
  for (const Organisation& organisation : config->peers)
    for (const std::string& address : organisation.addresses)
      if (const auto other = decode<SignedStatement>(
              network.query_address(*peer, address, config->tls_authorities({organisation}), query).value_or("")))
        add_if_valid(other->endorsement);
  if (!policy->is_satisfied_by(signers))
    return fail(Code::unreachable,
                "signatures from {} peer(s) do not satisfy {}; proofs accept only P-256 keys, not SM2",
                signers.all().size(), policy->text());
  return proof;
}

}  // namespace hanse::fabric
