// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/settings_link.hpp"

namespace hanse::failover {

class SettingsLink::LinkEnd final : public site::Endpoint {
 public:
  LinkEnd(SettingsLink& owner, std::shared_ptr<port::Channel> channel, bool is_dialed,
          std::unique_ptr<site::Endpoint> replication)
      : owner_(owner), channel_(std::move(channel)), is_dialed_(is_dialed), replication_(std::move(replication)) {}
  ~LinkEnd() override {
    const std::lock_guard lock(owner_.mutex_);
    if (is_dialed_) --owner_.dialed_count_;
    else owner_.accepted_.erase(channel_);
  }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    const port::Head offer_head = ReplicationWire::head_of<SettingsOffer>();
    if (!is_dialed_ || head.port != offer_head.port || head.request != offer_head.request) {
      replication_->serve(head, body, std::move(reply));
      return;
    }
    constexpr std::size_t kOfferMemoryMax = 128u << 20;
    auto offer = tars::decode<SettingsOffer>(body, kOfferMemoryMax);
    const std::lock_guard lock(owner_.mutex_);
    if (offer) owner_.received_ = std::move(*offer);
  }
  void tick() override { replication_->tick(); }

 private:
  SettingsLink& owner_;
  const std::shared_ptr<port::Channel> channel_;
  const bool is_dialed_;
  const std::unique_ptr<site::Endpoint> replication_;
};

std::unique_ptr<site::Endpoint> SettingsLink::join(std::shared_ptr<port::Channel> channel, bool is_dialed,
                                                   std::unique_ptr<site::Endpoint> replication) {
  if (const std::lock_guard lock(mutex_); is_dialed) {
    ++dialed_count_;
  } else {
    accepted_.insert(channel);
    ReplicationWire::notify(*channel, published_);
  }
  return std::make_unique<LinkEnd>(*this, std::move(channel), is_dialed, std::move(replication));
}

void SettingsLink::publish_topic_lists(const std::function<std::vector<Bytes>()>& read) {
  const std::lock_guard lock(mutex_);
  std::vector<Bytes> lists = read();
  if (lists == published_.topic_lists) return;
  published_.topic_lists = std::move(lists);
  for (const auto& channel : accepted_) ReplicationWire::notify(*channel, published_);
}

void SettingsLink::publish(SettingsOffer offer) {
  const std::lock_guard lock(mutex_);
  offer.topic_lists = published_.topic_lists;
  if (offer == published_) return;
  published_ = std::move(offer);
  for (const auto& channel : accepted_) ReplicationWire::notify(*channel, published_);
}

std::optional<SettingsOffer> SettingsLink::take_received() {
  const std::lock_guard lock(mutex_);
  return std::exchange(received_, std::nullopt);
}

bool SettingsLink::is_linked() const {
  const std::lock_guard lock(mutex_);
  return dialed_count_ > 0;
}

}  // namespace hanse::failover
