// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks as a stream. A client that reads slowly is sent blocks as it takes them, from the store: it holds up nobody,
// and costs the memory of one block and a mebibyte.
#pragma once
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {

// A channel at an orderer or at a peer. Those who follow it share it, so that it may be removed under them.
class BlockSource {
 public:
  virtual ~BlockSource() = default;
  virtual ConfigPtr config() const = 0;  // null: it does not run
  virtual std::uint64_t height() const = 0;
  virtual Result<std::string> block(std::uint64_t number) const = 0;
  virtual Result<Block> opened_block(std::uint64_t number) const;

  // `wake` is called after each new block until it answers false.
  void follow(std::function<bool()> wake);

 protected:
  void wake_followers();

 private:
  std::vector<std::function<bool()>> followers_;
  std::size_t swept_at_count_ = 0;
};

using SourcePtr = std::shared_ptr<BlockSource>;

// Calls `send_next` whenever the stream has room and the source may have more. It answers whether to go on at once.
// Returns what makes it look again.
std::function<void()> feed(net::IoLoop& loop, const GrpcStreamPtr& stream, BlockSource& source,
                           std::function<bool()> send_next);

struct DeliverRules {
  std::function<SourcePtr(const std::string& channel_id)> find;
  std::function<Result<void>(const ChannelConfig&, const IdentityPtr&)> admits;
  // None: the whole block.
  std::function<Result<DeliverResponse>(const BlockSource&, std::uint64_t number, const IdentityPtr&)> render;
  bool requires_tls_binding = false;  // a request must carry the hash of its connection's client certificate
};

net::GrpcHandler deliver_method(const ServiceContext& service, DeliverRules rules);

SeekInfo seek_blocks(std::uint64_t first, std::uint64_t last);
SeekInfo seek_newest_header();  // is answered at once, also where the channel is idle
Envelope seek_envelope(const Signer& signer, const std::string& channel_id, const std::string& certificate_hash,
                       const SeekInfo& seek);

}  // namespace hanse::fabric
