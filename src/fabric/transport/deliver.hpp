// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Deliver service streams blocks from the database at the client's pace. A slow client delays no other client, and
// uses at most one block plus 1 MiB of memory.
#pragma once
#include "fabric/transport/head_report.hpp"
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {

inline constexpr const char* kDeliverWithPrivateData = "/protos.Deliver/DeliverWithPrivateData";

// The blocks of a channel at an orderer or a peer. Subscribers share ownership, so a channel can be removed at any
// time.
class BlockSource {
 public:
  virtual ~BlockSource() = default;
  virtual ConfigPtr config() const = 0;  // Returns null unless the channel is running.
  virtual std::uint64_t height() const = 0;
  virtual std::uint64_t first_block() const { return 0; }  // Earlier blocks are not available.
  virtual Result<std::string> block(std::uint64_t number) const = 0;
  virtual Result<Block> opened_block(std::uint64_t number) const;
  virtual HeadReport head_report() const = 0;
  // Returns false if Deliver must not say that a later block does not exist.
  virtual bool may_deny_blocks() const { return true; }

  // Calls `wake` after each new block, until it returns false.
  void follow(std::function<bool()> wake);
  // Returns the height at a time within the last five seconds. For any other time, returns the current height.
  std::uint64_t height_at(std::int64_t time_ms) const;

 protected:
  void wake_followers();
  void record_growth(std::uint64_t old_height);  // Without these calls, height_at() returns the current height.

 private:
  std::vector<std::function<bool()>> followers_;
  std::size_t swept_at_count_ = 0;
  std::deque<std::pair<std::int64_t, std::uint64_t>> heights_until_ms_;
};

using SourcePtr = std::shared_ptr<BlockSource>;

// Calls `send_next` whenever the stream has capacity and the source may have new blocks, and repeats while it returns
// true. Returns a function that triggers another attempt.
std::function<void()> feed(net::IoLoop& loop, const GrpcStreamPtr& stream, BlockSource& source,
                           std::function<bool()> send_next);

struct DeliverRules {
  std::function<SourcePtr(const std::string& channel_id)> find;
  std::function<Result<void>(const ChannelConfig&, const IdentityPtr&)> admits;
  // Builds the response for a block. If not set, the whole block is sent.
  std::function<Result<DeliverResponse>(const BlockSource&, std::uint64_t number, const IdentityPtr&)> render;
  bool requires_tls_binding = false;  // If true, a request must carry the hash of its TLS client certificate.
  // If true, a subscription from the newest block starts at the block that was newest at the request's timestamp.
  // fabric-network submits transactions while its commit listener is still connecting. It relies on Fabric's batch
  // timeout to win that race, but Hanse commits within milliseconds.
  bool starts_at_request_time = false;
};

net::GrpcHandler deliver_method(const ServiceContext& service, DeliverRules rules);

SeekInfo seek_blocks(std::uint64_t first, std::uint64_t last);
SeekInfo seek_newest_header();  // Returns a request that gets an immediate response even on an idle channel.
Envelope seek_envelope(const Signer& signer, const std::string& channel_id, const std::string& certificate_hash,
                       const SeekInfo& seek);

}  // namespace hanse::fabric
