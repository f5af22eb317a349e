// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/secret_input.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>

#include "base/text_encoding.hpp"
#include "keys/password.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::key_tools {
namespace {

Result<std::string> prompt_for(const std::string& prompt, bool is_new) {
  std::array<char, 1024> typed{};
  const int failed = EVP_read_pw_string(typed.data(), typed.size() - 1, (prompt + ": ").c_str(), is_new ? 1 : 0);
  ERR_clear_error();
  if (failed != 0)
    return fail(Code::bad_config, "{}: nothing was entered{}; enter it at a terminal, or use a file", prompt,
                is_new ? ", or the two entries differ" : "");
  std::string text = typed.data();
  OPENSSL_cleanse(typed.data(), typed.size());
  return text;
}

Result<std::string> read_standard_input() {
  std::string content(kSmallFileSizeMax + 1, '\0');
  std::cin.read(content.data(), static_cast<std::streamsize>(content.size()));
  content.resize(static_cast<std::size_t>(std::cin.gcount()));
  if (content.size() > kSmallFileSizeMax)
    return fail(Code::too_large, "standard input exceeds {} MiB", kSmallFileSizeMax >> 20);
  return content;
}

// A user may have pasted the secret itself, which the error must not repeat.
Result<std::string> read_secret_file(const std::string& file) {
  constexpr std::size_t kSecretSizeMin = 32, kSpaceCountMin = 11;
  const bool is_hex = file.size() >= kSecretSizeMin && file.find_first_not_of("0123456789abcdefABCDEFx") == file.npos;
  std::error_code ignored;
  if ((is_hex || static_cast<std::size_t>(std::ranges::count(file, ' ')) >= kSpaceCountMin) &&
      !std::filesystem::exists(file, ignored))
    return fail(Code::bad_config,
                "do not pass a secret on the command line: other users can see it, and it stays in the shell history; "
                "use a file, or omit the argument to be prompted");
  return read_small_file(file);
}

}  // namespace

Result<SecretInput> read_secret(const std::string& file, const std::string& prompt) {
  if (file.empty()) return SecretInput{"the input", TRY(prompt_for(prompt, false))};
  const std::string origin = file == kStandardStream ? "standard input" : printable(file);
  std::string content = TRY(file == kStandardStream ? read_standard_input() : read_secret_file(file));
  if (!is_der(content)) content = TRY(decode_text(content, origin));
  return SecretInput{origin, std::move(content)};
}

Result<std::string> read_passphrase(const PassphraseSource& source, bool is_new) {
  if (source.should_prompt) return prompt_for("Passphrase", is_new);
  if (source.file.empty()) return std::string();
  return TRY(read_password(source.file, is_new)).text;
}

Result<void> write_new_secret(const std::string& file, std::string_view content) {
  std::error_code ignored;
  if (std::filesystem::exists(file, ignored)) return fail(Code::in_use, "{} already exists", file);
  return write_small_file(file, content, kSecretMode);
}

}  // namespace hanse::key_tools
