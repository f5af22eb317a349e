// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fstream>

#include "apps/migration/replay/block_source.hpp"
#include "apps/migration/replay/genesis_file.hpp"
#include "apps/migration/replay/old_block.hpp"
#include "apps/migration/replay/test_chain.hpp"
#include "base/fuzz_target.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::replay {

FUZZ_TARGET(old_genesis, .per_byte = 512) {
  const auto genesis = parse_genesis_file(as_text(input), "genesis.json");
  if (!genesis) return;
  CHECK(genesis->alloc.is_well_formed());
  const Rules rules = genesis->config.rules_at(1, 1);
  CHECK(rules.epoch_length > 0);
  const auto saved = parse_genesis_file(genesis->config_text, "config.json");
  CHECK(saved && saved->config.rules_at(1, 1).fork == rules.fork);
}

// The stored block has the header whose hash is the block hash, under every consensus.
FUZZ_TARGET(old_block, .per_byte = 512, .fixed = 4u << 20) {
  const Bytes encoded = to_bytes(input);
  for (const Consensus consensus :
       {Consensus::ethash, Consensus::clique, Consensus::istanbul, Consensus::ibft2, Consensus::qbft}) {
    ChainConfig config{.chain_id = 1337, .is_quorum = true};
    config.changes.push_back({.apply = [=](Rules& rules) { rules.consensus = consensus; }});
    const auto block = std::move(decode_blocks(config, {&encoded, 1}).front());
    if (!block) continue;
    CHECK(encode_header(block->header, block->header.extra_data) == block->header.header_rlp);
    const auto stored = decode_imported_block(block->stored.rlp);
    CHECK(stored && keccak256(stored->header_rlp) == block->stored.ethereum_hash);
  }
}

// The blocks of an uncompressed export are parts of the file. The reader allocates the length that a block claims.
FUZZ_TARGET(old_block_file, .per_byte = 4096, .fixed = kBlockBytesMax + (16U << 20)) {
  static const TemporaryFolder directory("blocks-fuzz");
  const std::string path = directory.path() / "blocks.rlp";
  const std::string_view content = as_text(input);
  std::ofstream(path, std::ios::binary) << content;
  const auto source = open_block_file(path).value();
  for (auto blocks = source->read(1, 1000); blocks && !blocks->empty(); blocks = source->read(1, 1000)) {
    CHECK(blocks->size() <= kBatchBlocksMax);
    for (const Bytes& block : *blocks) CHECK(content.starts_with("\x1f\x8b") || content.contains(as_text(block)));
  }
}

// The first byte selects the fork. The rest is a contract's code, its input, and init code. No code makes a transaction
// invalid, and the importer's execution of a block matches the one that built it.
FUZZ_TARGET(old_contract, .per_byte = 4096, .fixed = 128U << 20) {
  constexpr std::array kForkKeys{"homesteadBlock", "eip158Block",  "byzantiumBlock", "istanbulBlock", "berlinBlock",
                                 "londonBlock",    "shanghaiTime", "cancunTime",     "pragueTime",    "osakaTime"};
  constexpr std::size_t kSizeMax = 4096;  // The gas limit must cover the input.
  if (input.empty() || input.size() > kSizeMax) return;
  const Bytes code = to_bytes(input.subspan(1));
  const Address contract{{0xc0}};
  nlohmann::json patch;
  patch["baseFeePerGas"] = 0;
  patch["config"]["berlinBlock"] = nullptr;
  patch["config"][kForkKeys.at(input[0] % kForkKeys.size())] = 0;
  patch["alloc"][to_hex0x(contract)]["code"] = to_hex0x(code);
  TestOldChain chain(Consensus::ethash, 0, patch.dump());
  chain.add({.transactions = {chain.transaction(contract, 5, code), chain.transaction(std::nullopt, 5, code)}}).value();
  chain.add({.transactions = {chain.transaction(contract)}}).value();
}

}  // namespace hanse::replay
