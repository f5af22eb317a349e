// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/site_journal.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::admin {
namespace {

FUZZ_TARGET(site_journal, .per_byte = 2048, .fixed = 1u << 20) {
  const auto journal = decode_site_journal("/site", as_text(input));
  if (journal) CHECK(!journal->command.empty());
}

}  // namespace
}  // namespace hanse::admin
