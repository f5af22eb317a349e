// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sstream>

#include "base/fuzz_target.hpp"
#include "codec/tars.hpp"
#include "node/archive/check.hpp"
#include "node/archive/running_group.hpp"

namespace hanse::node::archive {
namespace {

// None where the file does not hold to its end.
std::optional<std::vector<Record>> records_in(BytesView file) {
  std::istringstream input{std::string(as_text(file))};
  RecordReader reader(input, file.size());
  std::vector<Record> records;
  while (records.empty() || !std::holds_alternative<FileEnd>(records.back())) {
    auto record = reader.next();
    if (!record) return std::nullopt;
    records.push_back(std::move(*record));
  }
  return records;
}

// What is read can be written and read again, and is not read with a byte less.
FUZZ_TARGET(archive_file, .per_byte = 256) {
  const auto records = records_in(input);
  if (!records) return;
  Bytes again;
  RecordEncoder encoder;
  for (const Record& record : *records) append(again, encoder.encode(record).value());
  CHECK(records_in(again).value().size() == records->size());
  CHECK(!records_in(input.first(input.size() - 1)));
}

// Checksums and signatures would stop nearly every mutation. So this is the body of a block's record, under a header
// that is made to fit it; and as it is, it is no block of a group whose sealer never signed.
FUZZ_TARGET(archive_block, .per_byte = 512, .fixed = 8u << 20) {
  auto block = tars::decode<Block>(input, kRecordBytesMax);
  if (!block) return;
  Genesis genesis;
  genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, U256(1).to_be())->public_key});
  const GroupConfig& config = genesis.config;
  CHECK(!BlockChecker(Origin(genesis), Depth::contents).check(*block));

  std::vector<Hash> hashes;
  block->proposal.payload.clear();
  for (const EncodedTransaction& encoded : block->transactions) {
    const Transaction tx = decode_transaction(config.suite, encoded.kind, encoded.bytes).value_or(Transaction());
    append(block->proposal.payload, tx.identity);
    hashes.push_back(tx.hash);
  }
  block->proposal.head.payload_hash = payload_hash_of(config.suite, block->proposal.payload);
  proof::ProvenHeader proven;
  proven.extra.proposal = proposal_hash(config.suite, config.chain_id, config.group_id, block->proposal.head);
  proven.header.transactions_root = merkle_root(config.suite, hashes);
  hashes.resize(block->receipts.size());
  receipt_hashes(config.suite, block->receipts, hashes);
  proven.header.receipts_root = merkle_root(config.suite, hashes);
  if (const auto checked = check_contents(config, proven, *block)) CHECK(checked->run.size() == block->receipts.size());
  proven.extra.receipts_trie = Hash();
  CHECK(!check_contents(config, proven, *block));
}

FUZZ_TARGET(old_blocks_messages, .per_byte = 512, .fixed = 8u << 20) {
  if (input.empty()) return;
  Genesis genesis;
  genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, U256(1).to_be())->public_key});
  const auto chain = ledger::Ledger::open(kv::open_memory(), genesis).value();
  if (const auto response = serve_old_blocks(*chain->view(), input)) CHECK(response->size() < 16);
  chain->set_first_whole(2);
  chain->publish();
  RunningGroup group(*chain, genesis, "", {.request = [&](auto, const auto&) { return to_bytes(input); }});
  CHECK(!group.backfill("", {}));
}

}  // namespace
}  // namespace hanse::node::archive
