// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/release_trust.hpp"

#include <fstream>
#include <sstream>

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "base/temporary_folder.hpp"
#include "os/own_program.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

std::optional<std::string> digest_of_file(const fs::path& path) {
  const std::ifstream file(path, std::ios::binary);
  if (!file) return std::nullopt;
  std::ostringstream bytes;
  bytes << file.rdbuf();
  return content_digest(bytes.view());
}

bool matches_installed(const fs::path& unpacked, const fs::path& installed) {
  using enum fs::perms;
  std::error_code ignored;
  const fs::file_status status = fs::symlink_status(unpacked, ignored);
  if (status.type() != fs::symlink_status(installed, ignored).type()) return false;
  if (fs::is_symlink(status)) return fs::read_symlink(unpacked, ignored) == fs::read_symlink(installed, ignored);
  if ((status.permissions() & (set_uid | others_write)) != none) return false;
  if (fs::is_directory(status)) return true;
  const auto digest = fs::is_regular_file(status) ? digest_of_file(unpacked) : std::nullopt;
  return digest && digest == digest_of_file(installed) && (status.permissions() & set_gid) == none;
}

}  // namespace

Result<bool> is_installed_at(const std::string& archive, const std::string& sha256, const fs::path& program) {
  const fs::path prefix = program.parent_path().parent_path();
  if (prefix / "bin/hanse" != program) return false;
  // The copy is private, so that tar reads the very bytes that have the digest.
  const TemporaryFolder folder("release");
  const fs::path copy = folder.path() / "archive", files = folder.path() / "files";
  std::error_code failed;
  if (!fs::copy_file(archive, copy, failed) || !fs::create_directory(files, failed))
    return fail(Code::io, "cannot copy {} to {}: {}", archive, folder.path().string(), failed.message());
  if (digest_of_file(copy) != sha256) return false;
  TRY(run_tool({"tar", "-xpzf", copy, "-C", files, "--strip-components=1", "--no-same-owner"}));
  for (fs::recursive_directory_iterator entry(files, failed), end; !failed && entry != end; entry.increment(failed))
    if (!matches_installed(entry->path(), prefix / entry->path().lexically_relative(files))) return false;
  return !failed && fs::exists(files / "bin/hanse", failed);
}

Result<void> check_release_trusted(const Deployment& deployment, const std::string& archive,
                                   const std::string& sha256) {
  if (!deployment.release_keys.empty() || deployment.expected_digests.contains(archive)) return {};
  if (TRY(is_installed_at(archive, sha256, own_program()))) return {};
  return fail(Code::bad_config,
              "the release {} is not verified; in {}, set release_key to its packager's public key, or release_sha256 "
              "to the SHA-256 that its packager gave you. The tarball that this hanse was unpacked from needs neither",
              archive, deployment.file);
}

}  // namespace hanse::deploy
