// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The bytes of an encrypted file (docs/ENCRYPTION.md, "The files"). Each file has a key of its own, derived from a
// random salt in its header, and the nonce of a piece is its offset. A file is written once, from its beginning, by one
// Encryptor. Nothing can go on with a file that a crash cut off, so no nonce is used twice.
//
// The texts of errors follow "<file> is damaged: " where their code is corrupt, and "<file> " otherwise: about_file().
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
Result<Header> decode_header(BytesView bytes);  // of the first bytes of a file. Errors: corrupt, newer_data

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
  // Both append the next bytes of the file to `out`. Of chunks add() keeps back what fills none.
  void add(BytesView plain, Bytes& out);
  void finish(Bytes& out);  // once, and nothing follows it

 private:
  void seal(BytesView plain, Bytes& out);

  const Layout layout_;
  Bytes header_;  // until it has left
  Gcm gcm_;
  std::uint64_t offset_ = kHeaderSize;
  Bytes kept_;
};

// Fills `into` from `offset` of the stored file on, and answers how many bytes there were: fewer only at its end.
using ReadAt = std::function<Result<std::size_t>(std::uint64_t offset, std::span<std::uint8_t> into)>;

// From the beginning to the end, in either layout.
class Decryptor {
 public:
  // `torn_is_empty`: a log whose header a crash has cut off or left empty has no content, and is not damaged.
  static Result<Decryptor> open(ReadAt read, const KeyRing& ring, bool torn_is_empty = false);
  // The next bytes, valid until the next call; none at the end. After a torn frame it may be asked again, when the file
  // has grown. Errors: corrupt, and those of `read`.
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

// Of a file of chunks: the size of its content, and a part of that. Any thread. Errors: corrupt, and those of `read`.
std::uint64_t content_size(std::uint64_t stored_size);
Result<std::size_t> read_chunks(const FileKey& key, const ReadAt& read, std::uint64_t offset,
                                std::span<std::uint8_t> into);

// Whole files of chunks. Errors: corrupt, newer_data, bad_key.
Bytes encrypt(const Key& key, BytesView plain);
Result<Bytes> decrypt(const KeyRing& ring, BytesView stored);

ReadAt reader_of(BytesView stored);  // which outlives it

}  // namespace hanse::encryption
