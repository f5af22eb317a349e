// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/channel_config.hpp"

#include <algorithm>
#include <set>

#include "base/display/printable.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kConsentersMax = 100;
constexpr std::uint32_t kMessageCountMax = 100'000;

// Returns an empty message if the value is absent.
template <class T>
Result<T> value_in(const ConfigGroup& group, const std::string& key) {
  const auto found = group.values.find(key);
  if (found == group.values.end()) return T();
  auto value = decode<T>(found->second.value);
  if (!value) return fail(Code::bad_config, "cannot decode config value {}: {}", key, value.error().text);
  return value;
}

Result<Capabilities> capabilities_in(const ConfigGroup& group, std::string_view kind,
                                     const std::set<std::string>& known) {
  auto capabilities = TRY(value_in<Capabilities>(group, "Capabilities"));
  for (const auto& [name, nothing] : capabilities.names)
    if (!known.contains(name))
      return fail(Code::not_supported, "{} capability {} is required but not supported", kind, printable(name));
  return capabilities;
}

std::string address_of(const std::string& host, std::int64_t port) {
  return host.contains(':') ? fmt::format("[{}]:{}", host, port) : fmt::format("{}:{}", host, port);
}

Result<void> read_policies(const ConfigGroup& group, const std::string& path, std::map<std::string, PolicyPtr>& all) {
  for (const auto& [name, below] : group.groups) TRY(read_policies(below, fmt::format("{}/{}", path, name), all));
  for (const auto& [name, entry] : group.policies) {
    const TypedPolicy typed = entry.policy.value_or(TypedPolicy());
    Result<Policy> policy = fail(Code::bad_config, "has unknown policy type: {}", typed.type);
    if (typed.type == kSignaturePolicy) {
      const auto envelope = decode<SignaturePolicyEnvelope>(typed.value);
      policy = envelope ? Policy::from(*envelope) : pass(envelope);
    } else if (const auto meta = decode<ImplicitMetaPolicy>(typed.value); meta && typed.type == kImplicitMetaPolicy) {
      std::vector<PolicyPtr> below;
      for (const auto& child : group.groups) {
        const auto found = all.find(fmt::format("{}/{}/{}", path, child.first, meta->sub_policy));
        below.push_back(found == all.end() ? nullptr : found->second);
      }
      policy = Policy::from(*meta, std::move(below));
    }
    if (!policy)
      return fail(Code::bad_config, "policy {} at path {}: {}", printable(name), printable(path), policy.error().text);
    all[fmt::format("{}/{}", path, name)] = std::make_shared<const Policy>(std::move(*policy));
  }
  return {};
}

// Keeps the first reason why Hanse cannot order the channel.
void mark_unorderable(ChannelConfig& config, std::unexpected<Error> why) {
  if (config.orderable) config.orderable = std::move(why);
}

MspRules msp_rules_of(ValidationRules rules, const Capabilities& channel) {
  const auto has = [&](const char* name) { return channel.names.contains(name); };
  if (rules == ValidationRules::legacy || has("V1_4_3") || has("V2_0") || has("V3_0")) return {rules};
  return {rules, channel.names.empty() ? NodeUnitSupport::none : NodeUnitSupport::client_and_peer};
}

Result<Msp> read_msp(const std::string& name, const ConfigGroup& group, MspRules rules, ChannelConfig& config) {
  constexpr std::int32_t kIdemix = 1;
  const auto outer = TRY(value_in<MspConfig>(group, "MSP"));
  if (outer.type == 0) {
    auto inner = TRY(unmarshal<FabricMspConfig>(outer.config, "FabricMSPConfig"));
    return Msp::from(std::move(inner), rules);
  }
  if (outer.type != kIdemix) return fail(Code::bad_config, "unsupported MSP type {}", outer.type);
  mark_unorderable(config,
                   fail(Code::not_supported, "{} uses an Idemix MSP; only X.509 is supported", printable(name)));
  return Msp::idemix(TRY(unmarshal<TextValue>(outer.config, "IdemixMSPConfig")).text);
}

