// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/importer.hpp"

#include <condition_variable>
#include <filesystem>
#include <future>

#include "fabric/wire/envelopes.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kQueuedBytesMax = 64U << 20;
constexpr std::size_t kImportMemoryBytes = 512U << 20;

// Runs a Committer for a caller that may block.
class BlockingCommitter {
 public:
  BlockingCommitter(const ChannelState& state, const ImportTarget& target)
      : state_(state), committer_(state, target.msp_id, target.follows_couchdb, cache_, threads_, routes()) {}

  Result<void> add_block(SourceBlock&& next) {
    std::size_t bytes = 0;
    for (const std::string& envelope : next.block.data->envelopes) bytes += envelope.size();
    for (const auto& [ref, write] : next.private_writes) bytes += write.value.size();
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !status_ || queued_bytes_ < kQueuedBytesMax; });
    if (!status_) return status_;
    queued_bytes_ += queued_sizes_.emplace_back(bytes);
    lock.unlock();
    committer_.push(Committer::NextBlock{std::move(next.block), false, std::move(next.private_writes)});
    return {};
  }

  // Returns once the writes are durable. No block may be queued.
  Result<void> add_missing(Committer::PrivateWrites writes) {
    std::promise<Result<void>> stored;
    auto result = stored.get_future();
    committer_.push(Committer::Reconciled{std::move(writes)});
    committer_.push(Committer::Transient{
        {}, [stored = std::move(stored)](Result<void> written) mutable { stored.set_value(std::move(written)); }});
    return result.get();
  }

  // Waits until all queued blocks are durable.
  Result<ChannelState> drain() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !status_ || queued_sizes_.empty(); });
    if (!status_) return pass(status_);
    return state_;
  }

 private:
  CommitterRoutes routes() {
    return {.published = std::bind_front(&BlockingCommitter::on_published, this),
            .rejected = std::bind_front(&BlockingCommitter::on_error, this),
            .failing = [this](const std::string& problem) {
              if (!problem.empty()) on_error(fail(Code::io, "{}", problem).error());
            }};
  }

  void on_published(ChannelState state, const std::vector<OutcomePtr>& outcomes) {
    const std::lock_guard lock(mutex_);
    state_ = std::move(state);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      queued_bytes_ -= queued_sizes_.front();
      queued_sizes_.pop_front();
    }
    changed_.notify_all();
  }

  void on_error(const Error& error) {
    const std::lock_guard lock(mutex_);
    if (status_) status_ = std::unexpected(error);
    changed_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  ChannelState state_;
  Result<void> status_;
  std::deque<std::size_t> queued_sizes_;
  std::size_t queued_bytes_ = 0;
  node::Threads threads_;
  SignatureCache cache_;
  Committer committer_;
};

Result<Block> read_genesis(LedgerSource& source, const std::string& channel_id) {
  if (source.first_block() > 0)
    return fail(Code::not_found,
                "the source starts at block {} because it joined by snapshot; run `hanse channel join-snapshot` first",
                source.first_block());
  SourceBlock genesis = TRY(source.read(0));
  const auto config = TRY(ChannelConfig::from(genesis.block));
  if (config->id != channel_id)
    return fail(Code::wrong_genesis, "the source's blocks belong to channel {}, not {}", config->id, channel_id);
  return std::move(genesis.block);
}

// A source that cannot be imported must not leave an empty database behind, so block 0 is read first.
Result<ChannelState> open_target(LedgerSource& source, const ImportTarget& target) {
  std::optional<Block> genesis;
  if (std::error_code absent; source.first_block() == 0 || !std::filesystem::exists(target.database, absent))
    genesis = TRY(read_genesis(source, target.channel_id));
  const auto store = TRY(open_channel_store(target.database, ChannelMemory::divide(kImportMemoryBytes, 1).database));
  return Committer::open(store, genesis ? &*genesis : nullptr, target.msp_id, target.follows_couchdb);
}

