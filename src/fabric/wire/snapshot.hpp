// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests with which an administrator manages a peer's ledger snapshots.
#pragma once
#include "fabric/wire/block.hpp"

namespace hanse::fabric {

inline constexpr const char* kGenerateSnapshot = "/protos.Snapshot/Generate";
inline constexpr const char* kCancelSnapshot = "/protos.Snapshot/Cancel";
inline constexpr const char* kQueryPendingSnapshots = "/protos.Snapshot/QueryPendings";

// Also encodes a SnapshotQuery, which has no block number.
struct SnapshotRequest {
  std::optional<SignatureHeader> signature_header;
  std::string channel_id;
  std::uint64_t block_number = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.signature_header), field(2, self.channel_id), field(3, self.block_number);
  }
};

struct JoinBySnapshotStatus {
  bool in_progress = false;
  std::string bootstrapping_snapshot_dir;
  static void fields(auto& self, auto&& field) {
    field(1, self.in_progress), field(2, self.bootstrapping_snapshot_dir);
  }
};

// A QueryPendingSnapshotsResponse is a packed list of block numbers, for which the codec has no member type.
std::string encode_pending_snapshots(const std::vector<std::uint64_t>& numbers);
Result<std::vector<std::uint64_t>> decode_pending_snapshots(std::string_view response);  // Errors: bad_encoding.

}  // namespace hanse::fabric
