// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Permissions in whole blocks: what receipts say, and that parts beside each other give what serial order gives. Random
// chains of calls are held against a plain model of the rules.
#include "computing/precompiled/permissions/permissions.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "base/prng.hpp"
#include "codec/abi.hpp"
#include "computing/executor/check_parts.hpp"
#include "computing/vm/assembler.hpp"
#include "protocol/status.hpp"

namespace hanse::executor {
namespace {

using precompiled::AccessRule;
using precompiled::AccountStatus;
using precompiled::Selector;
using vm::Assembly;
using enum vm::Op;

constexpr Address kContractAuth = built_in(0x1005);
constexpr std::int32_t kReverted = number_of(TransactionStatus::revert_instruction);

// A contract that goes on, by one opcode, to the address in the second word behind the selector with what follows;
// without an address it stops. What is refused behind it makes it revert in the same words.
Bytes relay(vm::Op how) {
  const auto assemble = [&](std::uint16_t stop, std::uint16_t* at) {
    const auto jump = [&](Assembly& code) {
      Bytes place;
      append_be(place, stop);
      code.push(BytesView(place)).op({JUMPI});
    };
    Assembly code;
    code.push(4).op({CALLDATALOAD, ISZERO});
    jump(code);
    code.op({CALLDATASIZE}).push(36).push(0).op({CALLDATACOPY});
    if (how == CREATE || how == CREATE2) {
      if (how == CREATE2) code.push(1);
      code.op({CALLDATASIZE}).push(0).push(0).op({how});
    } else {
      code.push(0).push(0).op({CALLDATASIZE}).push(0);
      if (how == CALL) code.push(0);
      code.push(4).op({CALLDATALOAD, GAS, how});
    }
    code.op({RETURNDATASIZE}).push(0).push(0).op({RETURNDATACOPY});
    jump(code);
    code.op({RETURNDATASIZE}).push(0).op({REVERT});
    *at = static_cast<std::uint16_t>(code.bytes.size());
    return code.op({JUMPDEST, STOP}).bytes;
  };
  std::uint16_t stop = 0;
  assemble(0, &stop);
  return assemble(stop, &stop);
}

struct Governed : Chain {
  // Deployers administer their contracts, which saves a vote for each of them.
  Governed() {
    config.features.set(Feature::governance);
    config.features.bits &= ~(1ULL << std::to_underlying(Feature::explicit_grants));
  }

  Transaction auth(const Address& from, std::string_view signature, std::initializer_list<abi::Value> arguments) {
    Bytes input = to_bytes(BytesView(hash_of(config.suite, as_bytes(signature))).first(4));
    hanse::append(input, abi::encode(arguments));
    return native(from, kContractAuth, std::move(input));
  }
  Address deploy(const Address& from, BytesView code) {
    const Receipt receipt = append({native(from, std::nullopt, vm::deployment_of(code))}).receipts[0];
    CHECK(receipt.status == 0);
    return *receipt.contract_address;
  }
  void put_row(std::string_view table, BytesView key, std::optional<Bytes> value) {
    const Bytes at = state::table_key(table, key);
    if (value) state.rows[at] = std::move(*value);
    else state.rows.erase(at);
  }
  void put_status(const Address& account, AccountStatus status) {
    put_row(precompiled::kPermissionTable, account, tars::encode(precompiled::Permissions{.status = status}));
    state::Account stored = state.account(account);
    stored.is_restricted = status != AccountStatus::normal;
    state.put(account, stored);
  }
};

// What the reference's table says, without rows, marks or frames.
struct Model {
  struct Contract {
    vm::Op how;
    std::size_t admin = 0;
    AccountStatus status = AccountStatus::normal;
    std::map<Selector, AccessRule> rules;
    std::map<std::tuple<Selector, AccessRule, Address>, bool> rights;
  };
  std::vector<Address> accounts;
  std::map<Address, AccountStatus> statuses;
  std::map<Address, Contract> contracts;
  AccessRule deploy_rule = AccessRule::none;
  std::map<std::pair<AccessRule, Address>, bool> deploy_rights;

  static bool passes(AccessRule rule, std::optional<bool> right) {
    if (rule == AccessRule::allow_list) return right == true;
    return rule == AccessRule::none || right != false;
  }
  template <class Rights, class Key>
  static std::optional<bool> find(const Rights& rights, const Key& key) {
    const auto found = rights.find(key);
    return found == rights.end() ? std::nullopt : std::optional(found->second);
  }

