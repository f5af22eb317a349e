// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/pem_file.hpp"

#include "keys/encryption/encrypted_pem.hpp"
#include "os/files.hpp"

namespace hanse {

Result<std::string> read_pem_file(const std::string& path) {
  auto text = read_text_file(path);
  if (text && encryption::is_encrypted_pem(*text)) return encryption::decrypt_pem(path, *text);
  if (!text || text->find("-----BEGIN ") != text->npos) return text;
  if (is_der(*text))
    return fail(
        Code::bad_encoding,
        "{0} is in binary form (DER), and PEM is wanted: `openssl x509 -inform DER -in {0}` prints a certificate "
        "as PEM, `openssl pkey -inform DER -in {0}` a key",
        path);
  return fail(Code::bad_encoding, "{} is not PEM: a line like -----BEGIN CERTIFICATE----- is missing", path);
}

Result<std::string> read_open_key_file(const std::string& path) {
  auto pem = read_pem_file(path);
  if (!pem || pem->find("ENCRYPTED") == pem->npos) return pem;
  return fail(
      Code::bad_key,
      "{0} is encrypted, and nobody is asked for its password here: `openssl pkey -in {0} -out FILE` writes the "
      "key without one",
      path);
}

bool is_der(std::string_view saved) { return saved.size() > 2 && saved[0] == 0x30 && (saved[1] & 0x80) != 0; }

}  // namespace hanse
