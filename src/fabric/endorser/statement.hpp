// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a peer signs of a valid transaction, for a contract of a group to read: verifiers/solidity/ChannelProof.sol.
#pragma once
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

struct Statement {
  std::string genesis_hash, tx_id;
  std::uint64_t block_number = 0;
  std::string commit_hash, chaincode, result, event_name, event_payload;
};

// As Solidity's abi.encode() of the struct. Its first byte is 0, which begins none of Fabric's signed messages.
std::string abi_encoded(const Statement& statement);

struct SignedStatement {
  std::string statement;
  Endorsement endorsement;
  std::string chaincode;
  static void fields(auto& self, auto&& field) {
    field(1, self.statement), field(2, self.endorsement), field(3, self.chaincode);
  }
};

}  // namespace hanse::fabric
