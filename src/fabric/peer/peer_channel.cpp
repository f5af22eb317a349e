// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/peer_channel.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/query/couchdb_value.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kRecentMax = 16, kTicksPerProbe = 4, kTicksPerReconciliation = 20;
constexpr std::uint64_t kWorthWaitingFor = 4;  // In blocks. A peer that is further behind does not wait for them.
constexpr TimeMs kWaitMsMax = 2'000;

std::string_view name_of_rules(const ChannelConfig& config) {
  return config.rules == ValidationRules::fabric ? "fabric" : "legacy";
}

std::string list_some(std::span<const std::string> differences) {
  constexpr std::size_t kListedMax = 3;
  return fmt::to_string(fmt::join(differences.first(std::min(differences.size(), kListedMax)), "; "));
}

// Returns the peers that give chaincode other bytes for JSON values. Only block 1 shows a Hanse peer whether the
// channel began under Fabric.
std::vector<std::string> peers_with_other_reads(const PeerStatus& own, const ChannelConfig& config,
                                                const std::vector<RemotePeer>& peers) {
  std::vector<std::string> addresses;
  for (const RemotePeer& one : peers) {
    const bool reads_as_couchdb =
        one.runs_fabric() ? config.origin == Origin::fabric_with_couchdb : one.status.reads_as_couchdb;
    if (reads_as_couchdb != own.reads_as_couchdb && own.height > 1 && one.status.height > 1)
      addresses.push_back(printable(one.status.address));
  }
  return addresses;
}

}  // namespace

PeerChannel::PeerChannel(PeerContext& context, ChannelState state)
    : context_(context),
      log_(context.service.log.with("peer", state.config->id)),
      state_(std::move(state)),
      height_gauge_(context.service.metrics.gauge(
          "ledger_blockchain_height", "Height of a Fabric channel on this peer.", {{"channel", state_.config->id}})),
      diverged_gauge_(context.service.metrics.gauge(
          "hanse_channel_diverged_peers",
          "Other peers of a Fabric channel whose validation codes or commit hash differ from this peer's.",
          {{"channel", state_.config->id}})),
      current_gauge_(context.service.metrics.gauge(
          "hanse_channel_is_current",
          "1 if this peer's source of blocks has confirmed its latest block of a Fabric channel.",
          {{"channel", state_.config->id}})),
      forks_([this](std::uint64_t number) { return own_summary(number); }),
      discovery_(context, state_, log_, [this] { return status(); }),
      committer_(state_, context.msp_id(), context.follows_couchdb, context.service.signatures.cache(), context.runtime,
                 routes()),
      private_data_(context, state_, discovery_, committer_),
      snapshots_(context, state_, committer_, log_),
      puller_(context, state_, discovery_, committer_, forks_, log_) {
  log_.info("opened the channel at height {}; consensus: {}; validation rules: {}", height(),
            state_.config->describe_consensus(), name_of_rules(*state_.config));
  height_gauge_.set(static_cast<double>(height()));
  if (!context.reference_peer.empty())
    reference_.emplace(context, *this, context.reference_peer, std::bind_front(&PeerChannel::own_summary, this));
  discovery_.set_config(state_.config);
  on_packages_changed();
  puller_.tick(earlier_height());
}

CommitterRoutes PeerChannel::routes() {
  net::IoLoop* const loop = &context_.service.loop;
  return {[this, loop](ChannelState state, std::vector<OutcomePtr> outcomes) {
            loop->post([this, state = std::move(state), outcomes = std::move(outcomes)] {
              context_.service.databases.when_replicated([=, this] { on_published(state, outcomes); });
            });
          },
          [this, loop](std::vector<PrivateRef> refs) {
            loop->post([this, refs = std::move(refs)]() mutable { private_data_.fetch_for_block(std::move(refs)); });
          },
          [this, loop](const Error& why) {  // This must not overtake the earlier blocks.
            loop->post([this, why] { context_.service.databases.when_replicated([=, this] { on_rejected(why); }); });
          },
          [this, loop](std::string problem) {
            loop->post([this, problem = std::move(problem)] {
              if (std::exchange(store_problem_, problem) != problem && !problem.empty())
                log_.error("cannot commit blocks: {}", problem);
            });
          }};
}

