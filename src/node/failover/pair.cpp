// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"
#include "node/failover/pair_private.hpp"

namespace hanse::failover {
namespace {

constexpr std::size_t kInboxMax = 100'000;  // A primary waits for its standby long before this.
constexpr TimeMs kSilencesPerStall = 10;    // See Pulse.
// Each write probe costs etcd a round of consensus and a disk write.
constexpr TimeMs kSilencesPerWriteProbe = 5;

class PairEnd final : public site::Endpoint {
 public:
  PairEnd(std::shared_ptr<Inbox> inbox, std::shared_ptr<Replicator> replicator, std::shared_ptr<Pulse> pulse,
          ChannelPtr channel)
      : inbox_(std::move(inbox)),
        replicator_(std::move(replicator)),
        pulse_(std::move(pulse)),
        channel_(std::move(channel)) {}
  ~PairEnd() override { inbox_->push_answer(Unlinked{channel_}); }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    ReplicationWire::serve(*this, head, body, std::move(reply));
  }
  void tick() override { pulse_->tick(*channel_); }
  void handle(Alive alive) { push(alive); }
  void handle(Follow follow) { push(Asked{channel_, std::move(follow)}); }
  void handle(End end) { push(std::move(end)); }
  void handle(Testify told) { push(Testimony{std::move(told.witness), std::move(told.report)}); }
  void handle(const SettingsOffer&) {}  // The pair's owner takes these off the link.
  void handle(Rows rows) {
    if (auto received = receive_rows(std::move(rows))) push(std::move(*received));
  }
  // Handled on the link's thread, because votes are waiting for it.
  void handle(const Stored& stored) {
    const bool was_in_sync = replicator_->status().is_in_sync;
    replicator_->acknowledge(stored);
    if (!was_in_sync) push(Acknowledged());
  }

 private:
  // A dropped input shows up as a sequence gap or a timeout.
  void push(Input input) { static_cast<void>(inbox_->push(std::move(input))); }

  const std::shared_ptr<Inbox> inbox_;
  const std::shared_ptr<Replicator> replicator_;
  const std::shared_ptr<Pulse> pulse_;
  const ChannelPtr channel_;
};

Error explain_etcd_error(const Error& error, bool is_rejected_write) {
  if (is_rejected_write) return error.with_text("etcd rejects writes: " + error.text);
  if (error.code == Code::unreachable || error.code == Code::timeout)
    return {Code::unreachable, "etcd is unavailable: " + error.text};
  return error.with_text("cannot use etcd: " + error.text);
}

}  // namespace

Pair::Impl::Impl(PairConfig given, Stores opened, Etcd client, node::Runtime& threads, Registry& metrics, Log lines)
    : config(std::move(given)),
      etcd(std::move(client)),
      runtime(threads),
      log(std::move(lines)),
      term_metric(metrics.gauge("hanse_failover_term", "The term in etcd. Increases with each new primary.")),
      primary_metric(metrics.gauge("hanse_failover_primary", "1 if this process is the primary.")),
      in_sync_metric(metrics.gauge("hanse_standby_in_step", "1 if the standby is in sync and can take over.")),
      lag_metric(metrics.gauge("hanse_standby_lag_bytes", "Replicated bytes that the standby has not acknowledged.")),
      sent_metric(metrics.counter("hanse_standby_sent_bytes_total", "Bytes of keys and values sent to the standby.")),
      full_copy_metric(metrics.counter("hanse_standby_full_copies_total",
                                       "Times that the standby could not catch up, and was sent all databases.")),
      replicator(std::make_shared<Replicator>(opened, config.range_bytes, kWindowBytes, config.log_bytes)),
      inbox(std::make_shared<Inbox>(kInboxMax)),
      pulse(std::make_shared<Pulse>(kSilencesPerStall * config.silence_ms, config.disk_bytes)),
      tries(runtime, *replicator, config.trie_bytes,
            [this](std::uint64_t copy, const Error& error) { inbox->push_answer(TriesFailed{copy, error}); }),
      scrubber(config.staging ? std::make_unique<Scrubber>(runtime, config.staging->verify_next) : nullptr),
      stores(std::move(opened)),
      prng(config.seed),
      candidate{
          .name = config.name, .life = prng.next() | 1, .founds = config.founds, .promoted_over = config.promoted_over},
      asked_ms(runtime.steady_ms() - config.silence_ms),
      wrote_ms(runtime.steady_ms() - kSilencesPerWriteProbe * config.silence_ms),
      opened_ms(runtime.steady_ms()),
      recorded_ms(opened_ms) {}

