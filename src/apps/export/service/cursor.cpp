// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/cursor.hpp"

#include <nlohmann/json.hpp>

#include "apps/export/model/values.hpp"
#include "apps/export/service/config.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

constexpr std::int64_t kCursorVersion = 1;
constexpr const char* kCursorKey = "export/cursor";
constexpr const char* kBlockKey = "export/block";  // for the queries of users

BlockMark mark_of(const SourceBlock& block) {
  return {block.number, block.hash, std::clamp<TimeMs>(block.timestamp_ms, 0, kTimestampMsMax)};
}

Result<void> check_hash(const BlockMark& exported, const Hash& hash) {
  if (hash == exported.hash) return {};
  return fail(Code::wrong_genesis,
              "the chain's history has changed: block {} was exported with hash {}, but now has hash {}. The chain was "
              "reverted, restored or replaced. Use a node with the original history, or export to an empty destination",
              exported.number, to_hex0x(exported.hash), to_hex0x(hash));
}

void write_mark(JsonWriter& json, const BlockMark& mark) {
  json.begin_object().key("number").number(mark.number).key("hash").hex(mark.hash);
  json.key("time_ms").number(mark.time_ms).end_object();
}

std::unexpected<Error> damaged_cursor() {
  return fail(Code::corrupt, "the state key {} is damaged; restore the destination, or export to an empty one",
              kCursorKey);
}

Result<std::int64_t> parse_bounded(const nlohmann::json& json, std::int64_t min, std::int64_t max) {
  if (!json.is_number_integer()) return damaged_cursor();
  const auto number = json.get<std::int64_t>();
  if (number < min || number > max) return damaged_cursor();
  return number;
}

Result<Hash> parse_cursor_hash(const nlohmann::json& json) {
  const auto hash = fixed_from_hex<32>(json.get<std::string>());
  if (!hash) return damaged_cursor();
  return *hash;
}

Result<BlockMark> parse_mark(const nlohmann::json& json) {
  BlockMark mark;
  mark.number = TRY(parse_bounded(json.at("number"), -1, kBlockNumberMax));
  mark.hash = TRY(parse_cursor_hash(json.at("hash")));
  mark.time_ms = TRY(parse_bounded(json.at("time_ms"), 0, kTimestampMsMax));
  return mark;
}

Result<Cursor> parse_cursor(const nlohmann::json& json) {
  if (TRY(parse_bounded(json.at("version"), 1, INT64_MAX)) > kCursorVersion)
    return fail(Code::newer_data, "a newer version of hanse wrote this export; upgrade hanse");
  Cursor cursor;
  LedgerInfo& ledger = cursor.ledger.emplace();
  ledger.kind = json.at("kind") == "channel" ? LedgerKind::channel : LedgerKind::group;
  ledger.suite = json.at("suite") == "sm" ? Suite::sm : Suite::standard;
  json.at("ledger").get_to(ledger.name);
  ledger.genesis = TRY(parse_cursor_hash(json.at("genesis")));
  cursor.from_block = TRY(parse_bounded(json.at("from_block"), 0, kBlockNumberMax));
  cursor.last = TRY(parse_mark(json.at("last")));
  cursor.highest = TRY(parse_mark(json.at("highest")));
  cursor.row_count = static_cast<std::uint64_t>(TRY(parse_bounded(json.at("rows"), 0, INT64_MAX)));
  json.at("writer").get_to(cursor.writer);
  return cursor;
}

}  // namespace

Result<void> Cursor::advance(const SourceBlock& block) {
  for (const BlockMark& known : {last, highest}) {
    if (known.exists() && block.number == known.number + 1) TRY(check_hash(known, block.parent_hash));
    if (block.number == known.number) TRY(check_hash(known, block.hash));
  }
  last = mark_of(block);
  if (last.number > highest.number) highest = last;
  return {};
}

Result<Cursor> read_cursor(const State& state, BlockNumber from_block) {
  if (state.empty()) return Cursor{.from_block = from_block};
  const auto found = state.find(kCursorKey);
  if (found == state.end()) return damaged_cursor();
  try {
    Cursor cursor = TRY(parse_cursor(nlohmann::json::parse(found->second)));
    if (cursor.from_block == from_block) return cursor;
    return fail(Code::bad_config,
                "[export] from_block is {}, but this export was created with {}; restore the value, or export to an "
                "empty destination",
                from_block, cursor.from_block);
  } catch (const nlohmann::json::exception&) {
    return damaged_cursor();
  }
}

void write_cursor(const Cursor& cursor, State& changes) {
  const LedgerInfo& ledger = *cursor.ledger;
  JsonWriter json;
  json.begin_object().key("version").number(kCursorVersion);
  json.key("kind").text(ledger.kind == LedgerKind::channel ? "channel" : "group");
  json.key("suite").text(ledger.suite == Suite::sm ? "sm" : "standard");
  json.key("ledger").text(ledger.name).key("genesis").hex(ledger.genesis);
  json.key("from_block").number(cursor.from_block);
  write_mark(json.key("last"), cursor.last);
  write_mark(json.key("highest"), cursor.highest);
  json.key("rows").number(cursor.row_count).key("writer").text(cursor.writer);
  changes[kCursorKey] = json.end_object().take();
  changes[kBlockKey] = std::to_string(cursor.last.number);
}

Result<void> check_same_chain(const Cursor& cursor, const LedgerInfo& ledger, Source& source) {
  if (cursor.ledger && cursor.ledger->genesis != ledger.genesis)
    return fail(Code::wrong_genesis,
                "the destination contains a different chain: {} with genesis {}, but the source has {} with genesis "
                "{}. Correct the source, or export to an empty destination",
                printable(cursor.ledger->name), to_hex0x(cursor.ledger->genesis), printable(ledger.name),
                to_hex0x(ledger.genesis));
  // If the block is pruned, Cursor::advance() still checks the parent hash of the next one.
  if (cursor.highest.number < ledger.oldest_block || cursor.highest.number > ledger.head) return {};
  return check_hash(cursor.highest, TRY(read_mark(source, cursor.highest.number)).hash);
}

Result<void> check_node_is_current(const Cursor& cursor, BlockNumber head) {
  if (head >= cursor.highest.number) return {};
  return fail(Code::unreachable,
              "the node is at block {}, behind the export at block {}. Let the node catch up or, if the chain was "
              "reverted or restored, export to an empty destination",
              head, cursor.highest.number);
}

Result<BlockMark> read_mark(Source& source, BlockNumber number) {
  BlockMark mark;
  TRY(for_each_block(source, number, number, [&](const SourceBlock& block) -> Result<void> {
    mark = mark_of(block);
    return {};
  }));
  return mark;
}

Result<void> for_each_block(Source& source, BlockNumber first, BlockNumber last,
                            const std::function<Result<void>(const SourceBlock&)>& visit, const ReadExtras& extras,
                            Mapper* mapper) {
  while (first <= last) {
    // An RPC service may pass this request to a node that is slightly behind.
    const BlockPage page = TRY(source.read({first, last, std::chrono::seconds(2), extras}));
    if (page.blocks.empty()) return fail(Code::timeout, "the source does not have block {} yet", first);
    for (std::span<const SourceBlock> rest = page.blocks; !rest.empty(); rest = rest.subspan(1)) {
      if (mapper != nullptr) TRY(mapper->prepare(rest));
      TRY(visit(rest.front()));
    }
    first += std::ssize(page.blocks);
  }
  return {};
}

}  // namespace hanse::exporter
