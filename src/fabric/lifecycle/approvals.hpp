// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The channel functions of `_lifecycle`. Each organisation approves a definition, which can be committed once enough
// have approved. Errors use Fabric's messages, and not_found corresponds to status 404.
#pragma once
#include "fabric/lifecycle/definitions.hpp"

namespace hanse::fabric {

struct LifecycleCall {
  const ChannelState& channel;
  LifecycleRecords& records;
  const std::string& own_msp_id;
  std::string_view argument;
};

// Fills in the plugins, the policy and the collections where a client has omitted them.
DefinitionArgs with_defaults(DefinitionArgs definition);

using LifecycleFunction = Result<std::string>(const LifecycleCall& call);

LifecycleFunction approve_definition, check_readiness, commit_definition;
LifecycleFunction query_approved, query_all_approved, query_committed, query_all_committed;

}  // namespace hanse::fabric
