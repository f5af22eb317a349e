// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/couchdb_check.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/lifecycle/records.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

std::string package_hash(const std::string& id) { return digest_of(encode(StateData{.text = id})); }

// CouchDB keeps an index until a package defines another one with the same design document and name.
bool is_superseded(const Index& earlier, const Index& current) {
  const IndexDefinition &old = earlier.definition, &now = current.definition;
  if (earlier.scope != current.scope || old.design_document != now.design_document || old.name != now.name)
    return false;
  return (!old.design_document.empty() && !old.name.empty()) || index_id(earlier) == index_id(current);
}

std::string describe_index(const Index& index) {
  return fmt::format("[{}]{}", fmt::join(index.definition.field_names, ", "),
                     index.scope.is_private() ? " in collection " + index.scope.collection : "");
}

}  // namespace

void CouchDbCheck::add_writes(const NamespaceSet& writes) {
  if (writes.name == kLifecycle) {
    add_lifecycle_writes(writes);
  } else if (!reencoded_.contains(writes.name)) {
    const auto is_changed = [](const KeyWrite& write) { return couchdb_value(write.value) != write.value; };
    if (std::ranges::any_of(decode_committed<KeySet>(writes.set).writes, is_changed)) reencoded_.insert(writes.name);
  }
}

void CouchDbCheck::add_lifecycle_writes(const NamespaceSet& writes) {
  constexpr std::string_view kPrefix = "namespaces/fields/", kSuffix = "/Sequence";
  for (const KeyWrite& write : decode_committed<KeySet>(writes.set).writes)
    if (write.key.starts_with(kPrefix) && write.key.ends_with(kSuffix))
      sequences_[write.key.substr(kPrefix.size(), write.key.size() - kPrefix.size() - kSuffix.size())].insert(
          decode<StateData>(write.value).value_or(StateData()).number.value_or(0));
  for (const CollectionSet& one : writes.collections) {
    if (one.collection != std::string(kImplicitCollection) + msp_id_) continue;
    for (const KeyWrite& write : decode_committed<HashedSet>(one.set).writes)
      approvals_[write.key].push_back(write.value);
  }
}

void CouchDbCheck::add_package(const std::string& id, std::vector<Index> indexes) {
  indexes_[package_hash(id)] = std::move(indexes);
}

// Returns the packages that the organisation has approved, each once, with the current one last.
std::vector<std::string> CouchDbCheck::packages_of(const std::string& chaincode) const {
  std::vector<std::string> packages;
  for (const std::int64_t sequence : sequences_.at(chaincode)) {
    const auto approved =
        approvals_.find(digest_of(fmt::format("chaincode-sources/fields/{}#{}/PackageID", chaincode, sequence)));
    if (approved == approvals_.end()) continue;
    for (const std::string& package : approved->second) {
      std::erase(packages, package);
      packages.push_back(package);
    }
  }
  std::erase(packages, package_hash(""));
  return packages;
}

std::optional<MigrationFinding> CouchDbCheck::check_indexes(const std::string& chaincode) const {
  const std::vector<std::string> packages = packages_of(chaincode);
  if (packages.size() < 2) return std::nullopt;
  const std::string name = printable(chaincode.substr(0, 256));
  if (!std::ranges::all_of(packages, [&](const std::string& one) { return indexes_.contains(one); }))
    return MigrationFinding{
        "index", false,
        fmt::format("chaincode {} has had {} packages; if an earlier one defined an index that the current one lacks, "
                    "CouchDB can return query results in another order than Hanse",
                    name, packages.size()),
        "run this check with --files on a peer that has all these packages, or compare CouchDB's indexes with the "
        "current package"};
  std::vector<Index> kept;
  for (const std::string& package : packages)
    for (const Index& index : indexes_.at(package)) {
      std::erase_if(kept, [&](const Index& earlier) { return is_superseded(earlier, index); });
      kept.push_back(index);
    }
  for (const Index& index : indexes_.at(packages.back()))
    std::erase_if(kept, [&](const Index& earlier) { return is_superseded(earlier, index); });
  if (kept.empty()) return std::nullopt;
  std::string list;
  for (const Index& index : kept) list += (list.empty() ? "" : ", ") + describe_index(index);
  return MigrationFinding{
      "index", false,
      fmt::format("only earlier packages of chaincode {} define the indexes on {}; CouchDB still orders query results "
                  "by them, and Hanse does not",
                  name, printable(list)),
      "add the index files to the current package, or delete the indexes from every Fabric peer's CouchDB"};
}

std::vector<MigrationFinding> CouchDbCheck::findings() const {
  const std::string writers = reencoded_.empty()
                                  ? "no public value is affected yet, and private values were not checked"
                                  : printable(fmt::format("this affects chaincode {}", fmt::join(reencoded_, ", ")));
  std::vector<MigrationFinding> all;
  if (!has_couchdb_reads_)
    all.push_back(
        {"couchdb", !reencoded_.empty(),
         "CouchDB re-encodes JSON values and this peer does not, so their endorsements can differ; " + writers,
         "set [peer] couchdb_reads = true on all of the channel's Hanse peers at the same time"});
  all.push_back({"couchdb", false,
                 "a Fabric peer's state cache returns an overwritten JSON value as it was written, unlike CouchDB, so "
                 "that peer's endorsements can differ; " +
                     writers,
                 "set ledger.state.couchDBConfig.cacheSize to 0 on the Fabric peers, or make the chaincode sort the "
                 "keys of all JSON that it writes or returns"});
  for (const auto& [chaincode, sequences] : sequences_)
    if (auto finding = check_indexes(chaincode)) all.push_back(std::move(*finding));
  return all;
}

}  // namespace hanse::fabric
