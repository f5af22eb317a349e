// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/repair/rebuild.hpp"

#include <filesystem>
#include <limits>

#include "codec/tars.hpp"
#include "node/config/paths.hpp"
#include "node/failover/mark.hpp"
#include "node/group/writer.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/disk_usage.hpp"
#include "os/files.hpp"
#include "protocol/transactions/identity.hpp"
#include "scheduling/ordering/kinds.hpp"
#include "storage/kv/damaged_store.hpp"
#include "storage/ledger/block_rows.hpp"

namespace hanse::node::repair {
namespace {

using ledger::key_of;
using ledger::LedgerView;
using ledger::Tag;

constexpr BlockNumber kUnknownHead = std::numeric_limits<BlockNumber>::max() / 2;

std::string rebuilding_folder(const StorePlace& place) { return place.folder + ".rebuilding"; }
std::string rebuilt_folder(const StorePlace& place) { return place.folder + ".rebuilt"; }

Result<void> rename_durably(const std::string& from, const std::string& to) {
  TRY(rename_path(from, to));
  return sync_path(std::filesystem::path(to).parent_path());
}

struct DecidedBlock {
  Proposal proposal;
  Certificate certificate;
  std::vector<Transaction> transactions;
};

Result<DecidedBlock> read_own_block(const LedgerView& view, Suite suite, BlockNumber number) {
  auto stored = TRY(view.certified_block(number));
  const std::vector<Hash> identities = ledger::split_hashes(stored.proposal.payload);
  const auto incomplete = [&] { return fail(Code::corrupt, "block {} is incomplete", number); };
  if (identities.size() != stored.transactions.size()) return incomplete();
  DecidedBlock block{std::move(stored.proposal), std::move(stored.certificate), {}};
  for (EncodedTransaction& encoded : stored.transactions) {
    const Address sender = encoded.named_sender.value_or(Address());
    auto tx = TRY(decode_stored_transaction(suite, std::move(encoded), sender));
    if (!match_identity(suite, tx, identities[block.transactions.size()])) return incomplete();
    block.transactions.push_back(std::move(tx));
  }
  return block;
}

Result<DecidedBlock> fetch_block(BlockFetcher& fetcher, const LedgerView& parent) {
  const BlockNumber number = parent.head().number + 1;
  auto [block, checked] = TRY(fetcher.fetch(number, parent.config(), [&](const archive::Block& one) {
    auto header = proof::Members(parent.config()).check(one.signed_header);
    if (header && one.proposal.head.parent != parent.head().proposal)
      header = fail(Code::corrupt, "it does not follow this node's block {}", number - 1);
    return header;
  }));
  const proof::ProvenHeader& header = checked.proven;
  return DecidedBlock{std::move(block.proposal),
                      {header.extra.epoch, block.signed_header.view, number, header.extra.proposal, header.hash,
                       std::move(block.signed_header.signatures)},
                      std::move(checked.transactions)};
}

Result<void> append(ledger::Ledger& to, DecidedBlock block, const LedgerView& damaged) {
  const Certificate& certificate = block.certificate;
  ExecutionJob job{std::move(block.proposal), certificate.proposal, to.view()->shared_config(), {}, {}, to.view(), {}};
  for (Transaction& tx : block.transactions) job.bodies.push_back(std::make_shared<const Transaction>(std::move(tx)));
  const auto executed = TRY(execute_serially(std::move(job)));
  if (executed.block.header_hash != certificate.header)
    return fail(Code::corrupt, "executing block {} again gives a different result", certificate.number);
  kv::WriteBatch batch;
  add_block(to, batch, executed, certificate);
  const Bytes signatures_key = key_of(Tag::header_signatures, certificate.number);
  if (const auto signatures = damaged.snapshot().get(signatures_key).value_or(std::nullopt))
    batch.put(signatures_key, *signatures);
  TRY(to.write(batch, false));
  to.publish();
  return {};
}

Result<void> catch_up(ledger::Ledger& to, const LedgerView& damaged, BlockFetcher* fetcher,
                      const std::stop_token& stop) {
  for (BlockNumber number = to.view()->head().number + 1; number <= damaged.head().number; ++number) {
    TRY(archive::check_running(stop));
    auto block = read_own_block(damaged, to.view()->config().suite, number);
    if (!block && fetcher == nullptr) break;
    if (!block) block = fetch_block(*fetcher, *to.view());
    if (!block) return pass(block);
    TRY(append(to, std::move(*block), damaged));
  }
  return {};
}

// Returns the consensus log and the proposals that it refers to. A pair's other process may have voted later.
Result<kv::WriteBatch> read_votes(const kv::KvStore& store, const kv::Snapshot& stored) {
  if (const auto lost = store.broken()) return std::unexpected(*lost);
  if (TRY(failover::read_mark(store)).id != 0) return fail(Code::refused, "the database belongs to a failover pair");
  kv::WriteBatch votes;
  const auto copy = [&](BytesView key, BytesView value) {
    votes.put(key, value);
    return Result<void>();
  };
  const auto log = TRY(ledger::ConsensusLog::load(stored));
  ledger::ConsensusLog copied;
  for (const ledger::LogRecord& entry : log.loaded()) {
    copied.add(votes, entry);
    const auto record = TRY(tars::decode<ordering::Record>(entry.record));
    if (const Proposal* proposal = ordering::proposal_in(record))
      TRY(ledger::each_proposal_row(stored, proposal->head, copy));
  }
  if (const auto begun = stored.get(key_of(Tag::begun)).value_or(std::nullopt)) votes.put(key_of(Tag::begun), *begun);
  return votes;
}

Result<std::unique_ptr<ledger::Ledger>> open_new_ledger(const StorePlace& place, const std::string& folder) {
  auto store = TRY(kv::open_rocksdb(folder, {place.memory.cache_bytes / 2, place.memory.write_buffer_bytes / 2}));
  return ledger::Ledger::open(std::move(store), place.genesis, place.history);
}

// Returns false if the new ledger cannot replace the damaged one, whose newest blocks have become unreadable.
Result<bool> complete(const StorePlace& place, const DamagedLedger& damaged) {
  const auto rebuilt = TRY(open_new_ledger(place, rebuilt_folder(place)));
  TRY(catch_up(*rebuilt, *damaged.view, nullptr, {}));
  if (damaged.votes && rebuilt->view()->head().header != damaged.view->head().header) return false;
  kv::WriteBatch batch;
  rebuilt->log().erase_all(batch);
  if (damaged.votes) batch.append(*damaged.votes);
  TRY(rebuilt->write(batch, true));
  if (!damaged.votes) TRY(note_votes_lost(*rebuilt));
  rebuilt->settle();
  return true;
}

}  // namespace

Result<DamagedLedger> open_damaged_ledger(const StorePlace& place) {
  auto opened = kv::open_damaged_rocksdb(place.folder);
  if (!opened && opened.error().code != Code::corrupt) return pass(opened);
  const std::shared_ptr<const kv::KvStore> store = opened ? std::move(*opened) : kv::open_memory();
  const auto read = [&](Tag tag) { return store->get(key_of(tag)).value_or(std::nullopt).value_or(Bytes()); };
  const Bytes head_entry = read(Tag::head), first_whole = read(Tag::first_whole);
  auto head = tars::decode<ledger::Head>(head_entry);
  const bool has_head = head && !head_entry.empty() && !store->broken();
  if (!has_head) head = ledger::Head{.number = kUnknownHead};
  ledger::LedgerView::Kept kept{};
  if (first_whole.size() == sizeof(BlockNumber)) kept.first_whole = read_be<BlockNumber>(first_whole.data());
  auto config = std::make_shared<const GroupConfig>(TRY(known_config(place)));
  DamagedLedger damaged{
      std::make_shared<const LedgerView>(store, *head, config, 0, std::make_shared<ledger::LatestRows>(0), kept), {}};
  if (auto votes = read_votes(*store, damaged.view->snapshot()); votes && has_head) damaged.votes = std::move(*votes);
  return damaged;
}

bool can_rebuild(const StorePlace& place, const LedgerView& view, bool has_archive) {
  return !place.tikv && !place.genesis.imported && (view.first_whole() <= 1 || has_archive);
}

bool is_rebuilding(const StorePlace& place) { return path_exists(rebuilding_folder(place)); }

Result<void> check_room(const StorePlace& place, const std::string& archive_folder) {
  std::error_code error;
  const std::uint64_t free = std::filesystem::space(std::filesystem::path(place.folder).parent_path(), error).available;
  const std::uint64_t needed =
      total_file_bytes(place.folder + "/") + total_file_bytes(archive_folder) + 2 * kv::kSpareBytes;
  const std::uint64_t written = total_file_bytes(rebuilding_folder(place));
  if (error || free + written >= needed) return {};
  return fail(Code::io,
              "the disk has {} MiB left, but a second copy of the database needs {} MiB; free some disk space",
              free >> 20, (needed - written) >> 20);
}

Result<void> rebuild(const StorePlace& place, const std::function<std::shared_ptr<const LedgerView>()>& damaged,
                     BlockFetcher* fetcher, const std::stop_token& stop) {
  constexpr BlockNumber kBlocksBehindMax = 64;  // These are executed while the group restarts.
  auto opened = open_new_ledger(place, rebuilding_folder(place));
  if (!opened || (*opened)->view()->head().number > damaged()->head().number) {
    opened = std::unique_ptr<ledger::Ledger>();
    TRY(remove_tree(rebuilding_folder(place)));
    opened = open_new_ledger(place, rebuilding_folder(place));
  }
  auto rebuilt = TRY(std::move(opened));
  Result<void> caught_up = catch_up(*rebuilt, *damaged(), fetcher, stop);
  while (caught_up && fetcher != nullptr &&
         damaged()->head().number > rebuilt->view()->head().number + kBlocksBehindMax)
    caught_up = catch_up(*rebuilt, *damaged(), fetcher, stop);
  rebuilt->settle();
  TRY(caught_up);
  rebuilt.reset();
  return rename_durably(rebuilding_folder(place), rebuilt_folder(place));
}

Result<void> finish_rebuild(const StorePlace& place, const Log& log) {
  if (store_state(place.folder) != StoreState::present) TRY(remove_tree(rebuilding_folder(place)));
  if (!path_exists(rebuilt_folder(place))) return {};
  if (store_state(place.folder) != StoreState::present) return remove_tree(rebuilt_folder(place));
  auto damaged = TRY(open_damaged_ledger(place));
  const bool has_votes = damaged.votes.has_value();
  const auto is_complete = has_votes || can_fetch_again(place) ? complete(place, damaged) : false;
  damaged = {};
  if (!is_complete.value_or(false)) {
    if (!is_complete) log.error("cannot complete {}: {}", rebuilt_folder(place), is_complete.error().text);
    return rename_durably(rebuilt_folder(place), rebuilding_folder(place));
  }
  if (has_votes) {
    log.warn("repaired {} by executing its blocks again; the node has kept its votes", place.folder);
    return rename_durably(rebuilt_folder(place), place.folder + ".fetched");
  }
  TRY(give_up_store(place.folder, "its repair was interrupted"));
  const std::string kept = TRY(move_damaged_store(place.folder));
  log.error("the votes in {} are unreadable; moved it to {}, which can be deleted once this node votes again",
            place.folder, kept);
  TRY(rename_durably(rebuilt_folder(place), place.folder + ".fetched"));
  return remove_tree(lost_file(place.folder));
}

}  // namespace hanse::node::repair