  std::int32_t sender(const Address& from) const {
    const AccountStatus status = statuses.at(from);
    return status == AccountStatus::normal ? 0 : status == AccountStatus::frozen ? 22 : 23;
  }
  std::int32_t creation(const Address& origin, const std::optional<Address>& creator) const {
    const auto passes_one = [&](const Address& who) {
      return passes(deploy_rule, find(deploy_rights, std::pair(deploy_rule, who)));
    };
    const bool is_list = deploy_rule == AccessRule::allow_list;
    if (!creator) return passes_one(origin) ? 0 : 18;
    const bool may = is_list ? passes_one(origin) || passes_one(*creator) : passes_one(origin) && passes_one(*creator);
    return may ? 0 : 18;
  }
  std::int32_t call(const Address& origin, const Address& caller, const Address& to, const Selector& method,
                    bool reads) const {
    const Contract& contract = contracts.at(to);
    if (contract.status != AccountStatus::normal) return contract.status == AccountStatus::frozen ? 21 : 24;
    const auto rule = contract.rules.find(method);
    if (reads || rule == contract.rules.end()) return 0;
    const auto passes_one = [&](const Address& who) {
      return passes(rule->second, find(contract.rights, std::tuple(method, rule->second, who)));
    };
    const bool may = passes_one(caller) && (rule->second == AccessRule::allow_list || passes_one(origin));
    return may ? 0 : 18;
  }
};

struct Hop {
  Address to;
  Selector method;
};

// The status of a transaction that goes through all hops and, where the last one creates, makes a contract.
std::int32_t expected(const Model& model, const Address& origin, const std::vector<Hop>& hops) {
  if (const auto refused = model.sender(origin)) return refused;
  if (const auto refused = model.call(origin, origin, hops[0].to, hops[0].method, false)) return refused;
  Address self = hops[0].to;
  vm::Op how = model.contracts.at(self).how;
  bool reads = false;
  for (std::size_t i = 1; i < hops.size(); ++i) {
    const Hop& next = hops[i];
    reads |= how == STATICCALL;
    if (how != DELEGATECALL) {
      if (model.call(origin, self, next.to, next.method, reads) != 0) return kReverted;
      self = next.to;
    }
    how = model.contracts.at(next.to).how;
  }
  if (how != CREATE && how != CREATE2) return 0;
  return reads || model.creation(origin, self) != 0 ? kReverted : 0;
}

class RandomChain : public Governed {
 public:
  explicit RandomChain(std::uint64_t seed) : prng(seed) {
    for (std::uint32_t i = 0; i < 5; ++i) {
      model.accounts.push_back(address(i));
      model.statuses[address(i)] = AccountStatus::normal;
    }
    for (const vm::Op how : {CALL, CALL, STATICCALL, DELEGATECALL, CREATE, CREATE2}) {
      const std::size_t admin = prng.below(model.accounts.size());
      const Address at = deploy(model.accounts[admin], relay(how));
      model.contracts[at] = {.how = how, .admin = admin};
      places.push_back(at);
    }
  }

  const Address& account() { return model.accounts[prng.below(model.accounts.size())]; }
  const Address& contract() { return places[prng.below(places.size())]; }
  Selector method() { return Selector{{static_cast<std::uint8_t>(prng.below(3)), 1, 1, 1}}; }
  Address anyone() { return prng.below(2) == 0 ? account() : contract(); }

  // Between blocks, as the committee decides.
  void decide() {
    if (prng.below(3) == 0) {
      const Address& who = account();
      const auto status = static_cast<AccountStatus>(prng.below(5) % 3);
      put_status(who, model.statuses[who] = status);
    }
    if (prng.below(3) == 0) {
      model.deploy_rule = static_cast<AccessRule>(prng.below(3));
      const auto number = static_cast<std::uint8_t>(model.deploy_rule);
      put_row(precompiled::kDeployRightTable, {}, number == 0 ? std::nullopt : std::optional(Bytes{number}));
    }
    const Address who = anyone();
    const auto rule = static_cast<AccessRule>(1 + prng.below(2));
    const bool is_open = prng.below(2) == 0;
    model.deploy_rights[{rule, who}] = is_open;
    put_row(precompiled::kDeployRightTable, precompiled::deploy_right_key(rule, who), Bytes{is_open});
  }

