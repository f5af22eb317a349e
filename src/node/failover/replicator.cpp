// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/replicator.hpp"

#include "base/plant.hpp"
#include "node/failover/mark.hpp"
#include "node/failover/problem_subjects.hpp"
#include "storage/kv/format.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::failover {

class Replicator::Store final : public kv::KvStore {
 public:
  Store(std::shared_ptr<Replicator> replicator, DatabasePtr database)
      : replicator_(std::move(replicator)), database_(std::move(database)), local_(*database_->store) {}

  Result<void> write(const kv::WriteBatch& batch, bool sync) override {
    return replicator_->write(database_, batch, sync);
  }
  void when_replicated(std::move_only_function<void()> then) override { replicator_->when_replicated(std::move(then)); }
  Result<std::optional<Bytes>> get(BytesView key) const override { return local_.get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override { return local_.snapshot(); }
  std::optional<Error> broken() const override { return local_.broken(); }
  std::vector<kv::DamagedFile> damaged_files() const override { return local_.damaged_files(); }
  kv::StoreMemory memory() const override { return local_.memory(); }
  std::optional<kv::DiskRoom> disk_room() const override { return local_.disk_room(); }
  void forget_below(std::uint64_t number) override { local_.forget_below(number); }
  std::uint64_t forgotten_below() const override { return local_.forgotten_below(); }
  Result<void> copy_to(const std::string& folder) const override { return local_.copy_to(folder); }
  // settle() is left to the owner of the stores: the standby would have to wait for it.

 private:
  const std::shared_ptr<Replicator> replicator_;
  const DatabasePtr database_;
  kv::KvStore& local_;
};

Replicator::Replicator(const Stores& groups, std::size_t range_bytes, std::size_t window_bytes, std::size_t log_bytes)
    : range_bytes_(range_bytes), window_bytes_(window_bytes), log_(log_bytes) {
  for (const auto& [group, store] : groups) {
    databases_.push_back(std::make_shared<Database>("", store, group));
    log_.restart(group, {});
  }
}

std::unique_ptr<kv::KvStore> Replicator::store(std::size_t index) {
  const std::lock_guard lock(mutex_);
  return std::make_unique<Store>(shared_from_this(), databases_[index]);
}

std::unique_ptr<kv::KvStore> Replicator::store(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find(databases_, name, &Database::name);
  if (name.empty() || found == databases_.end()) return nullptr;
  return std::make_unique<Store>(shared_from_this(), *found);
}

void Replicator::attach(const std::string& name, SharedStore store, History history, LogTail tail) {
  const std::lock_guard lock(mutex_);
  CHECK(std::ranges::count(databases_, name, &Database::name) == 0);
  databases_.push_back(std::make_shared<Database>(name, std::move(store)));
  databases_.back()->history = std::move(history);
  log_.restart(name, std::move(tail));
  invalidate_copy();
}

void Replicator::detach(const std::string& name) {
  DatabasePtr detached;  // Closing it is slow, so that happens after the lock is released.
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find(databases_, name, &Database::name);
  if (name.empty() || found == databases_.end()) return;
  detached = std::move(*found);
  databases_.erase(found);
  log_.restart(name, {});
  invalidate_copy();
}

// A standby that counts keeps counting, so nothing that depends on a later write is sent before release().
void Replicator::invalidate_copy() {
  channel_.reset();
  next_missed_.reset();
  status_.is_outdated = true;
}

Stores Replicator::attached() const {
  const std::lock_guard lock(mutex_);
  Stores all;
  for (const DatabasePtr& database : databases_)
    if (!database->name.empty()) all[database->name] = database->store;
  return all;
}

Stores Replicator::groups() const {
  const std::lock_guard lock(mutex_);
  Stores all;
  for (const DatabasePtr& database : databases_)
    if (database->name.empty()) all[database->group] = database->store;
  return all;
}

void Replicator::set_store(const std::string& group, SharedStore store) {
  const std::lock_guard lock(mutex_);
  find(group)->store = std::move(store);
}

const Replicator::DatabasePtr& Replicator::find(const std::string& label) const {
  const auto found = std::ranges::find(databases_, label, &Database::label);
  CHECK(found != databases_.end());
  return *found;
}

Lineage Replicator::copy_lineage() const {
  Lineage all{generation_};
  for (const DatabasePtr& database : databases_) all.databases.emplace_back(database->label(), database->history);
  return all;
}

Lineage Replicator::lineage() const {
  const std::lock_guard lock(mutex_);
  return copy_lineage();
}

void Replicator::set_generation(std::uint64_t generation) {
  const std::lock_guard lock(mutex_);
  generation_ = generation;
}

void Replicator::set_history(const std::string& database, History history) {
  const std::lock_guard lock(mutex_);
  find(database)->history = std::move(history);
}

bool Replicator::set_count(const std::string& database, const WriteCount& count) {
  const std::lock_guard lock(mutex_);
  return std::exchange(find(database)->history.count, count) != count;
}

std::unique_lock<std::mutex> Replicator::pause_writes(const std::string& database) {
  std::unique_lock lock(mutex_);
  std::mutex& writing = find(database)->writing;
  lock.unlock();
  return std::unique_lock(writing);
}

Result<void> Replicator::write(const DatabasePtr& database, const kv::WriteBatch& batch, bool sync) {
  if (!batch.empty()) {
    std::unique_lock lock(mutex_);
    window_opened_.wait(lock, [this] { return !status_.is_window_full; });
    lock.unlock();
    const std::lock_guard writing(database->writing);
    lock.lock();
    // A batch whose write has failed may still reappear after a crash, so its number is not used again.
    const WriteCount count{std::max(database->history.count.written, database->attempted) + 1,
                           database->history.count.confirmed};
    database->attempted = count.written;
    lock.unlock();
    kv::WriteBatch counted = batch;
    put_write_count(counted, count);
    TRY(database->store->write(counted, false));
    LogEntry entry = log_entry_for(*database, batch, count.written);
    lock.lock();
    database->history.count.written = count.written;
    if (!status_.counts) database->replicated = count.written;
    if (held_) held_->push_back({database, batch, count.written});
    else if (!next_missed_) send(database, batch, count.written);
    add_to_log(database, std::move(entry));
  }
  return sync ? sync_database(database) : Result<void>();
}

Result<void> Replicator::sync_database(const DatabasePtr& database) {
  std::unique_lock lock(mutex_);
  const std::uint64_t written = database->history.count.written;
  lock.unlock();
  TRY(database->store->write({}, true));
  lock.lock();
  const std::uint64_t confirmed_before = database->history.count.confirmed;
  database->synced = std::max(database->synced, written);
  database->confirm();
  if (status_.counts) return {};
  // No standby learns of the confirmation, so it is stored here. A concurrent batch will do that instead.
  const std::unique_lock writing(database->writing, std::try_to_lock);
  const WriteCount count = database->history.count;
  lock.unlock();
  if (!writing || count.confirmed == confirmed_before) return {};
  kv::WriteBatch confirmation;
  put_write_count(confirmation, count);
  return database->store->write(confirmation, false);
}

void Replicator::send(const DatabasePtr& database, const kv::WriteBatch& batch, std::uint64_t number, Rows message) {
  if (!channel_) return;
  message.forgotten_below = database->store->forgotten_below();
  message.rows.reserve(batch.count());
  const bool is_transferred = complete_at_ && status_.sent >= *complete_at_;
  const bool omits_checkpoints = status_.omits_checkpoints && is_transferred && database->has_sent_tries;
  batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
    if (key.front() == kv::kFormatTag) return;  // Each process sets the format of its own databases.
    if (omits_checkpoints && ledger::is_checkpoint_row(key, !value)) return;
    if (database->name.empty() && ledger::is_checkpoint_record(key)) database->has_sent_tries = true;
    message.rows.push_back({key, value});
  });
  transmit(database, number, std::move(message));
}

