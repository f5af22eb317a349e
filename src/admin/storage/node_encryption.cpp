// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/node_encryption.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <thread>

#include "admin/layout/local_node.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/site/site_change.hpp"
#include "admin/site/site_standby.hpp"
#include "admin/storage/storage_audit.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/file_stream.hpp"
#include "node/config/paths.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/pending_operation.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "server/console/database.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using PartState = node::EncryptedPart::State;

constexpr std::chrono::minutes kNoProgressFor{10};

// Two commands at once could each add a key, and the one that writes last would drop the other's.
Result<FileDescriptor> lock_keys(const std::string& folder) {
  auto lock = FileDescriptor::open(folder, O_RDONLY | O_DIRECTORY);
  struct stat found{};
  if (!lock || ::fstat(lock.get(), &found) != 0)
    return fail(Code::io, "cannot open {}: {}", folder, std::strerror(errno));
  if (::geteuid() == 0 && found.st_uid != 0)
    return fail(Code::refused,
                "the node would be unable to read files that root writes to {}; run: sudo -u '#{}' hanse encryption …",
                folder, found.st_uid);
  if (try_lock_file(lock) != LockStatus::locked)
    return fail(Code::in_use, "another command is changing {}; wait for it to finish", folder);
  return lock;
}

// The node, and its standby where that is on this machine.
Result<std::vector<LocalNode>> with_standby(const LocalNode& home) {
  std::vector<LocalNode> all{home};
  for (const LocalProcess& standby : standbys_in(home.folder)) {
    auto config = TRY(node::load_node_config(standby.folder));
    all.push_back({standby, std::move(config)});
  }
  return all;
}

NodeEncryption inspect_encryption(const LocalNode& one) {
  NodeEncryption status{one.config.name, one.folder, node::is_encrypted(one.config)};
  const std::string file = node::keys_file_in(one.config.folder);
  const auto wrapped = encryption::load_wrapped_keys(file);
  auto keys = wrapped ? encryption::load_node_keys(file) : pass(wrapped);
  if (!status.is_encrypted) {
    const std::string& key_file = one.config.groups.front().key_file;
    if (!encryption::is_encrypted_pem(read_text_file(key_file).value_or(""))) return status;
    keys = encryption::keys_for(key_file);
  }
  if (!keys || !wrapped) {
    status.error = keys ? wrapped.error().text : keys.error().text;
    return status;
  }
  status.keys = *wrapped;
  status.earlier_key_count = keys->ring.size() - 1;
  status.parts = node::encrypted_parts(one.config, *keys);
  for (node::EncryptedPart& part : status.parts) {
    const fs::path inside = fs::path(part.path).lexically_relative(one.config.folder);
    if (!inside.empty() && *inside.begin() != "..") part.path = inside.string();
  }
  return status;
}

// Opening the console's database brings it under the newest key.
Result<void> encrypt_files_of(const LocalNode& one, const OnProgress& on_progress) {
  TRY(node::encrypt_private_keys(one.config));
  TRY(node::encrypt_stores(one.config, one.pid != 0, with_subject(on_progress, one.config.name)));
  const std::string database = node::console_database_in(one.config);
  const bool is_open = one.pid != 0 && one.config.console.enabled && !stands_by(one);
  if (!is_open && (node::path_exists(database) || node::path_exists(database + ".enc")))
    TRY(console::Database::open(database));
  return {};
}

// A standby has copies of its node's keys, and of encryption.ini.
Result<void> encrypt_all(const std::vector<LocalNode>& both, const OnProgress& on_progress) {
  if (auto done = encrypt_files_of(both.front(), on_progress); !done || both.size() == 1) return done;
  TRY(apply_site_change(plan_sync(both.front().folder)));
  return encrypt_files_of(both.back(), on_progress);
}

Result<std::vector<node::NodeLock>> lock_stopped(const std::vector<LocalNode>& both) {
  std::vector<node::NodeLock> locks;
  for (const LocalNode& one : both) {
    if (one.pid != 0) continue;
    locks.push_back(TRY(node::NodeLock::take(one.folder)));
  }
  return locks;
}

Result<void> refuse_standby(const LocalNode& one) {
  if (!one.config.failover.begins_as_standby) return {};
  return fail(Code::refused,
              "{} is a standby and uses its node's keys; run this command on the node directory, then copy the files "
              "to the standby",
              one.folder);
}

