// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds what would stop a Hanse peer or orderer on a Fabric channel. It reads the channel's blocks in order, and trusts
// the validation codes in their metadata. It verifies no signature and keeps no state, so it is much faster than an
// import, but only an import proves that Hanse reaches the same results.
#pragma once
#include <set>

#include "fabric/config/channel_config.hpp"
#include "fabric/migration/couchdb_check.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kOrderedEnvelopeBytesMax = 16u << 20;

// Returns "" unless the channel allows larger envelopes than Hanse's orderers accept.
std::string envelope_limit_warning(const BatchSize& batch);

class HistoryCheck {
 public:
  // `couchdb` is set if the peer has `couchdb_rules`.
  explicit HistoryCheck(std::optional<CouchDbCheck> couchdb) : couchdb_(std::move(couchdb)) {}

  void add_block(const Block& block);
  void add_package(const std::string& name, std::string_view bytes, bool can_build);
  std::vector<MigrationFinding> findings() const;  // Returns the blockers first.

 private:
  // Transactions or configurations that Hanse cannot validate, all for the same reason.
  struct Obstacle {
    std::string kind, remedy;
    std::uint64_t count = 0, last_block = 0;
  };
  struct Plugins {
    std::string endorsement = "escc", validation = "vscc";
  };

  void add_config(const Block& block);
  void add_transaction(const std::string& envelope, ValidationCode code);
  void check_identity(const std::string& serialized, bool is_accepted_creator);
  void check_chaincode(const std::string& name);
  void add_definitions(const NamespaceSet& writes);
  void add_obstacle(std::string kind, const std::string& what, std::string remedy);
  void add_definition_findings(std::vector<MigrationFinding>& all) const;
  void add_config_findings(std::vector<MigrationFinding>& all) const;

  std::optional<CouchDbCheck> couchdb_;
  std::optional<std::uint64_t> first_block_;
  std::uint64_t block_ = 0;
  ConfigPtr config_;                            // Null while the configuration is unknown or rejected.
  std::map<std::string, Plugins> definitions_;  // Of `_lifecycle`.
  std::set<std::string> legacy_definitions_;    // Of `lscc`.
  std::map<std::string, Obstacle> obstacles_;   // By description.
  std::uint64_t invalid_write_set_count_ = 0, oversized_count_ = 0;
  std::vector<MigrationFinding> package_findings_;
};

}  // namespace hanse::fabric
