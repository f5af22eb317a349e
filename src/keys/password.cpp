// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/password.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <array>

#include "base/text_encoding.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

std::string first_line(const std::string& text) { return text.substr(0, text.find_first_of("\r\n")); }

}  // namespace

Result<Password> read_password(const std::string& file, bool is_new) {
  if (!file.empty()) {
    const auto saved = TRY(read_small_file(file));
    const auto text = TRY(decode_text(saved, file));
    return Password{first_line(text), first_line(saved)};
  }
  std::array<char, 256> typed{};
  const int failed = EVP_read_pw_string(typed.data(), typed.size() - 1, "Password: ", is_new ? 1 : 0);
  ERR_clear_error();
  if (failed) return fail(Code::bad_config, "cannot read a password from the terminal; use --password-file");
  Password password{typed.data(), typed.data()};
  OPENSSL_cleanse(typed.data(), typed.size());
  return password;
}

}  // namespace hanse
