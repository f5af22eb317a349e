// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The group thread: inbox, time, steps. What the steps ask for is carried out in carry_out.cpp.
#include "node/group/group_host.hpp"

#include <algorithm>

#include "access/port/sender_scope.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/plant.hpp"
#include "codec/tars.hpp"
#include "node/group/admission/change_risks.hpp"
#include "node/group/group_host_private.hpp"
#include "node/group/restore.hpp"
#include "protocol/transactions/any_sender.hpp"
#include "scheduling/group/startup_check.hpp"

namespace hanse::node {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t kInboxMax = 50'000;
constexpr std::size_t kPeerBytesMax = 32u << 20;  // then no more are taken; the last messages may go beyond
constexpr TimeMs kTickMs = 10;                    // while something is going on
constexpr TimeMs kIdleTickMs = 100;
constexpr TimeMs kActiveForMs = 2'000;  // after the last event
constexpr TimeMs kFreshMs = 5;          // the core's time may be that old when it handles an event
constexpr TimeMs kExpireMs = 100;       // what is in no hurry is looked after that often
constexpr TimeMs kIsolatedMs = 10'000;  // A node that reaches no member for this long listens to other peers.
constexpr TimeMs kSubmitPatienceMs = 10'000;
constexpr TimeMs kPatienceMsMax = 600'000;  // of those who wait for receipts and news

// Members tell one another how far they are also when nothing happens. An empty block falls due without an event.
bool confirms_rest(const group::PeerMessage& message, const group::GroupStatus& own, const GroupConfig& config) {
  const auto* theirs = std::get_if<group::SyncStatus>(&message);
  return theirs && theirs->number <= own.appended && own.in_view && own.pending == own.queued &&
         config.empty_blocks == 0;
}

ClientWaiters::SubmitReply with_sender(const Transaction& tx, ClientWaiters::SubmitReply reply) {
  return [key = port::SenderScope::key_of(tx.encoded), sender = tx.sender,
          reply = std::move(reply)](Result<Hash> hash) mutable {
    const port::SenderScope scope(key, sender);
    reply(std::move(hash));
  };
}

// Rebuilding the tries from a remote store is slow, so its checkpoints are frequent.
std::function<ledger::CheckpointPolicy()> checkpoint_policy(const GroupHostConfig& config,
                                                            const ledger::Ledger& ledger) {
  if (!config.has_remote_store) return [] { return ledger::CheckpointPolicy(); };
  constexpr BlockNumber kBlocksRedoneByStandby = 64;  // The node does not vote meanwhile.
  ledger::CheckpointPolicy policy{.unsaved_bytes_max = config.trie_bytes_max};
  if (config.has_warm_standby) policy.blocks_max = kBlocksRedoneByStandby;  // The function is set in every pair.
  // Half of a remote store's buffer is left to the blocks. A buffered entry takes up to twice its size.
  return [&ledger, policy, half = config.write_buffer_bytes / 2] {
    ledger::CheckpointPolicy now = policy;
    now.batch_bytes_max = (half - std::min(half, ledger.memory().write_buffer_bytes)) / 2;
    return now;
  };
}

Result<std::unique_ptr<ledger::Ledger>> open_ledger(const GroupHostConfig& config, std::unique_ptr<kv::KvStore> store,
                                                    TimeMs now_ms, std::unique_ptr<ledger::TrieRows> warm_tries) {
  const auto checkpoint = TRY(store->get(key_of(ledger::Tag::saved_tries)));
  const bool has_tries = checkpoint || config.genesis.config.features.has(Feature::state_trie);
  const std::size_t for_tries = has_tries ? config.state_cache_bytes : 0;
  auto opened = TRY(ledger::Ledger::open(std::move(store), config.genesis, {config.history_blocks, config.history_s},
                                         config.latest_rows_bytes_max + config.state_cache_bytes - for_tries, now_ms,
                                         config.trie_bytes_max + for_tries, std::move(warm_tries)));
  opened->set_checkpoint_policy(checkpoint_policy(config, *opened));
  if (checkpoint && for_tries > 0 && !config.has_remote_store) opened->preload_tries();
  return opened;
}

}  // namespace

