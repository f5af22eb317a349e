// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/conflict_fields.hpp"

#include <simdjson.h>

#include "codec/json_document.hpp"
#include "computing/liquid/functions.hpp"
#include "computing/liquid/transcode.hpp"

namespace hanse::executor {
namespace {

using simdjson::dom::element;

constexpr std::size_t kHeldMax = 16'384;         // contracts, functions and fields together: a few MiB
constexpr std::size_t kAbiBytesMax = 256u << 10;
constexpr std::size_t kFieldsMax = 64;             // of a function
constexpr std::size_t kFunctionsMax = 64;          // of a contract; others are as if not declared
constexpr std::size_t kSelectorSize = 4, kWordSize = 32;
constexpr std::uint64_t kCaller = 0, kOrigin = 1;  // of env; the others are the same for all of a block
constexpr std::size_t kLiquidFieldsMax = 16;
constexpr std::size_t kLiquidTypesSizeMax = 256;
constexpr std::uint64_t kLiquidArgumentGasMax = 8'000;

// Zero for what is none.
std::uint64_t number_in(simdjson::simdjson_result<element> item) {
  std::uint64_t number = 0;
  return std::move(item).get(number) == simdjson::SUCCESS ? number : 0;
}

void mix(ConflictKey& key, BytesView bytes) {
  for (std::size_t i = 0; i < bytes.size(); ++i) key.bytes[i % key.bytes.size()] ^= bytes[i];
}

// Returns the first numbers of an array.
std::vector<std::uint64_t> numbers_in(simdjson::simdjson_result<element> item) {
  std::vector<std::uint64_t> numbers;
  simdjson::dom::array array;
  if (std::move(item).get(array) != simdjson::SUCCESS) return numbers;
  for (const element number : array)
    if (numbers.size() < kWordSize) numbers.push_back(number_in(simdjson::simdjson_result<element>(element(number))));
  return numbers;
}

// Only Liquid's compiler writes this key.
bool has_liquid_fields(BytesView abi) { return as_text(abi).contains("\"read_only\":"); }

// Returns an argument of a Liquid function in SCALE, whichever encoding the sender used. No transaction pays for this
// work, so it stops early.
Result<Bytes> liquid_argument(std::string_view types, std::span<const std::uint64_t> path, const Transaction& call) {
  std::uint64_t gas_used = 0;
  const liquid::ConversionHooks hooks{.charge = [&](std::uint64_t gas) {
    gas_used += gas;
    return gas_used > kLiquidArgumentGasMax ? fail(Code::too_large, "the arguments are too long") : Result<void>();
  }};
  BytesView arguments = BytesView(call.input).subspan(kSelectorSize);
  Bytes converted;
  if (call.path.empty()) {
    converted = TRY(liquid::to_scale(types, arguments, hooks));
    arguments = converted;
  }
  return to_bytes(TRY(liquid::find_argument(types, arguments, path, hooks)));
}

}  // namespace

// Older versions of Liquid write no selector, and `path` instead of `value`. Liquid has no overloaded functions.
ConflictFields::Functions ConflictFields::parse_liquid(Suite suite, BytesView abi) {
  Functions functions;
  const auto parsed = liquid::parse_abi(as_text(abi));
  simdjson::dom::parser parser(4 * kAbiBytesMax);
  simdjson::dom::array entries;
  if (!parsed || parse_document(parser, as_text(abi)).get(entries) != simdjson::SUCCESS) return functions;
  std::size_t count = 0;
  for (const element entry : entries) {
    simdjson::dom::array fields;
    std::string_view name;
    if (entry["conflictFields"].get(fields) != simdjson::SUCCESS || entry["name"].get(name) != simdjson::SUCCESS)
      continue;
    if (fields.size() == 0 || fields.size() > kLiquidFieldsMax) continue;
    if (++count > kFunctionsMax) break;
    const auto function = std::ranges::find(parsed->functions, name, &liquid::AbiFunction::name);
    if (function == parsed->functions.end() || function->inputs.size() > kLiquidTypesSizeMax) continue;
    std::vector<Field> declared;
    for (const element item : fields) {
      Field field{.kind = static_cast<Kind>(std::min<std::uint64_t>(number_in(item["kind"]), 5)),
                  .slot = number_in(item["slot"]),
                  .value = numbers_in(item[item["value"].is_array() ? "value" : "path"])};
      if (field.kind == Kind::params && !field.value.empty()) field.liquid_parameters = function->inputs;
      // A field that every call reads, such as the owner, must not put them all in one part.
      bool is_read_only = false;
      std::ignore = item["read_only"].get(is_read_only);
      if (!is_read_only || field.kind == Kind::params || field.kind == Kind::env) declared.push_back(std::move(field));
    }
    const liquid::Selector selector = liquid::selector_of(suite, function->signature());
    functions.try_emplace(read_be<std::uint32_t>(selector.bytes.data()), std::move(declared));
  }
  return functions;
}

ConflictFields::Functions ConflictFields::parse(Suite suite, BytesView abi) {
  if (has_liquid_fields(abi)) return parse_liquid(suite, abi);
  Functions functions;
  simdjson::dom::parser parser(4 * kAbiBytesMax);
  simdjson::dom::array entries;
  if (abi.size() > kAbiBytesMax || parse_document(parser, as_text(abi)).get(entries) != simdjson::SUCCESS)
    return functions;
  for (const element entry : entries) {
    simdjson::dom::array selectors, fields;
    if (entry["selector"].get(selectors) != simdjson::SUCCESS || entry["conflictFields"].get(fields) != simdjson::SUCCESS) continue;
    const std::uint64_t selector = number_in(selectors.at(suite == Suite::standard ? 0 : 1));
    if (selector == 0 || selector > UINT32_MAX || fields.size() > kFieldsMax) continue;
    if (functions.size() == kFunctionsMax) break;
    const auto [place, is_new] = functions.try_emplace(static_cast<std::uint32_t>(selector));
    if (!is_new) continue;                         // one selector, one function
    std::vector<Field>& declared = place->second;
    for (const element item : fields) {
      Field field{.kind = static_cast<Kind>(std::min<std::uint64_t>(number_in(item["kind"]), 5)), .slot = number_in(item["slot"])};
      field.value = numbers_in(item["value"]);
      declared.push_back(std::move(field));
    }
  }
  return functions;
}

// The contract, the field's slot and what tells one thing in it from another. A parameter of dynamic length is known by its
// offset, so that all calls meet in it.
std::optional<ConflictKey> ConflictFields::key_of(const Field& field, const Transaction& call) {
  if (field.kind == Kind::none) return std::nullopt;
  ConflictKey place = *call.to;
  for (int i = 0; i < 8; ++i) place.bytes[12 + i] ^= static_cast<std::uint8_t>((field.slot + 1) >> 8 * i);   // where small words leave room
  const std::uint64_t first = field.value.empty() ? 0 : field.value[0];
  if (field.kind == Kind::env && (first == kCaller || first == kOrigin)) mix(place, U256::from_be(call.sender).to_be());
  if (!field.liquid_parameters.empty())
    mix(place, liquid_argument(field.liquid_parameters, field.value, call).value_or(Bytes()));
  else if (field.kind == Kind::params && first < (call.input.size() - kSelectorSize) / kWordSize)
    mix(place, BytesView(call.input).subspan(kSelectorSize + first * kWordSize, kWordSize));
  if (field.kind == Kind::constant)
    for (std::size_t i = 0; i < field.value.size(); ++i) place.bytes[i % place.bytes.size()] ^= static_cast<std::uint8_t>(field.value[i]);
  return place;
}

std::optional<std::vector<ConflictKey>> ConflictFields::of(Suite suite, const Transaction& call,
                                                           const state::StateReader& state) {
  if (!call.to || call.input.size() < kSelectorSize) return std::nullopt;
  auto known = contracts_.find(*call.to);
  if (known == contracts_.end()) {
    const auto abi = state.get(state::table_key("abi", *call.to));
    if (!abi) return std::nullopt;
    Functions functions = *abi ? parse(suite, **abi) : Functions{};
    std::size_t size = 1 + functions.size();
    for (const auto& [selector, fields] : functions) size += fields.size();
    if (held_ + size > kHeldMax) contracts_.clear(), held_ = 0;
    held_ += size;
    known = contracts_.emplace(*call.to, std::move(functions)).first;
  }
  const auto function = known->second.find(read_be<std::uint32_t>(call.input.data()));
  if (function == known->second.end()) return std::nullopt;
  std::vector<ConflictKey> places;
  for (const Field& field : function->second)
    if (const auto place = key_of(field, call)) places.push_back(*place);
  return places;
}

}  // namespace hanse::executor
