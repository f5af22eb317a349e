// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The call by which `hanse channel update` learns which consenters vote. The request is an envelope that names the
// channel and is signed by one of its readers.
#pragma once
#include <string>
#include <vector>

namespace hanse::fabric {

inline constexpr const char* kGetVoters = "/hanse.Orderer/Voters";

struct VotersResponse {
  std::vector<std::string> vote_keys;  // Empty if the orderer is not ordering the channel.
  std::string identity;                // The SerializedIdentity with which the orderer signs blocks.
  static void fields(auto& self, auto&& field) {
    field(1, self.vote_keys);
    field(2, self.identity);
  }
};

}  // namespace hanse::fabric
