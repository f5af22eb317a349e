// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/pkcs11_token.hpp"

#include <openssl/rand.h>

#include <array>
#include <csignal>
#include <future>
#include <mutex>

#include "base/check.hpp"
#include "crypto/secp256k1_ecdsa.hpp"
#include "keys/device/pkcs11_p256.hpp"
#include "keys/device/pkcs11_session.hpp"

namespace hanse {
namespace {

using pkcs11::checked;
using pkcs11::Session;
using pkcs11::Template;

constexpr std::chrono::milliseconds kOperationTimeoutMin{10'000};
constexpr std::uint8_t kShortNonceForm = 1, kLongNonceForm = 2;  // the first byte of a wrapped secret
constexpr std::size_t kNonceSize = 12, kLongNonceSize = 16, kTagSize = 16;
constexpr std::array<std::uint8_t, 7> kCurveOid{0x06, 0x05, 0x2b, 0x81, 0x04, 0x00, 0x0a};  // 1.3.132.0.10
constexpr std::array<std::uint8_t, 10> kP256Oid{0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
constexpr std::array<std::uint8_t, 3> kPointHead{0x04, 0x41, 0x04};  // an OCTET STRING of 65 bytes; not compressed

using SessionWork = std::move_only_function<Result<Bytes>(const Session&)>;

Result<Bytes> in_session(const Result<DeviceUri>& uri, bool writes, SessionWork work) {
  if (!uri) return pass(uri);
  return within_timeout(*uri, [uri = *uri, writes, work = std::move(work)]() mutable -> Result<Bytes> {
    const auto session = Session::open(uri, writes);
    return session ? work(**session) : pass(session);
  });
}

Result<void> change_token(const Result<DeviceUri>& uri, std::move_only_function<Result<void>(const Session&)> change) {
  const auto done =
      in_session(uri, true, [change = std::move(change)](const Session& session) mutable -> Result<Bytes> {
        for (const CK_OBJECT_CLASS kind : {CKO_SECRET_KEY, CKO_PRIVATE_KEY, CKO_PUBLIC_KEY}) {
          const auto found = TRY(session.find(kind));
          if (found) return fail(Code::in_use, "a key with that name already exists on the token");
        }
        const auto changed = change(session);
        return changed ? Result<Bytes>() : pass(changed);
      });
  return done ? Result<void>() : pass(done);
}

// `nonce` is not constant: tokens in FIPS mode put their own there. Without one the token appends its own.
Result<Bytes> run_gcm(const Session& session, bool encrypts, std::span<std::uint8_t> nonce, Bytes input) {
  const auto key = TRY(session.get(CKO_SECRET_KEY));
  Bytes purpose = to_bytes("hanse wrapped 1");
  CK_GCM_PARAMS parameters{nonce.data(), nonce.size(), 8 * nonce.size(), purpose.data(), purpose.size(), 8 * kTagSize};
  CK_MECHANISM mechanism{CKM_AES_GCM, &parameters, sizeof parameters};
  const CK_FUNCTION_LIST& calls = session.calls();
  const CK_RV begun = (encrypts ? calls.C_EncryptInit : calls.C_DecryptInit)(session.handle(), &mechanism, key);
  if (begun != CKR_OK) return pass(checked(encrypts ? "C_EncryptInit" : "C_DecryptInit", begun));
  const std::size_t added = kTagSize + (nonce.empty() ? kLongNonceSize : 0);
  const std::size_t input_size = input.size(), expected = encrypts ? input_size + added : input_size - kTagSize;
  input.push_back(0);  // modules refuse a null pointer also for no bytes
  Bytes output(input_size + 2 * kTagSize);
  CK_ULONG size = output.size();
  const CK_RV code =
      (encrypts ? calls.C_Encrypt : calls.C_Decrypt)(session.handle(), input.data(), input_size, output.data(), &size);
  // SoftHSM 2.6 has only the general error for a wrong tag; 0x42 is CKR_AEAD_DECRYPT_FAILED of version 3.0.
  if (!encrypts && (code == CKR_ENCRYPTED_DATA_INVALID || code == CKR_GENERAL_ERROR || code == 0x42))
    return fail(Code::bad_key,
                "decryption failed on the token ({:#x}): the data was modified or wrapped with a different key", code);
  if (code != CKR_OK) return pass(checked(encrypts ? "C_Encrypt" : "C_Decrypt", code));
  if (size != expected) return fail(Code::unreachable, "the token returned {} bytes, expected {}", size, expected);
  output.resize(size);
  return output;
}

std::size_t nonce_size_of(BytesView wrapped) {
  return !wrapped.empty() && wrapped[0] == kLongNonceForm ? kLongNonceSize : kNonceSize;
}

Result<Bytes> unwrap_in(const Session& session, Bytes wrapped) {
  const std::size_t nonce_size = nonce_size_of(wrapped);
  return run_gcm(session, false, std::span(wrapped).subspan(1, nonce_size),
                 to_bytes(BytesView(wrapped).subspan(1 + nonce_size)));
}

// PKCS#11 2.40 does not say how a token that must choose the nonce itself returns it.
enum class NonceSource : std::uint8_t {
  caller,
  token_fills_buffer,  // AWS CloudHSM, which requires a buffer of zeros
  token_appends,       // Thales Luna in FIPS mode
};

Result<Bytes> wrap_in(const Session& session, const Bytes& plain, NonceSource source) {
  Bytes nonce(source == NonceSource::token_appends ? 0 : kNonceSize);
  if (source == NonceSource::caller) CHECK(RAND_bytes(nonce.data(), kNonceSize) == 1);
  auto sealed = TRY(run_gcm(session, true, nonce, plain));
  if (source == NonceSource::token_appends) {
    nonce = to_bytes(BytesView(sealed).last(kLongNonceSize));
    sealed.resize(plain.size() + kTagSize);
  }
  // Two ciphertexts under one nonce would disclose both secrets.
  if (nonce == Bytes(nonce.size())) return fail(Code::unreachable, "the token did not generate a nonce");
  Bytes wrapped(1 + nonce.size(), source == NonceSource::token_appends ? kLongNonceForm : kShortNonceForm);
  std::ranges::copy(nonce, wrapped.begin() + 1);
  append(wrapped, sealed);
  const auto again = unwrap_in(session, wrapped);
  if (again && *again == plain) return wrapped;
  return fail(Code::unreachable, "the token cannot unwrap the key that it just wrapped: {}",
              again ? "it returned different bytes" : again.error().text);
}

Template kept_secret(const DeviceUri& uri) {
  Template key;
  key.named(uri).flags({CKA_TOKEN, CKA_PRIVATE, CKA_SENSITIVE}, true).flags({CKA_EXTRACTABLE, CKA_UNWRAP}, false);
  return key;
}

Result<void> make_pair_in(const Session& session, BytesView curve_oid, const std::optional<KeyPair>& imported) {
  Template shown, kept = kept_secret(session.uri());
  shown.named(session.uri()).flags({CKA_TOKEN, CKA_VERIFY}, true).bytes(CKA_EC_PARAMS, curve_oid);
  kept.flags({CKA_SIGN}, true).flags({CKA_DECRYPT, CKA_DERIVE}, false);
  const CK_FUNCTION_LIST& calls = session.calls();
  CK_OBJECT_HANDLE public_key = CK_INVALID_HANDLE, private_key = CK_INVALID_HANDLE;
  if (!imported) {
    CK_MECHANISM mechanism{CKM_EC_KEY_PAIR_GEN, nullptr, 0};
    return checked("C_GenerateKeyPair",
                   calls.C_GenerateKeyPair(session.handle(), &mechanism, shown.data(), shown.size(), kept.data(),
                                           kept.size(), &public_key, &private_key));
  }
  const CK_ULONG public_class = CKO_PUBLIC_KEY, private_class = CKO_PRIVATE_KEY, type = CKK_EC;
  Bytes point = to_bytes(kPointHead);
  append(point, imported->public_key);
  shown.number(CKA_CLASS, public_class).number(CKA_KEY_TYPE, type).bytes(CKA_EC_POINT, point);
  kept.number(CKA_CLASS, private_class).number(CKA_KEY_TYPE, type).bytes(CKA_EC_PARAMS, curve_oid);
  kept.bytes(CKA_VALUE, imported->secret);
  CK_RV code = calls.C_CreateObject(session.handle(), kept.data(), kept.size(), &private_key);
  if (code != CKR_OK) return checked("C_CreateObject", code);
  code = calls.C_CreateObject(session.handle(), shown.data(), shown.size(), &public_key);
  if (code != CKR_OK) calls.C_DestroyObject(session.handle(), private_key);
  return checked("C_CreateObject", code);
}

// The standard wraps the point in an OCTET STRING; some modules give it bare.
Result<Bytes> point_in(const Session& session, BytesView curve_oid, std::string_view curve_name) {
  const auto key = TRY(session.get(CKO_PUBLIC_KEY));
  const auto curve = session.attribute(key, CKA_EC_PARAMS);
  if (!curve || !equal(*curve, curve_oid))
    return fail(Code::bad_key, "the token's key is not on the {} curve{}", curve_name,
                curve ? "" : ": " + curve.error().text);
  const auto point = TRY(session.attribute(key, CKA_EC_POINT));
  const BytesView all = point;
  const bool is_whole = (all.size() == 65 && all[0] == 0x04) || (all.size() == 67 && equal(all.first(3), kPointHead));
  if (!is_whole) return fail(Code::bad_key, "the token's public key is not a point on the {} curve", curve_name);
  return to_bytes(all.last(PublicKey::kSize));
}

Result<Bytes> public_key_in(const Session& session) {
  auto point = point_in(session, kCurveOid, "secp256k1");
  if (point && !secp256k1::is_public_key(PublicKey::of(*point)))
    return fail(Code::bad_key, "the token's public key is not a point on the secp256k1 curve");
  return point;
}

// An idle session, if there is one. A signature takes it away, so a call that hangs keeps only its own session.
struct SessionSlot {
  std::mutex mutex;
  SigningSession session;
};

Result<Bytes> sign_in_slot(SessionSlot& slot, const DeviceUri& uri, const Hash& digest) {
  std::unique_lock lock(slot.mutex);
  SigningSession session = std::exchange(slot.session, nullptr);
  lock.unlock();
  auto signature = session ? session(digest) : fail(Code::unreachable, "no session");
  if (!signature) {  // A device restart invalidates open sessions.
    session = nullptr;
    session = TRY(pkcs11_signing_session(uri));
    signature = TRY(session(digest));
  }
  lock.lock();
  std::swap(slot.session, session);
  lock.unlock();
  return to_bytes(*signature);
}

}  // namespace

std::thread start_device_thread(std::move_only_function<void()> work) {
  sigset_t all, own;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &own);
  std::thread thread([work = std::move(work)]() mutable {
    ::pthread_setname_np(::pthread_self(), "device");
    work();
  });
  ::pthread_sigmask(SIG_SETMASK, &own, nullptr);
  return thread;
}

Result<Bytes> within_timeout(const DeviceUri& uri, std::move_only_function<Result<Bytes>()> work) {
  std::packaged_task<Result<Bytes>()> task(std::move(work));
  auto answer = task.get_future();
  std::thread thread = start_device_thread(std::move(task));
  const auto timeout = std::max(uri.timeout, kOperationTimeoutMin);
  if (answer.wait_for(timeout) != std::future_status::ready) {
    thread.detach();
    return fail(Code::timeout, "the device did not respond within {} ms", timeout.count());
  }
  thread.join();
  return answer.get();
}

Result<Bytes> pkcs11_wrap(std::string_view uri, BytesView plain) {
  if (plain.size() > kWrappedPlainBytesMax)
    return fail(Code::too_large, "a token can wrap at most {} bytes, got {}", kWrappedPlainBytesMax, plain.size());
  return in_session(parse_pkcs11_uri(uri), false, [plain = to_bytes(plain)](const Session& session) -> Result<Bytes> {
    auto standard = wrap_in(session, plain, NonceSource::caller);
    if (standard) return standard;
    for (const NonceSource source : {NonceSource::token_fills_buffer, NonceSource::token_appends})
      if (auto wrapped = wrap_in(session, plain, source)) return wrapped;
    return standard;
  });
}

Result<Bytes> pkcs11_unwrap(std::string_view uri, BytesView wrapped) {
  const std::size_t overhead = 1 + nonce_size_of(wrapped) + kTagSize;
  if (wrapped.size() < overhead || wrapped.size() > overhead + kWrappedPlainBytesMax ||
      (wrapped[0] != kShortNonceForm && wrapped[0] != kLongNonceForm))
    return fail(Code::bad_key, "the wrapped key ({} bytes) is damaged or was not wrapped by a token", wrapped.size());
  return in_session(parse_pkcs11_uri(uri), false,
                    [wrapped = to_bytes(wrapped)](const Session& session) { return unwrap_in(session, wrapped); });
}

Result<void> pkcs11_make_wrapping_key(std::string_view uri) {
  return change_token(parse_pkcs11_uri(uri), [](const Session& session) {
    const CK_ULONG size = 32;
    Template key = kept_secret(session.uri());
    key.number(CKA_VALUE_LEN, size).flags({CKA_ENCRYPT, CKA_DECRYPT}, true).flags({CKA_WRAP}, false);
    CK_MECHANISM mechanism{CKM_AES_KEY_GEN, nullptr, 0};
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    return checked("C_GenerateKey",
                   session.calls().C_GenerateKey(session.handle(), &mechanism, key.data(), key.size(), &made));
  });
}

Result<void> pkcs11_make_signing_key(const DeviceUri& uri, const KeyPair* imported) {
  CHECK(imported == nullptr || (imported->suite == Suite::standard && !imported->secret.is_zero()));
  return change_token(uri, [copy = imported != nullptr ? std::optional(*imported) : std::nullopt](
                               const Session& session) { return make_pair_in(session, kCurveOid, copy); });
}

Result<PublicKey> pkcs11_public_key(const DeviceUri& uri) {
  const auto key = in_session(uri, false, public_key_in);
  return key ? Result<PublicKey>(PublicKey::of(*key)) : pass(key);
}

Result<SigningSession> pkcs11_signing_session(const DeviceUri& uri) {
  auto opened = TRY(Session::open(uri, false));
  const auto key = TRY(opened->get(CKO_PRIVATE_KEY));
  return [session = std::move(opened), key](Hash digest) -> Result<FixedBytes<64>> {
    CK_MECHANISM mechanism{CKM_ECDSA, nullptr, 0};
    TRY(checked("C_SignInit", session->calls().C_SignInit(session->handle(), &mechanism, key)));
    std::array<std::uint8_t, 256> answer{};
    CK_ULONG size = answer.size();
    TRY(checked("C_Sign",
                session->calls().C_Sign(session->handle(), digest.bytes.data(), Hash::kSize, answer.data(), &size)));
    // r and s have the same length, which may be less than that of the order.
    if (size == 0 || size > 64 || size % 2 != 0)
      return fail(Code::bad_signature, "the token returned a signature of {} bytes, expected 64", size);
    FixedBytes<64> signature;
    std::memcpy(signature.bytes.data() + 32 - size / 2, answer.data(), size / 2);
    std::memcpy(signature.bytes.data() + 64 - size / 2, answer.data() + size / 2, size / 2);
    return signature;
  };
}

Result<void> pkcs11_make_p256_key(const DeviceUri& uri) {
  return change_token(uri, [](const Session& session) { return make_pair_in(session, kP256Oid, std::nullopt); });
}

Result<PublicKey> pkcs11_p256_public_key(const DeviceUri& uri) {
  return PublicKey::of(
      TRY(in_session(uri, false, [](const Session& session) { return point_in(session, kP256Oid, "P-256"); })));
}

x509::DigestSigner pkcs11_digest_signer(const DeviceUri& uri) {
  // The slot's second owner is the thread of a call, which may stay in the vendor's library for ever.
  return [uri, slot = std::make_shared<SessionSlot>()](const Hash& digest) -> Result<FixedBytes<64>> {
    return FixedBytes<64>::of(
        TRY(within_timeout(uri, [uri, slot, digest] { return sign_in_slot(*slot, uri, digest); })));
  };
}

}  // namespace hanse
