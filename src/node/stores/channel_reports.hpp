// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The results that fabric/service returns to commands about a node's channels, through server/backup/channels.hpp.
#pragma once

#include <string>
#include <vector>

#include "node/stores/channel_stores.hpp"
#include "protocol/types.hpp"

namespace hanse::node {

struct BackedUpChannel {
  ChannelStore store;
  std::uint64_t number = 0;  // the last block
  Hash block;
  bool silent = false;             // a restored orderer: it does not vote at first
  bool waits_for_members = false;  // a restored orderer: it votes once it has the blocks of all other consenters
};
using BackedUpChannels = std::vector<BackedUpChannel>;

// The result of checking the channel files. It does not depend on whether the node is running.
struct ChannelDiagnosis {
  struct Finding {
    bool is_error = true;
    std::string subject, text, fix;  // as in `hanse doctor`
  };
  struct Port {
    std::string key, host;  // "[peer] port"
    std::uint16_t number = 0;
  };
  std::vector<Finding> findings;
  std::vector<Port> ports;
  std::vector<std::string> key_files;
};

}  // namespace hanse::node