// Drains the inbox before reading the clock, so that a paused process does not see a false timeout.
std::chrono::milliseconds Pair::Impl::turn() {
  std::vector<Input> inputs;
  inbox->take_all(inputs);
  now_ms = runtime.steady_ms();
  if (role == Role::resigned) return node::kUntilWoken;
  for (Input& input : inputs) std::visit([this](auto& one) { handle_input(one); }, input);
  if (role < Role::primary) stand_by();
  const bool has_more = role == Role::primary && lead();
  renew_pulse();
  publish();
  return has_more ? node::kAtOnce : std::chrono::milliseconds(tick_ms());
}

void Pair::Impl::handle_input(Dialed& made) {
  if (following) lose_primary("the link was closed", true);
  dialed = std::move(made.channel);
  follow_after_ms = 0;
  failed_copy_count = 0;
  testify();
}

void Pair::Impl::handle_input(Unlinked& unlinked) {
  if (standby && unlinked.channel == standby->channel) lose_standby("the link was closed");
  if (unlinked.channel != dialed) return;
  if (following) lose_primary("the link was closed", true);
  dialed.reset();
}

void Pair::Impl::handle_input(End& end) {
  const std::string why = "the other process reports: " + end.reason.substr(0, 500);
  if (standby && end.copy == standby->copy) lose_standby(why);
  if (following && end.copy == following->copy) lose_primary(why, false);
}

void Pair::Impl::handle_input(Alive& alive) {
  if (standby && alive.copy == standby->copy) standby->heard_ms = now_ms;
  if (following && alive.copy == following->copy) following->heard_ms = now_ms;
}

// The standby acknowledges the heartbeat only after it has received what precedes it.
void Pair::Impl::handle_input(DeliveryAwaited& awaited) {
  if (standby && !standby->is_lost) replicator->send_heartbeat();
  replicator->when_replicated(std::move(awaited.then));
}

void Pair::Impl::renew_pulse() {
  if (role == Role::primary && standby && !standby->is_lost) pulse->renew(standby->channel, standby->copy);
  else if (role < Role::primary && following) pulse->renew(dialed, following->copy);
  else pulse->renew(nullptr, 0);
}

void Pair::Impl::query_etcd(std::optional<PairRow> put) {
  if (put) doubtful = known.number;
  send_to_etcd(put ? std::optional(Revision{known.number, std::move(put)}) : std::nullopt);
}

void Pair::Impl::poll_etcd() {
  const bool is_probe_due = now_ms - wrote_ms >= kSilencesPerWriteProbe * config.silence_ms;
  send_to_etcd(is_probe_due ? std::optional(write_probe()) : std::nullopt);
}

void Pair::Impl::send_to_etcd(std::optional<Revision> swap) {
  is_asking = true;
  is_writing = swap.has_value();
  asked_ms = now_ms;
  if (is_writing) wrote_ms = now_ms;
  if (freshness == Freshness::stale) freshness = Freshness::asked;
  etcd(std::move(swap), [inbox = inbox](Result<Revision> answer) { inbox->push_answer(std::move(answer)); });
}

void Pair::Impl::handle_input(Result<Revision>& answer) {
  is_asking = false;
  if (is_writing && !answer && answer.error().code == Code::refused) {
    const Error rejection = explain_etcd_error(answer.error(), true);
    if (std::exchange(write_error, rejection.text) != rejection.text) log.warn("{}", write_error);
    if (etcd_error && etcd_error->code == Code::unreachable) etcd_error.reset();
    if (freshness == Freshness::asked) freshness = Freshness::stale;
    return;
  }
  if (is_writing && answer && !std::exchange(write_error, "").empty()) log.info("etcd accepts writes again");
  etcd_went_back = answer && role == Role::primary && answer->number < known.number;
  std::optional<Error> error;
  if (!answer) error = explain_etcd_error(answer.error(), false);
  if (etcd_went_back) error = Error{Code::corrupt, "etcd has lost its data or was restored"};
  if (error && (!etcd_error || etcd_error->text != error->text)) log.warn("{}", error->text);
  if (!error && etcd_error) log.info("etcd is available again");
  etcd_error = std::move(error);
  if (freshness == Freshness::asked) freshness = etcd_error ? Freshness::stale : Freshness::fresh;
  if (etcd_error) return;
  known = std::move(*answer);
  if (doubtful != known.number) doubtful.reset();
}

