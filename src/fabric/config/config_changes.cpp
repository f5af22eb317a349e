// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/config_changes.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_text.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Each fact is one line about an element, and is complete without the others.
using ConfigFacts = std::vector<std::string>;

std::string opaque_text(std::string_view bytes) {
  return fmt::format("{} bytes with SHA-256 {}", bytes.size(), to_hex(as_bytes(digest_of(bytes))));
}

std::string certificate_text(const std::string& pem) {
  const auto all = x509::parse_certificates(pem);
  if (!all) return opaque_text(pem);
  std::string text;
  for (const x509::Certificate& one : *all)
    text += fmt::format("{}{}, SHA-256 fingerprint {}", text.empty() ? "" : " and ", one.name, to_hex(one.fingerprint));
  return text;
}

void add_revocations(const std::string& pem, ConfigFacts& facts) {
  facts.push_back("revocation list: " + opaque_text(pem));
  const auto lists = x509::read_revocation_lists(pem);
  if (!lists) return;
  for (const x509::CrlHandle& list : *lists) {
    const auto* entries = X509_CRL_get_REVOKED(list.get());
    for (int i = 0; i < sk_X509_REVOKED_num(entries); ++i)
      facts.push_back(fmt::format("revoked by {}: serial {}", x509::common_name(X509_CRL_get_issuer(list.get())),
                                  x509::hex_of(X509_REVOKED_get0_serialNumber(sk_X509_REVOKED_value(entries, i)))));
  }
}

// Passes the decoded message to `describe`. A message that is shorter when encoded again has unknown fields.
template <class Message>
void add_message(const std::string& bytes, ConfigFacts& facts, const auto& describe) {
  const auto message = decode<Message>(bytes);
  if (message) describe(*message);
  if (!message || encode(*message).size() != bytes.size()) facts.push_back("not fully decoded: " + opaque_text(bytes));
}

void add_msp_facts(const FabricMspConfig& msp, ConfigFacts& facts) {
  facts.push_back("MSP ID: " + msp.name);
  for (const auto& [kind, certificates] : {std::pair("root CA", &msp.root_certs),
                                           {"intermediate CA", &msp.intermediate_certs},
                                           {"administrator", &msp.admins},
                                           {"TLS root CA", &msp.tls_root_certs},
                                           {"TLS intermediate CA", &msp.tls_intermediate_certs}})
    for (const std::string& pem : *certificates) facts.push_back(fmt::format("{}: {}", kind, certificate_text(pem)));
  for (const std::string& pem : msp.revocation_lists) add_revocations(pem, facts);
  const auto add_unit = [&](const char* kind, const std::optional<UnitIdentifier>& one) {
    if (one)
      facts.push_back(fmt::format("{} OU: {}, from {}", kind, one->unit,
                                  one->certificate.empty() ? "any CA" : certificate_text(one->certificate)));
  };
  for (const UnitIdentifier& one : msp.units) add_unit("required", one);
  if (msp.crypto)
    facts.push_back(
        fmt::format("hashes: {}, {}", msp.crypto->signature_hash_family, msp.crypto->identifier_hash_function));
  const NodeUnits units = msp.node_units.value_or(NodeUnits());
  facts.push_back(fmt::format("NodeOUs enabled: {}", units.enable));
  add_unit("client", units.client);
  add_unit("peer", units.peer);
  add_unit("admin", units.admin);
  add_unit("orderer", units.orderer);
}

void add_consenter_facts(const std::string& name, const auto& consenter, ConfigFacts& facts) {
  const std::string prefix = fmt::format("{} at {}:{}", name, consenter.host, consenter.port);
  facts.push_back(fmt::format("{}, TLS client: {}", prefix, certificate_text(consenter.client_tls_cert)));
  facts.push_back(fmt::format("{}, TLS server: {}", prefix, certificate_text(consenter.server_tls_cert)));
}

