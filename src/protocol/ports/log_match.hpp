// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which logs a client asked for: the same answer for a query over blocks and for one who is told of new ones.
#pragma once

#include "protocol/ports/block_requests.hpp"

namespace hanse::port {

bool matches(const LogEntry& log, const GetLogs& query);  // by address and topics

}  // namespace hanse::port
