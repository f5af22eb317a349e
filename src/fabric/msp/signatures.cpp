// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/signatures.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/rand.h>

#include "base/check.hpp"
#include "crypto/p256.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/device/device_key.hpp"

namespace hanse::fabric {
namespace {

using EcdsaSignature = OpensslHandle<ECDSA_SIG, ECDSA_SIG_free>;
using KeyContext = OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using Number = OpensslHandle<BIGNUM, BN_free>;

// Returns n - s, where n is the order of P-256, or nothing if s > n.
std::optional<Hash> negated(BytesView s) {
  Hash rest{{0xff, 0xff, 0xff, 0xff, 0,    0,    0,    0,    0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
             0xbc, 0xe6, 0xfa, 0xad, 0xa7, 0x17, 0x9e, 0x84, 0xf3, 0xb9, 0xca, 0xc2, 0xfc, 0x63, 0x25, 0x51}};
  int borrow = 0;
  for (std::size_t i = Hash::kSize; i-- > 0;) {
    const int difference = rest.bytes[i] - s[i] - borrow;
    rest.bytes[i] = static_cast<std::uint8_t>(difference);
    borrow = difference < 0 ? 1 : 0;
  }
  return borrow == 0 ? std::optional(rest) : std::nullopt;
}

bool is_ed25519(const EVP_PKEY* key) { return EVP_PKEY_get_base_id(key) == EVP_PKEY_ED25519; }

std::string joined(MessageParts message) {
  std::string all;
  for (const std::string_view part : message) all += part;
  return all;
}

// Removes a DER element with this tag from the start of `rest`, and returns its content. Rejects a length that is not
// in its shortest form.
std::optional<std::string_view> take_der_element(std::string_view& rest, char tag) {
  if (rest.size() < 2 || rest[0] != tag) return std::nullopt;
  std::size_t size = static_cast<std::uint8_t>(rest[1]);
  rest.remove_prefix(2);
  if (size >= 0x80) {
    const std::size_t digit_count = size - 0x80;
    if (digit_count == 0 || digit_count > std::min<std::size_t>(4, rest.size()) || rest[0] == 0) return std::nullopt;
    size = 0;
    for (const std::uint8_t digit : as_bytes(rest.substr(0, digit_count))) size = size << 8 | digit;
    rest.remove_prefix(digit_count);
    if (size < 0x80) return std::nullopt;
  }
  if (size > rest.size()) return std::nullopt;
  const std::string_view content = rest.substr(0, size);
  rest.remove_prefix(size);
  return content;
}

// Go ignores whatever follows s, both inside and after the sequence. Returns "" if the signature is malformed.
std::string without_trailing_bytes(std::string_view der) {
  const std::string_view content = take_der_element(der, 0x30).value_or("");
  std::string_view rest = content;
  const auto r = take_der_element(rest, 2);
  const auto s = take_der_element(rest, 2);
  const std::size_t size = content.size() - rest.size();
  if (!r || !s || size > 0xff) return "";
  std::string out = size < 0x80 ? "\x30" : "\x30\x81";
  return out.append(1, static_cast<char>(size)).append(content.substr(0, size));
}

bool verify_with_openssl(EVP_PKEY* key, MessageParts message, std::string_view signature) {
  const bool is_edwards = is_ed25519(key);
  const x509::DigestContext context(EVP_MD_CTX_new());
  const std::string all = joined(message);
  const bool is_valid =
      (is_edwards || (!signature.empty() && with_low_s(key, signature) == signature)) &&
      EVP_DigestVerifyInit(context.get(), nullptr, is_edwards ? nullptr : EVP_sha256(), nullptr, key) == 1 &&
      EVP_DigestVerify(context.get(), as_bytes(signature).data(), signature.size(), as_bytes(all).data(), all.size()) ==
          1;
  ERR_clear_error();
  return is_valid;
}

// Parses r and s, accepting a high s.
std::optional<RawSignature> numbers_of(std::string_view der) {
  RawSignature raw;
  std::string_view rest = der.substr(std::min<std::size_t>(2, der.size()));
  for (const std::size_t end : {32, 64}) {
    if (rest.size() < 2) return std::nullopt;
    std::string_view number = rest.substr(2, static_cast<std::uint8_t>(rest[1]));
    rest.remove_prefix(2 + number.size());
    if (number.starts_with('\0')) number.remove_prefix(1);
    if (number.size() > 32) return std::nullopt;
    std::ranges::copy(as_bytes(number), raw.bytes.begin() + (end - number.size()));
  }
  return der_of(raw) == der ? std::optional(raw) : std::nullopt;
}

bool is_ecdsa(const EVP_PKEY* key) { return EVP_PKEY_get_base_id(key) == EVP_PKEY_EC; }

x509::DigestContext signing_context_of(EVP_PKEY* key) {
  if (!is_ed25519(key)) return x509::signing_context(key);
  x509::DigestContext context(EVP_MD_CTX_new());
  CHECK(EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key) == 1);
  return context;
}

RawSignature with_lower_s(RawSignature raw) {
  const Hash s = Hash::of(BytesView(raw).last(32));
  std::ranges::copy(std::min(s, *negated(s)).bytes, raw.bytes.begin() + 32);
  return raw;
}

Hash name_of(const SignatureCheck& check) {
  return sha256_of({as_text(check.key), as_text(check.digest), as_text(check.signature)});
}

}  // namespace

