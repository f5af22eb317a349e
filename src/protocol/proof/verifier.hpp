// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks proofs, knowing nothing but a group's genesis (docs/PROOFS.md, "The rules"). It reads no file, clock or
// network. An error's text names the first rule that does not hold.
#pragma once

#include "protocol/genesis.hpp"
#include "protocol/proof/proof.hpp"

namespace hanse::proof {

struct ProvenHeader {
  BlockHeader header;
  HeaderExtra extra;
  Hash hash;
  std::vector<NodeIndex> signers;  // places in header.sealer_list
};

// The configuration of a group as far as its changes were followed.
class Members {
 public:
  explicit Members(GroupConfig first) : config_(std::move(first)) {}

  const GroupConfig& config() const { return config_; }
  Result<ProvenHeader> check(const SignedHeader& signed_header) const;  // of the present epoch
  Result<ProvenHeader> follow(const EpochEnd& end);                     // nothing changes on an error

 private:
  GroupConfig config_;
  BlockNumber first_number_ = 1;  // of the present epoch
};

struct ProvenAccount {
  Address address;
  Account account;
  std::vector<std::pair<Hash, Hash>> slots;
};
struct ProvenRow {
  std::string table;
  Bytes row;
  std::optional<Bytes> value;
};
struct ProvenReceipt {
  bool succeeded = false;
  std::uint64_t cumulative_gas_used = 0;
  std::vector<LogEntry> logs;
};
struct ProvenTransaction {
  std::uint32_t index = 0;
  Transaction transaction;  // of a native one only kind, hash, sender, to, value and input
  std::optional<ProvenReceipt> receipt;
  std::optional<std::uint32_t> log;
};
using Fact = std::variant<std::monostate, ProvenAccount, ProvenRow, ProvenTransaction>;

Result<Fact> check_claim(Suite suite, const ProvenHeader& block, const Claim& claim);

struct Proven {
  GroupConfig config;  // under which the block was decided
  ProvenHeader block;
  Fact fact;
};
Result<Proven> verify(const Genesis& genesis, const Proof& proof);

}  // namespace hanse::proof
