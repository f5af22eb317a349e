// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/tls.hpp"

#include <openssl/sslerr.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <filesystem>

#include "base/check.hpp"
#include "keys/pem_file.hpp"
#include "net/tls/tls_session.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kRecordBytes = 1u << 14;

Hash hash_of_certificate(const X509* certificate) {
  Hash hash;
  unsigned int size = Hash::kSize;
  CHECK(X509_digest(certificate, EVP_sha256(), hash.bytes.data(), &size) == 1 && size == Hash::kSize);
  return hash;
}

Error describe(int reason_code, const std::string& reason) {
  switch (reason_code) {
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
      return {Code::bad_certificate, "the peer presented no certificate"};
    case SSL_R_NO_CERTIFICATES_RETURNED:
      return {Code::bad_certificate, "the peer did not present both TLCP certificates"};
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
      return {Code::bad_certificate,
              "the peer rejected the TLS protocol; compare `protocols` and the certificates on both sides"};
    case SSL_R_SSLV3_ALERT_NO_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
      return {Code::bad_certificate, fmt::format("the peer rejected our certificate: {}", reason)};
    default:
      return {Code::bad_frame, fmt::format("TLS: {}", reason)};
  }
}

// Of what we show in that protocol.
TlsVerifyResult judge_own(const TlsTrust& trust, const TlsCredentials& own, TlsProtocol protocol, TlsTrust::Time time) {
  const auto& chain = protocol == TlsProtocol::tls ? own.standard_chain : own.sm_chain;
  TlsVerifyResult verdict = trust.verify_issuers(own.shown_in(protocol), chain, time);
  if (verdict.good() && protocol == TlsProtocol::tlcp)
    verdict = trust.verify_issuers(own.encryption.certificate.get(), chain, time);
  return verdict.good() ? trust.verify_usage(own.shown_in(protocol)) : verdict;
}

// The fatal alert protocol_version, in a record that such a client reads.
Bytes refusal_of(TlsProtocol protocol) {
  const std::uint8_t version = protocol == TlsProtocol::tlcp ? 1 : 3;
  return {21, version, version, 0, 2, 2, 70};
}

Result<void> read_texts(const TlsFiles& files, const std::vector<PemFile*>& wanted) {
  for (PemFile* file : wanted) {
    file->text = TRY(file == &files.key ? read_open_key_file(file->path) : read_pem_file(file->path));
  }
  return {};
}

}  // namespace

std::size_t TlsPipe::take(std::span<std::uint8_t> into) {
  const std::size_t count = std::min(in.size(), into.size());
  std::copy_n(in.data(), count, into.data());
  in = in.subspan(count);
  return count;
}

std::string revocation_file(const std::string& ca_file) {
  return std::filesystem::path(ca_file).replace_filename("crl.pem").string();
}

std::string TlsPeer::name() const {
  const std::size_t begin = subject.find("CN="), end = subject.find(',', begin);
  return begin == subject.npos ? subject : subject.substr(begin + 3, end == subject.npos ? end : end - begin - 3);
}

TlsContext::TlsContext() = default;

Result<std::shared_ptr<const TlsContext>> TlsContext::from_files(const std::string& ca_file,
                                                                 const std::string& cert_file,
                                                                 const std::string& key_file, TlsPeers peers,
                                                                 const std::string& other_ca_file,
                                                                 const std::vector<std::string>& protocols) {
  TlsFiles files{.authorities = {ca_file}, .certificate = {cert_file}, .key = {key_file}};
  if (!protocols.empty()) files.protocols = protocols;
  std::vector<PemFile*> wanted{&files.authorities, &files.certificate, &files.key};
  std::error_code ignored;
  if (const std::string lists = revocation_file(ca_file);
      std::filesystem::exists(std::filesystem::symlink_status(lists, ignored))) {
    wanted.push_back(&(files.revocation_lists = {lists}));
    if (!other_ca_file.empty() && other_ca_file != ca_file)
      wanted.push_back(&(files.other_authorities = {other_ca_file}));
  }
  const auto read = read_texts(files, wanted);
  return read ? from(std::move(files), peers) : pass(read);
}

Result<std::shared_ptr<const TlsContext>> TlsContext::for_browsers(const std::string& cert_file,
                                                                   const std::string& key_file) {
  TlsFiles files{.certificate = {cert_file}, .key = {key_file}};
  files.protocols = {"tls", "tls-sm"};
  for (const TlcpSuite& suite : kTlcpSuites)
    if (!suite.is_ephemeral) files.protocols->emplace_back(suite.name);  // the others need a client's certificate
  const auto read = read_texts(files, {&files.certificate, &files.key});
  return read ? from(std::move(files), TlsPeers::browsers) : pass(read);
}

Result<std::shared_ptr<const TlsContext>> TlsContext::from(TlsFiles files, TlsPeers peers) {
  ERR_clear_error();
  std::shared_ptr<TlsContext> made(new TlsContext);
  made->trust_ = std::make_unique<const TlsTrust>(TRY(TlsTrust::from(files, peers)));
  TRY(made->offer_all(std::move(files)));
  return made;
}

