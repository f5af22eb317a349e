// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An old chain for tests, which seals its own blocks. Its validators are the first of `keys`, and `user` has funds.
//
//   TestOldChain chain(Consensus::qbft);
//   CHECK(chain.add({.transactions = {chain.transaction(Address{{1}}, 5)}}).has_value());
//   chain.save(directory);  // Writes genesis.json and blocks.rlp.
#pragma once

#include <nlohmann/json.hpp>

#include "apps/migration/replay/replayer.hpp"
#include "base/hex.hpp"
#include "codec/rlp.hpp"
#include "os/files.hpp"
#include "storage/commitment/list_trie.hpp"

namespace hanse::replay {

class TestOldChain {
 public:
  static constexpr std::uint64_t kChainId = 1337, kFunds = 1'000'000'000'000'000;

  struct Plan {
    std::vector<Bytes> transactions;
    std::optional<std::size_t> proposer;                 // An index into `keys`. By default, it is the signer's turn.
    std::optional<std::vector<std::size_t>> committers;  // By default, all validators.
    Vote vote;
    std::uint8_t round = 0;
    std::function<void(ImportedBlockInfo&)> edit;  // Changes the header before it is sealed.
    std::optional<ImportedBlockInfo> uncle;
    std::optional<Withdrawal> withdrawal;  // Its indices must be zero.
    bool has_system_calls = true;
    Reading reading = Reading::usual;
  };

  // `patch` is merged into the genesis file, which starts with Berlin.
  explicit TestOldChain(Consensus consensus, std::size_t validator_count = 4, const std::string& patch = "{}") {
    std::vector<Address> first;
    first.reserve(validator_count);
    for (std::size_t i = 0; i < validator_count; ++i) first.push_back(address(i));
    const std::array sections{"ethash", "clique", "istanbul", "ibft2", "qbft"};
    nlohmann::json json = nlohmann::json::parse(R"({"gasLimit": 30000000, "difficulty": 1, "timestamp": 1000})");
    json["config"] = {{"chainId", kChainId}, {"berlinBlock", 0}};
    json["config"][sections.at(std::to_underlying(consensus))] = nlohmann::json::object();
    json["extraData"] = to_hex0x(extra_data(consensus, first, {}, Bytes(65), std::vector<Bytes>()));
    json["alloc"][to_hex0x(user_address)]["balance"] = kFunds;
    json.merge_patch(nlohmann::json::parse(patch));
    genesis_text = json.dump();
    genesis_ = parse_genesis_file(genesis_text, "genesis.json").value();
    CHECK(Replayer::write_genesis(genesis_.value(), *writer).has_value());
    replayer_ = Replayer::open(genesis_->config, *writer).value();
    blocks.push_back(list({last_header().header_rlp, list({}), list({})}));
  }

  // Builds the next block and imports it. A block that is rejected is not kept, except in `last_built`.
  Result<void> add(const Plan& plan) {
    last_built = TRY(build(plan));
    auto block = std::move(decode_blocks(genesis_->config, {&last_built, 1}).front());
    auto added = block ? replayer_->add(std::move(*block)) : Result<void>(pass(block));
    if (added) blocks.push_back(last_built);
    replayer_ = Replayer::open(genesis_->config, *writer).value();
    return added;
  }
  // Adds blocks with one transfer each.
  void extend(std::size_t count) {
    while (count-- > 0) add({.transactions = {transaction(Address{{0xaa}}, 1)}}).value();
  }

  // Signs the user's next transaction.
  Bytes transaction(std::optional<Address> to, U256 value = 0, Bytes input = {}, U256 gas_price = 0,
                    std::uint64_t gas_limit = 1'000'000) {
    return sign_web3_transaction(user, {.to = to,
                                        .nonce = nonce++,
                                        .value = value,
                                        .gas_limit = gas_limit,
                                        .gas_price = gas_price,
                                        .chain_id = kChainId,
                                        .input = std::move(input)});
  }

