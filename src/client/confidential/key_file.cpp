// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/key_file.hpp"

#include "base/lower_case.hpp"
#include "client/key_tools/key_files.hpp"

namespace hanse::wallet {

Result<confidential::Point> create_key_file(const std::string& file, const std::string& password_file) {
  if (!in_lower_case(file).ends_with(".json"))
    return fail(Code::bad_key, "{}: the extension must be .json, because the key is stored as an encrypted keystore",
                file);
  const KeyPair seed = KeyPair::generate(Suite::standard);
  TRY(key_tools::write_key(file, seed, password_file));
  return confidential::SecretKey::from_seed(seed.secret).public_key();
}

Result<confidential::SecretKey> load_key(const std::string& file, const std::string& password_file) {
  const KeyPair seed = TRY(key_tools::read_key(file, Suite::standard, password_file));
  if (seed.device) return fail(Code::bad_key, "{}: a hardware key cannot be used as an encryption key", file);
  return confidential::SecretKey::from_seed(seed.secret);
}

Result<void> check_keys_differ(const confidential::SecretKey& key, const KeyPair& signer) {
  if (confidential::SecretKey::from_seed(signer.secret).public_key() != key.public_key()) return {};
  return fail(Code::bad_key,
              "the encryption key must differ from the signing key; create one with `hanse confidential new-key`");
}

}  // namespace hanse::wallet
