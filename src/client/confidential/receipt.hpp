// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A receipt discloses the amount of one payment to a third party. It combines a proof that the payment's event is in a
// certified block with the payer's proof of what the event's ciphertext contains.
#pragma once

#include "client/confidential/token.hpp"
#include "client/prover/secret_key.hpp"
#include "client/requests/proof_client.hpp"

namespace hanse::wallet {

// The members of the file. Nothing in it is trustworthy until verify_receipt() has accepted it.
struct PaymentReceipt {
  Hash domain, transaction;
  Address token, from, to;
  std::uint32_t log_index = 0;  // The event's position within its transaction.
  std::uint64_t amount = 0;
  confidential::Point key;
  Bytes proof;
  std::string inclusion;  // JSON, as in a proof file.
};

std::string format_receipt(const PaymentReceipt& receipt);
// Parses a file as a user saved it. Unknown and duplicate members are rejected. Errors: bad_encoding.
Result<PaymentReceipt> parse_receipt(std::string_view saved);

struct ProvenPayment {
  PaymentReceipt receipt;
  std::string reference;
  client::VerifiedProof inclusion;
};

// Discloses the payment that `payer` made in a transaction. `log_index` is needed if it made several.
// Errors: not_found, bad_request, bad_key, and those of client::fetch_proof().
Result<ProvenPayment> make_receipt(Token& token, const Address& payer, const confidential::SecretKey& key,
                                   const std::string& transaction, std::optional<std::uint32_t> log_index);

// Verifies a receipt offline, against the genesis file or fingerprint in `trust`. `token` is required because any
// contract can emit the same event. Errors: refused, and those of client::check_proof_text().
Result<ProvenPayment> verify_receipt(const PaymentReceipt& receipt, const Address& token,
                                     const client::ProofRequest& trust);

}  // namespace hanse::wallet
