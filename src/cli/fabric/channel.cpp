// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse channel new, join, update, list, prove
#include "admin/channels/channel_update.hpp"
#include "admin/channels/channels.hpp"
#include "admin/pki/clock_check.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/fabric/commands.hpp"
#include "cli/parser/risks.hpp"
#include "fabric/query/collation.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kBatchTimeoutHelp =
    "how long a partial block waits, such as 2s or 500ms; applies only if the channel may have private data that "
    "expires";
constexpr const char* kFabricPeersHelp =
    "create only blocks that Hyperledger Fabric's own peers accept; implies --validation fabric";

cli::Answer join_answer(const JoinedChannel& joined, std::string text, Json json) {
  for (std::size_t i = 0; i < joined.outcomes.size(); ++i) {
    const std::string name = admin::folder_name(joined.nodes[i].folder);
    text += fmt::format("  {} {}\n", name, joined.outcomes[i]);
    json["nodes"][name] = joined.outcomes[i];
  }
  return cli::Answer{text, json.dump()};
}

Result<cli::Answer> channel_new(const NewChannelOptions& options) {
  admin::warn_of_doubtful_clock(cli::print_notice);
  const JoinedChannel joined = TRY(new_channel(options));
  const ConfigPtr& config = joined.config;
  const std::string& id = options.channel.id;
  const std::string& file = joined.block_file;
  std::string text = fmt::format("{}: channel {}, ordered by {}\n", file, id, config->describe_consensus());
  Json json{{"channel", id}, {"block", file}, {"dir", options.folder}, {"consensus", name_of(config->consensus)}};
  for (const auto& [folder, settings] : joined.nodes) {
    if (settings.peer) text += fmt::format("  peer of {} at {}\n", settings.peer->msp_id, settings.peer_address);
    if (settings.peer) json["peers"].push_back({{"mspId", settings.peer->msp_id}, {"address", settings.peer_address}});
    if (settings.orderer)
      json["orderers"].push_back({{"address", fmt::format("localhost:{}", settings.orderer->port)},
                                  {"admin", fmt::format("localhost:{}", settings.admin_port)}});
  }
  cli::Answer answer = join_answer(joined, text, json);
  if (!std::ranges::all_of(joined.nodes, &LocalNode::is_serving))
    answer.text += "next: hanse chain start " + options.folder;
  return answer;
}

Result<cli::Answer> channel_join(const std::string& file, const std::string& folder) {
  const JoinedChannel joined = TRY(join_channel(file, folder));
  const std::string& id = joined.config->id;
  return join_answer(joined, fmt::format("channel {}, ordered by {}\n", id, joined.config->describe_consensus()),
                     {{"channel", id}});
}

void render_channels(const LocalNode& node, const Result<ChannelHeights>& heights, cli::Answer& answer, Json& all) {
  const Settings& settings = node.settings;
  const std::string name = admin::folder_name(node.folder);
  const std::string& organisation = settings.peer ? settings.peer->msp_id : settings.orderer->msp_id;
  const std::string_view role = settings.peer ? node::kPeerRole : node::kOrdererRole;
  if (!heights) {
    all.push_back({{"node", name}, {"role", role}, {"error", heights.error().text}});
    return;
  }
  for (const auto& [id, height] : *heights) {
    if (!height) {
      all.push_back({{"node", name}, {"role", role}, {"channel", id}, {"error", height.error().text}});
      continue;
    }
    answer.text += fmt::format("{}  {}  {}  {} block(s)\n", name, organisation, id, *height);
    all.push_back(
        {{"node", name}, {"role", role}, {"organisation", organisation}, {"channel", id}, {"blocks", *height}});
  }
}

Result<cli::Answer> channel_list(const std::string& folder, const Assignments& signers) {
  const auto network = TRY(LocalNetwork::open(folder, signers));
  const auto [heights, verdict] = list_channels(*network);
  cli::Answer answer{.verdict = verdict};
  Json all = Json::array();
  for (std::size_t i = 0; i < heights.size(); ++i) render_channels(network->nodes()[i], heights[i], answer, all);
  if (all.empty()) answer.text = "no node has joined a channel";
  answer.json = Json{{"channels", all}}.dump();
  return answer;
}

