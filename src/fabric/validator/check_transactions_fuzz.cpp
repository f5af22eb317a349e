// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a peer is handed in blocks: configurations and transactions. Signatures and hashes are put right around the
// input, or a fuzzer would not get past them.
#include "base/fuzz_target.hpp"
#include "crypto/x509/x509.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/config/fabric_checks.hpp"
#include "fabric/config/genesis.hpp"
#include "fabric/validator/check_transactions.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// One organisation with one member, who is its administrator and orders the channel, and the chaincode "basic".
struct FuzzedChannel {
  FuzzedChannel() {
    const FabricMspConfig msp{.name = "A",
                              .root_certs = {root.certificate},
                              .admins = {member.certificate},
                              .tls_root_certs = {root.certificate}};
    const BftConsenter consenter{1, "localhost", 7050, "A", member.certificate, member.certificate, member.certificate};
    state.config = ChannelConfig::from(genesis_block({"channel", {{msp}}, msp, {consenter}})).value();
    state.view = LedgerView::of(kv::open_memory()).value();
    Definitions definitions = *Definitions::read(state.view, *state.config, "A").value();
    definitions.chaincodes["basic"].endorsement = state.config->policy("/Channel/Application/Endorsement");
    state.definitions = std::make_shared<const Definitions>(std::move(definitions));
  }

  std::string transaction(const std::string& action, const Signer& endorser) const {
    OpenedProposal proposal{.signer = signer.new_header(), .payload_without_transient = "call"};
    const ChannelHeader channel{.type = HeaderType::endorser_transaction,
                                .channel_id = "channel",
                                .tx_id = tx_id_of(proposal.signer),
                                .extension = encode(HeaderExtension{ChaincodeId{.name = "basic"}})};
    proposal.header = {encode(channel), encode(proposal.signer)};
    const std::string response = encode(ResponsePayload{proposal_hash_of(proposal.header, "call"), action});
    const std::string& name = endorser.identity().serialized;
    const std::string payload = transaction_payload(proposal, {response, {{name, endorser.sign({response, name})}}});
    return encode(Envelope{payload, signer.sign({payload})});
  }

  const x509::Identity root = x509::create_authority("ca", x509::Validity::days(1)).value(),
                       member = x509::issue(root, "member", x509::Usage::node, x509::Validity::days(1)).value();
  const Signer signer = Signer::from("A", member.certificate, member.key).value(),
               stranger = Signer::from("B", member.certificate, member.key).value();
  ChannelState state;
  SignatureCache cache;
};

FuzzedChannel& fuzzed_channel() {
  static FuzzedChannel channel;
  return channel;
}

void put_everywhere(ConfigGroup& group, const std::string& key, const std::string& bytes) {
  if (group.values.contains(key)) group.values[key].value = bytes;
  if (group.policies.contains(key)) group.policies[key].policy->value = bytes;
  for (auto& [name, below] : group.groups) put_everywhere(below, key, bytes);
}

}  // namespace

// The input is an envelope, the data of one, and a chaincode's action. Only the last can be valid, and only if a member
// has endorsed it; those who read a valid one again do not expect to fail.
FUZZ_TARGET(fabric_transaction, .per_byte = 2048, .fixed = 8u << 20) {
  FuzzedChannel& channel = fuzzed_channel();
  const std::string bytes(as_text(input));
  const std::string envelopes[] = {bytes, encode(channel.signer.envelope({HeaderType::endorser_transaction}, bytes)),
                                   channel.transaction(bytes, channel.stranger),
                                   channel.transaction(bytes, channel.signer)};
  CheckedTransaction checked[std::size(envelopes)];
  CHECK(check_transactions(envelopes, channel.state, channel.cache, checked).has_value());
  CHECK(!checked[0].is_valid() && !checked[1].is_valid() && !checked[2].is_valid());
  if (checked[3].is_valid()) CHECK(action_in(envelopes[3]).chaincode.has_value());
  if (bytes == encode(ChaincodeAction{.chaincode = ChaincodeId{"", "basic", "1"}})) CHECK(checked[3].is_valid());
}

// The input is a block, a tree, an update that the administrator signed, and "KEY=bytes" for the values and policies of
// that name in a good tree. What is accepted can be put into words, and an update leads to the next sequence.
FUZZ_TARGET(fabric_config, .per_byte = 4096, .fixed = 8u << 20) {
  FuzzedChannel& channel = fuzzed_channel();
  const ChannelConfig& good = *channel.state.config;
  const std::string bytes(as_text(input)), key = bytes.substr(0, bytes.find('='));
  Config changed = good.tree;
  put_everywhere(changed.channel_group, key, bytes.substr(std::min(bytes.size(), key.size() + 1)));
  for (const auto& config : {ChannelConfig::from(decode<Block>(bytes).value_or(Block())),
                             ChannelConfig::from("channel", decode<Config>(bytes).value_or(Config())),
                             ChannelConfig::from("channel", changed)}) {
    if (!config) continue;
    if ((*config)->orderable)
      for (const std::string& defect : defects_for_fabric(**config)) CHECK(!defect.empty());
    CHECK(!(*config)->describe_consensus().empty());
    for (const auto& [path, policy] : (*config)->policies) CHECK(!policy || !policy->text().empty());
  }
  const auto computed = compute_update("channel", good.tree.channel_group, changed.channel_group);
  for (const std::string& update : {bytes, encode(computed.value_or(ConfigUpdate()))}) {
    const std::string header = encode(channel.signer.new_header());
    const ConfigUpdateEnvelope signed_update{update, {{header, channel.signer.sign({header, update})}}};
    const Envelope envelope =
        channel.signer.envelope({.type = HeaderType::config_update, .channel_id = "channel"}, encode(signed_update));
    if (const auto next = apply_update(good, envelope, channel.cache)) CHECK((*next)->tree.sequence == 1);
    if (check_update_for_fabric(good, good, encode(ConfigEnvelope{good.tree, envelope}), true))
      CHECK(decode_under<ConfigUpdate>(ValidationRules::fabric, update).has_value());
  }
}

}  // namespace hanse::fabric
