// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which reconciliation rules a user may run on the node. No rule may name a host, or a file other than an
// uploaded lookup table. The check parses the very bytes that the job reads, with the job's parser.
#pragma once

#include <set>
#include <string>

#include "base/result.hpp"

namespace hanse::console {

constexpr const char* kRulesName = "rules.ini";

// Errors: bad_request, which says what to do instead.
Result<void> check_rule_key(std::string_view section, std::string_view key);

// Replaces the file's [source] with the section `own_source`, and drops the directory from each lookup table's path.
// The lines keep their numbers. `lookups` has the names of the uploaded tables. Errors: bad_request, bad_config,
// bad_encoding, too_large.
Result<std::string> confine_rules(std::string_view saved, std::string_view own_source,
                                  const std::set<std::string>& lookups);

}  // namespace hanse::console
