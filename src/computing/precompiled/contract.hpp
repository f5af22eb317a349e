// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a built-in contract is made of: functions by signature, each of which reads its arguments, works on rows and
// leaves its results.
#pragma once

#include <span>

#include "codec/abi.hpp"
#include "computing/precompiled/deadline.hpp"
#include "computing/vm/evm.hpp"
#include "protocol/group_config.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::precompiled {

// What a long row costs beside the row itself. flat: nothing, for the group's own configuration when a transaction changes
// it directly; a low gas limit could otherwise never be raised again.
enum class Length { paid, flat };

// Committee::rules, 0 where nobody governs. It costs no gas: other versions, which know no such rules, run the call
// too.
std::uint8_t committee_rules(state::Journal& journal);

inline Moment moment_of(const vm::Evm& evm) { return {evm.block().number, evm.block().time_s}; }

// One call. Work is charged before it is done, or as soon as its size is known; an Error ends the call. A row costs gas as
// a slot does that was not touched before: the state has one more read or write for it.
class Call {
 public:
  Call(const vm::Callee& callee, vm::Evm& evm, const GroupConfig& config, std::uint64_t gas_used = 0)
      : arguments(callee.input.subspan(4)),
        callee(callee),
        config(config),
        number(evm.block().number),
        origin(evm.origin()),
        is_question(evm.is_question()),
        evm_(evm),
        journal_(evm.journal()),
        gas_used_(gas_used) {}

  Result<std::optional<Bytes>> row(std::string_view table, BytesView key, Length length = Length::paid);
  // None: there is no such row. Refused where the call may change nothing.
  Result<void> set_row(std::string_view table, BytesView key, std::optional<Bytes> value, Length length = Length::paid);
  Result<void> charge(std::uint64_t gas);
  Result<abi::List> list(abi::Reader& arguments);  // the next one, whose items are paid for

  Result<const state::Journal::AccountState*> account(const Address& address);  // with its code
  Result<U256> balance(const Address& address);
  // Create and destroy coins. They fail if the balance would overflow or become negative.
  Result<void> add_balance(const Address& address, const U256& amount);
  Result<void> subtract_balance(const Address& address, const U256& amount);
  // An account whose code says what it is, and is never run. False: there is something at the address.
  Result<bool> create(const Address& address, std::string_view code);
  // Marks an account of which rows restrict something (permissions.hpp): the gate asks for no others.
  Result<void> set_restricted(const Address& address, bool is_restricted);
  bool is_new(const Address& contract) const { return journal_.is_new(contract); }  // of this transaction
  std::uint8_t committee_rules() const { return precompiled::committee_rules(journal_); }

  // An event without indexed arguments, by its signature.
  Result<void> log(const Address& from, std::string_view event, Bytes arguments);
  // What another contract answers, which can change nothing. Refused: it does not answer, for so much gas at most.
  Result<Bytes> ask(const Address& contract, std::string_view signature, std::initializer_list<abi::Value> arguments,
                    std::uint64_t gas_max);

  // Takes back what `work` changed. The gas stays spent.
  template <class Work>
  auto rehearse(const Work& work) {
    const auto before = journal_.checkpoint();
    auto result = work();
    journal_.revert(before);
    return result;
  }

  Moment now() const { return moment_of(evm_); }
  bool is_timed() const { return config.features.has(Feature::timed_governance); }
  std::uint64_t gas_used() const { return gas_used_; }

  abi::Reader arguments;
  Bytes results;
  std::string remark;  // on success, for the person who called it by a transaction
  const vm::Callee& callee;
  const GroupConfig& config;  // in force in this block
  const BlockNumber number;
  const Address origin;    // of the transaction
  const bool is_question;  // nobody signed it, and its answer is no result of the ledger

 private:
  Result<void> may_change() const;

  vm::Evm& evm_;
  state::Journal& journal_;
  std::uint64_t gas_used_;
};

struct Function {
  std::string_view signature;
  std::size_t rows_named;           // so many texts in front name the rows that it changes
  Result<void> (*run)(Call& call);  // an error reverts the call with its text
  bool names_account = false;       // the first argument: the contract or account that it changes
  bool is_later = false;            // than the first release with its contract: it may answer no_such_function()
  std::uint8_t rules = 0;           // Committee::rules since which it is there
};

// To a caller there is no difference from a contract without the function, the gas included.
inline std::unexpected<Error> no_such_function() {
  return fail(Code::unknown_method, "the contract has no such function");
}

struct Contract {
  Address address;
  std::span<const Function> functions;
  Feature feature = Feature::precompiled;  // of the groups that have it
  std::optional<Address> conflict_key = {};  // where all its calls meet, whatever they name
};

// The first four bytes of a call of the function.
Bytes selector(Suite suite, std::string_view signature);
inline Address address_in(const U256& argument) { return Address::of(BytesView(argument.to_be()).last(Address::kSize)); }
std::string_view trimmed(std::string_view text);  // without the spaces around it

// Sets the call's results and returns success.
inline Result<void> set_results(Call& call, std::initializer_list<abi::Value> results) {
  call.results = abi::encode(results);
  return {};
}

// Encodes the ABI array of `convert(item)` for each item.
abi::Tail list_of(const auto& items, const auto& convert) {
  std::vector<abi::Value> values;
  values.reserve(items.size());
  for (const auto& item : items) values.emplace_back(convert(item));
  return abi::list(values);
}
inline abi::Tail address_list(std::span<const Address> addresses) { return list_of(addresses, &U256::from_be); }

// Returns the number as eight big-endian bytes.
inline Bytes number_key(std::uint64_t number) {
  Bytes key;
  append_be(key, number);
  return key;
}

// Governance entries cost flat gas in a direct transaction, so that a low gas limit can always be raised again.
// Contracts pay by length, because they could repeat the call.
inline Length length_in(const Call& call) { return call.callee.depth == 0 ? Length::flat : Length::paid; }

// The original refuses with a number, and the transaction succeeds.
inline Result<void> answer(Call& call, std::int64_t number) { return set_results(call, {abi::signed_number(number)}); }

Contract system_config();     // 0x1000
Contract tables();            // 0x1001, and the address of each table
Contract table_manager();     // 0x1002
Contract consensus();         // 0x1003
Contract contract_auth();     // 0x1005
Contract key_value_tables();  // 0x1009
Contract crypto_tools();     // 0x100a
Contract dag_transfer();     // 0x100c
Contract file_system();      // 0x100e
Contract cast_tools();       // 0x100f
Contract sharding();         // 0x1010
Contract balance();          // 0x1011
Contract confidential();     // 0x5101
Contract account_manager();  // 0x10003
Contract committee_manager();  // 0x10001
Contract committee_info();     // 0x10011
Contract proposal_manager();   // 0x10012
Contract cpu_heavy();          // 0x5200 to 0x527f
Contract small_bank();         // 0x6200 to 0x627f
Contract sealers_acts();       // functions of contract_auth

Contract working_sealer_manager();  // 0x100b

}  // namespace hanse::precompiled
