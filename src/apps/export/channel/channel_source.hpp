// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a channel's blocks from a peer's Deliver service. The peer is trusted, because only a peer knows which
// transactions are valid: the orderers' signatures do not cover that.
#pragma once

#include <memory>

#include "apps/export/model/source.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

struct ChannelSourceOptions {
  std::string channel;
  std::string peer;  // host:port
  std::string msp_id;
  std::string msp_directory;
  std::string tls_ca;           // Empty disables TLS.
  std::string tls_certificate;  // If empty, the MSP's own certificate and key are used.
  std::string tls_key;
  std::string tls_server_name;  // If empty, the host of `peer` is used.
  bool with_private_data = false;
};

// Reads [source], and resolves paths against `directory`. Errors: bad_config.
Result<ChannelSourceOptions> read_channel_source_options(ConfigFile& file, const std::string& directory);
std::string describe(const ChannelSourceOptions& options);
// Loads the keys and certificates, without connecting.
Result<std::unique_ptr<Source>> open_channel_source(const ChannelSourceOptions& options);

}  // namespace hanse::exporter
