// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reaches a node's native port by another route than HTTP, such as a deployment's ssh connection.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "client/requests/group_client.hpp"

namespace hanse::client {

struct RpcTransport {
  std::string name;  // appears in error messages
  // Takes the parameters and returns the result, both as JSON text.
  std::function<Result<std::string>(std::string_view method, const std::string& params)> call;
};

Result<std::unique_ptr<GroupClient>> connect_native_over(RpcTransport transport, const std::string& group,
                                                         IfStale if_stale = IfStale::fail);

}  // namespace hanse::client
