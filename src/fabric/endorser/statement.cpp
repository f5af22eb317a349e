// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/endorser/statement.hpp"

#include "base/hex.hpp"
#include "base/uint256.hpp"

namespace hanse::fabric {

std::string abi_encoded(const Statement& of) {
  constexpr std::size_t kWord = 32, kHeadBytes = 8 * kWord;
  const auto word = [](std::uint64_t number) { return std::string(as_text(U256(number).to_be())); };
  std::string head = of.genesis_hash, tail;
  head.append(as_text(from_hex(of.tx_id).value_or(Bytes(kWord)))).append(word(of.block_number)).append(of.commit_hash);
  for (const std::string* text : {&of.chaincode, &of.result, &of.event_name, &of.event_payload}) {
    head += word(kHeadBytes + tail.size());
    tail.append(word(text->size())).append(*text).resize((tail.size() + kWord - 1) / kWord * kWord);
  }
  return word(kWord) + head + tail;
}

}  // namespace hanse::fabric
