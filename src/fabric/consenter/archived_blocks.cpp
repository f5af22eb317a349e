// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The part of OrderedBlocks that removes and restores the envelopes of old blocks.
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/consenter/rows.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"
#include "storage/kv/discard_mark.hpp"

namespace hanse::fabric {

using namespace orderer_rows;

Result<bool> OrderedBlocks::is_own_block(std::uint64_t number, const std::string& bytes) const {
  if (const auto stored = TRY(unordered_block(number))) return *stored == bytes;
  const auto own = TRY(ordered(static_cast<BlockNumber>(number)));
  const auto block = decode<Block>(bytes);
  return block && block->data && hash_of(block->header) == hash_of(own.seal.header()) &&
         hash_of(*block->data) == block->header.data_hash;
}

// Keeps configurations, and the proposals that cannot be rebuilt from their Fabric block.
Result<void> OrderedBlocks::prepare_discard(BlockNumber number) {
  while (!expiry_.has_found && !is_search_blocked_ && std::cmp_less_equal(expiry_.next_block, number))
    if (const auto searched = continue_expiry_search(static_cast<std::uint64_t>(number) + 1);
        !searched && !is_search_blocked_)
      return searched;
  const auto own = TRY(find_row<OrderedBlock>(store_, numbered(kOrderedTag, number)));
  if (!own || (own->seal.last_config != own->seal.number && own->left_out.empty() && !own->proposal.payload.empty()))
    return {};
  const auto listed = TRY(envelopes(key_of(own->proposal)));
  kv::WriteBatch batch;
  kv::put_packed(batch, numbered(kKeptEnvelopesTag, number), tars::encode(listed));
  return write(batch);
}

Result<void> OrderedBlocks::discard_below(BlockNumber number) {
  kv::WriteBatch batch;
  batch.put(Bytes{kFirstBlockTag}, tars::encode(FirstBlock{number}));
  kv::put_discard_mark(batch, kEnvelopesTag, 0, static_cast<std::uint64_t>(number));
  TRY(write(batch));
  first_block_ = number;
  return {};
}

Result<void> OrderedBlocks::restore_block(BlockNumber number, const std::string& bytes) {
  kv::WriteBatch batch;
  if (const Bytes mark = kv::discard_mark_key(kEnvelopesTag); TRY(store_.get(mark))) {
    batch.erase(mark);
    TRY(write(batch));
    batch = {};
  }
  const auto own = TRY(find_row<OrderedBlock>(store_, numbered(kOrderedTag, number)));
  if (!own) return {};
  auto listed = TRY(find_row<std::vector<std::string>>(store_, numbered(kKeptEnvelopesTag, number)));
  if (!listed) listed = TRY(decode<Block>(bytes)).data.value_or(BlockData()).envelopes;
  std::vector<Hash> hashes;
  hashes.reserve(listed->size());
  for (const std::string& envelope : *listed) hashes.push_back(sha256_of({envelope}));
  if (hashes != group::hashes_of(own->proposal.payload))
    return fail(Code::corrupt, "the archive's envelopes for block {} differ from those that were ordered", number);
  kv::put_packed(batch, numbered(kEnvelopesTag, number, own->proposal.head.payload_hash), tars::encode(*listed));
  return write(batch);
}

Result<void> OrderedBlocks::serve_from(BlockNumber number) {
  kv::WriteBatch batch;
  batch.put(Bytes{kFirstBlockTag}, tars::encode(FirstBlock{number}));
  TRY(write(batch));
  first_block_ = number;
  is_search_blocked_ = false;
  return {};
}

}  // namespace hanse::fabric