Result<void> Pair::Impl::attach(const std::string& name) {
  if (replicator->store(name)) return {};
  auto store = TRY(config.attachments->open(name));
  TRY(record_outside_changes(*store, timeline_id += 2));
  History history = TRY(read_history(*store, kEveryTerm));
  LogTail tail = TRY(load_log_tail(*store, name, history));
  if (led_term != 0) {
    auto restarted = TRY(begin_leading(*store, history, timeline_id += 2, led_term));
    if (restarted) tail = std::move(*restarted);
    TRY(write_mark(*store, {.timelines = history.timelines}, history.count));
  }
  replicator->attach(name, std::move(store), std::move(history), std::move(tail));
  return {};
}

void Pair::Impl::add_etcd_problem(std::vector<port::Problem>& found) const {
  if (!etcd_error && write_error.empty()) return;
  const bool is_down = etcd_error && etcd_error->code == Code::unreachable;
  const std::string fix =
      etcd_went_back
          ? "failover is impossible; stop both processes and run `hanse site promote --accept double-vote` on this one"
          : fmt::format("{}; until then failover is impossible, and the primary stops if it loses its standby",
                        is_down ? "bring etcd back up" : "see docs/operate/runbooks/sites.md#etcd-errors");
  found.push_back({port::ProblemKind::failover, port::Severity::error, etcd_error ? etcd_error->text : write_error, fix,
                   etcd_went_back ? kEtcdLostData : ""});
}

std::string Pair::Impl::own_obstacle() const {
  const std::lock_guard lock(mutex);
  return obstacle.empty() ? scrub_error : obstacle;
}

