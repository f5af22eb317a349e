// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group for tests: it executes transactions into a ledger, and serves export queries without a network.
#pragma once

#include "apps/export/group/export_client.hpp"
#include "codec/abi.hpp"
#include "computing/precompiled/tables/table_rows.hpp"
#include "node/queries/export_queries.hpp"
#include "scheduling/ordering/commit.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::exporter {

class TestGroup {
 public:
  explicit TestGroup(Suite suite = Suite::standard, bool has_trie = true, BlockNumber history = ledger::kWholeHistory)
      : key_(KeyPair::from_secret(suite, U256(7).to_be()).value()) {
    genesis.config.suite = suite;
    genesis.config.sealers.push_back({key_.public_key});
    genesis.config.features = Features::newest();
    if (has_trie) genesis.config.features.set(Feature::state_trie);
    if (has_trie && suite == Suite::standard) genesis.config.features.set(Feature::ethereum_header);
    ledger = ledger::Ledger::open(kv::open_memory(), genesis, history, 0, 0, 1U << 20).value();
  }

  std::unique_ptr<ExportClient> client() {
    return std::make_unique<ExportClient>(
        [this](const port::ExportRequest& request, const AwaitedBlock&) -> Result<std::string> {
          ++request_count;
          const auto received = TRY(tars::decode<port::ExportRequest>(tars::encode(request)));
          const Bytes chunk = TRY(node::export_chunk(ledger->view(), received, cache, limits));
          return std::string(as_text(chunk));
        });
  }

  // Appends a block with one native transaction, which must succeed.
  Receipt send(Transaction fields) {
    fields.kind = TransactionKind::native;
    fields.nonce_text = std::to_string(head());
    const Bytes encoded = sign_native_transaction(key_, fields, "chain0", "group0");
    sent.push_back(decode_transaction(key_.suite, fields.kind, encoded).value());
    Receipt receipt = append_block(sent.back());
    CHECK(receipt.status == 0);
    return receipt;
  }
  void call(const Address& to, std::string_view signature, std::initializer_list<abi::Value> arguments) {
    Bytes input = to_bytes(FixedBytes<4>::of(hash_of(key_.suite, as_bytes(signature))));
    append(input, abi::encode(arguments));
    send({.to = to, .input = std::move(input)});
  }
  // Deploys a contract whose constructor emits a log.
  Address deploy(std::string abi = {}) {
    const Bytes code{0x60, 0x07, 0x60, 0x28, 0x60, 0x00, 0xa1, 0x60, 0x01, 0x60, 0x00, 0xf3};
    return send({.input = code, .abi = std::move(abi)}).contract_address.value();
  }
  Address table(std::string_view name) const {
    return precompiled::table_address(key_.suite, precompiled::table_path(name));
  }
  BlockNumber head() const { return ledger->view()->head().number; }

  Genesis genesis;
  std::unique_ptr<ledger::Ledger> ledger;
  std::vector<Transaction> sent;
  node::ExportLimits limits{.time = std::chrono::hours(1)};
  node::ExportCache cache;
  std::size_t request_count = 0;

 private:
  Receipt append_block(const Transaction& tx) {
    const auto view = ledger->view();
    const GroupConfig& config = view->config();
    const BlockNumber number = head() + 1;
    const Proposal proposal{{.epoch = config.epoch,
                             .number = number,
                             .parent = view->head().proposal,
                             .time_ms = number,
                             .payload_hash = payload_hash_of(config.suite, tx.identity)},
                            to_bytes(tx.identity)};
    const Hash hash = proposal_hash(config.suite, config.chain_id, config.group_id, proposal.head);
    executor::BlockContext context{&config, proposal.head, hash, view->head().header};
    context.block_hash = [&](BlockNumber block) { return view->web3_hash(block).value(); };
    if (config.features.has(Feature::state_trie))
      context.commit = [&](const state::StateDiff& diff) { return ledger::commit_after(*view, {}, diff); };
    const std::array transactions{&tx};
    const auto block = executor::execute_block(context, transactions, *view).value();
    const Hash digest = ordering::commit_digest({config.suite, config.chain_id, config.group_id},
                                                {config.epoch, 0, number, hash, block.header_hash});
    const Certificate certificate{config.epoch, 0, number, hash, block.header_hash, {{0, sign(key_, digest)}}};
    kv::WriteBatch batch;
    ledger->add(batch, {block.header, block.header_hash, proposal, hash, certificate, transactions, block.run,
                        block.receipts, *block.diff, block.next_config, block.tries});
    ledger->write(batch, false).value();
    ledger->publish();
    return block.receipts.at(0);
  }

  const KeyPair key_;
};

}  // namespace hanse::exporter
