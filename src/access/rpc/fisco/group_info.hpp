// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group as clients learn of it: by question, at the handshake, and when it has changed.
#pragma once

#include <string>

#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::fisco {

std::string group_json(const port::GetGroupInfo::Reply& info);
std::string without_nodes(std::string_view json);  // of group_json(): how clients learn that a group has gone

}  // namespace hanse::rpc::fisco