GroupHost::Impl::Impl(GroupHostConfig given, std::unique_ptr<ledger::Ledger> opened, Runtime& runtime,
                      Registry& registry, const Log& log)
    : CoreHost(log.with("group", given.genesis.config.group_id)),
      config(std::move(given)),
      name{config.genesis.config.suite, config.genesis.config.chain_id, config.genesis.config.group_id},
      self(config.key.public_key),
      runtime(runtime),
      log(log.with("group", config.genesis.config.group_id)),
      metrics(registry, config.genesis.config.group_id),
      ledger(std::move(opened)),
      bodies(config.spare_bodies_bytes_max),
      waiters(config.waiters_max),
      inbox(kInboxMax),
      clock(runtime.steady_ms(), runtime.wall_ms()),
      jobs(runtime.jobs()),
      client_jobs(runtime.client_jobs()),
      news_jobs(runtime.client_jobs()),
      peers(self, *ledger, bodies, hints, *jobs, metrics.peer_bytes_out, this->log),
      headers(config.key, device_requests, *ledger, peers, *jobs, metrics.dropped_messages,
              [this](CheckedHeaders checked) { inbox.push_answer(std::move(checked)); }),
      monitor(config.key, *ledger, bodies, peers, runtime, metrics, this->log) {
  if (config.is_placeholder) monitor.mark_as_placeholder();
  if (config.key.device)
    device_votes.emplace(config.key, device_requests, registry, metrics.labels,
                         [this](VoteSigned answer) { inbox.push_answer(std::move(answer)); });
}

void GroupHost::Impl::share_memory(const GroupConfig& of_group) {
  const std::size_t all = config.spare_bodies_bytes_max;
  if (of_group.features.has(Feature::state_trie))
    bodies.bound_spare(all - std::min(config.trie_bytes_max, all - all / 4));
}

void GroupHost::Impl::start(Network given) {
  if (config.key.device) config.key.device->watch();
  peers.connect(std::move(given));
  writer = std::make_unique<Writer>(
      *ledger, runtime,
      WriterCallbacks{
          [this](std::span<const ExecutedPtr> blocks) { published(blocks); },
          [this](std::uint64_t ticket, BlockNumber appended) { inbox.push_answer(Durable{ticket, appended}); },
          [this](const std::optional<Error>& error) { monitor.set_write_error(error); }},
      log);
  execution = std::make_unique<Execution>(
      runtime, [this](ExecutedPtr one) { inbox.push_answer(std::move(one)); }, log, config.executors);
  start_incoming();
  inbox.start(runtime, StrandKind::group, [this] { return turn(); });
}

// What these two bring was paid for: they wait while the group thread is behind, and drop what comes when they are
// full.
void GroupHost::Impl::start_incoming() {
  const auto core_is_behind = [this] { return inbox.full() || peer_bytes > kPeerBytesMax; };
  const auto pool_full = [this] { return pool_is_full.load(); };
  const auto to_core = [this](group::Event event) { tell_core(std::move(event)); };
  const auto check_risks = [this](const Transaction& tx) {
    std::unique_lock lock(status_mutex);
    MemberFacts facts{config.key.public_key, core_status.peers, core_status.silent};
    if (core_status.condition == group::Condition::halted || ordering::is_silent(core_status.condition))
      facts.non_voting.push_back(facts.self);
    lock.unlock();
    return check_change_risks(tx, *ledger->view(), facts, runtime.wall_ms());
  };
  admission = std::make_unique<Admission>(name.suite, *ledger, bodies, hints, runtime, metrics,
                                          AdmissionRoutes{core_is_behind, pool_full, to_core, check_risks}, log,
                                          config.executors);
  incoming = std::make_unique<Incoming>(
      name,
      IncomingRoutes{
          core_is_behind,
          [this] {
            const std::lock_guard lock(status_mutex);
            return Settled{core_status.epoch, core_status.view, core_status.decided, core_status.prepared};
          },
          [this](std::size_t bytes) { peer_bytes += bytes; }, to_core,
          [this](AdmissionJob job) {
            if (!admission->push(std::move(job))) metrics.dropped_messages.add();
          },
          [this](const NodeId& from, const group::BodyRequest& request) { peers.serve_bodies(from, request); },
          [this](const NodeId& from, SignedHeaders received) {
            inbox.push_answer(HeadersReceived{from, std::move(received)});
          }},
      runtime, metrics.dropped_messages, log);
}

