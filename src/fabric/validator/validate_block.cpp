// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/validate_block.hpp"

#include <algorithm>
#include <unordered_set>

#include "fabric/config/block_check.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

struct CommittedWrite {
  std::string chaincode, collection, key;
  bool is_delete = false;
  std::string value, version;
  static void fields(auto& self, auto&& field) {
    field(1, self.chaincode), field(2, self.collection), field(3, self.key), field(4, self.is_delete);
    field(5, self.value), field(6, self.version);
  }
};

struct CommittedWrites {
  std::vector<CommittedWrite> writes;
  static void fields(auto& self, auto&& field) { field(1, self.writes); }
};

std::string describe(const std::optional<Version>& version) {
  return version ? fmt::format("written by transaction {} of block {}", version->tx, version->block) : "absent";
}

// Runs the checks that depend on the order of a block's transactions.
class SerialPass {
 public:
  SerialPass(const ChannelState& channel, ValidatedBlock& validated)
      : reader_(*channel.view),
        follows_fabric_(channel.config->rules == ValidationRules::fabric),
        validated_(validated) {}

  Result<void> run() {
    for (std::size_t i = 0; i < validated_.transactions.size(); ++i) {
      CheckedTransaction& tx = validated_.transactions[i];
      // The order matters: a transaction that fails a later check keeps what it has claimed before.
      if (tx.is_valid()) claim_key_policies(tx);
      if (tx.is_valid()) claim_tx_id(tx);
      if (tx.is_valid() && !tx.couchdb_problem.empty()) tx.reject(ValidationCode::invalid_writeset, tx.couchdb_problem);
      if (tx.is_valid()) validate_reads(tx);
      if (tx.is_valid()) apply(tx, {validated_.block.header.number, i});
    }
    return reader_.status();
  }

  bool reads_are_current(CheckedTransaction& tx) {
    validate_reads(tx);
    return tx.is_valid();
  }

  // As Fabric computes it, over the filter, the last write of each key, and the block before.
  std::string commit_hash(const std::string& filter, const std::string& previous) const {
    CommittedWrites all;
    const Scope* last = nullptr;
    for (const auto& [key, location] : latest_) {
      const Change& change = validated_.changes[location];
      all.writes.push_back({last && last->chaincode == key.scope.chaincode ? "" : key.scope.chaincode,
                            last && *last == key.scope ? "" : key.scope.collection, key.key, !change.row,
                            change.row ? change.row->value : "",
                            ordered_number(change.version.block) + ordered_number(change.version.tx)});
      last = &key.scope;
    }
    std::string size;
    protobuf::append_varint(size, filter.size());
    return std::string(as_text(sha256_of({size, filter, encode(all), previous})));
  }

 private:
  const Change* latest(const StateKey& key) const {
    const auto found = latest_.find(key);
    return found == latest_.end() ? nullptr : &validated_.changes[found->second];
  }

  // Endorsements were checked against the key policies before the block. A transaction is therefore invalid if it
  // writes a key whose policy an earlier transaction of the block sets.
  void claim_key_policies(CheckedTransaction& tx) {
    for (const RecordedWrite& write : tx.writes) {
      if (!new_policies_.contains(write.key)) continue;
      tx.reject(ValidationCode::endorsement_policy_failure,
                "an earlier transaction in this block changed the policy of " + describe_key(write.key));
      return;
    }
    for (const RecordedWrite& write : tx.writes)
      if (write.sets_metadata) new_policies_.insert(write.key);
  }

  void claim_tx_id(CheckedTransaction& tx) {
    const bool is_new = ids_.insert(tx.outcome.tx_id).second;
    if (!is_new) tx.reject(ValidationCode::duplicate_txid, "the transaction ID is already used in this block");
  }

