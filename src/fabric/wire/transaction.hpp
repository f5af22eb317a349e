// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proposals, endorsements, transactions and their read and write sets on the wire.
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

enum class ValidationCode : std::uint8_t {
  valid = 0,
  nil_envelope = 1,
  bad_payload = 2,
  bad_common_header = 3,
  bad_creator_signature = 4,
  invalid_endorser_transaction = 5,
  invalid_config_transaction = 6,
  unsupported_tx_payload = 7,
  bad_proposal_txid = 8,
  duplicate_txid = 9,
  endorsement_policy_failure = 10,
  mvcc_read_conflict = 11,
  phantom_read_conflict = 12,
  target_chain_not_found = 14,
  bad_header_extension = 19,
  bad_response_payload = 21,
  bad_rwset = 22,
  illegal_writeset = 23,
  invalid_writeset = 24,
  invalid_chaincode = 25,
  invalid_other_reason = 255,
};

// Values of Response::status. A response at or above kErrorThreshold is not endorsed.
inline constexpr std::int32_t kOk = 200, kErrorThreshold = 400, kFailed = 500;

// Returns true for the chaincodes that are built into every peer.
inline bool is_system_chaincode(std::string_view name) {
  return name == "_lifecycle" || name == "qscc" || name == "cscc" || name == "lscc" || name == "_proofs";
}

struct ChaincodeId {
  std::string path, name, version;
  static void fields(auto& self, auto&& field) { field(1, self.path), field(2, self.name), field(3, self.version); }
};

struct ChaincodeInput {
  std::vector<std::string> args;
  std::map<std::string, std::string> decorations;
  bool is_init = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.args), field(2, self.decorations), field(3, self.is_init);
  }
};

struct ChaincodeSpec {
  std::int32_t type = 0;
  std::optional<ChaincodeId> id;
  std::optional<ChaincodeInput> input;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.id), field(3, self.input); }
};

struct InvocationSpec {
  std::optional<ChaincodeSpec> spec;
  static void fields(auto& self, auto&& field) { field(1, self.spec); }
};

struct HeaderExtension {
  std::optional<ChaincodeId> chaincode;
  static void fields(auto& self, auto&& field) { field(2, self.chaincode); }
};

struct ProposalPayload {
  std::string input;
  std::map<std::string, std::string> transient;
  static void fields(auto& self, auto&& field) { field(1, self.input), field(2, self.transient); }
};

// Fabric's `Proposal`; that word is taken by consensus.
struct ChaincodeProposal {
  std::string header, payload;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.payload); }
};

struct SignedProposal {
  std::string proposal, signature;
  static void fields(auto& self, auto&& field) { field(1, self.proposal), field(2, self.signature); }
};

struct Response {
  std::int32_t status = 0;
  std::string message, payload;
  static void fields(auto& self, auto&& field) {
    field(1, self.status), field(2, self.message), field(3, self.payload);
  }
};

struct ChaincodeEvent {
  std::string chaincode, tx_id, name, payload;
  static void fields(auto& self, auto&& field) {
    field(1, self.chaincode), field(2, self.tx_id), field(3, self.name), field(4, self.payload);
  }
};

struct ChaincodeAction {
  std::string results, event;
  std::optional<Response> response;
  std::optional<ChaincodeId> chaincode;
  static void fields(auto& self, auto&& field) {
    field(1, self.results), field(2, self.event), field(3, self.response), field(4, self.chaincode);
  }
};

struct ResponsePayload {
  std::string proposal_hash, action;
  static void fields(auto& self, auto&& field) { field(1, self.proposal_hash), field(2, self.action); }
};

struct Endorsement {
  std::string endorser, signature;
  static void fields(auto& self, auto&& field) { field(1, self.endorser), field(2, self.signature); }
};

struct ChaincodeCall {
  std::string name;
  std::vector<std::string> collections;
  bool no_private_reads = false, no_public_writes = false;
  std::vector<SignaturePolicyEnvelope> key_policies;
  bool disregard_namespace_policy = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.name), field(2, self.collections), field(3, self.no_private_reads);
    field(4, self.no_public_writes), field(5, self.key_policies), field(6, self.disregard_namespace_policy);
  }
};