Result<std::vector<Organisation>> read_organisations(const ConfigGroup& parent, MspRules rules, ChannelConfig& config,
                                                     std::map<std::string, Msp>& msps) {
  std::vector<Organisation> all;
  for (const auto& [name, group] : parent.groups) {
    auto msp = read_msp(name, group, rules, config);
    if (!msp) return within(printable(name), msp.error());
    const auto anchors = value_in<AnchorPeers>(group, "AnchorPeers");
    const auto endpoints = value_in<Addresses>(group, "Endpoints");
    if (!anchors || !endpoints) return within(printable(name), anchors ? endpoints.error() : anchors.error());
    Organisation& organisation = all.emplace_back(Organisation{name, msp->id(), endpoints->addresses});
    for (const AnchorPeer& anchor : anchors->peers)
      organisation.addresses.push_back(address_of(anchor.host, anchor.port));
    if (const auto known = msps.find(organisation.msp_id);
        known != msps.end() && encode(known->second.config()) != encode(msp->config()))
      return fail(Code::bad_config, "attempted to define two different versions of MSP: {}", printable(msp->id()));
    msps.emplace(organisation.msp_id, std::move(*msp));
  }
  return all;
}

bool is_known_consensus(const ConsensusType& type) { return type.type == "etcdraft" || type.type == "BFT"; }

Result<std::vector<BftConsenter>> listed_consenters(const ConfigGroup& orderer, const ConsensusType& type) {
  if (!is_known_consensus(type))
    return fail(Code::not_supported, "unknown consensus type '{}'; use etcdraft or BFT", printable(type.type));
  if (type.type == "BFT") return TRY(value_in<BftConsenters>(orderer, "Orderers")).consenters;
  const auto metadata = TRY(unmarshal<RaftMetadata>(type.metadata, "etcdraft metadata"));
  std::vector<BftConsenter> all;
  all.reserve(metadata.consenters.size());
  for (const RaftConsenter& one : metadata.consenters)
    all.push_back({0, one.host, one.port, "", one.client_tls_cert, one.client_tls_cert});
  return all;
}

// Sets the keys by which orderers know a consenter. Peers have no use for them.
Result<void> read_consenter_keys(const BftConsenter& listed, const ChannelConfig& config, ConsenterEntry& entry) {
  const std::string address = printable(entry.address);
  const auto tls = read_identity("", listed.client_tls_cert), voter = read_identity("", listed.identity);
  if (!tls || !voter) return fail(Code::bad_config, "consenter {} has a malformed certificate", address);
  entry.tls_key = tls->key_id;
  entry.vote_key = voter->key_id;
  const Msp* msp = config.msps->find(listed.msp_id);
  const bool signs_with_sm2 = msp && msp->uses_sm3() && x509::is_sm2(voter->key.get());
  if (config.consensus != ConsensusKind::raft && !voter->p256_key && !signs_with_sm2)
    return fail(Code::bad_config, "the identity of BFT consenter {} must have a P-256 key, or an SM2 key in an SM3 MSP",
                address);
  for (const ConsenterEntry& other : config.consenters)
    if (other.tls_key == entry.tls_key || other.vote_key == entry.vote_key || (entry.id != 0 && other.id == entry.id))
      return fail(Code::bad_config, "consenters {} and {} have the same key or ID", printable(other.address), address);
  return {};
}

void read_consenters(const ConfigGroup& orderer, const ConsensusType& type, ChannelConfig& config) {
  const auto listed = listed_consenters(orderer, type);
  if (!listed) {
    mark_unorderable(config, pass(listed));
    return;
  }
  if (listed->empty() || listed->size() > kConsentersMax)
    mark_unorderable(config, fail(Code::bad_config, "a channel must have 1 to {} consenters", kConsentersMax));
  for (const BftConsenter& one : *listed) {
    ConsenterEntry entry{one.id, address_of(one.host, one.port), encode(SerializedIdentity{one.msp_id, one.identity})};
    if (config.consenters.size() < kConsentersMax)
      if (const auto read = read_consenter_keys(one, config, entry); !read) mark_unorderable(config, pass(read));
    config.consenters.push_back(std::move(entry));
  }
}

// Rejects unknown keys, so that a typo is not silently ignored, and values that cannot be decoded.
Result<void> check_keys(const ConfigGroup& group, std::initializer_list<std::string_view> known) {
  for (const auto& [key, value] : group.values) {
    if (std::ranges::count(known, key) == 0)
      return fail(Code::bad_config, "failed to deserialize values: Unexpected key {}", printable(key));
    TRY(value_in<Empty>(group, key));
  }
  return {};
}

