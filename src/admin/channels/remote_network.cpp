// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/remote_network.hpp"

#include <fmt/ranges.h>

#include "base/config_file.hpp"
#include "base/split.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kNodeHeader = "node ";

Result<RemoteNode> read_remote_node(ConfigFile& file, const std::string& section) {
  RemoteNode node{.name = section.substr(kNodeHeader.size()), .host = file.text_or(section, "host", "")};
  node.peer_port = static_cast<std::uint16_t>(TRY(file.number_or(section, "peer_port", 0, 0, 65'535)));
  node.orderer_port = static_cast<std::uint16_t>(TRY(file.number_or(section, "orderer_port", 0, 0, 65'535)));
  node.chaincode_timeout_ms =
      static_cast<std::int64_t>(TRY(file.number_or(section, "chaincode_timeout_ms", 0, 0, 3'600'000)));
  node.channels = split(file.text_or(section, "channels", ""), ' ');
  std::erase(node.channels, "");
  if (node.host.empty() || (node.peer_port == 0 && node.orderer_port == 0))
    return std::unexpected(file.error_at(section, "host", "and a port are required; run `hanse deploy apply`"));
  return node;
}

}  // namespace

std::string remote_network_text(const RemoteNetwork& network) {
  std::string text = fmt::format(
      "# Written by `hanse deploy` for the channel and chaincode commands. Edit deploy.ini instead.\n\n"
      "[organisation]\nname = {}\npeer_msp_id = {}\norderer_msp_id = {}\n",
      network.organisation, network.peer_msp_id, network.orderer_msp_id);
  for (const RemoteNode& node : network.nodes)
    text += fmt::format(
        "\n[{}{}]\nhost = {}\npeer_port = {}\norderer_port = {}\nchaincode_timeout_ms = {}\nchannels = {}\n",
        kNodeHeader, node.name, node.host, node.peer_port, node.orderer_port, node.chaincode_timeout_ms,
        fmt::join(node.channels, " "));
  return text;
}

Result<RemoteNetwork> parse_remote_network(std::string_view saved, const std::string& name) {
  auto file = TRY(ConfigFile::parse(saved, name));
  RemoteNetwork network{file.text_or("organisation", "name", ""), file.text_or("organisation", "peer_msp_id", ""),
                        file.text_or("organisation", "orderer_msp_id", "")};
  for (const std::string& section : file.sections())
    if (section.starts_with(kNodeHeader)) network.nodes.push_back(TRY(read_remote_node(file, section)));
  TRY(file.check_all_read());
  if (network.nodes.empty())
    return fail(Code::bad_config, "{} lists no node; set `fabric` in a [node] section and run `hanse deploy apply`",
                name);
  return network;
}

std::string administrator_directory(std::string_view role, const std::string& organisation) {
  return fmt::format("fabric/{}/users/Admin@{}", role, organisation);
}

}  // namespace hanse::fabric