struct ChaincodeInterest {
  std::vector<ChaincodeCall> calls;
  static void fields(auto& self, auto&& field) { field(1, self.calls); }
};

struct ProposalResponse {
  std::int32_t version = 0;
  Response response;
  std::string payload;
  std::optional<Endorsement> endorsement;
  std::optional<ChaincodeInterest> interest;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(4, self.response), field(5, self.payload), field(6, self.endorsement);
    field(7, self.interest);
  }
};

struct EndorsedAction {
  std::string response_payload;
  std::vector<Endorsement> endorsements;
  static void fields(auto& self, auto&& field) { field(1, self.response_payload), field(2, self.endorsements); }
};

struct ActionPayload {
  std::string proposal_payload;
  std::optional<EndorsedAction> action;
  static void fields(auto& self, auto&& field) { field(1, self.proposal_payload), field(2, self.action); }
};

struct TransactionAction {
  std::string header, payload;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.payload); }
};

// Fabric's `Transaction`.
struct TransactionActions {
  std::vector<TransactionAction> actions;
  static void fields(auto& self, auto&& field) { field(1, self.actions); }
};

struct ProcessedTransaction {
  std::string envelope;
  ValidationCode code{};
  static void fields(auto& self, auto&& field) { field(1, self.envelope), field(2, self.code); }
};

struct Version {
  std::uint64_t block = 0, tx = 0;
  bool operator==(const Version&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.block), field(2, self.tx); }
};

// In a collection, KeyRead, KeyWrite and MetadataWrite have the SHA-256 of the key.
struct KeyRead {
  std::string key;
  std::optional<Version> version;
  bool operator==(const KeyRead&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.version); }
};

struct KeyWrite {
  std::string key;
  bool is_delete = false;
  std::string value;
  bool is_purge = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.key), field(2, self.is_delete), field(3, self.value), field(4, self.is_purge);
  }
};

struct MetadataEntry {
  std::string name, value;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.value); }
};

struct MetadataWrite {
  std::string key;
  std::vector<MetadataEntry> entries;
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.entries); }
};

struct RangeReads {
  std::vector<KeyRead> reads;
  bool operator==(const RangeReads&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.reads); }
};

struct RangeSummary {
  std::uint32_t max_degree = 0, max_level = 0;
  std::vector<std::string> hashes;
  bool operator==(const RangeSummary&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.max_degree), field(2, self.max_level), field(3, self.hashes);
  }
};

struct RangeQuery {
  std::string start_key, end_key;
  bool is_exhausted = false;
  std::optional<RangeReads> reads;
  std::optional<RangeSummary> summary;
  static void fields(auto& self, auto&& field) {
    field(1, self.start_key), field(2, self.end_key), field(3, self.is_exhausted), field(4, self.reads);
    field(5, self.summary);
  }
};

struct KeySet {
  std::vector<KeyRead> reads;
  std::vector<RangeQuery> ranges;
  std::vector<KeyWrite> writes;
  std::vector<MetadataWrite> metadata_writes;
  static void fields(auto& self, auto&& field) {
    field(1, self.reads), field(2, self.ranges), field(3, self.writes), field(4, self.metadata_writes);
  }
};

struct HashedSet {
  std::vector<KeyRead> reads;
  std::vector<KeyWrite> writes;
  std::vector<MetadataWrite> metadata_writes;
  static void fields(auto& self, auto&& field) {
    field(1, self.reads), field(2, self.writes), field(3, self.metadata_writes);
  }
};

// `set` is a HashedSet; in private data it is a KeySet.
struct CollectionSet {
  std::string collection, set, private_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.collection), field(2, self.set), field(3, self.private_hash);
  }
};

struct NamespaceSet {
  std::string name, set;
  std::vector<CollectionSet> collections;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.set), field(3, self.collections); }
};

struct ReadWriteSet {
  std::vector<NamespaceSet> namespaces;
  static void fields(auto& self, auto&& field) { field(2, self.namespaces); }
};

struct PrivateNamespaceSet {
  std::string name;
  std::vector<CollectionSet> collections;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.collections); }
};

struct PrivateSet {
  std::vector<PrivateNamespaceSet> namespaces;
  static void fields(auto& self, auto&& field) { field(2, self.namespaces); }
};

}  // namespace hanse::fabric
