// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes what a stored transaction asked for, read and wrote, for display. Blocks also contain invalid transactions,
// so any bytes are accepted, and a malformed part is left out. Nothing here reads private data.
#pragma once
#include "fabric/ledger/rows.hpp"

namespace hanse::fabric {

enum class AccessKind : std::uint8_t { read, range, range_read, write, remove, purge, metadata };

// One entry of a read and write set. In a collection, the key and the value of a write are SHA-256 hashes.
struct KeyAccess {
  AccessKind kind{};
  std::string key;                           // For a range, its first key.
  std::string value = {};                    // For a range, its last key.
  std::optional<Version> version = {};       // Not set if the key that was read did not exist.
  std::vector<MetadataEntry> metadata = {};  // Empty if the key's metadata was removed.
  bool is_exhausted = false;                 // True if a range was read to its end. Its last key is then exclusive.
  bool is_summarised = false;                // True if a range has a Merkle summary instead of range_read entries.
};

struct ScopeAccesses {
  Scope scope;
  std::vector<KeyAccess> entries;
};

struct AccessPage {
  std::size_t total = 0;  // The number of entries on all pages.
  std::vector<ScopeAccesses> scopes;
};

struct TransactionContents {
  std::vector<std::string> arguments;
  ChaincodeAction action;
};

// Returns empty contents unless the envelope is an endorser transaction.
TransactionContents read_contents(std::string_view envelope);

// Returns up to `count` entries of an encoded ReadWriteSet, starting with the entry `first`. Truncates the names of
// scopes to 1,000 bytes.
AccessPage read_accesses(std::string_view results, std::size_t first, std::size_t count);

}  // namespace hanse::fabric
