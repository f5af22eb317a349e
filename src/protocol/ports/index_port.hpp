// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The service interface of the optional address index (node/index). Requests fail with not_supported if the node keeps
// no index, and with unreachable while the index is being built.
#pragma once

#include "protocol/ports/node_port.hpp"

namespace hanse::port {

// Finds the transactions that involve an address. The reply includes all matches in the last block that it reaches.
struct SearchTransactions {
  struct Reply {
    std::vector<TransactionView> found;  // the newest first
    bool has_more = false;               // More matches exist in the search direction.
  };
  Address address;
  BlockNumber block = 0;  // The exclusive start of the search. A search before block 0 covers all blocks.
  bool is_after = false;
  std::size_t count = 0;
};

// Finds a Web3 transaction by sender and nonce.
struct FindByNonce {
  using Reply = std::optional<Hash>;
  Address sender;
  std::uint64_t nonce = 0;
};

struct FindCreator {
  struct Creation {
    Hash transaction;
    Address creator;  // the sender, or the contract that created it
  };
  using Reply = std::optional<Creation>;
  Address contract;
};

using IndexPort = std::tuple<SearchTransactions, FindByNonce, FindCreator>;

}  // namespace hanse::port
