// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `_proofs` (docs/fabric/develop.md).
#include "base/hex.hpp"
#include "base/uint256.hpp"
#include "fabric/endorser/statement.hpp"
#include "fabric/endorser/system_chaincodes.hpp"
#include "node/proof/describe_proof.hpp"
#include "node/proof/proof_file.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kProofBytesMax = 1u << 20;  // Verification blocks the loop.

Result<std::string> check_group_proof(const std::string& genesis_text, const std::string& file) {
  if (genesis_text.size() + file.size() > kProofBytesMax)
    return fail(Code::too_large, "the combined size of the genesis and the proof exceeds 1 MiB");
  const auto genesis = TRY(Genesis::parse(genesis_text, "the genesis"));
  const auto read = TRY(proof::parse_proof(file));
  const auto proven = TRY(proof::verify(genesis, read));
  return proof::facts_json(proven);
}

struct Statement {
  std::string genesis_hash, tx_id;
  std::uint64_t block_number = 0;
  std::string commit_hash, chaincode, result, event_name, event_payload;
};

// Encodes like Solidity's abi.encode(). The first byte is 0, so the result is never a valid Fabric message.
std::string abi_encoded(const Statement& of) {
  constexpr std::size_t kWord = 32, kHeadBytes = 8 * kWord;
  const auto word = [](std::uint64_t number) { return std::string(as_text(U256(number).to_be())); };
  std::string head = of.genesis_hash, tail;
  head.append(as_text(from_hex(of.tx_id).value_or(Bytes(kWord)))).append(word(of.block_number)).append(of.commit_hash);
  for (const std::string* text : {&of.chaincode, &of.result, &of.event_name, &of.event_payload}) {
    head += word(kHeadBytes + tail.size());
    tail.append(word(text->size())).append(*text).resize((tail.size() + kWord - 1) / kWord * kWord);
  }
  return word(kWord) + head + tail;
}

Result<std::string> signed_statement(const Peer& peer, const PeerChannel& channel, const std::string& tx_id) {
  if (channel.first_block() > 0 && !channel.block(0))
    return fail(Code::not_supported, "channel proofs require block 0, which this peer lacks: it joined by snapshot");
  const auto location = RowReader(*channel.state().view).find_tx(tx_id);
  if (!location) {
    TRY(channel.check_current());
    return fail(Code::not_found, "transaction not found on this peer");
  }
  const auto outcome = TRY(channel.outcome(location->version.block));
  const auto bytes = TRY(channel.block(location->version.block));
  const auto genesis = TRY(channel.block(0));
  const TxOutcome& tx = outcome->transactions.at(location->version.tx);
  if (tx.code != ValidationCode::valid || tx.type != HeaderType::endorser_transaction)
    return fail(Code::bad_request, "the transaction has no result ({})",
                tx.code == ValidationCode::valid ? "a configuration update" : name_of(tx.code));
  const ChaincodeAction action = action_in(decode<Block>(bytes)->data->envelopes.at(location->version.tx));
  const ChaincodeEvent event = tx.event.value_or(ChaincodeEvent());
  const std::string statement =
      abi_encoded({hash_of(decode<Block>(genesis)->header), tx_id, location->version.block, outcome->commit_hash,
                   tx.chaincode, action.response.value_or(Response()).payload, event.name, event.payload});
  const Signer& own = peer.context().signer;
  const std::string signature = TRY(own.try_sign({statement}));
  return encode(SignedStatement{statement, {own.identity().serialized, signature}, tx.chaincode});
}

}  // namespace

Result<std::string> call_proofs(const Peer& peer, const Invocation& invocation) {
  const std::vector<std::string>& args = invocation.input.args;
  const std::string& channel_id = invocation.proposal->channel.channel_id;
  const bool checks = args.size() == 3 && args[0] == "CheckGroupProof",
             states = args.size() == 2 && args[0] == "GetStatement" && !invocation.is_nested;
  if (!checks && !states)
    return fail(Code::bad_request,
                "invalid call; use CheckGroupProof(genesis, proof) or, from a client, GetStatement(id)");
  TRY(check_in(peer, channel_id, "_proofs/" + args[0], kReaders, invocation));
  return checks ? check_group_proof(args[1], args[2]) : signed_statement(peer, *peer.find(channel_id), args[1]);
}

}  // namespace hanse::fabric
