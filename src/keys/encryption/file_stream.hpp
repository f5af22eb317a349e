// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and encrypts files of any size on disk.
#pragma once

#include <istream>

#include "keys/encryption/node_keys.hpp"

namespace hanse::encryption {

// Returns the header, or nothing if the file is not encrypted. Errors name the file: io, corrupt, newer_data.
Result<std::optional<Header>> header_of_file(const std::string& path);

// Atomically replaces a plain file with its encryption in the chunk layout. Errors name the file: io.
Result<void> encrypt_in_place(const std::string& path, const Key& key);

// Streams the plaintext of a file in the chunk layout, using the keys that apply to its path.
class DecryptedFile final : private std::streambuf {
 public:
  // Errors: io, corrupt, newer_data, and those of keys_for(); they name the file.
  static Result<std::unique_ptr<DecryptedFile>> open(const std::string& path);
  DecryptedFile(const DecryptedFile&) = delete;
  DecryptedFile& operator=(const DecryptedFile&) = delete;
  ~DecryptedFile() override;

  std::uint64_t size() const { return size_; }
  std::istream& stream() { return stream_; }
  const std::optional<Error>& error() const { return error_; }  // why the stream ended early
  Result<Bytes> read_all();

 private:
  DecryptedFile() = default;
  int_type underflow() override;

  std::string path_;
  int descriptor_ = -1;
  std::uint64_t size_ = 0;
  std::optional<Decryptor> decryptor_;
  std::optional<Error> error_;
  std::istream stream_{this};
};

}  // namespace hanse::encryption
