// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes blocking calls to a peer's Deliver service, one at a time, over one connection.
#pragma once

#include "fabric/transport/transport.hpp"
#include "management/export/channel/channel_source.hpp"

namespace hanse::exporter {

struct Delivery {
  std::vector<ChannelBlock> blocks;
  bool is_not_found = false;  // The peer lacks the channel or a requested block.
};

class DeliverClient {
 public:
  static Result<std::unique_ptr<DeliverClient>> open(const ChannelSourceOptions& options);
  DeliverClient(ChannelSourceOptions options, fabric::Signer signer)
      : options_(std::move(options)), signer_(std::move(signer)) {}
  ~DeliverClient() { loop_.stop(); }

  // Returns the first few megabytes of the requested blocks. Errors: timeout, unreachable, refused, bad_encoding.
  Result<Delivery> fetch(const fabric::SeekInfo& seek, bool with_private_data, std::chrono::milliseconds timeout);

 private:
  Result<void> check_status(fabric::Status status) const;

  const ChannelSourceOptions options_;
  const fabric::Signer signer_;
  std::string certificate_hash_;
  net::IoLoop loop_;
  fabric::ClientPtr client_;
};

}  // namespace hanse::exporter
