// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/index/token_transfers.hpp"

// The data of a batch event cannot describe more transfers than it has words.
FUZZ_TARGET(token_batch_event) {
  using namespace hanse;
  const Hash topic = keccak256(as_bytes("TransferBatch(address,address,address,uint256[],uint256[])"));
  const LogEntry log{Address(), {topic, Hash(), Hash(), Hash()}, to_bytes(input)};
  CHECK(node::index::TransferDecoder(Suite::standard).transfers_in(log).size() <= input.size() / Hash::kSize);
}
