// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps an orderer whose database was rolled back from forking its channel.
#include "fabric/consenter/rows.hpp"
#include "fabric/orderer/ordered_channel.hpp"
#include "node/stores/store_identity.hpp"

namespace hanse::fabric {

// The identity is stored in the database, where a copy keeps that of the original. A failover pair has its own check.
Result<bool> OrderedChannel::may_be_copy() const {
  if (context_.service.databases.is_replicated()) return false;
  const std::string identity = node::store_identity(context_.folder + "/" + id_);
  const auto saved = TRY(store_->get(Bytes{orderer_rows::kIdentityTag}));
  return identity.empty() || !saved || as_text(*saved) != identity;
}

Result<void> OrderedChannel::save_identity() {
  may_be_copy_ = false;
  const std::string identity = node::store_identity(context_.folder + "/" + id_);
  kv::WriteBatch batch;
  batch.put(Bytes{orderer_rows::kIdentityTag}, as_bytes(identity));
  return store_->write(batch, false);
}

void OrderedChannel::send_history(const ClientPtr& client, const HistoryRequest& request, int rounds_left) {
  const auto proof = consenter_->prove_history(request);
  if (!proof) log_.error("cannot read the configuration blocks: {}", proof.error().text);
  if (!proof || !*proof) return;
  client->call(kProveHistory, as_text(encode_history(**proof)), std::chrono::seconds(30),
               [weak = weak_from_this(), generation = generation_, client, rounds_left](const net::GrpcAnswer& answer) {
                 const auto self = weak.lock();
                 if (!self || self->generation_ != generation || !answer || rounds_left == 0) return;
                 const auto next = decode_history_request(as_bytes(*answer));
                 if (next && next->needs_configs) self->send_history(client, *next, rounds_left - 1);
               });
}

Result<HistoryRequest> OrderedChannel::handle_history(const HistoryProof& proof, const net::TlsPeer& sender) {
  if (!consenter_ || joined_config_) return HistoryRequest();
  const auto comparison = TRY(consenter_->compare_history(proof, tls_key_of(sender)));
  if (comparison.forked_block) {
    stop_after_fork(*comparison.forked_block);
    return HistoryRequest();
  }
  // Pending envelopes may become a block that forks the channel, so the verdict waits for the sender's next attempt.
  if (!comparison.config || (waiting_count() > 0 && !consenter_->may_be_copy())) return comparison.request;
  if (const auto followed = follow(comparison); !followed) fail_with(followed.error());
  return HistoryRequest();
}

Result<void> OrderedChannel::follow(const HistoryComparison& newer) {
  log_.warn(
      "this database is out of date: it ends at block {}, and a consenter has proved the configuration in block {}",
      height() - 1, newer.config_block.header.number);
  kv::WriteBatch batch;
  batch.put(Bytes{orderer_rows::kJoinedWithTag}, as_bytes(encode(newer.config_block)));
  TRY(store_->write(batch, true));
  joined_with_ = newer.config_block;
  joined_config_ = newer.config;
  is_stale_ = true;
  return {};
}

// Without its identity, the database listens for the proof again before it orders anything after a restart.
void OrderedChannel::stop_after_fork(std::uint64_t number) {
  kv::WriteBatch batch;
  batch.erase(Bytes{orderer_rows::kIdentityTag});
  if (const auto erased = store_->write(batch, true); !erased) log_.error("{}", erased.error().text);
  has_forked_ = true;
  is_disk_failing_ = false;
  failure_ = fmt::format(
      "this orderer has forked the channel: its database was rolled back, and its block {} differs from that of the "
      "other consenters; see docs/operate/runbooks/fabric.md#forked-orderer",
      number);
  log_.error("channel stopped: {}", failure_);
  close();
}

}  // namespace hanse::fabric
