// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A verified view of a group's chain. Each query returns a verified value or an error of Upstreams::first. State is
// verified against a header that the caller already holds, so all reads of one request see one block, whichever
// upstreams respond. The head is the newest block verified so far. The threading rules are those of Upstreams.
#pragma once

#include <deque>
#include <map>

#include "protocol/ports/node_port.hpp"
#include "services/light/block_body.hpp"
#include "services/light/epoch_file.hpp"
#include "services/light/upstreams.hpp"
#include "storage/state/state.hpp"

namespace hanse::light {

struct Included {
  BlockPtr block;
  Transaction transaction;
  Receipt receipt;
};

struct AccountProof {
  proof::AccountClaim claim;
  proof::ProvenAccount proven;
};

struct HeadStatus {
  BlockNumber number = 0;
  std::optional<Error> error;  // why no upstream confirms now that the head is the latest block
  // The time since an upstream last did. An upstream's own knowledge is up to ten seconds older.
  std::optional<std::chrono::milliseconds> age;
};

class ProvenChain {
 public:
  // `is_native`: the upstreams are native ports.
  ProvenChain(const Genesis& genesis, Upstreams upstreams, bool is_native, Log log);
  Result<void> open_epoch_file(const std::string& folder);  // Call it before any query. Errors: see EpochFile.

  const GroupConfig& first_config() const { return genesis_block_->config; }
  // Returns the state after `block` if the genesis text has all of it, and otherwise null.
  const state::StateDiff* listed_state(const Block& block) const;
  const Upstreams& upstreams() const { return upstreams_; }
  bool is_native() const { return is_native_; }

  // These two query all upstreams. latest() fails with not_current if those that respond are stale. newest() then
  // returns the newest block that they have.
  Result<BlockPtr> latest();
  Result<BlockPtr> newest();
  HeadStatus head_status();                              // Calls latest().
  Result<BlockPtr> block(const port::BlockRef& wanted);  // Fails with not_found if no upstream has it.
  Result<GroupConfig> config_after(const Block& block);

  // These functions read the state after `block`, which must not have a listed state.
  Result<AccountProof> account(const Block& block, const Address& address, std::span<const Hash> slots = {});
  Result<std::optional<Bytes>> row(const Block& block, std::string_view table, BytesView key);
  Result<Bytes> code(const Block& block, const Address& address, const Hash& code_hash);

  Result<std::shared_ptr<const Body>> body(const Block& block);  // second owner: the cache of bodies
  Result<Included> transaction(const Hash& hash);                // Fails with not_found if no upstream has it.

 private:
  struct CachedBody {
    BlockPtr block;
    std::shared_ptr<const Body> body;
    std::map<Hash, std::size_t> indexes;  // Of its transactions.
  };

  Request proof_request(std::string_view subject, std::string_view block, Epoch first_epoch) const;
  Result<proof::Proof> parse(std::string_view text) const;
  Result<proof::Proof> fetch_proof(Upstream& upstream, std::string_view subject, std::string_view block);
  Result<BlockPtr> certify(const proof::Proof& proof);
  Result<void> check_has_state(const Block& block) const;
  Result<BlockPtr> fetch_block(Upstream& upstream, std::string_view block);
  Result<BlockPtr> block_by_number(BlockNumber number);
  Result<BlockPtr> block_by_hash(const Hash& hash);
  Result<Body> fetch_web3_body(Upstream& upstream, const Block& block);
  Result<Body> fetch_native_body(Upstream& upstream, const Block& block);
  std::optional<Included> find_in_bodies(const Hash& hash);
  void keep(const BlockPtr& block);  // Requires mutex_.
  BlockPtr head();
  Result<void> confirm_head(Upstream& upstream, BlockNumber shown, std::chrono::steady_clock::time_point asked_at);
  Epoch present_epoch();

  const Genesis genesis_;
  const std::string genesis_text_;
  const bool is_native_;
  const Log log_;
  BlockPtr genesis_block_;
  state::StateDiff genesis_state_;
  Upstreams upstreams_;

  std::mutex mutex_;
  Epochs epochs_;
  std::unique_ptr<EpochFile> file_;  // Null if epochs are not cached on disk.
  BlockPtr head_;
  std::chrono::steady_clock::time_point head_verified_at_ = std::chrono::steady_clock::now();
  std::optional<std::chrono::steady_clock::time_point> confirmed_at_;
  std::map<BlockNumber, BlockPtr> headers_;  // the newest few that were certified
  std::deque<CachedBody> bodies_;            // the last few that were asked for
};

}  // namespace hanse::light
