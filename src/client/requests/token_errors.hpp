// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "client/outbox/payment.hpp"

namespace hanse::client {

// Names a token's custom error in the reason of a payment that reverted.
outbox::Payment with_token_error_name(outbox::Payment payment);

}  // namespace hanse::client
