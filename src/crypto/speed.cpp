// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/speed.hpp"

#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <time.h>

#include <algorithm>
#include <functional>

#include "base/check.hpp"
#include "crypto/openssl_handle.hpp"
#include "crypto/p256.hpp"
#include "crypto/signature_hints.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse {
namespace {

constexpr std::size_t kBatch = 64;
constexpr int kTimedRounds = 9;

double thread_ns() {
  timespec now{};
  CHECK(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now) == 0);
  return static_cast<double>(now.tv_sec) * 1e9 + static_cast<double>(now.tv_nsec);
}

// Both paths in turn, each as often in a round as fills its part of the time.
Speed measure(std::string_view operation, double seconds, const std::function<void(Lanes)>& batch,
              std::size_t batch_size = kBatch) {
  constexpr Lanes kPaths[] = {Lanes::if_able, Lanes::none};
  std::vector<double> of[2];
  int times[2];
  for (int path = 0; path < 2; ++path) {
    batch(kPaths[path]);                              // tables are made the first time
    const double begin = thread_ns();
    batch(kPaths[path]);
    times[path] = 1 + static_cast<int>(seconds * 1e9 / 2 / kTimedRounds / (thread_ns() - begin));
  }
  for (int round = 0; round < kTimedRounds; ++round)
    for (int path = 0; path < 2; ++path) {
      const double begin = thread_ns();
      for (int i = 0; i < times[path]; ++i) batch(kPaths[path]);
      of[path].push_back((thread_ns() - begin) / times[path] / static_cast<double>(batch_size));
    }
  for (auto& figures : of) std::ranges::nth_element(figures, figures.begin() + kTimedRounds / 2);
  return {operation, of[0][kTimedRounds / 2], of[1][kTimedRounds / 2]};
}

struct Signed {
  explicit Signed(std::size_t count = kBatch) : digests(count), signatures(count) {}
  std::vector<Hash> digests;
  std::vector<Bytes> signatures;
};

// Fills `from`, and returns views of it.
std::vector<SignedDigest> sign_with_new_keys(Suite suite, Signed& from) {
  std::vector<SignedDigest> all;
  for (std::size_t i = 0; i < from.digests.size(); ++i) {
    const KeyPair key = KeyPair::generate(suite);
    from.digests[i] = hash_of(suite, key.public_key);
    from.signatures[i] = sign(key, from.digests[i]);
    all.push_back({from.digests[i], from.signatures[i]});
  }
  return all;
}

// Batches of so many keys in turn. Tables of SM2 keys that sign again and again are kept, and forgotten while 2,048
// others sign.
Speed measure_signers(std::string_view operation, Suite suite, std::size_t key_count, double seconds) {
  Signed from(key_count);
  const std::vector<SignedDigest> all = sign_with_new_keys(suite, from);
  std::size_t next = 0;
  return measure(operation, seconds, [&](Lanes lanes) {
    const auto keys = recover_all(suite, std::span(all).subspan(next, kBatch), lanes);
    CHECK(std::ranges::all_of(keys, [](const auto& key) { return key.has_value(); }));
    next = (next + kBatch) % key_count;
  });
}

// A gossip message of different senders, with the hints that its first node found.
Speed measure_hinted(std::string_view operation, Suite suite, double seconds) {
  constexpr std::size_t kMessageSize = 100;
  Signed from(kMessageSize);
  const std::vector<SignedDigest> all = sign_with_new_keys(suite, from);
  std::vector<HintSlot> hints(kMessageSize, {.is_wanted = true});
  std::ignore = recover_all(suite, all, hints);
  for (HintSlot& hint : hints) {
    hint.is_wanted = false;
    if (hint.found) hint.offered = &*hint.found;
  }
  const auto verify_message = [&](Lanes lanes) {
    const auto keys = lanes == Lanes::none ? recover_all(suite, all, lanes) : recover_all(suite, all, hints);
    CHECK(std::ranges::all_of(keys, [](const auto& key) { return key.has_value(); }));
  };
  return measure(operation, seconds, verify_message, kMessageSize);
}

