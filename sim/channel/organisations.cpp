// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/organisations.hpp"

#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "base/prng.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/config/genesis.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::channel {
namespace {

constexpr const char* kChannelId = "sim";
constexpr std::uint32_t kAbsoluteBytesMax = 48'000;
constexpr std::uint64_t kFirstBlocks = 8;  // of each kind; they and their changes take long to make
constexpr std::size_t kHistoriesKeptMax = 500;

thread_local Prng openssl_prng(0);

// Keys, nonces and ECDSA's k of this thread follow from `seed`. OpenSSL 3.0 has no other way short of a provider.
void seed_openssl(std::uint64_t seed) {
  static const RAND_METHOD method{.bytes = [](unsigned char* out, int size) {
    std::generate_n(out, size, [] { return static_cast<unsigned char>(openssl_prng.next()); });
    return 1;
  }};
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
  static const int is_set = RAND_set_rand_method(&method);
#pragma GCC diagnostic pop
  CHECK(is_set == 1);
  openssl_prng = Prng(seed);
}

// Without an issuer it is an authority. Unlike the certificates of `hanse chain new` it has fixed dates.
x509::Identity issue(const x509::Identity* issuer, const std::string& name) {
  const std::uint64_t serial = sim::Checksum(0).add(as_bytes(name)).word() >> 1;
  seed_openssl(serial);
  x509::Identity made{.key = x509::create_key()};
  const auto key = x509::read_keys(made.key), signing = x509::read_keys(issuer ? issuer->key : made.key);
  const auto above = issuer ? x509::read_certificates(issuer->certificate) : Result<std::vector<x509::X509Handle>>();
  const x509::X509Handle handle(X509_new());
  X509* const own = handle.get();
  const OpensslHandle<X509_EXTENSION, X509_EXTENSION_free> constraints(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, issuer ? "CA:FALSE" : "critical,CA:TRUE"));
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  CHECK(X509_set_version(own, X509_VERSION_3) && X509_set_pubkey(own, key->front().get()) &&
        ASN1_INTEGER_set_uint64(X509_get_serialNumber(own), serial) && X509_add_ext(own, constraints.get(), -1));
  CHECK(ASN1_TIME_set(X509_getm_notBefore(own), 1'600'000'000) &&
        ASN1_TIME_set(X509_getm_notAfter(own), 4'000'000'000));
  CHECK(X509_NAME_add_entry_by_NID(X509_get_subject_name(own), NID_commonName, MBSTRING_UTF8, as_bytes(name).data(),
                                   static_cast<int>(name.size()), -1, 0));
  CHECK(X509_set_issuer_name(own, X509_get_subject_name(issuer ? above->front().get() : own)));
  CHECK(X509_sign(own, signing->front().get(), EVP_sha256()) > 0 && PEM_write_bio_X509(pem.get(), own));
  made.certificate = x509::text_of(pem);
  return made;
}

fabric::Signer signer_from(const std::string& msp_id, const x509::Identity& identity) {
  return fabric::Signer::from(msp_id, identity.certificate, identity.key).value();
}

struct Consortium {
  fabric::ChannelPlan plan{.id = kChannelId};
  fabric::Signer administrator, stranger;
  std::vector<fabric::OrdererKeys> orderers;
  std::vector<fabric::Signer> clients;
};

// As in the networks that hanse makes, each organisation runs one consenter, and these share an MSP.
Consortium make_consortium() {
  Consortium all;
  const std::string orderer_msp = "OrdererMSP";
  const x509::Identity root = issue(nullptr, "ca.orderers"), administrator = issue(&root, "admin");
  all.plan.orderer_msp = {.name = orderer_msp,
                          .root_certs = {root.certificate},
                          .admins = {administrator.certificate},
                          .tls_root_certs = {root.certificate}};
  all.administrator = signer_from(orderer_msp, administrator);
  all.stranger = signer_from("Org1MSP", issue(&root, "stranger"));
  for (NodeNumber i = 1; i <= kOrganisations; ++i) {
    const std::string msp_id = fmt::format("Org{}MSP", i);
    const x509::Identity authority = issue(nullptr, "ca." + msp_id);
    all.plan.peers.push_back({{.name = msp_id, .root_certs = {authority.certificate}}});
    all.clients.push_back(signer_from(msp_id, issue(&authority, "user." + msp_id)));
  }
  for (NodeNumber i = 1; i <= kOrderers; ++i) {
    const std::string host = fmt::format("orderer{}", i);
    const x509::Identity orderer = issue(&root, host), tls = issue(&root, "tls." + host);
    all.plan.consenters.push_back({i, host, 7050, orderer_msp, orderer.certificate, tls.certificate, tls.certificate});
    all.orderers.push_back({signer_from(orderer_msp, orderer), signer_from(orderer_msp, tls)});
  }
  return all;
}

const Consortium& consortium() {
  static const Consortium all = make_consortium();
  return all;
}

// What an administrator and then an orderer's Broadcast make of a changed tree.
void add_change(ChannelHistory& history, const fabric::ConfigGroup& tree, std::uint64_t seed) {
  using namespace fabric;
  const Consortium& all = consortium();
  const ChannelConfig& present = *history.configs.back();
  const std::string update = encode(compute_update(kChannelId, present.tree.channel_group, tree).value());
  const std::string header = encode(SignatureHeader{all.administrator.identity().serialized, "nonce"});
  seed_openssl(seed);
  const ConfigUpdateEnvelope signed_update{update, {{header, all.administrator.sign({header, update})}}};
  const fabric::Envelope asked =
      all.administrator.envelope({HeaderType::config_update, 0, {}, kChannelId}, encode(signed_update));
  history.configs.push_back(apply_update(present, asked, signature_cache()).value());
  seed_openssl(~seed);
  history.changes.push_back(encode(all.orderers.front().identity.envelope(
      {HeaderType::config, 0, {}, kChannelId}, encode(ConfigEnvelope{history.configs.back()->tree, asked}))));
}

// The history with one more configuration. `seed` differs from one to the next, and so does the batch size.
ChannelHistory extended(ChannelHistory history, ConsensusKind kind, std::uint32_t members, std::uint64_t seed) {
  Prng prng(seed);
  fabric::ChannelPlan plan = consortium().plan;
  plan.consensus = kind;
  plan.batch = {static_cast<std::uint32_t>(prng.between(1, 6)), kAbsoluteBytesMax,
                static_cast<std::uint32_t>(prng.between(1'500, prng.chance(2, 3) ? 5'000 : 40'000))};
  std::erase_if(plan.consenters, [&](const fabric::BftConsenter& one) { return !(members >> (one.id - 1) & 1); });
  if (history.configs.empty()) {
    seed_openssl(seed);
    history.genesis = fabric::genesis_block(plan);
    history.configs.push_back(fabric::ChannelConfig::from(history.genesis).value());
    return history;
  }
  fabric::ConfigGroup tree = history.configs.back()->tree.channel_group;
  fabric::ConfigGroup& orderer = tree.groups.at(fabric::kOrderer);
  fabric::set_value(orderer, "BatchSize", fabric::encode(plan.batch));
  fabric::set_consenters(orderer, kind, plan.consenters);
  add_change(history, tree, prng.next());
  return history;
}

}  // namespace

const fabric::OrdererKeys& keys_of(NodeNumber node) { return consortium().orderers[node]; }

ChannelHistory history_of(ConsensusKind kind, std::span<const std::uint32_t> members, std::uint64_t seed) {
  thread_local std::map<std::uint64_t, ChannelHistory> made;  // by a checksum of all that they are made of
  if (made.size() > kHistoriesKeptMax) made.clear();
  sim::Checksum path(seed % kFirstBlocks);
  path.add(static_cast<std::uint64_t>(kind));
  ChannelHistory none;
  const ChannelHistory* history = &none;
  for (const std::uint32_t one : members) {
    const auto [at, is_new] = made.try_emplace(path.add(one).word());
    if (is_new) at->second = extended(*history, kind, one, at->first);
    history = &at->second;
  }
  seed_openssl(seed);
  return *history;
}

std::string transaction_of(std::uint64_t seed, Flaw flaw) {
  Prng prng(seed);
  const Consortium& all = consortium();
  const fabric::Signer& writer = flaw == Flaw::no_writer ? all.stranger : all.clients[prng.below(kOrganisations)];
  const std::size_t size = flaw == Flaw::too_large ? kAbsoluteBytesMax : prng.below(prng.chance(1, 4) ? 3'000 : 100);
  seed_openssl(seed);
  fabric::Envelope envelope = writer.envelope(
      {fabric::HeaderType::endorser_transaction, 0, {}, flaw == Flaw::other_channel ? "other" : kChannelId},
      std::string(size + 1, 'x'));
  if (flaw == Flaw::wrong_signature) envelope.payload.back() = 'y';
  return fabric::encode(envelope);
}

fabric::SignatureCache& signature_cache() {
  thread_local fabric::SignatureCache cache;
  return cache;
}

}  // namespace hanse::channel
