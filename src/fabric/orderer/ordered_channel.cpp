// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/ordered_channel.hpp"

#include <algorithm>

#include "fabric/consenter/rows.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"
#include "protocol/release_window.hpp"

namespace hanse::fabric {
namespace {

constexpr std::array<std::uint8_t, 1> kJoinedWithKey{orderer_rows::kJoinedWithTag};
constexpr TimeMs kOpenAgainMs = 5'000, kRetryIntervalMs = 1'000, kNoQuorumTimeoutMs = 3'000;
constexpr TimeMs kHangsAfterMs = 8'000;  // Consenters report their height even when idle.
constexpr int kHistoryRoundsMax = 2;     // For the configurations, and then for one more block.

}  // namespace

OrderedChannel::OrderedChannel(OrdererContext& context, std::string id)
    : context_(context),
      id_(std::move(id)),
      log_(context.service.log.with("orderer", id_)),
      clock_(context.runtime.steady_ms(), context.runtime.wall_ms()) {}

Result<void> OrderedChannel::open(const Block* joined_with) {
  store_ = TRY(context_.service.databases.open(context_.folder, id_));
  kv::WriteBatch batch;
  if (joined_with) batch.put(kJoinedWithKey, as_bytes(encode(*joined_with)));
  TRY(store_->write(batch, true));
  if (joined_with) TRY(save_identity());
  may_be_copy_ = TRY(may_be_copy());
  const auto row = TRY(store_->get(kJoinedWithKey));
  const auto has_import = TRY(OrderedBlocks::has_import(*store_));
  if (!row && has_import)
    return fail(Code::not_found, "the import is not finished; stop the node and run `hanse migrate import-orderer`");
  if (!row) return fail(Code::not_found, "joining the channel was interrupted");
  const auto block = TRY(decode<Block>(as_text(*row)));
  const auto config = TRY(ChannelConfig::from(block));
  const auto has_begun = TRY(OrderedBlocks::has_begun(*store_));
  TRY(check_store_name(id_, config->id));
  joined_with_ = block;
  joined_config_ = config;
  if (!has_begun && has_import) open_links({});
  if (!has_begun && (has_import || block.header.number > 0)) return {};
  if (!has_begun) TRY(OrderedBlocks::begin(*store_, block, context_.runtime.wall_ms()));
  return start_consenter();
}

Result<void> OrderedChannel::start_consenter() {
  const ConsenterRoutes routes{
      [this](const std::optional<NodeId>& to, BytesView message) { links_->send(to, message); },
      [this](SyncPoint point) { syncs_->push_answer(SyncPoint(point)); }, [this] { wake_followers(); }};
  const group::GroupLimits limits{.pool = {.bytes_max = context_.service.databases.memory().pool_bytes}};
  consenter_ = TRY(
      Consenter::open(*store_, context_.keys, context_.service.signatures.cache(), limits, routes, log_, may_be_copy_));
  open_links(consenter_->blocks().base());
  syncs_.emplace(0).start(context_.runtime, node::StrandKind::sync, [this] { return sync_once(); });
  had_quorum_ms_ = context_.runtime.steady_ms();
  log_.info("opened the channel at height {}; consensus: {}", height(), config()->describe_consensus());
  consenter_->start();
  tick();
  return {};
}

void OrderedChannel::open_links(const ChannelBase& base) {
  links_.emplace(context_.dialer, log_, base, [this](const NodeId& peer, bool is_connected) {
    if (is_connected) heard_ms_[peer] = context_.runtime.steady_ms();
    if (consenter_) consenter_->on_peer(peer, is_connected);
  });
}

// Starts the fetch and returns true if the other consenters report a later base. A
// consenter that has voted must keep its votes, unless it joined with a later block and is still at block 0: it may
// have been the only consenter there, and so have elected itself.
Result<bool> OrderedChannel::fetch_later_base() {
  if (consenter_ && !consenter_->is_unused() && !(joined_config_ && height() == 1)) return false;
  const ConfigPtr known = joined_config_ ? joined_config_ : config();
  auto reported = links_->later_base(*known);
  if (!reported) return false;
  log_.info("fetching blocks up to {}, at which the other consenters took over the channel", reported->base.number);
  stop_consenter();
  joined_config_ = known;
  auto import = TRY(BlockImport::open(*store_, id_));
  fetch_.emplace(std::move(import), std::move(*reported), known, context_.dialer, context_.keys.identity,
                 context_.service.signatures.cache());
  return true;
}

Result<void> OrderedChannel::continue_fetch() {
  const auto is_done = TRY(fetch_->tick(context_.runtime.steady_ms(), context_.runtime.wall_ms()));
  failure_ = fetch_->describe();
  if (!is_done) return {};
  fetch_.reset();
  return start_consenter();
}

// Prepares a store that has no consenter yet.
Result<void> OrderedChannel::onboard() {
  if (fetch_) return continue_fetch();
  if (!links_) {
    request_genesis();
    return {};
  }
  failure_ = "waiting for the other consenters to report the block at which they took over the channel";
  links_->update({joined_config_}, context_.keys.voter(*joined_config_).identity().key_id,
                 context_.runtime.steady_ms());
  TRY(fetch_later_base());
  return {};
}

void OrderedChannel::close() {
  if (!store_) return;
  stop_consenter();
  fetch_.reset();
  store_.reset();
}

void OrderedChannel::stop_consenter() {
  if (consenter_ && !consenter_->failure()) consenter_->stop();
  if (syncs_) syncs_->stop();
  if (consenter_ && store_->write({}, true)) store_->settle();
  ++generation_;
  links_.reset();
  syncs_.reset();
  consenter_.reset();
  for (const auto& known : std::exchange(incoming_, {}))
    if (const GrpcStreamPtr stream = known.lock())
      stream->finish({GrpcCode::unavailable, "the remote orderer stopped the channel"});
  has_reached_quorum_ = false;
  if (const auto self = weak_from_this().lock(); self && !submissions_.empty())
    context_.service.loop.post([self] { self->flush_submissions(); });
  wake_followers();
}

void OrderedChannel::begin_handover() {
  flush_submissions();
  is_shutting_down_ = true;
  if (consenter_) consenter_->begin_handover();
}

bool OrderedChannel::has_handed_over() const { return !consenter_ || consenter_->status().has_handed_over; }

void OrderedChannel::fail_with(const Error& error) {
  if (std::exchange(failure_, error.text) != error.text) log_.error("channel stopped, will retry: {}", error.text);
  is_disk_failing_ = error.code == Code::io;
  const bool was_open = store_ != nullptr;
  close();
  due_ms_ = context_.runtime.steady_ms() + kOpenAgainMs;
  if (!was_open) return;
  // The next consenter repeats the votes in its records without another sync, so the standby must have them first.
  awaits_standby_ = true;
  context_.service.databases.when_replicated([weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->awaits_standby_ = false;
  });
}

std::chrono::milliseconds OrderedChannel::sync_once() {
  std::vector<SyncPoint> points;
  syncs_->take_all(points);
  if (points.empty()) return node::kUntilWoken;
  context_.service.loop.post(
      [weak = weak_from_this(), generation = generation_, point = points.back(), synced = store_->write({}, true)] {
        const auto self = weak.lock();
        if (self && self->generation_ == generation) synced ? self->on_synced(point) : self->fail_with(synced.error());
      });
  return node::kAtOnce;
}

// Votes wait for the standby as well as for the disk, so that the standby can never contradict them.
void OrderedChannel::on_synced(const SyncPoint& point) {
  context_.service.databases.when_replicated([weak = weak_from_this(), generation = generation_, point] {
    if (const auto self = weak.lock(); self && self->generation_ == generation) self->consenter_->on_synced(point);
  });
}

void OrderedChannel::tick() {
  if (has_forked_) return;
  const TimeMs steady_ms = context_.runtime.steady_ms();
  if (const auto outage = context_.keys.identity.outage()) {
    fail_with(*outage);
    due_ms_ = steady_ms;  // The token has its own probes, so the channel can resume as soon as one succeeds.
    return;
  }
  if (!consenter_) {
    if (steady_ms < due_ms_ || awaits_standby_) return;
    due_ms_ = steady_ms + kRetryIntervalMs;
    if (const auto opened = store_ ? onboard() : open(nullptr); !opened) fail_with(opened.error());
    return;
  }
  if (consenter_->failure()) return fail_with(Error(*consenter_->failure()));
  if (joined_config_ && height() > joined_with_->header.number) {
    const auto header = opened_block(joined_with_->header.number);
    if (!header) return fail_with(header.error());
    if (hash_of(header->header) != hash_of(joined_with_->header))
      return fail_with(
          {Code::wrong_genesis, "the fetched blocks do not match the join block; remove the channel and join again"});
    joined_config_.reset();
    is_stale_ = false;
  }
  if (may_be_copy_ && !consenter_->may_be_copy() && !joined_config_)
    if (const auto saved = save_identity(); !saved) {
      fail_with(saved.error());
      return;
    }
  failure_ = is_stale_ ? "its database is out of date; fetching the newer blocks from the other consenters" : "";
  std::vector configs{config()};
  if (joined_config_) configs.push_back(joined_config_);
  links_->update(configs, consenter_->self(), steady_ms);
  for (const ClientPtr& client : links_->take_rejecting(steady_ms)) send_history(client, {}, kHistoryRoundsMax);
  if (const auto is_fetching = fetch_later_base(); !is_fetching || *is_fetching) {
    if (!is_fetching) fail_with(is_fetching.error());
    return;
  }
  if (links_->connected_count() + 1 >= quorum_weight(config()->consensus, config()->consenters.size())) {
    had_quorum_ms_ = steady_ms;
    has_reached_quorum_ = true;
  }
  const TimeMs now_ms = clock_.now(steady_ms, context_.runtime.wall_ms());
  consenter_->on_tick(now_ms, clock_.overshoot());
  ticked_ms_ = steady_ms;
  submit_recovery_envelope(steady_ms);
  flush_submissions();
}

void OrderedChannel::submit_recovery_envelope(TimeMs steady_ms) {
  const ChannelConfig& current = *config();
  if (current.consensus == ConsensusKind::raft || !consenter_->may_have_voted()) return;
  const group::GroupStatus core = consenter_->status();
  if (core.condition != group::Condition::votes_lost || core.restore_awaits || core.syncing || core.pending > 0 ||
      consenter_->may_be_copy() || voters().size() < quorum_weight(current.consensus, current.consenters.size()))
    return;
  if (const auto envelope = recovery_.take(current, context_.keys.identity, height(), steady_ms))
    submit({encode(*envelope), [](const Result<void>&) {}});
}

void OrderedChannel::request_genesis() {
  const auto& consenters = joined_config_->consenters;
  const std::string& address = consenters[genesis_tries_++ % consenters.size()].address;
  const auto client = context_.dialer.client(address, joined_config_->tls_authorities(joined_config_->orderers));
  if (!client) {
    failure_ = client.error().text;
    return;
  }
  const Envelope seek =
      seek_envelope(context_.keys.identity, id_, context_.dialer.certificate_hash(), seek_blocks(0, 0));
  (*client)->call(kOrdererDeliver, encode(seek), std::chrono::seconds(10),
                  [weak = weak_from_this(), generation = generation_, address](const net::GrpcAnswer& answer) {
                    const auto self = weak.lock();
                    if (!self || self->generation_ != generation || self->links_) return;
                    const auto response = answer ? decode<DeliverResponse>(*answer)
                                                 : fail(Code::unreachable, "{}", answer.error().message);
                    const auto genesis = response ? decode<Block>(response->block.value_or("")) : pass(response);
                    const auto config = genesis ? ChannelConfig::from(*genesis) : pass(genesis);
                    if (!config || (*config)->id != self->id_ || genesis->header.number != 0) {
                      self->failure_ =
                          fmt::format("cannot fetch block 0 from {}: {}", address,
                                      response ? name_of(response->status.value_or(Status())) : response.error().text);
                      return;
                    }
                    // Only a channel that began under Fabric can have a first configuration that Hanse cannot order.
                    if (!(*config)->orderable) {
                      self->open_links({});
                      return;
                    }
                    auto begun = OrderedBlocks::begin(*self->store_, *genesis, self->context_.runtime.wall_ms());
                    if (begun) begun = self->start_consenter();
                    if (!begun) self->fail_with(begun.error());
                  });
}

Result<std::string> OrderedChannel::block(std::uint64_t number) const {
  if (number >= height()) return fail(Code::not_found, "no such block number [{}] in index", number);
  return consenter_->blocks().block(number);
}

Result<Block> OrderedChannel::opened_block(std::uint64_t number) const {
  return number < height() ? consenter_->opened_block(number) : BlockSource::opened_block(number);
}

// The consenters confirm each other's heads as the sealers of a group do, so half of four suffice.
HeadReport OrderedChannel::head_report() const {
  if (!consenter_ || joined_config_) return HeadReport::unconfirmed(height());
  const group::HeadAge age = consenter_->status().head_age.after(context_.runtime.steady_ms() - ticked_ms_);
  if (!age.is_current()) return HeadReport::unconfirmed(height());
  return {height(), static_cast<std::uint64_t>(std::max<TimeMs>(*age.trusted_ms, 0))};
}

bool OrderedChannel::has_heard(const NodeId& consenter) const {
  const auto heard = heard_ms_.find(consenter);
  return heard != heard_ms_.end() && context_.runtime.steady_ms() - heard->second < kHangsAfterMs;
}

// Other consenters identify this orderer only by its TLS key.
bool OrderedChannel::has_named_tls_key() const {
  const auto& consenters = config()->consenters;
  return consenters.size() == 1 ||
         std::ranges::count(consenters, context_.keys.tls.identity().key_id, &ConsenterEntry::tls_key) > 0;
}

bool OrderedChannel::is_ordering() const {
  return consenter_ && !joined_config_ && context_.runtime.steady_ms() - had_quorum_ms_ < kNoQuorumTimeoutMs &&
         context_.keys.votes_in(*config()) && has_named_tls_key();
}

std::vector<NodeId> OrderedChannel::voters() const {
  if (!is_ordering()) return {};
  const group::GroupStatus core = consenter_->status();
  std::vector<NodeId> all;
  if (core.condition != group::Condition::votes_lost) all.push_back(consenter_->self());
  for (const ConsenterEntry& one : config()->consenters) {
    // Until its first status arrives, a consenter may or may not be voting.
    const auto peer = std::ranges::find(core.peers, one.vote_key, &PeerHead::node);
    const bool has_reported = peer != core.peers.end() && !peer->header.is_zero();
    if (has_reported && std::ranges::count(core.silent, one.vote_key) == 0 && has_heard(one.vote_key))
      all.push_back(one.vote_key);
  }
  return all;
}

std::vector<NodeId> OrderedChannel::non_voters() const {
  if (!consenter_) return {};
  group::GroupStatus core = consenter_->status();
  if (core.condition == group::Condition::votes_lost) core.silent.push_back(consenter_->self());
  return std::move(core.silent);
}

OrderingStatus OrderedChannel::status() const {
  const ConfigPtr known = joined_config_ ? joined_config_ : config();
  if (!known) return {"other", "failed", failure_, is_disk_failing_};
  const bool is_consenter = context_.keys.votes_in(*known);
  const std::string relation = is_consenter ? "consenter" : "follower";
  if (!store_) return {relation, "failed", failure_, is_disk_failing_};
  if (!is_consenter) return {relation, "inactive", "this orderer's certificate is not in the channel's consenter set"};
  if (joined_config_) return {relation, "onboarding", failure_};
  if (const std::string halted = consenter_->status().halt_reason; !halted.empty()) return {relation, "failed", halted};
  if (!has_named_tls_key())
    return {relation, "inactive", "this orderer's TLS certificate is not in the channel's consenter set"};
  return {relation, "active",
          is_ordering() ? ""
                        : fmt::format("no quorum: only {} of {} consenters are connected",
                                      links_->connected_count() + 1, known->consenters.size())};
}

// Submissions from one iteration of the loop are batched.
void OrderedChannel::submit(Consenter::Submission submission) {
  if (is_shutting_down_) {
    submission.reply(fail(Code::unreachable, "this orderer is shutting down; submit to another orderer"));
    return;
  }
  submissions_.push_back(std::move(submission));
  if (submissions_.size() > 1) return;
  context_.service.loop.post([self = shared_from_this()] { self->flush_submissions(); });
}

// An orderer that was removed while it was down still finds itself in its configuration, but the others reject its
// connections. It would lose what it accepted, so after a start it holds submissions until it has reached a quorum.
// A possible copy holds them too, because they must not be in the pool if it learns that it is out of date.
void OrderedChannel::flush_submissions() {
  if (submissions_.empty() || (is_ordering() && (!has_reached_quorum_ || consenter_->may_be_copy()))) return;
  auto all = std::exchange(submissions_, {});
  if (is_ordering()) {
    consenter_->submit(std::move(all));
    return;
  }
  const OrderingStatus current = status();
  for (auto& one : all)
    one.reply(
        fail(Code::unreachable, "the channel's status on this orderer is {}: {}", current.status, current.problem));
}

void OrderedChannel::accept_link(const GrpcStreamPtr& stream) {
  if (!consenter_) {
    stream->finish({GrpcCode::unavailable, "the remote orderer is not running the channel yet"});
    return;
  }
  const auto from = links_->consenter_with(stream->peer());
  if (!from)
    return stream->finish(
        {GrpcCode::permission_denied, "this orderer's TLS certificate is not in the remote consenter set"});
  stream->mark_as_link();
  links_->dial_soon(*from);
  std::erase_if(incoming_, [](const auto& one) { return one.expired(); });
  incoming_.push_back(stream);
  const ChannelBase& base = consenter_->blocks().base();
  stream->send(
      encode(LinkResponse{kProtocolVersion, base.number, std::string(base.number > 0 ? as_text(base.hash) : "")}));
  context_.service.loop.post([weak = weak_from_this(), stream] {
    if (!stream->is_open()) return;
    stream->on_message = [weak, stream](const std::string& message) {
      const auto self = weak.lock();
      const auto sender = self && self->consenter_ ? self->links_->consenter_with(stream->peer()) : std::nullopt;
      if (!sender) return stream->finish({GrpcCode::permission_denied, "this orderer is no longer a consenter"});
      self->heard_ms_[*sender] = self->context_.runtime.steady_ms();
      const auto features = self->consenter_->on_message(*sender, as_bytes(message));
      if (!features) return;
      if (const auto checked = check_peer_features(stream->peer().name(), *features); !checked)
        stream->finish({GrpcCode::failed_precondition, checked.error().text});
    };
  });
}

}  // namespace hanse::fabric