void add_consensus_facts(const ConsensusType& consensus, ConfigFacts& facts) {
  facts.push_back("type: " + consensus.type);
  facts.push_back(fmt::format("state: {}{}", consensus.state, consensus.state == 1 ? " (maintenance)" : ""));
  if (consensus.type != "etcdraft") {
    facts.push_back("options: " + to_hex(as_bytes(consensus.metadata)));
    return;
  }
  add_message<RaftMetadata>(consensus.metadata, facts, [&](const RaftMetadata& raft) {
    for (const RaftConsenter& one : raft.consenters) add_consenter_facts("consenter", one, facts);
    if (const auto& options = raft.options)
      facts.push_back(
          fmt::format("tick_interval: {}, election_tick: {}, heartbeat_tick: {}, max_inflight_blocks: {}, "
                      "snapshot_interval_size: {}",
                      options->tick_interval, options->election_tick, options->heartbeat_tick,
                      options->max_inflight_blocks, options->snapshot_interval_size));
  });
}

ConfigFacts facts_of(const std::string& name, const ConfigValue& item) {
  ConfigFacts facts;
  const std::string& bytes = item.value;
  if (name == "MSP") {
    add_message<MspConfig>(bytes, facts, [&](const MspConfig& outer) {
      if (outer.type != 0) facts.push_back(fmt::format("MSP of type {}: {}", outer.type, opaque_text(outer.config)));
      else add_message<FabricMspConfig>(outer.config, facts, [&](const auto& msp) { add_msp_facts(msp, facts); });
    });
  } else if (name == "AnchorPeers") {
    add_message<AnchorPeers>(bytes, facts, [&](const AnchorPeers& anchors) {
      for (const AnchorPeer& one : anchors.peers) facts.push_back(fmt::format("{}:{}", one.host, one.port));
    });
  } else if (name == "Endpoints" || name == "OrdererAddresses") {
    add_message<Addresses>(bytes, facts, [&](const Addresses& all) { facts = all.addresses; });
  } else if (name == "Capabilities") {
    add_message<Capabilities>(bytes, facts, [&](const Capabilities& all) {
      for (const auto& one : all.names) facts.push_back(one.first);
    });
  } else if (name == "ACLs") {
    add_message<Acls>(bytes, facts, [&](const Acls& all) {
      for (const auto& [resource, policy] : all.policies) facts.push_back(resource + ": " + policy.text);
    });
  } else if (name == "BatchSize") {
    add_message<BatchSize>(bytes, facts, [&](const BatchSize& batch) {
      facts = {fmt::format("max_message_count: {}", batch.max_message_count),
               fmt::format("absolute_max_bytes: {}", batch.absolute_max_bytes),
               fmt::format("preferred_max_bytes: {}", batch.preferred_max_bytes)};
    });
  } else if (name == "BatchTimeout" || name == "HashingAlgorithm" || name == "Consortium") {
    add_message<TextValue>(bytes, facts, [&](const TextValue& value) { facts.push_back(value.text); });
  } else if (name == "ConsensusType") {
    add_message<ConsensusType>(bytes, facts, [&](const ConsensusType& type) { add_consensus_facts(type, facts); });
  } else if (name == "Orderers") {
    add_message<BftConsenters>(bytes, facts, [&](const BftConsenters& all) {
      for (const BftConsenter& one : all.consenters) {
        const std::string consenter = fmt::format("consenter {} of {}", one.id, one.msp_id);
        facts.push_back(fmt::format("{}, identity: {}", consenter, certificate_text(one.identity)));
        add_consenter_facts(consenter, one, facts);
      }
    });
  } else {
    facts.push_back("bytes: " + to_hex(as_bytes(bytes)));
  }
  return facts;
}

std::string principal_text(const MspPrincipal& principal) {
  constexpr std::array kRoles{"member", "admin", "client", "peer", "orderer"};
  if (const auto role = decode<MspRole>(principal.principal);
      principal.kind == PrincipalKind::role && role && static_cast<std::size_t>(role->role) < kRoles.size())
    return fmt::format("'{}.{}'", role->msp_id, kRoles[static_cast<std::size_t>(role->role)]);
  if (const auto one = decode<SerializedIdentity>(principal.principal);
      principal.kind == PrincipalKind::identity && one)
    return fmt::format("[{} of {}]", certificate_text(one->certificate), one->msp_id);
  if (const auto one = decode<OrganizationUnit>(principal.principal); principal.kind == PrincipalKind::unit && one)
    return fmt::format("[OU {} of {}, certifiers {}]", one->unit, one->msp_id, to_hex(as_bytes(one->certifiers)));
  return fmt::format("[principal of kind {}: {}]", static_cast<int>(principal.kind), opaque_text(principal.principal));
}

