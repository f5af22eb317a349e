// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes values from a ledger into rows, in the forms that the column types require and within the size limit.
#pragma once

#include "apps/export/model/batch.hpp"
#include "codec/abi_view.hpp"
#include "protocol/block.hpp"

namespace hanse::exporter::mapping {

// The limit for all bytes, text and JSON in a row. It leaves room for the other columns within 12 MiB.
constexpr std::size_t kRowContentSizeMax = (12U << 20) - (16U << 10);

// Up to 32 bytes in hex with 0x, without allocation.
class HexText {
 public:
  explicit HexText(BytesView bytes);
  std::string_view view() const { return {text_.data(), size_}; }

 private:
  std::array<char, 66> text_{'0', 'x'};
  std::size_t size_;
};

// A transaction, with the values that many rows repeat.
struct TransactionContext {
  BlockNumber block_number;
  TimeMs block_time;
  std::int64_t index;
  const Transaction& transaction;
  const Receipt& receipt;
  HexText hash{transaction.hash};
  HexText sender{transaction.sender};
};

struct LogContext {
  const TransactionContext& tx;
  std::int64_t index;  // within the block
  const LogEntry& entry;
  HexText address{entry.address};
};

// Writes one row. No other table may be added to the batch until the row ends.
class RowWriter {
 public:
  // These write block_number, and then transaction_index or log_index.
  RowWriter(Rows& rows, BlockNumber block) : rows_(rows) { integer(block); }
  RowWriter(Rows& rows, const TransactionContext& tx) : RowWriter(rows, tx.block_number) { integer(tx.index); }
  RowWriter(Rows& rows, const LogContext& log) : RowWriter(rows, log.tx.block_number) { integer(log.index); }

  // These write block_time, a log's transaction_index, transaction_hash and a log's address.
  RowWriter& context(const TransactionContext& tx);
  RowWriter& context(const LogContext& log);

  RowWriter& null();
  RowWriter& integer(std::int64_t value);
  RowWriter& boolean(bool value) { return integer(value ? 1 : 0); }
  // Writes a short text that already has the form of its column.
  RowWriter& literal(std::string_view text);
  RowWriter& hex(BytesView bytes) { return literal(HexText(bytes).view()); }
  RowWriter& address_or_null(const std::optional<Address>& address) { return address ? hex(*address) : null(); }
  RowWriter& decimal(BytesView word, bool is_signed = false);
  RowWriter& decimal(const U256& number) { return number.is_zero() ? literal("0") : decimal(number.to_be()); }

  // These write null if the value does not fit, and replace invalid characters. Both make the row lossy.
  RowWriter& bytes(BytesView bytes);
  RowWriter& text(std::string_view text);
  RowWriter& text_or_null(std::string_view value) { return value.empty() ? null() : text(value); }
  // Writes the value in the form of column_type_of().
  RowWriter& value(const abi::View& value);
  // Writes a JSON object. Keys beyond the last value are null.
  RowWriter& object(std::span<const std::string> keys, std::span<const abi::View> values);

  void mark_lossy() { is_lossy_ = true; }
  void end() { rows_.end_row(); }
  void end_with_lossy_flag() { boolean(is_lossy_).end(); }

 private:
  Rows& rows_;
  std::size_t size_left_ = kRowContentSizeMax;
  bool is_lossy_ = false;
};

ColumnType column_type_of(const abi::Type& type);

// These return the columns that RowWriter's constructor and context() write, with more of the key between them.
std::vector<Column> transaction_columns(const std::vector<Column>& more_key = {});
std::vector<Column> log_columns(const std::string& address_name, const std::vector<Column>& more_key = {});

}  // namespace hanse::exporter::mapping