  std::string export_blocks(std::size_t first = 0) const {
    std::string file;
    for (const Bytes& block : std::span(blocks).subspan(first)) file += as_text(block);
    return file;
  }
  void save(const std::string& directory) const {
    write_small_file(directory + "/genesis.json", genesis_text, kPublicMode, false).value();
    write_small_file(directory + "/blocks.rlp", export_blocks(), kPublicMode, false).value();
  }

  // In ascending order of their addresses.
  static const std::vector<KeyPair>& keys() {
    static const std::vector<KeyPair> sorted = [] {
      std::vector<KeyPair> all;
      for (std::uint64_t i = 1; i <= 8; ++i) all.push_back(*KeyPair::from_secret(Suite::standard, U256(i).to_be()));
      std::ranges::sort(all, {}, [](const KeyPair& key) { return address_of(key.suite, key.public_key); });
      return all;
    }();
    return sorted;
  }
  static Address address(std::size_t index) { return address_of(Suite::standard, keys().at(index).public_key); }
  std::vector<Address> validators() const { return replayer_->update_validators().value(); }
  const ImportedBlockInfo& last_header() const { return replayer_->last_header(); }
  const Totals& totals() const { return replayer_->totals(); }
  std::optional<state::Account> account(const Address& of) const { return WorldState(*writer).account(of).value(); }

  const KeyPair user = *KeyPair::from_secret(Suite::standard, U256(99).to_be());
  const Address user_address = address_of(user.suite, user.public_key);
  std::uint64_t nonce = 0;
  std::string genesis_text;
  std::vector<Bytes> blocks;  // From block 0.
  Bytes last_built;
  const std::unique_ptr<ledger::HistoryWriter> writer =
      ledger::HistoryWriter::open(kv::open_memory(), 1u << 20).value();

 private:
  static Bytes list(const std::vector<Bytes>& items) {
    Bytes joined, encoded;
    for (const Bytes& item : items) append(joined, item);
    rlp::put_list(encoded, joined);
    return encoded;
  }
  static Bytes text(BytesView bytes) {
    Bytes encoded;
    rlp::put_bytes(encoded, bytes);
    return encoded;
  }
  template <class Items>
  static Bytes texts(const Items& items) {
    std::vector<Bytes> encoded;
    encoded.reserve(items.size());
    for (const auto& item : items) encoded.push_back(text(item));
    return list(encoded);
  }
  static std::size_t index_of(const Address& validator) {
    std::size_t index = 0;
    while (address(index) != validator) ++index;
    return index;
  }

  // Without `commits`, it returns what the committers sign.
  static Bytes extra_data(Consensus consensus, const std::vector<Address>& listed, const Plan& plan, const Bytes& seal,
                          const std::optional<std::vector<Bytes>>& commits) {
    Bytes extra(32);
    const Bytes commit_list = texts(commits.value_or(std::vector<Bytes>()));
    if (consensus == Consensus::ethash || consensus == Consensus::proof_of_stake) return {};
    if (consensus == Consensus::clique) {
      for (const Address& validator : listed) append(extra, validator);
      append(extra, seal);
      return extra;
    }
    if (consensus == Consensus::istanbul) {
      append(extra, list({texts(listed), text(seal), commit_list}));
      return extra;
    }
    const bool is_qbft = consensus == Consensus::qbft;
    const Bytes choice = plan.vote.is_addition ? Bytes{0xff} : Bytes(is_qbft ? 0 : 1);
    const Bytes no_vote = is_qbft ? list({}) : text({});
    const Bytes vote = plan.vote.candidate.is_zero() ? no_vote : list({text(plan.vote.candidate), text(choice)});
    const Bytes round = is_qbft ? Bytes(plan.round == 0 ? 0 : 1, plan.round) : Bytes{0, 0, 0, plan.round};
    return list({text(extra), texts(listed), vote, text(round), is_qbft || commits ? commit_list : Bytes()});
  }

