// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/key_files.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "client/key_tools/secret_input.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/password.hpp"
#include "os/files.hpp"

namespace hanse::key_tools {
namespace {

// Another tool may have encrypted the key with the password file's exact bytes, or without its outer whitespace.
Result<KeyPair> decrypt_key(const std::string& text, Suite suite, const std::string& password_file) {
  if (!client::needs_password(text)) return client::parse_key(text, suite);
  const auto password = TRY(read_password(password_file, false));
  auto key = client::parse_key(text, suite, password.text);
  for (const std::string_view variant : {std::string_view(password.saved), trimmed(password.text)})
    if (!key && variant != password.text)
      if (auto opened = client::parse_key(text, suite, variant)) return opened;
  if (!key && !is_utf8(password.text))
    return fail(key.error(), "{}; {} is not UTF-8: if the password contains non-ASCII characters, save it as UTF-8",
                key.error().text, password_file);
  return key;
}

bool is_hex_file(const std::string& file) {
  return in_lower_case(std::filesystem::path(file).extension().string()) == ".hex";
}

bool requires_password(std::string_view extension) {
  return extension == ".p12" || extension == ".pfx" || extension == ".json";
}

Result<std::string> encode_key(const KeyPair& key, bool is_encrypted, const KeyCopy& copy) {
  const auto& [file, password_file, is_unencrypted] = copy;
  const bool keeps_encryption = is_encrypted && !is_unencrypted;
  if (key.device) return fail(Code::bad_key, "cannot export a key that is stored in a hardware device");
  std::filesystem::path name = file;
  const std::string extension = in_lower_case(name.extension().string());
  if (is_hex_file(file)) {
    if (!password_file.empty()) return fail(Code::bad_key, "{}: a hex file cannot be protected by a password", file);
    if (keeps_encryption)
      return fail(Code::bad_key, "{}: the key is encrypted, and a hex file cannot be; to decrypt it, add --unencrypted",
                  file);
    return to_hex0x(key.secret) + "\n";
  }
  if (!requires_password(extension) && extension != ".pem")
    return fail(Code::bad_key, "{}: the extension must be .pem, .p12 (PKCS#12), .json (Ethereum keystore) or .hex",
                file);
  std::string password;
  if (!is_unencrypted && (is_encrypted || !password_file.empty() || requires_password(extension)))
    password = TRY(read_password(password_file, true)).text;
  if (keeps_encryption && password.empty())
    return fail(Code::bad_key, "{}: the password is empty; to decrypt the key, add --unencrypted", file);
  return client::format_key(name.replace_extension(extension), key, password);
}

Result<client::StoredAccount> write_copy(const KeyPair& key, bool is_encrypted, const KeyCopy& copy) {
  std::error_code ignored;
  if (std::filesystem::exists(copy.file, ignored))
    return fail(Code::in_use, "{} already exists", copy.file);  // before any prompt
  TRY(write_new_secret(copy.file, TRY(encode_key(key, is_encrypted, copy))));
  return client::StoredAccount{address_of(key.suite, key.public_key), key.suite, copy.file};
}

Result<KeyPair> parse_input(const SecretInput& input, Suite suite, const std::string& password_file) {
  auto key = decrypt_key(input.content, suite, password_file);
  if (!key) return fail(key.error(), "{}: {}", input.origin, key.error().text);
  return key;
}

}  // namespace

Result<KeyPair> read_key(const std::string& file, Suite suite, const std::string& password_file) {
  return parse_input(TRY(read_secret(file, "Private key in hex")), suite, password_file);
}

Result<client::StoredAccount> write_key(const std::string& file, const KeyPair& key, const std::string& password_file) {
  return write_copy(key, false, {file, password_file});
}

Result<client::StoredAccount> convert_key(const std::string& input, Suite suite, const std::string& password_file,
                                          KeyCopy copy) {
  const SecretInput source = TRY(read_secret(input, "Private key in hex"));
  const KeyPair key = TRY(parse_input(source, suite, password_file));
  const bool is_encrypted = client::needs_password(source.content);
  if (is_encrypted && copy.password_file.empty() && !is_hex_file(copy.file)) copy.password_file = password_file;
  return write_copy(key, is_encrypted, copy);
}

Result<client::StoredAccount> export_key(const std::string& directory, const std::string& name, Suite suite,
                                         const KeyCopy& copy) {
  const KeyPair key = TRY(client::find_account(directory, name, suite));
  return write_copy(key, encryption::is_encrypted_pem(read_text_file(name).value_or("")), copy);
}

Result<client::StoredAccount> ensure_stored(const std::string& directory, const KeyPair& key) {
  auto stored = client::store_account(directory, key);
  if (stored || stored.error().code != Code::in_use) return stored;
  const Address address = address_of(key.suite, key.public_key);
  const std::string file = std::filesystem::path(directory) / (to_hex0x(address) + ".pem");
  const auto existing = load_key_file(file);
  if (existing && existing->public_key == key.public_key) return client::StoredAccount{address, key.suite, file};
  return fail(Code::in_use, "{} exists but does not contain this key; move it away and try again", file);
}

}  // namespace hanse::key_tools
