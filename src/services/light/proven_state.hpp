// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the state after one block, verifying a proof for each read and caching the result. It serves one request on
// that request's thread, so unlike other StateReaders it is not thread-safe.
#pragma once

#include "services/light/proven_chain.hpp"

namespace hanse::light {

class ProvenState final : public state::StateReader {
 public:
  static constexpr std::size_t kReadsMax = 1'024;  // Further reads fail with too_large.
  static constexpr std::size_t kBytesMax = 64u << 20;

  // `chain` and `is_late` must outlive the reader. Once `is_late` is true, reads fail with timeout.
  ProvenState(ProvenChain& chain, BlockPtr block, const std::atomic<bool>& is_late)
      : chain_(chain), block_(std::move(block)), is_late_(is_late) {}

  Result<std::optional<Bytes>> get(BytesView key) const override;

  Result<state::Account> account(const Address& address) const;  // without is_restricted, which takes another proof
  Result<Hash> slot(const Address& address, const Hash& key) const;
  Result<Bytes> code(const Address& address) const;
  Result<Hash> block_hash(BlockNumber number) const;  // as contracts see it

 private:
  Result<void> count_read() const;
  Result<std::optional<Bytes>> read(BytesView key) const;
  Result<std::optional<Bytes>> read_account(const Address& address) const;
  Result<std::optional<Bytes>> read_code(const Hash& code_hash) const;

  ProvenChain& chain_;
  const BlockPtr block_;
  const std::atomic<bool>& is_late_;
  mutable std::size_t read_count_ = 0, bytes_ = 0;
  mutable std::map<Bytes, std::optional<Bytes>> known_;
  mutable std::map<Hash, Address> code_owners_;  // upstreams give code by address, and the executor asks by hash
};

}  // namespace hanse::light