Result<void> check_same_ledger(LedgerSource& source, const LedgerView& view) {
  if (source.first_block() > view.head.height)
    return fail(Code::not_found, "the source starts at block {}, but this peer has only {} block(s)",
                source.first_block(), view.head.height);
  const std::uint64_t number = std::min(view.head.height, source.height()) - 1;
  if (number < source.first_block() || number < view.first_block) return {};
  const SourceBlock theirs = TRY(source.read(number));
  RowReader reader(view);
  if (reader.bytes(row_key(RowTag::block_number, hash_of(theirs.block.header))) || !reader.status())
    return reader.status();
  return fail(Code::wrong_genesis, "the source and this peer have different ledgers: block {} differs", number);
}

struct MissingValues {
  std::uint64_t count = 0;
  std::uint64_t first_block = std::numeric_limits<std::uint64_t>::max(), last_block = 0;
};

Result<MissingValues> find_missing(const ChannelState& state, const std::string& msp_id) {
  std::vector<Scope> scopes{implicit_scope(msp_id)};
  for (const auto& [name, definition] : state.definitions->chaincodes) {
    scopes.push_back({name, scopes.front().collection});
    for (const auto& [collection, defined] : definition.collections)
      if (defined.organisations.contains(msp_id)) scopes.push_back({name, collection});
  }
  MissingValues missing;
  RowReader reader(*state.view);
  for (const Scope& scope : scopes)
    reader.scan(row_key(RowTag::missing, scope), [&](std::string_view, std::string_view value) {
      const std::uint64_t block = reader.decoded<PrivateRef>(value).version.block;
      missing = {missing.count + 1, std::min(missing.first_block, block), std::max(missing.last_block, block)};
      return true;
    });
  TRY(reader.status());
  return missing;
}

// Returns the number of values that the source has supplied.
Result<std::uint64_t> add_missing_values(LedgerSource& source, const MissingValues& missing,
                                         BlockingCommitter& committer, const OnProgress& on_progress) {
  const std::uint64_t first = std::max(missing.first_block, source.first_block());
  const std::uint64_t end = std::min(missing.last_block + 1, source.height());
  if (first >= end) return 0;
  ProgressStage stage(on_progress, "filling in private data", ProgressUnit::blocks, end - first);
  Committer::PrivateWrites batch;
  std::uint64_t count = 0, bytes = 0;
  for (std::uint64_t number = first; number < end; ++number) {
    SourceBlock block = TRY(source.read(number));
    for (auto& one : block.private_writes) {
      bytes += sizeof(one) + one.second.value.size();
      batch.push_back(std::move(one));
      ++count;
    }
    if (bytes >= kQueuedBytesMax || number + 1 == end) {
      TRY(committer.add_missing(std::exchange(batch, {})));
      bytes = 0;
    }
    stage.advance();
  }
  return count;
}

}  // namespace

Result<ImportSummary> import_ledger(LedgerSource& source, const ImportTarget& target, const OnProgress& on_progress) {
  ChannelState state = TRY(open_target(source, target));
  TRY(check_same_ledger(source, *state.view));
  const MissingValues missing = TRY(find_missing(state, target.msp_id));
  const std::uint64_t first = state.view->head.height;
  BlockingCommitter committer(std::exchange(state, {}), target);
  ImportSummary summary;
  summary.private_value_count = TRY(add_missing_values(source, missing, committer, on_progress));

  ProgressStage stage(on_progress, "importing", ProgressUnit::blocks, std::max(source.height(), first) - first);
  for (std::uint64_t number = first; number < source.height(); ++number) {
    auto next = source.read(number);
    if (!next) {
      TRY(committer.drain());
      return pass(next);
    }
    ++summary.block_count;
    summary.tx_count += next->block.data->envelopes.size();
    summary.private_value_count += next->private_writes.size();
    TRY(committer.add_block(std::move(*next)));
    stage.advance();
  }
  state = TRY(committer.drain());
  summary.height = state.view->head.height;
  summary.commit_hash = state.view->head.commit_hash;
  summary.missing_value_count = TRY(find_missing(state, target.msp_id)).count;
  return summary;
}

}  // namespace hanse::fabric
