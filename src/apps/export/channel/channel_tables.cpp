// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/channel_tables.hpp"

#include "apps/export/channel/channel_row.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::exporter {
namespace {

using ColumnList = std::vector<Column>;

TablePtr join_columns(std::string name, TableKind kind, std::size_t key_size, std::initializer_list<ColumnList> lists) {
  Table table{std::move(name), kind, {}, key_size, kind == TableKind::mirror ? key_size : 0};
  for (const ColumnList& list : lists) table.columns.insert(table.columns.end(), list.begin(), list.end());
  return std::make_shared<const Table>(std::move(table));
}

void add_position(ChannelRow& row, const CommittedTransaction& committed) {
  row.add_integer(committed.block_number);
  row.add_integer(committed.index);
}

void add_origin(ChannelRow& row, const ChannelTransaction& tx, std::string_view chaincode) {
  row.add_integer(tx.time_ms);
  row.add_transaction_id(tx.id);
  row.add_text(chaincode);
}

std::string state_id(std::string_view chaincode, std::string_view collection, std::string_view key) {
  constexpr std::string_view kSeparator("\0", 1);
  return std::string(as_text(fabric::sha256_of({chaincode, kSeparator, collection, kSeparator, key})));
}

// Peers treat the write of an empty value as a deletion.
std::vector<fabric::KeyWrite> public_writes(const fabric::NamespaceSet& chaincode) {
  auto writes = fabric::decode_committed<fabric::KeySet>(chaincode.set).writes;
  for (fabric::KeyWrite& write : writes) {
    write.is_delete |= write.value.empty();
    if (write.is_delete) write.value.clear();
  }
  return writes;
}

void add_transaction_row(const CommittedTransaction& committed, Rows& rows) {
  const ChannelTransaction& tx = committed.tx;
  ChannelRow row(rows);
  add_position(row, committed);
  add_origin(row, tx, tx.chaincode);
  row.add_text(tx.type ? name_of(*tx.type) : "");
  row.add_integer(committed.code == fabric::ValidationCode::valid);
  row.add_text(name_of(committed.code));
  row.add_text(tx.creator.msp_id);
  row.add_text(committed.creator_name);
  row.add_text(tx.arguments.empty() ? "" : tx.arguments.front());
  row.add_texts(std::span(tx.arguments).subspan(tx.arguments.empty() ? 0 : 1));
  row.add_texts(tx.endorser_msp_ids);
  row.add_integer(tx.response ? std::optional(tx.response->status) : std::nullopt);
  row.add_bytes(tx.response ? tx.response->payload : "");
  row.finish();
}

void add_event_row(const CommittedTransaction& committed, Rows& rows) {
  const ChannelTransaction& tx = committed.tx;
  if (!tx.event) return;
  ChannelRow row(rows);
  add_position(row, committed);
  add_origin(row, tx, tx.chaincode);
  row.add_text(tx.event->name);
  row.add_value(tx.event->payload);
  row.finish();
}

void add_write_rows(const CommittedTransaction& committed, Rows& rows) {
  std::int64_t write_index = 0;
  for (const fabric::NamespaceSet& chaincode : committed.tx.results.namespaces) {
    for (const fabric::KeyWrite& write : public_writes(chaincode)) {
      ChannelRow row(rows);
      add_position(row, committed);
      row.add_integer(write_index++);
      add_origin(row, committed.tx, chaincode.name);
      row.add_key(write.key);
      row.add_value(write.value);
      row.add_hash(state_id(chaincode.name, "", write.key));
      row.add_integer(write.is_delete);
      row.finish();
    }
  }
}

void add_world_state_rows(const CommittedTransaction& committed, Rows& rows) {
  for (const fabric::NamespaceSet& chaincode : committed.tx.results.namespaces) {
    for (const fabric::KeyWrite& write : public_writes(chaincode)) {
      ChannelRow row(rows);
      row.add_hash(state_id(chaincode.name, "", write.key));
      add_position(row, committed);
      add_origin(row, committed.tx, chaincode.name);
      row.add_key(write.key);
      row.add_value(write.value);
      row.finish(write.is_delete);
    }
  }
}

// Returns the private writes that the peer disclosed, by state id.
std::map<std::string, fabric::KeyWrite> disclosed_writes(const fabric::PrivateSet& private_data) {
  std::map<std::string, fabric::KeyWrite> writes;
  for (const fabric::PrivateNamespaceSet& chaincode : private_data.namespaces)
    for (const fabric::CollectionSet& collection : chaincode.collections)
      for (const fabric::KeyWrite& write : fabric::decode_committed<fabric::KeySet>(collection.set).writes)
        writes[state_id(chaincode.name, collection.collection, fabric::digest_of(write.key))] = write;
  return writes;
}

// The hashes in the block drive the mirror, so a write whose value the peer lacks still removes the outdated value.
void add_private_state_rows(const CommittedTransaction& committed, Rows& rows) {
  const auto disclosed = disclosed_writes(committed.private_data);
  for (const fabric::NamespaceSet& chaincode : committed.tx.results.namespaces) {
    for (const fabric::CollectionSet& collection : chaincode.collections) {
      for (const fabric::KeyWrite& hashed : fabric::decode_committed<fabric::HashedSet>(collection.set).writes) {
        const std::string id = state_id(chaincode.name, collection.collection, hashed.key);
        const bool is_deletion =
            hashed.is_delete || hashed.is_purge || hashed.value.empty() || hashed.value == fabric::digest_of("");
        const auto clear = is_deletion ? disclosed.end() : disclosed.find(id);
        const bool is_known = clear != disclosed.end() && fabric::digest_of(clear->second.value) == hashed.value;
        ChannelRow row(rows);
        row.add_hash(id);
        add_position(row, committed);
        add_origin(row, committed.tx, chaincode.name);
        row.add_text(collection.collection);
        row.add_hash(hashed.key);
        row.add_hash(hashed.value);
        row.add_key(is_known ? clear->second.key : "");
        row.add_value(is_known ? clear->second.value : "");
        row.finish(is_deletion);
      }
    }
  }
}

}  // namespace

