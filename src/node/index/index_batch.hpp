// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the index entries for a range of blocks, which must be added in order.
#pragma once

#include "access/rpc/call_list.hpp"
#include "node/index/index_rows.hpp"
#include "node/index/token_transfers.hpp"

namespace hanse::node::index {

class Batch {
 public:
  explicit Batch(Suite suite) : transfers_(suite) {}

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
  void touch(const Address& address, Position position, unsigned parts);

  TransferDecoder transfers_;
  std::vector<Touch> touches_;
  std::vector<Sent> sent_;
  std::vector<Creation> creations_;
};

}  // namespace hanse::node::index
