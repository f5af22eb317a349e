// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "base/utc_time.hpp"
#include "node/stores/recovery/backup_series.hpp"

// A node deletes the directories whose names it recognises, so it must recognise only names that it could have chosen.
FUZZ_TARGET(backup_name) {
  using namespace hanse;
  const std::string_view name = as_text(input);
  const auto entry = node::parse_series_entry("/nonexistent", name);
  if (!entry) return;
  std::string time = utc_text(entry->started_ms);
  std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
  const std::string stem = fmt::format("{:06}-{}", entry->number, time);
  if (entry->state == node::SeriesEntry::State::partial) CHECK(name == stem + node::kPartialBackup);
  else CHECK(name == stem || name == stem + node::kUnverifiedBackup);
  CHECK(entry->state != node::SeriesEntry::State::verified);  // It has no checksums.
}
