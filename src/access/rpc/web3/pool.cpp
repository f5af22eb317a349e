// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What waits at this node, in the shapes of geth's txpool methods: by sender and nonce. Native transactions have no
// such nonce; they are counted and not shown.
#include <map>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/shapes.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::rpc::web3 {
namespace {

using WriteTransaction = void (*)(JsonWriter&, const Transaction&);
using ByNonce = std::map<std::uint64_t, const Transaction*>;

std::string checksummed(const Address& address) { return checksum_address(Suite::standard, address); }

void write_whole(JsonWriter& json, const Transaction& tx) { write_transaction(json, tx, nullptr, nullptr); }

void write_line(JsonWriter& json, const Transaction& tx) {
  json.text(fmt::format("{}: {} wei + {} gas × {} wei", tx.to ? checksummed(*tx.to) : "contract creation",
                        tx.value.to_decimal(), tx.gas_limit, tx.gas_price.to_decimal()));
}

std::map<Address, ByNonce> by_sender(const std::vector<Transaction>& transactions) {
  std::map<Address, ByNonce> senders;
  for (const Transaction& tx : transactions)
    if (tx.kind == TransactionKind::web3) senders[tx.sender][tx.nonce] = &tx;
  return senders;
}

void write_nonces(JsonWriter& json, const ByNonce& nonces, WriteTransaction write) {
  json.begin_object();
  for (const auto& [nonce, tx] : nonces) write(json.key(std::to_string(nonce)), *tx);
  json.end_object();
}

void write_senders(JsonWriter& json, const std::vector<Transaction>& transactions, WriteTransaction write) {
  json.begin_object();
  for (const auto& [sender, nonces] : by_sender(transactions))
    write_nonces(json.key(checksummed(sender)), nonces, write);
  json.end_object();
}

void answer_everybody(const Group& group, Reply reply, WriteTransaction write) {
  group.node->send(port::GetPool{.with_transactions = true},
                   answer_with(std::move(reply), node_error, [write](const port::GetPool::Reply& pool) {
                     JsonWriter json;
                     write_senders(json.begin_object().key("pending"), pool.pending, write);
                     write_senders(json.key("queued"), pool.queued, write);
                     return json.end_object().take();
                   }));
}

void write_besu_hash(JsonWriter& json, const Transaction& tx) {
  json.begin_object().key("hash").hex(tx.hash).key("isReceivedFromLocalSource").boolean(false).end_object();
}

void answer_list(const Group& group, Reply reply, std::uint64_t limit, WriteTransaction write) {
  group.node->send(port::GetPool{.with_transactions = true},
                   answer_with(std::move(reply), node_error, [limit, write](const port::GetPool::Reply& pool) {
                     JsonWriter json;
                     json.begin_array();
                     std::uint64_t count = 0;
                     for (const auto* list : {&pool.pending, &pool.queued})
                       for (const Transaction& tx : *list)
                         if (tx.kind == TransactionKind::web3 && count++ < limit) write(json, tx);
                     return json.end_array().take();
                   }));
}

constexpr std::uint64_t kNoLimit = std::numeric_limits<std::uint64_t>::max();

}  // namespace

// Besu's own pool also gives -1 as its size, because it is limited in bytes.
void pool_besu_statistics(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetPool{}, answer_with(std::move(reply), node_error, [](const port::GetPool::Reply& pool) {
                     return fmt::format(R"({{"maxSize":-1,"localCount":0,"remoteCount":{}}})",
                                        pool.pending_count + pool.queued_count);
                   }));
}

void pool_besu_hashes(const Group& group, Params&, Reply reply) {
  answer_list(group, std::move(reply), kNoLimit, write_besu_hash);
}

void pool_besu_transactions(const Group& group, Params& params, Reply reply) {
  const std::uint64_t limit = params.has(0) ? params.quantity(0, "limit") : kNoLimit;
  if (params.has(1)) params.refuse("filters are not supported; use txpool_contentFrom", kInvalidParams);
  if (params.ok()) answer_list(group, std::move(reply), limit, write_whole);
  else reply(params.refusal());
}

void pool_status(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetPool{}, answer_with(std::move(reply), node_error, [](const port::GetPool::Reply& pool) {
                     JsonWriter json;
                     json.begin_object().key("pending").quantity(std::uint64_t{pool.pending_count});
                     return json.key("queued").quantity(std::uint64_t{pool.queued_count}).end_object().take();
                   }));
}

void pool_content(const Group& group, Params&, Reply reply) { answer_everybody(group, std::move(reply), write_whole); }
void pool_inspect(const Group& group, Params&, Reply reply) { answer_everybody(group, std::move(reply), write_line); }

void pool_content_from(const Group& group, Params& params, Reply reply) {
  const Address sender = params.address(0, "address");
  if (!params.ok()) return reply(params.refusal());
  group.node->send(port::GetPool{sender, true},
                   answer_with(std::move(reply), node_error, [sender](const port::GetPool::Reply& pool) {
                     JsonWriter json;
                     write_nonces(json.begin_object().key("pending"), by_sender(pool.pending)[sender], write_whole);
                     write_nonces(json.key("queued"), by_sender(pool.queued)[sender], write_whole);
                     return json.end_object().take();
                   }));
}

}  // namespace hanse::rpc::web3
