// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The format of encrypted files (docs/internals/storage/encryption.md). Each file has its own key, derived from a
// random salt in its header, and the nonce of a chunk or frame is its offset. One Encryptor writes a file once, from
// the start. A file truncated by a crash is never appended to, so no nonce is reused.
//
// Error texts do not name the file. about_file() adds its name.
#pragma once

#include <functional>
#include <memory>

#include "keys/encryption/key_ring.hpp"

namespace hanse::encryption {

enum class Layout : std::uint8_t {
  chunks = 1,  // of one size, so that any part can be read; the file counts once it is finished
  frames = 2,  // one for each write; the file counts after each of them, and a crash may tear the last
};

constexpr std::string_view kEncryptedMagic = "HANSEENC";
constexpr std::size_t kHeaderSize = 48, kChunkSize = 2048, kFrameSizeMax = 64u << 10;

struct Header {
  Cipher cipher = Cipher::aes;
  Layout layout = Layout::chunks;
  KeyId key;
};
// Decodes the first bytes of a file. Errors: corrupt, newer_data.
Result<Header> decode_header(BytesView bytes);

struct FileKey {
  Header header;
  Secret secret;
};
Result<FileKey> key_of_file(BytesView first_bytes,
                            const KeyRing& ring);  // Errors: also bad_key (it is not in the ring)

Error about_file(std::string_view path, const Error& error);

class Encryptor {
 public:
  Encryptor(const Key& key, Layout layout);
  // Appends the next stored bytes to `out`. The chunk layout buffers an incomplete chunk.
  void add(BytesView plain, Bytes& out);
  // Appends the end of the file to `out`. It must be the last call.
  void finish(Bytes& out);

 private:
  void seal(BytesView plain, Bytes& out);

  const Layout layout_;
  Bytes header_;  // Empty once it has been written.
  Gcm gcm_;
  std::uint64_t offset_ = kHeaderSize;
  Bytes kept_;
};

// Reads stored bytes at `offset` and returns their count, which is short only at the end of the file.
using ReadAt = std::function<Result<std::size_t>(std::uint64_t offset, std::span<std::uint8_t> into)>;

// Decrypts a file of either layout sequentially.
class Decryptor {
 public:
  // `torn_is_empty`: a log whose header a crash has cut off or left empty has no content, and is not damaged.
  static Result<Decryptor> open(ReadAt read, const KeyRing& ring, bool torn_is_empty = false);
  // Returns the next plaintext, valid until the next call and empty at the end. After a torn frame, it may be called
  // again once the file has grown. Errors: corrupt, and those of `read`.
  Result<BytesView> next();
  const std::optional<Header>& header() const { return header_; }  // none: it is torn

 private:
  explicit Decryptor(ReadAt read) : read_(std::move(read)) {}
  Result<BytesView> next_chunks();
  Result<BytesView> next_frame();
  Result<BytesView> torn_or_damaged(std::size_t size, std::string_view what);

  ReadAt read_;
  std::optional<Header> header_;
  std::unique_ptr<Gcm> gcm_;
  std::uint64_t offset_ = kHeaderSize;
  bool has_ended_ = false;
  Bytes buffer_;
};

// Returns the plaintext size of a file in the chunk layout.
std::uint64_t content_size(std::uint64_t stored_size);
// Decrypts a range of such a file and returns the byte count. Thread-safe. Errors: corrupt, and those of `read`.
Result<std::size_t> read_chunks(const FileKey& key, const ReadAt& read, std::uint64_t offset,
                                std::span<std::uint8_t> into);

// These convert whole files in the chunk layout. Errors: corrupt, newer_data, bad_key.
Bytes encrypt(const Key& key, BytesView plain);
Result<Bytes> decrypt(const KeyRing& ring, BytesView stored);

// Returns a reader of `stored`, which must outlive the reader.
ReadAt reader_of(BytesView stored);

}  // namespace hanse::encryption
