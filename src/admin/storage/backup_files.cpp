// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_files.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <ranges>

#include "base/text_encoding.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/directories.hpp"
#include "os/file_descriptor.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLeftOutReasons[] = {"secret", "outside", "failed"};
constexpr const char* kLeftOutList = "/left-out.txt";
constexpr const char* kEncryptedExtension = ".enc";

using NextPiece = std::function<Result<BytesView>()>;  // An empty piece ends the content.

Result<void> write_pieces(const fs::path& path, const std::optional<encryption::Key>& key, const NextPiece& next) {
  TRY(make_private_directory(path.parent_path()));
  const auto cannot_write = [&] { return fail(Code::io, "cannot write {}: {}", path.string(), std::strerror(errno)); };
  if (!FileDescriptor::open(path, O_WRONLY | O_CREAT, kSecretMode)) return cannot_write();
  std::ofstream out(path, std::ios::binary);
  std::optional<encryption::Encryptor> encryptor;
  if (key) encryptor.emplace(*key, encryption::Layout::chunks);
  for (bool has_ended = false; !has_ended && out;) {
    const BytesView piece = TRY(next());
    has_ended = piece.empty();
    Bytes sealed;
    if (encryptor && has_ended) encryptor->finish(sealed);
    else if (encryptor) encryptor->add(piece, sealed);
    out << as_text(encryptor ? BytesView(sealed) : piece);
  }
  out.close();
  if (!out) return cannot_write();
  return {};
}

// The file must outlive the result.
encryption::ReadAt reader_of_path(const FileDescriptor& file, const std::string& path) {
  return [&file, path](std::uint64_t offset, std::span<std::uint8_t> into) -> Result<std::size_t> {
    std::size_t size = 0;
    while (size < into.size()) {
      const ssize_t got = ::pread(file.get(), &into[size], into.size() - size, static_cast<off_t>(offset + size));
      if (got == 0) break;
      if (got > 0) size += static_cast<std::size_t>(got);
      else if (errno != EINTR) return fail(Code::io, "cannot read {}: {}", path, std::strerror(errno));
    }
    return size;
  };
}

// Decrypts with `from_keys` and encrypts with `to_key`, if they are set.
Result<void> convert_file(const std::string& from, const std::optional<encryption::NodeKeys>& from_keys,
                          const fs::path& to, const std::optional<encryption::Key>& to_key) {
  const auto file = FileDescriptor::open(from, O_RDONLY);
  if (!file) return fail(Code::io, "cannot read {}: {}", from, std::strerror(errno));
  const encryption::ReadAt read = reader_of_path(file, from);
  if (from_keys) {
    auto decryptor = encryption::Decryptor::open(read, from_keys->ring);
    auto done = decryptor ? write_pieces(to, to_key, [&] { return decryptor->next(); }) : pass(decryptor);
    if (done || done.error().code == Code::io) return done;
    return std::unexpected(from_keys->explain(from, done.error()));
  }
  Bytes buffer(std::size_t{1} << 16);
  std::uint64_t offset = 0;
  return write_pieces(to, to_key, [&]() -> Result<BytesView> {
    const std::size_t size = TRY(read(offset, buffer));
    offset += size;
    return BytesView(buffer).first(size);
  });
}

}  // namespace

Result<BackupWriter> BackupWriter::open(const node::NodeConfig& config, const std::string& backup) {
  BackupWriter writer;
  writer.backup_ = backup;
  writer.keys_file_ = node::keys_file_in(config.folder);
  if (node::is_encrypted(config)) writer.key_ = TRY(encryption::load_node_keys(writer.keys_file_)).ring.front();
  return writer;
}

Result<void> BackupWriter::write(const std::string& name, std::string_view bytes) const {
  return write_pieces(fs::path(backup_) / (name + (key_ ? kEncryptedExtension : "")), key_,
                      [&]() -> Result<BytesView> { return as_bytes(std::exchange(bytes, std::string_view())); });
}

Result<void> BackupWriter::copy(const std::string& from, const std::string& name) const {
  return convert_file(from, std::nullopt, fs::path(backup_) / (name + (key_ ? kEncryptedExtension : "")), key_);
}

Result<void> BackupWriter::seal(Secrets secrets, const std::string& certificate_file) const {
  if (key_)
    if (const auto service = TRY(encryption::load_wrapped_keys(keys_file_)).service; !service.password_file.empty())
      secrets.password = TRY(read_small_file(service.password_file));
  const std::string certificate = TRY(read_text_file(certificate_file));
  if (!secrets.files.empty() || !secrets.password.empty()) {
    const auto envelope = seal_secrets(secrets, certificate);
    if (!envelope) return fail(envelope.error(), "{}: {}", certificate_file, envelope.error().text);
    TRY(write_small_file(backup_ + "/" + kSealedKeysFile, *envelope, kSecretMode, false));
  }
  return write_small_file(backup_ + "/" + kRecoveryCertificateInBackup, certificate, kPublicMode, false);
}

