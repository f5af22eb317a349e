// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Precompiled for the modules that depend on protocol.
#pragma once

#include "base/hex.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "base/result.hpp"
#include "cmake/headers/host.hpp"
#include "codec/tars.hpp"
#include "protocol/block.hpp"
#include "protocol/genesis.hpp"
#include "protocol/scheduling.hpp"

// Never called; see instantiate_containers().
inline hanse::Result<void> instantiate_results(const hanse::Result<std::string>& text,
                                               const hanse::Result<hanse::Bytes>& bytes) {
  const std::string copy = TRY(text);
  if (TRY(bytes).empty()) return hanse::fail(hanse::Code::io, "{}", copy);
  if (copy.empty()) return hanse::fail(hanse::Code::io, "{}{}", copy, copy);
  return hanse::fail(hanse::Code::io, "");
}
