// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Payment IDs (docs/reference/payment-ids.md). A transaction can carry the hash of an ID and a deadline under its
// signature. The state records the first transaction for each sender and ID, and later ones run nothing.
#pragma once

#include "protocol/system_contracts.hpp"
#include "protocol/transaction.hpp"

namespace hanse {

inline constexpr std::string_view kPaymentIdsKey = "feature_payment_ids";
inline constexpr std::string_view kPaymentTable = "payments";
// In an access list, each has one storage key. No contract is at either address.
inline constexpr Address kPaymentIdAddress = built_in(0x1100), kPaymentDeadlineAddress = built_in(0x1101);

// Under the first execution rules, a transaction can be in a block without having started.
constexpr bool has_payment_ids(Features features) {
  return features.has(Feature::payment_ids) && features.has(Feature::execution_v2);
}

// Returns the one spelling of an ID: without surrounding spaces, and decoded if it is a quoted string (RFC 8941).
// Errors: bad_request, unless that leaves 1 to 128 printable ASCII characters.
Result<std::string> parse_payment_id(std::string_view text);
inline Hash payment_key(Suite suite, std::string_view id) { return hash_of(suite, as_bytes(id)); }

struct PaymentTag {
  Hash key;
  std::uint64_t deadline_s = 0;  // The last block time at which the transaction runs. 0 means no deadline.
  bool operator==(const PaymentTag&) const = default;
};

// These return nothing if there is no tag. Errors: malformed.
Result<std::optional<PaymentTag>> payment_tag_of(std::span<const AccessListEntry> access_list);
Result<std::optional<PaymentTag>> payment_tag_of(const Transaction& tx);
// Returns the tag that execution applies. A malformed one counts as none.
std::optional<PaymentTag> effective_payment_tag(Features features, const Transaction& tx);
// Adds a tag to an unsigned transaction: to its access list, or in front of its FISCO BCOS nonce.
void add_payment_tag(const PaymentTag& tag, Transaction& tx);

// Returns true if the transaction sends nothing, to its own sender.
bool is_cancellation(const Transaction& tx);
// Hashes the recipient, value and input.
Hash payment_digest(Suite suite, const Transaction& tx);

enum class PaymentOutcome : std::uint8_t { succeeded = 0, reverted = 1, cancelled = 2, expired = 3 };
std::string_view name_of(PaymentOutcome outcome);

// The value of a row of kPaymentTable, Tars-encoded.
struct PaymentRecord {
  Hash transaction, digest;
  BlockNumber block_number = 0;
  PaymentOutcome outcome = PaymentOutcome::succeeded;
  std::optional<Address> contract;  // that the transaction created

  static void fields(auto& self, auto&& field) {
    field(1, self.transaction), field(2, self.digest), field(3, self.block_number), field(4, self.outcome);
    field(5, self.contract);
  }
};

Bytes payment_row(const Address& sender, const Hash& key);
// Returns nothing for a missing row. Errors: corrupt.
Result<std::optional<PaymentRecord>> decode_payment_record(std::optional<BytesView> row);

}  // namespace hanse
