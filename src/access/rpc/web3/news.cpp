// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/news.hpp"

#include <algorithm>

#include "access/rpc/confined/visibility.hpp"
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/random_id.hpp"
#include "access/rpc/web3/whole_block.hpp"
#include "protocol/ports/log_match.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::size_t kSubscriptionsBytesMax = 256u << 10;  // of one client: about a thousand

constexpr std::size_t kPartBytes = 256u << 10;              // of logs, on their way to one client
constexpr std::size_t kDueBytesMax = 16u << 20;             // of blocks behind the one whose logs a client is being told

constexpr std::string_view kTold = "told";

// A developer's chain may go back: then it is followed on from there.
std::function<void(std::uint64_t, FeedReply)> ask_for_blocks_on_any_way(port::Caller<port::NodePort> node) {
  return [node, ask = ask_for_blocks(node)](std::uint64_t place, FeedReply reply) {
    node->send(port::GetHead{}, [ask, place, reply = std::move(reply)](const auto& head) mutable {
      if (!head) return reply(std::unexpected(head.error()));
      const auto latest = static_cast<std::uint64_t>(head->number);
      if (latest < place) return reply(FeedNews{latest, {}});
      ask(place, [place, reply = std::move(reply)](Result<FeedNews> news) mutable {
        const bool went_back = !news && news.error().code == Code::not_found;
        reply(went_back ? FeedNews{place, {}} : std::move(news));
      });
    });
  };
}

std::function<void(std::uint64_t, FeedReply)> ask_for_transactions(port::Caller<port::NodePort> node) {
  return [node = std::move(node)](std::uint64_t place, FeedReply reply) {
    node->send(port::WaitTransactions{place, kFeedPatienceMs}, [reply = std::move(reply)](auto news) mutable {
      if (!news) return reply(std::unexpected(news.error()));
      reply(FeedNews{news->place, std::move(news->hashes)});
    });
  };
}

std::string head_json(const WholeBlock& whole) {
  JsonWriter json(2'048);
  write_head(json, whole);
  return json.take();
}

// The bloom covers only the logs that the reader sees.
std::string confined_head_json(const WholeBlock& whole, const auth::Confinement& confinement) {
  WholeBlock shown{.block = {.header = whole.block.header, .hash = whole.block.hash}, .gas_limit = whole.gas_limit};
  shown.block.prevrandao = whole.block.prevrandao;
  confined::redact_header(shown.block.header, {});
  std::vector<LogEntry>& logs = shown.receipts.emplace_back().logs;
  for (const Receipt& receipt : whole.receipts)
    for (const LogEntry& log : receipt.logs)
      if (confined::is_visible(confinement, log)) logs.push_back({log.address, log.topics, {}});
  return head_json(shown);
}

std::size_t subscription_bytes(const Subscription& subscription) {
  std::size_t bytes = sizeof(Subscription) + subscription.logs.addresses.size() * sizeof(Address);
  for (const auto& any_of : subscription.logs.topics) bytes += sizeof(any_of) + any_of.size() * sizeof(Hash);
  return bytes;
}

std::string notification(const Subscription& subscription, std::string_view result) {
  JsonWriter json(128 + result.size());
  json.begin_object().key("jsonrpc").raw("\"2.0\"").key("method").raw("\"eth_subscription\"").key("params");
  json.begin_object().key("subscription").text(subscription.id).key("result").raw(result).end_object();
  return json.end_object().take();
}

void notify(const Subscription& subscription, std::string_view result) {
  if (const auto subscriber = subscription.subscriber.lock())
    subscriber->listener.tell(notification(subscription, result), {});
}

// Of the next log from this place on that the subscription wants; empty: there is none.
std::string next_log(const Subscription& subscription, const WholeBlock& whole, std::size_t& at, std::size_t& log) {
  const port::BlockView& block = whole.block;
  for (; at < std::min(whole.receipts.size(), block.transaction_hashes.size()); ++at, log = 0) {
    const Receipt& receipt = whole.receipts[at];
    while (log < receipt.logs.size()) {
      const std::size_t k = log++;
      if (!matches(receipt.logs[k], subscription.logs)) continue;
      if (subscription.confinement && !confined::is_visible(*subscription.confinement, receipt.logs[k])) continue;
      JsonWriter json(700);
      write_log(json, receipt.logs[k], place_of(block).of(receipt), block.transaction_hashes[at],
                receipt.first_log_index + static_cast<std::uint32_t>(k));
      return notification(subscription, json.take());
    }
  }
  return {};
}

}  // namespace

