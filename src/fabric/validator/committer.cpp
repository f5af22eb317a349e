// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/committer.hpp"

#include <algorithm>

#include "fabric/validator/commit_summary.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kFetchTimeoutMs = 2'000;  // then the block is committed, and its private data is fetched later
constexpr TimeMs kTransientTtlMs = 3'600'000, kSweepEveryMs = 600'000;
constexpr std::size_t kUnpublishedMax = 8, kIndexRowsPerBatch = 2'000;
constexpr auto kTryAgain = std::chrono::milliseconds(1000);

Origin origin_of(bool is_from_fabric, bool follows_couchdb) {
  if (!is_from_fabric) return Origin::hanse;
  return follows_couchdb ? Origin::fabric_with_couchdb : Origin::fabric;
}

// An id maps to its first transaction, unless another with that id in the same block is valid.
void add_locations(const ValidatedBlock& validated, LedgerWriter& writer) {
  std::map<std::string_view, TxLocation> locations;
  for (std::size_t i = 0; i < validated.transactions.size(); ++i) {
    const CheckedTransaction& tx = validated.transactions[i];
    if (!tx.is_in_ledger && !tx.indexed_id.empty() && (tx.is_valid() || !locations.contains(tx.indexed_id)))
      locations[tx.indexed_id] = {{validated.block.header.number, i}, tx.outcome.code};
  }
  for (const auto& [id, location] : locations) writer.add(row_key(RowTag::tx_location, id), encode(location));
}

void add_changes(const ValidatedBlock& validated, const Definitions& definitions, const std::string& own_msp_id,
                 LedgerWriter& writer) {
  const std::uint64_t number = validated.block.header.number;
  for (const Change& change : validated.changes) {
    if (change.key.scope.is_private()) {
      const PrivateRef ref = validated.ref_of(change);
      const Collection& collection = *definitions.find(ref.scope);
      writer.set_hashed(ref, change.row, change.writes_value, change.is_purge,
                        collection.organisations.contains(own_msp_id));
      writer.schedule_expiry(ref, collection.config.block_to_live);
      continue;
    }
    writer.set_public(change.key, change.row);
    const CheckedTransaction& tx = validated.transactions[change.version.tx];
    if (change.writes_value)
      writer.add(
          history_key(change.key, change.version),
          encode(KeyModification{tx.outcome.tx_id, change.row ? change.row->value : "", tx.timestamp, !change.row}));
  }
  if (definitions.has_expiry) writer.expire(number);
}

OutcomePtr add_block(const ValidatedBlock& validated, const LedgerHead& before, Origin origin, LedgerWriter& writer) {
  const BlockHeader& header = validated.block.header;
  const auto outcome = std::make_shared<BlockOutcome>(BlockOutcome{header.number, {}, validated.commit_hash});
  outcome->transactions.reserve(validated.transactions.size());
  for (const CheckedTransaction& tx : validated.transactions) outcome->transactions.push_back(tx.outcome);
  const LedgerHead head{header.number + 1,
                        hash_of(header),
                        header.previous_hash,
                        validated.commit_hash,
                        validated.next_config ? header.number : before.last_config,
                        origin != Origin::hanse};
  add_locations(validated, writer);
  writer.add_block(validated.block);
  writer.add(row_key(RowTag::outcome, header.number), encode(*outcome));
  writer.add(row_key(RowTag::block_number, head.hash), encode(Version{header.number}));
  writer.add(row_key(RowTag::head), encode(head));
  return outcome;
}

