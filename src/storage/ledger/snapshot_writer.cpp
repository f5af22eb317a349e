// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/snapshot_writer.hpp"

#include "codec/tars.hpp"
#include "storage/ledger/genesis_block.hpp"
#include "storage/ledger/run_rows.hpp"

namespace hanse::ledger {

void SnapshotWriter::add_signed(const proof::ProvenHeader& block, const proof::SignedHeader& signed_header,
                                BytesView next_config) {
  const BlockNumber number = block.header.number;
  add_header(batch_, block.hash, block.header);
  batch_.put(key_of(Tag::certificate, number),
             tars::encode(Certificate{block.extra.epoch, signed_header.view, number, block.extra.proposal, block.hash,
                                      signed_header.signatures}));
  if (!next_config.empty()) batch_.put(key_of(Tag::config, number + 1), next_config);
}

void SnapshotWriter::add_recent(const BlockHeader& header, const Proposal& proposal, BytesView nonce_keys) {
  add_header(batch_, header_hash(genesis_.config.suite, header), header);
  batch_.put(key_of(Tag::proposal, header.number), tars::encode(proposal.head));
  if (!proposal.payload.empty() ||
      proposal.head.payload_hash == payload_hash_of(genesis_.config.suite, {}))  // else it was left out
    batch_.put(key_of(Tag::payload, header.number, proposal.head.payload_hash), proposal.payload);
  if (!nonce_keys.empty()) batch_.put(key_of(Tag::nonce_keys, header.number), nonce_keys);
}

void SnapshotWriter::add_unsigned(const BlockHeader& header) {
  add_header(batch_, header_hash(genesis_.config.suite, header), header);
}

void SnapshotWriter::add_refused(BytesView keys) {
  for (; keys.size() >= kRefusedBytes; keys = keys.subspan(kRefusedBytes))
    batch_.put(refused_key(Hash::of(keys.first(kRefusedBytes))), {});
}

Result<void> SnapshotWriter::add_state(const state::StateDiff& rows) {
  if (rows.empty()) return {};
  const Suite suite = genesis_.config.suite;
  const Hash root = tries_.root().value_or(proof::empty_root(suite));
  const auto diff =
      TRY(commitment::commit({suite, root, stored_nodes(suite, *store_), {}, tries_.cache().get()}, rows));
  ledger::add_state(batch_, rows);
  tries_.add_to_first(batch_, number_, *diff);
  return flush();
}

Result<void> SnapshotWriter::add_marks(std::vector<Address> restricted) {
  std::ranges::sort(restricted);
  state::StateDiff rows;
  for (const Address& address : restricted) {
    const auto row = TRY(store_->get(state::account_key(address)));
    auto account = TRY(tars::decode<state::Account>(row.value_or(Bytes())));
    account.is_restricted = true;
    rows.put(state::account_key(address), tars::encode(account));
  }
  return add_state(rows);
}

Result<void> SnapshotWriter::flush() {
  TRY(store_->write(std::exchange(batch_, {}), false));
  tries_.written();
  return {};
}

Result<std::unique_ptr<kv::KvStore>> SnapshotWriter::finish(Head head, const Hash& state_root, TimeMs begun_ms) {
  if (tries_.root() != state_root)
    return fail(Code::corrupt, "the downloaded state does not match its block's state root");
  tries_.save(batch_, number_);
  batch_.put(key_of(Tag::trie_changes, number_), state_root);
  make_genesis_block(genesis_).add_rows(batch_);
  head.genesis_number = genesis_.number();
  batch_.put(key_of(Tag::first_whole), number_value(number_ + 1));
  if (begun_ms > 0) batch_.put(key_of(Tag::begun), number_value(begun_ms));
  batch_.put(key_of(Tag::head), tars::encode(head));
  TRY(store_->write(batch_, true));
  store_->settle();
  return std::move(store_);
}

}  // namespace hanse::ledger
