// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse crypto: the client's side of the privacy contracts (docs/reference/privacy-formats.md). No verb talks to a
// node. What a verb prints as text is what the contract takes, and what another verb reads from a file.
#pragma once

#include <vector>

#include "cli/command.hpp"
#include "computing/privacy/random_source.hpp"

namespace hanse::cli {

void add_crypto(Commands& commands);

struct PrivacyOptions {
  std::string folder, key_file, ring_file, parameters_file;
  std::string file;  // the one that a verb reads or writes beside its key; "-" reads standard input
  std::string value_file = "-";
  std::vector<std::string> files, bases;
  std::string message, kind, public_key, proof;
  unsigned modulus_bits = 2048, field_bits = 1536, position = 0;
};

// privacy_files.cpp
Bytes system_random(std::size_t size);
// Splits a text file, or standard input for "-", at whitespace. Errors: io, too_large, bad_encoding.
Result<std::vector<std::string>> read_words(const std::string& path);
// Reads a file without its whitespace, because email wraps long lines.
Result<std::string> read_joined(const std::string& path);
Result<void> write_new_secret(const std::string& path, std::string_view text);  // it never replaces a file
// Renders the bare value as text, and an object with one member as JSON.
Answer single_value(std::string_view name, const std::string& value);

// Reads a file for a decoder, whose error then names the file.
template <class Decode>
auto read_decoded(const std::string& path, const Decode& decode) -> decltype(decode(std::string())) {
  const auto text = read_joined(path);
  if (!text) return pass(text);
  auto decoded = decode(*text);
  if (!decoded) return fail(decoded.error(), "{}: {}", path, decoded.error().text);
  return decoded;
}

// privacy_paillier.cpp
Result<Answer> paillier_new(const PrivacyOptions& options);
Result<Answer> paillier_encrypt(const PrivacyOptions& options);
Result<Answer> paillier_add(const PrivacyOptions& options);
Result<Answer> paillier_decrypt(const PrivacyOptions& options);

// privacy_signatures.cpp
Result<Answer> group_signature_new(const PrivacyOptions& options);
Result<Answer> group_signature_join(const PrivacyOptions& options);
Result<Answer> group_signature_sign(const PrivacyOptions& options);
Result<Answer> group_signature_verify(const PrivacyOptions& options);
Result<Answer> group_signature_open(const PrivacyOptions& options);
Result<Answer> ring_parameters(const PrivacyOptions& options);
Result<Answer> ring_new(const PrivacyOptions& options);
Result<Answer> ring_verify(const PrivacyOptions& options);

// privacy_proofs.cpp
Result<Answer> zkp_commit(const PrivacyOptions& options);
Result<Answer> zkp_prove(const PrivacyOptions& options);
Result<Answer> zkp_verify(const PrivacyOptions& options);
Result<Answer> vrf_new(const PrivacyOptions& options);
Result<Answer> vrf_prove(const PrivacyOptions& options);
Result<Answer> vrf_verify(const PrivacyOptions& options);

}  // namespace hanse::cli
