// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "base/fuzz_target.hpp"
#include "base/split.hpp"
#include "computing/fisco2/crud_json.hpp"
#include "computing/fisco2/objects.hpp"
#include "computing/fisco2/rules.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::uint64_t kFuzzGas = 3'000'000;

// Escapes every ASCII character, and keeps other bytes even if they are not UTF-8.
std::string escape(std::string_view text) {
  std::string json = "\"";
  for (const std::uint8_t byte : as_bytes(text))
    json += byte < 0x80 ? fmt::format("\\u{:04x}", byte) : std::string(1, static_cast<char>(byte));
  return json + '"';
}

// Derives calls from any bytes.
class CallSource {
 public:
  explicit CallSource(BytesView bytes) : bytes_(bytes) {}

  bool has_more() const { return !bytes_.empty(); }
  std::uint8_t byte() { return has_more() ? take(1).front() : 0; }

  Bytes input_for(std::string_view signature) {
    const std::string_view list = signature.substr(signature.find('(') + 1);
    std::vector<abi::Value> values;
    for (const std::string& type : split(list.substr(0, list.size() - 1), ',')) {
      if (type == "string") values.emplace_back(text());
      else if (type == "address") values.emplace_back(U256::from_be(object()));
      else values.emplace_back(abi::signed_number(byte() % 8 - 2));
    }
    Bytes input = selector(Suite::standard, signature);
    append(input, abi::encode(values));
    if (byte() > 250) input.resize(byte() % input.size());
    return input;
  }

 private:
  BytesView take(std::size_t size) {
    const BytesView taken = bytes_.first(std::min(size, bytes_.size()));
    bytes_ = bytes_.subspan(taken.size());
    return taken;
  }
  std::string_view text() {
    constexpr std::string_view kKnown[] = {"t",
                                           "k",
                                           "a",
                                           "1",
                                           "{}",
                                           R"({"a":"1"})",
                                           R"({"a":{"eq":"1"}})",
                                           R"({"limit":{"limit":"1,1"}})",
                                           "_sys_tables_",
                                           "0x0100000000000000000000000000000000000000"};
    const std::uint8_t choice = byte();
    return choice < 200 ? kKnown[choice % std::size(kKnown)] : as_text(take(choice - 200U));
  }
  // Mostly the first objects, whose numbers equal their kinds.
  Address object() {
    const std::uint8_t choice = byte();
    const auto kind = static_cast<std::uint8_t>(choice % 6);
    return object_address(static_cast<ObjectKind>(kind), choice < 200 ? kind : byte() % 16);
  }

  BytesView bytes_;
};

struct FuzzedGroup {
  GroupConfig config;
  state::MapState state;
  state::CodeCache codes{vm::analyse_code, 1 << 20};
  state::Journal journal{Suite::standard, state, codes};
  const vm::BlockInfo block{.tx_gas_limit_max = kFuzzGas, .gas_limit = kFuzzGas, .number = 7};
  vm::Contracts contracts;
  vm::Evm evm{block, journal, contracts};

  FuzzedGroup() {
    config.features = Features::newest();
    config.features.set(Feature::fisco2_rules);
    contracts = precompiled::contracts(config);
    install(config, contracts);
  }

  vm::Outcome call(const Address& to, BytesView input, bool is_static) {
    auto outcome = evm.call({.to = to, .input = input, .gas = kFuzzGas, .depth = 1, .is_static = is_static});
    CHECK(outcome && outcome->gas_used <= kFuzzGas);
    if (outcome->ending == vm::Ending::reverted) CHECK(outcome->output.size() == 32 && outcome->output[0] == 0xff);
    return std::move(*outcome);
  }
  void require(const Address& to, std::string_view signature, std::initializer_list<abi::Value> arguments) {
    Bytes input = selector(Suite::standard, signature);
    append(input, abi::encode(arguments));
    CHECK(call(to, input, false).ending == vm::Ending::success);
  }
};

