// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings that the two processes of a pair keep equal, as they are stored in one process's directory:
//
// - the keys of config.ini, except paths and those that belong to one process, under names such as "[p2p] deny";
// - the CA bundles and the access policy, under the names of their keys, such as "[p2p] ca";
// - the node's certificate, as long as both processes have the key for it;
// - the public files that the policy names in its own directory;
// - the revocation lists, which are merged instead of replaced.
//
// Private keys, passwords and files outside the directory are neither read into a setting nor written. The other
// process supplies only values: every path comes from this process's own files, or is a constant.
#pragma once

#include <map>

#include "node/config/node_config.hpp"
#include "node/failover/messages.hpp"

namespace hanse::node {

using SettingValues = std::map<std::string, failover::SettingValue>;

// Returns the shared files. A file that cannot be read or must not be shared has no entry.
SettingValues read_shared_files(const NodeConfig& config);
std::vector<std::string> read_shared_revocation_lists(const NodeConfig& config);

struct PlannedWrite {
  std::string path;
  std::string text;           // An empty text removes the file.
  unsigned mode = 0;          // For a new file.
  bool is_unrelated = false;  // The file's present content is not the old value of the setting.
};
using PlannedWrites = std::vector<PlannedWrite>;  // In an order that leaves loadable files after each write.

// Validates a new value as the node would, and returns the writes that store it. `name` must be among the settings
// above, and `config` must be the directory's config.ini. Errors: bad_config, bad_certificate, refused, io.
Result<PlannedWrites> plan_shared_setting(const NodeConfig& config, const std::string& name,
                                          const failover::SettingValue& value);
// Returns the writes that add the offered lists to the crl.pem beside their CAs. It skips lists that are not signed by
// a trusted CA, or for which there is a newer one. Errors: as above.
Result<PlannedWrites> plan_revocation_merge(const NodeConfig& config, const std::vector<std::string>& offered);

}  // namespace hanse::node
