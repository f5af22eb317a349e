// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/release_signature.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "base/text_encoding.hpp"
#include "os/file_descriptor.hpp"
#include "os/files.hpp"
#include "os/memory_file.hpp"
#include "os/process.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

// packaging/checksums.py signs in this namespace, so a signature that the key made for another purpose is rejected.
constexpr const char* kNamespace = "hanse-release";
constexpr const char* kSigner = "hanse";
constexpr auto kVerifyTimeout = std::chrono::seconds(60);

// A file that only this user can write, and that is removed with this object.
class TemporaryFile {
 public:
  TemporaryFile() = default;
  ~TemporaryFile() {
    if (!path_.empty()) ::unlink(path_.c_str());
  }
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;

  Result<void> create(std::string_view text) {
    std::error_code failed;
    std::string path = fs::temp_directory_path(failed) / "hanse-release-XXXXXX";
    const FileDescriptor file(failed ? -1 : ::mkostemp(path.data(), O_CLOEXEC));
    if (!file) return fail(Code::io, "cannot create a temporary file; set TMPDIR to a writable directory");
    path_ = std::move(path);
    return write_and_sync(file.get(), text, path_);
  }

  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

// ssh-keygen gets a private copy of `message`, so that it checks the very bytes that the caller goes on to use.
Result<void> verify_signature(std::string_view message, const std::string& signature_file,
                              const std::vector<std::string>& keys) {
  std::string allowed_signers;
  for (const std::string& key : keys) allowed_signers += fmt::format("{} {}\n", kSigner, key);
  TemporaryFile signers, input;
  TRY(signers.create(allowed_signers));
  TRY(input.create(message));
  const MemoryFile errors;
  const auto child = spawn_process({.argv = {"ssh-keygen", "-Y", "verify", "-f", signers.path(), "-I", kSigner, "-n",
                                             kNamespace, "-s", signature_file},
                                    .files = {{.path = input.path(), .flags = O_RDONLY},
                                              {.path = "/dev/null", .flags = O_WRONLY},
                                              {.descriptor = errors.descriptor()}}});
  if (!child) return fail(child.error(), "cannot run ssh-keygen: {}; install OpenSSH 8.1 or later", child.error().text);
  const auto status = wait_for_exit(*child, kVerifyTimeout);
  if (!status) {
    kill_and_reap(*child);
    return fail(Code::timeout, "ssh-keygen did not finish within {} s", kVerifyTimeout.count());
  }
  if (*status == 0) return {};
  const std::string report = errors.text();
  const std::string cause = printable(trimmed(std::string_view(report).substr(0, report.find('\n'))));
  return fail(Code::bad_config,
              "{} is not a valid signature of SHA256SUMS by release_key{}; check the key, and get both files again",
              signature_file, cause.empty() ? "" : fmt::format(" (ssh-keygen: {})", cause));
}

// sha256sum writes the digest, a space, a space or an asterisk, and the name.
Result<void> check_listed(const std::string& sums, const std::string& name, const std::string& sha256) {
  bool is_listed = false;
  std::istringstream lines(sums);
  for (std::string line; std::getline(lines, line);) {
    const std::string_view rest = std::string_view(line).substr(std::min(sha256.size(), line.size()));
    if (rest != "  " + name && rest != " *" + name) continue;
    if (!line.starts_with(sha256))
      return fail(Code::bad_config, "its SHA-256 is {}, but the signed SHA256SUMS has {}; get the release again",
                  sha256, printable(line.substr(0, sha256.size())));
    is_listed = true;
  }
  if (is_listed) return {};
  return fail(Code::bad_config,
              "the signed SHA256SUMS does not list it; keep each release under its original name, in a directory with "
              "its own SHA256SUMS");
}

Result<void> verify_digest(const fs::path& archive, const std::string& sha256, const std::vector<std::string>& keys) {
  const std::string sums_file = archive.parent_path() / "SHA256SUMS";
  const std::string signature_file = sums_file + ".sig";
  std::error_code ignored;
  for (const std::string& file : {sums_file, signature_file})
    if (!fs::is_regular_file(file, ignored))
      return fail(Code::bad_config, "{} is missing; get it from whoever built the release", file);
  const auto sums = TRY(read_small_file(sums_file));
  TRY(verify_signature(sums, signature_file, keys));
  return check_listed(sums, archive.filename(), sha256);
}

}  // namespace

Result<void> verify_release(const std::string& archive, const std::string& sha256,
                            const std::vector<std::string>& keys) {
  const auto verified = verify_digest(archive, sha256, keys);
  if (!verified) return fail(verified.error(), "cannot verify the release {}: {}", archive, verified.error().text);
  return {};
}

}  // namespace hanse::deploy
