// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/names.hpp"
#include "apps/export/mapping/stored_state.hpp"
#include "apps/export/mapping/test_chain.hpp"
#include "base/fuzz_target.hpp"
#include "base/split.hpp"

namespace hanse::exporter::mapping {
namespace {

// NUL separates the entries, which have the form KEY=VALUE. The first is a selection instead, and is stored under its
// hash, which a mutation could not produce.
State state_from_entries(std::string_view text) {
  const std::string_view selection = text.substr(0, text.find('\0'));
  const std::string id = short_hash(selection, 16);
  State state;
  if (!selection.empty()) {
    state["mapping/selection/" + id + "/0"] = selection;
    state["mapping/cursor/" + id] = "5";
  }
  for (const std::string& entry : split(text.substr(selection.size()), '\0'))
    if (const std::size_t end = entry.find('='); end != std::string::npos)
      state["mapping/" + entry.substr(0, end)] = entry.substr(end + 1);
  return state;
}

void check_cursor_round_trip(const Cursor& cursor) {
  State saved;
  store_selection(cursor.selection, saved);
  saved[cursor_key(cursor.selection)] = std::to_string(cursor.next_block);
  CHECK(load_state(saved).value().cursors.at(0).selection == cursor.selection);
}

// An export keeps its state in the destination, where other users can change it.
FUZZ_TARGET(export_state, .per_byte = 4096, .fixed = 128U << 20) {
  const State state = state_from_entries(as_text(input));
  const auto mapper = make_group_mapper(test_options("event Created(address)"), {}, 0, state);
  CHECK(mapper || mapper.error().code == Code::bad_config);
  if (!mapper) return;
  const StoredState stored = load_state(state).value();
  for (const Cursor& cursor : stored.cursors) check_cursor_round_trip(cursor);
}

}  // namespace
}  // namespace hanse::exporter::mapping