std::optional<port::Problem> Pair::Impl::find_standby_problem() const {
  using port::Severity;
  const bool leads = role == Role::primary;
  const auto problem = [&](Severity of_primary, const std::string& why, std::string fix, const char* subject = "") {
    return port::Problem{port::ProblemKind::failover, leads ? of_primary : Severity::not_ready,
                         "the standby cannot take over: " + why, std::move(fix), subject};
  };
  if (is_stale)
    return port::Problem{port::ProblemKind::failover, Severity::not_ready, "cannot become primary: " + failure_reason,
                         "a disk or etcd was rolled back; see docs/operate/runbooks/sites.md#stale-process"};
  const Replicator::Status sent = replicator->status();
  const std::uint64_t copy = following ? following->copy : sent.copy;
  if (copy == 0 || (following && following->sequence == 0)) {
    if (incoming) return problem(Severity::warning, "it is verifying its databases", "wait");
    return problem(Severity::warning,
                   failure_reason.empty() ? "it is not replicating from the primary" : failure_reason,
                   leads                   ? "start the pair's other process, or run `hanse doctor` on it"
                   : failed_copy_count > 0 ? fmt::format("see {}", kFailedCopyRunbook)
                                           : "see docs/operate/runbooks/sites.md#no-primary");
  }
  if (const std::string why = leads ? printable(replicator->obstacle().substr(0, 1'000)) : own_obstacle(); !why.empty())
    return problem(Severity::error, why,
                   "correct that on the standby's machine; `hanse site sync` copies files from a local node",
                   kUnfitStandby);
  if (!known.row || known.row->standby != copy)
    return problem(Severity::warning,
                   copy_reason.empty() ? "it is catching up, or etcd does not list it as in sync yet"
                                       : "it is still copying all databases, because " + copy_reason,
                   "wait");
  if (leads ? sent.is_verifying : is_verifying())
    return problem(Severity::warning, "it is verifying its databases", "wait");
  return std::nullopt;
}

void Pair::Impl::publish() {
  auto of_standby = find_standby_problem();
  term_metric.set(known.row ? static_cast<double>(known.row->term) : 0);
  primary_metric.set(role == Role::primary ? 1 : 0);
  in_sync_metric.set(of_standby ? 0 : 1);
  lag_metric.set(static_cast<double>(replicator->status().unacknowledged_bytes));
  const std::uint64_t sent_bytes = replicator->sent_bytes();
  sent_metric.add(sent_bytes - std::exchange(published_sent_bytes, sent_bytes));

  std::vector<port::Problem> found;
  add_etcd_problem(found);
  if (of_standby) found.push_back(std::move(*of_standby));
  const std::lock_guard lock(mutex);
  problems = std::move(found);
}

Pair::Pair(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

Pair::~Pair() { stop(); }

// Resigns first, so that the strand's last task cannot take over.
void Pair::stop() {
  impl_->role = Role::resigned;
  impl_->inbox->stop();
  impl_->renew_pulse();
  impl_->tries.discard();
  impl_->discard_incoming();
  if (impl_->scrubber) impl_->scrubber->stop();
  impl_->replicator->end();
}

Result<std::unique_ptr<Pair>> Pair::open(PairConfig config, Stores stores, Etcd etcd, node::Runtime& runtime,
                                         Registry& metrics, Log log) {
  CHECK(!stores.empty());
  auto impl = std::make_unique<Impl>(std::move(config), stores, std::move(etcd), runtime, metrics, std::move(log));
  impl->timeline_id = impl->prng.next() | 1;
  for (const auto& [group, store] : std::exchange(stores, {})) {
    TRY(record_outside_changes(*store, impl->timeline_id += 2));
    auto mark = TRY(read_mark(*store));
    if (mark.id == 0 || mark.is_founders != impl->config.founds) {
      mark.id = impl->prng.next() | 1;
      mark.is_founders = impl->config.founds;
      if (mark.term > 0 && mark.state == StoreMark::State::own) mark.state = StoreMark::State::copy;
      TRY(write_mark(*store, mark));
    }
    impl->candidate.stores[group] = mark;
  }
  // All are attached before a standby can follow, because the standby discards those that are not.
  if (impl->config.attachments)
    for (const std::string& name : impl->config.attachments->list()) {
      const auto opened = impl->attach(name);
      if (opened) continue;
      impl->log.error("cannot open the database {}: {}", name, opened.error().text);
      if (opened.error().code == Code::corrupt) impl->damage = "the standby cannot open its database of " + name;
    }
  TRY(impl->load_histories());
  impl->start_scrubbing(true);
  impl->inbox->start(runtime, node::StrandKind::failover, [self = impl.get()] { return self->turn(); });
  return std::unique_ptr<Pair>(new Pair(std::move(impl)));
}

std::unique_ptr<site::Endpoint> Pair::join(std::shared_ptr<port::Channel> channel, bool is_dialed) {
  if (is_dialed) impl_->inbox->push_answer(Dialed{channel});
  return std::make_unique<PairEnd>(impl_->inbox, impl_->replicator, impl_->pulse, std::move(channel));
}

Pair::Role Pair::role() const { return impl_->role; }

std::unique_ptr<kv::KvStore> Pair::store(const std::string& group) {
  const auto& all = impl_->candidate.stores;
  CHECK(role() >= Role::primary && all.contains(group));
  return impl_->replicator->store(static_cast<std::size_t>(std::distance(all.begin(), all.find(group))));
}

std::unique_ptr<ledger::TrieRows> Pair::take_tries(const std::string& group) { return impl_->tries.take(group); }

bool Pair::has_warm_standby() const {
  const Replicator::Status status = impl_->replicator->status();
  return status.is_in_sync && status.omits_checkpoints;
}

Result<std::unique_ptr<kv::KvStore>> Pair::attach(const std::string& name) {
  CHECK(role() >= Role::primary);
  TRY(impl_->attach(name));
  impl_->inbox->push_answer(Acknowledged());
  return impl_->replicator->store(name);
}

void Pair::detach(const std::string& name) {
  CHECK(role() >= Role::primary);
  impl_->replicator->detach(name);
  impl_->inbox->push_answer(Acknowledged());
}

Stores Pair::attached() const { return impl_->replicator->attached(); }

Stores Pair::groups() const { return impl_->replicator->groups(); }

void Pair::when_delivered(std::move_only_function<void()> then) {
  impl_->inbox->push_answer(DeliveryAwaited{std::move(then)});
}

void Pair::set_obstacle(std::string why, bool is_certain) {
  const std::lock_guard lock(impl_->mutex);
  impl_->is_obstacle_certain = is_certain;
  impl_->obstacle = std::move(why);
}

void Pair::when_replicated(std::move_only_function<void()> then) {
  impl_->replicator->when_replicated(std::move(then));
}

bool Pair::has_unsent_rows() const {
  const Replicator::Status status = impl_->replicator->status();
  return status.is_in_sync && status.unacknowledged_bytes > 0;
}

Bytes Pair::progress() const { return tars::encode(abridged(report_of(impl_->replicator->lineage()))); }

Result<void> Pair::check_progress(const std::string& service, BytesView progress) {
  auto report = TRY(tars::decode<ProgressReport>(progress));
  Testimony testimony{service, std::move(report)};
  const auto why = why_stale(impl_->replicator->lineage(), testimony);
  impl_->inbox->push_answer(std::move(testimony));
  if (why) return fail(Code::refused, "{}", *why);
  return {};
}

void Pair::record_progress() {
  impl_->must_record = true;
  impl_->inbox->push_answer(Acknowledged());
}

bool Pair::is_recording_progress() const { return impl_->must_record && role() == Role::primary; }

std::vector<port::Problem> Pair::problems() const {
  const std::lock_guard lock(impl_->mutex);
  return impl_->problems;
}

}  // namespace hanse::failover
