// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse ca` does with an existing CA's directory. All but run_authority() also work while the CA runs.
#pragma once

#include <functional>

#include "base/notify.hpp"
#include "base/result.hpp"

namespace hanse::fabric::ca {

// Serves until a stop signal arrives, and logs to standard error. The calling process must have no other thread.
Result<void> run_authority(const std::string& folder,
                           const std::function<void(const std::string& name, const std::string& url)>& on_ready,
                           const Notify& notify);

// Replaces an identity's password, which also unlocks the identity.
Result<void> reset_password(const std::string& folder, const std::string& id, const std::string& password);

}  // namespace hanse::fabric::ca