void PeerChannel::on_published(ChannelState state, const std::vector<OutcomePtr>& outcomes) {
  const ChannelState before = std::exchange(state_, std::move(state));
  if (!outcomes.empty()) record_growth(before.view->head.height);
  height_gauge_.set(static_cast<double>(height()));
  if (before.config->rules != state_.config->rules) log_.info("validation rules: {}", name_of_rules(*state_.config));
  if (before.config != state_.config) {
    discovery_.set_config(state_.config);
    log_.info("channel configuration updated to sequence {}", state_.config->tree.sequence);
  }
  if (before.definitions != state_.definitions) on_packages_changed();
  for (const OutcomePtr& outcome : outcomes) {
    recent_.push_back(outcome);
    if (recent_.size() > kRecentMax) recent_.pop_front();
    for (const TxOutcome& tx : outcome->transactions) {
      Counter*& counter = transaction_counters_[tx.code];
      if (!counter)
        counter = &context_.service.metrics.counter(
            "ledger_transaction_count", "Transactions committed by this peer on a Fabric channel.",
            {{"channel", state_.config->id}, {"validation_code", std::string(name_of(tx.code))}});
      counter->add();
      contention_.on_committed(tx);
      if (tx.code != ValidationCode::valid)
        log_.debug("transaction {} is {}: {}", tx.tx_id, name_of(tx.code), tx.reason);
      for (std::size_t count = status_streams_.count(tx.tx_id); count > 0; --count) {
        const GrpcStreamPtr stream = status_streams_.extract(tx.tx_id).mapped();
        if (tx.code == ValidationCode::valid)
          net::answer(*stream, encode(CommitStatusResponse{tx.code, outcome->number}));
        else watch_commit_status(tx.tx_id, stream);  // A valid transaction of the block may have the same id.
      }
    }
  }
  snapshots_.on_published();
  release_waiting();
  wake_followers();
  puller_.pull();
}

void PeerChannel::on_rejected(const Error& why) {
  if (why.code == Code::not_supported) halt(why.text);
  else puller_.on_rejected(why);
}

std::optional<CommitSummary> PeerChannel::own_summary(std::uint64_t number) const {
  if (number >= height()) return std::nullopt;
  const auto found = outcome(number);
  if (!found) return std::nullopt;
  CommitSummary summary{number, (*found)->commit_hash};
  for (const TxOutcome& tx : (*found)->transactions) summary.codes.push_back(static_cast<char>(tx.code));
  return summary;
}

void PeerChannel::check_for_fork() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  forks_.update(now_ms);
  for (const RemotePeer& one : discovery_.alive())
    if (one.status.height > 1)
      forks_.record_report(*one.identity, one.status.address, {one.status.height - 1, one.status.commit_hash}, now_ms);
  const std::vector<std::string> differences = forks_.differences();
  diverged_gauge_.set(static_cast<double>(differences.size()));
  if (forks_.is_outvoted(state_.config->peers))
    halt("its ledger differs from that of most organisations: " + list_some(differences));
  if (!reference_) return;
  reference_->tick();
  if (!reference_->difference().empty()) halt("its ledger differs from the reference: " + reference_->difference());
}

void PeerChannel::halt(std::string reason) {
  if (is_halted()) return;
  halt_reason_ = std::move(reason);
  log_.error("stopped committing blocks: {}", halt_reason_);
  committer_.halt();
  puller_.halt();
}

void PeerChannel::on_packages_changed() {
  Committer::WantedIndexes wanted;
  for (const auto& [name, definition] : state_.definitions->chaincodes) {
    const auto package = context_.chaincodes.packages().find(definition.package_id.value_or(""));
    if (package == context_.chaincodes.packages().end()) continue;
    for (Index index : package->second.indexes) {
      index.scope.chaincode = name;
      if (context_.reads_as_couchdb(*state_.config)) index.collation = couchdb_collation();
      wanted.indexes.push_back(std::move(index));
    }
  }
  if (!wanted.indexes.empty()) committer_.push(std::move(wanted));
  discovery_.probe_all();
}