Result<void> begin_encryption(const LocalNode& home, std::optional<encryption::EncryptionPlan> plan) {
  if (node::is_encrypted(home.config)) {
    const auto keys = TRY(encryption::load_wrapped_keys(node::keys_file_in(home.config.folder)));
    if (!plan || (plan->service == keys.service && plan->cipher.value_or(keys.cipher) == keys.cipher)) return {};
    return fail(Code::bad_config,
                "{} is already encrypted with {}, using {}; change this with `hanse encryption rotate`", home.folder,
                name_of(keys.cipher), describe(keys.service));
  }
  TRY(refuse_standby(home));
  if (!plan)
    return fail(Code::bad_config,
                "specify a key service with --encrypt-password-file, --encrypt-vault or --encrypt-pkcs11");
  const auto is_sm = [](const node::GroupFolder& group) {
    const auto genesis = Genesis::load(group.genesis_file);
    return genesis && genesis->config.suite == Suite::sm;
  };
  if (!plan->cipher)
    plan->cipher = std::ranges::any_of(home.config.groups, is_sm) ? encryption::Cipher::sm4 : encryption::Cipher::aes;
  return node::write_first_key(home.config, *plan);
}

// The new key is in force from the moment that encryption.ini is written, even if the command is then interrupted.
Result<void> audit_key_change(const char* action, const LocalNode& home, const Notify& notify,
                              const std::function<Result<void>()>& change_key) {
  CommandAudit audit(notify);
  TRY(begin_storage_audit(audit, home.folder, {.action = action}));
  TRY(change_key());
  const auto keys = encryption::load_wrapped_keys(node::keys_file_in(home.config.folder));
  audit.finish(keys ? fmt::format("{}, using {}", name_of(keys->cipher), describe(keys->service)) : "");
  return {};
}

// Marks all nodes first, so that `hanse doctor` also names those that an interrupted command did not reach.
Result<std::vector<node::PendingOperation>> begin_operations(const std::vector<LocalNode>& nodes,
                                                             std::string_view verb) {
  std::vector<node::PendingOperation> operations;
  for (const LocalNode& home : nodes) {
    TRY(node::check_no_partial_restore(home.config));
    auto operation =
        TRY(node::PendingOperation::begin(home.folder, "encryption", fmt::format("hanse encryption {}", verb)));
    operations.push_back(std::move(operation));
  }
  return operations;
}

void warn_of_remote_standby(const LocalNode& home, const Notify& notify) {
  if (!has_remote_member(home.config) || home.config.failover.begins_as_standby) return;
  notify(
      fmt::format("warning: the standby of {} is on another machine and was not changed: copy encryption.ini and the "
                  "private keys there, stop it, and run `hanse encryption on` for its directory",
                  home.config.name));
}

// Waits until no part of the running node is still being re-encrypted. Fails if the rotation makes no progress.
Result<void> wait_for_rotation(const LocalNode& one, const OnProgress& on_progress) {
  const auto keys = TRY(encryption::load_node_keys(node::keys_file_in(one.config.folder)));
  std::string last;
  std::uint64_t file_count = 0;
  for (auto changed = std::chrono::steady_clock::now();; std::this_thread::sleep_for(std::chrono::milliseconds(200))) {
    std::string left;
    std::uint64_t files_left = 0;
    for (const node::EncryptedPart& part : node::encrypted_parts(one.config, keys)) {
      if (part.state == PartState::rotating) left += fmt::format(" {} {}", part.path, part.detail);
      files_left += part.files_left;
    }
    file_count = std::max(file_count, files_left);
    report_progress(on_progress, {"re-encrypting", ProgressUnit::files, file_count - files_left, file_count});
    if (left.empty() || !node::running_process(one.folder)) return {};
    const auto now = std::chrono::steady_clock::now();
    if (std::exchange(last, left) != left) changed = now;
    if (now - changed > kNoProgressFor)
      return fail(Code::timeout, "key rotation in {} has made no progress for {} minutes:{}", one.folder,
                  kNoProgressFor.count(), left);
  }
}

Result<void> decrypt_single_file(const std::string& from, const std::string& to) {
  const auto header = TRY(encryption::header_of_file(from));
  if (!header) {
    const auto text = read_text_file(from);
    if (!text || !encryption::is_encrypted_pem(*text))
      return fail(Code::bad_request, "{} is not an encrypted key or an encrypted archive file", from);
    const auto pem = TRY(encryption::decrypt_pem(from, *text));
    return write_small_file(to, pem, kSecretMode);
  }
  const auto file = TRY(encryption::DecryptedFile::open(from));
  const std::string partial = to + ".decrypting";
  TRY(write_small_file(partial, "", kSecretMode));
  std::ofstream out(partial, std::ios::binary);
  const bool is_written = (out << file->stream().rdbuf() << std::flush).good();
  if (is_written && !file->error() && ::rename(partial.c_str(), to.c_str()) == 0) return {};
  std::error_code ignored;
  fs::remove(partial, ignored);
  return std::unexpected(file->error().value_or(Error{Code::io, "cannot write " + to}));
}

