// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/sender.hpp"

#include "base/hex.hpp"

namespace hanse::signer {
namespace {

using Clock = std::chrono::steady_clock;
using Kind = SenderRequest::Kind;
using outbox::Payment;
using outbox::State;

constexpr std::chrono::seconds kReplyWithin{30}, kBlockedAfter{5};
constexpr std::chrono::milliseconds kPauseMin{10}, kPauseMax{500}, kIdlePause{5'000};
constexpr std::size_t kQueueBytesMax = 64U << 20, kHeldCountMax = 1'000;

std::size_t bytes_of(const Payment& payment) { return payment.call.input.size() + payment.call.abi.size(); }

void raise_to(Counter& counter, std::uint64_t value) { counter.add(value - counter.value()); }

}  // namespace

Sender::Sender(outbox::Options options, Sign sign, std::size_t queue_count_max, Registry& metrics, NodeReader& reader)
    : options_(std::move(options)),
      sign_(std::move(sign)),
      queue_count_max_(queue_count_max),
      metrics_(metrics),
      reader_(reader),
      thread_(std::bind_front(&Sender::run, this)) {}

Sender::~Sender() {
  thread_.request_stop();
  thread_.join();
  waiting_.splice(waiting_.end(), arrived_);
  reply_unknown(false, "the signer is stopping");
}

void Sender::push(SenderRequest request) {
  std::unique_lock lock(mutex_);
  // A full outbox must still answer queries and cancellations.
  const bool is_full = request.kind == Kind::send ? load_count_ >= queue_count_max_ || load_bytes_ >= kQueueBytesMax
                                                  : load_count_ >= 2 * queue_count_max_;
  if (is_full) {
    lock.unlock();
    request.reply(fail(Code::refused, "the signer is busy: try again"), request.payment);
    return;
  }
  ++load_count_;
  load_bytes_ += bytes_of(request.payment);
  arrived_.push_back({std::move(request), Clock::now() + kReplyWithin});
  wakeup_.notify_one();
}

void Sender::run(const std::stop_token& stop) {
  const Labels labels{{"account", to_hex0x(options_.account)}};
  Gauge& pending = metrics_.gauge("hanse_signer_pending_payments", "Payments whose outcome is not known yet", labels);
  Gauge& failing = metrics_.gauge("hanse_signer_sender_failing", "1 while a node, the key or the disk fails", labels);
  std::chrono::milliseconds pause{};
  Clock::time_point working_at = Clock::now();
  while (!stop.stop_requested()) {
    std::list<Waiting> arrived;
    {
      std::unique_lock lock(mutex_);
      wakeup_.wait_for(lock, stop, pause, [this] { return !arrived_.empty(); });
      arrived.swap(arrived_);
    }
    const auto progress = run_round(arrived);
    const std::optional<Error> problem = !progress ? progress.error() : outbox_ ? outbox_->problem() : std::nullopt;
    waiting_.splice(waiting_.end(), arrived);
    reply_unknown(progress.has_value(), progress ? "" : progress.error().text);
    if (problem) report(problem->text);
    failing.set(problem ? 1 : 0);

    const auto payments = outbox_ ? outbox_->store().open_payments().all() : std::span<const Payment>();
    pending.set(static_cast<double>(payments.size()));
    pause = progress.value_or(false) ? std::chrono::milliseconds() : std::clamp(2 * pause, kPauseMin, kPauseMax);
    if (!problem && payments.empty()) pause = kIdlePause;
    // A payment with its own nonce may wait for its caller's earlier one.
    const bool is_idle =
        !problem && std::ranges::all_of(payments, [](const Payment& one) { return one.call.nonce.has_value(); });
    if (is_idle || progress.value_or(false)) working_at = Clock::now() + pause;
    is_blocked_ = Clock::now() - working_at >= kBlockedAfter;
    const std::lock_guard lock(mutex_);
    load_count_ = arrived_.size() + std::max(payments.size(), waiting_.size());
    load_bytes_ = 0;
    for (const Payment& payment : payments) load_bytes_ += bytes_of(payment);
    for (const Waiting& one : arrived_) load_bytes_ += bytes_of(one.request.payment);
  }
}

Result<bool> Sender::run_round(std::list<Waiting>& arrived) {
  if (!outbox_) {
    outbox::Options options = options_;
    options.sign = [this](std::span<const outbox::Draft> drafts) {
      return sign_(drafts, outbox_ ? outbox_->node_index() : 0);
    };
    auto opened = TRY(outbox::Outbox::open(std::move(options)));
    TRY(opened.check_can_keep_ids());
    outbox_.emplace(std::move(opened));
  }
  TRY(store(arrived));
  auto progress = outbox_->advance();
  if (progress.value_or(false)) reader_.prefer(outbox_->node_index());
  reply_to_finished();

  const std::string account = to_hex0x(options_.account);
  const auto& finished = outbox_->store().finished();
  for (const State state : {State::succeeded, State::reverted, State::cancelled, State::expired, State::not_sent})
    metrics_
        .counter("hanse_signer_payments_total", "Payments that have left the queue, including repeated ones",
                 {{"account", account}, {"status", std::string(name_of(state))}})
        .add(static_cast<std::uint64_t>(
            std::ranges::count(finished, state, [](const auto& one) { return one.second.state; })));
  Counter& displaced =
      metrics_.counter("hanse_signer_displaced_total", "Transactions that expired, or whose nonce another writer used",
                       {{"account", account}});
  if (displaced.value() < outbox_->displaced_count())
    report("a transaction expired, or another writer on this key used its nonce; its payment is signed again");
  raise_to(displaced, outbox_->displaced_count());
  return progress;
}

// Returns true if the request must wait for an outcome. After one failed lookup, the others do not wait for the node.
Result<bool> Sender::queue_or_answer(Waiting& one, const Result<outbox::Added>* added,
                                     std::optional<Error>& lookup_error) {
  SenderRequest& request = one.request;
  const Payment& given = request.payment;
  const auto held = added != nullptr ? held_.end() : std::ranges::find(held_, given.id, &Payment::id);
  if (added != nullptr) {
    if (*added) one.content = (*added)->content;
    if (*added && !is_final((*added)->payment.state)) return true;
    if (*added) request.reply(check_content((*added)->payment, one.content), (*added)->payment);
    else request.reply(pass(*added), given);
  } else if (request.kind == Kind::get) {
    outbox::Lookup found = lookup_error ? std::unexpected(*lookup_error) : outbox_->find(given.id);
    if (held != held_.end() && found && !is_final(found->value_or(*held).state)) found = *held;
    if (!found) lookup_error = Error{Code::timeout, found.error().text};
    if (!found) request.reply(std::unexpected(*lookup_error), given);
    else if (const std::optional<Payment>& payment = *found) request.reply({}, *payment);
    else request.reply(fail(Code::not_found, "there is no such payment"), given);
  } else {
    const Payment known = held != held_.end() ? *held : TRY(outbox_->store().find(given.id)).value_or(given);
    const bool may_cancel = request.may_cancel_any || known.caller == given.caller || is_final(known.state);
    const Result<void> cancelling = may_cancel ? outbox_->cancel(given.id, given.caller)
                                               : fail(Code::refused, "the payment belongs to another caller");
    if (cancelling && held != held_.end()) held_.erase(held);
    if (cancelling) return true;
    request.reply(cancelling, known);
  }
  return false;
}

// Always fails, with the caller's reply.
Result<void> Sender::hold(const Payment& payment) {
  const auto held = std::ranges::find(held_, payment.id, &Payment::id);
  if (held != held_.end() && held->digest != payment.digest)
    return fail(Code::in_use, "the ID {} is in use for another payment", payment.id);
  if (held == held_.end()) {
    std::size_t bytes = bytes_of(payment);
    for (const Payment& one : held_) bytes += bytes_of(one);
    if (held_.size() == kHeldCountMax || bytes > kQueueBytesMax)
      return fail(Code::refused, "too many payments wait for an approval");
    held_.push_back(payment);
  }
  return std::unexpected(Error{
      .code = Code::refused, .text = "the payment waits for a second caller's approval", .rpc_code = kNeedsApproval});
}

// Returns true if it has replied. A valid approval is replaced with the payment that it releases.
bool Sender::apply_approvals(Waiting& one) {
  SenderRequest& request = one.request;
  Payment& given = request.payment;
  if (request.kind == Kind::list) {
    request.list(held_, outbox_->store().open_payments().all());
    return true;
  }
  if (request.kind == Kind::approve) {
    const auto held = std::ranges::find(held_, given.id, &Payment::id);
    if (held == held_.end() || held->digest != given.digest || held->caller == given.caller) {
      // A repeated approval gets the outcome of the first.
      const Payment known = outbox_->find(given.id).value_or(std::nullopt).value_or(Payment{.state = State::not_sent});
      if (is_final(known.state)) request.reply({}, known);
      else if (known.state == State::pending)
        request.reply(fail(Code::timeout, "{}", outbox_->explain_wait(known)), known);
      else
        request.reply(fail(Code::refused, "no other caller's payment with this ID and digest waits for an approval"),
                      given);
      return true;
    }
    given = std::move(*held);
    held_.erase(held);
    request.kind = Kind::send;
  }
  if (!request.needs_approval) return false;
  // A payment that has been approved is only reported, because queueing it again would need no approval.
  const outbox::Lookup found = outbox_->find(given.id);
  const Payment known = found.value_or(std::nullopt).value_or(Payment{.state = State::not_sent});
  if (!found) request.reply(fail(Code::timeout, "{}", found.error().text), given);
  else if (known.state == State::not_sent) request.reply(hold(given), given);
  else if (!is_final(known.state)) request.reply(fail(Code::timeout, "{}", outbox_->explain_wait(known)), known);
  else if (known.content.is_zero() && !known.digest.is_zero() && known.digest != given.digest)
    request.reply(fail(Code::in_use, "the ID {} was already used for another payment", given.id), known);
  else request.reply(check_content(known, outbox::content_of(Suite::standard, given.call)), known);
  return true;
}

// Moves the requests that need an outcome to `waiting_`, and answers the others.
Result<void> Sender::store(std::list<Waiting>& arrived) {
  arrived.remove_if([this](Waiting& one) { return apply_approvals(one); });
  std::vector<Payment> payments;
  for (Waiting& one : arrived)
    if (Payment& payment = one.request.payment; one.request.kind == Kind::send)
      payments.push_back(std::exchange(payment, {.id = payment.id, .caller = payment.caller}));
  const auto results = TRY(outbox_->add(std::move(payments)));
  std::optional<Error> lookup_error;
  for (auto result = results.begin(); !arrived.empty();) {
    const Result<outbox::Added>* added = arrived.front().request.kind == Kind::send ? &*result++ : nullptr;
    if (TRY(queue_or_answer(arrived.front(), added, lookup_error)))
      waiting_.splice(waiting_.end(), arrived, arrived.begin());
    else arrived.pop_front();
  }
  return {};
}

void Sender::reply_to_finished() {
  bool can_look_up = true;
  waiting_.remove_if([&](Waiting& one) {
    const std::string& id = one.request.payment.id;
    if (outbox_->store().open_payments().find(id) != nullptr) return false;
    if (!can_look_up && !outbox_->store().finished().contains(id)) return false;
    const outbox::Lookup found = outbox_->find(id);
    can_look_up &= found.has_value();
    const Payment payment = found.value_or(std::nullopt).value_or(Payment());
    if (payment.state == State::pending) return false;
    one.request.reply(one.request.kind == Kind::send ? check_content(payment, one.content) : Result<void>(), payment);
    return true;
  });
}

// The requests are in the order of their deadlines.
void Sender::reply_unknown(bool only_overdue, const std::string& cause) {
  for (; !waiting_.empty() && (!only_overdue || waiting_.front().deadline <= Clock::now()); waiting_.pop_front()) {
    SenderRequest& request = waiting_.front().request;
    Payment payment{.id = request.payment.id};
    if (outbox_) payment = outbox_->store().find(payment.id).value_or(std::nullopt).value_or(payment);
    const std::string why = cause.empty() && outbox_ ? outbox_->explain_wait(payment) : cause;
    request.reply(fail(Code::timeout, "{}", why), payment);
  }
}

void Sender::report(const std::string& problem) {
  if (std::exchange(reported_, problem) != problem) fmt::print(stderr, "{}: {}\n", to_hex0x(options_.account), problem);
}

}  // namespace hanse::signer