void add_channel_new(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<NewChannelOptions>();
  cli::Command& app = commands.add(
      channel, "new", "create a channel and join all local nodes to it, creating nodes and organisations if needed",
      "hanse channel new mychannel --dir /tmp/chain --nodes 4",
      [options](cli::Format) { return channel_new(*options); });
  app.add_option("NAME", options->channel.id, "channel name")->required();
  app.add_option("--dir", options->folder, "existing or new chain directory")->required();
  app.add_option("--nodes", options->chain.node_count,
                 "number of nodes in a new chain, each with an organisation, a peer and an orderer")
      ->check(cli::Range(1, 20))
      ->capture_default_str();
  app.add_option("--consensus", options->consensus,
                 "ordering protocol (default: pbft for four or more nodes, otherwise raft)")
      ->one_of_ignoring_case({"raft", "pbft"});
  app.add_option_function(
         "--validation", [](const std::string&) {}, "validation rules")
      ->one_of_ignoring_case({"fabric"})
      ->default_str("fabric");
  app.add_flag("--fabric-peers", options->channel.has_fabric_peers, kFabricPeersHelp);
  app.add_option("--block-size", options->channel.batch.max_message_count, "maximum number of transactions per block")
      ->check(cli::Range(1, 100'000))
      ->capture_default_str();
  app.add_option("--batch-timeout", options->channel.batch_timeout, kBatchTimeoutHelp)->capture_default_str();
  app.add_option("--fabric-port", options->network.first_port,
                 "node0's orderer port; the peer, chaincode and osnadmin use the next three ports; each subsequent "
                 "node's ports are 2000 higher")
      ->check(cli::Range(1, 65'532))
      ->capture_default_str();
  app.add_flag("--sm", options->network.uses_sm2, "create organisations whose identities sign with SM2 and SM3");
  app.add_flag("--no-join", options->does_not_join,
               "only write NAME.block, for use with osnadmin and `peer channel join`");
  cli::add_port_options(app, options->chain);
}

Result<cli::Answer> channel_update(const UpdateOptions& options) {
  const UpdateOutcome outcome = TRY(update_channel(options, cli::print_notice));
  std::string text = outcome.was_already_applied ? "this update has already been applied\n" : "";
  for (const std::string& change : outcome.changes) text += fmt::format("the update {}\n", change);
  if (!options.out_file.empty()) {
    text += fmt::format(
        "{} has {} signature(s): {}\nnext, to sign or submit the update: hanse channel update {} --dir DIR --from "
        "{}",
        options.out_file, outcome.signature_count,
        outcome.config ? "the policy is satisfied" : outcome.config.error().text, options.channel_id, options.out_file);
    return cli::Answer{
        text,
        Json{{"file", options.out_file}, {"is_complete", outcome.config.has_value()}, {"changes", outcome.changes}}
            .dump()};
  }
  const ChannelConfig& config = **outcome.config;
  text += fmt::format("channel {} is at config sequence {}, ordered by {}", config.id, config.tree.sequence,
                      config.describe_consensus());
  return cli::Answer{text, Json{{"sequence", config.tree.sequence}}.dump()};
}

void add_channel_update(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<UpdateOptions>();
  cli::Command& app =
      commands.add(channel, "update", "update a channel's configuration, signing as the local administrators",
                   "hanse channel update mychannel --dir /tmp/chain --add-org Org5MSP=org5/msp --anchor "
                   "Org5MSP=peer0.org5.example.com:7051\n"
                   "  hanse channel update mychannel --dir /tmp/chain/node0 --block-size 1000 --out update.pb",
                   [options](cli::Format) { return channel_update(*options); });
  app.add_option("NAME", options->channel_id, "channel name")->required();
  app.add_option("--dir", options->folder, "chain or node directory")->required();
  cli::Option* from = app.add_option("--from", options->from_file,
                                     "partially signed update written by --out or `peer channel signconfigtx`");
  const auto several = [&](const char* name, std::vector<std::string>& into, const char* help) {
    return app.add_option(name, into, help)->allow_extra_args(false);
  };
  several("--add-org", options->added, "MSPID=DIR: add a peer organisation from its MSP directory")->excludes(from);
  several("--remove-org", options->removed, "MSP ID of a peer organisation to remove")->excludes(from);
  several("--anchor", options->anchors, "MSPID=HOST:PORT: replace an organisation's anchor peers; repeat for each peer")
      ->excludes(from);
  several("--revoke", options->revocations, "MSPID=FILE: add a PEM revocation list")->excludes(from);
  app.add_option("--add-consenter", options->added_consenter, "add the orderer in this node directory")->excludes(from);
  app.add_option("--remove-consenter", options->removed_consenter, "HOST:PORT of the orderer to remove")
      ->excludes(from);
  app.add_option("--block-size", options->block_size, "maximum number of transactions per block")
      ->check(cli::Range(1, 100'000))
      ->excludes(from);
  app.add_option("--batch-timeout", options->batch_timeout, kBatchTimeoutHelp)->excludes(from);
  app.add_option("--validation", options->validation, "validate later blocks exactly as Fabric does")
      ->one_of_ignoring_case({"fabric"})
      ->excludes(from);
  app.add_flag("--fabric-peers", options->enables_fabric_peers, kFabricPeersHelp)->excludes(from);
  several("--sign", options->signers, "MSPID=DIR: also sign as the administrator in this MSP directory");
  app.add_option("--out", options->out_file, "write the update to this file instead of submitting it");
  cli::add_risks(app, options->accepted, {cli::kOutageRisk});
}

struct ProveOptions {
  std::string tx_id, folder, channel_id = kDefaultChannel;
  Assignments signers;
};

Result<cli::Answer> channel_prove(const ProveOptions& options) {
  const auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  const TransactionProof proof = TRY(prove_transaction(*network, options.channel_id, options.tx_id));
  Json json{{"statement", to_hex0x(as_bytes(proof.statement))}, {"signatures", Json::array()}};
  for (const auto& [signer, signature] : proof.signatures)
    json["signatures"].push_back({{"organisation", signer->msp_id},
                                  {"peer", signer->name},
                                  {"key", to_hex0x(*signer->p256_key)},
                                  {"signature", to_hex0x(signature)}});
  return cli::Answer{json.dump(2, ' ', false, Json::error_handler_t::replace),
                     json.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

void add_channel_prove(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<ProveOptions>();
  cli::Command& app = commands.add(channel, "prove",
                                   "get a peer-signed proof of a transaction's result, for verification by a contract",
                                   "hanse channel prove 5b1c… --dir /tmp/chain > proof.json",
                                   [options](cli::Format) { return channel_prove(*options); });
  app.add_option("ID", options->tx_id, "transaction ID")->required();
  app.add_option("--dir", options->folder, "chain or node directory")->required();
  app.add_option("--channel", options->channel_id, "channel name")->capture_default_str();
  add_sign_option(app, options->signers);
}

}  // namespace

void add_channel(cli::Commands& commands) {
  cli::Command& channel = commands.noun("channel", "manage Hyperledger Fabric channels");
  add_channel_new(commands, channel);
  const auto names = std::make_shared<std::pair<std::string, std::string>>();
  cli::Command& join = commands.add(channel, "join", "join local peers and orderers to a channel",
                                    "hanse channel join mychannel.block --dir /tmp/chain/node0",
                                    [names](cli::Format) { return channel_join(names->first, names->second); });
  join.add_option("BLOCK", names->first, "the channel's genesis block; an orderer also accepts a later config block")
      ->required();
  join.add_option("--dir", names->second, "chain or node directory")->required();
  add_channel_update(commands, channel);
  const auto signers = std::make_shared<Assignments>();
  cli::Command& list = commands.add(channel, "list", "list each node's channels and their heights",
                                    "hanse channel list --dir /tmp/chain",
                                    [names, signers](cli::Format) { return channel_list(names->second, *signers); });
  list.add_option("--dir", names->second, "chain or node directory")->required();
  add_sign_option(list, *signers);
  add_channel_prove(commands, channel);
  add_snapshot_commands(commands, channel);
}

}  // namespace hanse::fabric
