// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changes to the TLS files of nodes that may be running. Files that a node would reject are never installed, and
// running nodes are told to reload (SIGHUP).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "admin/layout/site_folder.hpp"
#include "net/tls/tls.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/node_config.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::admin {

using Nodes = std::vector<node::NodeConfig>;

// Loads the configuration of every node in a chain's directory, or of the one node in a node's directory.
Result<Nodes> nodes_in(const std::string& folder);

// Returns the node's CA bundles: that for nodes, those for clients if they differ, and those that its local RPC
// services have of their own.
std::vector<std::string> bundles_of(const node::NodeConfig& node);

// Files that belong together. Nothing is written before apply().
class CertificateChange {
 public:
  void write(const std::string& path, std::string text, unsigned mode);
  void write_as_is(const std::string& path, std::string text, unsigned mode);  // also where keys are encrypted
  void remove(const std::string& path) { write(path, "", 0); }
  // Plans edits of a process's config.ini. Errors: io, and what the process would say of the result.
  Result<void> edit_config(const LocalProcess& process, const std::vector<node::ConfigEdit>& edits);
  // Stages, validates and installs the files without a journal. An error leaves the old files, but a kill can leave a
  // mix, so this suits only changes that are safe to repeat. Otherwise pass files() to ChangeJournal::commit().
  // Errors: io, and those of validate_staged_tls().
  Result<void> apply(const Nodes& nodes) const;
  Result<CertificateChange> inverse() const;  // puts these files back as they are at present. Errors: io
  const node::FileWrites& files() const { return files_; }

 private:
  node::FileWrites files_;
};

// Loads the TLS context of the node's P2P port as it will be once the staged files are installed.
Result<std::shared_ptr<const net::TlsContext>> read_staged_p2p_tls(const node::NodeConfig& node);
// Loads each node's TLS files as they will be once the staged files are installed, and returns what the node would
// report.
Result<void> validate_staged_tls(const Nodes& nodes);

// What a command did, and what the operator still has to do.
struct CertificateReport {
  std::vector<std::string> done;  // a sentence each
  std::vector<std::string> told;  // nodes that run and read their files again
  std::vector<std::string> next;
  std::vector<std::string> unconfirmed = {};  // Processes that may not enforce a revocation. `next` says why.

  void tell(const Nodes& nodes);                      // Updates standbys and sends SIGHUP to running nodes.
  void tell_of_own_certificates(const Nodes& nodes);  // Like tell(), and reports the effect on these nodes.
  // Returns all three lists as lines for an operator.
  std::string text() const;
};

// Like read_pem_file(), but returns an empty string if the file does not exist.
Result<std::string> pem_if_present(const std::string& file);

}  // namespace hanse::admin