void GroupHost::Impl::stop() {
  device_requests.close();
  incoming.reset();
  if (admission) admission->stop();  // the group thread still gives it work
  inbox.stop();
  list_pool();
  if (writer) {  // the first time, if it ever ran
    core->stop(effects);
    flush_effects();
  }
  admission.reset();
  execution.reset();
  writer.reset();
  // A standby that has its own tries takes over next. A last checkpoint would only keep it waiting.
  if (!config.has_warm_standby || !config.has_warm_standby()) ledger->settle();
  jobs->wait();
  client_jobs->wait();
  news_jobs->wait();
}

milliseconds GroupHost::Impl::turn() {
  bool stepped = tick_if_due();
  if (!std::exchange(core_started, true)) {
    core->start(effects);
    flush_effects();
    stepped = true;
  }
  peer_bytes = 0;  // before: what comes in between counts once more
  inbox.take_all(inputs);
  for (Input& input : inputs) std::visit([this](auto& one) { take(one); }, input);
  stepped |= !inputs.empty();
  inputs.clear();
  for (; !own_votes.empty(); own_votes.pop_front()) step(own_votes.front());
  if (runtime.steady_ms() >= list_pool_at_ms) list_pool();
  if (stepped) publish_status();
  if (stepped) claim_seat();
  return milliseconds(ticked_ms - active_ms < kActiveForMs ? kTickMs : kIdleTickMs);
}

// A node that could not vote leaves the seat to the next candidate, and so does one whose key gives no VRF.
void GroupHost::Impl::claim_seat() {
  if (config.key.device) return;
  if (core_status.self || core_status.syncing || ordering::is_silent(core_status.condition)) return;
  const auto view = ledger->view();
  if (view->config().epoch != core_status.epoch) return;
  if (auto claim = seat_claims.due(view->config(), view->head().number, config.key, ticked_ms))
    peers.send_to_sealers(std::move(claim));
}

bool GroupHost::Impl::tick_if_due() {
  const TimeMs now = clock.now(runtime.steady_ms(), runtime.wall_ms());
  if (now - ticked_ms < kFreshMs) return false;
  ticked_ms = now;
  ticked_steady_ms = runtime.steady_ms();
  const bool is_deaf =
      config.may_be_copy && core_status.startup_target && misses_peers(ledger->view()->config(), self, peers.facts());
  step(group::Tick{now, clock.overshoot(), is_deaf});
  if (now - expired_ms >= kExpireMs) {
    expired_ms = now;
    monitor.tick(now, core_status);
    const TimeMs steady_ms = runtime.steady_ms();
    if (!member_seen_ms || !peers.is_isolated()) member_seen_ms = steady_ms;
    is_isolated = steady_ms - *member_seen_ms >= kIsolatedMs;
    if (device_votes) device_votes->publish_metrics();
    waiters.expire(runtime.steady_ms());
    post_replies(subscribers.expire(runtime.steady_ms()));
    execute_those_that_waited();
    headers.exchange();
    index_logs();
  }
  return true;
}

void GroupHost::Impl::step(const group::Event& event) {
  core->step(event, effects);
  flush_effects();
}

void GroupHost::Impl::take(group::Event& event) {
  const auto* from_peer = std::get_if<group::PeerReceived>(&event);
  if (!from_peer || !confirms_rest(from_peer->message, core_status, ledger->view()->config())) active_ms = ticked_ms;
  step(event);
  if (from_peer && std::holds_alternative<group::BlockReply>(from_peer->message)) execute_those_that_waited();
}

void GroupHost::Impl::take(Durable& durable) {
  if (durable.ticket != 0) on_durable(durable.ticket);
  while (!appending.empty() && appending.begin()->first <= durable.appended) {
    const ExecutedPtr block = std::move(appending.begin()->second);
    const BlockNumber number = appending.begin()->first;
    appending.erase(appending.begin());
    release_bodies(*block);
    std::erase_if(executed, [number](const auto& one) { return one.second->proposal.head.number <= number; });
    step(group::Appended{number});
    // Also when a step behind the others; far behind, nobody waits for it.
    if (is_sealer(*block->config, self) && number + HeaderSignatures::kWindow > core_status.highest_known)
      headers.sign_later(number, block->block.header_hash);
  }
}

