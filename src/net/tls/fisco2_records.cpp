// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/fisco2_records.hpp"

#include <openssl/core_names.h>
#include <openssl/kdf.h>

#include "base/check.hpp"

namespace hanse::net::fisco2 {
namespace {

constexpr std::size_t kRecordHeadSize = 5, kContentSizeMax = 1u << 14, kRecordSizeMax = kContentSizeMax + 2048;
constexpr std::size_t kFinishedSize = 12;
constexpr std::size_t kBlockSize = HANSE_SM_BLOCK_SIZE, kMacSize = HANSE_SM_MAC_SIZE;

void cleanse(Bytes& secret) { OPENSSL_cleanse(secret.data(), secret.size()); }

// The PRF of TLS 1.2, with SM3.
Bytes expand(BytesView secret, std::string_view label, BytesView first, BytesView second, std::size_t size) {
  Bytes seed = to_bytes(label);
  append(seed, first);
  append(seed, second);
  const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new_id(EVP_PKEY_TLS1_PRF, nullptr));
  Bytes output(size);
  CHECK(context && EVP_PKEY_derive_init(context.get()) == 1 &&
        EVP_PKEY_CTX_set_tls1_prf_md(context.get(), EVP_sm3()) == 1 &&
        EVP_PKEY_CTX_set1_tls1_prf_secret(context.get(), secret.data(), static_cast<int>(secret.size())) == 1 &&
        EVP_PKEY_CTX_add1_tls1_prf_seed(context.get(), seed.data(), static_cast<int>(seed.size())) == 1 &&
        EVP_PKEY_derive(context.get(), output.data(), &size) == 1);
  return output;
}

// What a record's MAC covers besides its content. The cipher fills in the size.
Bytes authenticated_header(std::uint64_t sequence, RecordType type) {
  Bytes header;
  append_be(header, sequence);
  header.push_back(std::to_underlying(type));
  append_be(header, kVersion12);
  header.resize(HANSE_SM_HEADER_SIZE);
  return header;
}

// Moves bytes from the pipe until `record` has `size` of them. Returns false if the pipe has too few.
bool fill(Bytes& record, std::size_t size, TlsPipe& pipe) {
  const std::size_t present = record.size();
  if (present >= size) return true;
  record.resize(size);
  record.resize(present + pipe.take(std::span(record).subspan(present)));
  return record.size() == size;
}

}  // namespace

void append_sized(Bytes& out, std::size_t width, BytesView bytes) {
  for (std::size_t i = width; i > 0; --i) out.push_back(static_cast<std::uint8_t>(bytes.size() >> (8 * (i - 1))));
  append(out, bytes);
}

Bytes message_of(MessageType type, BytesView body) {
  Bytes message{std::to_underlying(type)};
  append_sized(message, 3, body);
  return message;
}

BytesView FieldReader::bytes(std::size_t size) {
  is_valid_ = is_valid_ && size <= rest_.size();
  const BytesView field = rest_.first(is_valid_ ? size : 0);
  rest_ = is_valid_ ? rest_.subspan(size) : BytesView();
  return field;
}

std::size_t FieldReader::number(std::size_t width) {
  std::size_t value = 0;
  for (const std::uint8_t byte : bytes(width)) value = value << 8 | byte;
  return value;
}

RecordLayer::RecordLayer(TlsRole role) : role_(role), ephemeral_key_(EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2")) {
  CHECK(ephemeral_key_);
}

RecordLayer::~RecordLayer() {
  cleanse(master_secret_);
  cleanse(key_block_);
}

Bytes RecordLayer::key_exchange() const {
  std::array<std::uint8_t, 65> point{};
  CHECK(EVP_PKEY_get_octet_string_param(ephemeral_key_.get(), OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY, point.data(),
                                        point.size(), nullptr) == 1);
  Bytes exchange = to_bytes(kNamedSm2Curve);
  append_sized(exchange, 1, point);
  return exchange;
}

