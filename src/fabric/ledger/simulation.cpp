// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/simulation.hpp"

#include <algorithm>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

std::string take_hash_of(std::vector<std::string>& level) {
  std::string all;
  for (const std::string& hash : std::exchange(level, {})) all += hash;
  return digest_of(all);
}

StateKey as_stored(const StateKey& key) { return {key.scope, key.scope.is_private() ? digest_of(key.key) : key.key}; }

bool is_system(const Scope& scope) { return scope.chaincode == "_lifecycle" || scope.chaincode == "lscc"; }

}  // namespace

void RangeDigest::add(KeyRead read) {
  pending_.reads.push_back(std::move(read));
  if (pending_.reads.size() > degree_) add_leaf();
}

void RangeDigest::add_leaf() {
  std::string hash = digest_of(encode(std::exchange(pending_, {})));
  for (std::size_t level = 0;; ++level) {
    if (level == levels_.size()) levels_.emplace_back();
    levels_[level].push_back(std::move(hash));
    if (levels_[level].size() <= degree_) return;
    hash = take_hash_of(levels_[level]);
  }
}

void RangeDigest::finish(RangeQuery& into) && {
  if (levels_.empty()) {
    if (!pending_.reads.empty()) into.reads = std::move(pending_);
    return;
  }
  if (!pending_.reads.empty()) add_leaf();
  for (std::size_t level = 0; level + 1 < levels_.size(); ++level)
    if (auto& hashes = levels_[level]; !hashes.empty())
      levels_[level + 1].push_back(hashes.size() == 1 ? hashes.front() : take_hash_of(hashes));
  if (levels_.back().size() > degree_) levels_.push_back({take_hash_of(levels_.back())});
  into.summary = {degree_, static_cast<std::uint32_t>(levels_.size()), std::move(levels_.back())};
}

std::optional<StateRow> Simulation::read(const StateKey& key) {
  auto row = reader_.state(as_stored(key));
  touched_[key.scope].reads[key.key] = {row ? std::optional(row->version) : std::nullopt, !key_policy_of(row).empty()};
  return row;
}

void Simulation::record_read(const StateKey& key, const Version& version) {
  touched_[key.scope].reads[key.key] = {version};
}

Result<std::string> Simulation::value(const StateKey& key) {
  if (!key.scope.is_private()) return read(key).value_or(StateRow()).value;
  touched_[key.scope].has_private_reads = true;
  const auto row = reader_.state(as_stored(key));
  auto held = row ? reader_.row<StateRow>(values_prefix(key.scope) + key.key) : StateRow();
  if (held) {
    read(key);
    return std::move(held->value);
  }
  return fail(
      Code::not_found,
      "private data matching public hash version is not available. Public hash version = {{BlockNum: {}, TxNum: {}}}, "
      "Private data version = <nil>",
      row->version.block, row->version.tx);
}

std::string Simulation::value_hash(const StateKey& key) { return read(key).value_or(StateRow()).value; }

std::vector<MetadataEntry> Simulation::metadata(const StateKey& key) { return read(key).value_or(StateRow()).metadata; }

Result<void> Simulation::record_write(std::size_t bytes) {
  if (forbids_writes_)
    return fail(Code::bad_request,
                "txid [{}]: unsuppored transaction. Transaction has already performed {}. Writes are not allowed",
                tx_id_, forbids_writes_);
  written_bytes_ += bytes + sizeof(KeyWrite);
  if (written_bytes_ > kWrittenBytesMax) return fail(Code::too_large, "the transaction's writes exceed 100 MiB");
  has_written_ = true;
  return {};
}

Result<void> Simulation::record_query(const Scope& scope, bool is_paginated) {
  if (!scope.is_private() && !is_paginated) return {};
  if (has_written_)
    return fail(Code::bad_request, "txid [{}]: unsuppored transaction. {} supported only in a read-only transaction",
                tx_id_, scope.is_private() ? "Queries on pvt data is" : "Paginated queries are");
  forbids_writes_ = scope.is_private() ? "queries on pvt data" : "a paginated query";
  return {};
}

Result<void> Simulation::put(const StateKey& key, std::string value, bool is_purge) {
  if (key.key.empty() && key.scope.is_private())
    return fail(Code::bad_request, "invalid key. Empty string is not supported as a key");
  auto allowed = record_write(key.key.size() + value.size());
  if (allowed) touched_[key.scope].writes[key.key] = {key.key, value.empty(), std::move(value), is_purge};
  return allowed;
}

Result<void> Simulation::put_metadata(const StateKey& key, MetadataEntry entry) {
  auto allowed = record_write(key.key.size() + entry.name.size() + entry.value.size());
  if (allowed) touched_[key.scope].metadata[key.key] = std::move(entry);
  return allowed;
}

Cursor Simulation::range(const Scope& scope, const std::string& start, const std::string& end) {
  const std::string prefix = values_prefix(scope);
  Range* const recorded =
      scope.is_private() ? nullptr : &touched_[scope].ranges.emplace_back(Range{{start}, RangeDigest()});
  return [this, scope, end, recorded, size = prefix.size(),
          rows = RowCursor(reader_, {{prefix + start, end.empty() ? end_of(prefix) : prefix + end}})]() mutable
             -> std::optional<std::string> {
    const auto found = rows.next();
    if (!found) {
      if (recorded) {
        recorded->query.end_key = end;
        recorded->query.is_exhausted = true;
      }
      return std::nullopt;
    }
    auto row = reader_.decoded<StateRow>(found->second);
    std::string key = found->first.substr(size);
    if (recorded) recorded->digest.add({recorded->query.end_key = key, row.version});
    return encode(KeyValue{scope.chaincode, std::move(key), std::move(row.value)});
  };
}

