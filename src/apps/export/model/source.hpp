// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where an export reads blocks: a group, an archive or a Fabric channel. Calls block, and come from one thread at a
// time. Errors with the codes `unreachable` and `timeout` are temporary, and the next call reconnects.
#pragma once

#include <chrono>
#include <variant>

#include "protocol/assets/coin_movement.hpp"
#include "protocol/assets/token_events.hpp"

namespace hanse::exporter {

enum class LedgerKind : std::uint8_t { group, channel };

// What a node or a peer says about the head that it reports.
enum class HeadState : std::uint8_t {
  unknown,  // It does not say, as with an archive, a node or peer of release 0.4.0, or one of Fabric's own peers.
  current,  // No later block was final ten seconds ago.
  stale,    // It may lack later blocks.
};

struct LedgerInfo {
  LedgerKind kind = LedgerKind::group;
  Suite suite = Suite::standard;
  std::string name;  // of the group or channel
  Hash genesis;      // identifies the ledger; a group and its archive have the same value
  BlockNumber head = 0;
  BlockNumber oldest_block = 0;  // Earlier blocks cannot be read from this source.
  bool is_finite = false;        // True for an archive, which gets no new blocks.
  HeadState head_state = HeadState::unknown;
  // According to a whole quorum of the group, no block after `head` was final this long before info() was called. It is
  // absent if no quorum has confirmed `head`, and for a channel.
  std::optional<TimeMs> quorum_age_ms = {};
};

struct GroupBlock {
  BlockHeader header;
  std::vector<Transaction> transactions;  // those that ran; `encoded` and `identity` may be empty
  std::vector<Receipt> receipts;          // one per transaction
  std::optional<BlockCoins> coins;        // This and `tokens` are absent unless the source serves ReadExtras.
  std::optional<BlockTokens> tokens;
};

struct ChannelBlock {
  Bytes encoded;       // common.Block
  Bytes private_data;  // empty unless the source is configured to read it
};

struct SourceBlock {
  BlockNumber number = 0;
  Hash hash;  // A group's hashes are those of the Web3 port, whichever source read the block.
  Hash parent_hash;
  TimeMs timestamp_ms = 0;
  std::variant<GroupBlock, ChannelBlock> content;
};

// What a node derives from its state on request. Archives and older releases ignore the request.
struct ReadExtras {
  std::optional<BlockNumber> coins_from;
  bool with_tokens = false;
};

struct ReadOptions {
  BlockNumber first = 0;
  BlockNumber last = 0;
  std::chrono::milliseconds wait{0};  // how long to wait if block `first` does not exist yet
  ReadExtras extras;
};

struct BlockPage {
  std::vector<SourceBlock> blocks;  // consecutive from `first`; a few megabytes, or one larger block
  BlockNumber head = 0;
  HeadState head_state = HeadState::unknown;
};

class Source {
 public:
  virtual ~Source() = default;

  virtual Result<LedgerInfo> info() = 0;
  // Returns no blocks if `first` did not arrive in time. Errors: not_found if the blocks were pruned.
  virtual Result<BlockPage> read(const ReadOptions& options) = 0;
};

}  // namespace hanse::exporter
