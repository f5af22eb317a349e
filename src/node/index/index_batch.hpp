// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the index entries for a range of blocks, which must be added in order.
#pragma once

#include "access/rpc/call_list.hpp"
#include "node/index/index_rows.hpp"
#include "protocol/block.hpp"

namespace hanse::node::index {

// The parties of an ERC-20, ERC-721 or ERC-1155 transfer.
struct TransferParties {
  Address from, to;
};

class Batch {
 public:
  explicit Batch(Suite suite);

  void add(const Transaction& tx, const Receipt& receipt);
  void add(BlockNumber block, const rpc::TracedCall& call);
  std::size_t size() const { return touches_.size(); }

  kv::WriteBatch rows(const Head& head) &&;

 private:
  struct Touch {
    Address address;
    Entry entry = 0;
  };
  struct Sent {
    Address address;
    NonceAt at;
  };
  std::optional<TransferParties> parties_of(const LogEntry& log) const;
  void touch(const Address& address, Position position, unsigned parts);

  Hash transfer_, transfer_single_, transfer_batch_;  // topics
  std::vector<Touch> touches_;
  std::vector<Sent> sent_;
  std::vector<Creation> creations_;
};

}  // namespace hanse::node::index