std::vector<ChannelTable> channel_tables() {
  using enum ColumnType;
  using enum TableKind;
  const ColumnList block = {{"block_number", integer}, {"block_time", timestamp}, {"block_hash", hex},
                            {"parent_hash", hex},      {"data_hash", hex},        {"transaction_count", integer}};
  const ColumnList id = {{"state_id", hex}};
  const ColumnList position = {{"block_number", integer}, {"transaction_index", integer}};
  const ColumnList origin = {{.name = "transaction_time", .type = timestamp, .is_indexed = true},
                             {.name = "transaction_id", .type = hex, .is_indexed = true},
                             {"chaincode", text}};
  const ColumnList call = {{"type", text},           {"valid", boolean},         {"validation_code", text},
                           {"creator_msp_id", text}, {"creator_name", text},     {"function_name", text},
                           {"arguments", json},      {"endorser_msp_ids", json}, {"response_status", integer},
                           {"response_bytes", bytes}};
  const ColumnList event = {{"event_name", text}, {"payload", json}, {"payload_bytes", bytes}};
  const ColumnList entry = {{"key", text},        {"object_type", text}, {"attributes", json},
                            {"key_bytes", bytes}, {"value", json},       {"value_bytes", bytes}};
  const ColumnList write_index = {{"write_index", integer}};
  const ColumnList write = {{.name = "state_id", .type = hex, .is_indexed = true}, {"is_delete", boolean}};
  const ColumnList hashes = {{"collection", text}, {"key_hash", hex}, {"value_hash", hex}};
  const ColumnList lossy = {{"lossy", boolean}};
  return {
      {.table = join_columns("blocks", history, 1, {block})},
      {.table = join_columns("transactions", history, 2, {position, origin, call, lossy}),
       .add_rows = add_transaction_row,
       .includes_invalid = true},
      {.table = join_columns("events", history, 2, {position, origin, event, lossy}), .add_rows = add_event_row},
      {.table = join_columns("writes", history, 3, {position, write_index, origin, entry, write, lossy}),
       .add_rows = add_write_rows},
      {.table = join_columns("world_state", mirror, 1, {id, position, origin, entry, lossy}),
       .add_rows = add_world_state_rows},
      {.table = join_columns("private_state", mirror, 1, {id, position, origin, hashes, entry, lossy}),
       .add_rows = add_private_state_rows,
       .is_default = false},
  };
}

void add_channel_block_row(const SourceBlock& block, const fabric::Block& decoded, Rows& rows) {
  ChannelRow row(rows);
  row.add_integer(block.number);
  row.add_integer(block.timestamp_ms == 0 ? std::nullopt : std::optional(block.timestamp_ms));
  row.add_hash(as_text(block.hash));
  row.add_hash(decoded.header.previous_hash);
  row.add_hash(decoded.header.data_hash);
  row.add_integer(decoded.data ? std::ssize(decoded.data->envelopes) : 0);
  rows.end_row();
}

}  // namespace hanse::exporter
