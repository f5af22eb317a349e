// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the jobs compute. An executor runs these functions, and so does the node where executors fail or disagree.
#pragma once

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

// An estimate whose call fails is a result. Errors: those of reading, of the overrides and of a trace's budget;
// bad_request for a query that lacks its call or has a script.
Result<QueryResult> run_query(const executor::BlockContext& context, const Query& query,
                              const state::StateReader& state);

Bytes recover_signers(RecoverSigners request);

}  // namespace hanse::node::executors
