// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/encrypted_file.hpp"

#include <gtest/gtest.h>

#include <set>

#include "base/hex.hpp"
#include "base/prng.hpp"

namespace hanse::encryption {
namespace {

struct GcmVector {
  Cipher cipher;
  const char *key, *nonce, *associated, *plain, *sealed;
};
constexpr GcmVector kGcmVectors[] = {
    // RFC 8998, A.1
    {Cipher::sm4, "0123456789abcdeffedcba9876543210", "00001234567800000000abcd",
     "feedfacedeadbeeffeedfacedeadbeefabaddad2",
     "aaaaaaaaaaaaaaaabbbbbbbbbbbbbbbbccccccccccccccccdddddddddddddddd"
     "eeeeeeeeeeeeeeeeffffffffffffffffeeeeeeeeeeeeeeeeaaaaaaaaaaaaaaaa",
     "17f399f08c67d5ee19d0dc9969c4bb7d5fd46fd3756489069157b282bb200735"
     "d82710ca5c22f0ccfa7cbf93d496ac15a56834cbcf98c397b4024a2691233b8d83de3541e4c2b58177e065a9bf7b62ec"},
    // Wycheproof, aes_gcm.json, case 93
    {Cipher::aes, "80ba3192c803ce965ea371d5ff073cf0f43b6a2ab576b208426e11409c09b9b0", "4da5bf8dfd5852c1ea12379d", "",
     "", "4771a7c404a472966cea8f73c8bfe17a"},
    // Wycheproof, aes_gcm.json, case 98
    {Cipher::aes, "3b2458d8176e1621c0cc24c0c0e24c1e80d72f7ee9149a4b166176629616d011", "45aaa3e5d16d2d42dc03445d", "",
     "3ff1514b1c503915918f0c0c31094a6e1f", "73a6b6f45f6ccc5131e07f2caa1f2e2f562d7379ec1db5952d4e95d30c340b1b1d"},
    // Wycheproof, sm4_gcm.json, case 2
    {Cipher::sm4, "bedcfb5a011ebc84600fcb296c15af0d", "438a547a94ea88dce46c6c85", "", "",
     "a486a45596cb92cf529de2038583707d"},
    // Wycheproof, sm4_gcm.json, case 7
    {Cipher::sm4, "c15ed227dd2e237ecd087eaaaad19ea4", "965ff6643116ac1443a2dec7", "",
     "fee62fde973fe025ad6b322dcdf3c63fc7", "bec3d84d43648a235d8e2db8a61c3d931778372866def4d47c141dfa360ee73f8d"},
};

TEST(Gcm, GivesPublishedVectorsAndRefusesEachWrongByte) {
  for (const GcmVector& vector : kGcmVectors) {
    Gcm gcm(vector.cipher, Secret::of(*from_hex(vector.key)));
    const Nonce nonce = Nonce::of(*from_hex(vector.nonce));
    const Bytes associated = *from_hex(vector.associated), plain = *from_hex(vector.plain);
    Bytes sealed;
    gcm.seal(nonce, plain, sealed, associated);
    ASSERT_EQ(to_hex(sealed), vector.sealed);
    for (std::size_t at = 0; at < sealed.size(); ++at) {
      Bytes changed = sealed;
      changed[at] ^= 1;
      EXPECT_FALSE(gcm.open(nonce, changed, associated));
    }
    ASSERT_TRUE(gcm.open(nonce, sealed, associated));
    EXPECT_TRUE(equal(BytesView(sealed).first(plain.size()), plain));
  }
}

Bytes any_content(std::size_t size) {
  Prng prng(size);
  Bytes bytes(size);
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(prng.next());
  return bytes;
}

Result<Bytes> content_of_log(const Key& key, BytesView stored) {
  auto log = TRY(Decryptor::open(reader_of(stored), {key}, true));
  for (Bytes all;;) {
    const auto piece = TRY(log.next());
    if (piece.empty()) return all;
    append(all, piece);
  }
}

class EncryptedFile : public testing::TestWithParam<Cipher> {
 protected:
  // Three writes; `ends` are the offsets at which they end in the file, and in its content.
  Bytes log_of(std::size_t last_size) {
    Encryptor encryptor(key, Layout::frames);
    Bytes stored;
    content.clear();
    ends = {{0, 0}};
    for (const std::size_t size : {std::size_t{30}, std::size_t{700}, last_size}) {
      append(content, any_content(size));
      encryptor.add(any_content(size), stored);
      ends[stored.size()] = content.size();
    }
    return stored;
  }
  Bytes written_up_to(std::size_t stored_size) const {
    return to_bytes(BytesView(content).first(std::prev(ends.upper_bound(stored_size))->second));
  }

