// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a group host counts, with the group as a label.
#pragma once

#include "base/metrics.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {

constexpr char kMemoryBytes[] = "hanse_memory_bytes";
constexpr char kMemoryBytesHelp[] = "Memory in use, by component.";

struct GroupMetrics {
  GroupMetrics(Registry& registry, const std::string& group)
      : labels{{"group", group}},
        block_number(registry.gauge("hanse_block_number", "Number of the latest block in the ledger.", labels)),
        view(registry.gauge("hanse_view", "Current consensus view.", labels)),
        epoch(registry.gauge("hanse_epoch", "Current configuration epoch.", labels)),
        sealers(registry.gauge("hanse_sealers", "Number of sealers in the current epoch.", labels)),
        is_sealer(registry.gauge("hanse_is_sealer", "1 if this node is a sealer.", labels)),
        pending(registry.gauge("hanse_pending_transactions", "Transactions in the pool.", labels)),
        peers(registry.gauge("hanse_peers", "Connected members of the group.", labels)),
        halted(registry.gauge("hanse_halted", "1 if the group has halted on this node.", labels)),
        is_current(
            registry.gauge("hanse_is_current", "1 if the sealers have confirmed this node's latest block.", labels)),
        votes_lost(registry.gauge("hanse_votes_lost", "1 if this node is non-voting after a database loss or restore.",
                                  labels)),
        disk_failing(registry.gauge("hanse_disk_failing", "1 if writes fail or the database is damaged.", labels)),
        disk_free_bytes(registry.gauge("hanse_disk_free_bytes", "Free space on the database's disk.", labels)),
        disk_needed_bytes(
            registry.gauge("hanse_disk_needed_bytes", "Temporary space that the largest compaction needs.", labels)),
        inbox_size(registry.gauge("hanse_inbox_size", "Events queued for the group thread.", labels)),
        writer_size(registry.gauge("hanse_writer_queue_size", "Writes queued for the disk.", labels)),
        execution_size(registry.gauge("hanse_execution_queue_size", "Proposals queued for execution.", labels)),
        admission_size(
            registry.gauge("hanse_admission_queue_size", "Messages queued for transaction admission.", labels)),
        store_cache_bytes(memory_of(registry, "store_cache")),
        write_buffer_bytes(memory_of(registry, "store_write_buffers")),
        pool_bytes(memory_of(registry, "pool")),
        spare_body_bytes(memory_of(registry, "spare_bodies")),
        latest_row_bytes(memory_of(registry, "latest_rows")),
        trie_bytes(memory_of(registry, "tries")),
        code_bytes(registry.gauge(kMemoryBytes, kMemoryBytesHelp, {{"part", "code"}})),  // of all groups
        transactions(registry.counter("hanse_transactions_total", "Transactions executed in blocks.", labels)),
        failed_transactions(
            registry.counter("hanse_failed_transactions_total", "Executed transactions that failed.", labels)),
        blocks_in_parts(registry.counter("hanse_blocks_in_parts_total", "Blocks executed in parallel.", labels)),
        refused_transactions(
            registry.counter("hanse_refused_transactions_total", "Transactions rejected at admission.", labels)),
        dropped_messages(registry.counter(
            "hanse_dropped_messages_total",
            "Peer messages dropped as invalid, or because an incoming or outgoing queue was full.", labels)),
        view_changes(registry.counter("hanse_view_changes_total", "Consensus view changes.", labels)),
        hints_accepted(signature_hints(registry, "accepted")),
        hints_wrong(signature_hints(registry, "wrong")),
        hints_ignored(signature_hints(registry, "ignored")),
        block_seconds(registry.histogram("hanse_block_seconds", "Time from proposing a block to writing it.",
                                         kSecondsBounds, labels)),
        votes_sent(
            registry.counter("hanse_votes_sent_total", "Votes that this node broadcast to the sealers.", labels)),
        ready(registry.gauge("hanse_ready", "1 if transactions sent to this node can be decided.", labels)),
        sealers_voting(
            registry.gauge("hanse_sealers_voting", "Voting sealers known to this node, including itself.", labels)),
        quorum_margin(registry.gauge("hanse_quorum_margin",
                                     "Voting weight in excess of the quorum. Negative if there is no quorum.", labels)),
        undecided_seconds(registry.gauge("hanse_undecided_seconds",
                                         "Time without a new block while transactions are pending, or 0.", labels)),
        last_block_time(registry.gauge("hanse_last_block_timestamp_seconds", "Timestamp of the latest block.", labels)),
        clock_ahead(
            registry.gauge("hanse_clock_ahead_seconds", "How far this node's clock is ahead of its peers.", labels)),
        gas(registry.counter("hanse_gas_used_total", "Gas used by executed transactions.", labels)),
        peer_bytes_in(peer_bytes(registry, "in")),
        peer_bytes_out(peer_bytes(registry, "out")),
        store_bytes(registry.gauge("hanse_store_bytes", "Size of the database on disk.", labels)),
        execution_serial_us(registry.counter("hanse_execution_serial_microseconds_total",
                                             "CPU time of block execution that more cores would not remove.", labels)) {
    for (std::size_t i = 0; i < problems.size(); ++i)
      problems[i] =
          &registry.gauge("hanse_problem", "1 if the node has this problem (docs/operate/troubleshooting.md).",
                          {labels.front(), {"problem", std::string(port::kProblemNames[i])}});
    for (std::size_t i = 0; i < kSerialReasons.size(); ++i) {
      const Labels why{labels.front(), {"reason", kSerialReasons[i]}};
      serial_blocks[i] = &registry.counter("hanse_serial_blocks_total", "Blocks executed serially, by reason.", why);
      serial_gas[i] = &registry.counter("hanse_serial_gas_total", "Gas used by serially executed blocks.", why);
    }
    ready.set(1);
  }

