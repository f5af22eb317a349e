// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::kv {

// As inspect_rocksdb(), and it checks every block of every table, which takes as long as reading them.
Result<void> verify_rocksdb(const std::string& folder);

}  // namespace hanse::kv
