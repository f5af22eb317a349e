// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/replayer.hpp"

#include "base/hex.hpp"
#include "codec/rlp.hpp"
#include "codec/tars.hpp"

namespace hanse::replay {

Result<void> Replayer::write_genesis(const GenesisFile& genesis, ledger::HistoryWriter& writer) {
  ImportedBlockInfo header = genesis.header;
  Bytes identity = encode_header(header, header.extra_data);
  append_be(identity, genesis.config.chain_id);
  identity.push_back(std::to_underlying(genesis.config.rules_at(0, header.timestamp).consensus));
  Checkpoint checkpoint{Hasher(Suite::standard).update(identity).update(genesis.alloc.messages().bytes).finish()};
  if (const auto& progress = writer.progress()) {
    if (TRY(tars::decode<Checkpoint>(progress->importer_data)).genesis_digest == checkpoint.genesis_digest) return {};
    return fail(Code::wrong_genesis, "the directory has another block 0, chain ID or consensus. Use a new directory");
  }

  header.state_root = TRY(writer.state_root_after(genesis.alloc));
  Bytes items = encode_header(header, header.extra_data), encoded;
  rlp::put_list(items, {});  // Transactions
  rlp::put_list(items, {});  // Uncles
  rlp::put_list(encoded, items);
  auto block = std::move(decode_blocks(genesis.config, {&encoded, 1}).front());
  if (!block) {
    const Code code = block.error().code == Code::not_supported ? Code::not_supported : Code::bad_config;
    return fail(code, "block 0: {}", block.error().text);
  }
  checkpoint.validators.replace(block->seals.validators);
  checkpoint.validators.total_difficulty = header.difficulty;
  return writer.add(std::move(block->stored), genesis.alloc, tars::encode(checkpoint));
}

Result<std::unique_ptr<Replayer>> Replayer::open(const ChainConfig& config, ledger::HistoryWriter& writer) {
  const auto& progress = writer.progress();
  auto last = progress ? imported_block_of(TRY(writer.view()->header(progress->number)).header) : std::nullopt;
  if (!last) return fail(Code::corrupt, "the migration's database has no imported block. Start with a new directory");
  std::unique_ptr<Replayer> replayer(new Replayer(config, writer));
  replayer->checkpoint_ = TRY(tars::decode<Checkpoint>(progress->importer_data));
  replayer->last_ = std::move(*last);
  return replayer;
}

Rules Replayer::last_rules() const {
  const bool is_after_merge = config_.terminal_total_difficulty && last_.difficulty.is_zero() && last_.number > 0;
  return config_.rules_at(last_.number, last_.timestamp, is_after_merge);
}

Result<std::vector<Address>> Replayer::update_validators() {
  ValidatorSet& set = checkpoint_.validators;
  const Rules next = config_.rules_at(last_.number + 1, last_.timestamp);
  if (next.uses_validator_contract) {
    set.replace(TRY(executor_->read_validator_contract(next.validator_contract, last_, last_rules())));
  } else if (const auto listed = config_.validator_sets.find(last_.number + 1);
             listed != config_.validator_sets.end()) {
    set.replace(listed->second);
    if (config_.client == Client::besu) set.votes.clear();
  }
  return set.validators;
}

Result<void> Replayer::check_last_hash(const Hash& hash) const {
  const Hash& imported = writer_.progress()->ethereum_hash;
  if (hash == imported) return {};
  return fail(Code::wrong_genesis, "the source's block {} has the hash {}, but the imported one has {}. {}",
              last_.number, to_hex0x(hash), to_hex0x(imported),
              last_.number == 0
                  ? "The source is another chain, or the genesis file is not the one that created it"
                  : "If this block was changed, or the source is another chain, use another source. If the chain has "
                    "reorganised, import it again into a new directory");
}

Result<void> Replayer::check_is_last(const OldBlock& block) const {
  auto same = check_last_hash(block.stored.ethereum_hash);
  if (same || last_.number > 0) return same;
  const ImportedBlockInfo& header = block.header;
  const std::pair<const char*, bool> fields[] = {{"alloc", header.state_root == last_.state_root},
                                                 {"extraData", header.extra_data == last_.extra_data},
                                                 {"gasLimit", header.gas_limit == last_.gas_limit},
                                                 {"timestamp", header.timestamp == last_.timestamp},
                                                 {"mixHash", header.mix_hash == last_.mix_hash},
                                                 {"difficulty", header.difficulty == last_.difficulty},
                                                 {"nonce", header.nonce == last_.nonce},
                                                 {"baseFeePerGas", header.base_fee == last_.base_fee}};
  for (const auto& [key, is_equal] : fields)
    if (!is_equal) return fail(same.error(), "{}: its {} differs", same.error().text, key);
  return same;
}

Rules Replayer::rules_for(const OldBlock& block, Reading reading) const {
  const bool is_after_merge = config_.terminal_total_difficulty && block.header.difficulty.is_zero();
  return config_.rules_at(block.header.number, block.header.timestamp, is_after_merge, reading);
}

Result<state::StateDiff> Replayer::execute(OldBlock& block, Release release) {
  Totals totals = checkpoint_.totals;
  block.rules = rules_for(block, release.reading);
  ExecutedBlock executed = TRY(executor_->execute(block, totals, release.has_system_calls));
  TRY(compare_with_header(config_, block, executed));
  checkpoint_.totals = totals;
  release_ = release;
  return std::move(executed.diff);
}

// The release that matched the previous block comes first. If none matches, the error is that release's.
Result<state::StateDiff> Replayer::execute_as_any_release(OldBlock& block) {
  auto diff = execute(block, release_);
  if (diff || diff.error().code != Code::execution_failed) return diff;
  const bool has_two_readings = rules_for(block, Reading::usual) != rules_for(block, Reading::literal);
  // Without the merge, only older releases of Besu make the system calls.
  const bool may_skip_calls = config_.client == Client::besu && block.rules.fork >= Fork::cancun &&
                              block.rules.consensus != Consensus::proof_of_stake;
  for (const Reading reading : {Reading::usual, Reading::literal}) {
    for (const bool has_system_calls : {true, false}) {
      const bool is_tried = reading == release_.reading && has_system_calls == release_.has_system_calls;
      if (is_tried || (!has_two_readings && reading != release_.reading) || (!may_skip_calls && !has_system_calls))
        continue;
      executor_.emplace(config_, writer_);
      if (auto other = execute(block, {reading, has_system_calls})) return other;
    }
  }
  return diff;
}

Result<void> Replayer::add(OldBlock block) {
  if (block.header.number != last_.number + 1)
    return fail(Code::not_found,
                "the source has block {} in its place. Use an export without gaps, which starts no "
                "later than this block",
                block.header.number);
  TRY(check_last_hash(block.header.parent_hash));
  TRY(update_validators());
  if (const auto applied = checkpoint_.validators.apply(config_, block); !applied) {
    if (last_.number > 0) return pass(applied);
    return fail(applied.error(), "{}. If the old nodes do not run {}, repeat `init` with --client",
                applied.error().text, name_of(config_.client));
  }
  if (block.header.timestamp < last_.timestamp)
    return fail(Code::malformed, "the timestamp {} is before the parent's, {}", block.header.timestamp,
                last_.timestamp);
  const auto diff = execute_as_any_release(block);
  if (!diff) return pass(diff);
  TRY(writer_.add(std::move(block.stored), *diff, tars::encode(checkpoint_)));
  executor_->finish_block();
  last_ = std::move(block.header);
  return {};
}

}  // namespace hanse::replay
