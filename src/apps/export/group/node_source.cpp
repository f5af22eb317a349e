// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads blocks from a running node, and trusts it for senders and hashes.
#include "apps/export/group/export_client.hpp"
#include "apps/export/group/sources.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::exporter {
namespace {

// An imported block may have transactions that parse_transaction() rejects.
Result<Transaction> decode_exported(Suite suite, port::ExportedTransaction& entry, bool is_old) {
  if (is_old) return decode_stored_transaction(suite, {entry.kind, std::move(entry.encoded)}, entry.sender);
  Transaction tx = TRY(parse_transaction(suite, {entry.kind, std::move(entry.encoded)})).tx;
  tx.hash = entry.hash;
  tx.sender = entry.sender;
  return tx;
}

Result<SourceBlock> decode_exported_block(Suite suite, port::ExportedBlock exported) {
  GroupBlock block{
      .header = std::move(exported.header), .coins = std::move(exported.coins), .tokens = std::move(exported.tokens)};
  const auto is_stray = [&](const CoinMovement& movement) {
    return block.header.number > 0 && movement.transaction >= exported.transactions.size();
  };
  if (block.coins && std::ranges::any_of(block.coins->movements, is_stray))
    return fail(Code::bad_encoding, "a coin movement of block {} belongs to no transaction", block.header.number);
  block.transactions.reserve(exported.transactions.size());
  block.receipts.reserve(exported.transactions.size());
  const bool is_old = is_imported(block.header);
  for (port::ExportedTransaction& entry : exported.transactions) {
    auto parsed = decode_exported(suite, entry, is_old);
    if (!parsed)
      return fail(Code::bad_encoding,
                  "cannot decode transaction {} of block {}: {}; use the same version of hanse as "
                  "the node",
                  block.transactions.size(), block.header.number, parsed.error().text);
    block.transactions.push_back(std::move(*parsed));
    block.receipts.push_back(std::move(entry.receipt));
  }
  return make_source_block(std::move(block), exported.header_hash);
}

class NodeSource final : public Source {
 public:
  explicit NodeSource(std::unique_ptr<ExportClient> client) : client_(std::move(client)) {}

  Result<LedgerInfo> info() override {
    auto page = TRY(client_->fetch(port::ExportInfo{}));
    return LedgerInfo{.suite = client_->suite(),
                      .name = std::move(page.group),
                      .genesis = page.genesis,
                      .head = client_->head(),
                      .oldest_block = page.oldest_block,
                      .head_state = client_->head_state(),
                      .quorum_age_ms = client_->quorum_age_ms()};
  }

  Result<BlockPage> read(const ReadOptions& options) override {
    const port::ExportBlocks query{options.first, options.last, options.extras.coins_from, options.extras.with_tokens};
    auto exported = TRY(client_->fetch(query, {options.first, options.wait}));
    BlockPage page{.head = client_->head(), .head_state = client_->head_state()};
    page.blocks.reserve(exported.blocks.size());
    for (port::ExportedBlock& block : exported.blocks) {
      const BlockNumber number = block.header.number;
      if (number != options.first + std::ssize(page.blocks) || number > options.last)
        return fail(Code::bad_encoding, "the node sent block {} out of order", number);
      page.blocks.push_back(TRY(decode_exported_block(client_->suite(), std::move(block))));
    }
    return page;
  }

 private:
  const std::unique_ptr<ExportClient> client_;
};

}  // namespace

std::unique_ptr<Source> make_node_source(std::unique_ptr<ExportClient> client) {
  return std::make_unique<NodeSource>(std::move(client));
}

}  // namespace hanse::exporter
