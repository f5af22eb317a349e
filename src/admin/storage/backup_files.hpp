// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes and reads the parts of a backup that are not ledgers:
//
//   files/…        configuration, certificates and revocation lists, by their paths in the node's directory
//   keys/…         private keys and other secrets, by the same paths
//   keys.sealed    or those secrets, encrypted for the recovery key (sealed_keys.hpp)
//   sqlite/…       the databases of the console and the Fabric CA
//   policy/…, audit-logs/…
//   left-out.txt   a line `REASON TEXT` for each file that the backup lacks
//
// On an encrypted node, each file in those directories is encrypted with the node's key and has the extension .enc.
#pragma once

#include <functional>
#include <span>

#include "admin/storage/sealed_keys.hpp"
#include "keys/encryption/key_ring.hpp"
#include "node/config/node_config.hpp"

namespace hanse::admin {

inline constexpr const char* kBackupParts[] = {"files", "keys", "sqlite", "policy", "audit-logs"};

struct LeftOutFile {
  enum class Reason : std::uint8_t {
    secret,   // The node has no key to encrypt it for. `text` is the path in the node's directory.
    outside,  // It is not in the node's directory. `text` is its path.
    failed,   // It is lost, unreadable or invalid. `text` says so.
  };
  Reason reason = Reason::secret;
  std::string text;
};
using LeftOutFiles = std::vector<LeftOutFile>;

// It syncs nothing, because write_backup() syncs the whole backup. Errors: io, and those of the key service.
class BackupWriter {
 public:
  static Result<BackupWriter> open(const node::NodeConfig& config, const std::string& backup);

  bool is_encrypted() const { return key_.has_value(); }
  // `name` is a path within the backup.
  Result<void> write(const std::string& name, std::string_view bytes) const;
  Result<void> copy(const std::string& from, const std::string& name) const;
  // Encrypts the secrets and the node's password for the certificate in this file.
  Result<void> seal(Secrets secrets, const std::string& certificate_file) const;
  void leave_out(LeftOutFile::Reason reason, std::string text) { left_out_.push_back({reason, std::move(text)}); }
  const LeftOutFiles& left_out() const { return left_out_; }
  Result<void> finish() const;

 private:
  std::string backup_, keys_file_;
  std::optional<encryption::Key> key_;
  LeftOutFiles left_out_;
};

// Parses the content of left-out.txt. `path` is for the error. Errors: corrupt.
Result<LeftOutFiles> parse_left_out(std::string_view text, const std::string& path);
// Returns nothing for a backup that has only ledgers. Errors: io, corrupt.
Result<std::optional<LeftOutFiles>> read_left_out(const std::string& backup);

// Rejects a missing path, and the directory of a schedule. It verifies nothing. Errors: corrupt, bad_request.
Result<void> check_is_one_backup(const std::string& path);

// Returns the paths of all files below a directory, relative to it. A missing directory has none. Errors: io.
Result<std::vector<std::string>> list_files_below(const std::string& directory);

// Copies these directories of a backup into `to`, and decrypts them with the keys in `keys_file`.
// Errors: io, corrupt, bad_key, and those of the key service.
Result<void> unpack_backup(const std::string& backup, std::span<const char* const> parts, const std::string& keys_file,
                           const std::string& to);

// Creates a directory that only its owner can enter, unless it exists. Errors: io.
Result<void> make_private_directory(const std::string& path);

// Deletes a directory when it is destroyed.
class ScratchDirectory {
 public:
  explicit ScratchDirectory(std::string path) : path_(std::move(path)) {}
  ScratchDirectory(const ScratchDirectory&) = delete;
  ~ScratchDirectory() { clear(); }

  const std::string& path() const { return path_; }
  void clear() const;  // Deletes the directory now, such as one that a killed command has left.

 private:
  const std::string path_;
};

// Returns the directory in which a restore finds the plaintext of these parts. That is the backup itself, unless it is
// encrypted. The node's encryption.ini takes precedence over the backup's. Errors: as for unpack_backup().
Result<std::string> open_backup_parts(const std::string& backup, std::span<const char* const> parts,
                                      const std::string& node_folder, const ScratchDirectory& scratch);

}  // namespace hanse::admin
