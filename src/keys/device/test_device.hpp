// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a device of either suite with one key, whose mode can be switched (tests/device/switches.hpp).
#pragma once

#include "keys/device/device_key.hpp"
#include "keys/device/pkcs11_test_token.hpp"
#include "keys/device/pkcs11_token.hpp"
#include "keys/key_file.hpp"
#include "os/files.hpp"

namespace hanse {

class TestDevice {
 public:
  static constexpr std::chrono::milliseconds kPatient{60'000}, kImpatient{1'000};

  explicit TestDevice(Suite suite) {
    namespace fs = std::filesystem;
    fs::copy_file(fs::read_symlink("/proc/self/exe").parent_path() / "test-device.so", path("device.so"));
    write("pin", TestToken::kPin);
    const char* const key = suite == Suite::sm ? "sdf:index=1" : "pkcs11:object=key";
    reference_ = *parse_key_uri(fmt::format("{}?module-path={}&pin-source={}", key, path("device.so"), path("pin")));
    if (suite == Suite::sm) {
      write("key1.pem", to_pem(KeyPair::generate(suite)));
      write("password1", TestToken::kPin);
    } else {
      token_.emplace();
      CHECK(pkcs11_make_signing_key(reference_.uri, nullptr).has_value());
    }
    reference_.public_key = ask_public_key(reference_).value();
  }

  DeviceReference reference(std::chrono::milliseconds timeout = kPatient) const {
    DeviceReference out = reference_;
    out.uri.timeout = timeout;
    return out;
  }
  KeyPair key(std::chrono::milliseconds timeout = kPatient) const { return key_in_device(reference(timeout)); }
  void set_mode(std::string_view mode) const { write("mode", mode); }
  std::string path(std::string_view name) const { return folder_.path() / name; }
  void write(std::string_view name, std::string_view text) const {
    CHECK(write_small_file(path(name), text, kSecretMode, false).has_value());
  }

 private:
  TemporaryFolder folder_{"device"};
  std::optional<TestToken> token_;
  DeviceReference reference_;
};

}  // namespace hanse
