// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the GroupCore of one group for real. One group strand takes events from a bounded inbox, steps the core and
// carries its effects out in order; everything that takes time is on another strand and comes back as an event:
//
//   gateway ──▶ incoming ──▶ inbox ──▶ group strand ──▶ writer ──▶ inbox          (durable, appended)
//   clients ──▶ admission ──▶ inbox        │      └───▶ execution ──▶ inbox     (executed)
//                                          └───▶ jobs ──▶ inbox, network        (verified, blocks served)
//
// The group strand never blocks and never reads the disk. Reads of clients go past it: view() and bodies(). In a
// process each strand is a thread (threads.hpp); "thread" in this module means a strand.
#pragma once

#include <functional>
#include <memory>

#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/group/admission/client_waiters.hpp"
#include "node/group/body_store.hpp"
#include "node/group/peers/network.hpp"
#include "node/runtime/runtime.hpp"
#include "protocol/ports/health_port.hpp"
#include "scheduling/group/group_core.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

class Executors;
struct GroupMetrics;

struct GroupHostConfig {
  KeyPair key;                       // of the group's suite; its public key is this node's id in the group
  Genesis genesis;
  group::GroupLimits limits;
  BlockNumber history_blocks = 0;                // how far back clients may ask for the state
  std::int64_t history_s = 0;                    // See ledger::HistoryLimit.
  std::size_t waiters_max = 100'000;             // clients that wait at once
  std::size_t spare_bodies_bytes_max = 128u << 20;   // of bodies that are in the ledger already
  std::size_t latest_rows_bytes_max = 16u << 20;     // of accounts and slots that were read not long ago
  std::size_t trie_bytes_max = 32u << 20;  // of the state's tries; where there are some, the spare bodies give it up
  // Further memory for the state. It goes to the trie cache, or to `latest_rows_bytes_max` in a group without tries.
  std::size_t state_cache_bytes = 0;
  bool has_remote_store = false;
  std::size_t write_buffer_bytes = 0;  // The limit of KvStore::memory().write_buffer_bytes in a remote store.
  // It is set in a failover pair, and is called on any thread. See failover::Pair.
  std::function<bool()> has_warm_standby = {};
  bool may_be_copy = false;        // As in group::Restored.
  bool is_placeholder = false;     // It only keeps the group's connections while the real ledger is rebuilt.
  Executors* executors = nullptr;  // of the process, which outlive the host; null: it has none
};

// Returns the size of the trie cache in a group that has tries.
inline std::size_t trie_cache_bytes(const GroupHostConfig& config) {
  return config.trie_bytes_max + config.state_cache_bytes;
}

class GroupHost {
 public:
  // Restores what the store holds. Errors: wrong_genesis, corrupt, io. Nothing runs before start().
  static Result<std::unique_ptr<GroupHost>> open(GroupHostConfig config, std::unique_ptr<kv::KvStore> store,
                                                 Runtime& runtime, Registry& metrics, const Log& log,
                                                 std::unique_ptr<ledger::TrieRows> warm_tries = {});
  ~GroupHost();

  void start(Network network);
  void dismiss_clients();  // before stop(): those who wait for the pool, a receipt or a job hear that the node stops
  void begin_handover();   // Call before stop(), while peers are reachable. See group::BeginHandover.
  void stop();                       // writes what was decided; after it, only reads are answered

  // From the network; any thread, between start() and stop().
  void on_message(const NodeId& from, Bytes message);
  void on_peer(const NodeId& peer, bool connected);
  // Who is behind, or no member by the blocks that it has, cannot know the members of today: it hears everybody whom the
  // gateway lets in, believes no block without its certificate, and gives strangers neither blocks nor transactions.
  bool is_member(const NodeId& node) const;
  std::optional<std::vector<NodeId>> members() const;  // all for whom is_member() holds; none: everybody

  // From clients; any thread, between start() and stop().
  void submit(EncodedTransaction transaction, ClientWaiters::SubmitReply reply);
  void wait_receipt(const Hash& hash, std::uint32_t timeout_ms, ClientWaiters::ReceiptReply reply);
  // False: there is a later block already, and `reply` was not taken.
  [[nodiscard]] bool wait_blocks(const port::WaitBlocks& request, port::ReplyTo<port::WaitBlocks>& reply);
  void wait_transactions(const port::WaitTransactions& request, port::ReplyTo<port::WaitTransactions> reply);
  // Returns what waits in the pool, on the group thread. The list is never older than the call, but a long list of all
  // senders may take 100 ms. Errors: rate_limited, if that thread is behind.
  using WaitingReply = std::move_only_function<void(Result<std::shared_ptr<const txpool::Waiting>>)>;
  void waiting(const std::optional<Address>& sender, WaitingReply reply);

  // Queues entries of archived or restored blocks for the writer; any thread, between start() and stop(). If `rows`
  // change Tag::first_whole, pass its new value, or 0 if they erase it. `on_written` runs once the change is visible
  // and a standby has it, which may be never. Wait for it before the next call, so that votes queue behind one batch at
  // most.
  void write_old_blocks(kv::WriteBatch rows, std::optional<BlockNumber> first_whole, std::function<void()> on_written);

  // What readers see; any thread.
  std::shared_ptr<const ledger::LedgerView> view() const;
  TimeMs wall_ms() const;
  const BodyStore& bodies() const;
  struct Status {
    group::GroupStatus core;
    std::string disk_trouble;  // empty: writes succeed
  };
  Status status() const;
  // It keeps growing while the group strand is held up. Read it before view(), which is then at least as new.
  group::HeadAge head_age() const;
  bool is_meeting_peers() const;  // True in the first seconds after open(), when it may lack the sealers' reports.
  bool is_serving() const;        // a current member that is neither halted nor catching up
  std::vector<port::Problem> problems() const;  // health.hpp
  std::optional<Error> broken_store() const;   // see kv/kv_store.hpp
  Result<void> copy_store(const std::string& to) const;  // the same
  const GroupHostConfig& config() const;
  const GroupMetrics& metrics() const;
  Jobs& news_jobs();                 // what a block brings for those who follow it: not behind anybody's long calls
  Jobs& client_jobs();               // calls, estimates, log queries: they end before the host does

  // Of a host that is stopped, whose blocks are made elsewhere (development_chain.hpp), by one thread.
  ledger::Ledger& ledger();
  BodyStore& bodies();
  Result<void> append(const ExecutedPtr& block);  // into the ledger; who waits for it is told
  void tell_subscribers(std::span<const Body> taken_by_the_pool);
  TimeMs expire_subscribers();  // answers when to do so again

 private:
  struct Impl;
  explicit GroupHost(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::node
