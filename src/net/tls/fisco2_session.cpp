// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The server's side of the SM TLS of FISCO BCOS 2.x. There is one handshake, whose messages come in a fixed order: no
// resumption, no renegotiation, and always a client certificate.
#include <openssl/rand.h>

#include <algorithm>

#include "base/check.hpp"
#include "crypto/suite.hpp"
#include "net/tls/fisco2_records.hpp"

namespace hanse::net {
namespace fisco2 {
namespace {

constexpr std::size_t kHandshakeSizeMax = 64u << 10, kCertificateCountMax = 16;
constexpr std::uint8_t kWarning = 1, kFatal = 2;
constexpr std::uint8_t kCloseNotify = 0, kBadRecordMac = 20, kHandshakeFailure = 40, kBadCertificate = 42;

Bytes sign_with_identity(const x509::Pkey& key, BytesView message) {
  const x509::DigestContext context = x509::signing_context(key.get());
  Bytes signature(static_cast<std::size_t>(EVP_PKEY_get_size(key.get())));
  std::size_t size = signature.size();
  CHECK(context && EVP_DigestSign(context.get(), signature.data(), &size, message.data(), message.size()) == 1);
  signature.resize(size);
  return signature;
}

// Clients sign the bare digest, without the hash of their identity that SM2 prescribes.
bool signs_digest(const X509* certificate, const Hash& digest, BytesView signature) {
  const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(
      EVP_PKEY_CTX_new_from_pkey(nullptr, X509_get0_pubkey(certificate), nullptr));
  const bool is_valid =
      context && EVP_PKEY_verify_init(context.get()) == 1 &&
      EVP_PKEY_verify(context.get(), signature.data(), signature.size(), digest.bytes.data(), Hash::kSize) == 1;
  ERR_clear_error();
  return is_valid;
}

class ServerSession final : public TlsSession {
 public:
  ServerSession(const TlsCredentials& own, TlsPipe& pipe) : own_(own), pipe_(pipe) {}

  Status handshake() override {
    Status status = Status::done;
    while (step_ != Step::established && status == Status::done) status = receive_record();
    return status;
  }
  Status read(std::span<std::uint8_t> plaintext, std::size_t& count) override {
    while (unread_.empty())
      if (const Status status = receive_record(); status != Status::done) return status;
    count = std::min(plaintext.size(), unread_.size());
    std::ranges::copy(unread_.first(count), plaintext.begin());
    unread_ = unread_.subspan(count);
    return Status::done;
  }
  int reason_code() const override { return 0; }
  std::string take_reason() override { return reason_; }
  bool write(BytesView plaintext) override {
    if (!is_established()) return false;
    records_.write(RecordType::data, plaintext, pipe_.out);
    return true;
  }
  bool renew_key() override { return false; }
  void close() override { records_.write(RecordType::alert, Bytes{kWarning, kCloseNotify}, pipe_.out); }
  bool is_established() const override { return step_ == Step::established; }
  TlsVerifyResult reverify_peer() override {
    return shown_.empty() ? TlsVerifyResult() : verify_peer(TlsTrust::Time::does_not_count);
  }
  const X509* peer_certificate() const override { return shown_.empty() ? nullptr : shown_.front().get(); }
  std::string suite() const override { return std::string(kEcdheSm4CbcSm3.name); }
  Hash export_key(std::string_view) const override {
    CHECK(false);  // Only links between nodes bind their handshake to TLS, and they never use this protocol.
    return {};
  }

 private:
  // What the client must send next.
  enum class Step : std::uint8_t { hello, certificate, key_exchange, verify, change_cipher, finished, established };

  Status receive_record() {
    if (end_) return *end_;
    const auto record = records_.read(pipe_);
    if (record && !*record) return Status::wants_more;
    const Result<void> handled = record ? handle_record(**record) : pass(record);
    if (handled) return end_.value_or(Status::done);
    reason_ = handled.error().text;
    const std::uint8_t alert = !record                     ? kBadRecordMac
                               : pipe_.certificate_problem ? kBadCertificate
                                                           : kHandshakeFailure;
    records_.write(RecordType::alert, Bytes{kFatal, alert}, pipe_.out);
    end_ = Status::failed;
    return Status::failed;
  }

