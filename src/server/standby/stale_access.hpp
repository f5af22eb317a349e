// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a standby from admitting, after a takeover, a client or peer that its primary had revoked.
//
// Each process of a pair sends the other a digest of every file that decides who may connect. A process that follows a
// primary records the digests that differ from its own in the file `stale-access`. If it leads while that record has
// entries, it refuses whomever those files govern. An entry is dropped when the process's file matches the recorded
// digest, when both processes have the same file again, or when the operator deletes the record.
//
// problem() and refusal() are thread-safe.
// Call the other functions on the main thread.
#pragma once

#include <atomic>
#include <map>
#include <mutex>

#include "base/log.hpp"
#include "node/failover/messages.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {

// Each value includes those before it.
enum class Refusal : std::uint8_t { nobody, console_users, clients, channels, peers };

struct AccessFile {
  static constexpr const char* kAnyDigest = "*";  // The file is not compared.

  std::string name;
  std::string digest;  // Empty if the file is missing or damaged. Such a file revokes nobody, so it is not sent.
  Refusal refusal = Refusal::peers;
  bool is_exchanged = false;  // This process passes its edits of the file on to the other (settings_sync.hpp).

  bool operator==(const AccessFile&) const = default;
};

std::string stale_access_file(const std::string& folder);
// Returns the names of the files in the directory's record, or an empty text if it has none.
std::string recorded_stale_access(const std::string& folder);
std::string stale_access_fix(const std::string& folder);  // Tells the operator what to do about a record.

class StaleAccess {
 public:
  StaleAccess(std::string folder, Log log);  // Reads the record. If it is damaged, every file counts as stale.

  void receive(const failover::SettingsOffer& offer);
  // Compares the files with the last offer, and saves the record. A failed write is repeated at the next call.
  void update(std::vector<AccessFile> own, bool is_leading, bool is_linked);
  // Appends entries whose names FileComparison does not use, so that it ignores them in every release.
  void add_digests(failover::Fingerprints& all) const;
  bool is_confirmed() const { return is_confirmed_; }  // The other process is linked, and has the same files.
  Refusal refusal() const { return refusal_; }         // Applies once this process leads.
  std::optional<port::Problem> problem() const;

 private:
  using Digests = std::map<std::string, std::string>;  // By AccessFile::name.

  void compare(const AccessFile& file, bool follows);
  void save();
  void report(bool is_linked);

  const std::string folder_;
  const Log log_;
  std::vector<AccessFile> own_;
  Digests other_;
  Digests agreed_;         // The last version of each file that both processes had.
  Digests stale_, saved_;  // The primary's digests: as they are known, and as they are on disk.
  bool is_leading_ = false, is_confirmed_ = false, has_save_failed_ = false;
  bool other_leads_ = false, other_exchanges_ = false, has_new_offer_ = false;
  std::atomic<Refusal> refusal_ = Refusal::nobody;
  mutable std::mutex mutex_;  // Guards the next member.
  std::optional<port::Problem> problem_;
};

}  // namespace hanse::node