std::string with_low_s(const EVP_PKEY* key, std::string_view der) {
  const unsigned char* in = as_bytes(der).data();
  const EcdsaSignature signature(d2i_ECDSA_SIG(nullptr, &in, static_cast<long>(der.size())));
  BIGNUM* order = nullptr;
  if (!signature || EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_EC_ORDER, &order) != 1) return {};
  Number other(order);
  CHECK(BN_sub(other.get(), other.get(), ECDSA_SIG_get0_s(signature.get())) == 1);
  if (BN_cmp(other.get(), ECDSA_SIG_get0_s(signature.get())) < 0)
    CHECK(ECDSA_SIG_set0(signature.get(), BN_dup(ECDSA_SIG_get0_r(signature.get())), other.release()) == 1);
  Bytes out(static_cast<std::size_t>(std::max(i2d_ECDSA_SIG(signature.get(), nullptr), 0)));
  unsigned char* at = out.data();
  if (!out.empty()) i2d_ECDSA_SIG(signature.get(), &at);
  return std::string(as_text(out));
}

std::string der_of(const RawSignature& signature) {
  std::string out(2, 0x30);
  for (const std::size_t begin : {0, 32}) {
    std::string_view number = as_text(signature).substr(begin, 32);
    while (number.size() > 1 && number.front() == 0) number.remove_prefix(1);
    const std::size_t padding = static_cast<std::uint8_t>(number.front()) >> 7;
    out.append({2, static_cast<char>(number.size() + padding)}).append(padding, 0).append(number);
  }
  out[1] = static_cast<char>(out.size() - 2);
  return out;
}

std::optional<RawSignature> raw_signature_of(std::string_view der) {
  const auto raw = numbers_of(der);
  if (!raw) return std::nullopt;
  const Hash s = Hash::of(BytesView(*raw).last(32));
  return s < negated(s) ? raw : std::nullopt;
}

bool verify_with_any_key(EVP_PKEY* key, std::string_view message, std::string_view signature) {
  if (is_ed25519(key)) return verify_with_openssl(key, {message}, signature);
  const x509::DigestContext context = x509::verifying_context(key);
  const bool is_valid = context && EVP_DigestVerify(context.get(), as_bytes(signature).data(), signature.size(),
                                                    as_bytes(message).data(), message.size()) == 1;
  ERR_clear_error();
  return is_valid;
}

SignatureCheck::SignatureCheck(const Identity& signer, MessageParts message, std::string_view der) {
  if (signer.signs_with_sm2) {
    is_valid = verify_with_any_key(signer.key.get(), joined(message), der);
    return;
  }
  std::string trimmed;
  if (signer.rules == ValidationRules::fabric && (signer.p256_key || is_ecdsa(signer.key.get()))) {
    trimmed = without_trailing_bytes(der);
    der = trimmed;
  }
  if (!signer.p256_key) {
    is_valid = verify_with_openssl(signer.key.get(), message, der);
  } else if (const auto raw = raw_signature_of(der)) {
    key = *signer.p256_key;
    digest = sha256_of(message);
    signature = *raw;
  } else {
    is_valid = false;
  }
}

void SignatureCache::check(std::span<SignatureCheck> checks) {
  std::vector<std::pair<SignatureCheck*, Hash>> open;
  for (SignatureCheck& one : checks)
    if (!one.is_valid) open.emplace_back(&one, name_of(one));
  const auto slot_of = [this](const Hash& name) -> Hash& { return good_[std::hash<Hash>()(name) % good_.size()]; };
  std::unique_lock lock(mutex_);
  for (const auto& one : open) one.first->is_valid = slot_of(one.second) == one.second;
  std::erase_if(open, [](const auto& one) { return *one.first->is_valid; });
  lock.unlock();
  if (open.empty()) return;
  std::vector<p256::Signature> signatures;
  signatures.reserve(open.size());
  for (const auto& [one, name] : open) signatures.push_back({one->key, one->digest, one->signature});
  const std::vector<bool> good = p256::verify_each(signatures);
  lock.lock();
  for (std::size_t i = 0; i < open.size(); ++i) {
    open[i].first->is_valid = good[i];
    if (good[i]) slot_of(open[i].second) = open[i].second;
  }
}

bool SignatureCache::verify(SignatureCheck one) {
  check({&one, 1});
  return *one.is_valid;
}

void SignatureCache::add(const SignatureCheck& good) {
  if (good.is_valid) return;
  const Hash name = name_of(good);
  const std::lock_guard lock(mutex_);
  good_[std::hash<Hash>()(name) % good_.size()] = name;
}

