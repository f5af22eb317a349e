// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages of the shim protocol between a peer and a chaincode.
#pragma once
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class ShimType : std::int32_t {
  undefined = 0,
  register_chaincode = 1,
  registered = 2,
  init = 3,
  ready = 4,
  transaction = 5,
  completed = 6,
  error = 7,
  get_state = 8,
  put_state = 9,
  del_state = 10,
  invoke_chaincode = 11,
  response = 13,
  get_state_by_range = 14,
  get_query_result = 15,
  query_state_next = 16,
  query_state_close = 17,
  keepalive = 18,
  get_history_for_key = 19,
  get_state_metadata = 20,
  put_state_metadata = 21,
  get_private_data_hash = 22,
  purge_private_data = 23,
  write_batch_state = 24,
  get_state_multiple = 25,
};

struct ShimMessage {
  ShimType type{};
  std::string payload, tx_id;
  std::optional<SignedProposal> proposal;
  std::optional<ChaincodeEvent> event;
  std::string channel_id;
  static void fields(auto& self, auto&& field) {
    field(1, self.type), field(3, self.payload), field(4, self.tx_id), field(5, self.proposal), field(6, self.event);
    field(7, self.channel_id);
  }
};

struct ShimAbilities {
  bool use_write_batch = false;
  std::uint32_t write_batch_max = 0;
  bool use_get_multiple = false;
  std::uint32_t get_multiple_max = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.use_write_batch), field(2, self.write_batch_max), field(3, self.use_get_multiple);
    field(4, self.get_multiple_max);
  }
};

// Encodes every request that names one key, query or iterator.
struct KeyRequest {
  std::string key, collection;
  static void fields(auto& self, auto&& field) { field(1, self.key), field(2, self.collection); }
};

struct KeysRequest {
  std::vector<std::string> keys;
  std::string collection;
  static void fields(auto& self, auto&& field) { field(1, self.keys), field(2, self.collection); }
};

struct TextList {
  std::vector<std::string> items;
  static void fields(auto& self, auto&& field) { field(1, self.items); }
};

// Also encodes PutState and PutStateMetadata, which have no type.
struct WriteRecord {
  std::string key, value, collection;
  std::optional<MetadataEntry> metadata;
  ShimType type{};
  static void fields(auto& self, auto&& field) {
    field(1, self.key), field(2, self.value), field(3, self.collection), field(4, self.metadata);
    field(5, self.type);
  }
};

struct WriteRecords {
  std::vector<WriteRecord> records;
  static void fields(auto& self, auto&& field) { field(1, self.records); }
};

struct MetadataEntries {
  std::vector<MetadataEntry> entries;
  static void fields(auto& self, auto&& field) { field(1, self.entries); }
};

// In a response, `size` is the number of records fetched.
struct Page {
  std::int32_t size = 0;
  std::string bookmark;
  static void fields(auto& self, auto&& field) { field(1, self.size), field(2, self.bookmark); }
};

struct RangeRequest {
  std::string start_key, end_key, collection, page;
  static void fields(auto& self, auto&& field) {
    field(1, self.start_key), field(2, self.end_key), field(3, self.collection), field(4, self.page);
  }
};

struct QueryRequest {
  std::string query, collection, page;
  static void fields(auto& self, auto&& field) { field(1, self.query), field(2, self.collection), field(3, self.page); }
};

struct QueryResponse {
  std::vector<TextValue> results;
  bool has_more = false;
  std::string id, page;
  static void fields(auto& self, auto&& field) {
    field(1, self.results), field(2, self.has_more), field(3, self.id), field(4, self.page);
  }
};

struct KeyValue {
  std::string chaincode, key, value;
  static void fields(auto& self, auto&& field) { field(1, self.chaincode), field(2, self.key), field(3, self.value); }
};

struct KeyModification {
  std::string tx_id, value;
  std::optional<Timestamp> timestamp;
  bool is_delete = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.value), field(3, self.timestamp), field(4, self.is_delete);
  }
};

}  // namespace hanse::fabric
