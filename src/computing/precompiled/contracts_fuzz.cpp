// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Any function of any built-in contract with any arguments, one call after the other on one state: each ends within its
// gas, and one that does not succeed leaves no trace.
#include <deque>

#include "base/fuzz_target.hpp"
#include "computing/precompiled/contract.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "computing/precompiled/tables/table_rows.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kGas = 3'000'000;
constexpr std::size_t kCallsMax = 24;
constexpr Address kSender{{1}};

// Arguments as a signature asks for them, out of any bytes.
class Arguments {
 public:
  explicit Arguments(BytesView bytes) : bytes_(bytes) {}

  bool has_more() const { return !bytes_.empty(); }
  std::uint8_t byte() {
    if (bytes_.empty()) return 0;
    const std::uint8_t first = bytes_.front();
    bytes_ = bytes_.subspan(1);
    return first;
  }
  BytesView take(std::size_t size) {
    const BytesView taken = bytes_.first(std::min(size, bytes_.size()));
    bytes_ = bytes_.subspan(taken.size());
    return taken;
  }
  // "string,(uint8,string)[]" → its values.
  std::vector<abi::Value> values(std::string_view types) {
    std::vector<abi::Value> values;
    while (!types.empty()) {
      int depth = 0;
      std::size_t end = 0;
      for (; end < types.size() && (depth > 0 || types[end] != ','); ++end)
        depth += (types[end] == '(') - (types[end] == ')');
      add(types.substr(0, end), values);
      types.remove_prefix(std::min(end + 1, types.size()));
    }
    return values;
  }

 private:
  void add(std::string_view type, std::vector<abi::Value>& values) {
    if (type.ends_with("[]")) {
      std::vector<abi::Value> items;
      for (int left = byte() % 4; left > 0; --left) add(type.substr(0, type.size() - 2), items);
      values.push_back(abi::list(items));
    } else if (type.starts_with('(')) {
      const auto members = this->values(type.substr(1, type.size() - 2));
      if (type.contains("string")) values.push_back(abi::Tail{abi::encode(members)});
      else values.insert(values.end(), members.begin(), members.end());
    } else if (type == "string" || type == "bytes") {
      values.push_back(text());
    } else {
      values.push_back(number());
    }
  }
  std::string_view text() {
    constexpr std::string_view kKnown[] = {"t",
                                           "n",
                                           "kv",
                                           "k",
                                           "v",
                                           "w",
                                           "1",
                                           "-5",
                                           "",
                                           "/apps/a",
                                           "/apps/a/b",
                                           "/tables/t",
                                           "/",
                                           "/sys",
                                           "directory",
                                           "link",
                                           "0x0100000000000000000000000000000000000000",
                                           "tx_count_limit"};
    const std::uint8_t choice = byte();
    if (choice < 200) return kKnown[choice % std::size(kKnown)];
    return texts_.emplace_back(as_text(take(choice - 200u)));
  }
  U256 number() {
    const std::uint8_t choice = byte();
    return choice < 250 ? U256(choice % 16) : U256::from_be(take(32));
  }

  BytesView bytes_;
  std::deque<std::string> texts_;
};

struct Callable {
  Address at;
  std::string_view signature;
};
const std::vector<Callable>& callables() {
  static const std::vector<Callable> all = [] {
    std::vector<Callable> list;
    for (const Contract& contract :
         {system_config(), table_manager(), consensus(), contract_auth(), crypto_tools(), dag_transfer(), file_system(),
          cast_tools(), sharding(), balance(), account_manager(), cpu_heavy(), small_bank(), sealers_acts()})
      for (const Function& function : contract.functions) list.push_back({contract.address, function.signature});
    for (const auto* table : {"/tables/t", "/tables/n", "/tables/kv"})
      for (const Function& function : tables().functions)
        list.push_back({table_address(Suite::standard, table), function.signature});
    for (const Function& function : confidential().functions)
      list.push_back({confidential().address, function.signature});
    return list;
  }();
  return all;
}

Bytes call_of(std::string_view signature, std::span<const abi::Value> arguments) {
  Bytes call = to_bytes(BytesView(keccak256(as_bytes(signature))).first(4));
  append(call, abi::encode(arguments));
  return call;
}

struct Ledger {
  GroupConfig config;
  state::MapState state;
  state::CodeCache codes{vm::analyse_code, 1 << 20};
  state::Journal journal{Suite::standard, state, codes};
  const vm::BlockInfo block{.chain_id = 1, .tx_gas_limit_max = kGas, .gas_limit = kGas, .number = 7};
  vm::Contracts contracts;
  vm::Evm evm{block, journal, contracts};

  Ledger() {
    config.features = Features::known();
    config.sealers = {{NodeId{{1}}, 1}, {NodeId{{2}}, 1}};
    contracts = precompiled::contracts(config);
  }
  vm::Ending call(const Address& to, const Bytes& input) {
    journal.begin_transaction();
    const auto ended = evm.transact({.keep_nonce = true, .from = kSender, .to = to, .gas_limit = kGas, .input = input});
    CHECK(ended && ended->gas_used <= kGas);
    journal.end_transaction(true);
    return ended->ending;
  }
  state::StateDiff diff() { return journal.diff().value(); }
};

}  // namespace

FUZZ_TARGET(system_contracts, .per_byte = 1 << 16, .fixed = 64u << 20) {
  Ledger ledger;
  const std::vector<abi::Value> fields{"v", "w"};
  for (const std::uint64_t order : {0, 1})
    CHECK(ledger.call(
              built_in(0x1002),
              call_of("createTable(string,(uint8,string,string[]))",
                      std::vector<abi::Value>{order ? "n" : "t", abi::tuple({U256(order), "k", abi::list(fields)})})) ==
          vm::Ending::success);
  Arguments arguments(input);
  for (std::size_t calls = 0; arguments.has_more() && calls < kCallsMax; ++calls) {
    const Callable& callable = callables()[arguments.byte() % callables().size()];
    const std::string_view types = callable.signature.substr(callable.signature.find('(') + 1);
    Bytes call = call_of(callable.signature, arguments.values(types.substr(0, types.size() - 1)));
    if (arguments.byte() < 32) {  // and some that no signature asks for
      const BytesView wrong = arguments.take(8);
      if (call.size() >= 4 + wrong.size())
        std::ranges::copy(wrong, call.end() - static_cast<std::ptrdiff_t>(wrong.size()));
    }
    const state::StateDiff before = ledger.diff();
    if (ledger.call(callable.at, call) != vm::Ending::success) CHECK(ledger.diff() == before);
  }
}

}  // namespace hanse::precompiled
