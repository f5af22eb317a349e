// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tables of [token.NAME]: a token's payments with their references, as any member sees them and as the auditor
// does. The auditor's table has one row for each change of ownership. It omits the Transfer events to and from the
// token's own address, which only move an owner's coins between the public and the encrypted balance, or repeat a
// seizure. An account's own table has those of these rows in which it is a party. The columns and these rules must
// never change.
//
// Decryption is slow and can fail, so prepare() does it for many blocks together, before add_block() writes any row.
#pragma once

#include <map>

#include "apps/export/mapping/fixed_tables.hpp"

namespace hanse::exporter::mapping {

struct PaymentTable {
  std::string name;
  TokenOptions options;
  Address token;
  bool is_audited = false;
};

class PaymentTables {
 public:
  // Returns true if the table with this index needs the token's rows of the block.
  using Filter = std::function<bool(std::size_t table, const Address& token, BlockNumber block)>;

  PaymentTables(std::vector<PaymentTable> entries, Suite suite);

  const std::vector<TablePtr>& tables() const { return tables_; }

  // Implements Mapper::prepare().
  Result<void> prepare(std::span<const SourceBlock> blocks, const Filter& is_wanted);
  // Requires that prepare() succeeded for the block, if there are any tables.
  void add_block(const SourceBlock& block, Batch& batch);
  void discard_prepared_blocks() { prepared_.clear(); }

 private:
  struct Payment {
    std::size_t table = 0;
    std::size_t transaction = 0;
    std::size_t position = 0;  // of the log within its receipt
    std::int64_t log_index = 0;
    std::string_view kind;
    Address from;
    Address to;
    std::optional<U256> amount;  // not set while it is encrypted
    std::string reference;
    std::int64_t epoch = 0;
    Bytes ciphertext;
  };
  using BlockPayments = Result<std::vector<Payment>>;

  BlockPayments find_payments(const SourceBlock& block, const Filter& is_wanted);
  // Returns nothing if the first log is no payment of the table. The other logs are those that follow it.
  Result<std::optional<Payment>> decode_payment(const PaymentTable& table, std::span<const LogEntry> logs);
  Result<void> decrypt_payments(std::size_t table);

  std::vector<PaymentTable> entries_;
  std::vector<TablePtr> tables_;  // one per entry
  Decoder transfer_;
  Decoder reference_;
  Decoder forced_transfer_;
  Decoder confidential_transfer_;
  Decoder seizure_;
  std::map<BlockNumber, BlockPayments> prepared_;
};

}  // namespace hanse::exporter::mapping
