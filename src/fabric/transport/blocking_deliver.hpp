// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes blocking calls to a peer's Deliver service, one at a time, over one connection.
#pragma once
#include "fabric/transport/deliver.hpp"

namespace hanse::fabric {

class BlockingDeliver {
 public:
  struct Target {
    std::string channel_id;
    std::string address;
    std::string certified_address;  // The address whose host the peer's certificate names.
    std::string authorities;
    TlsIdentity tls;
  };
  struct Batch {
    std::vector<std::string> responses;  // Each is an encoded DeliverResponse.
    GrpcStatus status;
  };

  // Does not connect yet. Errors: bad_config.
  static Result<std::unique_ptr<BlockingDeliver>> open(const Target& target, Signer signer);
  BlockingDeliver(std::string channel_id, Signer signer)
      : channel_id_(std::move(channel_id)), signer_(std::move(signer)) {}
  ~BlockingDeliver() { loop_.stop(); }

  // Returns the responses that arrive before the call ends. Cancels the call after a few megabytes.
  Batch fetch(const char* path, const SeekInfo& seek, std::chrono::milliseconds timeout);

 private:
  const std::string channel_id_;
  const Signer signer_;
  std::string certificate_hash_;
  net::IoLoop loop_;
  ClientPtr client_;
};

}  // namespace hanse::fabric