void Replicator::transmit(const DatabasePtr& database, std::uint64_t number, Rows message) {
  const auto position = std::ranges::find(databases_, database);
  if (position == databases_.end()) return;
  message.copy = status_.copy;
  message.sequence = ++status_.sent;
  message.store = static_cast<std::uint16_t>(position - databases_.begin());
  database->sent = {number, std::min(number, database->history.count.confirmed)};
  message.count = database->sent;
  if (message.sequence == 1) message.lineage = copy_lineage();
  if (message.sequence == 1) message.copy_reason = copy_reason_;
  if (message.sequence == 1 && !databases_.back()->name.empty()) {
    message.attached.emplace();
    for (const DatabasePtr& one : databases_)
      if (!one->name.empty()) message.attached->push_back(one->name);
  }
  std::size_t bytes = 0;
  for (const auto& [key, value] : message.rows) bytes += key.size() + (value ? value->size() : 0);
  sent_bytes_ += bytes;
  unacknowledged_.push_back({bytes, database, number});
  status_.unacknowledged_bytes += bytes;
  status_.is_window_full = status_.unacknowledged_bytes > window_bytes_;
  ReplicationWire::notify(*channel_, message);
}

void Replicator::begin(std::shared_ptr<port::Channel> channel, std::uint64_t copy, bool omits_checkpoints,
                       const Holdings& holdings) {
  next_store_ = 0;
  next_key_.clear();
  last_ranges_ = {};
  const std::lock_guard lock(mutex_);
  CHECK(!status_.counts);
  channel_ = std::move(channel);
  status_ = {.copy = copy, .omits_checkpoints = omits_checkpoints};
  for (const DatabasePtr& database : databases_) database->has_sent_tries = false;
  unacknowledged_.clear();
  complete_at_.reset();
  next_missed_.reset();
  copy_reason_ = find_obstacle(holdings).value_or("");
  if (!copy_reason_.empty()) return;
  next_missed_ = log_.first_index();
  for (const DatabasePtr& database : databases_) database->sent = {holdings.batch_of(database->label())};
  transmit(databases_.front(), databases_.front()->sent.written, {.catches_up = true});
}

