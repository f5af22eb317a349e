// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a client of the SM TLS of FISCO BCOS 2.x, which does not verify the server.
#pragma once

#include <functional>
#include <map>

#include "crypto/suite.hpp"
#include "net/tls/fisco2_records.hpp"
#include "net/tls/test_certificates.hpp"

namespace hanse::net::fisco2 {

class TestClient {
 public:
  TestClient(const TestCertificates& files, const std::string& name)
      : own(TlsCredentials::from({"", files.text(name + ".crt")}, {"", files.text(name + ".key")}).value()) {}

  Bytes hello() {
    Bytes body{3, 3};
    append(body, client_random_);
    append(body, Bytes{0, 0, 4, 0, 0x9f, 0xe0, 0x11, 1, 0});
    Bytes out;
    send(MessageType::client_hello, body, out);
    return out;
  }

  // Returns the rest of the handshake. `edit` may change the body of each message.
  Bytes answer(BytesView flight, const std::function<void(MessageType, Bytes&)>& edit = {}) {
    std::map<MessageType, Bytes> server;
    TlsPipe pipe{.in = flight};
    while (const auto record = records.read(pipe).value()) {
      append(transcript_, record->content);
      server[static_cast<MessageType>(record->content[0])] = to_bytes(record->content.subspan(kMessageHeadSize));
    }
    FieldReader certificates(BytesView(server.at(MessageType::certificate)).subspan(3));
    certificates.sized(3);
    const x509::X509Handle encryption = parse_sm_certificate(certificates.sized(3));
    const Bytes exchange = records.key_exchange();
    CHECK(records.agree(own.encryption.key, encryption.get(),
                        BytesView(server.at(MessageType::server_key_exchange)).first(exchange.size()), client_random_,
                        BytesView(server.at(MessageType::server_hello)).subspan(2, kRandomSize)));
    Bytes out;
    const auto send_edited = [&](MessageType type, Bytes body) {
      if (edit) edit(type, body);
      send(type, body, out);
    };
    send_edited(MessageType::certificate, certificate_list());
    send_edited(MessageType::client_key_exchange, exchange);
    send_edited(MessageType::certificate_verify, signed_transcript());
    records.write(RecordType::change_cipher, Bytes{1}, out);
    records.start_sealing();
    send_edited(MessageType::finished, records.finished_of(TlsRole::dialed, hash_of(Suite::sm, transcript_)));
    return out;
  }

  // Returns the application data in the server's records.
  Bytes receive(BytesView wire) {
    Bytes data;
    TlsPipe pipe{.in = wire};
    while (const auto record = records.read(pipe).value()) {
      if (record->type == RecordType::change_cipher) records.start_opening();
      if (record->type == RecordType::data) append(data, record->content);
    }
    return data;
  }

  TlsCredentials own;
  RecordLayer records{TlsRole::dialed};

 private:
  void send(MessageType type, BytesView body, Bytes& out) {
    const Bytes message = message_of(type, body);
    append(transcript_, message);
    records.write(RecordType::handshake, message, out);
  }
  Bytes certificate_list() const {
    Bytes certificates;
    for (const auto* pair : {&own.signing, &own.encryption})
      append_sized(certificates, 3, der_of(pair->certificate.get(), i2d_X509));
    Bytes list;
    append_sized(list, 3, certificates);
    return list;
  }
  Bytes signed_transcript() const {
    const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new(own.signing.key.get(), nullptr));
    const Hash digest = hash_of(Suite::sm, transcript_);
    Bytes signature(80);
    std::size_t size = signature.size();
    CHECK(EVP_PKEY_sign_init(context.get()) == 1 &&
          EVP_PKEY_sign(context.get(), signature.data(), &size, digest.bytes.data(), Hash::kSize) == 1);
    Bytes body;
    append_be(body, kSm2WithSm3);
    append_sized(body, 2, BytesView(signature).first(size));
    return body;
  }

  const Bytes client_random_ = Bytes(kRandomSize, 7);
  Bytes transcript_;
};

}  // namespace hanse::net::fisco2
