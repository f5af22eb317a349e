// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/tracing/script_host.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/hex.hpp"
#include "computing/tracing/names.hpp"
#include "protocol/created_address.hpp"

namespace hanse::tracing {
namespace {

using javascript::Value;
using Answer = Result<Value>;
using Arguments = std::span<const Value>;
using Account = state::Journal::AccountState;

struct Function {
  std::string_view name;
  Answer (*run)(ScriptView& view, Arguments arguments);
};

Answer number(std::uint64_t value) { return Value::of(static_cast<double>(value)); }
Answer text(ScriptView& view, std::string value) {
  view.text = std::move(value);
  return Value::of(std::string_view(view.text));
}
Answer text_unless_empty(const std::string& value) {
  return value.empty() ? Value{} : Value::of(std::string_view(value));
}
Answer answer_word(ScriptView& view, const U256& value) { return text(view, value.to_quantity()); }
Answer bytes(ScriptView& view, Bytes value) {
  view.bytes = std::move(value);
  return Value::of(BytesView(view.bytes));
}

double number_in(Arguments arguments, std::size_t place) {
  return place < arguments.size() && !std::isnan(arguments[place].number) ? arguments[place].number : 0;
}
// script_objects.cpp pads the argument to the right size, unless the script has replaced Uint8Array.
template <class Fixed>
Fixed fixed_in(Arguments arguments, std::size_t place) {
  const BytesView given = place < arguments.size() ? arguments[place].bytes : BytesView();
  return given.size() == Fixed::kSize ? Fixed::of(given) : Fixed{};
}

// Decodes up to the first character that is not a hex digit, as geth does.
Bytes lenient_hex(std::string_view text) {
  if (text.starts_with("0x") || text.starts_with("0X")) text.remove_prefix(2);
  std::string digits(text.size() % 2, '0');
  digits += text.substr(0, text.find_first_not_of("0123456789abcdefABCDEF"));
  digits.resize(digits.size() / 2 * 2);
  return from_hex(digits).value_or(Bytes{});
}

const vm::Instruction& shown_instruction(const ScriptView& view) {
  static const vm::Instruction nothing;  // as geth's log before the first step
  return view.next != nullptr ? *view.next : nothing;
}

Answer stack_word(ScriptView& view, Arguments arguments) {
  const auto stack = shown_instruction(view).stack;
  const double place = number_in(arguments, 0);
  if (place < 0 || place >= static_cast<double>(stack.size()))
    return fail(Code::bad_request, "tracer accessed out of bound stack: size {}, index {}", stack.size(), place);
  return answer_word(view, stack[stack.size() - 1 - static_cast<std::size_t>(place)]);
}

Answer memory_part(ScriptView& view, Arguments arguments) {
  const BytesView memory = shown_instruction(view).memory;
  const double begin = number_in(arguments, 0), end = number_in(arguments, 1);
  if (begin == end) return bytes(view, {});
  if (begin < 0 || end < begin)
    return fail(Code::bad_request, "tracer accessed out of bound memory: offset {}, end {}", begin, end);
  constexpr double kMost = 1ull << 53;
  auto part = end > kMost
                  ? std::nullopt
                  : memory_slice(memory, static_cast<std::uint64_t>(begin), static_cast<std::uint64_t>(end - begin));
  if (!part)
    return fail(Code::bad_request, "reached limit for padding memory slice: {}",
                end - static_cast<double>(memory.size()));
  return bytes(view, std::move(*part));
}

Answer memory_word(ScriptView& view, Arguments arguments) {
  const BytesView memory = shown_instruction(view).memory;
  const double at = number_in(arguments, 0);
  if (at < 0 || at + 32 > static_cast<double>(memory.size()))
    return fail(Code::bad_request, "tracer accessed out of bound memory: available {}, offset {}, size 32",
                memory.size(), at);
  return answer_word(view, U256::from_be(memory.subspan(static_cast<std::size_t>(at), 32)));
}

Answer part_of(ScriptView& view, Arguments arguments) {
  const BytesView whole = arguments.empty() ? BytesView() : arguments[0].bytes;
  const double begin = number_in(arguments, 1), end = number_in(arguments, 2);
  if (begin < 0 || begin > end || end > static_cast<double>(whole.size()))
    return fail(Code::bad_request, "Tracer accessed out of bound memory: available {}, offset {}, size {}",
                whole.size(), begin, end - begin);
  return bytes(view, to_bytes(whole.subspan(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin))));
}

const Account* account_in(const ScriptView& view, Arguments arguments) {
  return view.journal->peek_account(fixed_in<Address>(arguments, 0));
}

const ScriptView::Contract& contract(const ScriptView& view) {
  static const ScriptView::Contract none;
  return view.contracts.empty() ? none : view.contracts.back();
}

Answer answer_context(ScriptView& view, Arguments) {
  const ScriptView::Run& run = view.run;
  JsonWriter json;
  json.begin_object().key("type").text(run.creates ? "CREATE" : "CALL").key("from").hex(run.from).key("to").hex(run.to);
  json.key("input").hex(run.input).key("output").hex(run.output).key("coinbase").hex(run.coinbase);
  json.key("value").quantity(run.value).key("gasPrice").quantity(run.gas_price);
  json.key("gas").number(run.gas).key("gasUsed").number(run.gas_used).key("block").number(run.block);
  if (!run.error.empty()) json.key("error").text(run.error);
  if (view.place.block) json.key("blockHash").hex(*view.place.block);
  if (view.place.transaction) json.key("txHash").hex(*view.place.transaction).key("txIndex").number(view.place.index);
  return text(view, json.end_object().take());
}

// clang-format off: a table
constexpr Function kFunctions[] = {
    {"script", [](ScriptView& view, Arguments) -> Answer { return Value::of(std::string_view(view.options.script)); }},
    {"config", [](ScriptView& view, Arguments) -> Answer { return Value::of(std::string_view(view.options.script_config)); }},
    {"context", answer_context},

    {"toHex", [](ScriptView& view, Arguments all) { return text(view, to_hex0x(all.empty() ? BytesView() : all[0].bytes)); }},
    {"fromHex", [](ScriptView& view, Arguments all) { return bytes(view, lenient_hex(all.empty() ? "" : as_text(all[0].bytes))); }},
    {"slice", part_of},
    {"created", [](ScriptView& view, Arguments all) {
       const auto nonce = static_cast<std::uint64_t>(std::clamp(number_in(all, 1), 0.0, 0x1p63));
       return bytes(view, to_bytes(created_address(view.journal->suite(), fixed_in<Address>(all, 0), nonce)));
     }},
    {"created2", [](ScriptView& view, Arguments all) {
       const BytesView code = all.size() < 3 ? BytesView() : all[2].bytes;
       return bytes(view, to_bytes(created_address(view.journal->suite(), fixed_in<Address>(all, 0), fixed_in<Hash>(all, 1), code)));
     }},
    {"isPrecompiled", [](ScriptView& view, Arguments all) { const Account* at = account_in(view, all); return number(at != nullptr && at->is_precompile); }},

    {"balance", [](ScriptView& view, Arguments all) { const Account* at = account_in(view, all); return answer_word(view, at ? at->balance : U256()); }},
    {"nonce", [](ScriptView& view, Arguments all) { const Account* at = account_in(view, all); return number(at ? at->nonce : 0); }},
    {"code", [](ScriptView& view, Arguments all) { const Account* at = account_in(view, all); return bytes(view, at && at->code ? at->code->bytes : Bytes{}); }},
    {"slot", [](ScriptView& view, Arguments all) { return bytes(view, to_bytes(view.journal->peek_slot(fixed_in<Address>(all, 0), U256::from_be(fixed_in<Hash>(all, 1))).to_be())); }},
    {"exists", [](ScriptView& view, Arguments all) { const Account* at = account_in(view, all); return number(at != nullptr && !at->is_empty()); }},

    {"opcode", [](ScriptView& view, Arguments) { return number(shown_instruction(view).opcode); }},
    {"opcodeName", [](ScriptView& view, Arguments all) { return text(view, opcode_name(static_cast<std::uint8_t>(std::clamp(number_in(all, 0), 0.0, 255.0)))); }},
    {"pc", [](ScriptView& view, Arguments) { return number(shown_instruction(view).pc); }},
    {"gas", [](ScriptView& view, Arguments) { return number(shown_instruction(view).gas); }},
    {"cost", [](ScriptView& view, Arguments) { return number(view.cost); }},
    {"depth", [](ScriptView& view, Arguments) { return number(shown_instruction(view).depth + 1); }},
    {"refund", [](ScriptView& view, Arguments) { return number(static_cast<std::uint64_t>(std::max<std::int64_t>(view.refund, 0))); }},
    {"error", [](ScriptView& view, Arguments) { return text_unless_empty(view.error); }},
    {"stackLength", [](ScriptView& view, Arguments) { return number(shown_instruction(view).stack.size()); }},
    {"stackWord", stack_word},
    {"memoryLength", [](ScriptView& view, Arguments) { return number(shown_instruction(view).memory.size()); }},
    {"memorySlice", memory_part},
    {"memoryWord", memory_word},
    {"caller", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(contract(view).caller)); }},
    {"address", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(contract(view).address)); }},
    {"value", [](ScriptView& view, Arguments) { return answer_word(view, contract(view).value); }},
    {"input", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(contract(view).input)); }},

    {"frameType", [](ScriptView& view, Arguments) { return text(view, opcode_name(view.frame.opcode)); }},
    {"frameFrom", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(view.frame.from)); }},
    {"frameTo", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(view.frame.to)); }},
    {"frameInput", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(view.frame.input)); }},
    {"frameGas", [](ScriptView& view, Arguments) { return number(view.frame.gas); }},
    {"frameValue", [](ScriptView& view, Arguments) { return view.frame.opcode == vm::STATICCALL ? Answer() : answer_word(view, view.frame.value); }},
    {"endGasUsed", [](ScriptView& view, Arguments) { return number(view.result.gas_used); }},
    {"endOutput", [](ScriptView& view, Arguments) -> Answer { return Value::of(BytesView(view.result.output)); }},
    {"endError", [](ScriptView& view, Arguments) { return text_unless_empty(view.result.error); }},
};
// clang-format on

constexpr auto kHostNames = [] {
  std::array<std::string_view, std::size(kFunctions)> names;
  std::ranges::transform(kFunctions, names.begin(), &Function::name);
  return names;
}();

}  // namespace

std::span<const std::string_view> script_functions() { return kHostNames; }

Result<Value> answer_script(ScriptView& view, std::size_t function, Arguments arguments) {
  return kFunctions[function].run(view, arguments);
}

}  // namespace hanse::tracing
