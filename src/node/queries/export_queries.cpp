// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/export_queries.hpp"

#include "node/queries/assets/block_assets.hpp"
#include "node/queries/node_service.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kCachedPageCountMax = 2;
constexpr std::chrono::seconds kCachedPageLifetime{30};
constexpr BlockNumber kFollowerLagMax = 16;
constexpr std::size_t kExportRequestBytesMax = 64U << 10;

BlockNumber oldest_exportable(const ledger::LedgerView& view) {
  return view.first_whole() > 1 ? view.first_whole() : 0;
}

Result<port::ExportedBlock> exported_block(const ViewPtr& view, BlockNumber number, const port::ExportBlocks& query,
                                           TokenReader& tokens) {
  auto header = TRY(view->header(number));
  auto receipts = TRY(view->receipts(number));
  port::ExportedBlock block{std::move(header.header), header.hash, {}};
  if (query.coins_from && number >= *query.coins_from) block.coins = TRY(block_coins(view, block.header, receipts));
  if (query.with_tokens) block.tokens = TRY(tokens.read(block.header, receipts));
  if (query.omits_transactions) return block;
  auto stored = TRY(stored_that_ran(*view, block.header));
  const auto hashes = TRY(view->run_hashes(number));
  if (receipts.size() != stored.size() || hashes.size() != stored.size())
    return fail(Code::corrupt, "ledger: block {} has {} receipts and {} hashes for {} transactions", number,
                receipts.size(), hashes.size(), stored.size());
  block.transactions.reserve(stored.size());
  for (std::size_t i = 0; i < stored.size(); ++i)
    block.transactions.push_back(
        {stored[i].kind, hashes[i], stored[i].sender, std::move(stored[i].encoded), std::move(receipts[i])});
  return block;
}

Result<ExportCache::Page> encode_export_page(const ViewPtr& view, const port::ExportQuery& any_query,
                                             const ExportLimits& limits) {
  return std::visit(
      [&](const auto& query) -> Result<ExportCache::Page> {
        const auto page = TRY(export_page(view, query, limits));
        return std::make_shared<const Bytes>(tars::encode(page));
      },
      any_query);
}

}  // namespace

Result<port::ExportInfo::Page> export_page(const ViewPtr& view, const port::ExportInfo&, const ExportLimits&) {
  const Hash genesis = TRY(view->header_hash(view->genesis_number()));
  return port::ExportInfo::Page{view->config().group_id, genesis, view->head().header, oldest_exportable(*view)};
}

Result<port::ExportBlocks::Page> export_page(const ViewPtr& view, const port::ExportBlocks& query,
                                             const ExportLimits& limits) {
  if (query.first < 0) return fail(Code::bad_request, "invalid first block {}: must not be negative", query.first);
  if (const BlockNumber oldest = oldest_exportable(*view); query.first < oldest)
    return fail(Code::not_found,
                "cannot export block {}: this node archived the blocks before {} or joined from a snapshot; export the "
                "archive first ([source] archive = DIRECTORY) and then return to this node, or use a node that has all "
                "blocks",
                query.first, oldest);
  port::ExportBlocks::Page page;
  ExportBudget budget(limits);
  TokenReader tokens(view);
  for (BlockNumber number = query.first; number <= std::min(query.last, view->head().number); ++number) {
    page.blocks.push_back(TRY(exported_block(view, number, query, tokens)));
    tars::ByteCount count;
    tars::Encoder(count).top(page.blocks.back());
    budget.add(count.size);
    if (budget.is_spent()) break;
  }
  return page;
}

ExportCache::Page ExportCache::take(const Hash& digest) {
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find(entries_, digest, &Entry::digest);
  if (found == entries_.end()) return nullptr;
  Page page = std::move(found->page);
  entries_.erase(found);
  return page;
}

void ExportCache::put(const Hash& digest, Page page) {
  const std::lock_guard lock(mutex_);
  if (entries_.size() == kCachedPageCountMax) entries_.erase(entries_.begin());
  entries_.push_back({digest, std::move(page), std::chrono::steady_clock::now() + kCachedPageLifetime});
}

void ExportCache::expire() {
  const std::lock_guard lock(mutex_);
  std::erase_if(entries_, [](const Entry& entry) { return entry.deadline < std::chrono::steady_clock::now(); });
}

std::shared_ptr<ExportCache> make_export_cache() { return std::make_shared<ExportCache>(); }

Result<Bytes> export_chunk(const ViewPtr& view, const port::ExportRequest& request, ExportCache& cache,
                           const ExportLimits& limits, const group::HeadAge& age) {
  std::optional<Hash> digest = request.digest;
  ExportCache::Page page = digest ? cache.take(*digest) : nullptr;
  if (!page) {
    page = TRY(encode_export_page(view, request.query, limits));
    if (digest || page->size() > limits.chunk_bytes) digest = sha256(*page);
    if (request.digest && digest != request.digest)
      return fail(Code::timeout, "the page changed while its chunks were being read; request it again");
  }
  if (request.offset > page->size()) return fail(Code::bad_request, "the offset is beyond the end of the page");
  BytesView bytes = BytesView(*page).subspan(request.offset);
  if (bytes.size() > limits.chunk_bytes) {
    bytes = bytes.first(limits.chunk_bytes);
    cache.put(*digest, page);
  }
  return tars::encode(port::ExportChunk{view->config().suite, view->head().number, page->size(), digest, bytes,
                                        !age.is_current(), age.quorum_ms});
}

void NodeService::expire() {
  prover_->expire();
  traces_->expire();
  export_cache_->expire();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): every handler takes its request by value
void NodeService::handle(port::ReadExport request, port::ReplyTo<port::ReadExport> reply) {
  auto decoded = tars::decode<port::ExportRequest>(request.query, kExportRequestBytesMax);
  if (!decoded) {
    reply(fail(Code::bad_request, "the export query is malformed or needs a newer node: {}", decoded.error().text));
    return;
  }
  // An exporter that follows the head must not queue behind other clients' calls and traces. Executing blocks again,
  // however, must not delay subscriptions.
  const auto* blocks = std::get_if<port::ExportBlocks>(&decoded->query);
  const bool is_following = blocks != nullptr && !blocks->coins_from && !blocks->with_tokens &&
                            blocks->first >= host_.view()->head().number - kFollowerLagMax;
  Jobs& jobs = is_following ? host_.news_jobs() : host_.client_jobs();
  const group::HeadAge age = host_.head_age();
  jobs.post_query([age, view = host_.view(), query = std::move(*decoded), cache = export_cache_,
                   reply = std::move(reply)]() mutable { reply(export_chunk(view, query, *cache, {}, age)); });
}

}  // namespace hanse::node
