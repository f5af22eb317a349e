// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/whole_block.hpp"

#include "access/auth/client.hpp"
#include "access/rpc/continuation.hpp"
#include "access/rpc/method.hpp"
#include "access/rpc/web3/errors.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

using Node = port::Caller<port::NodePort>;
using WriteBlock = std::move_only_function<std::string(const WholeBlock&)>;

void finish(const Node& node, WholeBlock whole, Reply reply, WriteBlock write) {
  node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error,
                                               [whole = std::move(whole), write = std::move(write)](const auto& info) mutable {
                                                 whole.gas_limit = info.config.block_gas_limit;
                                                 return write(whole);
                                               }));
}

void add_receipts(const Node& node, WholeBlock whole, Reply reply, WriteBlock write) {
  const Hash hash = whole.block.hash;
  if (whole.block.transaction_hashes.empty()) return finish(node, std::move(whole), std::move(reply), std::move(write));
  node->send(port::GetBlockReceipts{hash},
             then(std::move(reply), node_error,
                  [node, whole = std::move(whole), write = std::move(write)](std::vector<Receipt>& receipts, Reply reply) mutable {
                    whole.receipts = std::move(receipts);
                    finish(node, std::move(whole), std::move(reply), std::move(write));
                  }));
}

}  // namespace

void with_whole_block(const Node& node, port::BlockRef block, bool with_transactions, Reply reply, WriteBlock write) {
  node->send(port::GetBlock{block, with_transactions},
             [node, with_transactions, reply = std::move(reply),
              write = std::move(write)](Result<port::BlockView> view) mutable {
               if (!view) reply(null_or_error(view.error()));
               else if (!with_transactions && !view->transaction_hashes.empty() && is_imported(view->header))
                 with_whole_block(node, view->header.number, true, std::move(reply), std::move(write));
               else add_receipts(node, WholeBlock{.block = std::move(*view)}, std::move(reply), std::move(write));
             });
}

void with_pending_block(const Node& node, const Params& params, Reply reply, WriteBlock write) {
  // A confined reader's view of the node already hides the transactions of others.
  const auto& client = params.client();
  const bool sees_pool = !client || client->is_confined() || client->allows({"txpool_content", classes::kPool});
  auto on_block = [node, sees_pool, write = std::move(write)](port::BlockView& block, Reply reply) mutable {
    if (!sees_pool) {
      block.transactions.clear();
      block.transaction_hashes.clear();
      block.header.transactions_root = {};  // The root of a single transaction is its hash.
      block.size = 0;
    }
    finish(node, {.block = std::move(block), .pending = true}, std::move(reply), std::move(write));
  };
  node->send(port::GetPendingBlock{}, then(std::move(reply), node_error, std::move(on_block)));
}

}  // namespace hanse::rpc::web3
