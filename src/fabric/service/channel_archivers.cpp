// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/channel_archivers.hpp"

#include "base/text_encoding.hpp"
#include "fabric/snapshot/block_archive.hpp"
#include "node/archive/directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "storage/kv/discard_mark.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric {
namespace {

using node::archive::await_callback;
using node::archive::check_running;
using node::archive::Hold;
using node::archive::LedgerFacts;

constexpr std::uint64_t kBlockFileBytes = 64u << 20;
constexpr std::size_t kRestoredBatchBytes = 256u << 10;
constexpr auto kPeerBlockTag = static_cast<std::uint8_t>(RowTag::block);

// The handling of files, which is the same for both roles.
class RunningChannel : public node::archive::RunningLedger {
 public:
  RunningChannel(const ServiceContext& service, Roles roles, std::string id)
      : service_(service), roles_(roles), id_(std::move(id)) {}

  Result<std::optional<BlockNumber>> archived_before(const std::string& folder, BlockNumber first) final {
    std::optional<BlockNumber> last;
    for (const BlockSpan& span : TRY(list_block_files(folder)))
      if (std::cmp_less(span.first, first)) last = std::max(last.value_or(0), static_cast<BlockNumber>(span.last));
    return last;
  }

 protected:
  // Verifies the file that has the span's first block, or writes one. Returns the first block that must stay.
  static Result<std::uint64_t> secure_file(const ArchivedLedger& ledger, const std::string& folder, BlockSpan span) {
    auto file = TRY(find_file_with(folder, span.first));
    if (file) {
      TRY(read_block_file(ledger, folder + "/" + file->file_name(), *file));
      TRY(sync_path(folder + "/" + file->file_name()));  // The operator may have just copied it here.
    } else {
      const std::string unfinished = folder + "/" + node::archive::kUnfinished;
      file = TRY(write_block_file(ledger, unfinished, span, kBlockFileBytes));
      TRY(rename_path(unfinished, folder + "/" + file->file_name()));
    }
    TRY(sync_path(folder));
    return std::min(file->last, span.last) + 1;
  }

  // Visits the blocks below `end` of the file that has block `end` - 1. Returns that file's first block.
  static Result<std::uint64_t> read_file_below(const ArchivedLedger& ledger, const std::string& folder,
                                               std::uint64_t end, const BlockVisitor& visit) {
    if (folder.empty()) return fail(Code::bad_config, "a channel is backfilled from files; set [archive] directory");
    const auto file = TRY(find_file_with(folder, end - 1));
    if (!file) return fail(Code::not_found, "{} has no file with block {}", folder, end - 1);
    const auto visit_missing = [&](std::uint64_t number, const std::string& bytes) {
      return number < end ? visit(number, bytes) : Result<void>();
    };
    TRY(read_block_file(ledger, folder + "/" + file->file_name(), *file, visit_missing));
    return file->first;
  }

  // Also waits for the states that a committer has published so far, which take the same way.
  Result<void> await_standby(const std::stop_token& stop) const {
    const auto start = [&service = service_](std::function<void()> done) {
      service.loop.post([&service, done = std::move(done)] { service.databases.when_replicated(done); });
    };
    await_callback(start, stop);
    return check_running(stop);
  }

  // Call it on the loop. Another peer counts only while it can catch up from here.
  static void add_peer_holds(const PeerChannel& channel, LedgerFacts& facts) {
    for (const RemotePeer& one : channel.discovery().alive())
      if (std::cmp_greater_equal(one.status.height, facts.first) && std::cmp_less(one.status.height, facts.head))
        facts.holds.push_back({static_cast<BlockNumber>(one.status.height),
                               fmt::format("peer {}, which is behind", printable(one.status.address))});
  }

  const ServiceContext& service_;
  const Roles roles_;
  const std::string id_;

 private:
  static Result<std::optional<BlockSpan>> find_file_with(const std::string& folder, std::uint64_t number) {
    for (const BlockSpan& span : TRY(list_block_files(folder)))
      if (span.first <= number && number <= span.last) return span;
    return std::nullopt;
  }
};

class RunningPeer final : public RunningChannel {
 public:
  using RunningChannel::RunningChannel;