void PeerChannel::tick() {
  if (!is_halted()) puller_.tick(earlier_height());
  release_waiting();
  contention_.tick();
  current_gauge_.set(head_report().is_current() ? 1 : 0);
  if (!is_starting())
    for (auto& then : std::exchange(awaiting_start_, {})) then();
  if (++tick_count_ % kTicksPerProbe == 0) {
    heights_ = {heights_[1], heights_[2], height()};
    check_for_fork();
    discovery_.probe_all();
    std::erase_if(status_streams_, [](const auto& one) { return !one.second->is_open(); });
  }
  if (tick_count_ % kTicksPerReconciliation == 0) private_data_.reconcile();
}

Result<void> PeerChannel::check_current() const {
  if (head_report().is_current()) return {};
  return fail(Code::not_current,
              "this peer is not current on channel {}: it cannot confirm that block {} is the latest; use another peer",
              state_.config->id, height() - 1);
}

void PeerChannel::when_current(std::uint64_t wanted, std::move_only_function<void()> then) {
  if (puller_.received_height() <= height() + kWorthWaitingFor) wanted = std::max(wanted, puller_.received_height());
  if (wanted <= height() || !store_problem_.empty() || is_halted()) return then();
  waiting_.push_back({wanted, context_.runtime.steady_ms() + kWaitMsMax, std::move(then)});
}

void PeerChannel::release_waiting() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  for (Waiting& one : std::exchange(waiting_, {})) {
    if (one.height <= height() || one.until_ms < now_ms) one.then();
    else waiting_.push_back(std::move(one));
  }
}

void PeerChannel::watch_commit_status(const std::string& tx_id, const GrpcStreamPtr& stream) {
  const auto found = find_tx(tx_id);
  if (!found) net::answer(*stream, grpc_failure(GrpcCode::aborted, found.error().text));
  else if (*found) net::answer(*stream, encode(CommitStatusResponse{(*found)->code, (*found)->version.block}));
  else status_streams_.emplace(tx_id, stream);
}

Result<std::optional<TxLocation>> PeerChannel::find_tx(const std::string& tx_id) const {
  RowReader reader(*state_.view);
  const auto location = reader.find_tx(tx_id);
  TRY(reader.status());
  if (location && location->version.block < first_block())
    return fail(Code::not_found,
                "details for the TXID [{}] not available. Ledger bootstrapped from a snapshot. First available block "
                "= [{}]",
                tx_id, first_block());
  return location;
}

std::unexpected<Error> PeerChannel::no_such_block(std::uint64_t number) const {
  if (number >= first_block()) return fail(Code::not_found, "no such block number [{}] in index", number);
  return fail(Code::not_found,
              "cannot serve block [{}]. The ledger is bootstrapped from a snapshot. First available block = [{}]",
              number, first_block());
}

Result<std::string> PeerChannel::block(std::uint64_t number) const {
  RowReader reader(*state_.view);
  const bool is_stored = number == 0 || (number >= first_block() && number < height());
  auto bytes = is_stored ? reader.block(number) : std::nullopt;
  TRY(reader.status());
  if (!bytes) return no_such_block(number);
  return std::move(*bytes);
}

Result<OutcomePtr> PeerChannel::outcome(std::uint64_t number) const {
  if (!recent_.empty() && number >= recent_.front()->number && number <= recent_.back()->number)
    return recent_[number - recent_.front()->number];
  RowReader reader(*state_.view);
  auto found = number < height() ? reader.outcome(number) : std::nullopt;
  TRY(reader.status());
  if (!found) return no_such_block(number);
  return std::make_shared<const BlockOutcome>(std::move(*found));
}

