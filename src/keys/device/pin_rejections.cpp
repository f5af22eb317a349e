// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/pin_rejections.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "base/hex.hpp"
#include "crypto/suite.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

namespace fs = std::filesystem;

bool append_line(const fs::path& record, const std::string& line) {
  if (!write_small_file(record, read_small_file(record).value_or("") + line + "\n", kPublicMode)) return false;
  ::chmod(record.c_str(), kPublicMode);  // other users of the PIN file must see it, whatever the umask
  // A command that root runs must not leave a file in a node's directory that the node cannot change.
  struct stat directory{};
  if (::geteuid() == 0 && ::stat(record.parent_path().c_str(), &directory) == 0)
    std::ignore = ::lchown(record.c_str(), directory.st_uid, directory.st_gid);
  return true;
}

}  // namespace

PinRejections::PinRejections(const std::string& device, std::string pin_file, std::set<fs::path> fallback_directories)
    : pin_file_(std::move(pin_file)) {
  struct stat file{};
  ::stat(pin_file_.c_str(), &file);  // a missing file is reported by whoever reads the PIN
  version_ = fmt::format("inode {} saved at {}.{:09}", file.st_ino, file.st_mtim.tv_sec, file.st_mtim.tv_nsec);
  const std::string name =
      fmt::format(".hanse-rejected-pin-{:.16}", to_hex(sha256(as_bytes(device + "\n" + pin_file_))));
  const fs::path shared = fs::path(pin_file_).parent_path();
  records_.push_back(shared / name);
  fallback_directories.erase(shared);
  for (const fs::path& directory : fallback_directories) records_.push_back(directory / name);
}

Result<void> PinRejections::check() const {
  for (const fs::path& record : records_) {
    const std::string lines = read_small_file(record).value_or("");
    if (std::cmp_greater_equal(std::ranges::count(lines, '\n'), kConsecutiveMax))
      return fail(Code::refused,
                  "the device has rejected the PIN in {} {} times in a row and may lock soon. Verify the PIN with the "
                  "vendor's tool, then delete {}",
                  pin_file_, kConsecutiveMax, record.string());
    if (lines.contains(version_))
      return fail(Code::refused,
                  "the device has already rejected the PIN in {}, and further attempts could lock it. Save the correct "
                  "PIN in that file",
                  pin_file_);
  }
  return {};
}

bool PinRejections::add() const {
  if (append_line(records_.front(), version_)) return true;
  bool is_recorded = false;
  for (const fs::path& record : std::span(records_).subspan(1)) is_recorded |= append_line(record, version_);
  return is_recorded;
}

void PinRejections::clear() const {
  for (const fs::path& record : records_) ::unlink(record.c_str());
}

}  // namespace hanse
