// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The export source for a group: a running node or archive files (docs/operate/export.md). Both yield the
// same blocks, so an export can start with one and continue with the other.
#pragma once

#include <memory>

#include "apps/export/model/source.hpp"
#include "base/config_file.hpp"
#include "net/client/server_url.hpp"

namespace hanse::exporter {

struct GroupSourceOptions {
  std::string url = "http://127.0.0.1:8545";
  std::string group;  // If set, `url` is a native port.
  net::ClientCredentials credentials = {.source = net::CredentialSource::config_file};
  std::string archive;                          // If set, this directory is read instead of a node.
  std::string genesis;                          // If set, the archive must belong to this genesis file.
  std::vector<std::string> fallback_urls = {};  // Those after the first in [source] url. A source reads only `url`.

  // Looks for a local owner's token at each call, because another process may take over the port.
  net::ServerUrl server() const;
};

// Reads [source], whose paths are relative to `directory`. Errors: bad_config.
Result<GroupSourceOptions> read_group_source_options(ConfigFile& file, const std::string& directory);
std::string describe(const GroupSourceOptions& options);

// Does not contact the node until the source's first call.
Result<std::unique_ptr<Source>> open_group_source(const GroupSourceOptions& options);

}  // namespace hanse::exporter