std::string Simulation::key_after(const Scope& scope, const std::string& key, const std::string& end) {
  const std::string prefix = values_prefix(scope);
  std::string next;
  reader_.scan(prefix + key + '\0', end.empty() ? end_of(prefix) : prefix + end,
               [&](std::string_view location, std::string_view) {
                 next = location.substr(prefix.size());
                 return false;
               });
  return next;
}

Cursor Simulation::history(const StateKey& key) {
  const std::string prefix = versions_key(RowTag::history, key.scope, key.key);
  return [rows = RowCursor(reader_, {{prefix, end_of(prefix)}})]() mutable {
    auto found = rows.next();
    return found ? std::optional(std::move(found->second)) : std::nullopt;
  };
}

CollectionSet Simulation::hashed_set(const Scope& scope, const Touched& touched, Simulated& out) const {
  HashedSet hashed;
  KeySet plain;
  for (const auto& [key, one] : touched.reads) hashed.reads.push_back({digest_of(key), one.version});
  for (const auto& [key, write] : touched.writes) {
    const PrivateRef ref =
        ref_of(out.private_values.emplace_back(PrivateValue{tx_id_, scope, {key, write.is_delete, write.value}}));
    hashed.writes.push_back({ref.key_hash, write.is_delete, ref.value_hash, write.is_purge});
    plain.writes.push_back(out.private_values.back().write);
  }
  for (const auto& [key, entry] : touched.metadata) {
    hashed.metadata_writes.push_back({digest_of(key), {entry}});
    plain.metadata_writes.push_back({key});
    out.private_values.push_back({tx_id_, scope, {key}});  // Names the key for Fabric's peers; see private_sets.hpp.
  }
  const std::string private_set = encode(plain);
  return {scope.collection, encode(hashed), private_set.empty() ? "" : digest_of(private_set)};
}

// Lists the policies that apply: a key's own if it has one, otherwise that of its collection or chaincode.
Result<ChaincodeInterest> Simulation::interest() {
  std::map<std::string, ChaincodeCall> of_chaincode;  // Chaincodes with writes are added first.
  std::vector<ChaincodeCall> of_collections;
  for (const auto& [scope, touched] : touched_) {
    if (is_system(scope)) continue;
    std::set<std::string> written;
    for (const auto& one : touched.writes) written.insert(one.first);
    for (const auto& one : touched.metadata) written.insert(one.first);
    bool has_plain_key = false;
    for (const std::string& key : written) {
      ChaincodeCall& call =
          of_chaincode
              .try_emplace(scope.chaincode, ChaincodeCall{.name = scope.chaincode, .disregard_namespace_policy = true})
              .first->second;
      const auto seen = touched.reads.find(key);
      const bool may_have_policy = seen == touched.reads.end() || seen->second.may_have_policy;
      const auto row = may_have_policy ? reader_.state(as_stored({scope, key})) : std::nullopt;
      auto policy = TRY(unmarshal<SignaturePolicyEnvelope>(key_policy_of(row), "SignaturePolicyEnvelope"));
      if (key_policy_of(row).empty()) has_plain_key = true;
      else call.key_policies.push_back(std::move(policy));
      if (has_plain_key && !scope.is_private()) call.disregard_namespace_policy = false;
    }
    if (scope.is_private() && (has_plain_key || touched.has_private_reads))
      of_collections.push_back({scope.chaincode, {scope.collection}, !touched.has_private_reads});
  }
  for (const auto& [scope, touched] : touched_)
    if (!is_system(scope)) of_chaincode.try_emplace(scope.chaincode, ChaincodeCall{scope.chaincode});
  ChaincodeInterest interest;
  for (auto& [name, call] : of_chaincode)
    if (!call.disregard_namespace_policy || !call.key_policies.empty()) interest.calls.push_back(std::move(call));
  std::ranges::move(of_collections, std::back_inserter(interest.calls));
  return interest;
}

Result<Simulated> Simulation::finish() {
  Simulated out;
  out.interest = TRY(interest());
  ReadWriteSet all;
  for (auto& [scope, touched] : touched_) {
    if (all.namespaces.empty() || all.namespaces.back().name != scope.chaincode)
      all.namespaces.push_back({scope.chaincode});
    if (scope.is_private()) {
      all.namespaces.back().collections.push_back(hashed_set(scope, touched, out));
      continue;
    }
    KeySet set;
    std::set<std::tuple<std::string, std::string, bool>> ranges;
    for (const auto& [key, one] : touched.reads) set.reads.push_back({key, one.version});
    for (auto& [query, digest] : touched.ranges)
      if (ranges.emplace(query.start_key, query.end_key, query.is_exhausted).second)
        std::move(digest).finish(set.ranges.emplace_back(query));
    for (auto& [key, write] : touched.writes) set.writes.push_back(std::move(write));
    for (const auto& [key, entry] : touched.metadata) set.metadata_writes.push_back({key, {entry}});
    all.namespaces.back().set = encode(set);
  }
  TRY(reader_.status());
  out.results = encode(all);
  return out;
}

}  // namespace hanse::fabric
