// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rejects settings with which a node would reach etcd or TiKV on another machine without TLS
// (net/client/server_ca.hpp).
//
// Parsing does not apply this check, so that commands can still stop such a node, and open its backups. In config.ini,
// net::kNoTls is written as an empty value, because release 0.4.0 accepts that, and no new key.
#pragma once

#include "node/config/config_edit.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node {

// Errors: bad_config.
Result<void> check_server_tls(const FailoverSettings& failover);
Result<void> check_server_tls(const TikvSettings& tikv);
Result<void> check_server_tls(const NodeConfig& config);

// Returns the settings with absolute paths.
TikvSettings with_absolute_paths(TikvSettings tikv);
// Returns the edits of config.ini that select this cluster, or else RocksDB.
std::vector<ConfigEdit> engine_edits(const std::optional<TikvSettings>& to);

}  // namespace hanse::node
