// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The index port: what only a node's optional index can answer (node/index). Errors: not_supported where the node keeps
// none, unreachable while it is being built.
#pragma once

#include "protocol/ports/node_port.hpp"

namespace hanse::port {

// Transactions in which an address took part. The last block that is reached is answered whole.
struct SearchTransactions {
  struct Reply {
    std::vector<TransactionView> found;  // the newest first
    bool has_more = false;               // further in the direction of the search
  };
  Address address;
  BlockNumber block = 0;  // where the search begins, itself left out; before 0 are all
  bool is_after = false;
  std::size_t count = 0;
};

struct FindByNonce {  // among the transactions of Ethereum's clients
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