Result<void> decrypt_snapshot_files(const fs::path& from, const fs::path& to) {
  std::error_code error;
  for (fs::directory_iterator at(from, error), end; !error && at != end; at.increment(error)) {
    const fs::path copy = to / at->path().filename();
    if (copy.extension() == ".json") {
      const std::string text = TRY(read_small_file(at->path()));
      TRY(write_small_file(copy, text, kSecretMode));
    } else {
      TRY(decrypt_single_file(at->path(), copy));
      TRY(sync_path(copy));
    }
  }
  if (error) return fail(Code::io, "cannot list {}: {}", from.string(), error.message());
  return sync_path(to);
}

// The copy appears under its name only when it is complete.
Result<void> decrypt_snapshot(const fs::path& from, const fs::path& to) {
  if (!node::path_exists(from / "public_state.data"))
    return fail(Code::bad_request, "{} is a directory, but not a snapshot of a channel", from.string());
  const fs::path copy = to.has_filename() ? to : to.parent_path(), partial = copy.string() + ".decrypting";
  TRY(make_directories(partial));
  auto written = decrypt_snapshot_files(from, partial);
  if (written) return publish_path(partial, copy);
  std::error_code ignored;
  fs::remove_all(partial, ignored);
  return written;
}

}  // namespace

Verdict verdict_of(const std::vector<NodeEncryption>& nodes) {
  Verdict verdict;
  for (const NodeEncryption& one : nodes) {
    if (one.error) verdict.omit(fmt::format("{}: its keys are not available", one.name));
    for (const node::EncryptedPart& part : one.parts)
      if (part.state == PartState::plain || part.state == PartState::failing) verdict.fail();
  }
  return verdict;
}

Result<std::vector<NodeEncryption>> encryption_status(const std::string& folder) {
  const auto nodes = TRY(load_nodes(folder));
  std::vector<NodeEncryption> all;
  for (const LocalNode& home : nodes) {
    const auto both = TRY(with_standby(home));
    for (const LocalNode& one : both) all.push_back(inspect_encryption(one));
  }
  return all;
}

Result<std::vector<NodeEncryption>> encryption_on(const EncryptionRequest& request, const Notify& notify,
                                                  const OnProgress& on_progress) {
  const auto nodes = TRY(load_nodes(request.folder));
  std::vector<std::vector<LocalNode>> sites;
  for (const LocalNode& home : nodes) {
    auto both = TRY(with_standby(home));
    for (const LocalNode& one : both)
      if (one.pid != 0)
        return fail(Code::in_use,
                    "{} is running; stop it first. Nodes can be encrypted one at a time while the others keep running",
                    one.folder);
    sites.push_back(std::move(both));
  }
  auto operations = TRY(begin_operations(nodes, "on"));
  for (const auto& both : sites) {
    const auto lock = TRY(lock_keys(both.front().folder));
    const auto stopped = TRY(lock_stopped(both));
    const LocalNode& home = both.front();
    TRY(audit_key_change("encryption on", home, notify, [&] { return begin_encryption(home, request.plan); }));
    TRY(encrypt_all(both, on_progress));
  }
  for (node::PendingOperation& operation : operations) TRY(operation.finish());
  for (const LocalNode& home : nodes) warn_of_remote_standby(home, notify);
  return encryption_status(request.folder);
}

Result<std::vector<NodeEncryption>> encryption_rotate(const EncryptionRequest& request, const Notify& notify,
                                                      const OnProgress& on_progress) {
  const auto nodes = TRY(load_nodes(request.folder));
  for (const LocalNode& home : nodes) {
    TRY(refuse_standby(home));
    if (!node::is_encrypted(home.config))
      return fail(Code::bad_config, "{} has no encryption.ini; encrypt the node with `hanse encryption on`",
                  home.folder);
  }
  auto operations = TRY(begin_operations(nodes, "rotate"));
  std::vector<LocalNode> all;
  for (const LocalNode& home : nodes) {
    const auto lock = TRY(lock_keys(home.folder));
    const auto both = TRY(with_standby(home));
    const auto stopped = TRY(lock_stopped(both));
    const auto plan = request.plan.value_or(encryption::EncryptionPlan());
    TRY(audit_key_change("encryption rotate", home, notify, [&] { return node::write_next_key(home.config, plan); }));
    TRY(encrypt_all(both, on_progress));
    all.insert(all.end(), both.begin(), both.end());
  }
  for (node::PendingOperation& operation : operations) TRY(operation.finish());
  for (const LocalNode& home : nodes) warn_of_remote_standby(home, notify);
  for (const LocalNode& one : all)
    TRY(request.no_wait ? Result<void>() : wait_for_rotation(one, with_subject(on_progress, one.config.name)));
  return encryption_status(request.folder);
}

Result<void> decrypt_file(const std::string& from, const std::string& to) {
  std::error_code ignored;
  if (fs::exists(fs::symlink_status(to, ignored)))
    return fail(Code::io, "{} already exists; choose another file or remove it", to);
  return fs::is_directory(from, ignored) ? decrypt_snapshot(from, to) : decrypt_single_file(from, to);
}

}  // namespace hanse::admin
