// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/channel_state.hpp"

#include "admin/channels/provisioning.hpp"
#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/observation.hpp"
#include "base/encoding/base64.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

std::string genesis_copy(const std::string& directory, const std::string& channel) {
  return directory + "/channels/" + channel + ".block";
}

Result<void> read_joined_channels(const std::string& directory, ProcessState& state) {
  for (const auto& [name, roles] : fabric::joined_channels(directory)) {
    ChannelState& channel = state.channels[name];
    channel.has_peer = roles.peer;
    channel.has_orderer = roles.orderer;
    channel.has_first_config = roles.sequence == 0u;
    if (!node::path_exists(genesis_copy(directory, name))) continue;
    const auto block = TRY(read_small_file(genesis_copy(directory, name)));
    channel.genesis = to_base64(block);
  }
  return {};
}

}  // namespace

Result<void> observe_channels(const std::string& directory, const std::string& monitoring, ProcessState& state) {
  TRY(read_joined_channels(directory, state));
  for (auto& [name, channel] : state.channels)
    channel.not_ready = state.is_running ? probe(monitoring, kChannelReadyPath + name) : "the process is not running";
  return {};
}

Result<Done> join_channel(const std::string& directory, const JoinRequest& request) {
  const auto block = TRY(from_base64(request.genesis));
  const auto summary = TRY(fabric::summarise_genesis(block));
  if (!node::path_exists(directory + "/fabric.ini")) return fail(Code::bad_request, "the node has no fabric.ini");
  TRY(fabric::join_running_node(directory, block));
  const std::string copy = genesis_copy(directory, summary.channel);
  TRY(node::create_parent_directories(copy));
  TRY(write_small_file(copy, block, kPublicMode));
  return Done();
}

}  // namespace hanse::deploy
