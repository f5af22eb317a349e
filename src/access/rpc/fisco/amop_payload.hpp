// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What AMOP's messages carry between a client and its node (docs/internals/wire/sdk.md).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "access/amop/message.hpp"
#include "base/result.hpp"

namespace hanse::rpc::fisco {

// Those that a client subscribes to. Of more than it may have some are left out. Errors: bad_request.
Result<std::vector<std::string>> parse_topics(std::string_view payload);

Result<amop::Message> decode_amop(std::string_view payload);  // a request or a broadcast; bad_frame
std::string encode_amop(const amop::Message& message);        // a topic of up to 65,535 bytes

}  // namespace hanse::rpc::fisco