bool RecordLayer::agree(const x509::Pkey& own_key, const X509* peer_certificate, BytesView peer_exchange,
                        BytesView client_random, BytesView server_random) {
  FieldReader fields(peer_exchange);
  const BytesView curve = fields.bytes(sizeof kNamedSm2Curve);
  const BytesView point = fields.sized(1);
  if (!fields.is_complete() || !equal(curve, kNamedSm2Curve) || point.size() != 65) return false;
  Bytes key = der_of(own_key);
  Bytes ephemeral_key = der_of(std::exchange(ephemeral_key_, nullptr));
  const Bytes peer_key = der_of(X509_get0_pubkey(peer_certificate), i2d_PUBKEY);
  // Unlike in TLCP, the client is the initiator.
  const hanse_sm_agreement agreement{role_ == TlsRole::dialed,
                                     {key.data(), key.size()},
                                     {ephemeral_key.data(), ephemeral_key.size()},
                                     {peer_key.data(), peer_key.size()},
                                     {point.data(), point.size()}};
  Bytes secret(HANSE_SM_SECRET_SIZE);
  const bool is_agreed = hanse_sm_agree(&agreement, secret.data()) == 1;
  if (is_agreed) {
    master_secret_ = expand(secret, "master secret", client_random, server_random, HANSE_SM_SECRET_SIZE);
    key_block_ = expand(master_secret_, "key expansion", server_random, client_random, 2 * (kMacSize + kBlockSize));
  }
  for (Bytes* one : {&key, &ephemeral_key, &secret}) cleanse(*one);
  return is_agreed;
}

Bytes RecordLayer::finished_of(TlsRole sender, const Hash& transcript) const {
  const std::string_view label = sender == TlsRole::dialed ? "client finished" : "server finished";
  return expand(master_secret_, label, transcript, {}, kFinishedSize);
}

// The key block holds the MAC keys of the client and the server, and then their cipher keys.
RecordLayer::Cipher RecordLayer::create_cipher(bool seals) const {
  const std::size_t side = seals == (role_ == TlsRole::dialed) ? 0 : 1;
  Cipher cipher(
      hanse_sm_cipher_new(&key_block_.at(side * kMacSize), &key_block_.at(2 * kMacSize + side * kBlockSize), seals));
  CHECK(cipher);
  return cipher;
}

void RecordLayer::write(RecordType type, BytesView content, Bytes& out) {
  Bytes record;
  while (!content.empty()) {
    BytesView part = content.first(std::min(content.size(), kContentSizeMax));
    content = content.subspan(part.size());
    if (sealer_) {
      std::size_t size = part.size();
      record.resize(2 * kBlockSize + size + kMacSize);
      std::ranges::copy(part, &record[kBlockSize]);
      CHECK(hanse_sm_seal(sealer_.get(), authenticated_header(sealed_count_++, type).data(), record.data(), &size) ==
            1);
      part = BytesView(record).first(size);
    }
    out.push_back(std::to_underlying(type));
    append_be(out, kVersion12);
    append_sized(out, 2, part);
  }
}

Result<std::optional<RecordLayer::Record>> RecordLayer::read(TlsPipe& pipe) {
  if (std::exchange(is_record_complete_, false)) record_.clear();
  if (!fill(record_, kRecordHeadSize, pipe)) return std::nullopt;
  const auto type = static_cast<RecordType>(record_[0]);
  std::size_t size = read_be<std::uint16_t>(&record_[3]);
  // The first record has the version of TLS 1.0.
  if (record_[1] != 3 || (opener_ && record_[2] != 3) || size == 0 || size > kRecordSizeMax)
    return fail(Code::bad_frame, "invalid record header");
  if (!fill(record_, kRecordHeadSize + size, pipe)) return std::nullopt;
  is_record_complete_ = true;
  std::uint8_t* const body = &record_[kRecordHeadSize];
  if (!opener_) return Record{type, {body, size}};
  if (hanse_sm_open(opener_.get(), authenticated_header(opened_count_++, type).data(), body, &size) != 1)
    return fail(Code::bad_frame, "decryption failed or bad record mac");
  return Record{type, {body + kBlockSize, size}};
}

}  // namespace hanse::net::fisco2