Result<Signer> Signer::load(const std::string& msp_id, std::string_view certificate, std::string_view key) {
  auto identity = TRY(read_identity(msp_id, certificate));
  auto keys = TRY(x509::read_keys(key));
  EVP_PKEY* const own = keys.front().get();
  if (EVP_PKEY_eq(own, identity.key.get()) != 1) return fail(Code::bad_key, "the key does not match the certificate");
  identity.signs_with_sm2 = x509::is_sm2(own);
  Signer signer;
  signer.identity_ = std::make_shared<const Identity>(std::move(identity));
  signer.key_ = std::move(keys.front());
  return signer;
}

Result<Signer> Signer::from(const std::string& msp_id, std::string_view certificate, std::string_view key) {
  auto signer = load(msp_id, certificate, key);
  if (signer && !is_ed25519(signer->key_.get()) && !is_ecdsa(signer->key_.get()) && !signer->identity_->signs_with_sm2)
    return fail(Code::bad_key, "the key must be ECDSA, Ed25519 or SM2");
  return signer;
}

Result<Signer> Signer::from_tls(std::string_view certificate, std::string_view key) {
  auto signer = TRY(load("", certificate, key));
  EVP_PKEY* const own = signer.key_.get();
  if (is_ed25519(own) || is_ecdsa(own) || EVP_PKEY_get_base_id(own) == EVP_PKEY_RSA) return signer;
  return fail(Code::bad_key, "the key must be ECDSA, Ed25519 or RSA");
}

Result<Signer> Signer::from_token(const std::string& msp_id, std::string_view certificate, std::string_view uri) {
  auto identity = TRY(read_identity(msp_id, certificate));
  if (!identity.p256_key) return fail(Code::bad_key, "a key in a PKCS#11 token must be P-256");
  const Hash key_identifier = sha256_of({"\4", as_text(*identity.p256_key)});
  auto parsed = TRY(parse_pkcs11_uri(uri, as_text(key_identifier)));
  Signer signer;
  signer.token_ = std::make_shared<DeviceKey>(
      DeviceReference{.uri = std::move(parsed), .public_key = *identity.p256_key, .is_p256 = true});
  signer.identity_ = std::make_shared<const Identity>(std::move(identity));
  return signer;
}

std::optional<Error> Signer::outage() const {
  if (!token_) return std::nullopt;
  token_->watch();
  return token_->status().trouble;
}

std::string Signer::sign_by_ecdsa(const Hash& digest) const {
  thread_local std::array<KeyContext, 4> contexts;  // Cached for recent keys, which they keep alive.
  const auto key_of = [](const KeyContext& one) { return one ? EVP_PKEY_CTX_get0_pkey(one.get()) : nullptr; };
  auto context = std::ranges::find(contexts, key_.get(), key_of);
  if (context == contexts.end()) {
    context = std::ranges::rotate(contexts, contexts.begin() + 1).begin();
    context->reset(EVP_PKEY_CTX_new(key_.get(), nullptr));
    CHECK(*context && EVP_PKEY_sign_init(context->get()) == 1);
  }
  std::array<std::uint8_t, 160> der{};
  std::size_t size = der.size();
  CHECK(EVP_PKEY_sign(context->get(), der.data(), &size, digest.bytes.data(), Hash::kSize) == 1);
  return std::string(as_text(BytesView(der).first(size)));
}

Result<RawSignature> Signer::sign_digest(const Hash& digest) const {
  CHECK(identity_->p256_key);
  if (!token_) return with_lower_s(numbers_of(sign_by_ecdsa(digest)).value());
  const Bytes signature = TRY(token_->sign(digest));
  return with_lower_s(RawSignature::of(signature));
}

void Signer::sign_async(MessageParts message, std::move_only_function<void(Result<std::string>)> done) const {
  CHECK(token_);
  token_->request(sha256_of(message), DeviceKey::Urgency::later,
                  [done = std::move(done)](const Result<Bytes>& signature) mutable {
                    if (signature) done(der_of(with_lower_s(RawSignature::of(*signature))));
                    else done(pass(signature));
                  });
}

Result<std::string> Signer::try_sign(MessageParts message) const {
  if (identity_->p256_key) {
    const RawSignature signature = TRY(sign_digest(sha256_of(message)));
    return der_of(signature);
  }
  if (!identity_->signs_with_sm2 && is_ecdsa(key_.get()))
    return with_low_s(key_.get(), sign_by_ecdsa(sha256_of(message)));
  const x509::DigestContext context = signing_context_of(key_.get());
  const std::string all = joined(message);
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(key_.get()));
  Bytes out(size);
  CHECK(context && EVP_DigestSign(context.get(), out.data(), &size, as_bytes(all).data(), all.size()) == 1);
  return std::string(as_text(out).substr(0, size));
}

SignatureHeader Signer::new_header() const {
  FixedBytes<24> nonce;
  CHECK(RAND_bytes(nonce.bytes.data(), static_cast<int>(nonce.bytes.size())) == 1);
  return {identity_->serialized, std::string(as_text(nonce))};
}

Envelope Signer::envelope(const ChannelHeader& channel, std::string data) const {
  std::string payload = encode(Payload{Header{encode(channel), encode(new_header())}, std::move(data)});
  std::string signature = sign({payload});
  return {std::move(payload), std::move(signature)};
}

}  // namespace hanse::fabric
