// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/replay.hpp"

#include "apps/export/service/cursor.hpp"

namespace hanse::exporter {
namespace {

// The mapper starts from the first export's state, which has the table names and the children of factories.
ExportConfig replay_config(const ExportConfig& config, State exported, BlockNumber first_block,
                           const std::string& directory) {
  ExportConfig replay = config;
  replay.from_block = first_block;
  replay.monitoring.reset();
  replay.source.user_tables = {};
  replay.source.make_mapper = [make = config.source.make_mapper, from_block = config.from_block,
                               exported = std::move(exported)](const LedgerInfo& ledger, BlockNumber first,
                                                               const State& state) -> Result<std::unique_ptr<Mapper>> {
    const Cursor cursor = TRY(read_cursor(state, first));
    auto mapper = TRY(make(ledger, from_block, exported));
    mapper->replay_from(std::max(first, cursor.last.number + 1));
    return mapper;
  };
  replay.sink.open = std::bind_front(config.sink.open_at, directory);
  replay.sink.local_path = directory;
  // An old change of a mirror would overwrite the receiver's newer row.
  replay.sink.filter = [filter = config.sink.filter](const Rows& rows, std::size_t row) {
    return rows.table().kind == TableKind::history && (!filter || filter(rows, row));
  };
  return replay;
}

}  // namespace

Result<Replay> create_replay(const ExportConfig& config, BlockNumber first_block, std::optional<BlockNumber> last_block,
                             const std::string& directory) {
  if (!config.sink.open_at)
    return fail(Code::not_supported, "only a webhook can be replayed; to fill {} again, export to an empty destination",
                config.sink.description);
  State state = TRY(config.sink.read_checkpoint()).state;
  const Cursor exported = TRY(read_cursor(state, config.from_block));
  const BlockNumber last = last_block.value_or(exported.last.number);
  if (const BlockNumber highest = std::max(first_block, last); highest > exported.last.number)
    return fail(Code::bad_request, "block {} has not been exported yet; `hanse export status` shows the last block",
                highest);
  if (first_block > last) return fail(Code::bad_request, "--from-block {} is after --to-block {}", first_block, last);

  Replay replay{replay_config(config, std::move(state), first_block, directory), last};
  // With this cursor, the replay accepts only a node that has the exported chain.
  Batch batch;
  write_cursor({.ledger = exported.ledger, .highest = exported.highest, .from_block = first_block},
               batch.state_changes);
  const auto sink = TRY(replay.config.sink.open(SinkAccess::write));
  const Checkpoint empty = TRY(sink->load());
  TRY(sink->commit(batch, empty.revision));
  return replay;
}

}  // namespace hanse::exporter