  const Key key = Key::generate(GetParam());
  Bytes content;
  std::map<std::size_t, std::size_t> ends;
};
INSTANTIATE_TEST_SUITE_P(Ciphers, EncryptedFile, testing::Values(Cipher::aes, Cipher::sm4));

TEST_P(EncryptedFile, OfChunksGivesBackAllAndAnyPart) {
  for (const std::size_t size : {0, 1, 2047, 2048, 2049, 65'535, 65'536, 65'537, 200'000}) {
    const Bytes plain = any_content(size);
    Encryptor encryptor(key, Layout::chunks);
    Bytes stored;
    Prng prng(size);
    for (BytesView rest = plain; !rest.empty();) {
      const std::size_t count = std::min<std::size_t>(rest.size(), prng.below(5000));
      encryptor.add(rest.first(count), stored);
      rest = rest.subspan(count);
    }
    encryptor.finish(stored);
    EXPECT_EQ(content_size(stored.size()), size);
    EXPECT_EQ(decrypt({key}, stored).value(), plain);
    for (int read = 0; read < 50; ++read) {
      const std::size_t offset = prng.below(size + 1);
      Bytes part(prng.below(7000));
      part.resize(read_chunks(*key_of_file(stored, {key}), reader_of(stored), offset, part).value());
      EXPECT_TRUE(equal(part, BytesView(plain).subspan(offset, part.size())));
    }
  }
}

TEST_P(EncryptedFile, OfChunksIsDamagedByAnyChangeCutOrSwap) {
  const Bytes stored = encrypt(key, any_content(2 * kChunkSize + 5));
  for (std::size_t at = 0; at < stored.size(); ++at) {
    Bytes changed = stored;
    changed[at] ^= static_cast<std::uint8_t>(1 << at % 8);
    ASSERT_EQ(decrypt({key}, changed).error().code, Code::corrupt) << at;
    ASSERT_EQ(decrypt({key}, BytesView(stored).first(at)).error().code, Code::corrupt) << at;
  }
  Bytes swapped = stored;
  const auto first = swapped.begin() + kHeaderSize, second = first + kChunkSize + kTagSize;
  std::swap_ranges(first, second, second);
  EXPECT_EQ(decrypt({key}, swapped).error().code, Code::corrupt);
  EXPECT_EQ(decrypt({Key::generate(GetParam())}, stored).error().code, Code::bad_key);
}

// With a nonce that is used twice, zeros would give the same bytes twice.
TEST_P(EncryptedFile, NeverRepeatsItsKeyStream) {
  std::set<Bytes> seen;
  for (int file = 0; file < 3; ++file) {
    Encryptor log(key, Layout::frames);
    const Bytes table = encrypt(key, Bytes(4 * kChunkSize));
    for (std::size_t piece = 0; piece < 4; ++piece) {
      Bytes frame;
      log.add(Bytes(32), frame);
      EXPECT_TRUE(seen.insert(to_bytes(BytesView(frame).last(32 + kTagSize + 1).first(16))).second);
      EXPECT_TRUE(
          seen.insert(to_bytes(BytesView(table).subspan(kHeaderSize + piece * (kChunkSize + kTagSize), 16))).second);
    }
  }
}

TEST_P(EncryptedFile, OfFramesMayEndAnywhereOrInEmptySectors) {
  const Bytes stored = log_of(1500);
  for (std::size_t size = 0; size <= stored.size(); ++size) {
    ASSERT_EQ(content_of_log(key, BytesView(stored).first(size)).value(), written_up_to(size)) << size;
    if (size % 512 != 0 && !ends.contains(size)) continue;
    Bytes emptied = to_bytes(BytesView(stored).first(size));
    emptied.resize(stored.size());
    ASSERT_EQ(content_of_log(key, emptied).value(), written_up_to(size)) << size;
  }
  Bytes hole = stored;
  std::fill(hole.begin() + 512, hole.begin() + 1024, 0);
  EXPECT_EQ(content_of_log(key, hole).error().code, Code::corrupt);
}

// Also where the last sector holds a single byte.
TEST_P(EncryptedFile, OfFramesLosesNoneToAChangedByte) {
  const Bytes stored = log_of(172);
  ASSERT_EQ(stored.size() % 512, 1u);
  for (std::size_t at = 0; at < stored.size(); ++at)
    for (const int value : {stored[at] ^ (1 << at % 8), 0}) {
      Bytes changed = stored;
      changed[at] = static_cast<std::uint8_t>(value);
      const auto read = content_of_log(key, changed);
      if (changed == stored || (value == 0 && at + 1 == stored.size())) ASSERT_EQ(read.value(), content);
      else ASSERT_TRUE(!read && read.error().code == Code::corrupt) << at;
    }
}

}  // namespace
}  // namespace hanse::encryption
