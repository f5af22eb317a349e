// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/compare.hpp"

#include <nlohmann/json.hpp>

#include "apps/migration/handover/handover.hpp"
#include "apps/migration/handover/imported_state.hpp"
#include "apps/migration/handover/node_reader.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "codec/json_depth.hpp"

namespace hanse::handover {
namespace {

// The number of queries that are collected before they are sent.
constexpr std::size_t kStateQueriesMax = 600, kHistoryQueriesMax = 100;
constexpr int kReceiptsDepthMax = 16;

class NodeComparer {
 public:
  NodeComparer(const replay::Migration& migration, replay::MigrationStatus status, const net::ServerUrl& old_url,
               const net::ServerUrl& new_url)
      : view_(*migration.writer().view()), status_(std::move(status)), old_node_(old_url), new_node_(new_url) {}

  // The state root shows that the new group has no account besides those that are compared.
  Result<void> compare_genesis_block(const ImportedHistory& imported) {
    const BlockNumber number = status_.last_block + 1;
    TRY(old_node_.check_serves(status_, status_.last_block));
    TRY(new_node_.check_serves(status_, number));
    const sdk::Request call{"eth_getBlockByNumber", fmt::format("[{},false]", block_tag(number))};
    const auto text = TRY(new_node_.read(call));
    const auto block = nlohmann::json::parse(text, nullptr, false);
    for (const auto& [field, hash] : {std::pair("parentHash", imported.last_hash), {"stateRoot", imported.state_root}})
      if (!block.contains(field) || block[field] != to_hex0x(hash))
        result_.differences.add(fmt::format("block {}: {} on the new node is not {}", number, field, to_hex0x(hash)));
    return {};
  }

  Result<void> compare_state(const OnProgress& on_progress) {
    ProgressStage accounts(on_progress, "comparing accounts", ProgressUnit::items, 0);
    TRY(for_each_account(view_, {}, [&](const Address& address, const state::Account& account) -> Result<void> {
      accounts.set_done(++result_.accounts);
      const std::string params = fmt::format("\"{}\"", to_hex0x(address));
      const Bytes code = TRY(code_of(view_, account));
      TRY(expect_state({"eth_getBalance", params, account.balance.to_quantity()}));
      TRY(expect_state({"eth_getTransactionCount", params, U256(account.nonce).to_quantity()}));
      return expect_state({"eth_getCode", params, to_hex0x(code)});
    }));
    ProgressStage slots(on_progress, "comparing slots", ProgressUnit::items, 0);
    TRY(for_each_slot(view_, [&](const Address& address, const Hash& slot, const Hash& value) {
      slots.set_done(++result_.slots);
      return expect_state(
          {"eth_getStorageAt", fmt::format(R"("{}","{}")", to_hex0x(address), to_hex0x(slot)), to_hex0x(value)});
    }));
    return flush_state();
  }

  Result<void> compare_history(const OnProgress& on_progress) {
    ProgressStage stage(on_progress, "comparing blocks", ProgressUnit::blocks, status_.last_block + 1);
    for (BlockNumber number = 0; number <= status_.last_block; ++number) {
      stage.set_done(++result_.blocks);
      const std::string tag = block_tag(number);
      TRY(expect_same({fmt::format("block {}", number)}, {"eth_getBlockByNumber", fmt::format("[{},true]", tag)}));
      const auto hashes = TRY(view_.run_hashes(number));
      if (hashes.empty()) continue;
      result_.transactions += hashes.size();
      for (std::size_t index = 0; const Hash& hash : hashes)
        TRY(expect_same({"receipt " + to_hex0x(hash), number, index++},
                        {"eth_getTransactionReceipt", fmt::format(R"(["{}"])", to_hex0x(hash))}));
      TRY(expect_same({fmt::format("logs of block {}", number)},
                      {"eth_getLogs", fmt::format(R"([{{"fromBlock":{0},"toBlock":{0}}}])", tag)}));
    }
    result_.logs = status_.totals.logs;
    return flush_history();
  }

  // Transactions that the old chain accepted after the last block are not on the new chain.
  Result<void> find_later_transactions() {
    for (BlockNumber number = status_.last_block + 1; result_.differences.count < Differences::kListedMax; ++number) {
      const auto text = old_node_.call({"eth_getBlockByNumber", fmt::format("[{},false]", block_tag(number))});
      if (!text) {
        result_.unanswered.add(fmt::format("the old blocks from {} on: {:.300}", number, text.error().text));
        return old_node_.check_responds_after(text.error());
      }
      const auto block = nlohmann::json::parse(*text, nullptr, false);
      if (block.is_null()) break;
      if (!block.contains("transactions")) return fail(Code::bad_encoding, "the old block {} is malformed", number);
      if (const std::size_t count = block["transactions"].size(); count > 0)
        result_.differences.add(
            fmt::format("old block {} follows the last block, so its {} transaction(s) did not move", number, count));
    }
    return {};
  }

  const Comparison& result() const { return result_; }

