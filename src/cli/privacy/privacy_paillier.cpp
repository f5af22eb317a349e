// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse crypto paillier. The keys are RSA's, in PEM, as FISCO BCOS's paillier-lib keeps them.
#include <openssl/core_names.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include "base/hex.hpp"
#include "cli/privacy/privacy_command.hpp"
#include "computing/privacy/paillier.hpp"
#include "crypto/openssl_handle.hpp"
#include "keys/pem_file.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

using RsaKey = OpensslHandle<EVP_PKEY, EVP_PKEY_free>;
using PemBuffer = OpensslHandle<BIO, BIO_free>;

std::string pem_of_rsa(const RsaKey& key, bool is_secret) {
  const PemBuffer buffer(BIO_new(BIO_s_mem()));
  if (is_secret) PEM_write_bio_PrivateKey(buffer.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  else PEM_write_bio_PUBKEY(buffer.get(), key.get());
  char* text = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(buffer.get(), &text));
  return {text, size};
}

Result<RsaKey> read_rsa_key(const std::string& path) {
  const auto pem = TRY(read_open_key_file(path));
  const PemBuffer buffer(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  RsaKey key((pem.contains("PRIVATE KEY") ? PEM_read_bio_PrivateKey : PEM_read_bio_PUBKEY)(buffer.get(), nullptr,
                                                                                           nullptr, nullptr));
  ERR_clear_error();
  if (!key || EVP_PKEY_is_a(key.get(), "RSA") != 1)
    return fail(Code::bad_key, "{} is not a Paillier key; create one with `hanse crypto paillier new`", path);
  return key;
}

// Returns a parameter of the key, or zero if it is missing.
privacy::BigNumber number_of_rsa(const RsaKey& key, const char* name) {
  BIGNUM* read = nullptr;
  if (EVP_PKEY_get_bn_param(key.get(), name, &read) != 1) return 0;
  const OpensslHandle<BIGNUM, BN_clear_free> number(read);
  Bytes bytes(static_cast<std::size_t>(BN_num_bytes(read)));
  BN_bn2bin(read, bytes.data());
  return privacy::from_big_endian(bytes);
}

Result<privacy::BigNumber> read_plaintext(const std::string& path) {
  constexpr std::size_t kBitsMax = 4096;
  const auto words = read_words(path);
  if (!words && words.error().code == Code::io)
    return fail(Code::io, "{}; pass the value in a file or on standard input", words.error().text);
  if (!words) return pass(words);
  std::string_view digits = words->front();
  const bool is_negative = digits.starts_with('-');
  if (is_negative || digits.starts_with('+')) digits.remove_prefix(1);
  while (digits.size() > 1 && digits[0] == '0') digits.remove_prefix(1);
  const auto number = privacy::from_decimal(digits, kBitsMax);
  if (!number || words->size() > 1) return fail(Code::bad_request, "the value must be a single decimal integer");
  return is_negative ? privacy::BigNumber(-*number) : *number;
}

Result<Answer> ciphertext_answer(const Result<Bytes>& ciphertext) {
  if (!ciphertext) return pass(ciphertext);
  std::string digits = to_hex(*ciphertext);
  for (char& digit : digits) digit = static_cast<char>(std::toupper(digit));
  return single_value("ciphertext", digits);
}

}  // namespace

Result<Answer> paillier_new(const PrivacyOptions& options) {
  TRY(node::write_folder(options.folder, true, [&](node::FolderWriter& writer) -> Result<void> {
    const RsaKey key(EVP_RSA_gen(options.modulus_bits));
    if (!key) return fail(Code::internal, "key generation failed: {}", take_openssl_reason());
    writer.file("secret.pem", pem_of_rsa(key, true), kSecretMode);
    writer.file("public.pem", pem_of_rsa(key, false), kPublicMode);
    return {};
  }));
  return Answer{fmt::format("Encrypt with {0}/public.pem and decrypt with {0}/secret.pem.", options.folder),
                single_value("folder", options.folder).json};
}

Result<Answer> paillier_encrypt(const PrivacyOptions& options) {
  const auto key = TRY(read_rsa_key(options.key_file));
  const auto value = TRY(read_plaintext(options.value_file));
  return ciphertext_answer(privacy::paillier::encrypt(number_of_rsa(key, OSSL_PKEY_PARAM_RSA_N), value, system_random));
}

Result<Answer> paillier_add(const PrivacyOptions& options) {
  auto sum = read_decoded(options.files.front(), [](std::string_view text) -> Result<Bytes> {
    auto first = from_hex(text);
    const auto doubled = first ? privacy::paillier::add(*first, *first) : first;  // validates the first file
    return doubled ? first : doubled;
  });
  for (std::size_t i = 1; sum && i < options.files.size(); ++i) {
    const auto next = TRY(read_decoded(options.files[i], from_hex));
    sum = privacy::paillier::add(*sum, next);
    if (!sum) return fail(sum.error(), "cannot add {}: {}", options.files[i], sum.error().text);
  }
  return ciphertext_answer(sum);
}

Result<Answer> paillier_decrypt(const PrivacyOptions& options) {
  const auto key = TRY(read_rsa_key(options.key_file));
  const privacy::paillier::SecretKey secret{number_of_rsa(key, OSSL_PKEY_PARAM_RSA_FACTOR1),
                                            number_of_rsa(key, OSSL_PKEY_PARAM_RSA_FACTOR2)};
  if (secret.p < 2 || secret.q < 2)
    return fail(Code::bad_key, "{} is a public key; specify the private key", options.key_file);
  const auto ciphertext = TRY(read_decoded(options.file, from_hex));
  const auto value = TRY(privacy::paillier::decrypt(secret, ciphertext));
  return single_value("value", value.get_str());
}

}  // namespace hanse::cli
