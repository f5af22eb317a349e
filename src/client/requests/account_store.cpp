// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/account_store.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "access/sdk/keystore_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/test_accounts.hpp"
#include "keys/device/device_reference.hpp"
#include "keys/pem_file.hpp"
#include "keys/pkcs12_file.hpp"
#include "os/directories.hpp"

namespace hanse::client {
namespace {

namespace fs = std::filesystem;

std::string file_of(const std::string& folder, const Address& address) {
  return (fs::path(folder) / (to_hex0x(address) + ".pem")).string();
}

}  // namespace

std::string default_account_folder() {
  const char* home = std::getenv("HOME");
  return (fs::path(home ? home : ".") / ".hanse" / "accounts").string();
}

Result<StoredAccount> store_account(const std::string& folder, const KeyPair& key) {
  const Address address = address_of(key.suite, key.public_key);
  StoredAccount account{address, key.suite, file_of(folder, address)};
  std::error_code failed;
  if (fs::exists(account.file, failed)) return fail(Code::in_use, "{} already exists", account.file);
  TRY(make_directories(folder));
  fs::permissions(folder, fs::perms::owner_all, failed);
  TRY(save_key_file(account.file, key));
  return account;
}

Result<std::vector<StoredAccount>> list_accounts(const std::string& folder) {
  std::vector<StoredAccount> accounts;
  std::error_code failed;
  if (!fs::exists(folder, failed)) return accounts;
  for (const auto& entry : fs::directory_iterator(folder, failed)) {
    if (entry.path().extension() != ".pem") continue;
    const auto key = TRY(load_key_file(entry.path().string()));
    accounts.push_back({address_of(key.suite, key.public_key), key.suite, entry.path().string()});
  }
  if (failed) return fail(Code::io, "cannot read {}: {}", folder, failed.message());
  std::ranges::sort(accounts, {}, &StoredAccount::address);
  return accounts;
}

Result<KeyPair> parse_key(std::string_view text, Suite suite, std::string_view password) {
  if (is_der(text)) return key_from_pkcs12(as_bytes(text), password);
  if (text.find("-----BEGIN") != text.npos) return key_from_pem(text, password);
  text = trimmed(text);
  if (text.starts_with('{')) return sdk::key_from_keystore(text, password, suite);
  const auto secret = fixed_from_hex<SecretKey::kSize>(text);
  if (!secret) return fail(Code::bad_key, "unknown key format: expected PEM, PKCS#12, a keystore or 64 hex digits");
  return KeyPair::from_secret(suite, *secret);
}

bool needs_password(std::string_view text) {
  if (is_device_reference(text)) return false;
  return is_der(text) || trimmed(text).starts_with('{') || text.find("ENCRYPTED") != text.npos;
}

Result<std::string> format_key(const std::string& file, const KeyPair& key, std::string_view password) {
  if (key.device) return fail(Code::bad_key, "cannot export a key that is stored in a hardware device");
  const std::string ending = fs::path(file).extension().string();
  if (ending == ".pem") return to_pem(key, password);
  if (ending != ".p12" && ending != ".pfx" && ending != ".json")
    return fail(Code::bad_key, "{}: the extension must be .pem, .p12 (PKCS#12) or .json (Ethereum keystore)", file);
  if (password.empty()) return fail(Code::bad_key, "{}: this format requires a password", file);
  return ending == ".json" ? sdk::to_keystore(key, password) : to_pkcs12(key, password);
}

Result<KeyPair> find_account(const std::string& folder, const std::string& name, Suite suite) {
  if (name.size() == 5 && name.starts_with("test") && name[4] >= '0' && name[4] <= '9')
    return parse_key(kTestAccountSecrets[name[4] - '0'], suite);
  if (const auto address = fixed_from_hex<Address::kSize>(name)) {
    const std::string file = file_of(folder, *address);
    std::error_code failed;
    if (!fs::exists(file, failed))
      return fail(Code::not_found, "account {} not found in {}; see `hanse account list`", name, folder);
    return load_key_file(file);
  }
  if (fixed_from_hex<SecretKey::kSize>(name))
    return fail(Code::bad_key,
                "do not pass a private key on the command line: other users can see it, and it stays in the shell "
                "history; use a key file or `hanse account import`");
  std::error_code ignored;
  if (!fs::exists(name, ignored))
    return fail(Code::io, "unknown account {}: expected a key file, a {}-digit address, or test0 to test9", name,
                2 * Address::kSize);
  auto key = load_key_file(name);
  if (key || key.error().code == Code::io) return key;
  return fail(key.error(), "{}; for other formats and encrypted keys, run `hanse account import {}`", key.error().text,
              name);
}

}  // namespace hanse::client
