// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fetches the blocks up to a channel's base from other consenters, for an orderer that joins a channel which they have
// taken over from Fabric. These blocks have no certificates, so they come by Deliver. Use it only on the loop.
#pragma once
#include "fabric/consenter/block_import.hpp"
#include "fabric/orderer/consenter_links.hpp"

namespace hanse::fabric {

class BaseFetch {
 public:
  // `config` supplies the TLS CAs. The dialer, the signer and the cache must outlive this object.
  BaseFetch(BlockImport import, ReportedBase target, ConfigPtr config, Dialer& dialer, const Signer& signer,
            SignatureCache& cache);
  BaseFetch(const BaseFetch&) = delete;
  ~BaseFetch() { hang_up(); }

  // Starts or repeats the request. Returns true once the base is durable. Fails only if the database fails.
  Result<bool> tick(TimeMs steady_ms, TimeMs wall_ms);
  std::string describe() const;  // Returns the progress and the last error, for the operator.

 private:
  void request(TimeMs steady_ms);
  Result<void> on_response(const std::string& message);
  void drop_source(const Error& error);
  void hang_up();

  BlockImport import_;
  const ReportedBase target_;
  const ConfigPtr config_;
  Dialer& dialer_;
  const Signer& signer_;
  SignatureCache& cache_;
  ClientPtr client_;
  GrpcStreamPtr stream_;
  std::size_t source_ = 0;         // Counts through the addresses.
  bool has_supplied_all_ = false;  // True if the current source was asked for all blocks from block 0.
  std::string address_, problem_;
  Result<void> status_;
  std::uint64_t checked_height_ = 0;  // The height at `checked_ms_`, which is a request or the last check of its speed.
  std::optional<TimeMs> checked_ms_;
};

}  // namespace hanse::fabric
