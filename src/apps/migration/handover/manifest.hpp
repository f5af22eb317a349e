// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The manifest: what the old validators agree on. Its text is a pure function of the old blocks and of the new group's
// genesis, so nobody has to trust a copy: every step that relies on a manifest computes it again.
#pragma once

#include "apps/migration/replay/migration.hpp"
#include "protocol/genesis.hpp"

namespace hanse::handover {

struct Manifest {
  std::string text;  // JSON.
  Genesis genesis;   // Of the new group, with [import].
  Hash hash() const { return keccak256(as_bytes(text)); }
};

// Whether the new group takes the old chain's code size limit and its unbounded gas limit (protocol/limits.hpp).
// Manifests of release 0.3.0 take neither.
enum class OldLimits : std::uint8_t { inherited, dropped };

// Returns the new group's configuration with the old chain's ID, and with limits that admit its transactions. A code
// size limit or a declared gas limit that `config` sets stays.
GroupConfig continued_config(GroupConfig config, std::uint64_t chain_id, const replay::MigrationStatus& status,
                             OldLimits limits = OldLimits::inherited);

// Returns the manifest with which the group of `planned` continues after the last imported block. `planned` may be the
// genesis of an earlier result, which then gives the same manifest. Errors: bad_config, with the fix.
Result<Manifest> make_manifest(const replay::Migration& migration, Genesis planned,
                               OldLimits limits = OldLimits::inherited);

// Decodes a manifest as a user saved it. Nothing in it is verified. Errors: bad_encoding, bad_config.
Result<Manifest> parse_manifest(std::string_view saved, const std::string& name);
Result<Manifest> load_manifest(const std::string& path);

// Fails with wrong_genesis, and names the first difference, unless the two are equal.
Result<void> check_same_manifest(const Manifest& saved, const Manifest& computed);
// Fails in the same way unless `saved` is what this import gives for its genesis.
Result<void> check_manifest(const replay::Migration& migration, const Manifest& saved);

}  // namespace hanse::handover
