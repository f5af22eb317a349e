// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ordering service of a node: its channels, and the admission of envelopes. Use it only on the loop.
#pragma once
#include <atomic>

#include "fabric/orderer/ordered_channel.hpp"
#include "fabric/wire/envelopes.hpp"
#include "net/http/http_message.hpp"

namespace hanse::fabric {

class Orderer {
 public:
  using Channels = std::map<std::string, std::shared_ptr<OrderedChannel>>;

  explicit Orderer(OrdererContext context) : context_(std::move(context)) {}
  ~Orderer();

  void start();  // Opens all channels. One that fails is retried and does not block the others.
  net::GrpcMethods methods();

  // Joins the block's channel. Errors: in_use (already joined), bad_config, not_supported, io.
  Result<void> join(const Block& config_block);
  // Moves the channel's database to `fabric.left`. Errors: not_found, io.
  Result<void> remove(const std::string& channel_id);
  std::shared_ptr<OrderedChannel> find(const std::string& channel_id) const;
  const Channels& channels() const { return channels_; }
  // Returns the number of envelopes that were waiting for a block at the last tick. Thread-safe.
  std::size_t waiting_count() const { return waiting_count_; }
  // Fails with refused unless the verified TLS certificate is an administrator's or has this orderer's own key.
  Result<void> check_administrator(const net::TlsPeer& client) const;
  const OrdererKeys& keys() const { return context_.keys; }

  void broadcast(Envelope envelope, std::move_only_function<void(BroadcastResponse)> reply);

 private:
  void tick();
  Result<std::string> admit(const OrderedChannel& channel, const ChannelConfig& config, const Envelope& envelope,
                            const OpenedPayload& payload, const IdentityPtr& writer);
  void serve_broadcast(const GrpcStreamPtr& stream);
  void serve_voters(const GrpcStreamPtr& stream, const std::string& request);
  void serve_history(const GrpcStreamPtr& stream, const std::string& request);

  OrdererContext context_;
  Channels channels_;
  std::atomic<std::size_t> waiting_count_ = 0;
  bool is_ticking_ = false;
};

// Handles osnadmin's REST requests under /participation/v1/.
void answer_participation(Orderer& orderer, const net::HttpRequest& request,
                          std::move_only_function<void(net::HttpResponse)> reply);

std::optional<std::map<std::string, std::string>> parts_of_form(std::string_view content_type, std::string_view body);

}  // namespace hanse::fabric
