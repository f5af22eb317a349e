// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/channel_mapper.hpp"

#include <limits>

#include "apps/export/channel/channel_tables.hpp"
#include "crypto/x509/x509_text.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::exporter {
namespace {

constexpr std::size_t kCachedNamesMax = 4096;

struct TableCursor {
  ChannelTable definition;
  BlockNumber first = 0;
  BlockNumber next = 0;

  std::string state_key() const { return "channel/next/" + definition.table->name; }
};

// The source has checked that every block except block 0 has all its codes.
fabric::ValidationCode validation_code(const fabric::Block& block, std::size_t index) {
  const auto& slots = block.metadata.slots;
  if (slots.size() > fabric::kFilterSlot && index < slots[fabric::kFilterSlot].size())
    return static_cast<fabric::ValidationCode>(slots[fabric::kFilterSlot][index]);
  return block.header.number == 0 ? fabric::ValidationCode::valid : fabric::ValidationCode::invalid_other_reason;
}

class ChannelMapper final : public Mapper {
 public:
  explicit ChannelMapper(std::vector<TableCursor> cursors) : cursors_(std::move(cursors)) {}

  std::vector<TablePtr> tables() const override {
    std::vector<TablePtr> tables;
    tables.reserve(cursors_.size());
    for (const TableCursor& cursor : cursors_) tables.push_back(cursor.definition.table);
    return tables;
  }

  BlockNumber next_block() const override { return std::ranges::min_element(cursors_, {}, &TableCursor::next)->next; }

  void add_block(const SourceBlock& block, Batch& batch) override {
    const auto& content = std::get<ChannelBlock>(block.content);
    const auto decoded = decode_or_empty<fabric::Block>(as_text(content.encoded));
    auto private_data = decode_or_empty<fabric::BlockAndPrivateData>(as_text(content.private_data)).private_data;
    for (std::size_t i = 0; decoded.data && i < decoded.data->envelopes.size(); ++i) {
      CommittedTransaction committed{.block_number = block.number,
                                     .index = static_cast<std::int64_t>(i),
                                     .code = validation_code(decoded, i),
                                     .tx = read_channel_transaction(decoded.data->envelopes[i]),
                                     .private_data = std::move(private_data[i])};
      committed.creator_name = common_name(committed.tx.creator.certificate);
      add_transaction(committed, batch);
    }
    for (TableCursor& cursor : cursors_) {
      if (cursor.next != block.number) continue;
      if (!cursor.definition.add_rows) add_channel_block_row(block, decoded, batch.rows_of(cursor.definition.table));
      ++cursor.next;
    }
  }

  void finish_batch(Batch& batch) override {
    std::erase_if(batch.tables, [](const Rows& rows) { return rows.size() == 0; });
    for (const TableCursor& cursor : cursors_) batch.state_changes[cursor.state_key()] = std::to_string(cursor.next);
  }

  void replay_from(BlockNumber block) override {
    for (TableCursor& cursor : cursors_) cursor.next = std::max(cursor.first, block);
  }

 private:
  void add_transaction(const CommittedTransaction& committed, Batch& batch) const {
    for (const auto& [definition, first, next] : cursors_) {
      if (next != committed.block_number || !definition.add_rows) continue;
      if (definition.includes_invalid || committed.code == fabric::ValidationCode::valid)
        definition.add_rows(committed, batch.rows_of(definition.table));
    }
  }

  // Names are cached, because OpenSSL is slow to parse a certificate.
  const std::string& common_name(const std::string& certificate) {
    if (names_.size() >= kCachedNamesMax) names_.clear();
    const auto [entry, is_new] = names_.try_emplace(fabric::digest_of(certificate));
    if (!is_new) return entry->second;
    if (const auto parsed = x509::read_certificates(certificate))
      entry->second = x509::common_name(X509_get_subject_name(parsed->front().get()));
    return entry->second;
  }

  std::vector<TableCursor> cursors_;
  std::map<std::string, std::string> names_;
};

}  // namespace

Result<ChannelMapperOptions> read_channel_mapper_options(ConfigFile& file) {
  ChannelMapperOptions options;
  for (const ChannelTable& definition : channel_tables()) {
    const bool is_enabled = TRY(file.flag_or("tables", definition.table->name, definition.is_default));
    if (is_enabled) options.tables.insert(definition.table->name);
  }
  if (options.tables.empty()) return std::unexpected(file.error_at("tables", "blocks", "enable at least one table"));
  return options;
}

Result<std::unique_ptr<Mapper>> make_channel_mapper(const ChannelMapperOptions& options, BlockNumber from_block,
                                                    const State& state) {
  std::vector<TableCursor> cursors;
  for (const ChannelTable& definition : channel_tables()) {
    if (!options.tables.contains(definition.table->name)) continue;
    const BlockNumber first = definition.table->kind == TableKind::mirror ? 0 : from_block;
    TableCursor cursor{definition, first, first};
    if (const auto stored = state.find(cursor.state_key()); stored != state.end()) {
      const auto next = number_in(stored->second, 0, std::numeric_limits<BlockNumber>::max());
      if (!next) return fail(Code::corrupt, "the export's state is damaged: {} is not a block number", stored->first);
      cursor.next = static_cast<BlockNumber>(*next);
    }
    cursors.push_back(std::move(cursor));
  }
  return std::make_unique<ChannelMapper>(std::move(cursors));
}

}  // namespace hanse::exporter
