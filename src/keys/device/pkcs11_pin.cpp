// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/pkcs11_pin.hpp"

#include <fcntl.h>
#include <openssl/crypto.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse {
namespace {

constexpr std::chrono::seconds kTurnWaitMax{10};  // A hung login must not block all later ones.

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

struct Attempts {
  std::mutex mutex;
  std::condition_variable ended;
  std::set<std::string> busy;       // devices
  std::map<Hash, Error> refused;    // by device, PIN and the time of its file
  std::set<std::string> rejecting;  // devices whose latest attempt was rejected
  std::set<std::filesystem::path> record_directories;
};

// A device counts wrong PINs for the whole process. Never destroyed: a thread may outlive main() in a vendor's library.
Attempts& attempts() {
  static auto* const all = new Attempts;
  return *all;
}

std::set<std::filesystem::path> record_directories() {
  const std::lock_guard lock(attempts().mutex);
  auto directories = attempts().record_directories;
  if (const char* home = std::getenv("HOME"); home != nullptr && home[0] == '/') directories.insert(home);
  return directories;
}

// Makes processes that start together take turns. It gives up waiting, because the holder may hang in its device.
FileDescriptor lock_pin_file(const std::string& path) {
  auto file = FileDescriptor::open(path, O_RDONLY | O_NONBLOCK);
  poll_until(kTurnWaitMax / 2, [&] { return try_lock_file(file) != LockStatus::busy; }, std::chrono::milliseconds(5));
  return file;
}

// Runs `log_in` while no other thread does so for the device, unless this process has seen `mark` rejected.
Result<void> attempt(const std::string& device, const Hash& mark, const std::function<Result<void>()>& log_in) {
  Attempts& all = attempts();
  std::unique_lock lock(all.mutex);
  all.ended.wait_for(lock, kTurnWaitMax, [&] { return !all.busy.contains(device); });
  if (const auto known = all.refused.find(mark); known != all.refused.end()) return std::unexpected(known->second);
  all.busy.insert(device);
  lock.unlock();
  auto result = log_in();
  lock.lock();
  if (!result && result.error().code == Code::refused) all.rejecting.insert(device);
  else all.rejecting.erase(device);
  all.busy.erase(device);
  all.ended.notify_all();
  return result;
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

Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in) {
  const PinRejections rejections(device, pin_file, record_directories());
  auto text = read_text_file(pin_file);
  if (!text) return fail(text.error(), "PIN file: {}", text.error().text);
  const std::string_view lines = trimmed(*text), pin = trimmed(lines.substr(0, lines.find('\n')));
  if (pin.empty()) return fail(Code::bad_config, "PIN file {} is empty", pin_file);
  const Hash mark = Hasher(Suite::standard)
                        .update(as_bytes(fmt::format("{}\n{}\n", device, rejections.version())))
                        .update(as_bytes(pin))
                        .finish();
  auto result = attempt(device, mark, [&]() -> Result<void> {
    const FileDescriptor file_lock = lock_pin_file(pin_file);
    TRY(rejections.check());
    auto answer = log_in(pin);
    if (answer) rejections.clear();
    if (answer || answer.error().code != Code::refused) return answer;
    answer.error().text +=
        rejections.add()
            ? fmt::format("; the PIN in {} will not be retried until that file is saved again", pin_file)
            : fmt::format(
                  "; the rejection cannot be recorded, so correct {} before you try again, or the device may lock",
                  pin_file);
    const std::lock_guard lock(attempts().mutex);
    attempts().refused[mark] = answer.error();
    return answer;
  });
  OPENSSL_cleanse(text->data(), text->size());
  return result;
}

void add_pin_record_directory(const std::string& directory) {
  std::error_code failed;
  const auto path = std::filesystem::canonical(directory, failed);
  const std::lock_guard lock(attempts().mutex);
  if (!failed) attempts().record_directories.insert(path);
}

void add_pin_record_directory_of(const std::string& file) {
  constexpr int kDepthMax = 3;  // groups/<id>/node.key
  std::error_code ignored;
  auto directory = std::filesystem::absolute(file, ignored).lexically_normal();
  for (int depth = 0; depth < kDepthMax; ++depth) {
    directory = directory.parent_path();
    if (std::filesystem::exists(directory / "config.ini", ignored)) add_pin_record_directory(directory);
  }
}

bool has_rejected_pin() {
  const std::lock_guard lock(attempts().mutex);
  return !attempts().rejecting.empty();
}

}  // namespace hanse