  Result<std::optional<LedgerFacts>> inspect() override {
    const ViewPtr view = latest_view();
    LedgerFacts facts{static_cast<BlockNumber>(view->first_block), static_cast<BlockNumber>(view->head.height) - 1};
    RowReader rows(*view);
    facts.is_pruned = rows.bytes(as_text(kv::discard_mark_key(kPeerBlockTag))).has_value();
    // A peer that joined by snapshot has no results for the blocks that it never had.
    facts.can_backfill = view->first_block > 0 && rows.outcome(view->first_block - 1);
    TRY(rows.status());
    service_.loop.run_and_wait([&] { add_peer_holds(*roles_.peer->find(id_), facts); });
    return facts;
  }

  Result<void> archive(const std::string& folder, BlockNumber below, const std::stop_token& stop) override {
    const ViewPtr view = latest_view();
    const BlockSpan due{view->first_block, static_cast<std::uint64_t>(below) - 1};
    const std::uint64_t first = TRY(secure_file(ledger_of(view, stop), folder, due));
    kv::WriteBatch batch;
    TRY(put_first_block(*view, first, batch));
    kv::put_discard_mark(batch, kPeerBlockTag, 1, first);
    return write(std::move(batch), stop);
  }

  Result<void> backfill(const std::string& folder, const std::stop_token& stop) override {
    const ViewPtr view = latest_view();
    kv::WriteBatch batch;
    if (const Bytes mark = kv::discard_mark_key(kPeerBlockTag); TRY(view->rows->get(mark))) {
      batch.erase(mark);
      TRY(write(std::exchange(batch, {}), stop));
    }
    const auto restore = [&](std::uint64_t number, const std::string& bytes) {
      kv::put_packed(batch, as_bytes(row_key(RowTag::block, number)), as_bytes(bytes));
      return batch.bytes() < kRestoredBatchBytes ? Result<void>() : write(std::exchange(batch, {}), stop);
    };
    const std::uint64_t first = TRY(read_file_below(ledger_of(view, stop), folder, view->first_block, restore));
    TRY(put_first_block(*view, first, batch));
    return write(std::move(batch), stop);
  }

 private:
  // A running peer never leaves a channel.
  ViewPtr latest_view() const {
    ViewPtr view;
    service_.loop.run_and_wait([&] { view = roles_.peer->find(id_)->state().view; });
    return view;
  }

  static ArchivedLedger ledger_of(const ViewPtr& view, const std::stop_token& stop) {
    ArchivedLedger ledger = archived_ledger(view);
    ledger.is_own_block = [stop, check = std::move(ledger.is_own_block)](std::uint64_t number,
                                                                         const std::string& bytes) -> Result<bool> {
      TRY(check_running(stop));
      return check(number, bytes);
    };
    return ledger;
  }

  Result<void> write(kv::WriteBatch rows, const std::stop_token& stop) const {
    const auto written = std::make_shared<Result<void>>();  // The committer may report after a stop request.
    const auto start = [&](std::function<void()> done) {
      auto report = [written, done = std::move(done)](Result<void> result) {
        *written = std::move(result);
        done();
      };
      service_.loop.run_and_wait(
          [&] { roles_.peer->find(id_)->write_old_blocks({std::move(rows), std::move(report)}); });
    };
    if (await_callback(start, stop)) TRY(*written);
    return await_standby(stop);
  }
};

class RunningOrderer final : public RunningChannel {
 public:
  using RunningChannel::RunningChannel;

  Result<std::optional<LedgerFacts>> inspect() override {
    std::optional<LedgerFacts> facts;
    roles_.run_and_wait([&] {
      const auto channel = roles_.orderer->find(id_);
      if (channel && channel->consenter() && !channel->onboarding_config()) facts = facts_of(*channel->consenter());
    });
    return facts;
  }

  Result<void> archive(const std::string& folder, BlockNumber below, const std::stop_token& stop) override {
    const BlockNumber old_first = TRY(first_block(stop));
    const BlockSpan due{static_cast<std::uint64_t>(old_first), static_cast<std::uint64_t>(below) - 1};
    const auto first = static_cast<BlockNumber>(TRY(secure_file(ledger(stop), folder, due)));
    for (BlockNumber number = old_first; number < first; ++number)
      TRY(with_blocks<void>(stop, [&](OrderedBlocks& blocks) { return blocks.prepare_discard(number); }));
    return with_blocks<void>(stop, [&](OrderedBlocks& blocks) { return blocks.discard_below(first); });
  }