Result<std::shared_ptr<const TlsContext>> TlsContext::for_client(const TlsClientOptions& options) {
  ERR_clear_error();
  std::shared_ptr<TlsContext> made(new TlsContext);
  made->trust_ = std::make_unique<const TlsTrust>(TRY(TlsTrust::for_client(options)));
  if (!options.files.certificate.path.empty()) {
    TRY(made->offer_all(options.files));
    return made;
  }
  made->own_ = std::make_unique<const TlsCredentials>();
  auto method = TRY(openssl_method(*made->own_, *made->trust_));
  made->offers_.push_back({TlsProtocol::tls, Hash(), std::move(method)});
  made->files_ = options.files;
  return made;
}

Result<void> TlsContext::offer_all(TlsFiles files) {
  own_ = std::make_unique<const TlsCredentials>(TRY(TlsCredentials::from(files.certificate, files.key)));
  const auto items =
      files.protocols.value_or(std::vector<std::string>(kTlsProtocolNames.begin(), kTlsProtocolNames.end()));
  for (const std::string& item : items) {
    const auto protocol = protocol_named(item);
    if (!protocol) return fail(Code::bad_config, "unknown protocol {}", item);
    if (const auto offered = offer(*protocol, tlcp_suites_in(items)); !offered)
      return fail(Code::bad_config, "{}: the certificate cannot be used: {}", files.certificate.path,
                  offered.error().text);
  }
  if (offers_.empty())
    return fail(Code::bad_certificate, "{} has {} SM2 certificates, so it cannot be used with `protocols = {}`",
                files.certificate.path, own_->signing.certificate ? "only" : "no", fmt::join(items, ", "));
  if (const Offer* tlcp = find(TlsProtocol::tlcp); tlcp && tlcp_suites_in(items).contains(kEcdheSm4CbcSm3.name))
    fisco2_sm_ = Offer{TlsProtocol::fisco2_sm, tlcp->certificate_hash, fisco2_sm_method(*own_)};
  files_ = std::move(files);
  return {};
}

TlsContext::~TlsContext() = default;

Result<void> TlsContext::offer(TlsProtocol protocol, const std::string& tlcp_suites) {
  const X509* const shown = own_->shown_in(protocol);
  if (!shown || find(protocol)) return {};
  auto method = TRY(protocol == TlsProtocol::tls ? openssl_method(*own_, *trust_)
                                                 : tongsuo_method(*own_, *trust_, protocol, tlcp_suites));
  offers_.push_back({protocol, hash_of_certificate(shown), std::move(method)});
  return {};
}

const TlsContext::Offer* TlsContext::find(TlsProtocol protocol) const {
  const auto found = std::ranges::find(offers_, protocol, &Offer::protocol);
  return found == offers_.end() ? nullptr : &*found;
}

ssl_ctx_st* TlsContext::native() const {
  const Offer* const offer = find(TlsProtocol::tls);
  return offer ? offer->method->native() : nullptr;
}

std::vector<Hash> TlsContext::certificate_hashes() const {
  std::vector<Hash> hashes;
  std::ranges::transform(offers_, std::back_inserter(hashes), &Offer::certificate_hash);
  return hashes;
}

Result<void> TlsContext::check_own_certificate() const {
  for (const Offer& offer : offers_)
    if (const TlsVerifyResult verdict = judge_own(*trust_, *own_, offer.protocol, TlsTrust::Time::counts);
        !verdict.good())
      return std::unexpected(verdict.explain());
  return {};
}

bool TlsContext::is_own_authority_known() const {
  return std::ranges::all_of(offers_, [this](const Offer& offer) {
    const int code = judge_own(*trust_, *own_, offer.protocol, TlsTrust::Time::does_not_count).code;
    return code == X509_V_OK || code == X509_V_ERR_CERT_REVOKED || code == X509_V_ERR_INVALID_PURPOSE;
  });
}

TlsEngine::TlsEngine(std::shared_ptr<const TlsContext> context, TlsRole role, std::uint64_t records_per_key)
    : origin_(std::move(context)), judge_(origin_), records_per_key_(records_per_key) {
  pipe_.trust = judge_->trust_.get();
  if (role == TlsRole::accepted) return;
  offer_ = &origin_->offers_.front();
  session_ = offer_->method->begin(role, pipe_);
}

TlsEngine::~TlsEngine() = default;

void TlsEngine::feed(BytesView ciphertext) {
  CHECK(pipe_.in.empty());
  if (session_) hello_ = Bytes();
  pipe_.in = ciphertext;
}

