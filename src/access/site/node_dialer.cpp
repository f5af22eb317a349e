// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/node_dialer.hpp"

namespace hanse::site {
namespace {

// A node is nearby and has few services, so frequent retries are cheap. A rejection needs an operator.
constexpr std::chrono::milliseconds kRedialAfter{100}, kAfterRefusal{1'000};
// A dead machine never responds, and each attempt to dial it would delay failover to the standby.
constexpr std::chrono::milliseconds kRedialPairAfter{15}, kAvoidSilentFor{3'000};

}  // namespace

NodeDialer::NodeDialer(net::HostPort node, std::size_t thread_count, LinkSide side, std::function<void()> on_ended)
    : address_(net::to_text(node)),
      thread_count_(thread_count),
      side_(std::move(side)),
      on_ended_(std::move(on_ended)),
      config_(side_.config),
      targets_{{std::move(node)}} {
  link_up_metric(side_.metrics, address_);
  publish_expiry(*config_.tls, side_.metrics);
}

void NodeDialer::stop() {
  std::unique_lock lock(mutex_);
  is_stopping_ = true;
  if (link_) link_->close({Code::unreachable, "the service is stopping"});
  changed_.wait(lock, [this] { return !link_; });
  lock.unlock();
  control_.stop();
  io_.reset();
}

void NodeDialer::add_standby(net::HostPort standby) {
  targets_.push_back({std::move(standby)});
  config_.handshake_ms_max = config_.silence_ms_max;
}

void NodeDialer::start() {
  post([this] { dial(); });
}

void NodeDialer::set_tls(std::shared_ptr<const net::TlsContext> tls) {
  publish_expiry(*tls, side_.metrics);
  post([this, tls = std::move(tls)] { config_.tls = tls; });
}

void NodeDialer::dial() {
  io_ = std::make_shared<net::IoPool>(thread_count_);
  const net::HostPort& to = targets_.front().address;
  net::Link::dial(io_->at(0), to.host, to.port, config_, [this](const Result<std::shared_ptr<net::Link>>& link) {
    if (link) on_dialed(*link);
    else post([this, why = link.error()] { on_ended(why); });
  });
}

void NodeDialer::on_dialed(const std::shared_ptr<net::Link>& link) {
  {
    const std::lock_guard lock(mutex_);
    if (is_stopping_) return;
    link_ = link;
  }
  run_link(link, side_, address_, [this](const Error& why, bool) { post([this, why] { on_ended(why); }); });
}

void NodeDialer::on_ended(const Error& why) {
  on_ended_();
  io_->stop();
  const std::lock_guard lock(mutex_);
  link_.reset();  // before the loop that its socket belongs to
  io_.reset();
  has_tried_ = true;
  changed_.notify_all();
  if (is_stopping_) return;
  Target& tried = targets_.front();
  const bool was_ready = !std::exchange(link_error_, why.text);
  if (std::exchange(tried.link_error, why.text) != why.text || was_ready)
    side_.log.warn("no link to the node at {}: {}; retrying", net::to_text(tried.address), why.text);
  control_.after(choose_next(why), [this] { dial(); });
}

std::chrono::milliseconds NodeDialer::choose_next(const Error& why) {
  const auto now = std::chrono::steady_clock::now();
  if (why.code == Code::timeout) targets_.front().avoided_until = now + kAvoidSilentFor;
  if (targets_.back().avoided_until <= std::max(now, targets_.front().avoided_until)) std::ranges::reverse(targets_);
  if (why.code != Code::unreachable && why.code != Code::timeout) return kAfterRefusal;
  return targets_.size() > 1 ? kRedialPairAfter : kRedialAfter;
}

void NodeDialer::close(const Error& why) {
  const std::lock_guard lock(mutex_);
  if (link_) link_->close(why);
}

void NodeDialer::set_ready() {
  const std::lock_guard lock(mutex_);
  link_error_.reset();
  has_tried_ = true;
  changed_.notify_all();
}

std::optional<std::string> NodeDialer::link_error() const {
  const std::lock_guard lock(mutex_);
  if (!link_error_) return std::nullopt;
  return fmt::format("no link to the node at {}: {}", address_, *link_error_);
}

void NodeDialer::wait_for_first_attempt(std::chrono::steady_clock::time_point until) const {
  std::unique_lock lock(mutex_);
  changed_.wait_until(lock, until, [this] { return has_tried_; });
}

}  // namespace hanse::site
