// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/contract_effects.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/node_queries.hpp"
#include "codec/abi_json.hpp"
#include "codec/json_writer.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::client {
namespace {

using Json = nlohmann::json;

struct ReceiptLog {
  Address address;
  std::vector<Bytes> topics;
  Bytes data;
};

struct KnownEvent {
  std::string emitter;
  abi::Declaration declaration;
};

// The two ports name the list differently.
std::vector<ReceiptLog> logs_in(std::string_view receipt) {
  const auto bytes_of = [](const Json& hex) {
    return from_hex(hex.is_string() ? hex.get<std::string>() : "").value_or(Bytes());
  };
  const Json document = Json::parse(receipt, nullptr, false);
  std::vector<ReceiptLog> logs;
  if (!document.is_object()) return logs;
  for (const Json& entry : document.value("logs", document.value("logEntries", Json::array()))) {
    if (!entry.is_object()) continue;
    const Bytes address = bytes_of(entry.value("address", Json()));
    ReceiptLog& log = logs.emplace_back();
    if (address.size() == Address::kSize) log.address = Address::of(address);
    log.data = bytes_of(entry.value("data", Json()));
    for (const Json& topic : entry.value("topics", Json::array())) log.topics.push_back(bytes_of(topic));
  }
  return logs;
}

Result<std::vector<DecodedValue>> describe_values(const std::vector<AbiType>& types, BytesView data) {
  const auto values = TRY(decode_values(types, data));
  const auto shown = TRY(decode_values(types, data, AddressCase::checksum));
  std::vector<DecodedValue> described;
  for (std::size_t i = 0; i < types.size(); ++i) {
    const bool is_text = types[i].kind == AbiType::Kind::string;
    described.push_back({types[i].name, values[i], printable(is_text ? JsonWriter().text(shown[i]).take() : shown[i])});
  }
  return described;
}

bool has_topics_of(const abi::Declaration& event, const ReceiptLog& log) {
  if (event.is_anonymous || event.topic_count() != log.topics.size()) return false;
  const std::string signature = event.signature();
  const auto matches = [&](Suite suite) {
    return equal(BytesView(hash_of(suite, as_bytes(signature))), log.topics[0]);
  };
  return matches(Suite::standard) || matches(Suite::sm);
}

Result<std::vector<DecodedValue>> decode_log(const abi::Declaration& event, const ReceiptLog& log) {
  const std::vector<AbiType> types = TRY(parse_signature(named_type(event.inputs))).inputs;
  std::vector<AbiType> data_types;
  for (std::size_t i = 0; i < types.size(); ++i)
    if (!event.inputs.children[i].is_indexed) data_types.push_back(types[i]);
  auto values = TRY(describe_values(data_types, log.data));
  std::size_t topic_index = 1;
  for (std::size_t i = 0; i < types.size(); ++i) {
    const abi::Type& declared = event.inputs.children[i];
    if (!declared.is_indexed) continue;
    const Bytes& topic = log.topics[topic_index++];
    DecodedValue value{types[i].name, to_hex0x(topic), "hash " + to_hex0x(topic)};
    if (declared.is_scalar()) value = TRY(describe_values({types[i]}, topic)).front();
    values.insert(values.begin() + static_cast<std::ptrdiff_t>(i), std::move(value));
  }
  return values;
}

}  // namespace

std::string named_type(const abi::Type& type) {
  if (type.kind == abi::Type::Kind::array || type.kind == abi::Type::Kind::list)
    return named_type(type.children.front()) + type.text.substr(type.children.front().text.size());
  if (type.kind != abi::Type::Kind::tuple) return type.text;
  std::vector<std::string> members;
  members.reserve(type.children.size());
  for (const abi::Type& member : type.children) members.push_back(parameter_text(named_type(member), member.name));
  return fmt::format("({})", fmt::join(members, ","));
}

std::vector<DecodedEvent> decode_events(std::string_view receipt, const std::vector<KnownContract>& known,
                                        const std::function<bool(const Address&)>& uses_abi) {
  std::vector<KnownEvent> candidates;
  for (const KnownContract& contract : known)
    for (abi::Declaration& one : abi::parse_abi(contract.abi).value_or(std::vector<abi::Declaration>()))
      if (one.is_event) candidates.push_back({contract.address, std::move(one)});
  std::vector<DecodedEvent> events;
  for (const ReceiptLog& log : logs_in(receipt)) {
    const std::string emitter = to_hex0x(log.address);
    const auto named = std::ranges::find(known, emitter, &KnownContract::address);
    DecodedEvent& event = events.emplace_back(DecodedEvent{log.address, named == known.end() ? "" : named->name});
    for (const auto& [address, declaration] : candidates) {
      if ((address != emitter && !event.name.empty()) || !has_topics_of(declaration, log)) continue;
      auto values = decode_log(declaration, log);
      if (!values || !uses_abi(log.address)) continue;
      event.name = declaration.name;
      event.values = std::move(*values);
    }
  }
  return events;
}

TransactionEffects query_effects(const ContractRequest& request, const Outcome& outcome) {
  std::map<Address, bool> known_emitters;
  const auto uses_abi = [&](const Address& emitter) {  // Liquid contracts encode their events with SCALE.
    const auto [entry, is_new] = known_emitters.try_emplace(emitter);
    if (is_new)
      entry->second =
          wasm_interface_of(query_code(request.endpoint, emitter).value_or(Bytes())) != WasmInterface::liquid;
    return entry->second;
  };
  TransactionEffects effects{.events = decode_events(outcome.receipt, request.known, uses_abi)};
  const auto function = parse_signature(request.function);
  if (!function || function->outputs.empty()) return effects;
  const auto output = query_output(request.endpoint, outcome);
  if (!output) effects.result_problem = "unknown, because the node did not trace the transaction";
  else if (auto results = describe_values(function->outputs, *output)) effects.results = std::move(*results);
  else effects.result_problem = to_hex0x(*output) + ", which does not fit the signature";
  return effects;
}

}  // namespace hanse::client
