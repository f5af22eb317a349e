// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A key that a device keeps (docs/KEYS.md). Each session with the device has a thread, so several signatures are made
// at once and no caller waits inside the vendor's library. Every signature is verified before anybody gets it.
//
// A call that fails on a fresh session, or outlasts the URI's timeout, is trouble: all who wait are told, and new
// requests are refused at once. Probes go on, and the first that succeeds ends the trouble. A thread that does not come
// back from the library is left there and replaced, ever more slowly and up to a bound. Nothing is loaded or started
// before the first request or watch(). Any thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <type_traits>

#include "keys/device/device_reference.hpp"

namespace hanse {

class DeviceKey {
 public:
  static constexpr std::size_t kWaitingMax = 4096;  // then rate_limited, as after waiting for longer than the timeout

  enum class Urgency : std::uint8_t { first, later };  // `later` takes a session that `first` does not need
  // Called once, under no lock: on one of the key's threads, or by request() itself. It must not block.
  using Done = std::move_only_function<void(Result<Bytes>)>;

  struct Status {
    std::optional<Error> trouble;
    std::uint64_t signatures = 0, failures = 0;  // of requests and probes; a failure also counts when a retry mends it
    std::uint64_t busy_us = 0;                   // that these signatures took
  };

  // With `refusal` the library is never loaded, and that is its trouble from the start.
  explicit DeviceKey(DeviceReference reference, std::optional<Error> refusal = {});
  ~DeviceKey();  // those who wait are told; it waits for calls under way, at most for the timeout
  DeviceKey(const DeviceKey&) = delete;
  DeviceKey& operator=(const DeviceKey&) = delete;

  const DeviceReference& reference() const;
  Status status() const;
  void watch();  // probes begin, also while nobody asks

  void request(const Hash& digest, Urgency urgency, Done done);
  Result<Bytes> sign(const Hash& digest);  // waits: twice the timeout at most
  Result<void> probe();                    // likewise, for a digest that means nothing

  // For hanse::sign(), which has no error: a failure gives zeros, which hold for nobody, and is kept for this thread.
  Bytes sign_or_zeros(const Hash& digest);
  std::optional<Error> take_failure();

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;  // second owners: its threads, which may stay in the library for ever
};

KeyPair key_in_device(DeviceReference reference, std::optional<Error> refusal = {});
Result<PublicKey> ask_public_key(const DeviceReference& reference);  // asks the device, and waits

// What `make` returns, which calls sign() with that key; or why the key's device gave no signature.
template <class Make>
Result<std::invoke_result_t<Make>> signed_with(const KeyPair& key, Make make) {
  if (!key.device) return make();
  key.device->take_failure();
  auto made = make();
  if (auto failure = key.device->take_failure()) return std::unexpected(std::move(*failure));
  return made;
}

inline Result<Bytes> try_sign(const KeyPair& key, const Hash& digest) {
  return key.device ? key.device->sign(digest) : sign(key, digest);
}

}  // namespace hanse