  static Bytes sealed_extra_data(const ImportedBlockInfo& header, const Rules& rules, const Plan& plan,
                                 const KeyPair& proposer, const std::vector<Address>& validators) {
    const Consensus consensus = rules.consensus;
    const bool is_listed =
        consensus == Consensus::clique ? header.number % rules.epoch_length == 0 : !rules.uses_validator_contract;
    const auto listed = is_listed ? validators : std::vector<Address>();
    const auto hash_with = [&](const Bytes& seal) {
      return keccak256(encode_header(header, extra_data(consensus, listed, plan, seal, std::nullopt)));
    };
    const Bytes seal = sign(proposer, consensus == Consensus::istanbul ? keccak256(hash_with({})) : hash_with({}));
    Hash committed = hash_with(seal);
    if (consensus == Consensus::istanbul)
      committed = Hasher(Suite::standard).update(committed).update(Bytes{2}).finish();
    std::vector<std::size_t> all;
    all.reserve(validators.size());
    for (const Address& validator : validators) all.push_back(index_of(validator));
    std::vector<Bytes> commits;
    for (const std::size_t committer : plan.committers.value_or(all))
      commits.push_back(sign(keys()[committer], committed));
    return extra_data(consensus, listed, plan, seal, commits);
  }

  // Returns the block's list of withdrawals.
  static Bytes set_withdrawal(ImportedBlockInfo& header, const std::optional<Withdrawal>& withdrawal) {
    header.withdrawals.emplace();
    header.withdrawals_root = keccak256(text({}));
    if (!withdrawal) return list({});
    Bytes amount;
    rlp::put_uint(amount, withdrawal->amount_gwei);
    const Bytes item = list({text({}), text({}), text(withdrawal->address), amount});
    header.withdrawals->push_back(*withdrawal);
    header.withdrawals_root = keccak256(list({text(Bytes{0x20, 0x80}), text(item)}));  // One leaf, with the key 0.
    return list({item});
  }

  Result<Bytes> build(const Plan& plan) {
    const ChainConfig& config = genesis_->config;
    const auto members = TRY(replayer_->update_validators());
    OldBlock block{.header = last_header()};
    ImportedBlockInfo& header = block.header;
    header.parent_hash = writer->progress()->ethereum_hash;
    block.rules = config.rules_at(++header.number, ++header.timestamp, false, plan.reading);
    const std::size_t in_turn = members.empty() ? 0 : index_of(members[header.number % members.size()]);
    const std::size_t proposer = plan.proposer.value_or(in_turn);
    block.proposer = address(proposer);
    const bool is_clique = block.rules.consensus == Consensus::clique;
    const bool votes_in_nonce = is_clique || block.rules.consensus == Consensus::istanbul;
    header.difficulty = is_clique && proposer == in_turn ? 2 : 1;
    header.beneficiary = votes_in_nonce ? plan.vote.candidate : block.proposer;
    header.nonce.bytes.fill(votes_in_nonce && plan.vote.is_addition ? 0xff : 0);

    Messages leaves;
    std::vector<Bytes> items;
    for (const Bytes& encoded : plan.transactions) {
      block.stored.transactions.push_back(
          TRY(decode_stored_transaction(Suite::standard, {TransactionKind::web3, encoded}, user_address)));
      append(leaves.bytes, encoded);
      leaves.end_one();
      items.push_back(encoded[0] >= 0xc0 ? encoded : text(encoded));
    }
    if (plan.uncle) block.uncles.push_back(*plan.uncle);
    const Bytes uncles = list({plan.uncle ? encode_header(*plan.uncle, {}) : Bytes()});
    header.uncles_hash = keccak256(uncles);
    const Bytes withdrawals = header.withdrawals_root ? set_withdrawal(header, plan.withdrawal) : Bytes();
    Totals ignored;
    const ExecutedBlock executed = TRY(BlockExecutor(config, *writer).execute(block, ignored, plan.has_system_calls));
    header.transactions_root = commitment::list_root(Suite::standard, leaves);
    header.receipts_root = executed.receipts_root;
    header.state_root = executed.state_root;
    header.bloom = executed.bloom;
    header.gas_used = executed.gas_used;
    if (plan.edit) plan.edit(header);
    const Bytes extra = sealed_extra_data(header, block.rules, plan, keys()[proposer], members);
    return list({encode_header(header, extra), list(items), uncles, withdrawals});
  }

  std::optional<GenesisFile> genesis_;
  std::unique_ptr<Replayer> replayer_;
};

}  // namespace hanse::replay
