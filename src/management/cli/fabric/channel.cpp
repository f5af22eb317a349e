// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse channel new, join, list
#include <filesystem>

#include "management/channels/channel_setup.hpp"
#include "management/cli/fabric/commands.hpp"
#include "management/channels/organisations.hpp"
#include "fabric/query/collation.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/admin/process/node_process.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

struct NewOptions {
  std::string folder, consensus;
  admin::ChainPlan chain{.groups = {{"group0"}}, .governed = true};
  NetworkPlan network;
  ChannelPlan channel;
  bool does_not_join = false;
};

cli::Answer join_answer(const LocalNetwork& network, const std::vector<std::string>& outcomes, std::string text,
                        Json json) {
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const std::string name = admin::folder_name(network.nodes()[i].folder);
    text += fmt::format("  {} {}\n", name, outcomes[i]);
    json["nodes"][name] = outcomes[i];
  }
  return cli::Answer{text, json.dump()};
}

Result<void> make_nodes(const NewOptions& options) {
  if (!admin::node_folders(options.folder))
    if (auto written = admin::write_chain(options.chain, options.folder); !written) return written;
  const auto nodes = admin::node_folders(options.folder);
  if (!nodes || !needs_organisations(options.folder, *nodes)) return nodes ? Result<void>() : pass(nodes);
  if (!admin::chain_nodes(options.folder))
    return fail(Code::bad_config, "{} is one node: name the folder of its chain, or write its fabric.ini",
                options.folder);
  if (std::ranges::any_of(*nodes, admin::is_serving))
    return fail(Code::in_use, "nodes read fabric.ini when they start: run `hanse chain stop {}` first", options.folder);
  return write_organisations(options.folder, *nodes, options.network);
}

Result<cli::Answer> channel_new(NewOptions options) {
  const std::string &id = options.channel.id, file = fmt::format("{}/{}.block", options.folder, id);
  if (!is_channel_id(id))
    return fail(Code::bad_request, "the name of a channel is a to z, then up to 248 of these, digits, . and -");
  if (std::error_code absent; std::filesystem::exists(file, absent))
    return fail(Code::in_use, "{} exists: `hanse channel join {} --dir {}` joins it", file, file, options.folder);
  const auto made = make_nodes(options);
  const auto network = made ? LocalNetwork::open(options.folder) : pass(made);
  if (!network) return pass(network);
  const bool is_bft = options.consensus.empty() ? (*network)->nodes().size() >= 4 : options.consensus == "pbft";
  options.channel.consensus = is_bft ? ConsensusKind::pbft : ConsensusKind::raft;
  const auto created = create_channel(**network, options.folder, options.channel, !options.does_not_join);
  if (!created) return pass(created);
  const ConfigPtr& config = created->config;
  std::string text = fmt::format("{}: the channel {}, ordered by {}\n", file, id, config->consensus_in_words());
  Json json{{"channel", id}, {"block", file}, {"dir", options.folder}, {"consensus", name_of(config->consensus)}};
  for (const auto& [folder, settings] : (*network)->nodes()) {
    if (settings.peer) text += fmt::format("  the peer of {} is at {}\n", settings.peer->msp_id, settings.peer_address);
    if (settings.peer) json["peers"].push_back({{"mspId", settings.peer->msp_id}, {"address", settings.peer_address}});
    if (settings.orderer)
      json["orderers"].push_back({{"address", fmt::format("localhost:{}", settings.orderer->port)},
                                  {"admin", fmt::format("localhost:{}", settings.admin_port)}});
  }
  cli::Answer answer = join_answer(**network, created->outcomes, text, json);
  if (!std::ranges::all_of((*network)->nodes(), admin::is_serving, &LocalNode::folder))
    answer.text += "next: hanse chain start " + options.folder;
  return answer;
}

Result<cli::Answer> channel_join(const std::string& file, const std::string& folder) {
  const auto bytes = read_small_file(file);
  if (!bytes) return pass(bytes);
  const auto block = decode<Block>(*bytes);
  const auto config = block ? ChannelConfig::from(*block)
                            : fail(Code::bad_encoding, "it is no block; configtxgen and `hanse channel new` write one");
  if (!config) return within(file, config.error());
  const auto network = LocalNetwork::open(folder);
  if (!network) return pass(network);
  const std::string& id = (*config)->id;
  const auto outcomes = join_nodes(**network, *bytes);
  if (!outcomes) return pass(outcomes);
  return join_answer(**network, *outcomes,
                     fmt::format("the channel {}, ordered by {}\n", id, (*config)->consensus_in_words()),
                     {{"channel", id}});
}

