// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys and records of the SM TLS of FISCO BCOS 2.x, for either side. It is TLS 1.2 (RFC 5246) with the suite
// ECDHE_SM4_CBC_SM3 of TLCP, which no maintained library speaks (docs/internals/wire/sdk.md). The libraries do all
// cryptography. Only this module's sources include it.
#pragma once

#include "bridge/tongsuo/hanse_sm.h"
#include "net/tls/tls_session.hpp"

namespace hanse::net::fisco2 {

enum class RecordType : std::uint8_t { change_cipher = 20, alert = 21, handshake = 22, data = 23 };
enum class MessageType : std::uint8_t {
  client_hello = 1,
  server_hello = 2,
  certificate = 11,
  server_key_exchange = 12,
  certificate_request = 13,
  server_hello_done = 14,
  certificate_verify = 15,
  client_key_exchange = 16,
  finished = 20,
};

constexpr std::uint16_t kVersion12 = 0x0303;
constexpr std::uint16_t kSm2WithSm3 = 0x0703;
constexpr std::uint8_t kNamedSm2Curve[] = {3, 0, 29};
constexpr std::size_t kRandomSize = 32, kMessageHeadSize = 4;

// Appends `bytes` behind their size, which takes `width` bytes.
void append_sized(Bytes& out, std::size_t width, BytesView bytes);
Bytes message_of(MessageType type, BytesView body);

// Reads the fields of a message. Once the input has ended too early, it returns zeros and empty views.
class FieldReader {
 public:
  explicit FieldReader(BytesView input) : rest_(input) {}

  BytesView bytes(std::size_t size);
  std::size_t number(std::size_t width);
  BytesView sized(std::size_t width) { return bytes(number(width)); }
  bool has_more() const { return !rest_.empty(); }
  bool is_valid() const { return is_valid_; }
  bool is_complete() const { return is_valid_ && rest_.empty(); }

 private:
  BytesView rest_;
  bool is_valid_ = true;
};

// One side's secrets, from its ephemeral key to the ciphers of both directions.
class RecordLayer {
 public:
  struct Record {
    RecordType type = RecordType::data;
    BytesView content;  // Valid until the next read().
  };

  explicit RecordLayer(TlsRole role);
  RecordLayer(const RecordLayer&) = delete;
  ~RecordLayer();

  // Returns the curve and the ephemeral point, as both key exchange messages carry them.
  Bytes key_exchange() const;
  // Derives the master secret. Returns false if the peer's key exchange is invalid.
  bool agree(const x509::Pkey& own_key, const X509* peer_certificate, BytesView peer_exchange, BytesView client_random,
             BytesView server_random);
  // These need the master secret.
  Bytes finished_of(TlsRole sender, const Hash& transcript) const;
  void start_sealing() { sealer_ = create_cipher(true); }
  void start_opening() { opener_ = create_cipher(false); }

  void write(RecordType type, BytesView content, Bytes& out);
  // Returns nothing if the pipe ends before the next record does. Errors: bad_frame.
  Result<std::optional<Record>> read(TlsPipe& pipe);

 private:
  using Cipher = OpensslHandle<hanse_sm_cipher, hanse_sm_cipher_free>;
  Cipher create_cipher(bool seals) const;

  const TlsRole role_;
  x509::Pkey ephemeral_key_;  // Null once the master secret exists.
  Bytes master_secret_, key_block_;
  Cipher sealer_, opener_;
  std::uint64_t sealed_count_ = 0, opened_count_ = 0;
  Bytes record_;  // The record that is being received, or the last one.
  bool is_record_complete_ = false;
};

}  // namespace hanse::net::fisco2