  Result<void> backfill(const std::string& folder, const std::stop_token& stop) override {
    const auto restore = [&](std::uint64_t number, const std::string& bytes) -> Result<void> {
      TRY(with_blocks<void>(
          stop, [&](OrderedBlocks& blocks) { return blocks.restore_block(static_cast<BlockNumber>(number), bytes); }));
      return await_standby(stop);
    };
    const auto end = static_cast<std::uint64_t>(TRY(first_block(stop)));
    const auto first = static_cast<BlockNumber>(TRY(read_file_below(ledger(stop), folder, end, restore)));
    return with_blocks<void>(stop, [&](OrderedBlocks& blocks) { return blocks.serve_from(first); });
  }

 private:
  // A consenter can catch up only by fetching every block, so one that is absent holds them all.
  LedgerFacts facts_of(const Consenter& consenter) const {
    LedgerFacts facts{consenter.blocks().first_block(), static_cast<BlockNumber>(consenter.height()) - 1};
    facts.is_pruned = facts.can_backfill = facts.first > 0;
    const std::vector<PeerHead> peers = consenter.status().peers;
    for (const ConsenterEntry& one : consenter.config()->consenters) {
      if (one.vote_key == consenter.self()) continue;
      const auto peer = std::ranges::find(peers, one.vote_key, &PeerHead::node);
      facts.holds.push_back({peer == peers.end() ? 0 : peer->number + 1,
                             fmt::format("consenter {}, which is behind or not connected", one.address)});
    }
    if (const PeerChannel* own = roles_.peer ? roles_.peer->find(id_) : nullptr) {
      facts.holds.push_back({static_cast<BlockNumber>(own->height()), "this node's peer, which is behind"});
      add_peer_holds(*own, facts);
    }
    return facts;
  }

  // Fails if the database has been reopened or replaced since first_block(), because it may then lack earlier writes.
  template <class Value>
  Result<Value> with_blocks(const std::stop_token& stop, const std::function<Result<Value>(OrderedBlocks&)>& use) {
    TRY(check_running(stop));
    Result<Value> result = fail(Code::unreachable, "the orderer has closed the channel");
    roles_.orderer_loop.run_and_wait([&] {
      const auto channel = roles_.orderer->find(id_);
      if (!channel || !channel->consenter()) return;
      if (!store_) store_ = channel->store();
      if (store_->lock() == channel->store()) result = use(channel->consenter()->blocks());
    });
    return result;
  }

  Result<BlockNumber> first_block(const std::stop_token& stop) {
    store_.reset();
    return with_blocks<BlockNumber>(stop, [](OrderedBlocks& blocks) { return blocks.first_block(); });
  }

  ArchivedLedger ledger(const std::stop_token& stop) {
    return {[this, stop](std::uint64_t number) {
              return with_blocks<std::string>(stop, [&](OrderedBlocks& blocks) { return blocks.block(number); });
            },
            [this, stop](std::uint64_t number, const std::string& bytes) {
              return with_blocks<bool>(stop, [&](OrderedBlocks& blocks) { return blocks.is_own_block(number, bytes); });
            }};
  }

  std::optional<std::weak_ptr<kv::KvStore>> store_;  // The database with which the current step began.
};

}  // namespace

template <class Ledger>
void ChannelArchivers::start(const std::string& role, const std::string& channel_id) {
  Running& running = running_[{role, channel_id}];
  if (running.ledger) return;
  running.ledger = std::make_unique<Ledger>(service_, roles_, channel_id);
  running.archiver = std::make_unique<node::archive::Archiver>(context_, role, channel_id, *running.ledger);
  running.archiver->start();
}

void ChannelArchivers::update() {
  if (roles_.peer)
    for (const auto& [id, channel] : roles_.peer->channels()) start<RunningPeer>("peer", id);
  if (roles_.orderer)
    for (const auto& [id, channel] : roles_.orderer->channels()) start<RunningOrderer>("orderer", id);
}

void ChannelArchivers::add_problems(ChannelProblems& problems) const {
  for (const auto& [name, running] : running_) {
    auto problem = running.archiver->problem(port::ProblemKind::behind);
    if (!problem || !problems.contains(name.second)) continue;
    problem->text = fmt::format("{}: {}", name.first, problem->text);
    problems[name.second].push_back(std::move(*problem));
  }
}

}  // namespace hanse::fabric