void GroupHost::Impl::take(ExecutedPtr& done) {
  if (executing.erase(done->hash) == 0) return;  // given up meanwhile
  executed[done->hash] = done;
  if (PLANTED(told_at_execution)) waiters.published(*done);
  step(group::Executed{summary_of(*done)});
}

void GroupHost::Impl::take(PoolQuestion& question) {
  if (question.sender) question.reply(std::make_shared<const txpool::Waiting>(core->waiting(question.sender)));
  else awaiting_pool_list.push_back(std::move(question.reply));
}

// A long list takes time from consensus, so requests that follow one are answered together, a little later.
void GroupHost::Impl::list_pool() {
  constexpr std::size_t kShortListMax = 256;
  if (awaiting_pool_list.empty()) return;
  const auto all = std::make_shared<const txpool::Waiting>(core->waiting({}));
  if (all->pending.size() + all->queued.size() > kShortListMax) list_pool_at_ms = runtime.steady_ms() + kExpireMs;
  for (WaitingReply& reply : std::exchange(awaiting_pool_list, {})) reply(all);
}

void GroupHost::Impl::take(HeadersReceived& received) { headers.receive(received.from, std::move(received.headers)); }

void GroupHost::Impl::take(CheckedHeaders& checked) {
  for (auto& [number, list] : headers.add(checked)) writer->write(WriteHeaderSignatures{number, std::move(list)});
}

void GroupHost::Impl::publish_status() {
  group::GroupStatus status = core->status();
  metrics.block_number.set(static_cast<double>(status.appended));
  if (status.view != core_status.view) metrics.view_changes.add();  // core_status is written by this thread alone
  metrics.view.set(static_cast<double>(status.view));
  metrics.epoch.set(static_cast<double>(status.epoch));
  metrics.sealers.set(static_cast<double>(ledger->view()->config().sealers.size()));
  metrics.is_sealer.set(status.self ? 1 : 0);
  metrics.pending.set(static_cast<double>(status.pending));
  metrics.halted.set(status.condition == group::Condition::halted ? 1 : 0);
  metrics.is_current.set(status.head_age.is_current() ? 1 : 0);
  metrics.votes_lost.set(status.condition == group::Condition::votes_lost && !config.is_placeholder ? 1 : 0);
  metrics.inbox_size.set(static_cast<double>(inbox.size()));
  metrics.writer_size.set(static_cast<double>(writer->size()));
  metrics.execution_size.set(static_cast<double>(execution->size()));
  const auto serial_us = static_cast<std::uint64_t>(execution->serial_total() / std::chrono::microseconds(1));
  metrics.execution_serial_us.add(serial_us - metrics.execution_serial_us.value());
  // A founder that is back at a block where it was the only sealer knows nobody who has the later blocks.
  is_behind = status.syncing || (config.may_be_copy && status.startup_target) ||
              (status.condition == group::Condition::votes_lost && ledger->view()->config().sealers.size() == 1);
  const std::size_t count_max = config.limits.pool.count_max;
  pool_is_full = status.pending >= count_max - count_max / 16;  // a part of it is on its way when it fills
  const std::lock_guard lock(status_mutex);
  core_status = std::move(status);
  published_ms = ticked_steady_ms;
}

// ---------------------------------------------------------------------------------------------------------- GroupHost