  // The first conflict decides the code. Fabric goes through each namespace's public reads, ranges and private reads.
  // The legacy rules check all reads first.
  void validate_reads(CheckedTransaction& tx) {
    const std::span<const RecordedRead> reads = tx.reads;
    std::size_t checked_count = 0;
    for (const RecordedRange& range : tx.ranges) {
      const std::size_t due_count = follows_fabric_ ? range.reads_before : reads.size();
      validate_keys(reads.subspan(checked_count, due_count - checked_count), tx);
      checked_count = due_count;
      if (!tx.is_valid()) return;
      if (range_is_current(range.scope, range.query)) continue;
      tx.outcome.conflict = "the range starting at " + describe_key({range.scope, range.query.start_key});
      tx.reject(ValidationCode::phantom_read_conflict,
                tx.outcome.conflict + " changed after endorsement; endorse the transaction again");
      return;
    }
    validate_keys(reads.subspan(checked_count), tx);
  }

  void validate_keys(std::span<const RecordedRead> reads, CheckedTransaction& tx) {
    for (const RecordedRead& read : reads) {
      const Change* change = latest(read.key);
      if (!change && read.read == read.committed) continue;
      const std::optional<Version> now = !change       ? read.committed
                                         : change->row ? std::optional(change->version)
                                                       : std::nullopt;
      tx.outcome.conflict = describe_key(read.key);
      tx.reject(
          ValidationCode::mvcc_read_conflict,
          fmt::format("read conflict: {} changed after endorsement (read: {}; now: {}); endorse the transaction again",
                      tx.outcome.conflict, describe(read.read), describe(now)));
      return;
    }
  }

  // Detects phantom reads. Repeats the scan as a merge of two sorted sequences, the committed keys and this block's
  // changes, and compares the keys and versions (or their Merkle summary) with those that the transaction recorded.
  // If the chaincode stopped iterating early, `end_key` is the last key that it read, so the end is inclusive.
  bool range_is_current(const Scope& scope, const RangeQuery& range) {
    if (range.summary && range.summary->max_degree < 2) return false;
    const std::string prefix = row_key(RowTag::state, scope);
    const std::string end =
        range.end_key.empty() ? end_of(prefix) : prefix + range.end_key + std::string(range.is_exhausted ? 0 : 1, 0);
    const RangeReads none, &reads = range.reads ? *range.reads : none;
    RangeDigest digest(range.summary ? range.summary->max_degree : ~0u);
    std::size_t count = 0;
    const auto add = [&](std::string_view key, const Version& version) {
      digest.add({std::string(key), version});
      ++count;
    };
    auto changed = latest_.lower_bound({scope, range.start_key});
    const auto add_changed_before = [&](std::string_view location) {
      for (; changed != latest_.end() && changed->first.scope == scope && prefix + changed->first.key < location;
           ++changed)
        if (const Change& change = validated_.changes[changed->second]; change.row) add(change.key.key, change.version);
    };
    reader_.scan(prefix + range.start_key, end, [&](std::string_view location, std::string_view value) {
      add_changed_before(location);
      const std::string_view key = location.substr(prefix.size());
      if (changed == latest_.end() || changed->first.scope != scope || changed->first.key != key)
        add(key, reader_.decoded<StateRow>(value).version);
      return range.summary || count <= reads.reads.size();
    });
    add_changed_before(end);
    // Fabric appends an inclusive end key to the results even if the key sorts before them.
    if (follows_fabric_ && !range.is_exhausted && (range.end_key.empty() || range.end_key < range.start_key)) {
      const Change* change = latest({scope, range.end_key});
      if (const auto row = change ? change->row : reader_.state({scope, range.end_key}))
        add(range.end_key, row->version);
    }
    RangeQuery again;
    std::move(digest).finish(again);
    return range.summary ? again.summary == range.summary : again.reads.value_or(none) == reads;
  }

