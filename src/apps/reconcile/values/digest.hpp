// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <array>

#include "base/result.hpp"

namespace hanse::reconcile {

// These return lower-case hex, as sha256sum prints it.
std::string sha256_of_text(std::string_view text);
Result<std::string> sha256_of_file(const std::string& path);

// XXH3, which is the same in every release. Row ids and state files depend on that.
std::uint64_t stable_hash(std::string_view bytes, std::uint64_t seed = 0);

}  // namespace hanse::reconcile
