// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "access/rpc/web3/handlers.hpp"
#include "apps/migration/handover/findings.hpp"
#include "apps/migration/handover/imported_state.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "computing/executor/calls/call.hpp"

namespace hanse::handover {
namespace {

constexpr std::size_t kRepeatedCallsMax = 200, kCallFindingsMax = 10;
constexpr BlockNumber kRecentBlocksMax = 1'000'000;

// Methods of geth, Besu and GoQuorum in the modules that Hanse also has. Nodes list only their modules.
constexpr std::string_view kOldClientMethods[] = {
    "admin_addPeer",
    "admin_removePeer",
    "clique_discard",
    "clique_getSnapshot",
    "clique_propose",
    "debug_accountRange",
    "debug_dumpBlock",
    "debug_getBlockRlp",
    "debug_getModifiedAccountsByNumber",
    "debug_setHead",
    "debug_storageRangeAt",
    "debug_traceBlock",
    "eth_getQuorumPayload",
    "eth_pendingTransactions",
    "eth_sendTransaction",
    "eth_sign",
    "eth_signTransaction",
    "eth_storageRoot",
    "ibft_proposeValidatorVote",
    "istanbul_getSnapshot",
    "istanbul_propose",
    "istanbul_status",
    "net_enode",
    "qbft_proposeValidatorVote",
    "trace_callMany",
};

bool hanse_serves(std::string_view name, bool is_prefix) {
  return std::ranges::any_of(rpc::web3::methods(), [&](const auto& method) {
    return is_prefix ? method.name.starts_with(name) : method.name == name;
  });
}

// Returns the latest transactions that have input, newest first.
Result<std::vector<Transaction>> recent_calls(const ledger::LedgerView& view, const replay::MigrationStatus& status) {
  std::vector<Transaction> calls;
  const BlockNumber oldest = std::max<BlockNumber>(1, status.last_block - kRecentBlocksMax);
  for (BlockNumber number = status.last_block; number >= oldest && calls.size() < kRepeatedCallsMax; --number) {
    auto block = TRY(view.transactions(number));
    for (ledger::StoredTransaction& stored : block) {
      auto tx =
          TRY(decode_stored_transaction(Suite::standard, {stored.kind, std::move(stored.encoded)}, stored.sender));
      if (!tx.input.empty() && calls.size() < kRepeatedCallsMax) calls.push_back(std::move(tx));
    }
  }
  return calls;
}

// The returned data in hex, or the reason for a failure. Clients word their failures differently.
struct CallAnswer {
  bool has_succeeded = false;
  std::string text;
  bool matches(const CallAnswer& other) const {
    return has_succeeded == other.has_succeeded && (!has_succeeded || text == other.text);
  }
  std::string describe() const { return fmt::format("{} {:.140}", has_succeeded ? "returns" : "fails:", text); }
};

Result<CallAnswer> call_old_node(NodeReader& node, const Transaction& tx, BlockNumber number) {
  JsonWriter params;
  params.begin_array().begin_object().key("from").hex(tx.sender);
  if (tx.to) params.key("to").hex(*tx.to);
  params.key("gas").quantity(tx.gas_limit).key("value").quantity(tx.value).key("data").hex(tx.input).end_object();
  auto result = node.call({"eth_call", params.raw(block_tag(number)).end_array().take()});
  if (result) {
    std::erase(*result, '"');
    return CallAnswer{true, printable(*result)};
  }
  // Codes from -32600 down do not say that the call ran, and neither does EIP-1474's code for a rate limit.
  const std::int32_t code = result.error().rpc_code;
  if (code == 0 || code <= -32600 || code == -32005) return pass(result);
  return CallAnswer{false, printable(result.error().text)};
}

Result<CallAnswer> call_hanse(const executor::BlockContext& context, const state::StateReader& state,
                              const Transaction& tx) {
  const executor::CallRequest request{
      .from = tx.sender, .to = tx.to, .value = tx.value, .input = tx.input, .gas_limit = tx.gas_limit};
  const auto result = executor::call(context, request, state);
  if (!result && (result.error().code == Code::io || result.error().code == Code::corrupt)) return pass(result);
  if (!result) return CallAnswer{false, printable(result.error().text)};  // Such as a value that the sender has spent.
  if (result->status != 0) return CallAnswer{false, printable(result->message)};
  return CallAnswer{true, to_hex0x(result->output)};
}

Finding unanswered_call(const Transaction& tx, const Error& error) {
  return {Severity::unchecked, "call",
          fmt::format("transaction {}, repeated as a call: the old node cannot answer eth_call: {:.140}",
                      to_hex0x(tx.hash), printable(error.text)),
          "test this call in a rehearsal; Besu before 24.1 answers so if it runs out of gas or has an invalid opcode"};
}

}  // namespace

Findings find_missing_methods(const Result<std::string>& modules) {
  const auto listed = nlohmann::json::parse(modules.value_or(""), nullptr, false);
  if (!listed.is_object() || listed.empty())
    return {{Severity::unchecked, "rpc_methods",
             "the old node's methods are unknown: " + (modules ? "rpc_modules lists none" : modules.error().text),
             "compare the methods that your applications call with docs/reference/rpc.md"}};
  std::vector<std::string> missing;
  for (const auto& module : listed.items()) {
    const std::string prefix = module.key() + "_";
    if (!hanse_serves(prefix, true)) {
      missing.push_back(printable(prefix) + "*");
      continue;
    }
    for (const std::string_view method : kOldClientMethods)
      if (method.starts_with(prefix) && !hanse_serves(method, false)) missing.emplace_back(method);
  }
  if (missing.empty()) return {};
  return {
      {Severity::warning, "rpc_methods",
       fmt::format("in the old node's modules, Hanse lacks these methods and others: {}", fmt::join(missing, ", ")),
       "compare your applications' methods with docs/reference/rpc.md; sign in the client, or with `hanse signer`"}};
}

Result<RepeatedCalls> repeat_calls(const replay::Migration& migration, const GroupConfig& config, NodeReader& old_node,
                                   const OnProgress& on_progress) {
  const auto status = TRY(migration.status());
  TRY(old_node.check_serves(status, status.last_block));
  const ledger::LedgerView& view = *migration.writer().view();
  const SwitchedState state(view);
  const executor::BlockContext context{
      .config = &config,
      .head = {.number = status.last_block, .time_ms = migration.writer().progress()->time_ms},
      .parent_header = status.history_hash,
      .block_hash = [&view](BlockNumber number) { return view.web3_hash(number).value_or(Hash()); },
      .is_over = true};
  const auto calls = TRY(recent_calls(view, status));
  RepeatedCalls result;
  std::size_t different = 0, unanswered = 0;
  ProgressStage stage(on_progress, "repeating calls", ProgressUnit::transactions, calls.size());
  for (const Transaction& tx : calls) {
    const auto before = call_old_node(old_node, tx, status.last_block);
    stage.advance();
    if (!before) {
      TRY(old_node.check_responds_after(before.error()));
      if (++unanswered <= kCallFindingsMax) result.findings.push_back(unanswered_call(tx, before.error()));
      continue;
    }
    const auto after = TRY(call_hanse(context, state, tx));
    ++result.count;
    if (before->matches(after)) continue;
    if (++different > kCallFindingsMax) continue;
    result.findings.push_back({Severity::warning, "call",
                               fmt::format("transaction {}, repeated as a call: the old node {}; Hanse {}",
                                           to_hex0x(tx.hash), before->describe(), after.describe()),
                               "check whether it has a fixed gas limit, or reads one of the values that change"});
  }
  // A node that pruned the state meanwhile would have reported failures that are none.
  TRY(old_node.check_serves(status, status.last_block));
  if (different > kCallFindingsMax)
    result.findings.push_back({Severity::warning, "call",
                               fmt::format("{} more call(s) differ", different - kCallFindingsMax),
                               "test your applications in a rehearsal"});
  if (unanswered > kCallFindingsMax)
    result.findings.push_back({Severity::unchecked, "call",
                               fmt::format("the old node cannot answer {} more call(s)", unanswered - kCallFindingsMax),
                               "test your applications in a rehearsal"});
  if (calls.empty())
    result.findings.push_back({Severity::unchecked, "call", "the recent blocks contain no contract call to repeat",
                               "import more blocks, and check again"});
  return result;
}

}  // namespace hanse::handover
