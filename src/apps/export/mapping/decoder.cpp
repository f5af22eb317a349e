// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/decoder.hpp"

#include "computing/liquid/transcode.hpp"

namespace hanse::exporter::mapping {
namespace {

using Kind = abi::Type::Kind;

const abi::Type& hash_type() {
  static const abi::Type kType = abi::elementary_type("bytes32").value();
  return kType;
}

std::vector<Leaf> leaves_of(const abi::Type& tuple, bool has_topics, const std::vector<std::string>& parents) {
  std::vector<Leaf> leaves;
  for (std::size_t i = 0; i < tuple.children.size(); ++i) {
    const abi::Type& member = tuple.children[i];
    std::vector<std::string> names = parents;
    names.push_back(member.name.empty() ? std::to_string(i) : member.name);
    const bool is_topic = has_topics && member.is_indexed;
    if (member.kind == Kind::tuple && !is_topic) {
      std::ranges::move(leaves_of(member, false, names), std::back_inserter(leaves));
      continue;
    }
    const bool is_hash = is_topic && !member.is_scalar();
    leaves.push_back({std::move(names), is_hash ? hash_type() : member, is_hash});
    leaves.back().type.is_indexed = is_topic;
  }
  return leaves;
}

// Validates `data`. With a buffer, it first converts from SCALE and points `data` at the result.
Outcome prepare_data(const abi::Type& type, BytesView& data, Bytes* scale_buffer) {
  if (scale_buffer != nullptr) {
    Result<Bytes> converted = liquid::to_abi(type.text, data);
    if (!converted) return Outcome::invalid_scale;
    *scale_buffer = std::move(*converted);
    data = *scale_buffer;
  }
  switch (abi::validate(type, data).defect) {
    case abi::Defect::truncated:
      return Outcome::truncated;
    case abi::Defect::out_of_range:
      return Outcome::out_of_range;
    case abi::Defect::excessive_aliasing:
      return Outcome::excessive_aliasing;
    case abi::Defect::none:
      break;
  }
  return Outcome::decoded;
}

// Liquid writes an integer of up to 128 bits in little-endian order at the end of the topic.
Hash convert_liquid_topic(const abi::Type& type, Hash topic) {
  if ((type.kind != Kind::unsigned_int && type.kind != Kind::signed_int) || type.size > 16) return topic;
  const std::span<std::uint8_t> number = std::span(topic.bytes).last(type.size);
  std::ranges::reverse(number);
  if (type.kind == Kind::signed_int && number[0] >= 0x80) std::fill(topic.bytes.data(), number.data(), 0xff);
  return topic;
}

}  // namespace

std::string_view name_of(Outcome outcome) {
  constexpr std::array<std::string_view, 7> kNames{
      "decoded", "unrelated", "wrong_topic_count", "truncated", "out_of_range", "excessive_aliasing", "invalid_scale"};
  return kNames[std::to_underlying(outcome)];
}

std::vector<Leaf> input_leaves(const abi::Declaration& declaration) {
  return leaves_of(declaration.inputs, declaration.is_event, {});
}

std::vector<Leaf> output_leaves(const abi::Declaration& declaration) {
  return leaves_of(declaration.outputs, false, {"output"});
}

std::vector<Hash> signature_hashes(Suite suite, std::string_view signature) {
  std::vector<Hash> hashes{keccak256(as_bytes(signature))};
  if (suite == Suite::sm) hashes.push_back(sm3(as_bytes(signature)));
  return hashes;
}

Decoder::Decoder(abi::Declaration declaration, Suite suite)
    : declaration_(std::move(declaration)), hashes_(signature_hashes(suite, declaration_.signature())) {
  if (!declaration_.is_event) return;
  hashes_.push_back(hash_of(suite, as_bytes(declaration_.name)));  // Liquid's topic
  if (declaration_.is_anonymous) hashes_.clear();
  std::vector<abi::Type> members = declaration_.inputs.children;
  std::erase_if(members, [](const abi::Type& member) { return member.is_indexed; });
  data_type_ = abi::tuple_type(std::move(members)).value();
}

Outcome Decoder::decode_log(const LogEntry& log) {
  if (declaration_.is_anonymous) {
    if (decode_event(log, false) != Outcome::decoded) return Outcome::unrelated;
    return abi::validate(data_type_, log.data).canonical_size == log.data.size() ? Outcome::decoded
                                                                                 : Outcome::unrelated;
  }
  if (log.topics.empty() || std::ranges::find(hashes_, log.topics[0]) == hashes_.end()) return Outcome::unrelated;
  return decode_event(log, log.topics[0] == hashes_.back());
}

Outcome Decoder::decode_event(const LogEntry& log, bool is_scale) {
  if (log.topics.size() != declaration_.topic_count()) return Outcome::wrong_topic_count;
  BytesView data = log.data;
  const Outcome outcome = prepare_data(data_type_, data, is_scale ? &converted_input_ : nullptr);
  if (outcome != Outcome::decoded) return outcome;
  values_.clear();
  std::size_t topic = declaration_.is_anonymous ? 0 : 1;
  std::size_t member = 0;
  for (const abi::Type& input : declaration_.inputs.children) {
    if (!input.is_indexed) {
      add_leaves(abi::View(data_type_, data).item(member++));
      continue;
    }
    const abi::Type& type = input.is_scalar() ? input : hash_type();
    topics_[topic] = is_scale ? convert_liquid_topic(type, log.topics[topic]) : log.topics[topic];
    if (abi::validate(type, topics_[topic]).defect != abi::Defect::none) return Outcome::out_of_range;
    values_.emplace_back(type, topics_[topic++]);
  }
  return Outcome::decoded;
}

Outcome Decoder::decode_input(const Transaction& transaction) {
  values_.clear();
  const BytesView arguments = BytesView(transaction.input).subspan(4);
  return decode_tuple(declaration_.inputs, arguments, transaction.path.empty() ? nullptr : &converted_input_);
}

Outcome Decoder::decode_output(const Transaction& transaction, const Receipt& receipt) {
  if (declaration_.outputs.children.empty()) return Outcome::decoded;
  return decode_tuple(declaration_.outputs, receipt.output, transaction.path.empty() ? nullptr : &converted_output_);
}

Outcome Decoder::decode_tuple(const abi::Type& type, BytesView data, Bytes* scale_buffer) {
  const Outcome outcome = prepare_data(type, data, scale_buffer);
  if (outcome == Outcome::decoded) add_leaves({type, data});
  return outcome;
}

void Decoder::add_leaves(const abi::View& value) {
  if (value.type().kind != Kind::tuple) {
    values_.push_back(value);
    return;
  }
  for (std::size_t i = 0; i < value.size(); ++i) add_leaves(value.item(i));
}

}  // namespace hanse::exporter::mapping
