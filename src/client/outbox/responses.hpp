// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the results of both client APIs, which name and encode the same facts differently.
#pragma once

#include "client/outbox/node.hpp"

namespace hanse::outbox {

// Returns the names of a JSON object's members, each with whether its value is null.
std::vector<std::pair<std::string, bool>> members_of(const std::string& object);

// The readers fail with bad_encoding, or with not_found if the result is null.

// Reads a JSON number, or a string with a decimal or 0x number. `path` is a JSON pointer to it.
Result<U256> read_amount(const Result<std::string>& json, std::string_view path = "");
Result<std::uint64_t> read_number(const Result<std::string>& json, std::string_view path = "");
Result<std::string> read_text(const Result<std::string>& json, std::string_view path);
Result<Receipt> read_receipt(TransactionKind kind, const Result<std::string>& json);
// Reads the result of hanse_getPayment. Errors: also those of Node::look_up().
Lookup read_payment(const std::string& id, const Result<std::string>& json);
// Fails unless the result is the block with this number.
Result<std::vector<Hash>> read_block_transactions(const Result<std::string>& json, BlockNumber number);

// Says what an error in response to a transaction proves. An error that it does not know proves nothing.
Delivery classify_send_error(TransactionKind kind, const Response& response);

}  // namespace hanse::outbox
