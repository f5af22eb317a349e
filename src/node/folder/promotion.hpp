// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An operator's decision that a process leads its pair, whatever etcd says. It is a file in the process's folder, which
// the process removes once it leads.
#pragma once

#include <optional>
#include <string>

#include "base/result.hpp"

namespace hanse::node {

constexpr const char* kPromotionFile = "promote";

// Whether its stores hold all votes of the node. If not, it is silent as after a lost disk.
enum class Promotion : std::uint8_t { without_votes, with_votes };

Result<std::optional<Promotion>> read_promotion(const std::string& folder);  // errors: io
Result<void> write_promotion(const std::string& folder, Promotion promotion);
Result<void> remove_promotion(const std::string& folder);  // durably

}  // namespace hanse::node
