// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks the TiKV cluster of a node, and its TLS settings for etcd and TiKV. A running node that is idle needs some
// seconds to notice an outage, so this applies to it too.
#include <algorithm>

#include "admin/doctor/doctor.hpp"
#include "admin/storage/ledger_storage.hpp"
#include "node/config/server_tls.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::admin {
namespace {

constexpr std::chrono::seconds kTikvRespondsWithin{5};

}  // namespace

void look_at_tikv(const Patient& node, Findings& out) {
  if (const auto secured = node::check_server_tls(node.config); !secured) {
    out.push_back({true, "config", secured.error().text,
                   "correct config.ini, also that of a standby; until then, this release does not start"});
    return;
  }
  if (node.config.storage != node::StorageEngine::tikv) return;
  kv::TikvCluster cluster = node::cluster_of(node.config.tikv);
  cluster.timeout = kTikvRespondsWithin;
  if (const auto checked = kv::check_tikv(cluster); !checked) {
    out.push_back({true, "data", "TiKV is unavailable: " + checked.error().text,
                   node.pid ? "bring TiKV back with its data intact, and do not restart the node meanwhile"
                            : "bring TiKV back with its data intact, or correct [tikv] in config.ini",
                   "docs/operate/runbooks/sites.md#etcd-or-tikv-failure"});
    return;
  }
  if (node.pid) return;  // The node reports the remaining problems itself.
  const auto status = storage_status(node.config.folder);
  if (!status) return;  // The checks of the keys report why.
  for (const kv::TikvStoreInfo& store : status->stores)
    if (store.is_low_on_space())
      out.push_back({false, "disk", fmt::format("TiKV store {} is over 80% full", store.address),
                     "add a store or free disk space", "docs/operate/runbooks/sites.md#tikv-is-low-on-space"});
  for (const GroupStorage& group : status->groups)
    if ((group.state == node::StoreState::present || group.state == node::StoreState::missing) &&
        std::ranges::none_of(group.databases, &kv::TikvDatabase::is_current))
      out.push_back({true, "data", fmt::format("the ledger of group {} is not in this TiKV cluster", group.group),
                     "check [tikv] endpoints and keyspace in config.ini; if they are right, restore a backup",
                     "docs/operate/runbooks/sites.md#tikv-lost-data"});
}

}  // namespace hanse::admin
