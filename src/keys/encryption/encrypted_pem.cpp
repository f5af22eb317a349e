// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/encrypted_pem.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "keys/encryption/node_keys.hpp"
#include "os/files.hpp"

namespace hanse::encryption {
namespace {

namespace fs = std::filesystem;

// Older releases reject this format because of the word ENCRYPTED.
constexpr std::string_view kPemBegin = "-----BEGIN HANSE ENCRYPTED KEY-----",
                           kPemEnd = "-----END HANSE ENCRYPTED KEY-----";
constexpr std::size_t kLineSize = 64;

}  // namespace

bool is_encrypted_pem(std::string_view text) { return text.contains(kPemBegin); }

bool has_open_private_key(std::string_view text) {
  return text.contains("PRIVATE KEY-----") && !text.contains("ENCRYPTED");
}

std::string encrypt_pem(const Key& key, std::string_view pem) {
  const std::string digits = to_hex(encrypt(key, as_bytes(pem)));
  std::string text = fmt::format("{}\n", kPemBegin);
  for (std::size_t at = 0; at < digits.size(); at += kLineSize) text += digits.substr(at, kLineSize) + '\n';
  return fmt::format("{}{}\n", text, kPemEnd);
}

Result<Bytes> encrypted_bytes_in(std::string_view text) {
  const std::size_t begin = text.find(kPemBegin);
  const std::size_t end = begin == text.npos ? begin : text.find(kPemEnd, begin + kPemBegin.size());
  if (end == text.npos) return fail(Code::corrupt, "the END line is missing");
  std::string digits(text.substr(begin + kPemBegin.size(), end - begin - kPemBegin.size()));
  std::erase_if(digits, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  auto bytes = from_hex(digits);
  if (!bytes) return fail(Code::corrupt, "{}", bytes.error().text);
  return bytes;
}

Result<std::string> decrypt_pem(const std::string& path, std::string_view text) {
  const auto keys = TRY(keys_for(path));
  const auto stored = encrypted_bytes_in(text);
  const auto pem = stored ? decrypt(keys.ring, *stored) : stored;
  if (!pem) return fail(Code::bad_key, "{}", keys.explain(path, pem.error()).text);
  return std::string(as_text(*pem));
}

Result<std::string> as_stored(const std::string& path, std::string_view text) {
  const auto file = has_open_private_key(text) ? keys_file_of(path) : std::nullopt;
  if (!file && has_open_private_key(text) && is_encrypted_pem(read_small_file(path).value_or("")))
    return pass(keys_for(path));  // its encryption.ini is missing
  if (!file) return std::string(text);
  std::error_code ignored;
  const fs::path inside =
      fs::absolute(path, ignored).lexically_normal().lexically_relative(fs::path(*file).parent_path());
  // Skip service directories: they are created inside the node's directory, at first without a config.ini, and may be
  // moved to another machine.
  if (const fs::path top = *inside.begin();
      top != "conf" && top != "groups" && top != "site" && top != "fabric-keys" && top != inside)
    return std::string(text);
  const auto keys = TRY(load_node_keys(*file));
  return encrypt_pem(keys.ring.front(), text);
}

}  // namespace hanse::encryption
