// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypted files of any size, by their paths.
#pragma once

#include <istream>

#include "keys/encryption/node_keys.hpp"

namespace hanse::encryption {

// None: the file does not begin like an encrypted one. Errors: io, corrupt, newer_data; they name the file.
Result<std::optional<Header>> header_of_file(const std::string& path);

// The content of a file of chunks, under the keys that hold for its path.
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
