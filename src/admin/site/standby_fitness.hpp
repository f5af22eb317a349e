// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Asks a primary whether its standby has the files that a takeover needs. It also knows a standby on another machine.
#pragma once

#include "admin/layout/site_folder.hpp"

namespace hanse::admin {

// Accepts any process that is not the primary of a pair. Errors: refused, with the cause and the fix.
Result<void> check_standby_is_fit(const LocalProcess& process);

}  // namespace hanse::admin