Result<void> check_shape(const ConfigGroup& root) {
  if (!root.groups.contains(kApplication))
    return fail(Code::bad_config, "invalid config: must contain application config");
  if (!root.groups.contains(kOrderer) || root.groups.size() > 2)
    return fail(Code::bad_config, "invalid config: must contain exactly the groups Application and Orderer");
  const ConfigGroup &application = root.groups.at(kApplication), &orderer = root.groups.at(kOrderer);
  TRY(check_keys(root,
                 {"HashingAlgorithm", "BlockDataHashingStructure", "OrdererAddresses", "Consortium", "Capabilities"}));
  TRY(check_keys(application, {"ACLs", "Capabilities"}));
  TRY(check_keys(orderer, {"ConsensusType", "BatchSize", "BatchTimeout", "KafkaBrokers", "ChannelRestrictions",
                           "Orderers", "Capabilities"}));
  for (const ConfigGroup* parent : {&application, &orderer})
    for (const auto& [name, group] : parent->groups)
      TRY(check_keys(group, {"MSP", parent == &orderer ? "Endpoints" : "AnchorPeers"}));
  if (const std::string hash = value_in<TextValue>(root, "HashingAlgorithm")->text; hash != "SHA256")
    return fail(Code::bad_config, "Unknown hashing algorithm type: {:.100}", printable(hash));
  const std::string timeout = value_in<TextValue>(orderer, "BatchTimeout")->text;
  if (timeout.find_first_not_of("0123456789.nuµmsh") != timeout.npos ||
      timeout.find_first_of("123456789") == timeout.npos ||
      !(timeout.ends_with('s') || timeout.ends_with('m') || timeout.ends_with('h')))
    return fail(Code::bad_config, "invalid BatchTimeout '{:.100}': expected a positive duration such as 2s",
                printable(timeout));
  return {};
}

Result<void> read_ordering(const ConfigGroup& orderer, ChannelConfig& config) {
  TRY(capabilities_in(orderer, "Orderer", {"V1_1", "V1_4_2", "V2_0"}));
  const auto batch = TRY(value_in<BatchSize>(orderer, "BatchSize"));
  auto bad_batch =
      fail(Code::bad_config,
           "invalid BatchSize: MaxMessageCount must be 1 to {}, and PreferredMaxBytes 1 to AbsoluteMaxBytes",
           kMessageCountMax);
  if (batch.max_message_count == 0 || batch.preferred_max_bytes == 0 ||
      batch.preferred_max_bytes > batch.absolute_max_bytes)
    return bad_batch;
  if (batch.max_message_count > kMessageCountMax) mark_unorderable(config, bad_batch);
  const auto type = TRY(value_in<ConsensusType>(orderer, "ConsensusType"));
  config.batch = batch;
  const auto timeout = value_in<TextValue>(orderer, "BatchTimeout").value_or(TextValue());
  config.batch_timeout_ms = batch_timeout_ms(timeout.text, type);
  config.consensus = type.type == "BFT" ? ConsensusKind::pbft : ConsensusKind::raft;
  config.is_in_maintenance = type.state != 0;
  read_consenters(orderer, type, config);
  return {};
}

Result<void> read_application(const ConfigGroup& application, ChannelConfig& config) {
  config.application_capabilities = TRY(capabilities_in(
      application, "Application",
      {"V1_1", "V1_2", "V1_3", "V1_4_2", "V2_0", "V2_5", kFabricPeersCapability, kFabricRulesCapability}));
  config.acls = TRY(value_in<Acls>(application, "ACLs"));
  if (config.origin != Origin::hanse || config.has_capability(kFabricRulesCapability))
    config.rules = ValidationRules::fabric;
  if (!config.has_v2_lifecycle())
    mark_unorderable(config, fail(Code::not_supported, "the channel must enable Application capability V2_0 or V2_5"));
  return {};
}

}  // namespace

Result<ConfigPtr> ChannelConfig::from(std::string channel_id, Config tree, Origin origin) {
  if (!is_channel_id(channel_id))
    return fail(Code::bad_config,
                "bad channel ID: '{:.300}' must match [a-z][a-z0-9.-]* and have at most 249 characters",
                printable(channel_id));
  auto config = std::make_shared<ChannelConfig>();
  config->id = std::move(channel_id);
  config->tree = std::move(tree);
  config->origin = origin;
  const ConfigGroup& root = config->tree.channel_group;
  TRY(check_shape(root));
  const auto capabilities = TRY(capabilities_in(root, "Channel", {"V1_1", "V1_3", "V1_4_2", "V1_4_3", "V2_0", "V3_0"}));
  const auto addresses = TRY(value_in<Addresses>(root, "OrdererAddresses"));
  std::map<std::string, Msp> msps;
  TRY(read_application(root.groups.at(kApplication), *config));
  const MspRules rules = msp_rules_of(config->rules, capabilities);
  config->peers = TRY(read_organisations(root.groups.at(kApplication), rules, *config, msps));
  config->orderers = TRY(read_organisations(root.groups.at(kOrderer), rules, *config, msps));
  config->msps = std::make_unique<MspSet>(std::move(msps), capabilities.names.contains("V3_0"), config->rules);
  TRY(read_ordering(root.groups.at(kOrderer), *config));
  TRY(read_policies(root, "/Channel", config->policies));
  if (config->orderers.empty() || !config->policy("/Channel/Orderer/BlockValidation"))
    return fail(Code::bad_config, "the Orderer group must have an organisation and a BlockValidation policy");
  if (std::ranges::all_of(config->orderers, [](const Organisation& one) { return one.addresses.empty(); }))
    config->orderers.front().addresses = addresses.addresses;
  return config;
}