  // A transaction, and the status that the model gives it when it has come so far.
  std::pair<Transaction, std::int32_t> any() {
    const Address from = account();
    switch (prng.below(12)) {
      case 0:
        return {native(from, account()), model.sender(from)};
      case 1:
        return creation(from);
      case 2:
        return status_change(from);
      case 3:
        return rule_change(from);
      case 4:
      case 5:
        return right_change(from);
      default:
        return walk(from);
    }
  }

  Prng prng;
  Model model;
  std::vector<Address> places;

 private:
  std::pair<Transaction, std::int32_t> creation(const Address& from) {
    const auto refused = model.sender(from);
    return {native(from, std::nullopt, Bytes{0}), refused ? refused : model.creation(from, std::nullopt)};
  }
  // What only the administrator can do; whoever else tries gets a number and a receipt of success.
  Model::Contract* administered(const Address& from, const Address& at) {
    Model::Contract& one = model.contracts[at];
    return model.sender(from) == 0 && model.accounts[one.admin] == from ? &one : nullptr;
  }
  Address likely_admin(const Address& from, const Address& at) {
    return prng.below(4) == 0 ? from : model.accounts[model.contracts[at].admin];
  }
  std::pair<Transaction, std::int32_t> status_change(const Address& anybody) {
    const Address at = contract(), from = likely_admin(anybody, at);
    const bool is_frozen = prng.below(3) == 0;
    if (auto* one = administered(from, at)) one->status = is_frozen ? AccountStatus::frozen : AccountStatus::normal;
    return {auth(from, "setContractStatus(address,bool)", {U256::from_be(at), is_frozen}), model.sender(from)};
  }
  std::pair<Transaction, std::int32_t> rule_change(const Address& anybody) {
    const Address at = contract(), from = likely_admin(anybody, at);
    const Selector which = method();
    const std::uint64_t rule = prng.below(3);
    if (auto* one = administered(from, at)) {
      one->rules.erase(which);
      if (rule != 0) one->rules[which] = static_cast<AccessRule>(rule);
    }
    return {auth(from, "setMethodAuthType(address,bytes4,uint8)", {U256::from_be(at), word(which), rule}),
            model.sender(from)};
  }
  std::pair<Transaction, std::int32_t> right_change(const Address& anybody) {
    const Address at = contract(), from = likely_admin(anybody, at), who = anyone();
    const Selector which = method();
    const bool is_open = prng.below(2) == 0;
    auto* one = administered(from, at);
    if (one && one->rules.contains(which)) one->rights[{which, one->rules[which], who}] = is_open;
    const auto* signature =
        is_open ? "openMethodAuth(address,bytes4,address)" : "closeMethodAuth(address,bytes4,address)";
    return {auth(from, signature, {U256::from_be(at), word(which), U256::from_be(who)}), model.sender(from)};
  }
  static U256 word(const Selector& method) {
    Hash word;
    std::ranges::copy(method.bytes, word.bytes.begin());
    return U256::from_be(word);
  }

  std::pair<Transaction, std::int32_t> walk(const Address& from) {
    const auto creates = [&](const Hop& hop) {
      const vm::Op how = model.contracts[hop.to].how;
      return how == CREATE || how == CREATE2;
    };
    std::vector<Hop> hops{{contract(), method()}};
    for (std::uint64_t i = prng.below(4); i > 0 && !creates(hops.back()); --i) hops.push_back({contract(), method()});
    Bytes input;
    for (std::size_t i = 0; i < hops.size(); ++i) {
      hanse::append(input, hops[i].method);
      if (i + 1 < hops.size()) hanse::append(input, U256::from_be(hops[i + 1].to).to_be());
    }
    if (creates(hops.back())) {  // with init code that no other is equal to: PUSH4 number, STOP
      hanse::append(input, U256(1).to_be());
      input.push_back(0x63);
      append_be(input, static_cast<std::uint32_t>(++made));
    }
    Transaction transaction = native(from, hops[0].to, std::move(input));
    transaction.gas_limit = 2'000'000;  // some go through all of it
    return {std::move(transaction), expected(model, from, hops)};
  }

