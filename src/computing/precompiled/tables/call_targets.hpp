// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a call to a BFS path reaches, with Feature::wasm. Anyone can replace the file of a link without an owner, so
// calls use separate rows that only the link's creator can change. All paths are canonical.
#pragma once

#include "computing/precompiled/tables/files.hpp"

namespace hanse::precompiled {

// Returns the contract at a path below /apps or /tables. The overload without gas reads one small row.
Result<std::optional<Address>> call_target(state::Journal& journal, std::string_view path);
Result<std::optional<Address>> call_target(Call& call, std::string_view path);
// Returns the ABI that the link's creator set, or an empty text.
Result<std::string> call_target_abi(Call& call, std::string_view path);

// Records a new contract or link, with the caller as its creator.
Result<void> add_call_target(Call& call, std::string_view path, const File& file);
// Does nothing unless the caller is the link's recorded creator, or `is_granted` by its owner.
Result<void> update_call_target(Call& call, std::string_view path, const File& file, bool is_granted);

// Liquid's clients name a contract by a path, which need not be canonical. Returns its address in hex, or else
// `target`.
Result<std::string> resolve_target(Call& call, std::string_view target);

}  // namespace hanse::precompiled
