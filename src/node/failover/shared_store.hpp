// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <map>

#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

using SharedStore = std::shared_ptr<kv::KvStore>;   // Shared with a group's ledger, whose readers may outlive the pair.
using Stores = std::map<std::string, SharedStore>;  // By group ID, or by the name of an attached database.

}  // namespace hanse::failover
