// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// From a request below /api/v1/ to its answer: who asks, whether the role suffices, the arguments, the handler, the
// audit trail. An error is {"error": {"code", "text"}}, as the commands write it.
#pragma once

#include "management/console/methods.hpp"

namespace hanse::console {

inline constexpr std::string_view kApiPath = "/api/v1/";

// `owner_token` makes an administrator; empty: none does.
net::HttpResponse answer_api(const Services& services, const std::string& owner_token, const net::HttpRequest& request);

}  // namespace hanse::console
