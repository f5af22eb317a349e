// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the records of payment IDs, which computing/executor/payment_check.hpp writes.
#pragma once

#include "protocol/payment_id.hpp"
#include "storage/state/state.hpp"

namespace hanse::state {

// Returns nothing if the sender has not used the key.
Result<std::optional<PaymentRecord>> find_payment(const StateReader& state, const Address& sender, const Hash& key);

// Tells a client at once that its tag would not work. `own` is the hash of its transaction, if that is signed.
// Errors: malformed, also if the group lacks payment IDs; duplicate_payment; and those of the state.
Result<void> check_payment_tag(const StateReader& state, Features features, const Address& sender,
                               const Result<std::optional<PaymentTag>>& tag, const Hash& own = {});

}  // namespace hanse::state