Feed::Work News::work_on(Followed& followed, decltype(Feed::Work::ask) ask, void (News::*tell)(const Hash&, FeedDone)) {
  return {.ask = std::move(ask),
          .tell = [this, tell](const Hash& hash, FeedDone done) { (this->*tell)(hash, std::move(done)); },
          .goes_on = [this, &followed] { return is_followed(followed); },
          .give_up = [this, &followed] { give_up(followed); }};
}

News::News(port::Caller<port::NodePort> node, port::Caller<port::NodePort> feed)
    : node_(std::move(node)),
      feed_(std::move(feed)),
      blocks_{Feed(work_on(blocks_, ask_for_blocks_on_any_way(feed_), &News::tell_of_block))},
      pool_{Feed(work_on(pool_, ask_for_transactions(feed_), &News::tell_of_transaction))} {}

void News::subscribe(Subscription subscription, Reply reply) {
  if (subscription.subject == Subject::heads || subscription.subject == Subject::logs) {
    node_->send(port::GetHead{}, then(std::move(reply), node_error,
                                      [self = shared_from_this(), subscription = std::move(subscription)](
                                          const auto& head, Reply reply) mutable {
                                        self->begin(self->blocks_, std::move(subscription),
                                                    static_cast<std::uint64_t>(head.number), std::move(reply));
                                      }));
    return;
  }
  if (subscription.confinement) {
    reply(refuse(kAccessDenied, "access denied: a confined client cannot watch the pool"));
    return;
  }
  node_->send(
      port::WaitTransactions{},
      then(std::move(reply), node_error,
           [self = shared_from_this(), subscription = std::move(subscription)](const auto& pool, Reply reply) mutable {
             self->begin(self->pool_, std::move(subscription), pool.place, std::move(reply));
           }));
}

void News::begin(Followed& followed, Subscription subscription, std::uint64_t place, Reply reply) {
  const auto subscriber = subscription.subscriber.lock();  // goes after the lock is given back
  if (!subscriber) return reply(refuse(kInternalError, "the client disconnected"));
  const std::size_t bytes = subscription_bytes(subscription);
  subscription.id = random_id();
  std::string answer = JsonWriter().text(subscription.id).take();
  {
    const std::lock_guard lock(mutex_);
    if (subscriber->bytes + bytes > kSubscriptionsBytesMax)
      return reply(refuse(kLimitExceeded, "limit exceeded: too many subscriptions; use fewer, broader filters"));
    subscriber->bytes += bytes;
    followed.subscriptions.push_back(std::make_shared<const Subscription>(std::move(subscription)));
    reply(std::move(answer));  // here, so that no news overtakes it
    if (std::exchange(followed.is_on, true)) return;
  }
  followed.feed.begin(weak_from_this(), place);
}

bool News::unsubscribe(const std::shared_ptr<Subscriber>& subscriber, std::string_view id) {
  const auto is_it = [&](const auto& one) {
    return one->id == id && !one->subscriber.owner_before(subscriber) && !subscriber.owner_before(one->subscriber);
  };
  const std::lock_guard lock(mutex_);
  for (Followed* followed : {&blocks_, &pool_}) {
    const auto found = std::ranges::find_if(followed->subscriptions, is_it);
    if (found == followed->subscriptions.end()) continue;
    subscriber->bytes -= subscription_bytes(**found);
    followed->subscriptions.erase(found);
    return true;
  }
  return false;
}

void News::forget_the_gone() {
  const std::lock_guard lock(mutex_);
  for (Followed* followed : {&blocks_, &pool_})
    std::erase_if(followed->subscriptions, [](const auto& one) { return one->subscriber.expired(); });
}

News::Subscriptions News::subscriptions_of(Followed& followed) {
  const std::lock_guard lock(mutex_);
  return followed.subscriptions;
}

bool News::is_followed(Followed& followed) {
  const std::lock_guard lock(mutex_);
  return followed.is_on = !followed.subscriptions.empty();
}

// Better no session than one that lacks something: who connects again knows that he has to look.
void News::give_up(Followed& followed) {
  Subscriptions given_up;
  {
    const std::lock_guard lock(mutex_);
    given_up.swap(followed.subscriptions);
    followed.is_on = false;
  }
  for (const auto& subscription : given_up)
    if (const auto subscriber = subscription->subscriber.lock()) subscriber->listener.close();
}

