// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/ledger_source.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

Result<void> add_private_writes(const Version& version, const Scope& scope, std::string_view set,
                                Committer::PrivateWrites& out) {
  auto keys = TRY(unmarshal<KeySet>(set, "a private KVRWSet"));
  for (KeyWrite& write : keys.writes) {
    if (write.is_delete) write.value.clear();
    PrivateRef ref{"", version, scope, digest_of(write.key), write.value.empty() ? "" : digest_of(write.value)};
    out.emplace_back(std::move(ref), std::move(write));
  }
  return {};
}

}  // namespace hanse::fabric
