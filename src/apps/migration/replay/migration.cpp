// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/migration.hpp"

#include <condition_variable>
#include <deque>
#include <filesystem>
#include <future>

#include "apps/migration/replay/replayer.hpp"
#include "base/cores.hpp"
#include "base/lower_case.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::replay {
namespace {

constexpr std::size_t kGenesisBytesMax = 1u << 30, kTrieBytesMax = 256u << 20, kDecodingThreadsMax = 8;
constexpr std::chrono::milliseconds kPollInterval{200};
// The configuration is written last, so it marks a complete directory.
constexpr const char *kLockFile = "/migration.lock", *kLedgerDirectory = "/ledger", *kConfigFile = "/config.json";

// One call of Migration::import(). Its thread reads and executes blocks, while other threads decode those ahead.
class Import {
 public:
  Import(const ChainConfig& config, Replayer& replayer, BlockSource& source, const ImportOptions& options)
      : config_(config), replayer_(replayer), source_(source), options_(options), next_(last_block()) {}

  Result<ImportResult> run() {
    const BlockNumber wanted = options_.last_block.value_or(std::numeric_limits<BlockNumber>::max() - 1);
    if (last_block() > wanted)
      return fail(Code::refused,
                  "the directory already has the blocks up to {}, and cannot go back to block {}. Either "
                  "agree on block {} or a later one, or create a new directory with `hanse migrate ethereum init` and "
                  "import with --last-block {}",
                  last_block(), wanted, last_block(), wanted);
    for (bool has_connected = false; !options_.stop.stop_requested();) {
      const auto head = source_.head();
      has_connected = has_connected || head.has_value();
      const auto done = head ? import_through(target_of(*head, wanted)) : Result<void>(pass(head));
      const bool is_outage = !done && (done.error().code == Code::unreachable || done.error().code == Code::timeout);
      if (!done && !(is_outage && options_.follow && has_connected)) return pass(done);
      if (done && (!options_.follow || !*head || last_block() == wanted)) break;
      if (is_outage) report("waiting for the node: " + done.error().text, 0);
      std::mutex mutex;
      std::unique_lock lock(mutex);
      std::condition_variable_any().wait_for(lock, options_.stop, kPollInterval, [] { return false; });
    }
    result_.was_stopped = options_.stop.stop_requested();
    if (options_.last_block && last_block() < wanted && !result_.was_stopped)
      return fail(Code::not_found,
                  "the source has no block {}; the import has reached block {}. Use a later export, or "
                  "--follow with a running node",
                  wanted, last_block());
    return result_;
  }

 private:
  BlockNumber last_block() const { return static_cast<BlockNumber>(replayer_.last_header().number); }

  void report(std::string stage, BlockNumber total) const {
    report_progress(options_.on_progress,
                    {std::move(stage), ProgressUnit::blocks, static_cast<std::uint64_t>(last_block()),
                     static_cast<std::uint64_t>(total)});
  }

  // Returns true once a majority of the signers has built on a block, or the chain has stopped.
  bool has_settled(BlockNumber head, BlockNumber block) {
    const auto now = std::chrono::steady_clock::now();
    if (std::exchange(last_head_, head) != head) head_changed_at_ = now;
    const auto signers = static_cast<BlockNumber>(replayer_.validator_count());
    const BlockNumber needed = signers == 0 ? kConfirmationBlocks : std::min(signers / 2 + 1, kConfirmationBlocks);
    const auto idle = std::chrono::duration_cast<std::chrono::seconds>(now - head_changed_at_);
    return head - block >= needed || std::cmp_greater(idle.count() / 2, replayer_.last_rules().block_period_s);
  }

  // Returns the last block to read for now.
  BlockNumber target_of(std::optional<BlockNumber> head, BlockNumber wanted) {
    result_.unconfirmed_blocks = 0;
    total_ = head ? std::min(*head, wanted) : options_.last_block.value_or(0);
    if (!head || (*head >= wanted && (!options_.follow || wanted == last_block()))) return wanted;
    const Consensus consensus = replayer_.last_rules().consensus;
    if (consensus == Consensus::istanbul || consensus == Consensus::ibft2 || consensus == Consensus::qbft)
      return total_;
    if (*head >= wanted && has_settled(*head, wanted)) return wanted;
    // The last imported block is read again, if the node has it, to detect a reorganisation.
    total_ = std::max(*head - kConfirmationBlocks, std::min(*head, last_block()));
    result_.unconfirmed_blocks = static_cast<std::uint64_t>(*head - total_);
    return total_;
  }

