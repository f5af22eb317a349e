// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLCP and RFC 8998 through Tongsuo. Tongsuo has no trust store: it passes the peer's certificates here as DER, and
// TlsTrust verifies them.
#include <algorithm>

#include "base/check.hpp"
#include "bridge/tongsuo/hanse_sm.h"
#include "net/tls/tls_session.hpp"

namespace hanse::net {
namespace {

constexpr const char* kSuitesOfTls = "TLS_SM4_GCM_SM3:TLS_SM4_CCM_SM3";

hanse_sm_bytes span_of(BytesView bytes) { return {bytes.data(), bytes.size()}; }

class TongsuoSession final : public TlsSession {
 public:
  TongsuoSession(hanse_sm_context* context, TlsRole role, TlsPipe& pipe)
      : role_(role), pipe_(pipe), session_(hanse_sm_session_new(context, &host_, role == TlsRole::accepted)) {
    CHECK(session_);
  }

  Status handshake() override { return static_cast<Status>(hanse_sm_handshake(session_.get())); }
  Status read(std::span<std::uint8_t> plaintext, std::size_t& count) override {
    return static_cast<Status>(hanse_sm_read(session_.get(), plaintext.data(), plaintext.size(), &count));
  }
  int reason_code() const override { return hanse_sm_reason_code(); }
  std::string take_reason() override { return hanse_sm_take_reason(); }
  bool write(BytesView plaintext) override {
    return hanse_sm_write(session_.get(), plaintext.data(), plaintext.size()) == 1;
  }
  bool renew_key() override { return hanse_sm_renew_key(session_.get()) == 1; }
  void close() override { hanse_sm_close(session_.get()); }
  bool is_established() const override { return hanse_sm_is_established(session_.get()) == 1; }
  TlsVerifyResult reverify_peer() override {
    return shown_.empty() ? TlsVerifyResult() : verify_peer(TlsTrust::Time::does_not_count);
  }
  const X509* peer_certificate() const override { return shown_.empty() ? nullptr : shown_.front().get(); }
  std::string suite() const override {
    if (const TlcpSuite* suite = tlcp_suite()) return std::string(suite->name);
    return hanse_sm_suite(session_.get()) == kSm4GcmSm3 ? "TLS_SM4_GCM_SM3" : "TLS_SM4_CCM_SM3";
  }
  Hash export_key(std::string_view label) const override {
    Hash key;
    CHECK(hanse_sm_export_key(session_.get(), span_of(as_bytes(label)), key.bytes.data()) == 1);
    return key;
  }

 private:
  static_assert(Status{HANSE_SM_DONE} == Status::done && Status{HANSE_SM_WANTS_MORE} == Status::wants_more &&
                Status{HANSE_SM_CLOSED} == Status::closed && Status{HANSE_SM_FAILED} == Status::failed);

  const TlcpSuite* tlcp_suite() const {
    const auto* found = std::ranges::find(kTlcpSuites, hanse_sm_suite(session_.get()), &TlcpSuite::number);
    return found == kTlcpSuites.end() ? nullptr : found;
  }

  // If the key exchange uses the peer's encryption certificate, Tongsuo expects it second in the chain.
  TlsVerifyResult verify_peer(TlsTrust::Time time) const {
    using enum TlsTrust::Encryption;
    const TlcpSuite* suite = tlcp_suite();
    const bool is_used = suite && (suite->is_ephemeral || role_ == TlsRole::dialed);
    return pipe_.trust->verify_sm(shown_, role_, is_used ? second : suite ? anywhere : none, time);
  }

  int on_certificates(std::span<const hanse_sm_bytes> certificates) {
    shown_.clear();
    for (const hanse_sm_bytes der : certificates) {
      x509::X509Handle one = parse_sm_certificate({der.data, der.size});
      if (!one) {
        pipe_.certificate_problem = {Code::bad_certificate,
                                     "cannot parse the peer's certificate: " + take_openssl_reason()};
        return X509_V_ERR_CERT_REJECTED;
      }
      shown_.push_back(std::move(one));
    }
    const TlsVerifyResult verdict = verify_peer(TlsTrust::Time::counts);
    if (!verdict.good()) pipe_.certificate_problem = pipe_.trust->explain(verdict);
    return verdict.code;
  }

  static TongsuoSession& of(void* self) { return *static_cast<TongsuoSession*>(self); }

  const TlsRole role_;
  TlsPipe& pipe_;
  std::vector<x509::X509Handle> shown_;
  const hanse_sm_host host_{
      this, [](void* self, std::uint8_t* data, std::size_t size) { return of(self).pipe_.take({data, size}); },
      [](void* self, const std::uint8_t* data, std::size_t size) { append(of(self).pipe_.out, BytesView(data, size)); },
      [](void* self, const hanse_sm_bytes* all, std::size_t count) { return of(self).on_certificates({all, count}); }};
  OpensslHandle<hanse_sm_session, hanse_sm_session_free> session_;
};

struct TongsuoMethod final : TlsMethod {
  std::unique_ptr<TlsSession> begin(TlsRole role, TlsPipe& pipe) const override {
    return std::make_unique<TongsuoSession>(context.get(), role, pipe);
  }

  OpensslHandle<hanse_sm_context, hanse_sm_context_free> context;
};

}  // namespace

Result<std::unique_ptr<TlsMethod>> tongsuo_method(const TlsCredentials& own, const TlsTrust& trust,
                                                  TlsProtocol protocol, const std::string& tlcp_suites) {
  std::vector<Bytes> kept;  // Owns the buffers that `settings` points to.
  const auto keep = [&](Bytes der) { return span_of(kept.emplace_back(std::move(der))); };
  std::vector<hanse_sm_bytes> chain;
  chain.reserve(own.sm_chain.size());
  for (const x509::X509Handle& one : own.sm_chain) chain.push_back(keep(der_of(one.get(), i2d_X509)));
  const bool is_tlcp = protocol == TlsProtocol::tlcp;
  const hanse_sm_settings settings{.is_tlcp = is_tlcp,
                                   .suites = is_tlcp ? tlcp_suites.c_str() : kSuitesOfTls,
                                   .asks_for_certificate = trust.peers() != TlsPeers::browsers,
                                   .signing_certificate = keep(der_of(own.signing.certificate.get(), i2d_X509)),
                                   .signing_key = keep(der_of(own.signing.key)),
                                   .encryption_certificate = keep(der_of(own.encryption.certificate.get(), i2d_X509)),
                                   .encryption_key = keep(der_of(own.encryption.key)),
                                   .chain = chain.data(),
                                   .chain_count = chain.size()};
  auto method = std::make_unique<TongsuoMethod>();
  method->context.reset(hanse_sm_context_new(&settings));
  for (Bytes& der : kept) OPENSSL_cleanse(der.data(), der.size());
  if (!method->context) return fail(Code::bad_config, "{}", hanse_sm_take_reason());
  return method;
}

}  // namespace hanse::net