void News::tell_of_block(const Hash& hash, FeedDone done) {
  auto told = [done = std::move(done)](const Outcome& outcome) mutable { done(outcome && *outcome == kTold); };
  with_whole_block(feed_, hash, false, std::move(told), [weak = weak_from_this()](const WholeBlock& whole) {
    if (const auto self = weak.lock()) self->tell(whole);
    return std::string(kTold);
  });
}

void News::tell_of_transaction(const Hash& hash, FeedDone done) {
  const auto wants_it_whole = [](const auto& one) { return one->subject == Subject::pending_transactions; };
  if (std::ranges::none_of(subscriptions_of(pool_), wants_it_whole)) {
    tell(hash, nullptr);
    return done(true);
  }
  feed_->send(port::GetTransaction{hash},
              [weak = weak_from_this(), hash, done = std::move(done)](const auto& view) mutable {
                if (const auto self = weak.lock())
                  self->tell(hash, view ? &view->transaction : nullptr);  // it may have left the pool already
                done(true);
              });
}

void News::tell(const WholeBlock& whole) {
  std::string head;
  std::shared_ptr<const LoggedBlock> logged;  // shared by the clients that were not told all of it
  for (const auto& subscription : subscriptions_of(blocks_)) {
    if (subscription->subject == Subject::logs) {
      if (!logged) logged = std::make_shared<const LoggedBlock>(whole);
      if (const auto subscriber = subscription->subscriber.lock()) subscriber->tell_logs(subscription, logged);
      continue;
    }
    if (subscription->confinement) {
      notify(*subscription, confined_head_json(whole, *subscription->confinement));
      continue;
    }
    if (head.empty()) head = head_json(whole);
    notify(*subscription, head);
  }
}

void News::tell(const Hash& hash, const Transaction* transaction) {
  std::string whole;
  if (transaction) {
    JsonWriter json(1'024 + 2 * transaction->input.size());
    write_transaction(json, *transaction, nullptr, nullptr);
    whole = json.take();
  }
  const std::string short_form = JsonWriter().hex(hash).take();
  for (const auto& subscription : subscriptions_of(pool_)) {
    if (subscription->subject == Subject::pending_hashes) notify(*subscription, short_form);
    else if (transaction) notify(*subscription, whole);
  }
}

LoggedBlock::LoggedBlock(const WholeBlock& block) : whole(block) {
  for (const Receipt& receipt : whole.receipts)
    for (const LogEntry& log : receipt.logs) bytes += sizeof log + log.topics.size() * sizeof(Hash) + log.data.size();
}

void Subscriber::tell_logs(const std::shared_ptr<const Subscription>& subscription,
                           const std::shared_ptr<const LoggedBlock>& block) {
  {
    const std::lock_guard lock(mutex_);
    if (due_.empty() || due_.back().block != block) {
      if (!due_.empty() && due_bytes_ - due_.front().block->bytes > kDueBytesMax) return listener.close();
      due_bytes_ += block->bytes;
    }
    due_.push_back({subscription, block});
    if (std::exchange(tells_, true)) return;
  }
  tell_part();
}

// By one at a time: who finds nobody at it, then whoever has sent the part before.
void Subscriber::tell_part() {
  std::size_t part_bytes = 0;
  while (Due* const due = first_due()) {
    const auto subscription = due->subscription.lock();  // null: it was given up
    while (subscription) {
      std::string news = next_log(*subscription, due->block->whole, due->receipt, due->log);
      if (news.empty()) break;
      part_bytes += news.size();
      if (part_bytes < kPartBytes) {
        listener.tell(std::move(news), {});
        continue;
      }
      return listener.tell(std::move(news), [weak = weak_from_this()] {
        if (const auto self = weak.lock()) self->tell_part();
      });
    }
    end_first_due();
  }
}

Subscriber::Due* Subscriber::first_due() {
  const std::lock_guard lock(mutex_);
  tells_ = !due_.empty();
  return tells_ ? &due_.front() : nullptr;
}

void Subscriber::end_first_due() {
  const std::lock_guard lock(mutex_);
  const auto block = std::move(due_.front().block);
  due_.pop_front();
  if (due_.empty() || due_.front().block != block) due_bytes_ -= block->bytes;
}

}  // namespace hanse::rpc::web3
