// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/update_admission.hpp"

#include <algorithm>
#include <set>

#include "base/check.hpp"
#include "base/text_encoding.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/config/fabric_checks.hpp"
#include "fabric/config/genesis.hpp"

namespace hanse::fabric {
namespace {

using CertificateStore = OpensslHandle<X509_STORE, X509_STORE_free>;

const ConfigGroup& orderer_group_of(const ChannelConfig& config) {
  return config.tree.channel_group.groups.at(kOrderer);
}

std::vector<BftConsenter> consenters_of(const ChannelConfig& config) {
  return get_consenters(orderer_group_of(config), config.consensus);
}

Result<void> check_maintenance(const ChannelConfig& current, const ChannelConfig& next) {
  if (current.is_in_maintenance == next.is_in_maintenance) return {};
  ConfigGroup reverted = next.tree.channel_group;
  std::string& type = reverted.groups.at(kOrderer).values.at("ConsensusType").value;
  const std::string& old_type = orderer_group_of(current).values.at("ConsensusType").value;
  const bool keeps_metadata = decode<ConsensusType>(type)->metadata == decode<ConsensusType>(old_type)->metadata;
  type = old_type;
  if (keeps_metadata && !compute_update(current.id, current.tree.channel_group, reverted)) return {};
  return fail(Code::bad_request,
              "an update that enters or leaves maintenance mode must change only ConsensusType.State: send the other "
              "changes separately");
}

Result<void> check_block_validation(const ChannelConfig& current, const ChannelConfig& next) {
  if (next.consensus == ConsensusKind::raft) return {};
  const auto policy_in = [](const ConfigGroup& orderer) { return orderer.policies.at("BlockValidation").policy; };
  const auto policy = policy_in(orderer_group_of(next));
  if (current.consenters == next.consenters && policy == policy_in(orderer_group_of(current))) return {};
  ConfigGroup reference;
  set_consenters(reference, next.consensus, consenters_of(next));
  const auto expected = *decode<SignaturePolicyEnvelope>(policy_in(reference)->value);
  if (policy->type == kSignaturePolicy && *decode<SignaturePolicyEnvelope>(policy->value) == expected) return {};
  return fail(Code::bad_request,
              "the policy /Channel/Orderer/BlockValidation must require the signatures of {} of the {} consenters, "
              "listed by identity in the order of Orderers: change both in one update, as `hanse channel update` does",
              expected.rule->n_out_of->n, next.consenters.size());
}

// Checks consenters against the orderer organisations of one configuration.
class ConsenterVerifier {
 public:
  explicit ConsenterVerifier(const ChannelConfig& config) : config_(config) {
    if (const auto cas = x509::read_certificates(config.tls_authorities(config.orderers)))
      for (const x509::X509Handle& ca : *cas) X509_STORE_add_cert(tls_cas_.get(), ca.get());
  }

  // Ignores expiry unless `now_ms` is given.
  Result<void> verify(const BftConsenter& consenter, std::optional<std::int64_t> now_ms = {}) const {
    auto verified = verify_tls("client", consenter.client_tls_cert, now_ms);
    if (verified) verified = verify_tls("server", consenter.server_tls_cert, now_ms);
    if (verified && config_.consensus != ConsensusKind::raft) verified = verify_identity(consenter, now_ms);
    if (verified) return {};
    return fail(Code::bad_request, "consenter {:.300}:{} has invalid certificates: {}", printable(consenter.host),
                consenter.port, verified.error().text);
  }

