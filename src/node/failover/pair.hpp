// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One of the two processes of a highly available node. It starts as a standby, may become the primary, and finally
// resigns; its owner then stops the groups and opens a new Pair. It has one strand and no socket, so the simulator runs
// the same code as a real process.
//
//   primary:  group host ──▶ store() ──▶ disk
//                              └───────▶ link ──▶ standby's disk
//
// Timeouts decide only when a takeover is attempted. The etcd key decides whether it is allowed (election.hpp).
#pragma once

#include "access/site/endpoint.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/failover/election.hpp"
#include "node/failover/scrubber.hpp"
#include "node/runtime/runtime.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::ledger {
class TrieRows;
}

namespace hanse::failover {

// Databases other than the groups', which the primary may create and remove while it runs. They have no IDs and take
// no part in the election: they are complete, and the newest, whenever the groups' databases in the same process are.
struct Attachments {
  std::function<std::vector<std::string>()> list;  // Returns the names of those on this process's disk.
  // Opens or creates a database. It must validate the name, which may come from the other process.
  std::function<Result<std::shared_ptr<kv::KvStore>>(const std::string& name)> open;
  // Removes a closed database from a standby, because its primary does not have it.
  std::function<Result<void>(const std::string& name)> discard;
};

// Holds a standby's full copy beside its databases, until the copy replaces them (incoming_copy.cpp). The functions
// that take databases close them, and first wait for other threads to release them.
struct Staging {
  // Creates an empty database beside the named one. It must validate the name, which may come from the other process.
  std::function<Result<SharedStore>(const std::string& name)> create;
  std::function<Result<void>(Stores created)> discard;
  // Replaces the databases with those that were created, and opens these. A crash leaves all old or all new ones.
  std::function<Result<Stores>(Stores old, Stores created)> install;
  Scrubber::VerifyNext verify_next;
};

struct PairConfig {
  std::string name;
  std::string identity;  // See Follow::identity.
  bool founds = false;   // See Candidate for this field and the next.
  std::optional<std::uint64_t> promoted_over = {};
  TimeMs silence_ms = 800;             // The heartbeat timeout of both sides.
  std::uint64_t seed = 0;              // Seeds the random IDs, and must never be reused.
  std::size_t range_bytes = 1u << 20;  // The chunk size of the initial transfer.
  std::optional<Attachments> attachments = {};
  TimeMs inquiry_ms = 0;  // How long a process that has just started listens for witnesses before it may lead.
  // Keeps a copy of a standby's database, of a group or attached, before it is overwritten. An error prevents that.
  std::function<Result<void>(const std::string& name, const kv::KvStore& store, Loss loss)> set_aside = {};
  // The size of each group's trie cache, if the process keeps its own tries as a standby. Otherwise it is empty.
  std::map<std::string, std::size_t> trie_bytes = {};
  std::function<std::uint64_t()> disk_bytes = {};  // See Pulse.
  std::size_t log_bytes = 0;                       // The size of the catch-up log.
  std::optional<Staging> staging = {};  // Without it, a full copy overwrites the databases, and nothing verifies them.
};

class Pair {
 public:
  enum class Role : std::uint8_t { starting, standby, primary, resigned };

  // `runtime` and `metrics` must outlive the pair. Errors: io, corrupt.
  static Result<std::unique_ptr<Pair>> open(PairConfig config, Stores stores, Etcd etcd, node::Runtime& runtime,
                                            Registry& metrics, Log log);
  ~Pair();
  void stop();  // Resigns, and stops all messages, writes and etcd requests.
  // Stores the batches that the standby lacks, so that it can still catch up after this process has restarted. Call it
  // after stop(), once nothing writes. Errors: io.
  Result<void> save_log();

  // The remaining functions are thread-safe. join() registers a link: each process dials the other, and follows over
  // the link that it dialed. The returned endpoint may outlive the pair.
  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> channel, bool is_dialed);
  Role role() const;
  std::unique_ptr<kv::KvStore> store(const std::string& group);  // Requires the primary role.
  // Returns the tries that the process kept as a standby, or null. Call it once, when the group's ledger is opened.
  std::unique_ptr<ledger::TrieRows> take_tries(const std::string& group);
  bool has_warm_standby() const;  // True if a standby is in sync and keeps its own tries.
  // These two require the primary role and PairConfig::attachments, and must be called from one thread at a time. If
  // they change the set of databases, the standby must reconnect. Errors: those of Attachments::open.
  Result<std::unique_ptr<kv::KvStore>> attach(const std::string& name);
  void detach(const std::string& name);
  // Writes to the databases that these return are not replicated. Release them soon, because a full copy closes them.
  Stores attached() const;
  Stores groups() const;
  // Like KvStore::when_replicated(), for all databases and for changes to their set.
  void when_replicated(std::move_only_function<void()> then);
  // Does the same, and also waits until the standby has received all that was sent on the link before the call.
  void when_delivered(std::move_only_function<void()> then);
  // Sets why this process could not serve after a takeover, or an empty text. Both processes then report that the
  // standby cannot take over. It still tries, unless `is_certain`: after a failed takeover, the former primary could
  // not resume.
  void set_obstacle(std::string why, bool is_certain);
  bool has_unsent_rows() const;  // True if an in-sync standby has yet to acknowledge some rows.
  std::vector<port::Problem> problems() const;

  Bytes progress() const;  // Returns what a primary tells its services, so that they can be witnesses.
  // Takes what a service was told, by this or an earlier primary. Fails with refused if this process lacks some of it;
  // the process then resigns, or does not become primary.
  Result<void> check_progress(const std::string& service, BytesView progress);
  // Makes a primary that has no standby in sync write its progress to etcd now, instead of within some minutes.
  void record_progress();
  bool is_recording_progress() const;

 private:
  struct Impl;
  explicit Pair(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::failover
