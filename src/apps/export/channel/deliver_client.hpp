// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads blocks from the peer that an export's configuration names.
#pragma once

#include "apps/export/channel/channel_source.hpp"
#include "fabric/transport/blocking_deliver.hpp"

namespace hanse::exporter {

struct Delivery {
  std::vector<ChannelBlock> blocks;
  bool is_not_found = false;  // The peer lacks the channel or a requested block.
  std::optional<fabric::HeadReport> head = {};
};

class DeliverClient {
 public:
  static Result<std::unique_ptr<DeliverClient>> open(const ChannelSourceOptions& options);
  DeliverClient(ChannelSourceOptions options, std::unique_ptr<fabric::BlockingDeliver> peer)
      : options_(std::move(options)), peer_(std::move(peer)) {}

  // Returns the first few megabytes of the requested blocks. Errors: timeout, unreachable, refused, bad_encoding.
  Result<Delivery> fetch(const fabric::SeekInfo& seek, bool with_private_data, std::chrono::milliseconds timeout);

 private:
  Result<void> check_status(fabric::Status status) const;

  const ChannelSourceOptions options_;
  const std::unique_ptr<fabric::BlockingDeliver> peer_;
};

}  // namespace hanse::exporter