GroupHost::GroupHost(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
GroupHost::~GroupHost() { stop(); }

Result<std::unique_ptr<GroupHost>> GroupHost::open(GroupHostConfig config, std::unique_ptr<kv::KvStore> store,
                                                   Runtime& runtime, Registry& metrics, const Log& log,
                                                   std::unique_ptr<ledger::TrieRows> warm_tries) {
  auto opened = TRY(open_ledger(config, std::move(store), runtime.wall_ms(), std::move(warm_tries)));
  const std::uint64_t known = Features::known().bits | config.genesis.config.features.bits;  // See kAnySender.
  if (const std::uint64_t unknown = opened->view()->config().features.bits & ~known)
    return fail(Code::newer_data, "group {} uses features that this version does not support (0x{:x}); upgrade Hanse",
                config.genesis.config.group_id, unknown);
  auto impl = std::make_unique<Impl>(std::move(config), std::move(opened), runtime, metrics, log);
  const auto saved = TRY(impl->ledger->view()->snapshot().get(key_of(ledger::Tag::saved_tries)));
  if (saved && tars::decode<ledger::SavedTries>(*saved).value_or(ledger::SavedTries()).partial)
    impl->log.info("recovered the state trie from a partly written checkpoint");
  impl->share_memory(impl->ledger->view()->config());
  auto restored = TRY(restore(*impl->ledger, impl->self, impl->bodies));
  restored.may_be_copy = impl->config.may_be_copy;
  impl->core = std::make_unique<group::GroupCore>(std::move(restored), impl->config.limits);
  impl->core_status = impl->core->status();
  return std::unique_ptr<GroupHost>(new GroupHost(std::move(impl)));
}

void GroupHost::start(Network network) { impl_->start(std::move(network)); }
void GroupHost::begin_handover() { impl_->tell_core(group::BeginHandover{}); }
void GroupHost::stop() { impl_->stop(); }

void GroupHost::on_message(const NodeId& from, Bytes message) {
  CHECK(impl_->incoming);
  if (impl_->config.is_placeholder) return;
  impl_->metrics.peer_bytes_in.add(message.size());
  impl_->incoming->push(from, std::move(message));
}
void GroupHost::on_peer(const NodeId& peer, bool connected) {
  impl_->peers.set_connected(peer, connected);
  impl_->metrics.peers.add(connected ? 1 : -1);
  impl_->log.info("{} {}", to_hex(peer).substr(0, 16), connected ? "connected" : "disconnected");
  impl_->tell_core(group::PeerChanged{peer, connected});  // beyond the bound: a session was paid for by its handshake
}

bool GroupHost::is_member(const NodeId& node) const { return impl_->peers.is_member(node) || impl_->hears_everybody(); }

std::optional<std::vector<NodeId>> GroupHost::members() const {
  if (impl_->hears_everybody()) return std::nullopt;
  const auto latest = view();
  return impl_->peers.members().all(latest->config(), latest->head().number);
}

void GroupHost::dismiss_clients() {
  impl_->waiters.close();
  impl_->client_jobs->wait();
}

void GroupHost::submit(EncodedTransaction transaction, ClientWaiters::SubmitReply reply) {
  const TimeMs now_ms = impl_->runtime.steady_ms(), until_ms = now_ms + kSubmitPatienceMs;
  // Shared by the two ends of admission, of which exactly one uses it.
  auto shared = std::make_shared<ClientWaiters::SubmitReply>(std::move(reply));
  auto decoded = [this, until_ms, shared](Result<Body> body) {
    if (!body) (*shared)(std::unexpected(body.error()));
    else
      impl_->waiters.wait_for_pool((*body)->identity, (*body)->hash, until_ms, with_sender(**body, std::move(*shared)));
  };
  AdmissionJob job = AdmitFromClient{std::move(transaction), now_ms + kRoomPatienceMs, std::move(decoded)};
  if (!impl_->admission->push(std::move(job))) (*shared)(std::unexpected(node_is_busy()));
}

void GroupHost::wait_receipt(const Hash& hash, std::uint32_t timeout_ms, ClientWaiters::ReceiptReply reply) {
  const TimeMs patience_ms = std::min<TimeMs>(timeout_ms, kPatienceMsMax);
  impl_->waiters.wait_for_receipt(hash, impl_->runtime.steady_ms() + patience_ms, std::move(reply));
}

bool GroupHost::wait_blocks(const port::WaitBlocks& request, port::ReplyTo<port::WaitBlocks>& reply) {
  const TimeMs patience_ms = std::min<TimeMs>(request.timeout_ms, kPatienceMsMax);
  return impl_->subscribers.wait_for_blocks(request.above, impl_->runtime.steady_ms() + patience_ms, reply);
}

void GroupHost::wait_transactions(const port::WaitTransactions& request, port::ReplyTo<port::WaitTransactions> reply) {
  const TimeMs now = impl_->runtime.steady_ms(), patience_ms = std::min<TimeMs>(request.timeout_ms, kPatienceMsMax);
  impl_->subscribers.wait_for_transactions(request.after, now, now + patience_ms, std::move(reply));
}

void GroupHost::waiting(const std::optional<Address>& sender, WaitingReply reply) {
  if (impl_->inbox.full()) return reply(fail(Code::rate_limited, "this node is busy: try again later"));
  // Once the strand has stopped, the core no longer changes and can be read here.
  if (Input input = PoolQuestion{sender, std::move(reply)}; !impl_->inbox.push_answer(std::move(input)))
    std::get<PoolQuestion>(input).reply(std::make_shared<const txpool::Waiting>(impl_->core->waiting(sender)));
}

void GroupHost::write_old_blocks(kv::WriteBatch rows, std::optional<BlockNumber> first_whole,
                                 std::function<void()> on_written) {
  impl_->writer->write(WriteOldBlocks{std::move(rows), first_whole, std::move(on_written)});
}

std::shared_ptr<const ledger::LedgerView> GroupHost::view() const { return impl_->ledger->view(); }
TimeMs GroupHost::wall_ms() const { return impl_->runtime.wall_ms(); }
const BodyStore& GroupHost::bodies() const { return impl_->bodies; }
const GroupHostConfig& GroupHost::config() const { return impl_->config; }
const GroupMetrics& GroupHost::metrics() const { return impl_->metrics; }
Jobs& GroupHost::client_jobs() { return *impl_->client_jobs; }
Jobs& GroupHost::news_jobs() { return *impl_->news_jobs; }
ledger::Ledger& GroupHost::ledger() { return *impl_->ledger; }
BodyStore& GroupHost::bodies() { return impl_->bodies; }

Result<void> GroupHost::append(const ExecutedPtr& block) {
  const BlockNumber number = block->block.header.number;
  kv::WriteBatch batch;
  const ordering::Commit vote{block->proposal.head.epoch, 0, number, block->hash, block->block.header_hash};
  const auto of_vote = TRY(try_sign(impl_->config.key, ordering::commit_digest(impl_->name, vote)));
  const auto of_header = TRY(try_sign(impl_->config.key, block->block.header_hash));
  const IndexedSignature signature{block->proposal.head.proposer, of_vote};
  add_block(*impl_->ledger, batch, *block, {vote.epoch, vote.view, number, vote.proposal, vote.header, {signature}});
  const std::vector<IndexedSignature> own{{block->proposal.head.proposer, of_header}};
  batch.put(ledger::key_of(ledger::Tag::header_signatures, number), tars::encode(own));
  TRY(impl_->ledger->write(batch, true));
  impl_->ledger->publish();
  impl_->release_bodies(*block);
  impl_->metrics.block_number.set(static_cast<double>(number));
  impl_->published({&block, 1});
  return {};
}

void GroupHost::tell_subscribers(std::span<const Body> taken_by_the_pool) {
  if (impl_->subscribers.pool_is_followed()) impl_->post_replies(impl_->subscribers.took(taken_by_the_pool));
}

TimeMs GroupHost::expire_subscribers() {
  impl_->post_replies(impl_->subscribers.expire(impl_->runtime.steady_ms()));
  return impl_->subscribers.next_expiry_ms();
}

GroupHost::Status GroupHost::status() const {
  const auto error = impl_->monitor.store_error();
  std::string disk_trouble = error && !is_damage(*error) ? error->text : "";
  const std::lock_guard lock(impl_->status_mutex);
  return {impl_->core_status, std::move(disk_trouble)};
}

group::HeadAge GroupHost::head_age() const {
  if (impl_->config.genesis.config.features.has(kAnySender)) return {0, 0};  // A development chain makes every block.
  const std::lock_guard lock(impl_->status_mutex);
  return impl_->core_status.head_age.after(impl_->runtime.steady_ms() - impl_->published_ms);
}

bool GroupHost::is_meeting_peers() const {
  return impl_->runtime.steady_ms() - impl_->opened_ms < group::StartupCheck::kListenMs + 2'000;
}

bool GroupHost::is_serving() const {
  const Status now = status();
  if (!view()->has_state() || (!head_age().is_current() && !is_meeting_peers())) return false;
  return now.core.condition != group::Condition::halted && !impl_->monitor.store_error() && !impl_->hears_everybody();
}

std::vector<port::Problem> GroupHost::problems() const {
  group::GroupStatus core = status().core;
  core.head_age = head_age();
  return impl_->monitor.health(core).problems;
}

std::optional<Error> GroupHost::broken_store() const { return impl_->ledger->broken(); }
Result<void> GroupHost::copy_store(const std::string& to) const { return impl_->ledger->copy_to(to); }

}  // namespace hanse::node
