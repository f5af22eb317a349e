// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proofs: Ethereum's of an account (EIP-1186), and ours, which also prove the block (docs/reference/proof-format.md).
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"
#include "protocol/proof/proof_errors.hpp"

namespace hanse::rpc::web3 {
namespace {

void write_nodes(JsonWriter& json, const proof::Nodes& nodes) {
  json.begin_array();
  for (const Bytes& node : nodes) json.hex(node);
  json.end_array();
}

// Returns the JSON of a storage key as eth_getProof echoes it: 32 bytes if the client sent 32, otherwise a quantity.
std::string proof_key_json(const Hash& slot, std::string_view sent) {
  if (sent.starts_with("0x") || sent.starts_with("0X")) sent.remove_prefix(2);
  const bool is_whole = (sent.size() + 1) / 2 == Hash::kSize;
  return is_whole ? JsonWriter().hex(slot).take() : JsonWriter().quantity(U256::from_be(slot)).take();
}

// Reads the values from the trie nodes, as a verifying client does.
Result<std::string> account_json(const proof::AccountClaim& claim, const std::vector<std::string>& keys) {
  if (claim.slots.size() != keys.size())
    return fail(Code::internal, "the node's proof does not match the requested slots");
  constexpr Suite kSuite = Suite::standard;
  const Hash root = claim.nodes.empty() ? proof::empty_root(kSuite) : keccak256(claim.nodes.front());
  const auto account = TRY(proof::account_in(kSuite, root, claim.address, claim.nodes));
  std::vector<std::pair<Hash, Hash>> slots;
  slots.reserve(claim.slots.size());
  for (const auto& [slot, nodes] : claim.slots)
    slots.emplace_back(slot, TRY(proof::slot_in(kSuite, account.storage_root, slot, nodes)));
  return account_proof_json(claim, account, slots, keys);
}

RpcError proof_error(const Error& error) {
  RpcError out = node_error(error);
  const auto* named = std::ranges::find(proof::kNamedCauses, error.cause, &proof::NamedCause::cause);
  if (named == std::end(proof::kNamedCauses)) return out;
  JsonWriter data;
  data.begin_object().key("cause").text(named->name);
  if (error.block_number != 0) data.key("block").number(error.block_number);
  out.data = data.end_object().take();
  return out;
}

}  // namespace

std::string account_proof_json(const proof::AccountClaim& claim, const proof::Account& account,
                               const std::vector<std::pair<Hash, Hash>>& slots, const std::vector<std::string>& keys) {
  JsonWriter json;
  write_nodes(json.begin_object().key("address").hex(claim.address).key("accountProof"), claim.nodes);
  json.key("balance").quantity(account.balance).key("nonce").quantity(account.nonce);
  json.key("codeHash").hex(account.code_hash).key("storageHash").hex(account.storage_root);
  json.key("storageProof").begin_array();
  for (std::size_t i = 0; i < slots.size(); ++i) {
    const auto& [slot, value] = slots[i];
    json.begin_object().key("key").raw(proof_key_json(slot, keys[i])).key("value").quantity(U256::from_be(value));
    write_nodes(json.key("proof"), claim.slots[i].nodes);
    json.end_object();
  }
  return json.end_array().end_object().take();
}

void get_proof(const Group& group, Params& params, Reply reply) {
  port::GetProof request{.claim = proof::AccountClaim{params.address(0, "address"), {}, params.slots(1)},
                         .at = params.block_ref(2, "block"),
                         .is_claim_alone = true};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(
      std::move(request),
      then(std::move(reply), node_error, [keys = params.texts(1, "slots")](const proof::Proof& made, Reply reply) {
        const auto* claim = std::get_if<proof::AccountClaim>(&made.claim);
        auto json = claim != nullptr ? account_json(*claim, keys)
                                     : fail(Code::internal, "the node did not return an account proof");
        json ? reply(std::move(*json)) : reply(std::unexpected(node_error(json.error())));
      }));
}

void get_whole_proof(const Group& group, Params& params, Reply reply) {
  port::GetProof request = params.proof_subject(0);
  request.at = params.block_ref(1, "block");
  if (params.has(2)) request.first_epoch = params.quantity(2, "first epoch");
  if (!params.ok()) return reply(params.refusal());
  group.node->send(std::move(request), answer_with(std::move(reply), proof_error, proof::to_json));
}

}  // namespace hanse::rpc::web3
