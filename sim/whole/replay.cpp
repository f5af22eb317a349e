// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/replay.hpp"

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/executor/execute_block.hpp"
#include "protocol/payment_id.hpp"
#include "protocol/status.hpp"
#include "protocol/transactions/identity.hpp"
#include "scheduling/ordering/commit.hpp"
#include "storage/commitment/reference_trie.hpp"

namespace hanse::whole {

Replay::Replay(const Genesis& genesis, CommitteeWatch& committee, Violations& violations, Probes& probes)
    : committee_(committee), violations_(violations), probes_(probes) {
  committee_.begin(genesis);
  auto store = kv::open_memory();
  rows_ = store.get();
  ledger_ = std::move(*ledger::Ledger::open(std::move(store), genesis));
  view_ = ledger_->view();
}

void Replay::run(const ledger::LedgerView& chain, BlockNumber number) {
  const GroupConfig& config = view_->config();
  const auto block = chain.certified_block(number);
  const auto proposal = chain.proposal(number);
  if (!block || !proposal) return violations_.add("readable", "block {}: {}", number, block ? proposal.error().text : block.error().text);
  std::vector<Transaction> decoded;
  for (const EncodedTransaction& encoded : block->transactions) {
    auto tx = decode_transaction(config.suite, encoded);
    if (!tx) return violations_.add("valid", "block {} holds a transaction that nobody signed: {}", number, tx.error().text);
    assign_identity(config, *tx);
    decoded.push_back(std::move(*tx));
  }
  std::vector<const Transaction*> transactions;
  for (const Transaction& tx : decoded) transactions.push_back(&tx);

  const Hash hash = proposal_hash(config.suite, config.chain_id, config.group_id, proposal->head);
  executor::BlockContext context{&config, proposal->head, hash, view_->head().header,
                                 [this](BlockNumber n) { return view_->web3_hash(n).value_or(Hash{}); }};
  if (config.features.has(Feature::state_trie))
    context.commit = [this](const state::StateDiff& diff) { return ledger::commit_after(*view_, {}, diff); };
  const auto executed = executor::execute_block(context, transactions, *view_);
  CHECK(executed.has_value());
  const Certificate& certificate = block->certificate;
  if (certificate.header != executed->header_hash || certificate.proposal != hash ||
      chain.header_hash(number).value() != executed->header_hash)
    return violations_.add("serial execution", "block {} has another header than a serial execution gives", number);
  check_certificate(certificate);
  committee_.begin_block(number);
  rotation_.begin_block(config, number, proposal->head.time_ms);
  for (std::size_t i = 0; i < executed->run.size(); ++i) {
    check_once(decoded[executed->run[i]], executed->receipts[i]);
    check_payment(decoded[executed->run[i]], executed->receipts[i]);
    rotation_.ran(decoded[executed->run[i]], executed->receipts[i]);
    committee_.ran(decoded[executed->run[i]], executed->receipts[i]);
  }
  probes_.hit(Probe::view_changed, certificate.view > 0);
  for (const Receipt& receipt : executed->receipts) probes_.hit(Probe::contract_run, receipt.status == 0 && receipt.gas_used > 30'000);

  rotation_.end_block(executed->next_config.value_or(config));
  committee_.end_block(number, executed->next_config.value_or(config));
  if (executed->next_config) look_at_change(config, *executed->next_config);

  kv::WriteBatch batch;
  ledger_->add(batch, {executed->header, executed->header_hash, *proposal, hash, certificate, transactions,
                       executed->run, executed->receipts, *executed->diff, executed->next_config, executed->tries});
  CHECK(ledger_->write(batch, false).has_value());
  ledger_->publish();
  view_ = ledger_->view();
  if (executed->tries) check_root(executed->header);
}

void Replay::check_root(const BlockHeader& header) {
  std::map<Bytes, Bytes> rows;
  const auto scanned = view_->snapshot().scan(
      Bytes{0}, Bytes{ledger::kFirstLedgerTag},
      [&](BytesView key, BytesView value) { return rows.emplace(to_bytes(key), to_bytes(value)).second; });
  if (!scanned || commitment::reference::state_root(view_->config().suite, rows) != header.state_root)
    violations_.add("state root", "block {} has another root than its whole state gives", header.number);
}

void Replay::look_at_change(const GroupConfig& before, const GroupConfig& after) {
  if (const auto sound = check_config(after); !sound || after.epoch != before.epoch + 1)
    violations_.add("configuration", "epoch {} follows {}: {}", after.epoch, before.epoch, sound ? "sound" : sound.error().text);
  probes_.hit(Probe::epoch_ended);
  probes_.hit(Probe::sealers_changed, after.sealers != before.sealers);
  for (const NodeId& node : after.observers) probes_.hit(Probe::removed_came_back, !is_member(before, node));
}

void Replay::check_certificate(const Certificate& certificate) {
  const GroupConfig& config = view_->config();
  const ordering::GroupName name{config.suite, config.chain_id, config.group_id};
  const Hash digest = ordering::commit_digest(
      name, {certificate.epoch, certificate.view, certificate.number, certificate.proposal, certificate.header});
  std::set<NodeIndex> signers;
  Weight signed_by = 0, all = 0;
  for (const Sealer& sealer : config.sealers) all += sealer.weight;
  for (const IndexedSignature& one : certificate.signatures)
    if (one.node < config.sealers.size() && signers.insert(one.node).second &&
        verify(config.suite, config.sealers[one.node].node, digest, one.signature))
      signed_by += config.sealers[one.node].weight;
  if (signed_by < (consensus_of(config) == ConsensusKind::raft ? all / 2 + 1 : all - (all - 1) / 3))
    violations_.add("certificate", "block {} is certified by {} of {}", certificate.number, signed_by, all);
}

void Replay::check_payment(const Transaction& tx, const Receipt& receipt) {
  const auto tag = payment_tag_of(tx).value_or(std::nullopt);
  if (!tag) return;
  const auto [first, is_new] = payments_.try_emplace({tx.sender, tag->key}, tx.hash);
  probes_.hit(Probe::duplicate_payment, !is_new);
  const bool names_first = receipt.status == number_of(TransactionStatus::duplicate_payment) && receipt.logs.empty() &&
                           receipt.message.ends_with(to_hex(first->second));
  const bool is_late =
      is_new && tag->deadline_s == 1 && receipt.status != number_of(TransactionStatus::payment_expired);
  if (is_new == names_first || is_late)
    violations_.add("exactly once", "payment {} has status {} in block {}", to_hex(tx.hash).substr(0, 8),
                    receipt.status, receipt.block_number);
}

void Replay::check_once(const Transaction& tx, const Receipt& receipt) {
  const BlockNumber number = receipt.block_number;
  if (receipt.gas_used == 0)
    violations_.add("exactly once", "block {} has the invalid transaction {}", number, to_hex(tx.hash).substr(0, 8));
  if (!identities_.insert(tx.identity).second)
    violations_.add("exactly once", "{} runs again in block {}", to_hex(tx.hash).substr(0, 8), number);
  if (tx.kind == TransactionKind::web3) {
    if (receipt.gas_used > 0 && !nonces_.emplace(tx.sender, tx.nonce).second)
      violations_.add("exactly once", "nonce {} of a sender runs again in block {}", tx.nonce, number);
    return;
  }
  const auto [at, is_new] = native_nonces_.try_emplace(tx.nonce_text, number);
  if (!is_new && at->second > number - static_cast<BlockNumber>(view_->config().block_limit_span))
    violations_.add("exactly once", "the native nonce \"{}\" runs again in block {}", tx.nonce_text, number);
  at->second = number;
  if (tx.block_limit < number) violations_.add("block limit", "a transaction runs in block {} after its limit", number);
}

}  // namespace hanse::whole
