// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/usage.hpp"

#include <map>

#include "node/group/health/group_metrics.hpp"
#include "node/queries/node_service.hpp"

namespace hanse::node {
namespace {

struct Tally {
  port::Usage total;
  std::map<Address, port::Usage> senders;
  std::uint64_t read_bytes = 0;
};

// Whoever passes a native transaction on can change its unsigned fields, so members may store it at different sizes.
Result<std::size_t> signed_size(Suite suite, EncodedTransaction tx) {
  if (tx.kind == TransactionKind::web3) return tx.bytes.size();
  const auto parsed = TRY(parse_transaction(suite, std::move(tx)));
  return parsed.signed_bytes.size() + parsed.signature.size();
}

std::size_t output_and_logs_size(const Receipt& receipt) {
  std::size_t size = receipt.output.size();
  for (const LogEntry& log : receipt.logs) size += Address::kSize + log.topics.size() * Hash::kSize + log.data.size();
  return size;
}

Result<void> count_block(const ledger::LedgerView& view, BlockNumber number, Tally& tally) {
  const auto header = TRY(view.header(number));
  auto transactions = TRY(stored_that_ran(view, header.header));
  const auto receipts = TRY(view.receipts(number));
  if (receipts.size() != transactions.size())
    return fail(Code::corrupt, "ledger: block {} has {} receipts for {} transactions", number, receipts.size(),
                transactions.size());
  for (std::size_t i = 0; i < receipts.size(); ++i) {
    ledger::StoredTransaction& tx = transactions[i];
    const Receipt& receipt = receipts[i];
    const std::size_t produced = output_and_logs_size(receipt);
    tally.read_bytes += tx.encoded.size() + produced;
    const auto sent = TRY(signed_size(view.config().suite, {tx.kind, std::move(tx.encoded)}));
    const port::Usage usage{1, receipt.gas_used, sent, sent + produced};
    tally.total += usage;
    tally.senders[tx.sender] += usage;
  }
  return {};
}

}  // namespace

Result<port::GetUsage::Reply> usage_page(const ledger::LedgerView& view, const port::GetUsage& request,
                                         const UsagePageLimits& limits) {
  if (request.first < 0) return fail(Code::bad_request, "invalid first block {}: must not be negative", request.first);
  if (const BlockNumber highest = std::max(request.first, request.last); highest > view.head().number)
    return fail(Code::not_found, "block {} does not exist; the latest is {}", highest, view.head().number);
  if (request.first > request.last)
    return fail(Code::bad_request, "the first block ({}) is after the last ({})", request.first, request.last);

  const BlockNumber last = std::min(request.last, request.first + limits.blocks - 1);
  Tally tally;
  BlockNumber next = request.first;
  while (next <= last && tally.total.transactions < limits.transactions && tally.read_bytes < limits.read_bytes)
    TRY(count_block(view, next++, tally));

  port::GetUsage::Reply page{.last = next - 1, .total = tally.total};
  if (request.sender) page.senders.emplace_back(*request.sender, tally.senders[*request.sender]);
  else page.senders.assign(tally.senders.begin(), tally.senders.end());
  return page;
}

void NodeService::handle(port::GetUsage request, port::ReplyTo<port::GetUsage> reply) {
  host_.client_jobs().post_query(
      [view = host_.view(), &metrics = host_.metrics(), request, reply = std::move(reply)]() mutable {
        auto page = usage_page(*view, request);
        if (!page) return reply(pass(page));
        page->peer_bytes_in = metrics.peer_bytes_in.value();
        page->peer_bytes_out = metrics.peer_bytes_out.value();
        page->store_bytes = static_cast<std::uint64_t>(metrics.store_bytes.value());
        reply(std::move(page));
      });
}

}  // namespace hanse::node
