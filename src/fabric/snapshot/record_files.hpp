// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The binary files of a snapshot. Each begins with the byte 1. Numbers are varints, and a string has its length in
// front. The writer and the reader keep their first error, so callers check once, at the end.
#pragma once
#include <openssl/evp.h>

#include <fstream>
#include <memory>

#include "base/result.hpp"
#include "crypto/x509/x509_text.hpp"
#include "keys/encryption/encrypted_file.hpp"

namespace hanse::fabric {

class StreamingSha256 {
 public:
  StreamingSha256();
  void add(std::string_view bytes);
  std::string finish();  // Returns the 32 raw bytes.

 private:
  OpensslHandle<EVP_MD_CTX, EVP_MD_CTX_free> context_;
};

class RecordWriter {
 public:
  explicit RecordWriter(std::string path, const encryption::Key* key = nullptr);  // A key encrypts the file.

  void write_number(std::uint64_t number);
  void write_string(std::string_view bytes);
  Result<std::string> finish();  // Syncs the file and returns the SHA-256 of its plaintext. Errors: io.

 private:
  void append(std::string_view bytes);
  void store(std::string_view bytes);

  const std::string path_;
  std::ofstream file_;
  std::optional<encryption::Encryptor> encryptor_;
  StreamingSha256 hash_;
  int error_ = 0;
};

class RecordReader {
 public:
  // A null `input` stands for a file that is absent, from which read_number() returns 0.
  RecordReader(std::string name, std::unique_ptr<std::istream> input);

  // After an error, these return 0 and "".
  std::uint64_t read_number();
  std::string read_string();
  bool has_failed() const { return problem_ != nullptr; }
  Result<void> finish();  // Fails with corrupt after an error, or if bytes are left.

 private:
  const std::string name_;
  const std::unique_ptr<std::istream> input_;
  const char* problem_ = nullptr;
};

}  // namespace hanse::fabric
