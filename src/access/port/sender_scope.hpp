// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tells the receiver of a SubmitTransaction's reply which sender the node has recovered, so that the audit log need not
// recover it again. Like CallScope, a scope is visible only to the thread that created it, here while the reply runs.
// It is optional: a receiver that finds no sender must recover the sender itself.
#pragma once

#include <optional>
#include <utility>

#include "base/bytes.hpp"
#include "base/seeded_hash.hpp"

namespace hanse::port {

class SenderScope {
 public:
  // Identifies an encoded transaction. Its hash would not do, because a native transaction's hash omits the signature.
  static std::uint64_t key_of(BytesView encoded) { return seeded_hash(encoded); }

  SenderScope(std::uint64_t key, const std::optional<Address>& sender)
      : key_(key), sender_(sender), outer_(std::exchange(current_, this)) {}
  ~SenderScope() { current_ = outer_; }
  SenderScope(const SenderScope&) = delete;

  static std::optional<Address> find(std::uint64_t key) {
    return current_ != nullptr && current_->key_ == key ? current_->sender_ : std::nullopt;
  }

 private:
  static inline thread_local const SenderScope* current_ = nullptr;
  const std::uint64_t key_;
  const std::optional<Address> sender_;
  const SenderScope* const outer_;
};

}  // namespace hanse::port