Result<void> write_genesis(const LedgerView& empty, const Block& genesis) {
  ValidatedBlock validated{genesis, {CheckedTransaction{}}};
  const auto payload = open_payload(decode<Envelope>(genesis.data->envelopes.front())->payload);
  validated.transactions.front().outcome = {.tx_id = payload->channel.tx_id,
                                            .type = HeaderType::config,
                                            .time_s = payload->channel.timestamp.value_or(Timestamp()).seconds};
  validated.transactions.front().indexed_id = payload->channel.tx_id;
  validated.block.metadata.slots.resize(kSlotCount);
  validated.block.metadata.slots[kFilterSlot] = std::string(1, 0);
  LedgerWriter writer(empty);
  add_block(validated, {}, Origin::hanse, writer);
  const auto batch = TRY(std::move(writer).finish());
  return empty.store->write(batch, true);
}

}  // namespace

Result<ChannelState> Committer::open(const std::shared_ptr<kv::KvStore>& store, const Block* genesis,
                                     const std::string& own_msp_id, bool follows_couchdb) {
  TRY(migrate_indexes(*store));
  ViewPtr view = TRY(LedgerView::of(store));
  if (view->head.height == 0) {
    if (!genesis) return fail(Code::not_found, "the database has no blocks");
    TRY(ChannelConfig::from(*genesis));
    TRY(write_genesis(*view, *genesis));
    view = TRY(LedgerView::of(store));
  }
  const StoredConfig stored = TRY(read_stored_config(*view));
  auto envelope = TRY(unmarshal<ConfigEnvelope>(stored.envelope, "ConfigEnvelope"));
  const auto config = TRY(ChannelConfig::from(stored.channel_id, std::move(envelope.config),
                                              origin_of(view->head.began_under_fabric, follows_couchdb)));
  const auto definitions = TRY(Definitions::read(view, *config, own_msp_id));
  return ChannelState{view, config, definitions};
}

Committer::Committer(ChannelState state, std::string own_msp_id, bool follows_couchdb, SignatureCache& cache,
                     node::Runtime& runtime, CommitterRoutes routes)
    : state_(std::move(state)),
      own_msp_id_(std::move(own_msp_id)),
      follows_couchdb_(follows_couchdb),
      cache_(cache),
      runtime_(runtime),
      routes_(std::move(routes)) {
  for (const Index& index : state_.view->indexes)
    if (!index.is_ready) unbuilt_.push_back(index);
  jobs_.start(runtime, node::StrandKind::execution, [this] { return run_once(); });
}

void Committer::stop() {
  if (is_stopping_.exchange(true)) return;
  jobs_.stop();
  next_checks_.reset();
  state_.view->store->settle();
}

std::chrono::milliseconds Committer::run_once() {
  if (is_stopping_) return node::kUntilWoken;
  std::vector<Job> jobs;
  jobs_.take_all(jobs);
  Result<bool> can_continue = true;
  if (const auto read = refresh(); !read) can_continue = pass(read);
  handle_jobs(jobs);
  while (can_continue && *can_continue && (validated_ || !blocks_.empty()) && !must_publish())
    can_continue = commit_next();
  Result<void> done = can_continue ? build_indexes() : pass(can_continue);
  if (done) done = publish();
  if (std::exchange(is_failing_, !done) || !done) routes_.failing(done ? "" : done.error().text);
  if (!done) return kTryAgain;
  if (!unbuilt_.empty() || (*can_continue && !blocks_.empty())) return node::kAtOnce;
  return *can_continue ? node::kUntilWoken
                       : std::chrono::milliseconds(std::max<TimeMs>(waits_until_ms_ - runtime_.steady_ms(), 1));
}