PeerStatus PeerChannel::status() const {
  PeerStatus own{.address = context_.address, .height = height(), .protocol_version = kProtocolVersion};
  own.orderer_link = puller_.orderer_link();
  own.reads_as_couchdb = context_.reads_as_couchdb(*state_.config);
  own.head = head_report();
  own.commit_hash = state_.view->head.commit_hash;
  if (is_halted()) return own;  // Gateways do not choose a peer that has no chaincodes.
  for (const auto& [name, definition] : state_.definitions->chaincodes)
    if (definition.package_id && context_.chaincodes.can_run(*definition.package_id)) own.chaincodes.push_back(name);
  return own;
}

std::vector<port::Problem> PeerChannel::problems() const {
  using port::ProblemKind, port::Severity;
  std::vector<port::Problem> all;
  constexpr const char* kSeeRunbook = "see docs/operate/runbooks/fabric.md#diverged-peer";
  if (is_halted())
    all.push_back({ProblemKind::halted, Severity::error, "stopped committing blocks: " + halt_reason_, kSeeRunbook});
  // Only a warning, because one false report must not make every peer unready.
  else if (const auto differences = forks_.differences(); !differences.empty())
    all.push_back({ProblemKind::misconduct, Severity::warning,
                   fmt::format("this peer's ledger differs from that of {} other peer(s): {}", differences.size(),
                               list_some(differences)),
                   kSeeRunbook});
  if (const auto others = peers_with_other_reads(status(), *state_.config, discovery_.alive()); !others.empty())
    all.push_back({ProblemKind::behind, Severity::warning,
                   fmt::format("couchdb_reads is {} here, so endorsements can differ from those of {}",
                               context_.reads_as_couchdb(*state_.config) ? "on" : "off", list_some(others)),
                   "see docs/operate/migrate-from-fabric.md#networks-with-couchdb"});
  if (!store_problem_.empty())
    all.push_back({ProblemKind::disk_failing, Severity::error, "cannot commit blocks: " + store_problem_,
                   "free up disk space or check the disk; the peer retries every second"});
  if (!head_report().is_current() && !is_starting() && !is_halted())
    all.push_back({ProblemKind::behind, Severity::error,
                   "not current: its source of blocks has not confirmed its latest block, so it rejects queries",
                   "wait for it to catch up, or check the channel's orderers and this node's connections to them"});
  if (!puller_.problem().empty())
    all.push_back({ProblemKind::behind, Severity::warning, puller_.problem(),
                   "the peer is trying other sources; if this persists, check the channel's orderers"});
  if (reference_ && !reference_->problem().empty())
    all.push_back({ProblemKind::behind, Severity::warning, reference_->problem(),
                   "start that peer and join it to the channel, or remove compare_with from fabric.ini"});
  if (!snapshots_.failure().empty())
    all.push_back({ProblemKind::behind, Severity::warning, snapshots_.failure(),
                   "fix the cause, and request a new snapshot with `hanse channel snapshot`"});
  for (const auto& [scope, count] : private_data_.missing_counts())
    all.push_back(
        {ProblemKind::behind, Severity::warning,
         fmt::format(
             "at least {} private value(s) missing from collection {} of {}; no connected peer has supplied them",
             count, scope.collection, scope.chaincode),
         "start a member peer that has the values; if none exists, they are lost: overwrite or delete the keys"});
  for (const auto& [name, definition] : state_.definitions->chaincodes)
    if (definition.lacks_approval)
      all.push_back({ProblemKind::behind, Severity::warning,
                     fmt::format("cannot run chaincode {}: the organisation's approval is missing on this peer", name),
                     "start another peer of the organisation, or approve again with `hanse chaincode deploy`"});
  for (const auto& [name, definition] : state_.definitions->chaincodes)
    if (const auto supported = check_plugins(definition.committed); !supported)
      all.push_back(
          {ProblemKind::behind, Severity::warning,
           fmt::format("chaincode {} runs under the default rules because its {}", name, supported.error().text),
           "move the plugin's rules into the chaincode or its policy, and commit a definition without plugins"});
  return all;
}

}  // namespace hanse::fabric