Result<bool> Replicator::send_range() {
  DatabasePtr database;
  {
    const std::lock_guard lock(mutex_);
    if (channel_ && copy_reason_.empty()) return continue_catch_up();
    if (!channel_ || next_store_ == databases_.size() || status_.acknowledged < last_ranges_.front()) return false;
    database = databases_[next_store_];
  }
  std::unique_ptr<kv::Snapshot> snapshot;
  std::uint64_t number = 0;
  {
    const std::lock_guard writing(database->writing);
    const std::lock_guard lock(mutex_);
    held_.emplace();
    snapshot = database->store->snapshot();
    number = database->history.count.written;
  }
  kv::WriteBatch rows;
  const Bytes last{kv::kFormatTag};
  Bytes end = last;
  std::size_t bytes = 0;
  const auto scanned = snapshot->scan(next_key_, last, [&](BytesView key, BytesView value) {
    if (bytes >= range_bytes_) {
      end = to_bytes(key);
      return false;
    }
    bytes += key.size() + value.size();
    rows.put(key, value);
    return true;
  });

  const std::lock_guard lock(mutex_);
  const auto newer = std::move(*held_);
  held_.reset();
  if (!scanned) {
    channel_.reset();
    return fail(scanned.error(), "the primary's database of {} {}, so the standby keeps its own: {}; see {}",
                database->label(), scanned.error().code == Code::corrupt ? "is damaged" : "cannot be read",
                scanned.error().text, kFailedCopyRunbook);
  }
  Rows message{.range = std::pair(next_key_, end)};
  if (end == last) {
    ++next_store_;
    end.clear();
  }
  next_key_ = std::move(end);
  message.completes = next_store_ == databases_.size();
  // A batch that was written before the snapshot has been sent, so the stores are whole with this message.
  if (message.completes) complete_at_ = status_.sent + 1;
  if (message.completes) message.omits_checkpoints = status_.omits_checkpoints;
  send(database, rows, number, std::move(message));
  last_ranges_ = {last_ranges_.back(), status_.sent};
  for (const Held& one : newer) send(one.database, one.batch, one.number);
  return true;
}