  void apply(CheckedTransaction& tx, const Version& version) {
    for (RecordedWrite& write : tx.writes) {
      const Change* earlier = latest(write.key);
      std::optional<StateRow> row = std::move(write.committed);
      if (earlier) row = earlier->row;
      if (!write.value && !row) continue;
      if (write.value && write.value->is_delete) {
        row.reset();
      } else {
        if (!row) row.emplace();
        if (write.value) row->value = std::move(write.value->value);
        if (write.metadata) row->metadata = std::move(*write.metadata);
        row->version = version;
      }
      latest_[write.key] = validated_.changes.size();
      validated_.changes.push_back(
          {write.key, version, std::move(row), write.value.has_value(), write.value && write.value->is_purge});
    }
  }

  RowReader reader_;
  const bool follows_fabric_;
  ValidatedBlock& validated_;
  std::map<StateKey, std::size_t> latest_;  // Indexes into ValidatedBlock::changes.
  std::set<StateKey> new_policies_;
  std::unordered_set<std::string_view> ids_;
};

}  // namespace

PrivateRef ValidatedBlock::ref_of(const Change& change) const {
  return {transactions[change.version.tx].outcome.tx_id, change.version, change.key.scope, change.key.key,
          change.row ? change.row->value : ""};
}

Result<void> check_block(const Block& block, const ChannelState& channel, SignatureCache& cache) {
  const LedgerHead& head = channel.view->head;
  if (block.header.number != head.height || block.header.previous_hash != head.hash)
    return fail(Code::refused, "block {} does not follow this peer's block {}", block.header.number, head.height - 1);
  return verify_block(block, *channel.config, cache);
}

Result<ValidatedBlock> validate_block(Block block, const ChannelState& channel, SignatureCache& cache,
                                      node::Runtime& runtime) {
  CHECK(block.data);
  BlockChecks checks(block.data->envelopes, channel.config, cache, runtime);
  return validate_block(std::move(block), checks, channel, cache);
}

Result<ValidatedBlock> validate_block(Block block, BlockChecks& checks, const ChannelState& channel,
                                      SignatureCache& cache) {
  ValidatedBlock validated{std::move(block)};
  validated.transactions = TRY(checks.finish(channel));
  for (CheckedTransaction& tx : validated.transactions) {
    if (!tx.unsupported.empty())
      return fail(Code::not_supported, "cannot validate transaction {} in block {}: {}", tx.outcome.tx_id,
                  validated.block.header.number, tx.unsupported);
    if (tx.outcome.type != HeaderType::config) continue;
    auto next = tx.is_valid() && validated.transactions.size() == 1
                    ? next_peer_config(*channel.config, tx.config, cache)
                    : fail(Code::refused, "it must have a valid signature and be the only transaction in its block");
    if (!next) {
      // Fabric's orderers have accepted the configuration, so another source will not supply a better block.
      const bool must_stop = channel.config->origin != Origin::hanse || next.error().code == Code::not_supported;
      return fail(must_stop ? Code::not_supported : Code::refused, "invalid configuration in block {}: {}",
                  validated.block.header.number, next.error().text);
    }
    validated.next_config = std::move(*next);
  }
  SerialPass pass_in_order(channel, validated);
  TRY(pass_in_order.run());
  std::string filter;
  for (const CheckedTransaction& tx : validated.transactions) filter.push_back(static_cast<char>(tx.outcome.code));
  validated.commit_hash = pass_in_order.commit_hash(filter, channel.view->head.commit_hash);
  std::vector<std::string>& slots = validated.block.metadata.slots;
  slots.resize(kSlotCount);
  slots[kFilterSlot] = std::move(filter);
  slots[kCommitHashSlot] = encode(Metadata{validated.commit_hash});
  return validated;
}

bool has_read_conflict(std::vector<DecodedNamespace> results, const ChannelState& channel) {
  for (DecodedNamespace& one : results)
    if (one.set) one.set->writes.clear();
  RowReader reader(*channel.view);
  CheckedTransaction tx;
  ValidatedBlock empty;
  return record_results(std::move(results), channel, reader, tx) && !SerialPass(channel, empty).reads_are_current(tx);
}

}  // namespace hanse::fabric