  std::uint64_t made = 0;
};

TEST(Permissions, HoldForWhatIsSentAndNotForQuestions) {
  Governed chain;
  chain.config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
  const Address contract = chain.deploy(address(1), Assembly().push(7).return_top().bytes);
  chain.put_status(address(1), AccountStatus::frozen);
  const CallRequest request{.from = address(1), .to = contract, .input = Bytes(4)};
  EXPECT_EQ(call(chain.context(), request, chain.state)->status, 0);
  EXPECT_EQ(call_briefly(chain.context(), request, chain.state)->status, 0);
  const auto estimate = estimate_gas(chain.context(), request, chain.state);
  ASSERT_FALSE(estimate);
  EXPECT_NE(estimate.error().text.find("Account is frozen."), std::string::npos) << estimate.error().text;
  const auto block = chain.append({chain.web3(address(1), contract, 0), chain.web3(address(1), address(2), 1)});
  for (const Receipt& receipt : block.receipts) {
    EXPECT_EQ(receipt.status, 22);
    EXPECT_EQ(receipt.message, "reverted: Account is frozen.");
    EXPECT_EQ(abi::error_text(receipt.output), "Account is frozen.");
  }
  EXPECT_EQ(chain.state.account(address(1)).nonce, 2u) << "as after any transaction that fails";
}

TEST(Permissions, AFrozenContractAnswersNoQuestionEither) {
  Governed chain;
  const Address contract = chain.deploy(address(1), Assembly().push(7).return_top().bytes);
  EXPECT_EQ(chain.append({chain.auth(address(1), "setContractStatus(address,bool)", {U256::from_be(contract), 1})})
                .receipts[0]
                .status,
            0);
  const CallRequest request{.from = address(2), .to = contract, .input = Bytes(4)};
  const auto refused = call(chain.context(), request, chain.state);
  EXPECT_EQ(refused->status, 21);
  EXPECT_EQ(abi::error_text(refused->output), "Contract is frozen.");
  EXPECT_EQ(call_briefly(chain.context(), request, chain.state)->status, 21);
}

TEST(Permissions, HoldFromTheTransactionThatSetsThem) {
  Governed chain;
  const Address contract = chain.deploy(address(0), Assembly().push(7).return_top().bytes);
  std::vector<Transaction> transactions;
  for (std::uint32_t i = 1; i <= 40; ++i) {
    transactions.push_back(chain.native(address(i), contract, Bytes(4)));
    if (i == 20)
      transactions.push_back(chain.auth(address(0), "setContractStatus(address,bool)", {U256::from_be(contract), 1}));
  }
  parts_as_in_order(chain, transactions);
  const auto receipts = chain.append(transactions).receipts;
  for (std::size_t i = 0; i < receipts.size(); ++i) EXPECT_EQ(receipts[i].status, i <= 20 ? 0 : 21) << i;
}

TEST(Permissions, AreWhatAPlainModelSays) {
  std::map<std::int32_t, int> seen;
  std::size_t beside = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    RandomChain chain(seed);
    const bool has_rules_v1 = seed % 2 == 0;
    if (has_rules_v1) chain.config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
    for (int round = 0; round < 6; ++round) {
      chain.decide();
      std::vector<Transaction> transactions;
      std::vector<std::int32_t> statuses;
      for (std::uint64_t i = chain.prng.between(1, 24); i > 0; --i) {
        auto [transaction, status] = chain.any();
        transactions.push_back(std::move(transaction));
        if (has_rules_v1 || (status != 22 && status != 23)) statuses.push_back(status);  // v2 skips frozen senders
      }
      beside += parts_as_in_order(chain, transactions) > 1;
      const auto receipts = chain.append(transactions).receipts;
      ASSERT_EQ(receipts.size(), statuses.size());
      for (std::size_t i = 0; i < receipts.size(); ++i) {
        ASSERT_EQ(receipts[i].status, statuses[i])
            << "seed " << seed << ", round " << round << ", place " << i << ": " << receipts[i].message;
        ++seen[receipts[i].status];
      }
    }
  }
  for (const std::int32_t status : {0, 16, 18, 21, 22, 23}) EXPECT_GT(seen[status], 20) << status;
  EXPECT_GT(beside, 20u);
}

}  // namespace
}  // namespace hanse::executor
