// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the reasons why chaincode may read other results from a Hanse peer than from a Fabric peer with CouchDB.
#pragma once
#include <set>

#include "fabric/ledger/rows.hpp"
#include "fabric/migration/finding.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

class CouchDbCheck {
 public:
  // `has_couchdb_reads` is the Hanse peer's setting.
  CouchDbCheck(std::string msp_id, bool has_couchdb_reads)
      : msp_id_(std::move(msp_id)), has_couchdb_reads_(has_couchdb_reads) {}

  void add_writes(const NamespaceSet& writes);  // Call it for each valid transaction, in the ledger's order.
  void add_package(const std::string& id, std::vector<Index> indexes);
  std::vector<MigrationFinding> findings() const;

 private:
  void add_lifecycle_writes(const NamespaceSet& writes);
  std::vector<std::string> packages_of(const std::string& chaincode) const;
  std::optional<MigrationFinding> check_indexes(const std::string& chaincode) const;

  // Approvals are private data, so blocks show only hashes. A package is known by the hash of its ID's record.
  std::string msp_id_;
  bool has_couchdb_reads_;
  std::set<std::string> reencoded_;                            // Chaincodes that wrote a value that CouchDB changes.
  std::map<std::string, std::set<std::int64_t>> sequences_;    // The committed ones, by chaincode.
  std::map<std::string, std::vector<std::string>> approvals_;  // The successive value hashes of each key hash.
  std::map<std::string, std::vector<Index>> indexes_;          // By package.
};

}  // namespace hanse::fabric
