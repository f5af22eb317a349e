// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel at an orderer: its consenter, database, clock and links. A strand syncs the database. After a failed write,
// the consenter restarts from its durable state.
//
// An orderer that joins with a later configuration block requests block 0 from the consenters named there, and then
// fetches all blocks with their certificates. It orders nothing until it has reached the block that it joined with.
// If those consenters took the channel over from Fabric, it first fetches the blocks up to their base (base_fetch.hpp).
//
// An orderer whose database may be a copy holds submissions until its startup check has passed. If a consenter proves a
// later configuration (history_proof.hpp), the orderer continues as if it had joined with that block. If it has already
// ordered other blocks, it stops instead.
#pragma once
#include "fabric/consenter/consenter.hpp"
#include "fabric/orderer/base_fetch.hpp"
#include "fabric/orderer/recovery_envelopes.hpp"
#include "fabric/transport/deliver.hpp"
#include "node/runtime/node_clock.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::fabric {

struct OrdererContext {
  const ServiceContext& service;
  node::Runtime& runtime;
  Dialer& dialer;
  OrdererKeys keys;
  std::string folder;
  bool requires_client_auth = false;
  std::string left_folder;  // As in node::ChannelFiles.
};

struct OrderingStatus {
  std::string relation,
      status;           // As in osnadmin: consenter or follower; active, onboarding, inactive or failed.
  std::string problem;  // A message for the operator. Empty if there is no problem.
  bool is_of_disk = false;
};

class OrderedChannel final : public BlockSource, public std::enable_shared_from_this<OrderedChannel> {
 public:
  OrderedChannel(OrdererContext& context, std::string id);
  ~OrderedChannel() override { close(); }

  Result<void> open(const Block* joined_with);  // Pass null to reopen a channel that was joined earlier.
  void close();
  void tick();
  // Prepares for a shutdown (group::BeginHandover). The channel rejects envelopes from then on.
  void begin_handover();
  bool has_handed_over() const;

  ConfigPtr config() const override { return consenter_ ? consenter_->config() : nullptr; }
  std::uint64_t height() const override { return consenter_ ? consenter_->height() : 0; }
  Result<std::string> block(std::uint64_t number) const override;
  Result<Block> opened_block(std::uint64_t number) const override;
  HeadReport head_report() const override;
  // Returns true if the consenter has sent a message recently. A connection alone does not show that it is alive.
  bool has_heard(const NodeId& consenter) const;
  OrderingStatus status() const;
  bool is_ordering() const;
  // Returns the consenters that vote and that this orderer hears, itself included.
  std::vector<NodeId> voters() const;
  // Returns the consenters that are connected but report that they do not vote, itself included.
  std::vector<NodeId> non_voters() const;
  bool has_forked() const { return has_forked_; }  // If true, the channel stays closed until the node restarts.
  // Returns the configuration that the orderer joined with while it is still fetching the blocks before it, else null.
  const ConfigPtr& onboarding_config() const { return joined_config_; }
  const Consenter* consenter() const { return consenter_.get(); }  // Returns null unless it is running.
  Consenter* consenter() { return consenter_.get(); }
  const std::shared_ptr<kv::KvStore>& store() const { return store_; }  // Returns null unless it is open.
  std::size_t waiting_count() const { return consenter_ ? consenter_->status().pending : 0; }

  void submit(Consenter::Submission submission);
  void accept_link(const GrpcStreamPtr& stream);  // Accepts an incoming stream that has named this channel.
  // Verifies the proof, and follows or stops if it shows a stale database. Returns what else the sender must send.
  Result<HistoryRequest> handle_history(const HistoryProof& proof, const net::TlsPeer& sender);

 private:
  // stale_copies.cpp
  Result<bool> may_be_copy() const;
  Result<void> save_identity();
  void send_history(const ClientPtr& client, const HistoryRequest& request, int rounds_left);
  Result<void> follow(const HistoryComparison& newer);
  void stop_after_fork(std::uint64_t number);

  void submit_recovery_envelope(TimeMs steady_ms);
  Result<void> start_consenter();
  void stop_consenter();
  void open_links(const ChannelBase& base);
  Result<bool> fetch_later_base();
  Result<void> continue_fetch();
  bool has_named_tls_key() const;
  void request_genesis();
  Result<void> onboard();
  void flush_submissions();
  void fail_with(const Error& error);
  std::chrono::milliseconds sync_once();
  void on_synced(const SyncPoint& point);

  OrdererContext& context_;
  const std::string id_;
  const Log log_;
  node::NodeClock clock_;
  std::shared_ptr<kv::KvStore> store_;
  std::unique_ptr<Consenter> consenter_;
  std::optional<ConsenterLinks> links_;  // Without a consenter, they only report the other consenters' base.
  std::optional<BaseFetch> fetch_;
  std::optional<node::StrandQueue<SyncPoint>> syncs_;
  std::uint64_t generation_ = 0;  // Counts restarts, so that a new consenter receives no callback of an old one.
  std::optional<Block> joined_with_;
  ConfigPtr joined_config_;  // Reset once the ledger has reached this configuration.
  std::vector<Consenter::Submission> submissions_;
  std::map<NodeId, TimeMs> heard_ms_;
  std::vector<std::weak_ptr<net::GrpcStream>> incoming_;
  std::string failure_;
  bool is_disk_failing_ = false;  // Meaningful only while the database is closed.
  TimeMs due_ms_ = 0, had_quorum_ms_ = 0, ticked_ms_ = 0;
  bool has_reached_quorum_ = false;  // since the consenter started
  bool is_shutting_down_ = false;
  bool awaits_standby_ = false;
  std::size_t genesis_tries_ = 0;
  bool may_be_copy_ = false;  // True until the database's identity has been saved.
  bool is_stale_ = false;     // True if `joined_config_` came from a proof.
  bool has_forked_ = false;
  RecoveryEnvelopes recovery_;
};

}  // namespace hanse::fabric