// Both kinds of TLS have one form of hello, so either answers where the other is not spoken.
Result<void> TlsEngine::begin_by_hello() {
  if (!hello_.empty() || !protocol_of_hello(pipe_.in)) append(hello_, std::exchange(pipe_.in, {}));
  const BytesView received = hello_.empty() ? pipe_.in : BytesView(hello_);
  auto protocol = protocol_of_hello(received);
  if (!protocol) return {};
  pipe_.in = received;
  if (protocol == TlsProtocol::fisco2_sm && !(pipe_.allows_fisco2 && origin_->fisco2_sm_)) protocol = TlsProtocol::tls;
  offer_ = protocol == TlsProtocol::fisco2_sm ? &*origin_->fisco2_sm_ : origin_->find(*protocol);
  if (!offer_ && protocol != TlsProtocol::tlcp)
    offer_ = origin_->find(protocol == TlsProtocol::tls ? TlsProtocol::tls_sm : TlsProtocol::tls);
  if (offer_) {
    session_ = offer_->method->begin(TlsRole::accepted, pipe_);
    return {};
  }
  broken_ = true;
  pipe_.in = {};
  pipe_.out = refusal_of(*protocol);
  return fail(Code::bad_certificate, "the peer uses {}, {}", name_of(*protocol),
              origin_->own_->shown_in(*protocol) ? "which is not listed in `protocols` for this port"
                                                 : "for which this port has no certificate");
}

Error TlsEngine::failure(bool is_closed) {
  if (is_closed) return {Code::unreachable, "the peer closed the session"};
  broken_ = true;
  const int reason_code = session_->reason_code();
  const std::string reason = session_->take_reason();
  if (pipe_.certificate_problem) return *pipe_.certificate_problem;
  Error error = describe(reason_code, reason);
  if (error.code == Code::bad_certificate) error.text += pipe_.trust->hints().certificate_rejected;
  return error;
}

Result<bool> TlsEngine::handshake() {
  if (!session_) TRY(begin_by_hello());
  using enum TlsSession::Status;
  const TlsSession::Status status = session_ ? session_->handshake() : wants_more;
  if (status == done || status == wants_more) return status == done;
  return std::unexpected(failure(status == closed));
}

Result<void> TlsEngine::judge_by(std::shared_ptr<const TlsContext> context) {
  if (context == judge_) return {};
  judge_ = std::move(context);
  pipe_.trust = judge_->trust_.get();
  const TlsVerifyResult verdict = session_ ? session_->reverify_peer() : TlsVerifyResult();
  if (!verdict.good()) return std::unexpected(verdict.explain());
  return {};
}

Result<std::size_t> TlsEngine::read(std::span<std::uint8_t> plaintext) {
  if (!is_established()) {
    const auto established = TRY(handshake());
    if (!established) return std::size_t{0};
  }
  using enum TlsSession::Status;
  std::size_t count = 0;
  const TlsSession::Status status = session_->read(plaintext, count);
  if (status == done) return count;
  if (status != wants_more) return std::unexpected(failure(status == closed));
  if (is_established()) return std::size_t{0};
  broken_ = true;   // nothing could be written until the rest of the message came, if ever
  return fail(Code::bad_frame, "TLS: fragmented post-handshake messages are not supported");
}

void TlsEngine::write(BytesView plaintext) {
  if (plaintext.empty() || broken_) return;
  records_ += 1 + plaintext.size() / kRecordBytes;
  if (records_ > records_per_key_ && session_->renew_key()) records_ = 0;  // it leaves with what is written next
  broken_ = !session_->write(plaintext);
  const bool keeps_key = protocol() == TlsProtocol::tlcp || protocol() == TlsProtocol::fisco2_sm;
  if (keeps_key && (bytes_ += plaintext.size()) > records_per_key_ * kRecordBytes) close();
}

bool TlsEngine::is_established() const { return session_ && session_->is_established(); }

void TlsEngine::close() {
  if (!broken_ && is_established()) session_->close();
  broken_ = true;
}

std::string TlsEngine::suite() const { return session_->suite(); }

bool TlsEngine::uses_fisco2() const { return protocol() == TlsProtocol::fisco2_sm || session_->uses_secp256k1(); }

TlsPeer TlsEngine::peer() const {
  const X509* certificate = session_->peer_certificate();
  if (!certificate) return {};  // only where clients need none
  TlsPeer peer{hash_of_certificate(certificate), {}, subject_of(certificate)};
  peer.issuer = x509::common_name(X509_get_issuer_name(certificate));
  peer.serial = x509::hex_of(X509_get0_serialNumber(certificate));
  peer.is_issuer_listed = pipe_.trust->is_issuer_listed(certificate);
  // OpenSSL changes only its cache of the parsed extensions.
  const std::uint32_t usage = X509_get_extended_key_usage(const_cast<X509*>(certificate));
  peer.is_for_server = usage != UINT32_MAX && (usage & XKU_SSL_SERVER) != 0;  // All bits: it has no such extension.
  unsigned char* key = nullptr;
  const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &key);
  CHECK(size > 0);
  peer.public_key.assign(key, key + size);
  OPENSSL_free(key);
  return peer;
}

Hash TlsEngine::export_key(std::string_view label) const { return session_->export_key(label); }

}  // namespace hanse::net