  const Labels labels;
  Gauge &block_number, &view, &epoch, &sealers, &is_sealer, &pending, &peers, &halted, &is_current, &votes_lost;
  Gauge& disk_failing;
  Gauge &disk_free_bytes, &disk_needed_bytes;
  Gauge &inbox_size, &writer_size, &execution_size, &admission_size;
  Gauge &store_cache_bytes, &write_buffer_bytes, &pool_bytes, &spare_body_bytes, &latest_row_bytes, &trie_bytes,
      &code_bytes;
  Counter &transactions, &failed_transactions, &blocks_in_parts, &refused_transactions, &dropped_messages,
      &view_changes;
  Counter &hints_accepted, &hints_wrong, &hints_ignored;
  Histogram& block_seconds;
  Counter& votes_sent;
  Gauge &ready, &sealers_voting, &quorum_margin, &undecided_seconds, &last_block_time, &clock_ahead;
  Counter &gas, &peer_bytes_in, &peer_bytes_out;
  Gauge& store_bytes;
  Counter& execution_serial_us;
  std::array<Gauge*, port::kProblemNames.size()> problems;
  // In the order of executor::SerialReason.
  static constexpr std::array kSerialReasons{"one_thread", "few", "one_party", "conflicts", "backing_off"};
  std::array<Counter*, kSerialReasons.size()> serial_blocks, serial_gas;

 private:
  Counter& peer_bytes(Registry& registry, std::string direction) {
    return registry.counter("hanse_peer_bytes_total", "Bytes exchanged with the group's peers, by direction.",
                            {labels.front(), {"direction", std::move(direction)}});
  }
  Counter& signature_hints(Registry& registry, std::string result) {
    return registry.counter("hanse_signature_hints_total",
                            "Peers' signature hints: accepted in a batch, wrong, or ignored after a wrong one.",
                            {labels.front(), {"result", std::move(result)}});
  }
  Gauge& memory_of(Registry& registry, std::string part) {
    return registry.gauge(kMemoryBytes, kMemoryBytesHelp, {labels.front(), {"part", std::move(part)}});
  }
};

}  // namespace hanse::node