  Result<void> import_through(BlockNumber target) {
    std::deque<std::future<std::vector<Result<OldBlock>>>> decoding;
    Result<void> read;
    bool has_ended = false;
    while (!options_.stop.stop_requested()) {
      while (!has_ended && next_ <= target && decoding.size() <= std::min(core_count(), kDecodingThreadsMax)) {
        auto blocks = source_.read(next_, target);
        if (!blocks) read = pass(blocks);
        has_ended = !blocks || blocks->empty();
        if (has_ended) break;
        if (!std::exchange(has_read_, true)) {
          const auto first = peek_position(blocks->front());
          repeats_last_block_ = first && std::cmp_equal(first->number, next_);
          if (!repeats_last_block_) ++next_;  // An export may start after the last imported block.
        }
        next_ += static_cast<BlockNumber>(blocks->size());
        decoding.push_back(std::async(
            std::launch::async, [this, encoded = std::move(*blocks)] { return decode_blocks(config_, encoded); }));
      }
      if (decoding.empty()) return read;
      for (Result<OldBlock>& block : decoding.front().get()) {
        if (std::exchange(repeats_last_block_, false)) TRY(check_is_last(block));
        else if (last_block() < target) TRY(add(std::move(block)));
      }
      decoding.pop_front();
      report("importing", total_);
    }
    return {};
  }

  Result<void> check_is_last(const Result<OldBlock>& block) const {
    if (block) return replayer_.check_is_last(*block);
    return fail(block.error(), "block {}, by the rules of the genesis file: {}", last_block(), block.error().text);
  }

  Result<void> add(Result<OldBlock> block) {
    const std::size_t transactions = block ? block->stored.transactions.size() : 0;
    const auto added = block ? replayer_.add(std::move(*block)) : Result<void>(pass(block));
    if (!added) return fail(added.error(), "block {}: {}", last_block() + 1, added.error().text);
    ++result_.blocks;
    result_.transactions += transactions;
    return {};
  }

  const ChainConfig& config_;
  Replayer& replayer_;
  BlockSource& source_;
  const ImportOptions& options_;
  BlockNumber next_;  // To request from the source. The first request repeats the last imported block.
  BlockNumber total_ = 0, last_head_ = -1;
  std::chrono::steady_clock::time_point head_changed_at_;
  bool has_read_ = false, repeats_last_block_ = false;
  ImportResult result_;
};

// A fork that the earlier file lacked may start in the past, because some blocks execute alike under both forks.
Result<void> check_keeps_past(const ChainConfig& earlier, const ChainConfig& later,
                              const ledger::ImportProgress& last) {
  const auto number = static_cast<std::uint64_t>(last.number), time = static_cast<std::uint64_t>(last.time_ms / 1000);
  if (earlier.client != later.client)
    return fail(Code::wrong_genesis,
                "the imported blocks were read as {}'s, but the file is read as {}'s. Pass --client {}, or use a new "
                "directory",
                name_of(earlier.client), name_of(later.client), in_lower_case(name_of(earlier.client)));
  if (!has_same_seal_rules(earlier, later, number, time))
    return fail(Code::wrong_genesis,
                "the file changes the consensus or the validators of blocks that are already imported. Use "
                "a new directory, so that their seals are verified again");
  const Rules before = earlier.rules_at(number, time), after = later.rules_at(number, time);
  if (after.fork >= before.fork && after.block_reward == before.block_reward) return {};
  return fail(Code::wrong_genesis,
              "the file lacks a fork or changes the reward of block {}, which is already imported. Use the file that "
              "the old nodes have now",
              number);
}

}  // namespace