std::string rule_text(const SignaturePolicy& rule, const std::vector<MspPrincipal>& principals) {
  if (rule.signed_by && rule.n_out_of) return "[ambiguous rule: " + opaque_text(encode(rule)) + "]";
  if (rule.signed_by && static_cast<std::size_t>(*rule.signed_by) < principals.size())
    return principal_text(principals[static_cast<std::size_t>(*rule.signed_by)]);
  if (!rule.n_out_of) return "[invalid rule]";
  std::string text = fmt::format("OutOf({}", rule.n_out_of->n);
  for (const SignaturePolicy& below : rule.n_out_of->rules) text += ", " + rule_text(below, principals);
  return text + ")";
}

ConfigFacts facts_of(const std::string&, const ConfigPolicy& item) {
  ConfigFacts facts;
  const TypedPolicy policy = item.policy.value_or(TypedPolicy());
  if (policy.type == kSignaturePolicy) {
    add_message<SignaturePolicyEnvelope>(policy.value, facts, [&](const SignaturePolicyEnvelope& envelope) {
      facts.push_back(rule_text(envelope.rule.value_or(SignaturePolicy()), envelope.identities));
    });
  } else if (policy.type == kImplicitMetaPolicy) {
    add_message<ImplicitMetaPolicy>(policy.value, facts, [&](const ImplicitMetaPolicy& meta) {
      const std::map<std::int32_t, std::string> rules{{kAny, "ANY"}, {kAll, "ALL"}, {kMajority, "MAJORITY"}};
      facts.push_back((rules.contains(meta.rule) ? rules.at(meta.rule) : std::to_string(meta.rule)) + " " +
                      meta.sub_policy);
    });
  } else {
    facts.push_back(fmt::format("policy of type {}: {}", policy.type, opaque_text(policy.value)));
  }
  return facts;
}

ConfigFacts facts_of(const std::string&, const ConfigGroup&) { return {}; }

// Returns a line for each of `facts` that `others` lacks.
std::string lines_missing_from(ConfigFacts others, const ConfigFacts& facts, char sign) {
  std::ranges::sort(others);
  std::string lines;
  for (const std::string& fact : facts)
    if (!std::ranges::binary_search(others, fact)) lines += fmt::format("\n  {} {}", sign, printable(fact));
  return lines;
}

template <class Item>
void list_differences(const std::map<std::string, Item>& from, const std::map<std::string, Item>& to,
                      const std::string& path, std::vector<std::string>& entries) {
  const auto all_facts = [](const std::string& name, const Item& item) {
    ConfigFacts facts = facts_of(name, item);
    facts.push_back("mod_policy: " + item.mod_policy);
    return facts;
  };
  for (const auto& [name, item] : from)
    if (!to.contains(name)) entries.push_back(printable(fmt::format("removes {}{}", path, name)));
  for (const auto& [name, item] : to) {
    const auto old = from.find(name);
    const bool is_new = old == from.end();
    if (!is_new && old->second == item) continue;
    const ConfigFacts before = is_new ? ConfigFacts() : all_facts(name, old->second), after = all_facts(name, item);
    std::string lines = lines_missing_from(after, before, '-') + lines_missing_from(before, after, '+');
    if (lines.empty() && !std::is_same_v<Item, ConfigGroup>) lines = "\n  only in its version, order or encoding";
    if (!lines.empty())
      entries.push_back(printable(fmt::format("{} {}{}", is_new ? "adds" : "changes", path, name)) + lines);
    if constexpr (std::is_same_v<Item, ConfigGroup>) {
      const ConfigGroup nothing, &group = is_new ? nothing : old->second;
      const std::string below = path + name + "/";
      list_differences(group.groups, item.groups, below, entries);
      list_differences(group.values, item.values, below, entries);
      list_differences(group.policies, item.policies, "the policy " + below, entries);
    }
  }
}

}  // namespace

std::vector<std::string> describe_changes(const ConfigGroup& from, const ConfigGroup& to) {
  std::vector<std::string> entries;
  list_differences<ConfigGroup>({{"Channel", from}}, {{"Channel", to}}, "/", entries);
  return entries;
}

}  // namespace hanse::fabric
