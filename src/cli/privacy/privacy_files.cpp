// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>
#include <openssl/rand.h>

#include <cstdio>
#include <filesystem>
#include <sstream>

#include "base/check.hpp"
#include "base/text_encoding.hpp"
#include "cli/privacy/privacy_command.hpp"
#include "codec/json_writer.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

Result<std::string> read_standard_input() {
  std::string saved(kSmallFileSizeMax + 1, '\0');
  saved.resize(std::fread(saved.data(), 1, saved.size(), stdin));
  if (saved.size() > kSmallFileSizeMax)
    return fail(Code::too_large, "standard input exceeds {} MiB", kSmallFileSizeMax >> 20);
  return decode_text(saved, "standard input");
}

}  // namespace

Bytes system_random(std::size_t size) {
  Bytes bytes(size);
  const int done = RAND_priv_bytes(bytes.data(), static_cast<int>(size));
  CHECK(done == 1);
  return bytes;
}

Result<std::vector<std::string>> read_words(const std::string& path) {
  const auto text = TRY(path == "-" ? read_standard_input() : read_text_file(path));
  std::istringstream stream(text);
  std::vector<std::string> words;
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";  // concatenated files may each have one
  for (std::string word; stream >> word;)
    words.push_back(word.substr(word.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0));
  if (words.empty()) return fail(Code::bad_encoding, "{} is empty", path == "-" ? "standard input" : path);
  return words;
}

Result<std::string> read_joined(const std::string& path) {
  const auto words = TRY(read_words(path));
  return fmt::format("{}", fmt::join(words, ""));
}

Result<void> write_new_secret(const std::string& path, std::string_view text) {
  if (path == "-") return fail(Code::bad_request, "cannot write a secret to standard output; specify a file");
  if (std::error_code ignored; std::filesystem::exists(path, ignored))
    return fail(Code::io, "{} already exists; remove it or choose another file", path);
  return write_small_file(path, fmt::format("{}\n", text), kSecretMode);
}

Answer single_value(std::string_view name, const std::string& value) {
  return {value, JsonWriter().begin_object().key(name).text(value).end_object().take()};
}

}  // namespace hanse::cli