  Result<void> handle_record(const RecordLayer::Record& record) {
    if (record.type == RecordType::data && step_ == Step::established) {
      unread_ = record.content;
    } else if (record.type == RecordType::alert && record.content.size() == 2) {
      if (record.content[1] != kCloseNotify)
        return fail(Code::bad_frame, "the client sent alert {}; it may not trust this node's CA", record.content[1]);
      end_ = Status::closed;
    } else if (record.type == RecordType::change_cipher && step_ == Step::change_cipher && pending_.empty() &&
               equal(record.content, Bytes{1})) {
      records_.start_opening();
      step_ = Step::finished;
    } else if (record.type == RecordType::handshake && step_ != Step::established) {
      return handle_messages(record.content);
    } else {
      return fail(Code::bad_frame, "unexpected record");
    }
    return {};
  }

  Result<void> handle_messages(BytesView fragment) {
    append(pending_, fragment);
    if (transcript_.size() + pending_.size() > kHandshakeSizeMax) return fail(Code::bad_frame, "handshake too large");
    while (true) {
      FieldReader fields(pending_);
      const auto type = static_cast<MessageType>(fields.number(1));
      const BytesView body = fields.sized(3);
      if (!fields.is_valid()) return {};
      const Hash earlier_messages = hash_of(Suite::sm, transcript_);
      append(transcript_, BytesView(pending_).first(kMessageHeadSize + body.size()));
      TRY(handle_message(type, body, earlier_messages));
      step_ = static_cast<Step>(std::to_underlying(step_) + 1);
      pending_.erase(pending_.begin(), pending_.begin() + static_cast<std::ptrdiff_t>(kMessageHeadSize + body.size()));
    }
  }

  Result<void> handle_message(MessageType type, BytesView body, const Hash& earlier_messages) {
    if (step_ == Step::hello && type == MessageType::client_hello) return on_hello(body);
    if (step_ == Step::certificate && type == MessageType::certificate) return on_certificates(body);
    if (step_ == Step::key_exchange && type == MessageType::client_key_exchange) return on_key_exchange(body);
    if (step_ == Step::verify && type == MessageType::certificate_verify) return on_verify(body, earlier_messages);
    if (step_ == Step::finished && type == MessageType::finished) return on_finished(body, earlier_messages);
    return fail(Code::bad_frame, "unexpected message");
  }

  // protocol_of_hello() has found the version and the suite. No extension matters.
  Result<void> on_hello(BytesView body) {
    FieldReader fields(body);
    fields.number(2);
    client_random_ = to_bytes(fields.bytes(kRandomSize));
    if (!fields.is_valid()) return fail(Code::bad_frame, "invalid ClientHello");
    CHECK(RAND_bytes(server_random_.data(), kRandomSize) == 1);
    constexpr std::uint8_t kSecureRenegotiation[] = {0xff, 0x01, 0, 1, 0};
    constexpr std::uint8_t kEcdsaSign = 64;
    Bytes hello;
    append_be(hello, kVersion12);
    append(hello, server_random_);
    hello.push_back(0);  // No session ID.
    append_be(hello, kEcdheSm4CbcSm3.number);
    hello.push_back(0);  // No compression.
    append_sized(hello, 2, kSecureRenegotiation);
    send(MessageType::server_hello, hello);
    send(MessageType::certificate, certificate_list());
    send(MessageType::server_key_exchange, signed_key_exchange());
    send(MessageType::certificate_request, Bytes{1, kEcdsaSign, 0, 2, kSm2WithSm3 >> 8, kSm2WithSm3 & 0xff, 0, 0});
    send(MessageType::server_hello_done, {});
    return {};
  }

  Bytes certificate_list() const {
    Bytes certificates;
    append_sized(certificates, 3, der_of(own_.signing.certificate.get(), i2d_X509));
    append_sized(certificates, 3, der_of(own_.encryption.certificate.get(), i2d_X509));
    for (const x509::X509Handle& one : own_.sm_chain) append_sized(certificates, 3, der_of(one.get(), i2d_X509));
    Bytes list;
    append_sized(list, 3, certificates);
    return list;
  }

