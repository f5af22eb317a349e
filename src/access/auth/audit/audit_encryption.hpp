// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypts the audit records of an encrypted node. A record's time, kind, source, action, outcome and count stay
// readable, and its other fields move into the field `encrypted`. The hash covers the stored line, so verifying and
// repairing a log need no key. Records about the log itself contain no client's data and are not encrypted.
#pragma once

#include "access/auth/audit/audit_record.hpp"
#include "keys/encryption/key_ring.hpp"

namespace hanse::auth {

// Takes an entry from append_audit_entry() without its line feed, and returns its encrypted form.
std::string encrypt_audit_entry(const encryption::Key& key, std::string_view entry);

// Restores the fields of a record that has the field `encrypted`. Errors: corrupt, newer_data, bad_key.
Result<void> decrypt_audit_record(const encryption::KeyRing& ring, AuditRecord& record);

}  // namespace hanse::auth
