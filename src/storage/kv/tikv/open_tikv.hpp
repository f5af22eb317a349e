// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A store whose rows are in a TiKV cluster, behind a small local journal (docs/STORAGE.md §10).
#pragma once

#include <string>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

struct TikvCluster {
  std::vector<std::string> endpoints;        // of the placement driver: HOST:PORT
  std::string ca_file, cert_file, key_file;  // PEM; all empty: no TLS
};

// `journal` takes every write before TiKV does, and says which keys of the cluster are this store's: an empty one
// begins a new store. It gets one non-empty batch at a time, but from either of two threads; syncs and
// when_replicated() may come meanwhile. Errors: bad_config; io (names the endpoints); corrupt (journal and cluster do
// not belong together); newer_data.
Result<std::unique_ptr<KvStore>> open_tikv(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                           const StoreMemory& most = {});

}  // namespace hanse::kv