Result<ConfigPtr> ChannelConfig::from(const Block& block, Origin origin) {
  auto no_config = fail(Code::bad_config, "block is not a config block");
  if (!block.data || block.data->envelopes.size() != 1) return no_config;
  auto payload = open_committed_payload(decode_committed<Envelope>(block.data->envelopes.front()).payload);
  if (!payload || payload->channel.type != HeaderType::config) return no_config;
  if (hash_of(*block.data) != block.header.data_hash)
    return fail(Code::bad_config, "invalid block: Header.DataHash is different from Hash(block.Data)");
  auto inner = TRY(unmarshal<ConfigEnvelope>(payload->data, "ConfigEnvelope"));
  return from(std::move(payload->channel.channel_id), std::move(inner.config), origin);
}

PolicyPtr ChannelConfig::policy(const std::string& path) const {
  const auto found = policies.find(path.starts_with('/') ? path : "/Channel/" + path);
  return found == policies.end() ? nullptr : found->second;
}

Result<void> ChannelConfig::check(const std::string& path, const IdentityPtr& signer) const {
  const PolicyPtr found = policy(path);
  if (!found) return fail(Code::refused, "no such policy: '{}'", path);
  return found->check(signer ? Signers(signer) : Signers());
}

Result<void> ChannelConfig::check_access(const std::string& resource, const std::string& fallback,
                                         const IdentityPtr& signer) const {
  const auto replaced = acls.policies.find(resource);
  std::string path = replaced == acls.policies.end() ? fallback : replaced->second.text;
  if (!path.starts_with('/')) path = "/Channel/Application/" + path;
  const auto allowed = check(path, signer);
  if (allowed) return {};
  if (replaced == acls.policies.end())
    return fail(Code::refused,
                "Failed evaluating policy on signed data during check policy on channel [{}] with policy [{}]: [{}]",
                id, path, allowed.error().text);
  return fail(Code::refused, "failed evaluating policy on signed data during check policy [{}]: [{}]", path,
              allowed.error().text);
}

const Organisation* ChannelConfig::organisation(const std::string& msp_id) const {
  const auto found = std::ranges::find(peers, msp_id, &Organisation::msp_id);
  return found == peers.end() ? nullptr : &*found;
}

std::string ChannelConfig::tls_authorities(const std::vector<Organisation>& of) const {
  std::string all;
  for (const Organisation& one : of) all += msps->find(one.msp_id)->tls_authorities();
  return all;
}

std::string ChannelConfig::describe_consensus() const {
  if (!orderable) return fmt::format("not supported by Hanse's orderers ({})", orderable.error().text);
  const bool is_raft = consensus == ConsensusKind::raft;
  return fmt::format("{} with {} consenter(s), tolerating {} {}", is_raft ? "Raft" : "PBFT", consenters.size(),
                     faulty_weight_max(consensus, consenters.size()),
                     is_raft ? "crash fault(s) and no Byzantine faults" : "crash or Byzantine fault(s)");
}

// Hanse's consenter metadata is empty under Raft, and a bare digest under BFT. Fabric's is a message, except under
// solo.
bool began_under_fabric(const Block& block, const ChannelConfig& config) {
  const auto type = value_in<ConsensusType>(config.tree.channel_group.groups.at(kOrderer), "ConsensusType");
  if (!is_known_consensus(*type)) return true;
  if (block.metadata.slots.empty()) return false;
  const auto metadata = decode<Metadata>(block.metadata.slots[kSignaturesSlot]).value_or(Metadata());
  if (decode<OriginMark>(metadata.value).value_or(OriginMark()).began_under_fabric) return true;
  const std::size_t size =
      decode<OrdererBlockMetadata>(metadata.value).value_or(OrdererBlockMetadata()).consenter_metadata.size();
  return size != 0 && size != Hash::kSize;
}

IdentityPtr signer_of(const ChannelConfig& config, SignatureCache& cache, const std::string& serialized,
                      MessageParts message, std::string_view signature) {
  const auto identity = config.msps->identify(serialized);
  return identity && cache.verify({**identity, message, signature}) ? *identity : nullptr;
}

}  // namespace hanse::fabric
