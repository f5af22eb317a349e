// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records in the cluster which databases belong to an owner, so that one can be found when its journal is lost, and so
// that replaced ones can be deleted. An owner is one node's copy of one ledger.
#pragma once

#include "storage/kv/tikv/client/client.hpp"
#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

class Catalog {
 public:
  struct Entry {
    StoreId id;
    std::uint64_t generation = 0;  // The highest is the current database. 0 means that it has never been in use.
  };

  // `owner` must not contain a slash.
  static Result<Catalog> open(const TikvCluster& cluster, const std::string& owner);

  // Returns the entries by rising generation.
  Result<std::vector<Entry>> list() const;
  Result<std::optional<StoreId>> current() const;
  Result<void> add(const Entry& entry) const;
  Result<void> make_current(const StoreId& id) const;
  Result<void> remove(const StoreId& id) const;

 private:
  explicit Catalog(Client client) : client_(std::move(client)) {}

  Client client_;
};

}  // namespace hanse::kv::tikv
