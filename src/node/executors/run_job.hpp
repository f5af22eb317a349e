// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The computations behind jobs. Executors run these functions, and so does the node if executors fail or disagree.
#pragma once

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

// Runs the query. An estimate whose call fails is a result, not an error. Fails on read errors, invalid overrides or an
// exhausted trace budget, and with bad_request if the query lacks its call or has a script.
Result<QueryResult> run_query(const executor::BlockContext& context, const Query& query,
                              const state::StateReader& state);

Bytes recover_signers(RecoverSigners request);

}  // namespace hanse::node::executors
