// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state as a call wants to find it: some accounts and slots are what the client says (geth's "state override set").
#pragma once

#include <map>
#include <set>

#include "protocol/ports/state_requests.hpp"
#include "storage/state/state.hpp"

namespace hanse::executor {

class OverriddenState final : public state::StateReader {
 public:
  // `below` outlives it. Errors: those of reading it; bad_request when an account is named twice.
  static Result<OverriddenState> over(const state::StateReader& below, Suite suite,
                                      std::span<const port::AccountOverride> overrides);

  Result<std::optional<Bytes>> get(BytesView key) const override;

 private:
  explicit OverriddenState(const state::StateReader& below) : below_(below) {}

  const state::StateReader& below_;
  std::map<Bytes, std::optional<Bytes>> rows_;
  std::set<Address> without_storage_;  // but for the slots in rows_
};

}  // namespace hanse::executor
