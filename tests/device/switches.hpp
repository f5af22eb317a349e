// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A device for tests, as one library with both interfaces. Each copy of the library is a device, and the folder of that
// copy is its state. Every call reads the file `mode` there:
//   (none)      it works
//   slow MS     a signature takes so much longer
//   gone        calls fail, and earlier handles of SDF stay unknown
//   block       calls wait until the mode is another one
//   hang        calls that begin in this mode never return
//   wrong       signatures have one bit changed
// Only for PKCS#11:
//   final-try   the token reports that one more wrong PIN locks it
//   vendor-code a wrong PIN gets a vendor-defined error
//   cut         like `gone`, and the token stays away until C_Initialize is called in another mode
//   cloudhsm    AES-GCM requires a nonce of zeros, and overwrites it
//   zero-nonce  AES-GCM requires a nonce of zeros, and uses it
//   luna        AES-GCM requires an empty nonce, and appends one of 16 bytes to its output
// Each wrong PIN or password adds a line to the file `refused`.
#pragma once

#include <dlfcn.h>

#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>

namespace test_device {

inline std::filesystem::path folder() {
  static const char anchor = 0;
  Dl_info library{};
  ::dladdr(&anchor, &library);
  return std::filesystem::path(library.dli_fname).parent_path();
}

struct Mode {
  std::string name;
  int delay_ms = 0;
};

inline std::atomic<int> outages = 0;  // calls that found it gone

// Once the call may go on.
inline Mode enter() {
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(10))) {
    Mode mode;
    std::ifstream(folder() / "mode") >> mode.name >> mode.delay_ms;
    while (mode.name == "hang") std::this_thread::sleep_for(std::chrono::hours(1));
    if (mode.name == "gone") ++outages;
    if (mode.name != "block") return mode;
  }
}

inline void finish_signature(const Mode& mode, unsigned char& last_byte) {
  std::this_thread::sleep_for(std::chrono::milliseconds(mode.delay_ms));
  if (mode.name == "wrong") last_byte ^= 1;
}

}  // namespace test_device
