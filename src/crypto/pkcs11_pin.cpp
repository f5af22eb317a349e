// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/pkcs11_pin.hpp"

#include <openssl/crypto.h>

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>

#include "base/text_encoding.hpp"
#include "crypto/pem_file.hpp"
#include "crypto/suite.hpp"

namespace hanse {
namespace {

constexpr std::chrono::seconds kTurnWaitMax{10};  // a call that never returns must not keep all later ones out

struct Attempts {
  std::mutex mutex;
  std::condition_variable ended;
  std::set<std::string> busy;     // devices
  std::map<Hash, Error> refused;  // by device, PIN and the time of its file
};

// A device counts wrong PINs for the whole process. Never destroyed: a thread may outlive main() in a vendor's library.
Attempts& attempts() {
  static auto* const all = new Attempts;
  return *all;
}

Result<void> attempt(const std::string& device, const Hash& mark, const std::function<Result<void>()>& log_in) {
  Attempts& all = attempts();
  std::unique_lock lock(all.mutex);
  all.ended.wait_for(lock, kTurnWaitMax, [&] { return !all.busy.contains(device); });
  if (const auto known = all.refused.find(mark); known != all.refused.end()) return std::unexpected(known->second);
  all.busy.insert(device);
  lock.unlock();
  auto result = log_in();
  lock.lock();
  if (!result && result.error().code == Code::refused) all.refused[mark] = result.error();
  all.busy.erase(device);
  all.ended.notify_all();
  return result;
}

}  // namespace

Result<void> present_pin(const std::string& device, const std::string& pin_file,
                         const std::function<Result<void>(std::string_view pin)>& log_in) {
  std::error_code ignored;
  const auto saved_at = std::filesystem::last_write_time(pin_file, ignored).time_since_epoch().count();
  auto text = read_text_file(pin_file);
  if (!text) return fail(text.error().code, "the file of the PIN: {}", text.error().text);
  const std::string_view lines = trimmed(*text), pin = trimmed(lines.substr(0, lines.find('\n')));
  if (pin.empty()) return fail(Code::bad_config, "{} holds no PIN", pin_file);
  const Hash mark = Hasher(Suite::standard)
                        .update(as_bytes(fmt::format("{}\n{}\n", device, saved_at)))
                        .update(as_bytes(pin))
                        .finish();
  auto result = attempt(device, mark, [&]() -> Result<void> {
    auto answer = log_in(pin);
    if (answer || answer.error().code != Code::refused) return answer;
    return fail(Code::refused, "{}; the PIN of {} is not tried again until that file is saved anew",
                answer.error().text, pin_file);
  });
  OPENSSL_cleanse(text->data(), text->size());
  return result;
}

}  // namespace hanse