 private:
  struct StateQuery {
    std::string method, params, expected;  // The parameters lack the block.
  };

  struct Subject {
    std::string name;
    std::optional<BlockNumber> receipt_block = {};
    std::size_t receipt_index = 0;
  };

  // Records the error if there is no answer.
  bool note_answer(const Result<std::string>& answer) {
    if (!answer) result_.unanswered.add(answer.error().text);
    return answer.has_value();
  }

  Result<void> expect_state(StateQuery query) {
    state_queries_.push_back(std::move(query));
    return state_queries_.size() < kStateQueriesMax ? Result<void>() : flush_state();
  }

  Result<void> flush_state() {
    TRY(check_state(old_node_, "old", status_.last_block));
    TRY(check_state(new_node_, "new", status_.last_block + 1));
    state_queries_.clear();
    return {};
  }

  Result<void> check_state(NodeReader& node, std::string_view name, BlockNumber number) {
    std::vector<sdk::Request> calls;
    calls.reserve(state_queries_.size());
    for (const StateQuery& query : state_queries_)
      calls.push_back({query.method, fmt::format("[{},{}]", query.params, block_tag(number))});
    const auto answers = TRY(node.read_all(calls));
    for (std::size_t i = 0; i < calls.size(); ++i) {
      const auto& [method, params, expected] = state_queries_[i];
      if (!note_answer(answers[i]) || in_lower_case(*answers[i]) == fmt::format("\"{}\"", expected)) continue;
      result_.differences.add(fmt::format("{}({}): {:.140} on the {} node, \"{:.140}\" in the import", method, params,
                                          *answers[i], name, expected));
    }
    return {};
  }

  // By default, geth finds only recent transactions by their hash, but it has the receipts of every block.
  std::optional<std::string> find_old_receipt(BlockNumber number, std::size_t index) {
    if (receipts_block_ != number) {
      const auto text = old_node_.call({"eth_getBlockReceipts", fmt::format("[{}]", block_tag(number))}).value_or("");
      receipts_ = nlohmann::json::parse(exceeds_json_depth(text, kReceiptsDepthMax) ? "" : text, nullptr, false);
      receipts_block_ = number;
    }
    if (!receipts_.is_array() || index >= receipts_.size()) return std::nullopt;
    return receipts_[index].dump();
  }

  Result<void> expect_same(Subject subject, sdk::Request call) {
    subjects_.push_back(std::move(subject));
    history_calls_.push_back(std::move(call));
    return subjects_.size() < kHistoryQueriesMax ? Result<void>() : flush_history();
  }

  Result<void> flush_history() {
    using enum replay::Consensus;
    const replay::Consensus consensus = status_.rules.consensus;
    const bool is_bft = consensus == istanbul || consensus == ibft2 || consensus == qbft;
    auto before = TRY(old_node_.read_all(history_calls_));
    const auto after = TRY(new_node_.read_all(history_calls_));
    for (std::size_t i = 0; i < subjects_.size(); ++i) {
      const auto& [name, block, index] = subjects_[i];
      if (auto receipt = !before[i] && block ? find_old_receipt(*block, index) : std::nullopt)
        before[i] = std::move(*receipt);
      if (note_answer(before[i]) && note_answer(after[i]))
        compare_responses(name, *before[i], *after[i], is_bft, result_.differences);
    }
    subjects_.clear();
    history_calls_.clear();
    return {};
  }

  const ledger::LedgerView& view_;
  const replay::MigrationStatus status_;
  NodeReader old_node_, new_node_;
  std::vector<StateQuery> state_queries_;
  std::vector<Subject> subjects_;  // One for each of history_calls_.
  std::vector<sdk::Request> history_calls_;
  BlockNumber receipts_block_ = -1;
  nlohmann::json receipts_;  // The old node's, of that block.
  Comparison result_;
};

}  // namespace

Verdict Comparison::verdict() const {
  Verdict verdict;
  if (differences.count > 0) verdict.fail();
  if (unanswered.count > 0)
    verdict.omit(
        fmt::format("{} query(s) were not answered. Use nodes with the whole history. For old receipts, geth needs "
                    "eth_getBlockReceipts or --history.transactions 0 (--txlookuplimit 0 before 1.13)",
                    unanswered.count));
  return verdict;
}

Result<Comparison> compare_nodes(const replay::Migration& migration, const net::ServerUrl& old_url,
                                 const net::ServerUrl& new_url, const OnProgress& on_progress) {
  if (old_url.text == new_url.text) return fail(Code::bad_request, "the old and the new node have the same URL");
  const auto manifest = TRY(load_manifest(manifest_path(migration)));
  TRY(check_manifest(migration, manifest));
  auto status = TRY(migration.status());
  NodeComparer comparer(migration, std::move(status), old_url, new_url);
  TRY(comparer.compare_genesis_block(*manifest.genesis.imported));
  TRY(comparer.find_later_transactions());
  TRY(comparer.compare_state(on_progress));
  TRY(comparer.compare_history(on_progress));
  return comparer.result();
}

}  // namespace hanse::handover