struct Migration::Impl {
  static Result<std::unique_ptr<Impl>> open(const std::string& directory, ChainConfig config) {
    auto lock = FileDescriptor::open(directory + kLockFile, O_RDWR | O_CREAT, kPublicMode);
    const LockStatus status = lock ? try_lock_file(lock) : LockStatus::failed;
    if (status == LockStatus::busy)
      return fail(Code::in_use,
                  "{}: another command is using this migration, such as an import with --follow. Stop it "
                  "first; the import can be resumed",
                  directory);
    if (status == LockStatus::failed)
      return fail(Code::io, "{}{}: cannot lock the file: {}", directory, kLockFile,
                  std::generic_category().message(errno));
    auto writer = TRY(ledger::HistoryWriter::open(TRY(kv::open_rocksdb(directory + kLedgerDirectory)), kTrieBytesMax));
    return std::make_unique<Impl>(directory, std::move(lock), std::move(config), std::move(writer));
  }

  std::string directory;
  FileDescriptor lock;
  ChainConfig config;
  std::unique_ptr<ledger::HistoryWriter> writer;
};

Migration::Migration(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Migration::~Migration() = default;

Result<std::unique_ptr<Migration>> Migration::create(const std::string& directory, const std::string& genesis_path,
                                                     std::optional<Client> client) {
  const GenesisFile genesis =
      TRY(parse_genesis_file(TRY(read_whole_file(genesis_path, kGenesisBytesMax)), genesis_path, client));
  TRY(make_directories(directory));
  std::error_code error;
  if (!std::filesystem::is_empty(directory, error) && !std::filesystem::exists(directory + kLockFile, error))
    return fail(Code::refused, "{} is not empty, and is not a migration directory. Use a new directory", directory);
  auto impl = TRY(Impl::open(directory, genesis.config));
  if (const auto written = Replayer::write_genesis(genesis, *impl->writer); !written)
    return fail(written.error(), "{}: {}", genesis_path, written.error().text);
  if (const ledger::ImportProgress& last = *impl->writer->progress(); last.number > 0) {
    const auto earlier =
        TRY(parse_genesis_file(TRY(read_small_file(directory + kConfigFile)), directory + kConfigFile));
    if (const auto kept = check_keeps_past(earlier.config, genesis.config, last); !kept)
      return fail(kept.error(), "{}: {}", genesis_path, kept.error().text);
  }
  TRY(impl->writer->settle());
  TRY(write_small_file(directory + kConfigFile, genesis.config_text, kPublicMode));
  return std::unique_ptr<Migration>(new Migration(std::move(impl)));
}

Result<std::unique_ptr<Migration>> Migration::open(const std::string& directory) {
  const std::string path = directory + kConfigFile;
  std::error_code error;
  if (!std::filesystem::exists(path, error) || !std::filesystem::exists(directory + kLedgerDirectory, error))
    return fail(Code::not_found, "{} is not a migration directory. Create it with `hanse migrate ethereum init`",
                directory);
  GenesisFile genesis = TRY(parse_genesis_file(TRY(read_small_file(path)), path));
  auto impl = TRY(Impl::open(directory, std::move(genesis.config)));
  return std::unique_ptr<Migration>(new Migration(std::move(impl)));
}

Result<ImportResult> Migration::import(BlockSource& source, const ImportOptions& options) {
  const auto replayer = TRY(Replayer::open(impl_->config, *impl_->writer));
  auto result = Import(impl_->config, *replayer, source, options).run();
  const auto settled = impl_->writer->settle();
  if (result && !settled) return pass(settled);
  return result;
}

Result<MigrationStatus> Migration::status() const {
  const auto replayer = TRY(Replayer::open(impl_->config, *impl_->writer));
  const ledger::ImportProgress& progress = *impl_->writer->progress();
  MigrationStatus status{.last_block = progress.number,
                         .genesis_hash = TRY(impl_->writer->view()->web3_hash(0)),
                         .last_hash = progress.ethereum_hash,
                         .history_hash = progress.header_hash,
                         .header = replayer->last_header(),
                         .rules = replayer->last_rules(),
                         .validators = TRY(replayer->update_validators()),
                         .totals = replayer->totals()};
  const std::size_t count = status.validators.size();
  status.quorum = status.rules.consensus == Consensus::clique || count == 0 ? count / 2 + 1 : bft_quorum(count);
  return status;
}

const std::string& Migration::directory() const { return impl_->directory; }
const ChainConfig& Migration::config() const { return impl_->config; }
ledger::HistoryWriter& Migration::writer() const { return *impl_->writer; }

}  // namespace hanse::replay
