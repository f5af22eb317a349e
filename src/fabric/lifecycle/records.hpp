// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How `_lifecycle` keeps a record in the state: a key that names its type and fields, and a key for each field. A
// definition is public; an approval is in its organisation's implicit collection, where others compare its hashes.
#pragma once
#include "fabric/ledger/simulation.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

inline constexpr const char* kLifecycle = "_lifecycle";
inline constexpr const char* kApprovalType = "ChaincodeParameters";  // The only mismatch of an absent approval.
inline constexpr std::string_view kImplicitCollection = "_implicit_org_";

Scope implicit_scope(const std::string& msp_id);  // Returns the organisation's implicit collection in `_lifecycle`.
StateKey sequence_key(const std::string& chaincode);
StateKey collections_key(const std::string& chaincode);
// Returns the key of a Fabric 1 definition. Fabric's peers read it for an undefined chaincode, so read sets include it.
inline StateKey legacy_key(const std::string& chaincode) { return {{"lscc"}, chaincode}; }

// Accesses records through a simulation. A failed read looks absent. status() returns the first write error.
class LifecycleRecords {
 public:
  explicit LifecycleRecords(Simulation& simulation) : simulation_(simulation) {}

  std::int64_t sequence(const std::string& name);  // Returns 0 if the chaincode is not defined.
  std::optional<DefinitionArgs> committed(const std::string& name);
  void depend_on(const std::string& name);
  std::optional<DefinitionArgs> approved(const std::string& msp_id, const std::string& name, std::int64_t sequence);
  // Returns true if this peer has only the hash of the approval or of its latest package id.
  bool lacks_approval(const std::string& msp_id, const std::string& name, std::int64_t sequence);
  std::vector<std::string> names(const Scope& scope);  // Lists the records. Approvals are named "name#sequence".
  // Returns the fields in which the organisation's approval differs. An empty list means that it has approved.
  std::vector<std::string> mismatches(const std::string& msp_id, const DefinitionArgs& definition);
  // Returns the keys under which any organisation stores its approval of that sequence.
  static std::vector<std::string> approval_keys(const std::string& name, std::int64_t sequence);

  void commit(const DefinitionArgs& definition);
  void approve(const std::string& msp_id, const DefinitionArgs& definition);

  const Result<void>& status() const { return status_; }

 private:
  using Fields = std::vector<std::pair<std::string, StateData>>;
  struct Location {
    Scope scope;
    std::string kind, name;
    StateKey metadata() const { return {scope, kind + "/metadata/" + name}; }
    StateKey field(const std::string& field) const { return {scope, kind + "/fields/" + name + "/" + field}; }
  };

  static Fields parameters_of(const DefinitionArgs& definition);
  static std::string metadata_of(const std::string& datatype, const Fields& fields);
  std::string value(const StateKey& key);
  StateData data(const Location& location, const std::string& field);
  std::optional<DefinitionArgs> parameters(const Location& location);
  void write(const Location& location, const std::string& datatype, const Fields& fields);

  Simulation& simulation_;
  Result<void> status_;
};

std::string package_id_of(const DefinitionArgs& approval);  // Returns "" if the approval names no package.

}  // namespace hanse::fabric
