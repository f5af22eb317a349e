// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/proof/describe_proof.hpp"
#include "node/proof/proof_file.hpp"

namespace hanse::proof {
namespace {

// What is read is written again as the same proof, and whatever genesis it brings, checking it ends.
FUZZ_TARGET(proof_file, .per_byte = 256, .fixed = 8u << 20) {
  const auto proof = parse_proof(as_text(input));
  if (!proof) return;
  const std::string again = to_json(*proof);
  CHECK(to_json(parse_proof(again).value()) == again);
  const auto genesis = Genesis::parse(proof->genesis);
  if (!genesis) return;
  if (const auto proven = verify(*genesis, *proof))
    CHECK(!describe_proven(*proven).empty() && !facts_json(*proven).empty());
}

// Behind the signatures, which a fuzzer cannot make: the first node is the root of all three tries.
FUZZ_TARGET(proof_nodes, .per_byte = 128, .fixed = 8u << 20) {
  Nodes nodes;
  for (; input.size() >= 2 && input.size() >= 2u + read_be<std::uint16_t>(input.data());
       input = input.subspan(2 + nodes.back().size()))
    nodes.push_back(to_bytes(input.subspan(2, read_be<std::uint16_t>(input.data()))));
  if (nodes.empty()) return;
  const Hash root = keccak256(nodes.front());
  const ProvenHeader block{
      .header = {.state_root = root},
      .extra = {.state_root_scheme = kTrieScheme, .transactions_trie = root, .receipts_trie = root}};
  for (const Claim& claim : {Claim(AccountClaim{{}, nodes, {{}}}), Claim(TransactionClaim{0, nodes, nodes, 0})})
    if (const auto fact = check_claim(Suite::standard, block, claim)) CHECK(fact->index() == claim.index());
}

}  // namespace
}  // namespace hanse::proof
