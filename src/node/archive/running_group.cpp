// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/running_group.hpp"

#include <filesystem>

#include "codec/tars.hpp"
#include "node/archive/make.hpp"
#include "node/archive/restore.hpp"
#include "storage/kv/discard_mark.hpp"

namespace hanse::node::archive {
namespace {

constexpr std::size_t kRestoredBatchBytes = 256u << 10;  // A batch ends with the block that brings it to this size.
constexpr std::size_t kResponseBytes = 1u << 20, kResponseItemsBytesMax = 64u << 20;

struct OldBlocksRequest {
  BlockNumber last = 0;
  BlockNumber first = 0;  // Release 0.4.0 ignores it.
  static void fields(auto& self, auto&& field) {
    field(1, self.last);
    field(2, self.first);
  }
};

struct OldBlocksResponse {
  std::vector<Block> blocks;
  std::optional<BlockNumber> unreadable;  // The block at which the member met damage.
  static void fields(auto& self, auto&& field) {
    field(1, self.blocks);
    field(2, self.unreadable);
  }
};

// Visits the blocks of a response, each once it is linked by hashes to the view's first complete block. The node will
// serve their certificates, so those are verified too. Returns the oldest block.
Result<BlockNumber> read_response(const ledger::LedgerView& view, const Origin& origin, BytesView message,
                                  const BlockVisitor& visit) {
  BlockNumber first = view.first_whole();
  const auto blocks = TRY(decode_old_blocks(message, first - 1));
  Hash hash = TRY(hash_before_first_whole(view));
  std::optional<proof::Members> members;
  for (const Block& block : blocks) {
    if (--first < 1) return fail(Code::corrupt, "a member sent more blocks than exist");
    if (!members || !block.next_config.empty()) members.emplace(TRY(view.config_at(first)));
    auto proven =
        first <= view.genesis_number() ? check_unsigned_header(origin, block) : members->check(block.signed_header);
    if (!proven || proven->hash != hash)
      return fail(Code::corrupt, "a member sent a wrong header or certificate for block {}", first);
    hash = proven->header.parent_hash;
    const auto checked = TRY(check_contents(members->config(), std::move(*proven), block));
    TRY(visit(block, checked));
  }
  return first;
}

}  // namespace

Result<std::optional<ListedFile>> find_file_with(const std::string& folder, BlockNumber number) {
  if (std::error_code ignored; folder.empty() || !std::filesystem::exists(folder, ignored)) return std::nullopt;
  const auto files = TRY(list_files(folder));
  const auto found = std::ranges::lower_bound(files, number, {}, &ListedFile::last);
  if (found == files.end() || found->first > number) return std::nullopt;
  return *found;
}

Result<std::vector<Block>> decode_old_blocks(BytesView message, BlockNumber last) {
  auto response = TRY(tars::decode<OldBlocksResponse>(message.subspan(1), kResponseItemsBytesMax));
  if (!response.blocks.empty()) return std::move(response.blocks);
  return fail(Code::not_found, "the member's copy of block {} is {}", last,
              response.unreadable ? "damaged" : "missing");
}

Bytes encode_old_blocks_request(BlockNumber last, BlockNumber first) {
  Bytes message{kOldBlocksRequestKind};
  tars::encode_to(message, OldBlocksRequest{last, first});
  return message;
}

Result<Bytes> serve_old_blocks(const ledger::LedgerView& view, BytesView request) {
  const auto [last, first] = TRY(tars::decode<OldBlocksRequest>(request.subspan(1)));
  OldBlocksResponse response;
  std::size_t bytes = 0;
  for (BlockNumber number = last; number >= std::max(first, first_whole_of(view)) && last <= view.head().number;
       --number) {
    auto block = read_block(view, number);
    if (!block) {
      response.unreadable = number;
      break;
    }
    bytes += tars::encode(*block).size();
    if (bytes > kResponseBytes && !response.blocks.empty()) break;
    response.blocks.push_back(std::move(*block));
  }
  Bytes message{kOldBlocksResponseKind};
  tars::encode_to(message, response);
  return message;
}

Result<std::optional<LedgerFacts>> RunningGroup::inspect() {
  const auto view = ledger_.view();
  if (!view->has_state()) return std::nullopt;  // A snapshot will replace this ledger.
  const auto mark = TRY(view->snapshot().get(kv::discard_mark_key(std::to_underlying(kArchivedTags.front()))));
  const ledger::Head& head = view->head();
  const BlockNumber first_recent =
      keep_ms_ == 0 ? head.number : TRY(ledger::block_at_time(*view, 0, head.time_ms - keep_ms_));
  return LedgerFacts{.first = first_whole_of(*view),
                     .head = head.number,
                     .kept_min = std::max(kept_count_min(view->config()), head.number + 1 - first_recent),
                     .is_pruned = mark.has_value(),
                     .can_backfill = view->first_whole() > 1,
                     .holds = routes_.holds()};
}

Result<std::optional<BlockNumber>> RunningGroup::archived_before(const std::string& folder, BlockNumber first) {
  const auto files = TRY(list_files(folder));
  const auto next = std::ranges::lower_bound(files, first, {}, &ListedFile::first);
  if (next == files.begin()) return std::nullopt;
  return std::prev(next)->last;
}

Result<void> RunningGroup::archive(const std::string& folder, BlockNumber below, const std::stop_token& stop) {
  const MakeRequest request{.folder = folder, .below = below, .keys_file = keys_file_, .stop = stop};
  const BlockNumber first = TRY(archive_next_file(*ledger_.view(), origin_, request)) + 1;
  kv::WriteBatch batch;
  put_first_whole(batch, first);
  for (const ledger::Tag tag : kArchivedTags)
    kv::put_discard_mark(batch, std::to_underlying(tag), 0, static_cast<std::uint64_t>(first));
  return routes_.write(std::move(batch), first, stop);
}

// The log index is left alone. Queries use the filters of the blocks that it skips.
Result<void> RunningGroup::backfill(const std::string& folder, const std::stop_token& stop) {
  const auto view = ledger_.view();
  const BlockNumber last = view->first_whole() - 1;
  if (auto marks = TRY(erase_discard_marks(*ledger_.written())); !marks.empty())
    TRY(routes_.write(std::move(marks), std::nullopt, stop));
  kv::WriteBatch batch;
  const auto restore = [&](const Block& block, const CheckedBlock& checked) -> Result<void> {
    TRY(add_restored_block(view->snapshot(), origin_.config.suite, block, checked, batch));
    if (batch.bytes() < kRestoredBatchBytes) return {};
    return routes_.write(std::exchange(batch, {}), std::nullopt, stop);
  };
  BlockNumber first = 0;
  if (const auto file = TRY(find_file_with(folder, last))) {
    const Hash last_hash = TRY(hash_before_first_whole(*view));
    first = TRY(read_own_blocks(origin_, *file, last, last_hash, restore, stop)).first;
  } else {
    const Bytes response = TRY(routes_.request(last, stop));
    first = TRY(read_response(*view, origin_, response, restore));
  }
  put_first_whole(batch, first);
  return routes_.write(std::move(batch), first > 1 ? first : 0, stop);
}

}  // namespace hanse::node::archive
