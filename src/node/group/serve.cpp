// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a group host does beside its core: bodies for other nodes, news for clients whose block was written, and the
// signatures that FISCO clients are shown.
#include <algorithm>
#include <limits>

#include "node/group/group_host_private.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kBodiesBytesMax = 8u << 20;      // of one answer; who needs more asks again
constexpr std::size_t kFewBytes = 64u << 10;           // are encoded in less time than another thread wakes up in
constexpr BlockNumber kIndexLogsEvery = 1'000;         // blocks
constexpr BlockNumber kNever = std::numeric_limits<BlockNumber>::max();
static_assert(HeaderSignatures::kWindow <= kSignedHeadersCountMax, "what is signed together is one message");

Weight quorum_weight(const std::vector<std::int64_t>& weights) {
  Weight sum = 0;
  for (const std::int64_t weight : weights) sum += static_cast<Weight>(weight);
  return sum - (sum - 1) / 3;
}

}  // namespace

void GroupHost::Impl::answer_bodies(const NodeId& from, const group::BodyRequest& request) {
  if (!is_member(from)) return;
  std::vector<Body> found = bodies.find_all(request.hashes);
  std::size_t count = 0, bytes = 0;
  while (count < found.size() && (count == 0 || bytes + found[count]->encoded.size() <= kBodiesBytesMax))
    bytes += found[count++]->encoded.size();
  if (count == 0) return;
  found.resize(count);
  const auto answer = [this, from, found = std::move(found)] {
    network.send(from, std::make_shared<const Bytes>(encode_bodies(found, true)));
  };
  if (bytes <= kFewBytes) return answer();
  if (!serving_bodies.begin(from)) return;
  jobs->post([this, from, answer] {
    answer();
    serving_bodies.end(from);
  });
}

void GroupHost::Impl::published(std::span<const ExecutedPtr> blocks) {
  const TimeMs now = runtime.wall_ms();
  for (const ExecutedPtr& executed_block : blocks) {
    const executor::ExecutedBlock& block = executed_block->block;
    if (block.next_config) members.epoch_ended(executed_block->config, block.header.number);
    std::uint64_t failed = 0;
    for (const Receipt& receipt : block.receipts) failed += receipt.status != 0;
    metrics.transactions.add(block.receipts.size());
    metrics.failed_transactions.add(failed);
    if (block.parts > 1) metrics.blocks_in_parts.add(1);
    metrics.block_seconds.observe(static_cast<double>(now - block.header.timestamp_ms) / 1000);
    waiters.published(*executed_block);
  }
  give(subscribers.written(blocks));
}

// What the block's gas left out waits again: the pool counts on it.
void GroupHost::Impl::let_go_of_bodies(const ExecutedProposal& stored) {
  std::vector<Body> ran;
  for (const std::uint32_t place : stored.block.run) ran.push_back(stored.bodies[place]);
  bodies.stored(ran);
}

void GroupHost::Impl::give(Subscribers::Answers answers) {
  for (auto& answer : answers) news_jobs->post(std::move(answer));
}

// One job for all that came together since the last time: it is off the critical path, and a job a signature would cost
// more in waking threads than in curve operations.
void GroupHost::Impl::exchange_header_signatures() {
  const BlockNumber appended = ledger->view()->head().number;
  headers_to_sign.erase(headers_to_sign.begin(), headers_to_sign.upper_bound(appended - HeaderSignatures::kWindow));
  auto kept = header_signatures.take_kept(appended);
  if (headers_to_sign.empty() && kept.empty()) return;
  jobs->post([this, own = std::exchange(headers_to_sign, {}), kept = std::move(kept)]() mutable {
    SignedHeaders message;
    for (const auto& [number, header_hash] : own) {
      message.signatures.push_back({number, sign(config.key, header_hash)});
      kept[number][self] = message.signatures.back().signature;
    }
    if (!own.empty()) {
      const auto bytes = std::make_shared<const Bytes>(encode_signed_headers(message));
      send_to_sealers(bytes);
      send_to_listeners(bytes);
    }
    check_header_signatures(kept);
  });
}

// Those of all blocks together, which takes less time.
void GroupHost::Impl::check_header_signatures(const HeaderSignatures::Kept& kept) {
  CheckedHeaders good, others;
  std::vector<SignedBy> signed_by;
  const auto view = ledger->view();
  for (const auto& [number, signatures] : kept) {
    const auto block = view->header(number);
    if (!block) continue;
    const auto& sealers = block->header.sealer_list;
    for (const auto& [from, signature] : signatures) {
      const auto index = static_cast<std::size_t>(std::ranges::find(sealers, from) - sealers.begin());
      if (index == sealers.size()) continue;                               // an observer signs nothing that counts
      CheckedHeaderSignature one{number, {static_cast<NodeIndex>(index), signature}, static_cast<Weight>(block->header.weights[index]),
                                 quorum_weight(block->header.weights)};
      if (from == self) {
        good.push_back(std::move(one));
        continue;
      }
      others.push_back(std::move(one));
      signed_by.push_back({from, block->hash, signature});
    }
  }
  const auto verdicts = verify_all(name.suite, signed_by);
  const bool passes_on = !is_sealer(*view->shared_config(), self);  // sealers hear one another
  SignedHeaders passed_on;
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (!verdicts[i]) {
      metrics.dropped_messages.add();
      continue;
    }
    if (passes_on)
      passed_on.signatures.push_back({others[i].number, others[i].signature.signature, signed_by[i].signer});
    good.push_back(std::move(others[i]));
  }
  pass_on(passed_on);
  if (!good.empty()) inbox.push_answer(std::move(good));
}

void GroupHost::Impl::pass_on(const SignedHeaders& headers) {
  for (auto rest = std::span(headers.signatures); !rest.empty();
       rest = rest.subspan(std::min(rest.size(), kSignedHeadersCountMax))) {
    const auto some = rest.first(std::min(rest.size(), kSignedHeadersCountMax));
    send_to_listeners(std::make_shared<const Bytes>(encode_signed_headers({{some.begin(), some.end()}})));
  }
}

// Among the jobs of clients, for whom it is done. A chain that is behind with it makes a section each time that this is
// asked.
void GroupHost::Impl::index_logs() {
  if (ledger->view()->head().number < index_logs_at) return;
  index_logs_at = kNever;
  client_jobs->post([this, view = ledger->view()] {
    auto section = log_indexer.next(*view);
    if (!section) log.error("the index of logs does not grow: {}", section.error().text);
    inbox.push_answer(LogsIndexed{section ? std::move(*section) : std::nullopt});
  });
}

void GroupHost::Impl::take(LogsIndexed& indexed) {
  index_logs_at = indexed.section ? 0 : ledger->view()->head().number + kIndexLogsEvery;
  if (indexed.section) writer->write(WriteLogSection{std::move(*indexed.section)});
}

}  // namespace hanse::node
