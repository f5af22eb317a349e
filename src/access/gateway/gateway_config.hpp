// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings of a gateway (gateway.hpp).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace hanse::gateway {

struct GatewayConfig {
  std::string listen_host = "127.0.0.1";
  std::uint16_t listen_port = 0;
  std::vector<std::string> peers;            // "host:port"
  std::string ca_file, cert_file, key_file;  // PEM
  std::vector<std::string> protocols;        // as in net::TlsFiles
  std::string client_ca_file;                // of the port for clients, whose revocation lists may stand among ours
  std::string chain_id;
  std::vector<std::string> allow, deny;  // node ids (hex); an empty allow list admits every id that the CA admits
  std::size_t frame_bytes_max = 32u << 20;
  std::size_t queue_bytes_max = 64u << 20;       // per session, outgoing; a message beyond it is dropped and counted
  std::uint64_t peer_bytes_per_second_max = 0;   // incoming, per session; 0: unlimited
  std::vector<std::string> distrusted_cas = {};  // As in net::TlsFiles.
};

}  // namespace hanse::gateway
