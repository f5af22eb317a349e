// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signers of a batch of transactions, recovered at executors while the node works on its own share.
#pragma once

#include <memory>
#include <span>

#include "protocol/transaction.hpp"

namespace hanse::node {
class Executors;
}

namespace hanse::node::executors {

class RemoteSigners {
 public:
  // `executors` may be null in these two.
  static std::size_t threads(const Executors* executors);  // that would take signers now
  static bool pay_off(const Executors* executors, std::size_t count, bool is_saturated);

  // Sends copies of the first count() transactions: the executors' share beside the node's `own_threads`.
  RemoteSigners(Executors& executors, Suite suite, std::span<const EncodedTransaction* const> transactions,
                std::size_t own_threads);
  ~RemoteSigners();

  std::size_t count() const { return count_; }
  // Once: a signer for each of them. None where the node must look itself: the transaction is not valid, or executors
  // failed or were late.
  std::vector<std::optional<Address>> wait();

 private:
  struct Piece;
  Bytes signers_of(Piece& piece) const;

  Executors& executors_;
  std::vector<Piece> pieces_;
  std::size_t count_ = 0;
};

}  // namespace hanse::node::executors
