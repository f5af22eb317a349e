// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/journal/folder_writer.hpp"

#include "keys/encryption/encrypted_pem.hpp"
#include "os/files.hpp"

namespace hanse::node {

namespace fs = std::filesystem;

bool FolderWriter::make_parent(const fs::path& path) {
  std::error_code failed;
  fs::create_directories(path.parent_path(), failed);
  if (failed)
    error_ = Error{Code::io, fmt::format("cannot create {}: {}", path.parent_path().string(), failed.message())};
  return !failed;
}

void FolderWriter::file(const std::string& name, std::string_view text, unsigned mode) {
  const fs::path path = root_ / name;
  if (error_ || !make_parent(path)) return;
  const auto stored = encryption::as_stored(path.string(), text);
  if (auto written = stored ? write_small_file(path.string(), *stored, mode, durable_) : pass(stored); !written)
    error_ = written.error();
}

void FolderWriter::link(const std::string& name, const std::string& target) {
  const fs::path path = root_ / name;
  if (error_ || !make_parent(path)) return;
  std::error_code failed;
  fs::create_symlink(target, path, failed);
  if (failed) error_ = Error{Code::io, fmt::format("cannot create {}: {}", path.string(), failed.message())};
}

Result<void> write_folder(const std::string& folder, bool durable,
                          const std::function<Result<void>(FolderWriter& writer)>& write) {
  std::error_code failed;
  if (fs::exists(folder, failed) && !fs::is_directory(folder, failed))
    return fail(Code::io, "{} is not a directory", folder);
  if (fs::exists(folder, failed) && !fs::is_empty(folder, failed))
    return fail(Code::io, "{} exists and is not empty; choose another directory or remove it", folder);
  fs::path target = fs::weakly_canonical(fs::absolute(folder), failed);  // resolves symbolic links
  if (!target.has_filename()) target = target.parent_path();
  fs::path unfinished = target;
  unfinished += ".unfinished";
  fs::remove_all(unfinished, failed);
  FolderWriter writer(unfinished, durable);
  Result<void> written = write(writer);
  if (written && writer.error()) written = std::unexpected(*writer.error());
  if (written) {
    fs::rename(unfinished, target, failed);  // also over an empty folder
    if (failed) written = fail(Code::io, "cannot create {}: {}", folder, failed.message());
  }
  if (!written) fs::remove_all(unfinished, failed);
  return written;
}

}  // namespace hanse::node