// Those of its peer; of a node that is none, those of its orderer.
void list_channels(LocalNetwork& network, const LocalNode& node, cli::Answer& answer, Json& all) {
  const Settings& settings = node.settings;
  const std::string name = admin::folder_name(node.folder);
  const std::string& organisation = settings.peer ? settings.peer->msp_id : settings.orderer->msp_id;
  const std::string_view role = settings.peer ? node::kPeerRole : node::kOrdererRole;
  std::set<std::string> served;
  if (settings.peer) {
    const auto listed = network.ask(node, {"", "cscc", {"GetChannels"}, false, std::chrono::seconds(10)});
    if (!listed) {
      answer.exit_code = cli::kFailed, answer.text += fmt::format("{}  {}\n", name, listed.error().text);
      return all.push_back({{"node", name}, {"role", role}, {"error", listed.error().text}});
    }
    for (const auto& [id] : decode<ChannelList>(*listed).value_or(ChannelList()).channels) served.insert(id);
  }
  const std::vector<std::string> stored = channels_in(settings.files.role_folder(role));
  std::set<std::string> ids = served;
  ids.insert(stored.begin(), stored.end());
  for (const std::string& id : ids) {
    const auto height = settings.peer && !served.contains(id)
                            ? fail(Code::io, "its store does not open; the node's log says why")
                            : network.height(node, id);
    if (!height) {
      answer.exit_code = cli::kFailed, answer.text += fmt::format("{}  {}  {}\n", name, id, height.error().text);
      all.push_back({{"node", name}, {"role", role}, {"channel", id}, {"error", height.error().text}});
      continue;
    }
    answer.text += fmt::format("{}  {}  {}  {} block(s)\n", name, organisation, id, *height);
    all.push_back(
        {{"node", name}, {"role", role}, {"organisation", organisation}, {"channel", id}, {"blocks", *height}});
  }
}

Result<cli::Answer> channel_list(const std::string& folder) {
  const auto network = LocalNetwork::open(folder);
  if (!network) return pass(network);
  cli::Answer answer;
  Json all = Json::array();
  for (const LocalNode& node : (*network)->nodes()) list_channels(**network, node, answer, all);
  if (all.empty()) answer.text = "no node serves a channel";
  answer.json = all.dump();
  return answer;
}

void add_channel_new(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<NewOptions>();
  cli::Command& app = commands.add(channel, "new",
                               "make a channel of all nodes of a folder, and join it; also the nodes and their "
                               "organisations, where there are none",
                               "hanse channel new mychannel --dir /tmp/chain --nodes 4",
                               [options](cli::Format) { return channel_new(*options); });
  app.add_option("NAME", options->channel.id, "of the channel")->required();
  app.add_option("--dir", options->folder, "a chain's folder, or one that is absent")->required();
  app.add_option("--nodes", options->chain.node_count,
                 "of a new chain: how many, each with an organisation, a peer and an orderer")
      ->check(cli::Range(1, 20))
      ->capture_default_str();
  app.add_option("--consensus", options->consensus, "without it pbft from four nodes on, else raft")
      ->one_of_ignoring_case({"raft", "pbft"});
  app.add_option("--block-size", options->channel.batch.max_message_count, "the most transactions in a block")
      ->check(cli::Range(1, 100'000))
      ->capture_default_str();
  app.add_option("--fabric-port", options->network.first_port,
                 "of node0's orderer; then its peer, chaincodes and osnadmin, and each further node 2000 above")
      ->check(cli::Range(1, 65'532))
      ->capture_default_str();
  app.add_flag("--no-join", options->does_not_join, "only write NAME.block, for osnadmin and `peer channel join`");
  cli::add_port_options(app, options->chain);
}

}  // namespace

void add_channel(cli::Commands& commands) {
  cli::Command& channel = commands.noun("channel", "a channel of Hyperledger Fabric");
  add_channel_new(commands, channel);
  const auto names = std::make_shared<std::pair<std::string, std::string>>();
  cli::Command& join = commands.add(channel, "join", "join the peers and orderers of a folder to a channel",
                                "hanse channel join mychannel.block --dir /tmp/chain/node0",
                                [names](cli::Format) { return channel_join(names->first, names->second); });
  join.add_option("BLOCK", names->first, "the channel's first block; for an orderer also a later configuration")
      ->required();
  join.add_option("--dir", names->second, "a chain's folder, or a node's")->required();
  add_channel_update(commands, channel);
  commands
      .add(channel, "list", "the channels of each node, and their blocks", "hanse channel list --dir /tmp/chain",
           [names](cli::Format) { return channel_list(names->second); })
      .add_option("--dir", names->second, "a chain's folder, or a node's")
      ->required();
  add_channel_prove(commands, channel);
}

}  // namespace hanse::fabric
