// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/rows.hpp"

#include <algorithm>

#include "fabric/query/couchdb_value.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Names are untrusted. The length prefix keeps keys unambiguous.
std::string& append_name(std::string& out, std::string_view name) {
  protobuf::append_varint(out, name.size());
  return out.append(name);
}

std::string consume_name(std::string_view& rest) {
  const std::uint64_t size = consume_varint(rest).value_or(0);
  std::string name(rest.substr(0, size));
  rest.remove_prefix(name.size());
  return name;
}

std::string& append_number(std::string& out, std::uint64_t number) {
  for (int shift = 56; shift >= 0; shift -= 8) out.push_back(static_cast<char>(number >> shift));
  return out;
}

}  // namespace

std::string row_key(RowTag tag, std::string_view rest) { return std::string(1, static_cast<char>(tag)).append(rest); }

std::string row_key(RowTag tag, std::uint64_t number) {
  std::string out = row_key(tag);
  return append_number(out, number);
}

std::string row_key(RowTag tag, const Scope& scope, std::string_view key) {
  std::string out = row_key(tag);
  out.reserve(scope.chaincode.size() + scope.collection.size() + key.size() + 24);
  append_name(append_name(out, scope.chaincode), scope.collection).append(key);
  return out;
}

Scope scope_in(std::string_view row_key) {
  row_key.remove_prefix(1);
  Scope scope{consume_name(row_key)};
  scope.collection = consume_name(row_key);
  return scope;
}

std::string versions_key(RowTag tag, const Scope& scope, std::string_view key) {
  std::string out = row_key(tag, scope);
  append_name(out, key);
  return out;
}

std::string row_key(RowTag tag, const PrivateRef& ref) {
  std::string out = versions_key(tag, ref.scope, ref.key_hash);
  if (tag == RowTag::transient) append_name(out, ref.tx_id).append(ref.value_hash);
  else append_number(append_number(out, ref.version.block), ref.version.tx);
  return out;
}

std::string history_key(const StateKey& key, const Version& version) {
  std::string out = versions_key(RowTag::history, key.scope, key.key);
  append_number(append_number(out, ~version.block), ~version.tx);
  return out;
}

std::string index_id(const Index& index) {
  const std::string variant = is_couchdb_collation(index.collation) ? "couchdb" : "";
  return digest_of(row_key(RowTag::index, encode(Index{index.scope, index.definition}) + variant)).substr(0, 12);
}

std::string end_of(std::string prefix) {
  while (prefix.back() == '\xff') prefix.pop_back();
  ++prefix.back();
  return prefix;
}

PrivateRef ref_of(const PrivateValue& value) {
  return {value.tx_id,
          {},
          value.scope,
          digest_of(value.write.key),
          value.write.is_delete ? "" : digest_of(value.write.value)};
}

std::string_view key_policy_of(const std::optional<StateRow>& row) {
  if (!row) return {};
  const auto found = std::ranges::find(row->metadata, kKeyPolicy, &MetadataEntry::name);
  return found == row->metadata.end() ? std::string_view() : found->value;
}

}  // namespace hanse::fabric
