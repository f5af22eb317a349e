// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the revocation lists of the node's own organisations, so that a revocation takes effect without a channel
// update or a restart, and no older file or configuration undoes it.
//
// The sources are crls/ in the node's MSP directories, the list of a linked CA, and the configurations of its channels.
// Only lists that the CAs in the node's own files have signed count. They are added to the node's record of revocations
// (node/revocation), which backups include. Use it within Roles::run_and_wait().
#pragma once
#include <filesystem>

#include "fabric/service/settings.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::fabric {

class RevocationWatch {
 public:
  // `revoked` must outlive this object.
  RevocationWatch(std::string node_folder, RevokedCertificates& revoked)
      : node_folder_(std::move(node_folder)), revoked_(revoked) {}

  // Call this for each role before the first update(). `tls_cas` is PEM.
  void add_organisation(const FabricMspConfig& msp, const std::string& msp_folder, const std::string& tls_cas);
  // Reads the sources again if one has changed. Ignores null configurations.
  void update(std::vector<ConfigPtr> configs);
  // Returns the unreadable lists, the channels that lack revocations, and a failure to write the record.
  std::vector<port::Problem> problems() const;

 private:
  struct Authorities {
    std::string signing, tls;  // PEM
  };
  using FileVersions = std::map<std::string, std::pair<std::filesystem::file_time_type, std::uintmax_t>>;

  FileVersions list_files() const;
  void read_sources();
  Result<void> add_lists(std::string_view pem);
  void check_channel(const ChannelConfig& config);

  const std::string node_folder_;
  RevokedCertificates& revoked_;
  std::map<std::string, Authorities> authorities_;  // By MSP ID.
  std::vector<std::string> msp_folders_;
  FileVersions files_;
  std::vector<ConfigPtr> configs_;
  std::string lists_;  // PEM
  Result<bool> saved_ = false;
  std::vector<port::Problem> problems_;
};

}  // namespace hanse::fabric