void Committer::handle_jobs(std::vector<Job>& jobs) {
  const ViewPtr view = state_.view;
  LedgerWriter writer(*view);
  std::vector<Transient*> waiting;
  const TimeMs now = runtime_.wall_ms();
  const auto keep = [&](const std::vector<PrivateValue>& values) {
    for (const PrivateValue& value : values)
      writer.add(row_key(RowTag::transient, ref_of(value)), encode(TransientRow{value.write, now}));
  };
  if (now - swept_at_ms_ > kSweepEveryMs) {
    swept_at_ms_ = now;
    writer.drop_transient(now - kTransientTtlMs);
  }
  for (Job& job : jobs) {
    if (auto* next = std::get_if<NextBlock>(&job)) {
      blocks_.push_back(std::move(*next));
    } else if (auto* transient = std::get_if<Transient>(&job)) {
      keep(transient->values);
      waiting.push_back(transient);
    } else if (const auto* fetched = std::get_if<Fetched>(&job)) {
      keep(fetched->values);
      waits_until_ms_ = 0;
    } else if (const auto* reconciled = std::get_if<Reconciled>(&job)) {
      if (has_old_view_) continue;  // The values will be fetched again.
      for (const auto& [ref, write] : reconciled->writes) {
        if (state_.definitions->is_member(ref.scope, own_msp_id_)) writer.add_missing(ref, write);
        has_old_definitions_ |= ref.scope.chaincode == kLifecycle;
      }
    } else if (const auto* after = std::get_if<PublishAfter>(&job)) {
      publish_after_.insert(after->number);
    } else if (auto* old = std::get_if<OldBlocks>(&job)) {
      old->done(write_old_blocks(old->rows));
    } else {
      std::ranges::move(std::get<WantedIndexes>(job).indexes, std::back_inserter(unbuilt_));
    }
  }
  Result<void> written = write(std::move(writer));
  if (written && !waiting.empty()) written = publish();
  for (Transient* one : waiting) one->done(written);
}

bool Committer::must_publish() const {
  return unpublished_.size() >= kUnpublishedMax ||
         (!unpublished_.empty() && publish_after_.contains(unpublished_.back()->number));
}

// The first block after block 0 or a snapshot shows whether the channel began under Fabric. If so, Fabric's rules apply
// from that block on.
Result<ValidatedBlock> Committer::validate(NextBlock& next, std::unique_ptr<BlockChecks> checks) {
  const LedgerHead& head = state_.view->head;
  ChannelState channel = state_;
  if (head.height == std::max<std::uint64_t>(1, state_.view->first_block)) {
    const Origin origin = origin_of(began_under_fabric(next.block, *channel.config), follows_couchdb_);
    channel.config = TRY(ChannelConfig::from(channel.config->id, channel.config->tree, origin));
    channel.definitions = TRY(Definitions::read(channel.view, *channel.config, own_msp_id_));
  }
  const bool follows = next.block.header.number == head.height && next.block.header.previous_hash == head.hash;
  if (!next.is_trusted || !follows) TRY(check_block(next.block, channel, cache_));
  const CommitSummary recorded = next.imported ? summary_in(next.block) : CommitSummary();
  if (!checks || checks->config() != channel.config)
    checks = std::make_unique<BlockChecks>(next.block.data->envelopes, channel.config, cache_, runtime_);
  auto validated = TRY(validate_block(std::move(next.block), *checks, channel, cache_));
  if (next.imported)
    if (const std::string difference = describe_difference(recorded, summary_in(validated.block)); !difference.empty())
      return fail(Code::refused, "the source has {}", difference);
  if (channel.config->origin != state_.config->origin) state_ = std::move(channel);
  imported_ = std::move(next.imported);
  return validated;
}

void Committer::start_next_checks() {
  if (blocks_.empty() || !blocks_.front().block.data) return;
  next_checks_ = std::make_unique<BlockChecks>(blocks_.front().block.data->envelopes, state_.config, cache_, runtime_);
  next_checks_->start_in_background();
}

void Committer::drop_blocks() {
  next_checks_.reset();
  blocks_.clear();
}

