// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "apps/migration/handover/code_scan.hpp"
#include "apps/migration/handover/findings.hpp"
#include "apps/migration/handover/imported_state.hpp"
#include "base/hex.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "computing/precompiled/tables/table_rows.hpp"
#include "computing/vm/opcodes.hpp"
#include "protocol/ethereum/ethereum_precompiles.hpp"
#include "protocol/proof/trie_nodes.hpp"

namespace hanse::handover {
namespace {

// The accounts that one finding is about.
class AccountList {
 public:
  void add(const Address& address) {
    if (++count_ <= kExamplesMax) examples_.push_back(to_hex0x(address));
  }
  bool empty() const { return count_ == 0; }
  std::string describe() const {
    const std::string rest = count_ > kExamplesMax ? fmt::format(" and {} more", count_ - kExamplesMax) : "";
    return fmt::format("{}{}", fmt::join(examples_, ", "), rest);
  }

 private:
  static constexpr std::uint64_t kExamplesMax = 5;
  std::uint64_t count_ = 0;
  std::vector<std::string> examples_;
};

// The addresses and code hashes of EIP-2935 and EIP-4788, whose contracts the first new block installs.
constexpr std::pair<std::string_view, std::string_view> kSystemCallContracts[] = {
    {"0000f90827f1c53a10cb7a02335b175320002935", "6e49e66782037c0555897870e29fa5e552daf4719552131a0abce779daec0a5d"},
    {"000f3df6d732807ef1319fb7b8bb8522d0beac02", "f57acd40259872606d76197ef052f3d35588dadf919ee1f0e3cb9b62d3f4b02c"},
};

bool is_new_precompile(const Address& address, replay::Fork old_fork, Features features) {
  using enum replay::Fork;
  constexpr std::pair<replay::Fork, std::uint16_t> kLastPrecompiles[] = {
      {frontier, 0x04}, {byzantium, 0x08}, {istanbul, 0x09}, {cancun, 0x0a}, {prague, 0x11}, {osaka, 0x100}};
  std::uint16_t last = 0;
  for (const auto& [fork, number] : kLastPrecompiles)
    if (fork <= old_fork) last = number;
  return std::ranges::any_of(ethereum_precompiles(features), [&](const EthereumPrecompile& precompile) {
    return precompile.number > last && precompile.address() == address;
  });
}

// Returns prefixes that cover all reserved addresses. The first two cover those below 0x20000.
std::vector<Bytes> reserved_prefixes() {
  std::vector<Bytes> prefixes{Bytes(Address::kSize - 2), Bytes(Address::kSize - 2),
                              to_bytes(precompiled::kTableFolder)};
  prefixes[1].back() = 1;
  for (const auto& [address, code_hash] : kSystemCallContracts) prefixes.push_back(*from_hex(address));
  return prefixes;
}

bool displaces_system_call_contract(const Address& address, const state::Account& account) {
  return std::ranges::any_of(kSystemCallContracts, [&](const auto& contract) {
    return to_hex(address) == contract.first && to_hex(account.code_hash.value_or(Hash())) != contract.second;
  });
}

struct CodeRule {
  std::string_view kind, text, remedy;
  bool (*applies)(BytesView code, const CodeScan& scan, replay::Fork old_fork);  // Null: the code exceeds the limit.
};

constexpr std::uint8_t kGasPriceOpcode = 0x3a;

template <std::uint8_t kOpcode>
bool has_opcode(BytesView, const CodeScan& scan, replay::Fork) {
  return scan.opcodes[kOpcode];
}

// Besu and GoQuorum call these functions before they accept a transaction or a peer.
bool is_permissioning_contract(BytesView, const CodeScan& scan, replay::Fork) {
  constexpr std::string_view kFunctions[] = {
      "transactionAllowed(address,address,uint256,uint256,uint256,bytes)",
      "connectionAllowed(string,string,uint16)",
      "connectionAllowed(bytes32,bytes32,bytes16,bytes2,bytes32,bytes32,bytes16,bytes2)",
      "getPermissionsImpl()",
  };
  return std::ranges::any_of(kFunctions, [&](std::string_view function) {
    return scan.selectors.contains(read_be<std::uint32_t>(keccak256(as_bytes(function)).bytes.data()));
  });
}

constexpr CodeRule kCodeRules[] = {
    {"selfdestruct", "SELFDESTRUCT will pay out the balance, but keep the code and storage",
     "destroy these contracts before the move if they must disappear",
     [](BytesView, const CodeScan& scan, replay::Fork old_fork) {
       return scan.opcodes[vm::SELFDESTRUCT] && old_fork < replay::Fork::cancun;
     }},
    {"difficulty", "block.difficulty and block.prevrandao will be a predictable 256-bit number",
     "check for overflows, and never use it for randomness", has_opcode<vm::PREVRANDAO>},
    {"coinbase", "block.coinbase will be the account of the proposing Hanse node",
     "check contracts that pay or authorise the old validators", has_opcode<vm::COINBASE>},
    {"basefee", "block.basefee will be 0", "check for divisions and refunds", has_opcode<vm::BASEFEE>},
    {"gasprice", "tx.gasprice will be 0 unless the group has a gas price", "check for divisions and refunds",
     has_opcode<kGasPriceOpcode>},
    {"gaslimit", "block.gaslimit will be the new group's block gas limit", "check how the value is used",
     has_opcode<vm::GASLIMIT>},
    {"block_number", "block.number will no longer advance at a fixed rate",
     "settle votes, locks and interest that count blocks before the move", has_opcode<vm::NUMBER>},
    {"code_size", "code above the new group's size limit keeps running, but cannot be deployed again",
     "split the next version of these contracts", nullptr},
    {"code_prefix",
     "code that starts with 0xef0100 or 0xef57 cannot run now, but may be a delegation or WebAssembly on Hanse",
     "check that these accounts hold no assets",
     [](BytesView code, const CodeScan&, replay::Fork old_fork) {
       const std::string prefix = to_hex(code.first(std::min<std::size_t>(code.size(), 3)));
       return prefix.starts_with("ef57") || (prefix == "ef0100" && old_fork < replay::Fork::prague);
     }},
    {"permissioning", "Hanse does not consult permissioning contracts, so their rules will no longer apply",
     "recreate the rules before clients connect; see docs/operate/access-control.md", is_permissioning_contract},
};
using RuleMatches = std::bitset<std::size(kCodeRules)>;

RuleMatches match_rules(BytesView code, replay::Fork old_fork, std::size_t size_limit) {
  const CodeScan scan = scan_code(code);
  RuleMatches matches;
  for (std::size_t i = 0; i < matches.size(); ++i)
    matches[i] = kCodeRules[i].applies ? kCodeRules[i].applies(code, scan, old_fork) : code.size() > size_limit;
  return matches;
}

}  // namespace

Result<Findings> find_collisions(const ledger::LedgerView& view, replay::Fork old_fork, const GroupConfig& config) {
  GroupConfig later = config;  // A running group can still gain these features.
  later.features.bits |= Features::newest().bits;
  later.features.set(Feature::governance);
  const vm::Contracts built_ins = precompiled::contracts(later);
  AccountList contracts, funded;
  const auto check_account = [&](const Address& address, const state::Account& account) -> Result<void> {
    const bool is_built_in = built_ins.route(address) == vm::Route::native || address == proof::kRowsAccount;
    if (!is_built_in && !is_new_precompile(address, old_fork, later.features) &&
        !displaces_system_call_contract(address, account))
      return {};
    const bool has_slots = TRY(has_storage(view, address));
    if (account.code_hash || has_slots) contracts.add(address);
    else if (is_built_in && !account.balance.is_zero()) funded.add(address);
    return {};
  };
  for (const Bytes& prefix : reserved_prefixes()) TRY(for_each_account(view, prefix, check_account));

  Findings findings;
  if (!contracts.empty())
    findings.push_back(
        {Severity::blocker, "address_collision",
         "there is code or storage at addresses that Hanse reserves for built-in contracts and "
         "precompiles: " +
             contracts.describe(),
         "this chain can move only if the contract can destroy itself on the old chain. Otherwise, deploy "
         "your contracts again in a new group, and keep the old nodes as an archive"});
  // No key exists for these addresses, and the balances stay in the state trie. A blocker would let anyone stop the
  // move by sending one wei.
  if (!funded.empty())
    findings.push_back({Severity::warning, "reserved_balance",
                        "there are coins at addresses that Hanse reserves: " + funded.describe(),
                        "none is needed: the balances stay, and nobody can spend them on either chain"});
  return findings;
}

Result<Findings> find_code_differences(const ledger::LedgerView& view, replay::Fork old_fork,
                                       const OnProgress& on_progress, std::size_t size_limit) {
  std::unordered_map<Hash, RuleMatches> by_code_hash;
  std::array<AccountList, std::size(kCodeRules)> accounts;
  U256 supply;
  bool has_overflow = false;
  ProgressStage stage(on_progress, "scanning accounts", ProgressUnit::items, 0);
  TRY(for_each_account(view, {}, [&](const Address& address, const state::Account& account) -> Result<void> {
    stage.advance();
    if (!add_to(supply, account.balance)) has_overflow = true;
    if (!account.code_hash) return {};
    const auto [entry, is_new] = by_code_hash.try_emplace(*account.code_hash);
    if (is_new) {
      const Bytes code = TRY(code_of(view, account));
      entry->second = match_rules(code, old_fork, size_limit);
    }
    for (std::size_t i = 0; i < accounts.size(); ++i)
      if (entry->second[i]) accounts[i].add(address);
    return {};
  }));
  Findings findings;
  if (has_overflow)
    findings.push_back({Severity::warning, "supply",
                        "all balances add up to more than 256 bits, so a balance can overflow: such a transfer fails, "
                        "and SELFDESTRUCT wraps around",
                        "do not move the largest balances into one account"});
  for (std::size_t i = 0; i < accounts.size(); ++i) {
    const CodeRule& rule = kCodeRules[i];
    if (accounts[i].empty()) continue;
    findings.push_back({Severity::warning, std::string(rule.kind),
                        fmt::format("{}; this may affect {}", rule.text, accounts[i].describe()),
                        std::string(rule.remedy)});
  }
  return findings;
}

}  // namespace hanse::handover
