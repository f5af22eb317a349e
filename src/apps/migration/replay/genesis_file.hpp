// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The genesis file of a geth, Besu or GoQuorum chain.
#pragma once

#include "apps/migration/replay/chain_config.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "storage/state/state.hpp"

namespace hanse::replay {

struct GenesisFile {
  ChainConfig config;
  std::string config_text;   // A genesis file with only the section "config", and the client if it was chosen.
  ImportedBlockInfo header;  // Of block 0, without its state root and its RLP.
  state::StateDiff alloc;
};

// Takes the file's bytes in any encoding that decode_text() accepts, and reads them as `client` does. The default is a
// guess. Errors start with `name`: bad_encoding, and bad_config and not_supported, which name the key.
Result<GenesisFile> parse_genesis_file(std::string_view saved, const std::string& name,
                                       std::optional<Client> client = {});

}  // namespace hanse::replay
