// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse channel prove: a transaction's result under the signatures of peers, for a contract of a group.

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "management/channels/channel_setup.hpp"
#include "fabric/endorser/statement.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

struct ProveOptions {
  std::string tx_id, folder, channel_id = kUsualChannel;
};

Result<PolicyPtr> endorsement_policy(LocalNetwork& network, const LocalNode& peer, const ChannelConfig& config,
                                     const std::string& chaincode) {
  const auto answer =
      network.ask(peer, {config.id, kLifecycle, {"QueryChaincodeDefinition", encode(DefinitionName{chaincode})}});
  const auto definition = answer ? decode<QueriedDefinition<Approvals>>(*answer) : pass(answer);
  const auto named = definition ? decode<ApplicationPolicy>(definition->validation_parameter) : pass(definition);
  if (!named) return pass(named);
  if (PolicyPtr policy = policy_of(*named, config)) return policy;
  return fail(Code::bad_config, "the endorsement policy of {} cannot be read", chaincode);
}

// The anchor peers are asked, and those count that say what the own peer says.
Result<cli::Answer> channel_prove(const ProveOptions& options) {
  const auto network = LocalNetwork::open(options.folder);
  const auto peer = network ? (*network)->peer_of("", options.channel_id) : pass(network);
  const auto config = peer ? (*network)->config(**peer, options.channel_id) : pass(peer);
  const Call question{
      options.channel_id, "_proofs", {"GetStatement", in_lower_case(options.tx_id)}, false, std::chrono::seconds(10)};
  const auto answer = config ? (*network)->ask(**peer, question) : pass(config);
  const auto own = answer ? decode<SignedStatement>(*answer) : pass(answer);
  const auto policy = own ? endorsement_policy(**network, **peer, **config, own->chaincode) : pass(own);
  if (!policy) return pass(policy);
  Json proof{{"statement", to_hex0x(as_bytes(own->statement))}, {"signatures", Json::array()}};
  Signers signers;
  SignatureCache cache;
  const auto add = [&](const Endorsement& one) {
    const IdentityPtr signer = signer_of(**config, cache, one.endorser, {own->statement}, one.signature);
    const std::size_t before = signers.all().size();
    if (signer && signer->p256_key) signers.add(signer);
    if (signers.all().size() > before)
      proof["signatures"].push_back({{"organisation", signer->msp_id},
                                     {"peer", signer->name},
                                     {"key", to_hex0x(*signer->p256_key)},
                                     {"signature", to_hex0x(*raw_signature_of(one.signature))}});
  };
  add(own->endorsement);
  for (const Organisation& organisation : (*config)->peers)
    for (const std::string& address : organisation.addresses)
      if (const auto other = decode<SignedStatement>(
              (*network)->ask_at(**peer, address, (*config)->tls_authorities({organisation}), question).value_or("")))
        add(other->endorsement);
  if (!(*policy)->holds(signers))
    return fail(Code::unreachable, "{} peer(s) have signed, which does not satisfy {}", signers.all().size(),
                (*policy)->text());
  return cli::Answer{proof.dump(2, ' ', false, Json::error_handler_t::replace),
                     proof.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

}  // namespace

void add_channel_prove(cli::Commands& commands, cli::Command& channel) {
  const auto options = std::make_shared<ProveOptions>();
  cli::Command& app = commands.add(
      channel, "prove",
      "a transaction's result, signed by peers that satisfy its chaincode's policy, for a contract of a group",
      "hanse channel prove 5b1c… --dir /tmp/chain > proof.json",
      [options](cli::Format) { return channel_prove(*options); });
  app.add_option("ID", options->tx_id, "of the transaction")->required();
  app.add_option("--dir", options->folder, "a chain's folder, or a node's")->required();
  app.add_option("--channel", options->channel_id, "its name")->capture_default_str();
}

}  // namespace hanse::fabric
