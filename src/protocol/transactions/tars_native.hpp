// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS values as their clients encode them: tars structs, tags as in their definitions
// (docs/internals/wire/transactions.md §2.2). Transactions borrow from the bytes that they were decoded from: a node
// decodes each once, and copies once.
#pragma once

#include <string_view>

#include "codec/tars.hpp"

namespace hanse::native {

struct TransactionData {
  std::int32_t version = 0;
  std::string_view chain_id, group_id;
  std::int64_t block_limit = 0;
  std::string_view nonce, to;
  BytesView input;
  std::string_view abi, value, gas_price;
  std::int64_t gas_limit = 0;
  std::string_view max_fee, max_priority_fee;
  BytesView extension;
  static void fields(auto& self, auto&& field) {
    field(1, tars::required(self.version)), field(2, self.chain_id), field(3, self.group_id);
    field(4, self.block_limit), field(5, self.nonce), field(6, self.to), field(7, self.input), field(8, self.abi);
    field(9, self.value), field(10, self.gas_price), field(11, self.gas_limit), field(12, self.max_fee);
    field(13, self.max_priority_fee), field(14, self.extension);
  }
};

struct Transaction {
  TransactionData data;
  BytesView data_hash, signature;
  std::int64_t import_time = 0;
  std::int32_t attribute = 0;
  BytesView sender;
  std::string_view extra_data;
  std::uint8_t type = 0;
  BytesView extra_bytes, extra_hash;
  static void fields(auto& self, auto&& field) {
    field(1, self.data), field(2, self.data_hash), field(3, self.signature), field(4, self.import_time);
    field(5, self.attribute), field(7, self.sender), field(8, self.extra_data), field(9, self.type);
    field(10, self.extra_bytes), field(11, self.extra_hash);
  }
};

}  // namespace hanse::native
