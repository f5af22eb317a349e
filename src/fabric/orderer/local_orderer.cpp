// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/orderer/local_orderer.hpp"

namespace hanse::fabric {

// A channel as the peer's loop sees it. A new block comes with the wake-up if the peer will soon read it. A peer that
// is further behind waits for the orderer's loop, which gives it several blocks at once.
class LocalOrderer::Mirror final : public BlockSource, public std::enable_shared_from_this<Mirror> {
 public:
  Mirror(const LocalOrderer& owner, const std::shared_ptr<OrderedChannel>& channel)
      : owner_(owner), channel_(channel), sent_height_(channel->height()) {}

  bool shows(const std::shared_ptr<OrderedChannel>& channel) const { return channel_.lock() == channel; }
  bool is_ordering() const { return is_ordering_; }
  ConfigPtr config() const override { return config_; }
  std::uint64_t height() const override { return height_; }

  HeadReport head_report() const override {
    if (!head_.is_current()) return head_;
    return {head_.height, head_.age_ms + static_cast<std::uint64_t>(owner_.runtime_.steady_ms() - updated_ms_)};
  }

  Result<std::string> block(std::uint64_t number) const override { return encode(TRY(opened_block(number))); }

  Result<Block> opened_block(std::uint64_t number) const override {
    next_read_ = number + 1;
    blocks_.erase(blocks_.begin(), blocks_.lower_bound(number));
    if (!blocks_.contains(number))
      owner_.orderer_loop_.run_and_wait([&] {
        if (const auto channel = channel_.lock()) blocks_ = read_blocks(*channel, number, number + kReadAheadMax);
      });
    if (const auto found = blocks_.extract(number)) return std::move(found.mapped());
    return fail(Code::not_found, "it does not have block {}", number);
  }

  void update(const OrderedChannel& channel) {
    is_ordering_ = channel.is_ordering();
    if (!is_ordering_) blocks_.clear();
    config_ = channel.config();
    height_ = channel.height();
    head_ = channel.head_report();
    updated_ms_ = owner_.runtime_.steady_ms();
  }

  // Runs on the orderer's loop.
  void send_new_blocks(const OrderedChannel& channel) {
    const std::uint64_t next = next_read_, first = std::max(std::exchange(sent_height_, channel.height()), next);
    owner_.peer_loop_.post([self = shared_from_this(), height = sent_height_,
                            blocks = read_blocks(channel, first, next + kReadAheadMax)]() mutable {
      self->height_ = std::max(self->height_, height);
      self->blocks_.merge(blocks);
      self->wake_followers();
    });
  }

 private:
  using Blocks = std::map<std::uint64_t, Result<Block>>;
  static constexpr std::uint64_t kReadAheadMax = 8;

  static Blocks read_blocks(const OrderedChannel& channel, std::uint64_t first, std::uint64_t end) {
    Blocks blocks;
    for (std::uint64_t number = first; number < std::min(end, channel.height()); ++number)
      if (!blocks.emplace(number, channel.opened_block(number)).first->second) break;
    return blocks;
  }

  const LocalOrderer& owner_;
  const std::weak_ptr<OrderedChannel> channel_;
  std::uint64_t sent_height_;  // Only the orderer's loop uses this one.
  mutable std::atomic<std::uint64_t> next_read_ = 0;
  mutable Blocks blocks_;  // Those that have not been read yet.
  bool is_ordering_ = false;
  ConfigPtr config_;
  std::uint64_t height_ = 0;
  HeadReport head_;
  TimeMs updated_ms_ = 0;
};

void LocalOrderer::update() {
  std::erase_if(mirrors_, [this](const auto& one) {
    const auto channel = orderer_.find(one.first);
    return !channel || !one.second->shows(channel);
  });
  for (const auto& [id, channel] : orderer_.channels()) {
    std::shared_ptr<Mirror>& mirror = mirrors_[id];
    if (!mirror) {
      mirror = std::make_shared<Mirror>(*this, channel);
      channel->BlockSource::follow([weak = std::weak_ptr(mirror), &source = *channel] {
        const auto known = weak.lock();
        if (known) known->send_new_blocks(source);
        return known != nullptr;
      });
    }
    mirror->update(*channel);
  }
}

SourcePtr LocalOrderer::find(const std::string& channel_id) const {
  const auto found = mirrors_.find(channel_id);
  return found != mirrors_.end() && found->second->is_ordering() ? found->second : nullptr;
}

void LocalOrderer::broadcast(Envelope envelope, std::move_only_function<void(BroadcastResponse)> reply) {
  auto reply_there = [&loop = peer_loop_, reply = std::move(reply)](BroadcastResponse response) mutable {
    loop.post([reply = std::move(reply), response = std::move(response)]() mutable { reply(std::move(response)); });
  };
  orderer_loop_.post([this, envelope = std::move(envelope), reply = std::move(reply_there)]() mutable {
    orderer_.broadcast(std::move(envelope), std::move(reply));
  });
}

}  // namespace hanse::fabric
