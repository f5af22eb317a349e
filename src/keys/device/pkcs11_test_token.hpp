// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a token of SoftHSM (Debian's softhsm2) in a folder of its own. One at a time, since SoftHSM finds its
// tokens through the environment.
#pragma once

#include <cstdlib>
#include <string>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse {

class TestToken {
 public:
  static constexpr char kModule[] = "/usr/lib/softhsm/libsofthsm2.so", kPin[] = "s3cret-pin";

  // Under qemu the machine's SoftHSM is of another architecture than the test.
  static bool is_foreign() {
#ifdef __aarch64__
    return !std::filesystem::exists("/usr/lib/aarch64-linux-gnu/softhsm");
#else
    return false;
#endif
  }

  TestToken() {
    std::filesystem::create_directory(path("tokens"));
    write("softhsm2.conf", fmt::format("directories.tokendir = {}\nlog.level = ERROR\n", path("tokens")));
    write("pin", kPin);
    ::setenv("SOFTHSM2_CONF", path("softhsm2.conf").c_str(), 1);
    const std::string command =
        fmt::format("softhsm2-util --init-token --free --label 'the bank' --so-pin 123456 --pin {} >/dev/null", kPin);
    CHECK(std::system(command.c_str()) == 0);  // NOLINT(bugprone-command-processor): the text is constant
  }

  std::string path(std::string_view name) const { return folder_.path() / name; }
  void write(std::string_view name, std::string_view text) const {
    CHECK(write_small_file(path(name), text, kSecretMode, false).has_value());
  }
  std::string uri(std::string_view object) const {
    return fmt::format("pkcs11:token=the%20bank;object={}?module-path={}&pin-source={}", object, kModule, path("pin"));
  }

 private:
  TemporaryFolder folder_{"token"};
};

}  // namespace hanse