Result<bool> Committer::commit_next() {
  TRY(refresh());
  if (is_halted_) {
    drop_blocks();
    validated_.reset();
    return true;
  }
  if (!validated_) {
    NextBlock next = std::move(blocks_.front());
    blocks_.pop_front();
    auto checks = std::move(next_checks_);
    if (next.block.header.number < state_.view->head.height) return true;
    start_next_checks();
    auto validated = validate(next, std::move(checks));
    if (!validated) {
      drop_blocks();
      routes_.rejected(validated.error());
      return true;
    }
    validated_ = std::move(*validated);
    auto wanted = imported_ ? std::vector<PrivateRef>() : missing_private_data();
    waits_until_ms_ = wanted.empty() ? 0 : runtime_.steady_ms() + kFetchTimeoutMs;
    if (!wanted.empty()) routes_.fetch(std::move(wanted));
  }
  if (runtime_.steady_ms() < waits_until_ms_) return false;
  const ViewPtr view = state_.view;
  LedgerWriter writer(*view);
  add_changes(*validated_, *state_.definitions, own_msp_id_, writer);
  if (imported_)
    for (const auto& [ref, write] : *imported_)
      if (state_.definitions->is_member(ref.scope, own_msp_id_)) writer.add_missing(ref, write);
  OutcomePtr outcome = add_block(*validated_, view->head, state_.config->origin, writer);
  TRY(write(std::move(writer)));
  unpublished_.push_back(std::move(outcome));
  if (validated_->next_config) state_.config = validated_->next_config;
  has_old_definitions_ |= validated_->next_config || std::ranges::any_of(validated_->changes, [](const Change& one) {
                            return one.key.scope.chaincode == kLifecycle;
                          });
  validated_.reset();
  return true;
}

std::vector<PrivateRef> Committer::missing_private_data() const {
  RowReader reader(*state_.view);
  std::vector<PrivateRef> refs;
  for (const Change& change : validated_->changes) {
    if (!change.key.scope.is_private() || !change.writes_value || change.is_purge) continue;
    if (!state_.definitions->find(change.key.scope)->organisations.contains(own_msp_id_)) continue;
    if (PrivateRef ref = validated_->ref_of(change); !reader.bytes(row_key(RowTag::transient, ref)))
      refs.push_back(std::move(ref));
  }
  return refs;
}

// Indexes one batch per call, between blocks. Writes keep an index up to date from its first batch on.
Result<void> Committer::build_indexes() {
  if (auto read = refresh(); !read || unbuilt_.empty()) return read;
  const ViewPtr view = state_.view;
  const auto known = std::ranges::find(view->indexes, index_id(unbuilt_.back()), index_id);
  const Index& index = known == view->indexes.end() ? unbuilt_.back() : *known;
  LedgerWriter writer(*view);
  const bool is_ready = index.is_ready || writer.build_more(index, kIndexRowsPerBatch);
  auto written = write(std::move(writer));
  has_old_indexes_ = true;
  if (written && is_ready) unbuilt_.pop_back();
  return written;
}

Result<void> Committer::write(LedgerWriter writer) {
  const auto batch = TRY(std::move(writer).finish());
  if (batch.empty()) return {};
  TRY(state_.view->store->write(batch, false));
  is_unsynced_ = has_old_view_ = true;
  return {};
}

Result<void> Committer::write_old_blocks(const kv::WriteBatch& rows) {
  TRY(state_.view->store->write(rows, false));
  is_unsynced_ = has_old_view_ = has_old_indexes_ = true;  // A view reads its first block together with the indexes.
  return publish();
}

Result<void> Committer::refresh() {
  if (has_old_view_) {
    state_.view = TRY(LedgerView::of(state_.view->store, has_old_indexes_ ? nullptr : state_.view.get()));
    has_old_view_ = has_old_indexes_ = false;
  }
  if (has_old_definitions_) {
    state_.definitions = TRY(Definitions::read(state_.view, *state_.config, own_msp_id_));
    has_old_definitions_ = false;
  }
  return {};
}

Result<void> Committer::publish() {
  if (!is_unsynced_) return {};
  TRY(refresh());
  TRY(state_.view->store->write({}, true));
  is_unsynced_ = false;
  routes_.published(state_, std::exchange(unpublished_, {}));
  return {};
}

}  // namespace hanse::fabric