 private:
  Result<void> verify_tls(std::string_view use, const std::string& pem, std::optional<std::int64_t> now_ms) const {
    const auto chain = x509::read_certificates(pem);
    if (!chain) return fail(Code::bad_certificate, "its TLS {} certificate cannot be parsed", use);
    const OpensslHandle<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
    CHECK(check && X509_STORE_CTX_init(check.get(), tls_cas_.get(), chain->front().get(), nullptr) == 1);
    if (now_ms) X509_STORE_CTX_set_time(check.get(), 0, *now_ms / 1000);
    else X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_NO_CHECK_TIME);
    if (X509_verify_cert(check.get()) == 1) return {};
    ERR_clear_error();
    return fail(Code::bad_certificate, "the TLS CAs of the orderer organisations reject its TLS {} certificate ({})",
                use, X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get())));
  }

  // Orderers count a consenter's votes by its key, but peers count its block signatures only if its identity is valid.
  Result<void> verify_identity(const BftConsenter& consenter, std::optional<std::int64_t> now_ms) const {
    if (std::ranges::count(config_.orderers, consenter.msp_id, &Organisation::msp_id) == 0)
      return fail(Code::bad_certificate, "{:.200} is not an orderer organisation", printable(consenter.msp_id));
    const auto identity = config_.msps->identify(encode(SerializedIdentity{consenter.msp_id, consenter.identity}));
    if (!identity || !(*identity)->is_valid())
      return fail(Code::bad_certificate,
                  "identity rejected by the MSP ({}); remove or replace the consenter first, or in the same update",
                  identity ? (*identity)->problem : identity.error().text);
    if (now_ms && (*identity)->has_expired(*now_ms)) return fail(Code::bad_certificate, "its identity has expired");
    return {};
  }

  const ChannelConfig& config_;
  const CertificateStore tls_cas_{X509_STORE_new()};
};

Result<void> check_consenter_changes(const ChannelConfig& current, const ChannelConfig& next, std::int64_t now_ms) {
  const ConsenterVerifier before(current), after(next);
  std::set<std::string> existing;
  for (const BftConsenter& one : consenters_of(current)) existing.insert(encode(one));
  for (const BftConsenter& one : consenters_of(next)) {
    const bool is_new = !existing.contains(encode(one));
    auto verified = is_new ? after.verify(one, now_ms) : after.verify(one);
    if (!verified && (is_new || before.verify(one))) return verified;
  }
  return {};
}

bool is_invalid_admin(const ChannelConfig& config, const std::string& msp_id, const std::string& pem) {
  const auto identity = config.msps->identify(encode(SerializedIdentity{msp_id, pem}));
  return identity && !(*identity)->is_valid() && (*identity)->has(Role::admin);
}

Result<void> check_listed_admins(const ChannelConfig& current, const ChannelConfig& next) {
  for (const auto* organisations : {&next.peers, &next.orderers})
    for (const Organisation& one : *organisations)
      for (const std::string& pem : next.msps->find(one.msp_id)->config().admins)
        if (is_invalid_admin(next, one.msp_id, pem) && !is_invalid_admin(current, one.msp_id, pem))
          return fail(Code::bad_request,
                      "the admincerts of {:.200} include a revoked or invalid certificate, which would remain an "
                      "administrator: remove it, as `hanse channel update --revoke` does",
                      printable(one.msp_id));
  return {};
}

}  // namespace

Result<void> check_update_admission(const ChannelConfig& current, const ChannelConfig& next, std::int64_t now_ms) {
  TRY(next.orderable);
  TRY(check_maintenance(current, next));
  TRY(check_listed_admins(current, next));
  if (next.has_capability(kFabricPeersCapability))
    TRY(check_no_new_defects(current, next, current.has_capability(kFabricPeersCapability)));
  TRY(check_consenter_changes(current, next, now_ms));
  return check_block_validation(current, next);
}

Result<void> check_consenter_certificates(const ChannelConfig& config) {
  TRY(config.orderable);
  if (config.has_capability(kFabricPeersCapability))
    if (const auto defects = defects_for_fabric(config); !defects.empty())
      return fail(Code::bad_request, "Fabric's peers would reject this configuration: {}", defects.front());
  const ConsenterVerifier verifier(config);
  for (const BftConsenter& one : consenters_of(config)) TRY(verifier.verify(one));
  return {};
}

}  // namespace hanse::fabric
