// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "computing/precompiled/contract.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/permissions/permission_gate.hpp"
#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kReadGas = 2'100, kWriteGas = 5'000;  // as a cold slot (EIP-2929)
constexpr std::uint64_t kCreateGas = 32'000;                  // as CREATE
constexpr std::uint64_t kItemGas = 100;
constexpr std::uint64_t kLogGas = 750, kLogByteGas = 8;  // as LOG1

// What a row has beyond two words is paid by the byte, so that a block's gas reads and writes no more in rows than it
// could in slots.
constexpr std::size_t kPaidSize = 64;
constexpr std::uint64_t kReadByteGas = 32, kWriteByteGas = 64;
std::uint64_t gas_beyond(std::size_t size, std::uint64_t byte_gas) {
  return size > kPaidSize ? (size - kPaidSize) * byte_gas : 0;
}

}  // namespace

std::uint8_t committee_rules(state::Journal& journal) {
  const auto committee = journal.row(kCommitteeTable, {});  // after a fault the journal is thrown away
  return committee && *committee ? rules_in(**committee) : 0;
}

Result<void> Call::charge(std::uint64_t gas) {
  gas_used_ += gas;
  return gas_used_ > callee.gas ? fail(Code::execution_failed, "out of gas") : Result<void>();
}

Result<abi::List> Call::list(abi::Reader& arguments) {
  auto list = arguments.list();
  if (!list) return list;
  TRY(charge(list->size * kItemGas));
  return list;
}

Result<void> Call::may_change() const {
  return callee.is_static ? fail(Code::refused, "cannot modify state in a static call") : Result<void>();
}

Result<std::optional<Bytes>> Call::row(std::string_view table, BytesView key, Length length) {
  TRY(charge(kReadGas));
  if (key.size() > kKeySizeMax) return std::nullopt;  // no row has such a key, and the journal would remember it
  if (length == Length::paid) {
    const auto size = TRY(journal_.row_size(table, key));
    TRY(charge(gas_beyond(size, kReadByteGas)));
  }
  const auto value = TRY(journal_.row(table, key));
  return value ? std::optional(to_bytes(*value)) : std::nullopt;
}

Result<void> Call::set_row(std::string_view table, BytesView key, std::optional<Bytes> value, Length length) {
  TRY(may_change());
  const std::size_t size = value && length == Length::paid ? value->size() : 0;
  TRY(charge(kWriteGas + gas_beyond(size, kWriteByteGas)));
  return journal_.set_row(table, key, std::move(value));
}

Result<const state::Journal::AccountState*> Call::account(const Address& address) {
  TRY(charge(kReadGas));
  const state::Journal::AccountState* found = nullptr;
  journal_.load(address, false, true, found);
  if (found == nullptr) return std::unexpected(*journal_.error());
  return found;
}

Result<U256> Call::balance(const Address& address) {
  const auto found = account(address);
  return found ? Result<U256>((*found)->balance) : pass(found);
}

Result<void> Call::add_balance(const Address& address, const U256& amount) {
  TRY(may_change());
  TRY(charge(kWriteGas));
  auto sum = TRY(balance(address));
  if (!add_to(sum, amount)) return fail(Code::refused, "the balance of {} would overflow", to_hex0x(address));
  journal_.set_balance(address, sum);
  return {};
}

Result<void> Call::subtract_balance(const Address& address, const U256& amount) {
  TRY(may_change());
  TRY(charge(kWriteGas));
  auto rest = TRY(balance(address));
  if (!subtract_from(rest, amount))
    return fail(Code::refused, "account {} has an insufficient balance", to_hex0x(address));
  journal_.set_balance(address, rest);
  return {};
}

Result<bool> Call::create(const Address& address, std::string_view code) {
  TRY(may_change());
  TRY(charge(kCreateGas + gas_beyond(code.size(), kWriteByteGas)));
  state::Journal::Checkpoint before;
  const state::TransferResult move = journal_.create(callee.to, address, {}, before);
  if (journal_.error()) return std::unexpected(*journal_.error());
  if (move != state::TransferResult::done) return false;
  journal_.set_code(address, as_bytes(code), vm::analyse_code(as_bytes(code)));
  if (is_governed(config)) record_contract(config.features, journal_, address, origin);
  return true;
}

Result<void> Call::set_restricted(const Address& address, bool is_restricted) {
  TRY(may_change());
  journal_.set_restricted(address, is_restricted);
  return {};
}

Result<void> Call::log(const Address& from, std::string_view event, Bytes arguments) {
  TRY(may_change());
  TRY(charge(kLogGas + arguments.size() * kLogByteGas));
  journal_.add_log({from, {hash_of(config.suite, as_bytes(event))}, std::move(arguments)});
  return {};
}

Result<Bytes> Call::ask(const Address& contract, std::string_view signature,
                        std::initializer_list<abi::Value> arguments, std::uint64_t gas_max) {
  Bytes input = selector(config.suite, signature);
  append(input, abi::encode(arguments));
  const std::uint64_t left = callee.gas - std::min(gas_used_, callee.gas), gas = std::min(gas_max, left - left / 64);
  const auto called = TRY(evm_.call(
      {.to = contract, .from = callee.to, .input = input, .gas = gas, .depth = callee.depth + 1, .is_static = true}));
  TRY(charge(called.gas_used));
  if (called.ending == vm::Ending::success) return called.output;
  return fail(Code::refused, "the call to {1} on contract {0} failed", to_hex0x(contract), signature);
}

Bytes selector(Suite suite, std::string_view signature) {
  return to_bytes(BytesView(hash_of(suite, as_bytes(signature))).first(4));
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kSpaces = " \t\n\v\f\r";
  text.remove_prefix(std::min(text.find_first_not_of(kSpaces), text.size()));
  return text.substr(0, text.find_last_not_of(kSpaces) + 1);
}

}  // namespace hanse::precompiled
