// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/payment_tables.hpp"

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::exporter::mapping {
namespace {

TablePtr define_payment_table(const std::string& name) {
  using enum ColumnType;
  std::vector<Column> columns = log_columns("token_address");
  // clang-format off
  columns.insert(columns.end(), {{"kind", text}, {"from_address", hex}, {"to_address", hex}, {"amount", big_integer},
                                 {"reference", text}, {"lossy", boolean}});
  // clang-format on
  for (Column& column : columns) column.is_indexed = column.type == hex && column.name != "token_address";
  return std::make_shared<const Table>(Table{.name = name, .columns = std::move(columns), .key_size = 2});
}

// Returns false for another event. Skipping a malformed one could lose a payment, so that is an error.
Result<bool> decode_token_event(Decoder& decoder, const LogEntry& log) {
  const Outcome outcome = decoder.decode_log(log);
  if (outcome == Outcome::decoded || outcome == Outcome::unrelated) return outcome == Outcome::decoded;
  return fail(Code::bad_config, "its event {} cannot be decoded ({})", decoder.declaration().name, name_of(outcome));
}

bool is_party(const PaymentTable& table, const Address& from, const Address& to) {
  const std::optional<Address>& account = table.options.account;
  return !table.is_audited || !account || from == account || to == account;
}

}  // namespace

PaymentTables::PaymentTables(std::vector<PaymentTable> entries, Suite suite)
    : entries_(std::move(entries)),
      transfer_(standard_event("Transfer(address indexed,address indexed,uint256)", suite)),
      reference_(standard_event("PaymentReference(string)", suite)),
      forced_transfer_(standard_event("ForcedTransfer(address indexed,address indexed,uint256,string)", suite)),
      confidential_transfer_(
          standard_event("ConfidentialTransfer(address indexed,address indexed,uint32,bytes,string)", suite)),
      seizure_(standard_event("Seized(address indexed,address indexed,uint64,string)", suite)) {
  for (const PaymentTable& entry : entries_) tables_.push_back(define_payment_table(entry.name));
}

Result<std::optional<PaymentTables::Payment>> PaymentTables::decode_payment(const PaymentTable& table,
                                                                            std::span<const LogEntry> logs) {
  const auto start_payment = [](std::string_view kind, std::span<const abi::View> values) {
    return Payment{.kind = kind, .from = Address::of(values[0].bytes()), .to = Address::of(values[1].bytes())};
  };
  if (TRY(decode_token_event(transfer_, logs[0]))) {
    Payment payment = start_payment("public", transfer_.values());
    if (table.is_audited && (payment.from == table.token || payment.to == table.token)) return std::nullopt;
    payment.amount = U256::from_be(transfer_.values()[2].word());
    if (logs.size() == 1 || logs[1].address != table.token) return payment;
    if (reference_.decode_log(logs[1]) == Outcome::decoded) {
      payment.reference = as_text(reference_.values()[0].bytes());
    } else if (forced_transfer_.decode_log(logs[1]) == Outcome::decoded) {
      payment.kind = "forced";
      payment.reference = as_text(forced_transfer_.values()[3].bytes());
    }
    return payment;
  }
  if (!table.is_audited) return std::nullopt;
  if (TRY(decode_token_event(seizure_, logs[0]))) {
    Payment payment = start_payment("seizure", seizure_.values());
    payment.amount = U256::from_be(seizure_.values()[2].word());
    payment.reference = as_text(seizure_.values()[3].bytes());
    return payment;
  }
  if (!TRY(decode_token_event(confidential_transfer_, logs[0]))) return std::nullopt;
  const std::span<const abi::View> values = confidential_transfer_.values();
  Payment payment = start_payment("confidential", values);
  payment.epoch = values[2].int64();
  payment.ciphertext = to_bytes(values[3].bytes());
  payment.reference = as_text(values[4].bytes());
  return payment;
}

PaymentTables::BlockPayments PaymentTables::find_payments(const SourceBlock& block, const Filter& is_wanted) {
  const std::vector<Receipt>& receipts = std::get<GroupBlock>(block.content).receipts;
  std::vector<Payment> payments;
  for (std::size_t table = 0; table < entries_.size(); ++table) {
    const PaymentTable& entry = entries_[table];
    if (!is_wanted(table, entry.token, block.number)) continue;
    std::int64_t first_log = 0;
    for (std::size_t transaction = 0; transaction < receipts.size(); ++transaction) {
      const std::span<const LogEntry> logs = receipts[transaction].logs;
      for (std::size_t position = 0; position < logs.size(); ++position) {
        if (logs[position].address != entry.token) continue;
        auto decoded = decode_payment(entry, logs.subspan(position));
        if (!decoded)
          return fail(decoded.error(), "[token.{}] address does not name a supported ERC-20 token: in block {}, {}",
                      printable(entry.options.name), block.number, decoded.error().text);
        if (!decoded->has_value() || !is_party(entry, (*decoded)->from, (*decoded)->to)) continue;
        Payment& payment = payments.emplace_back(std::move(**decoded));
        payment.table = table;
        payment.transaction = transaction;
        payment.position = position;
        payment.log_index = first_log + static_cast<std::int64_t>(position);
      }
      first_log += std::ssize(logs);
    }
  }
  return payments;
}

Result<void> PaymentTables::decrypt_payments(std::size_t table) {
  std::vector<Payment*> encrypted;
  std::vector<BytesView> ciphertexts;
  for (auto& [block, payments] : prepared_) {
    if (!payments) break;
    for (Payment& payment : *payments) {
      if (payment.table != table || payment.amount) continue;
      encrypted.push_back(&payment);
      ciphertexts.emplace_back(payment.ciphertext);
    }
  }
  if (encrypted.empty()) return {};
  const DecryptedAmounts amounts = TRY(entries_[table].options.decrypt(ciphertexts));
  for (std::size_t i = 0; i < encrypted.size(); ++i)
    if (const auto& amount = amounts[i]) encrypted[i]->amount = U256(*amount);
  return {};
}

Result<void> PaymentTables::prepare(std::span<const SourceBlock> blocks, const Filter& is_wanted) {
  if (entries_.empty()) return {};
  const SourceBlock& next = blocks.front();
  if (!prepared_.contains(next.number)) {
    for (const SourceBlock& block : blocks) prepared_.emplace(block.number, find_payments(block, is_wanted));
    for (std::size_t table = 0; table < entries_.size(); ++table) TRY(decrypt_payments(table));
  }
  const BlockPayments& payments = prepared_.at(next.number);
  if (!payments) return pass(payments);
  for (const Payment& payment : *payments) {
    const TokenOptions& token = entries_[payment.table].options;
    if (payment.amount || token.lists_unreadable) continue;
    return fail(Code::bad_config,
                "[token.{}] {} lacks {}, so transaction {} in block {} cannot be decrypted; add that key file, and run "
                "the command again. If it is lost, set list_unreadable = yes to export such payments without an amount",
                printable(token.name), token.keys_option(),
                token.account ? "one of the account's keys" : fmt::format("the key of auditor epoch {}", payment.epoch),
                to_hex0x(std::get<GroupBlock>(next.content).transactions[payment.transaction].hash), next.number);
  }
  return {};
}

void PaymentTables::add_block(const SourceBlock& block, Batch& batch) {
  if (entries_.empty()) return;
  const auto prepared = prepared_.extract(block.number);
  CHECK(!prepared.empty() && prepared.mapped().has_value());
  const auto& content = std::get<GroupBlock>(block.content);
  for (const Payment& payment : *prepared.mapped()) {
    const TransactionContext tx{block.number, block_time_of(block), static_cast<std::int64_t>(payment.transaction),
                                content.transactions[payment.transaction], content.receipts[payment.transaction]};
    const LogContext log{tx, payment.log_index, tx.receipt.logs[payment.position]};
    RowWriter row(batch.rows_of(tables_[payment.table]), log);
    row.context(log).literal(payment.kind).hex(payment.from).hex(payment.to);
    if (payment.amount) row.decimal(*payment.amount);
    else row.null().mark_lossy();
    row.text_or_null(payment.reference).end_with_lossy_flag();
  }
}

}  // namespace hanse::exporter::mapping