  Bytes signed_key_exchange() const {
    Bytes exchange = records_.key_exchange();
    Bytes message = client_random_;
    append(message, server_random_);
    append(message, exchange);
    append_be(exchange, kSm2WithSm3);
    append_sized(exchange, 2, sign_with_identity(own_.signing.key, message));
    return exchange;
  }

  Result<void> on_certificates(BytesView body) {
    FieldReader fields(body);
    FieldReader list(fields.sized(3));
    while (list.has_more() && shown_.size() < kCertificateCountMax) {
      x509::X509Handle one = parse_sm_certificate(list.sized(3));
      if (!one) return fail(Code::bad_frame, "cannot parse the peer's certificate: {}", take_openssl_reason());
      shown_.push_back(std::move(one));
    }
    if (!fields.is_complete() || !list.is_complete()) return fail(Code::bad_frame, "invalid certificate list");
    if (shown_.empty()) pipe_.certificate_problem = {Code::bad_certificate, "the peer presented no certificate"};
    else if (const TlsVerifyResult verdict = verify_peer(TlsTrust::Time::counts); !verdict.good())
      pipe_.certificate_problem = pipe_.trust->explain(verdict);
    if (pipe_.certificate_problem) return std::unexpected(*pipe_.certificate_problem);
    return {};
  }

  TlsVerifyResult verify_peer(TlsTrust::Time time) const {
    return pipe_.trust->verify_sm(shown_, TlsRole::accepted, TlsTrust::Encryption::anywhere, time);
  }

  Result<void> on_key_exchange(BytesView body) {
    // verify_peer() has found and verified the same certificate.
    const auto encryption =
        std::ranges::find_if(std::span(shown_).subspan(1), is_for_encryption, &x509::X509Handle::get);
    if (records_.agree(own_.encryption.key, encryption->get(), body, client_random_, server_random_)) return {};
    return fail(Code::bad_frame, "invalid ClientKeyExchange");
  }

  Result<void> on_verify(BytesView body, const Hash& earlier_messages) const {
    FieldReader fields(body);
    const bool is_sm2 = fields.number(2) == kSm2WithSm3;
    const BytesView signature = fields.sized(2);
    if (is_sm2 && fields.is_complete() && signs_digest(peer_certificate(), earlier_messages, signature)) return {};
    return fail(Code::bad_frame, "the client's signature does not match its certificate");
  }

  Result<void> on_finished(BytesView body, const Hash& earlier_messages) {
    const Bytes expected = records_.finished_of(TlsRole::dialed, earlier_messages);
    if (body.size() != expected.size() || CRYPTO_memcmp(body.data(), expected.data(), body.size()) != 0)
      return fail(Code::bad_frame, "the client saw a different handshake");
    records_.write(RecordType::change_cipher, Bytes{1}, pipe_.out);
    records_.start_sealing();
    send(MessageType::finished, records_.finished_of(TlsRole::accepted, hash_of(Suite::sm, transcript_)));
    transcript_ = Bytes();
    return {};
  }

  void send(MessageType type, BytesView body) {
    const Bytes message = message_of(type, body);
    append(transcript_, message);
    records_.write(RecordType::handshake, message, pipe_.out);
  }

  const TlsCredentials& own_;
  TlsPipe& pipe_;
  RecordLayer records_{TlsRole::accepted};
  Step step_ = Step::hello;
  Bytes client_random_;
  Bytes server_random_ = Bytes(kRandomSize);
  Bytes transcript_;
  Bytes pending_;  // The start of the next handshake message.
  std::vector<x509::X509Handle> shown_;
  BytesView unread_;  // Of the last record.
  std::optional<Status> end_;
  std::string reason_;
};

struct ServerMethod final : TlsMethod {
  explicit ServerMethod(const TlsCredentials& credentials) : own(credentials) {}
  std::unique_ptr<TlsSession> begin(TlsRole role, TlsPipe& pipe) const override {
    CHECK(role == TlsRole::accepted);
    return std::make_unique<ServerSession>(own, pipe);
  }

  const TlsCredentials& own;
};

}  // namespace
}  // namespace fisco2

std::unique_ptr<TlsMethod> fisco2_sm_method(const TlsCredentials& own) {
  return std::make_unique<fisco2::ServerMethod>(own);
}

}  // namespace hanse::net
