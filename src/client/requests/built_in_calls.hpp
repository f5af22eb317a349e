// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls to built-in contracts.
#pragma once

#include "client/requests/group_client.hpp"
#include "codec/abi.hpp"

namespace hanse::client {

// Returns the call data for a function of a built-in contract.
Bytes encode_call(Suite suite, std::string_view signature, std::initializer_list<abi::Value> arguments);

// Returns a value of the group's system configuration, or an empty string if it is not set.
Result<std::string> ask_setting(GroupClient& group, std::string_view key);

}  // namespace hanse::client
