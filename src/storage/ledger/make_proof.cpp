// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/make_proof.hpp"

#include "codec/tars.hpp"
#include "protocol/ethereum/bloom.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/proof/proof_errors.hpp"
#include "storage/commitment/list_trie.hpp"
#include "storage/ledger/state_history.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {
namespace {

std::unexpected<Error> receipts_mismatch() {
  return fail(Code::corrupt, "ledger: a block's transactions and receipts do not match");
}

constexpr std::size_t kEpochBytesMax = 12u << 20;  // as JSON they are twice as long

Result<void> prove(const commitment::Trie& tries, const state::StateReader&, proof::AccountClaim& claim) {
  for (auto& [slot, nodes] : claim.slots) nodes = TRY(commitment::storage_proof(tries, claim.address, slot));
  claim.nodes = TRY(commitment::account_proof(tries, claim.address));
  return {};
}

Result<void> prove(const commitment::Trie& tries, const state::StateReader& state, proof::RowClaim& claim) {
  const Bytes key = state::table_key(claim.table, claim.row);
  claim.value = TRY(state.get(key));
  claim.nodes = TRY(commitment::storage_proof(tries, proof::kRowsAccount, hash_of(tries.suite, key)));
  claim.account_nodes = TRY(commitment::account_proof(tries, proof::kRowsAccount));
  return {};
}

Result<void> prove(const commitment::Trie& tries, const state::StateReader& state, proof::Claim& claim) {
  if (auto* account = std::get_if<proof::AccountClaim>(&claim)) return prove(tries, state, *account);
  return prove(tries, state, std::get<proof::RowClaim>(claim));
}

}  // namespace

Result<proof::SignedHeader> signed_header(const LedgerView& view, BlockNumber number) {
  if (number >= 0 && number <= view.genesis_number())
    return fail(Error{.code = Code::not_supported, .cause = Cause::chain_at_genesis},
                "{}, which is unsigned; proofs are available from block {} onwards", proof::kChainAtGenesis.wording,
                view.genesis_number() + 1);
  const auto header = TRY(view.header(number));
  auto certificate = TRY(view.certificate(number));
  return proof::SignedHeader{header_message(header.header), certificate.view, std::move(certificate.signatures)};
}

// With the skip hashes, the path has at most about log²(genesis) / 2 headers.
Result<void> prove_unsigned(const LedgerView& view, BlockNumber number, proof::Proof& proof) {
  proof.block = {.header = header_message(TRY(view.header(number)).header)};
  for (BlockNumber at = view.genesis_number() - 1; at > number;) {
    proof.history.push_back(header_message(TRY(view.header(at)).header));
    at = skip_target(at) >= number ? skip_target(at) : at - 1;
  }
  return {};
}

Result<std::vector<proof::EpochEnd>> epoch_ends(const LedgerView& view, Epoch first, BlockNumber number) {
  std::vector<proof::EpochEnd> ends;
  std::size_t bytes = 0;
  Epoch reached = first;
  Result<void> good;
  const auto add = [&](BlockNumber last, BytesView row) -> Result<void> {
    const auto config = tars::decode<GroupConfig>(row);
    if (!config) return fail(Code::corrupt, "ledger: cannot decode the configuration after block {}", last);
    if (config->epoch <= reached) return {};  // also a developer's change, which ends no epoch
    auto header = TRY(signed_header(view, last));
    bytes += row.size() + header.header.size() + header.signatures.size() * 150;
    if (bytes > kEpochBytesMax)
      return fail(Error{.code = Code::too_large, .cause = Cause::too_many_epochs, .block_number = last},
                  "cannot return all membership changes; there are {}{} first (epoch {}), then repeat the request "
                  "starting from that epoch",
                  proof::kTooManyEpochs.wording, last, reached);
    ends.push_back({std::move(header), to_bytes(row)});
    reached = config->epoch;
    return {};
  };
  const auto scanned = view.snapshot().scan(
      key_of(Tag::config, 2), key_of(Tag::config, number + 1),
      [&](BytesView key, BytesView row) { return (good = add(number_in(key) - 1, row)).has_value(); });
  if (!scanned || !good) return pass(scanned ? good : scanned);
  return ends;
}

Result<PinnedState> pin_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number) {
  TRY(view->keeps_state_of(number));
  auto state = std::make_shared<const StateAt>(view, number);
  auto tries = TRY(rebuilt_tries(*view, number, *state));
  return PinnedState{view, number, std::move(state), std::move(tries)};
}

// A trie node with a matching hash is valid at any height, so the latest tries are used while they have the nodes.
Result<void> prove_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number, proof::Claim& claim,
                         const std::function<Result<PinnedState>()>& pin) {
  TRY(view->keeps_state_of(number));
  const auto root = TRY(trie_root_at(*view, number));
  commitment::Trie tries = view->tries().value_or(commitment::Trie{view->config().suite});
  tries.root = root;
  if (auto proved = prove(tries, StateAt(view, number), claim); proved || proved.error().code != Code::not_found)
    return proved;
  const auto pinned = TRY(pin());
  return prove(pinned.tries, *pinned.state, claim);
}

Result<TransactionTries> TransactionTries::build(Suite suite, std::span<const Transaction> transactions,
                                                 std::span<const Receipt> receipts) {
  if (transactions.size() != receipts.size() || receipts.empty()) return receipts_mismatch();
  TransactionTries tries;
  std::vector<const Transaction*> ran;
  for (const auto& [tx, receipt] : std::views::zip(transactions, receipts)) {
    ran.push_back(&tx);
    tries.hashes_.push_back(tx.hash);
    tries.log_counts_.push_back(receipt.logs.size());
  }
  Bloom all;
  tries.transactions_ = commitment::list_prover(suite, commitment::transaction_leaves(ran));
  tries.receipts_ = commitment::list_prover(suite, commitment::receipt_leaves(ran, receipts, all));
  return tries;
}

Result<void> TransactionTries::prove(proof::TransactionClaim& claim) const {
  if (claim.index >= hashes_.size()) return receipts_mismatch();
  if (const std::size_t count = log_counts_[claim.index]; claim.log && *claim.log >= count)
    return fail(Code::not_found, "the transaction has {} event(s), numbered from 0, so event {} does not exist", count,
                *claim.log);
  claim.nodes = transactions_(claim.index);
  if (claim.receipt_nodes) claim.receipt_nodes = receipts_(claim.index);
  return {};
}

}  // namespace hanse::ledger
