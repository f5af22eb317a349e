// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CAs, connection profiles and wallets of `hanse dev --fabric`, with the names and ports of Fabric's test network.
// Each CA signs with its organisation's key, so the channel accepts what it issues.
#pragma once

#include "admin/channels/local_network.hpp"
#include "base/notify.hpp"

namespace hanse::fabric {

namespace ca {
class Server;
}

inline constexpr const char* kDevelopmentAdmin = "admin";
inline constexpr const char* kDevelopmentPassword = "adminpw";

struct DevelopmentCa {
  std::string msp_id, name, url;
  std::string profile_file, wallet_folder;  // Empty for the orderers' organisation.
  std::shared_ptr<ca::Server> server;       // Copies of this value share ownership.
};

// Creates what does not exist, and starts the CAs. A CA that cannot start, for example because its port is taken, is
// reported and left out: the channel works without it.
std::vector<DevelopmentCa> start_development_cas(const std::string& home, const LocalNetwork& network,
                                                 const Notify& notify);

}  // namespace hanse::fabric
