// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/built_in_calls.hpp"

#include "computing/precompiled/contract.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::client {

Bytes encode_call(Suite suite, std::string_view signature, std::initializer_list<abi::Value> arguments) {
  Bytes input = precompiled::selector(suite, signature);
  append(input, abi::encode(arguments));
  return input;
}

Result<std::string> ask_setting(GroupClient& group, std::string_view key) {
  const Bytes input = encode_call(group.suite(), "getValueByKey(string)", {key});
  const Bytes answer = TRY(group.call({.to = built_in(0x1000), .input = input}));
  return std::string(abi::Reader(answer).text().value_or(""));
}

}  // namespace hanse::client