Result<void> BackupWriter::finish() const {
  if (key_) TRY(node::copy_keys_file(keys_file_, backup_));  // The key may have been rotated after the ledgers' copy.
  std::string text;
  for (const auto& [reason, what] : left_out_)
    text += fmt::format("{} {}\n", kLeftOutReasons[std::to_underlying(reason)], printable(what));
  return write_small_file(backup_ + kLeftOutList, text, kPublicMode, false);
}

Result<LeftOutFiles> parse_left_out(std::string_view text, const std::string& path) {
  LeftOutFiles files;
  for (const auto part : std::views::split(text, '\n')) {
    const std::string_view line(part.begin(), part.end()), word = line.substr(0, line.find(' '));
    if (line.empty()) continue;
    const auto* const reason = std::ranges::find(kLeftOutReasons, word);
    if (reason == std::end(kLeftOutReasons))
      return fail(Code::corrupt, "{} has the unknown line `{}`", path, printable(line));
    files.push_back({static_cast<LeftOutFile::Reason>(reason - std::begin(kLeftOutReasons)),
                     printable(trimmed(line.substr(word.size())))});
  }
  return files;
}

Result<std::optional<LeftOutFiles>> read_left_out(const std::string& backup) {
  const std::string path = backup + kLeftOutList;
  if (!node::path_exists(path)) return std::optional<LeftOutFiles>();
  const std::string text = TRY(read_small_file(path));
  auto files = TRY(parse_left_out(text, path));
  return std::optional(std::move(files));
}

Result<void> check_is_one_backup(const std::string& path) {
  if (!node::path_exists(path)) return fail(Code::corrupt, "{} is not a complete backup: it does not exist", path);
  if (node::path_exists(path + "/backup.ini")) return {};
  std::string newest;  // The names of a schedule's verified backups end with their time.
  const auto time_in = [](const std::string& name) { return name.substr(name.rfind('-') + 1); };
  std::error_code error;
  for (fs::directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
    const std::string inner = at->path();
    if (inner.ends_with('Z') && node::path_exists(inner + "/backup.ini") && time_in(inner) > time_in(newest))
      newest = inner;
  }
  if (newest.empty()) return {};
  return fail(Code::bad_request, "{} is a directory of backups; give one of them, such as the newest: {}", path,
              printable(newest));
}

Result<std::vector<std::string>> list_files_below(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    if (at->is_regular_file(ignored)) names.push_back(at->path().lexically_relative(directory));
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot read {}: {}", directory, error.message());
  std::ranges::sort(names);
  return names;
}

Result<void> unpack_backup(const std::string& backup, std::span<const char* const> parts, const std::string& keys_file,
                           const std::string& to) {
  const bool is_encrypted = node::path_exists(node::keys_file_in(backup));
  std::optional<encryption::NodeKeys> keys;
  TRY(make_private_directory(to));
  for (const char* part : parts) {
    const fs::path source = fs::path(backup) / part;
    const auto names = TRY(list_files_below(source));
    for (const std::string& name : names) {
      fs::path target = fs::path(to) / part / name;
      if (is_encrypted && !keys) keys = TRY(encryption::load_node_keys(keys_file));
      if (is_encrypted) target.replace_extension();
      TRY(convert_file(source / name, keys, target, std::nullopt));
    }
  }
  return {};
}

Result<void> make_private_directory(const std::string& path) {
  if (node::path_exists(path)) return {};
  TRY(make_directories(path));
  std::error_code error;
  fs::permissions(path, fs::perms::owner_all, error);
  if (error) return fail(Code::io, "cannot set the permissions of {}: {}", path, error.message());
  return {};
}

void ScratchDirectory::clear() const {
  std::error_code ignored;
  if (node::entry_exists(path_)) fs::remove_all(path_, ignored);
}

Result<std::string> open_backup_parts(const std::string& backup, std::span<const char* const> parts,
                                      const std::string& node_folder, const ScratchDirectory& scratch) {
  if (!node::path_exists(node::keys_file_in(backup))) return backup;
  scratch.clear();
  const std::string own = node::keys_file_in(node_folder);
  TRY(unpack_backup(backup, parts, node::entry_exists(own) ? own : node::keys_file_in(backup), scratch.path()));
  return scratch.path();
}

}  // namespace hanse::admin
