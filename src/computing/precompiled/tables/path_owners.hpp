// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may change a table or a link. With Feature::explicit_grants, the account or contract that creates one owns it,
// and can name other writers. What was created without the feature has no owner, and anyone may change it. All paths
// are canonical.
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {

// Makes the caller the owner of a path that it has just created.
Result<void> record_owner(Call& call, std::string_view path);

// Returns true if the path has an owner. Fails with refused if it has one and the caller may not change it.
Result<bool> check_writer(Call& call, std::string_view path);

// Grants or revokes the right to change a path. The zero address stands for everyone. Fails with refused unless the
// caller is the owner.
Result<void> set_writer(Call& call, std::string_view path, const Address& writer, bool is_allowed);

}  // namespace hanse::precompiled
