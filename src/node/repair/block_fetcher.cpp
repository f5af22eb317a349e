// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/repair/block_fetcher.hpp"

#include <algorithm>

#include "codec/tars.hpp"

namespace hanse::node::repair {
namespace {

constexpr std::size_t kReadAheadBytes = 32U << 20;
constexpr BlockNumber kRequestedAheadMax = 255;

}  // namespace

Result<void> BlockFetcher::read_archive(BlockNumber number) {
  const auto file = TRY(archive::find_file_with(sources_.archive_folder, number));
  if (!file) return {};
  std::size_t bytes = 0;
  return archive::read_file(file->path, [&](archive::Record& record) -> Result<bool> {
    if (auto* block = std::get_if<archive::Block>(&record); block != nullptr && block->number() >= number) {
      bytes += tars::encode(*block).size();
      received_.try_emplace(block->number(), std::move(*block));
    }
    return bytes < kReadAheadBytes && !stop_.stop_requested();
  });
}

Result<void> BlockFetcher::ask(const NodeId& member, BlockNumber first, BlockNumber last) {
  const auto response = TRY(sources_.ask(member, archive::encode_old_blocks_request(last, first), stop_));
  auto blocks = TRY(archive::decode_old_blocks(response, last));
  for (archive::Block& block : blocks) received_.try_emplace(block.number(), std::move(block));
  return {};
}

Result<FetchedBlock> BlockFetcher::fetch(BlockNumber number, const GroupConfig& config,
                                         const CheckHeader& check_header) {
  if (std::exchange(run_end_, number + 1) != number) run_first_ = number;
  const auto take = [&]() -> Result<FetchedBlock> {
    auto found = received_.extract(number);
    if (!found) return fail(Code::not_found, "no other member is connected");
    auto header = TRY(check_header(found.mapped()));
    auto checked = TRY(archive::check_contents(config, std::move(header), found.mapped()));
    ++count_;
    return FetchedBlock{std::move(found.mapped()), std::move(checked)};
  };
  auto fetched = take();
  if (fetched) return fetched;

  received_.clear();
  const auto read = read_archive(number);  // A damaged file may still have yielded this block.
  fetched = read || received_.contains(number) ? take() : pass(read);
  std::vector<NodeId> members = sources_.members();
  std::ranges::partition(members, [&](const NodeId& member) { return member == preferred_; });
  // Requests grow with the run of missing blocks, so that at most half of what they bring is not needed.
  const BlockNumber last = number + std::min(number - run_first_, kRequestedAheadMax);
  for (auto member = members.begin(); !fetched && member != members.end(); ++member) {
    TRY(archive::check_running(stop_));
    received_.clear();
    auto asked = ask(*member, number, last);
    if (last > number && !received_.contains(number)) asked = ask(*member, number, number);
    fetched = asked ? take() : pass(asked);
    preferred_ = *member;
  }
  if (fetched) return fetched;
  return fail(Code::not_found, "no archive and no connected member has an intact copy of block {} ({})", number,
              fetched.error().text);
}

}  // namespace hanse::node::repair
