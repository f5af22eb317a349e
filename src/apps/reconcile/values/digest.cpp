// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/digest.hpp"

#include <openssl/evp.h>
#include <xxhash.h>

#include <fstream>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::reconcile {

std::string sha256_of_text(std::string_view text) {
  Hash digest;
  CHECK(EVP_Digest(text.data(), text.size(), digest.bytes.data(), nullptr, EVP_sha256(), nullptr) == 1);
  return to_hex(digest);
}

Result<std::string> sha256_of_file(const std::string& path) {
  const OpensslHandle<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  CHECK(context && EVP_DigestInit(context.get(), EVP_sha256()) == 1);
  std::ifstream file(path, std::ios::binary);
  std::string buffer(std::size_t{1} << 16, '\0');
  while (file) {
    file.read(buffer.data(), std::ssize(buffer));
    CHECK(EVP_DigestUpdate(context.get(), buffer.data(), static_cast<std::size_t>(file.gcount())) == 1);
  }
  if (file.bad() || !file.eof()) return fail(Code::io, "cannot read {}", printable(path));
  Hash digest;
  CHECK(EVP_DigestFinal(context.get(), digest.bytes.data(), nullptr) == 1);
  return to_hex(digest);
}

std::uint64_t stable_hash(std::string_view bytes, std::uint64_t seed) {
  return XXH3_64bits_withSeed(bytes.data(), bytes.size(), seed);
}

}  // namespace hanse::reconcile
