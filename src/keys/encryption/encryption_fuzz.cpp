// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "crypto/suite.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/node_keys.hpp"
#include "keys/encryption/vault_transit.hpp"

namespace hanse::encryption {
namespace {

const Key kFuzzKey{Cipher::aes, {{1}}};

// As far as it can be read.
Bytes readable_content(const Key& key, BytesView stored) {
  Bytes all;
  auto file = Decryptor::open(reader_of(stored), {key}, true);
  while (file) {
    const auto piece = file->next();
    if (!piece || piece->empty()) break;
    append(all, *piece);
  }
  return all;
}

}  // namespace

// No fuzzer guesses a tag, so the input is also taken as content and as a change to its encrypted form. Whatever is
// read of that is a beginning of the content.
FUZZ_TARGET(encrypted_file, .per_byte = 16, .fixed = 512u << 10) {
  CHECK(readable_content(kFuzzKey, input).size() <= input.size());
  if (const auto keys = decode_keys(input)) CHECK(equal(encode_keys(*keys), input));
  if (input.size() < 6) return;
  const Layout layout = input[0] % 2 == 0 ? Layout::chunks : Layout::frames;
  const Key own{Cipher::aes, sha256(input)};  // so that the change cannot be a whole file under this key
  Encryptor encryptor(own, layout);
  Bytes stored;
  encryptor.add(input.first(input.size() / 3), stored);
  encryptor.add(input.subspan(input.size() / 3), stored);
  encryptor.finish(stored);
  CHECK(equal(readable_content(own, stored), input));
  const std::size_t at = read_be<std::uint16_t>(&input[1]) % stored.size();
  const std::size_t count = std::min({std::size_t{input[3]}, stored.size() - at, input.size() - 6});
  std::ranges::copy(input.subspan(6, count), stored.begin() + static_cast<std::ptrdiff_t>(at));
  stored.resize(stored.size() - read_be<std::uint16_t>(&input[4]) % stored.size());
  CHECK(as_text(input).starts_with(as_text(readable_content(own, stored))));
  const auto key = key_of_file(stored, {own});
  if (!key || layout != Layout::chunks) return;
  Bytes part(input[3]);
  const std::size_t offset = at % input.size();
  if (const auto got = read_chunks(*key, reader_of(stored), offset, part))
    CHECK(equal(BytesView(part).first(*got), input.subspan(offset, *got)));
}

FUZZ_TARGET(wrapped_keys, .per_byte = 128, .fixed = 256u << 10) {
  if (const auto bytes = encrypted_bytes_in(as_text(input))) CHECK(2 * bytes->size() < input.size());
  const auto keys = parse_wrapped_keys(as_text(input), "/node/encryption.ini");
  if (!keys) return;
  CHECK(check_service(keys->service));
  const auto again = parse_wrapped_keys(to_text(*keys), "/node/encryption.ini");
  CHECK(again && again->wrapped == keys->wrapped && again->earlier == keys->earlier && again->id == keys->id);
}

FUZZ_TARGET(vault_answer, .per_byte = 256, .fixed = 256u << 10) {
  if (const auto url = parse_transit_url(as_text(input)))
    CHECK(!url->name.empty() && url->mount.starts_with('/') && !as_text(input).contains('\n'));
  for (const int status : {200, 307, 403, 503}) {
    const auto field = transit_field({status, std::string(as_text(input))}, "plaintext");
    CHECK(field ? status == 200 : !field.error().text.contains('\n'));
  }
}

}  // namespace hanse::encryption