// Votes of a few sealers: their keys are known.
Speed measure_sealers(Suite suite, double seconds) {
  Signed from;
  std::vector<KeyPair> sealers;
  for (int i = 0; i < 4; ++i) sealers.push_back(KeyPair::generate(suite));
  std::vector<SignedBy> batch;
  for (std::size_t i = 0; i < kBatch; ++i) {
    const KeyPair& key = sealers[i % sealers.size()];
    from.digests[i] = hash_of(suite, {{static_cast<std::uint8_t>(i)}});
    from.signatures[i] = sign(key, from.digests[i]);
    batch.push_back({key.public_key, from.digests[i], from.signatures[i]});
  }
  return measure(suite == Suite::standard ? "secp256k1 verify, known key" : "SM2 verify, known key", seconds, [&](Lanes lanes) {
    for (const SignedBy& one : batch) CHECK(verify_all(suite, {&one, 1}, lanes).front().has_value());
  });
}

Speed measure_p256(double seconds) {
  Signed from;
  std::vector<p256::Signature> batch;
  for (std::size_t i = 0; i < kBatch; ++i) {
    const OpensslHandle<EVP_PKEY, EVP_PKEY_free> key(EVP_EC_gen("P-256"));
    const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new(key.get(), nullptr));
    std::uint8_t point[65], der[80];
    std::size_t point_size = 0, der_size = sizeof der;
    CHECK(EVP_PKEY_get_octet_string_param(key.get(), "pub", point, sizeof point, &point_size) == 1);
    from.digests[i] = sha256(point);
    CHECK(EVP_PKEY_sign_init(context.get()) == 1 && EVP_PKEY_sign(context.get(), der, &der_size, from.digests[i].bytes.data(), Hash::kSize) == 1);
    const std::uint8_t* at = der;
    const OpensslHandle<ECDSA_SIG, ECDSA_SIG_free> parsed(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der_size)));
    from.signatures[i].resize(64);
    CHECK(BN_bn2binpad(ECDSA_SIG_get0_r(parsed.get()), from.signatures[i].data(), 32) == 32);
    CHECK(BN_bn2binpad(ECDSA_SIG_get0_s(parsed.get()), from.signatures[i].data() + 32, 32) == 32);
    batch.push_back({PublicKey::of(BytesView(point).subspan(1)), from.digests[i], from.signatures[i]});
  }
  return measure("P-256 verify", seconds, [&](Lanes lanes) { CHECK(std::ranges::count(p256::verify_each(batch, lanes), false) == 0); });
}

Speed measure_hashes(Suite suite, double seconds) {
  const Bytes data(kBatch * 64, 0x5a);
  std::vector<BytesView> messages;
  for (std::size_t i = 0; i < kBatch; ++i) messages.push_back(BytesView(data).subspan(64 * i, 64));
  std::vector<Hash> digests(kBatch);
  return measure(suite == Suite::standard ? "Keccak-256 of 64 bytes" : "SM3 of 64 bytes", seconds,
                 [&](Lanes lanes) { hash_each(suite, messages, digests, lanes); });
}

}  // namespace

std::vector<Speed> measure_crypto(double seconds_each, const OnProgress& on_progress) {
  const std::function<Speed()> measurements[] = {
      [&] { return measure_signers("secp256k1 recover", Suite::standard, kBatch, seconds_each); },
      [&] { return measure_signers("SM2 verify", Suite::sm, 128 * kBatch, seconds_each); },
      [&] { return measure_signers("SM2 verify, returning key", Suite::sm, kBatch, seconds_each); },
      [&] { return measure_p256(seconds_each); },
      [&] { return measure_sealers(Suite::standard, seconds_each); },
      [&] { return measure_sealers(Suite::sm, seconds_each); },
      [&] { return measure_hashes(Suite::standard, seconds_each); },
      [&] { return measure_hashes(Suite::sm, seconds_each); },
      [&] { return measure_hinted("secp256k1 batch of 100", Suite::standard, seconds_each); },
      [&] { return measure_hinted("SM2 batch of 100", Suite::sm, seconds_each); },
  };
  ProgressStage stage(on_progress, "measuring", ProgressUnit::items, std::size(measurements));
  std::vector<Speed> speeds;
  speeds.reserve(std::size(measurements));
  for (const auto& measurement : measurements) {
    speeds.push_back(measurement());
    stage.advance();
  }
  return speeds;
}

std::string_view name_of_lanes() { return lanes::engines().empty() ? "none" : lanes::engines().front().name; }

}  // namespace hanse
