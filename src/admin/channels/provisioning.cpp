// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/provisioning.hpp"

#include "admin/channels/channel_setup.hpp"
#include "base/hex.hpp"
#include "fabric/config/update_admission.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/service/marks.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

Result<SettingsSummary> summarise_settings(std::string_view text) {
  auto file = TRY(ConfigFile::parse(text, ""));
  const auto settings = TRY(read_settings(file, "node"));
  return SettingsSummary{.listen_host = settings.listen_host,
                         .peer_port = settings.peer.value_or(RoleSettings()).port,
                         .chaincode_port = settings.chaincode_port,
                         .orderer_port = settings.orderer.value_or(RoleSettings()).port,
                         .admin_port = settings.admin_port,
                         .chaincode_timeout_ms = settings.chaincode_timeout_ms};
}

bool is_channel_name(std::string_view name) { return is_channel_id(name); }

std::string node_units_text(const std::string& ca_file) {
  const std::string issuer = ca_file.empty() ? "" : fmt::format("    Certificate: cacerts/{}\n", ca_file);
  std::string text = "NodeOUs:\n  Enable: true\n";
  for (const auto& [key, unit] :
       {std::pair("Client", "client"), {"Peer", "peer"}, {"Admin", "admin"}, {"Orderer", "orderer"}})
    text += fmt::format("  {}OUIdentifier:\n{}    OrganizationalUnitIdentifier: {}\n", key, issuer, unit);
  return text;
}

Result<std::string> create_genesis(const GenesisRequest& request, std::int64_t time_ms) {
  ChannelPlan plan{.id = request.channel, .consensus = request.consensus, .time_ms = time_ms};
  plan.batch.max_message_count = request.block_size;
  plan.orderer_msp = TRY(read_msp_folder(request.orderer_msp_id, request.orderer_msp_folder));
  PeerOrganisationPlan& peers = plan.peers.emplace_back();
  peers.msp = TRY(read_msp_folder(request.peer_msp_id, request.peer_msp_folder));
  for (const ChannelNode& peer : request.anchors) peers.anchors.push_back({peer.host, peer.port});
  for (const ChannelNode& one : request.consenters)
    plan.consenters.push_back({static_cast<std::uint32_t>(plan.consenters.size() + 1), one.host, one.port,
                               request.orderer_msp_id, one.identity, one.tls_certificate, one.tls_certificate});
  const Block block = genesis_block(plan);
  const auto config = TRY(ChannelConfig::from(block));
  TRY(check_consenter_certificates(*config));
  return encode(block);
}

Result<GenesisSummary> summarise_genesis(std::string_view bytes) {
  const auto block = decode<Block>(bytes);
  if (!block) return fail(Code::bad_encoding, "not a block; create one with configtxgen");
  const auto config = TRY(ChannelConfig::from(*block));
  TRY(config->orderable);
  if (block->header.number != 0)
    return fail(Code::bad_config, "this is block {}, not the genesis block; get that with `peer channel fetch 0`",
                block->header.number);
  if (block->header.data_hash != hash_of(*block->data))
    return fail(Code::bad_encoding, "the block's data does not match its header; the file is damaged");
  GenesisSummary summary{
      .channel = config->id, .hash = to_hex(as_bytes(hash_of(block->header))), .consensus = config->consensus};
  for (const Organisation& organisation : config->peers) summary.peer_msp_ids.push_back(organisation.msp_id);
  for (const BftConsenter& one : get_consenters(config->tree.channel_group.groups.at(kOrderer), config->consensus))
    summary.consenters.push_back({one.host, static_cast<std::uint16_t>(one.port), one.identity, one.client_tls_cert});
  return summary;
}

std::map<std::string, JoinedRoles> joined_channels(const std::string& node_folder) {
  const node::ChannelFiles files{node_folder};
  std::map<std::string, JoinedRoles> channels;
  for (const std::vector<node::ChannelStore>& stores : {files.stores(), files.lost()})
    for (const node::ChannelStore& store : stores) {
      if (!is_channel_id(store.id)) continue;
      JoinedRoles& roles = channels[store.id];
      (store.role == node::kPeerRole ? roles.peer : roles.orderer) = true;
      if (const auto mark = read_mark(files, store)) roles.sequence = mark->sequence;
    }
  return channels;
}

Result<void> join_running_node(const std::string& node_folder, const std::string& block) {
  const auto file = TRY(write_join_block(node_folder, block));
  return wait_for_joining(file, node_folder);
}

}  // namespace hanse::fabric
