// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages of PD and TiKV that the client uses, with only the fields that it needs. The definitions are in
// pingcap/kvproto: metapb, errorpb, kvrpcpb, pdpb and keyspacepb. Members of type string_view borrow.
#pragma once

#include "codec/protobuf.hpp"

namespace hanse::kv::tikv::wire {

struct Present {  // A message whose fields do not matter.
  static void fields(auto&, auto&&) {}
};

// metapb

struct Peer {
  std::uint64_t id = 0, store_id = 0;
  static void fields(auto& self, auto&& field) { field(1, self.id), field(2, self.store_id); }
};

struct Epoch {
  std::uint64_t conf_version = 0, version = 0;
  static void fields(auto& self, auto&& field) { field(1, self.conf_version), field(2, self.version); }
};

struct Region {
  std::uint64_t id = 0;
  std::string start_key, end_key;  // An empty end_key means no upper bound.
  Epoch epoch;
  std::vector<Peer> peers;
  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.start_key), field(3, self.end_key), field(4, self.epoch), field(5, self.peers);
  }
};

struct Store {
  std::uint64_t id = 0;
  std::string address, version;
  static void fields(auto& self, auto&& field) { field(1, self.id), field(2, self.address), field(5, self.version); }
};

// errorpb

struct NotLeader {
  std::optional<Peer> leader;
  static void fields(auto& self, auto&& field) { field(2, self.leader); }
};

struct EpochNotMatch {
  std::vector<Region> current_regions;
  static void fields(auto& self, auto&& field) { field(1, self.current_regions); }
};

struct ServerIsBusy {
  std::string reason;
  std::uint64_t backoff_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.reason), field(2, self.backoff_ms); }
};

struct RegionError {
  std::string message;
  std::optional<NotLeader> not_leader;
  std::optional<EpochNotMatch> epoch_not_match;
  std::optional<ServerIsBusy> server_is_busy;
  std::optional<Present> store_not_match, raft_entry_too_large, disk_full;
  static void fields(auto& self, auto&& field) {
    field(1, self.message), field(2, self.not_leader), field(5, self.epoch_not_match), field(6, self.server_is_busy);
    field(8, self.store_not_match), field(9, self.raft_entry_too_large), field(15, self.disk_full);
  }
};

// kvrpcpb

enum class ApiVersion : std::uint8_t { v1 = 0, v2 = 2 };

struct Context {
  std::uint64_t region_id = 0;
  Epoch epoch;
  Peer peer;
  ApiVersion api_version = ApiVersion::v1;
  std::uint32_t keyspace_id = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.region_id), field(2, self.epoch), field(3, self.peer), field(21, self.api_version);
    field(32, self.keyspace_id);
  }
};

struct KeyError {
  std::string retryable, abort;
  static void fields(auto& self, auto&& field) { field(2, self.retryable), field(3, self.abort); }
};

struct Pair {
  std::optional<KeyError> error;
  std::string key;
  std::string_view value;
  static void fields(auto& self, auto&& field) { field(1, self.error), field(2, self.key), field(3, self.value); }
};

struct KeyRange {
  std::string start_key, end_key;
  static void fields(auto& self, auto&& field) { field(1, self.start_key), field(2, self.end_key); }
};

struct PutRequest {
  Context context;
  std::vector<Pair> pairs;
  static void fields(auto& self, auto&& field) { field(1, self.context), field(2, self.pairs); }
};

struct DeleteRequest {
  Context context;
  std::vector<std::string> keys;
  static void fields(auto& self, auto&& field) { field(1, self.context), field(2, self.keys); }
};

struct DeleteRangeRequest {
  Context context;
  std::string start_key, end_key;
  static void fields(auto& self, auto&& field) {
    field(1, self.context), field(2, self.start_key), field(3, self.end_key);
  }
};

struct ScanRequest {
  Context context;
  std::vector<KeyRange> ranges;
  std::uint32_t each_limit = 0;
  bool key_only = false;
  std::string column_family;
  static void fields(auto& self, auto&& field) {
    field(1, self.context), field(2, self.ranges), field(3, self.each_limit), field(4, self.key_only);
    field(5, self.column_family);
  }
};

struct StoreResponse {  // The field that all responses of a store share.
  std::optional<RegionError> region_error;
  static void fields(auto& self, auto&& field) { field(1, self.region_error); }
};

struct WriteResponse {
  std::string error;
  static void fields(auto& self, auto&& field) { field(2, self.error); }
};

struct ScanResponse {
  std::vector<Pair> pairs;
  static void fields(auto& self, auto&& field) { field(2, self.pairs); }
};

// pdpb and keyspacepb

struct RequestHeader {
  std::uint64_t cluster_id = 0;
  static void fields(auto& self, auto&& field) { field(1, self.cluster_id); }
};

enum class PdErrorType : std::uint8_t { ok = 0, not_bootstrapped = 2, entry_not_found = 9 };

struct PdError {
  PdErrorType type = PdErrorType::ok;
  std::string message;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.message); }
};

struct ResponseHeader {
  std::uint64_t cluster_id = 0;
  PdError error;
  static void fields(auto& self, auto&& field) { field(1, self.cluster_id), field(2, self.error); }
};

struct Member {
  std::vector<std::string> client_urls;
  static void fields(auto& self, auto&& field) { field(4, self.client_urls); }
};

struct MembersRequest {
  RequestHeader header;
  static void fields(auto& self, auto&& field) { field(1, self.header); }
};

struct MembersResponse {
  ResponseHeader header;
  std::vector<Member> members;
  Member leader;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.members), field(3, self.leader); }
};

struct RegionsRequest {  // GetRegion takes only the first two fields.
  RequestHeader header;
  std::string start_key;
  std::int32_t limit = 0;
  std::string end_key;
  static void fields(auto& self, auto&& field) {
    field(1, self.header), field(2, self.start_key), field(3, self.limit), field(4, self.end_key);
  }
};

struct RegionResponse {
  ResponseHeader header;
  std::optional<Region> region;
  Peer leader;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.region), field(3, self.leader); }
};

struct LedRegion {
  Region region;
  Peer leader;
  static void fields(auto& self, auto&& field) { field(1, self.region), field(2, self.leader); }
};

struct RegionsResponse {
  ResponseHeader header;
  std::vector<LedRegion> regions;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(4, self.regions); }
};

struct StoreRequest {
  RequestHeader header;
  std::uint64_t store_id = 0;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.store_id); }
};

struct StoreStats {
  std::uint64_t capacity = 0, available = 0;
  static void fields(auto& self, auto&& field) { field(2, self.capacity), field(3, self.available); }
};

struct StoreDetails {
  ResponseHeader header;
  Store store;
  StoreStats stats;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.store), field(3, self.stats); }
};

struct StoresRequest {
  RequestHeader header;
  bool exclude_tombstones = true;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.exclude_tombstones); }
};

struct StoresResponse {
  ResponseHeader header;
  std::vector<Store> stores;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.stores); }
};

struct KeyspaceRequest {
  RequestHeader header;
  std::string name;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.name); }
};

struct Keyspace {
  std::uint32_t id = 0;
  std::uint32_t state = 0;  // 0 means enabled.
  static void fields(auto& self, auto&& field) { field(1, self.id), field(3, self.state); }
};

struct KeyspaceResponse {
  ResponseHeader header;
  std::optional<Keyspace> keyspace;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.keyspace); }
};

}  // namespace hanse::kv::tikv::wire