Address first_object(ObjectKind kind) { return object_address(kind, std::to_underlying(kind)); }

std::vector<std::pair<Address, std::string_view>> all_methods() {
  const std::pair<Address, Methods> contracts[] = {
      {built_in(0x1001), table_factory_methods()},
      {built_in(0x1002), crud_methods()},
      {built_in(0x1004), cns_methods()},
      {built_in(0x1005), permission_methods()},
      {built_in(0x1010), key_value_factory_methods()},
      {first_object(ObjectKind::table), table_methods()},
      {first_object(ObjectKind::key_value_table), key_value_table_methods()},
      {first_object(ObjectKind::entries), entries_methods()},
      {first_object(ObjectKind::entry), entry_methods()},
      {first_object(ObjectKind::condition), condition_methods()}};
  std::vector<std::pair<Address, std::string_view>> all;
  for (const auto& [address, methods] : contracts)
    for (const Method& method : methods) all.emplace_back(address, method.signature);
  return all;
}

// Creates an object of each kind, whose number equals its kind.
void create_first_objects(FuzzedGroup& group) {
  const Address table = first_object(ObjectKind::table);
  group.require(built_in(0x1001), "openTable(string)", {"t"});
  group.require(built_in(0x1010), "openTable(string)", {"t"});
  const vm::Callee frame{.input = as_bytes("none"), .gas = kFuzzGas};
  Context context(frame, group.evm, group.config, 0);
  CHECK(create_object(context, ObjectKind::entries, tars::encode(Entries{.first = 4, .count = 1})) == 3U);
  group.require(table, "newEntry()", {});
  group.require(table, "newCondition()", {});
}

}  // namespace

// An entry that decodes survives being written again. A condition that decodes has one range for each field.
FUZZ_TARGET(fisco2_json, .per_byte = 256) {
  if (const auto entry = decode_entry(as_text(input))) {
    std::string json;
    for (const auto& [name, value] : *entry) json += (json.empty() ? "" : ",") + escape(name) + ":" + escape(value);
    CHECK(decode_entry("{" + json + "}") == *entry);
  }
  if (const auto condition = decode_condition(as_text(input))) {
    CHECK(std::ranges::adjacent_find(condition->ranges, std::greater_equal(), &Range::name) == condition->ranges.end());
    for (const Range& range : condition->ranges)
      if (range.upper.comparison == Comparison::eq && range.lower == range.upper)
        CHECK(matches(range, range.lower.value));
  }
}

// Each call ends within its gas and reverts only with a code, static calls change nothing, and the rows stay readable.
FUZZ_TARGET(fisco2_contracts, .per_byte = 1 << 16, .fixed = 64U << 20) {
  static const auto methods = all_methods();
  FuzzedGroup group;
  if (input.size() % 2 == 0) group.config.features.set(Feature::fisco2_rules_v2);
  group.journal.begin_transaction();
  group.require(built_in(0x1001), "createTable(string,string,string)", {"t", "k", "a,b"});
  group.journal.end_transaction(true);
  CallSource source(input);
  for (int transaction = 0; source.has_more() && transaction < 8; ++transaction) {
    const state::StateDiff before = group.journal.diff().value();
    const bool is_static = source.byte() % 4 == 0;
    group.journal.begin_transaction();
    create_first_objects(group);
    for (int calls = 0; source.has_more() && calls < 16; ++calls) {
      const auto& [address, signature] = methods[source.byte() % methods.size()];
      group.call(address, source.input_for(signature), is_static);
    }
    for (const std::string_view key : {"t", "k", "a", "1"})
      group.require(built_in(0x1002), "select(string,string,string,string)", {"t", key, "{}", ""});
    group.journal.end_transaction(true);
    if (is_static) CHECK(group.journal.diff() == before);
  }
}

}  // namespace hanse::precompiled::fisco2
