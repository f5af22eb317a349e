// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What each consensus protocol keeps in a header, which bytes its seals sign, and which bytes give the block hash.
#pragma once

#include "apps/migration/replay/chain_config.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::replay {

struct Vote {
  Address candidate;  // Zero if the header has no vote.
  bool is_addition = false;
  static void fields(auto& self, auto&& field) { field(1, self.candidate), field(2, self.is_addition); }
};

struct Seal {
  Hash digest;
  Bytes signature;
};

struct Seals {
  // The header whose hash is the block hash. It lacks whatever differs between the nodes of a BFT chain.
  Bytes hashed_header;
  std::vector<Address> validators;  // As listed in extraData.
  Vote vote;
  std::optional<Seal> proposer;  // Without it, the header's beneficiary is the proposer.
  std::vector<Seal> commits;
};

// Returns the header's RLP with other extra data. It ignores header.header_rlp.
Bytes encode_header(const ImportedBlockInfo& header, BytesView extra_data);

// Recovers no signer. Errors: bad_signature.
Result<Seals> read_seals(Consensus consensus, const ImportedBlockInfo& header);

}  // namespace hanse::replay