// It also tells the standby of batches that were confirmed after they were sent, and shows it that a message was lost.
void Replicator::send_heartbeat() {
  const std::lock_guard lock(mutex_);
  for (const DatabasePtr& database : databases_)
    if (status_.counts && database->sent.confirmed != database->history.count.confirmed)
      send(database, {}, database->history.count.written);
  const DatabasePtr& first = databases_.front();
  send(first, {}, next_missed_ ? first->sent.written : first->history.count.written);
}

void Replicator::acknowledge(const Stored& stored) {
  {
    const std::lock_guard lock(mutex_);
    if (!channel_ || stored.copy != status_.copy || stored.sequence > status_.sent) return;
    status_.is_verifying = stored.is_verifying;
    obstacle_ = stored.obstacle;
    for (; status_.acknowledged < stored.sequence; ++status_.acknowledged) {
      const Unacknowledged& message = unacknowledged_.front();
      status_.unacknowledged_bytes -= message.bytes;
      if (const DatabasePtr database = message.database.lock()) {
        database->replicated = std::max(database->replicated, message.number);
        database->acknowledged = message.number;
        database->confirm();
      }
      unacknowledged_.pop_front();
    }
    status_.is_window_full = status_.unacknowledged_bytes > window_bytes_;
    window_opened_.notify_all();
    if (!status_.counts && complete_at_ && status_.acknowledged >= *complete_at_) {
      status_.counts = true;
      in_sync_at_ = status_.sent;
    }
    status_.is_in_sync = status_.counts && (status_.acknowledged >= in_sync_at_ || PLANTED(in_step_too_early));
  }
  call_waiters();
}

void Replicator::when_replicated(std::move_only_function<void()> then) {
  {
    const std::lock_guard lock(mutex_);
    // With no standby there is nothing to wait for. If a lost standby still counts, only release() ends the wait.
    const std::uint64_t unsent = status_.counts ? std::numeric_limits<std::uint64_t>::max() : 0;
    waiters_.push_back({channel_ ? status_.sent : unsent, std::move(then)});
  }
  call_waiters();
}

void Replicator::call_waiters() {
  const std::lock_guard calling(calling_);
  for (;;) {
    std::unique_lock lock(mutex_);
    if (waiters_.empty()) return;
    if (status_.counts && waiters_.front().sequence > status_.acknowledged && !PLANTED(sent_before_standby)) return;
    Waiter waiter = std::move(waiters_.front());
    waiters_.pop_front();
    lock.unlock();
    waiter.then();
  }
}

void Replicator::end() {
  const std::lock_guard lock(mutex_);
  channel_.reset();
  next_missed_.reset();
  status_.copy = 0;
  obstacle_.clear();
  status_.is_in_sync = false;
  status_.unacknowledged_bytes = 0;
  status_.is_window_full = false;
  window_opened_.notify_all();
}

void Replicator::release() {
  {
    const std::lock_guard lock(mutex_);
    CHECK(!channel_);
    status_.counts = false;
    for (const DatabasePtr& database : databases_) {
      database->replicated = database->history.count.written;
      database->confirm();
    }
  }
  call_waiters();
}

Replicator::Status Replicator::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

std::string Replicator::obstacle() const {
  const std::lock_guard lock(mutex_);
  return obstacle_;
}

std::string Replicator::copy_reason() const {
  const std::lock_guard lock(mutex_);
  return copy_reason_;
}

std::uint64_t Replicator::sent_bytes() const {
  const std::lock_guard lock(mutex_);
  return sent_bytes_;
}

}  // namespace hanse::failover
