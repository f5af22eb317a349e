// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/cursor.hpp"
#include "apps/export/service/status.hpp"
#include "base/fuzz_target.hpp"

// A cursor or a status that is accepted can be written and read again.
FUZZ_TARGET(export_cursor, .per_byte = 256) {
  using namespace hanse;
  exporter::State state{{"export/cursor", std::string(as_text(input))}};
  if (const auto cursor = exporter::read_cursor(state, 0)) {
    write_cursor(*cursor, state);
    const auto again = exporter::read_cursor(state, 0);
    CHECK(again && again->last.number == cursor->last.number && again->highest.hash == cursor->highest.hash);
  }
  if (const auto status = exporter::parse_status(as_text(input)))
    CHECK(exporter::parse_status(to_json(*status)).has_value());
}
