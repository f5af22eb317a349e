// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/proofs.hpp"

#include "codec/tars.hpp"
#include "node/queries/node_service.hpp"
#include "node/queries/state_point.hpp"
#include "protocol/proof/proof_errors.hpp"
#include "protocol/proof/verifier.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::node {
namespace {

// Verifiers reject some forms that only old chains have, so the node does not issue such proofs.
Result<void> check_verifiable(const ledger::LedgerView& view, const BlockHeader& header,
                              const proof::TransactionClaim& claim) {
  const proof::ProvenHeader block{.header = header,
                                  .extra = TRY(tars::decode<HeaderExtra>(header.extra_data)),
                                  .old_chain_id = TRY(view.config_at(header.number)).web3_chain_id};
  const auto checked = proof::check_claim(view.config().suite, block, claim);
  if (checked) return {};
  return fail(Code::not_supported, "no proof is available for this imported transaction: {}", checked.error().text);
}

}  // namespace

Result<Prover::TriesPtr> Prover::transaction_tries(const ledger::LedgerView& view,
                                                   const ledger::LedgerView::HashedHeader& block) {
  constexpr std::size_t kBlocksKept = 4;
  TRY(view.keeps_whole(block.header.number));
  {
    const std::lock_guard lock(blocks_mutex_);
    blocks_used_ = std::chrono::steady_clock::now();
    for (const auto& [hash, tries] : blocks_)
      if (hash == block.hash) return tries;
  }
  const auto transactions = TRY(transactions_that_ran(view, block.header));
  const auto receipts = TRY(view.receipts(block.header.number));
  auto tries = TRY(ledger::TransactionTries::build(view.config().suite, transactions, receipts));
  const std::lock_guard lock(blocks_mutex_);
  std::erase_if(blocks_, [&](const auto& one) { return one.first == block.hash; });
  if (blocks_.size() == kBlocksKept) blocks_.pop_front();
  return blocks_.emplace_back(block.hash, std::make_shared<const ledger::TransactionTries>(std::move(tries))).second;
}

Result<BlockNumber> Prover::prove_transaction(const ledger::LedgerView& view, const Hash& hash,
                                              proof::TransactionClaim& claim) {
  const auto place = TRY(view.place_of(hash));
  const Error unknown{Code::not_found, std::string(proof::kUnknownTransaction.wording), Cause::unknown_hash};
  if (!place) return std::unexpected(unknown);
  const BlockNumber number = place->number;
  const auto header = TRY(view.header(number));
  if (const auto extra = tars::decode<HeaderExtra>(header.header.extra_data); !extra || !extra->transactions_trie)
    return fail(Code::not_supported, "block {} predates feature_state_trie and has no transaction trie", number);
  const TriesPtr tries = TRY(transaction_tries(view, header));
  claim.index = place->index;
  const auto proved = tries->prove(claim);
  if (!proved && proved.error().code == Code::corrupt) return pass(proved);
  if (!tries->has_at(claim.index, hash)) return std::unexpected(unknown);  // The lookup uses a hash prefix.
  TRY(proved);
  if (number < view.genesis_number()) TRY(check_verifiable(view, header.header, claim));
  return number;
}

Result<ledger::PinnedState> Prover::pinned(const ViewPtr& view, BlockNumber number) {
  const std::lock_guard lock(mutex_);
  asked_ = std::chrono::steady_clock::now();
  const auto root = TRY(ledger::trie_root_at(*view, number));
  if (pinned_ && pinned_->number == number && pinned_->tries.root == root) return *pinned_;
  pinned_.reset();
  auto made = ledger::pin_state(view, number);
  if (made) pinned_ = *made;
  return made;
}

void Prover::expire() {
  {
    const std::lock_guard lock(blocks_mutex_);
    if (std::chrono::steady_clock::now() - blocks_used_ > std::chrono::seconds(5)) blocks_.clear();
  }
  const std::unique_lock lock(mutex_, std::try_to_lock);
  if (lock && std::chrono::steady_clock::now() - asked_ > std::chrono::seconds(30)) pinned_.reset();
}

Result<BlockNumber> Prover::prove_claim(const ViewPtr& view, port::GetProof& request) {
  if (auto* claim = std::get_if<proof::TransactionClaim>(&request.claim))
    return prove_transaction(*view, request.transaction, *claim);
  auto number = resolve(*view, request.at);
  if (!number || request.claim.index() == 0) return number;
  const auto proved = ledger::prove_state(view, *number, request.claim, [&] { return pinned(view, *number); });
  return proved ? number : pass(proved);
}

Result<proof::Proof> Prover::prove(const ViewPtr& view, port::GetProof request) {
  const auto number = TRY(prove_claim(view, request));
  if (request.is_claim_alone) return proof::Proof{.claim = std::move(request.claim)};
  proof::Proof made{.genesis = TRY(view->genesis_text()), .claim = std::move(request.claim)};
  if (view->genesis_number() > 0 && number <= view->genesis_number()) {
    TRY(ledger::prove_unsigned(*view, number, made));
    return made;
  }
  made.block = TRY(ledger::signed_header(*view, number));
  made.epochs = TRY(ledger::epoch_ends(*view, request.first_epoch, number));
  return made;
}

void NodeService::handle(port::GetProof request, port::ReplyTo<port::GetProof> reply) {
  const bool is_pooled = host_.bodies().find_by_hash(request.transaction) != nullptr;
  host_.client_jobs().post_query([is_pooled, view = host_.view(), prover = prover_, request = std::move(request),
                                  reply = std::move(reply)]() mutable {
    auto proved = prover->prove(view, std::move(request));
    if (!proved && proved.error().cause == Cause::unknown_hash && !is_pooled)
      proved = unknown_hash(*view, proved.error());
    reply(std::move(proved));
  });
}

}  // namespace hanse::node
