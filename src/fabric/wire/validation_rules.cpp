// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/wire/validation_rules.hpp"

#include <array>

#include "base/encoding/utf8.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {
namespace {

constexpr std::uint64_t kFieldNumberMax = (1u << 29) - 1, kGroupFieldNumberMax = (1u << 31) - 1;
constexpr std::size_t kGroupDepthMax = 10'001;
constexpr std::size_t kMemoryFactor = 4;  // Enough for a message that consists only of empty items.
constexpr unsigned kVarint = 0, kFixed64 = 1, kBytes = 2, kStartGroup = 3, kEndGroup = 4, kFixed32 = 5;

// What Go's decoder knows of a message and our structs do not. Everything is indexed by field number.
struct Schema {
  unsigned strings = 0;  // One bit for each `string`.
  std::array<const Schema*, 6> messages{};
  unsigned oneof = 0;  // One bit for each member of the oneof. A member is a message or an integer.
  // If not 0, the only fields allowed are the integer 1 and the length-delimited fields 2 to `last_field`.
  unsigned last_field = 0;
};

constexpr unsigned field_bits(auto... numbers) { return ((1u << numbers) | ...); }

constexpr Schema kOpaque;
constexpr Schema kNamed{field_bits(1)};
constexpr Schema kPayload{0, {nullptr, &kOpaque}};
constexpr Schema kChannelHeader{field_bits(4, 5), {nullptr, nullptr, nullptr, &kOpaque}};
constexpr Schema kChaincodeId{field_bits(1, 2, 3)};
constexpr Schema kHeaderExtension{0, {nullptr, nullptr, &kChaincodeId}};
constexpr Schema kTransaction{0, {nullptr, &kOpaque}};
constexpr Schema kEndorsedAction{0, {nullptr, nullptr, &kOpaque}};
constexpr Schema kActionPayload{0, {nullptr, nullptr, &kEndorsedAction}};
constexpr Schema kResponse{field_bits(2)};
constexpr Schema kChaincodeAction{0, {nullptr, nullptr, nullptr, &kResponse, &kChaincodeId}};
constexpr Schema kChaincodeEvent{field_bits(1, 2, 3)};
constexpr Schema kNamespaceSet{field_bits(1), {nullptr, nullptr, nullptr, &kNamed}};
constexpr Schema kReadWriteSet{0, {nullptr, nullptr, &kNamespaceSet}};
constexpr Schema kKeyRead{field_bits(1), {nullptr, nullptr, &kOpaque}};
constexpr Schema kRangeReads{0, {nullptr, &kKeyRead}};
constexpr Schema kRangeQuery{
    field_bits(1, 2), {nullptr, nullptr, nullptr, nullptr, &kRangeReads, &kOpaque}, field_bits(4, 5)};
constexpr Schema kMetadataWrite{field_bits(1), {nullptr, nullptr, &kNamed}};
constexpr Schema kKeySet{0, {nullptr, &kKeyRead, &kRangeQuery, &kNamed, &kMetadataWrite}};
constexpr Schema kHashedRead{0, {nullptr, nullptr, &kOpaque}};
constexpr Schema kHashedMetadataWrite{0, {nullptr, nullptr, &kNamed}};
constexpr Schema kHashedSet{0, {nullptr, &kHashedRead, &kOpaque, &kHashedMetadataWrite}};

// A rule and a threshold contain each other.
struct PolicySchemas {
  Schema rule{0, {nullptr, nullptr, &threshold}, field_bits(1, 2)};
  Schema threshold{0, {nullptr, nullptr, &rule}};
  Schema envelope{0, {nullptr, nullptr, &rule, &kOpaque}};
};
constexpr PolicySchemas kPolicySchemas;

constexpr Schema kTypedPolicy{.last_field = 2};
constexpr Schema kConfigPolicy{
    .strings = field_bits(3), .messages = {nullptr, nullptr, &kTypedPolicy}, .last_field = 3};
constexpr Schema kConfigValue{.strings = field_bits(3), .last_field = 3};
constexpr Schema kPolicyEntry{field_bits(1), {nullptr, nullptr, &kConfigPolicy}};
constexpr Schema kValueEntry{field_bits(1), {nullptr, nullptr, &kConfigValue}};

// A group contains a map of groups.
struct GroupSchemas {
  Schema group{
      .strings = field_bits(5), .messages = {nullptr, nullptr, &entry, &kValueEntry, &kPolicyEntry}, .last_field = 5};
  Schema entry{field_bits(1), {nullptr, nullptr, &group}};
};
constexpr GroupSchemas kGroupSchemas;
constexpr Schema kConfig{0, {nullptr, nullptr, &kGroupSchemas.group}};
constexpr Schema kConfigEnvelope{0, {nullptr, &kConfig, &kOpaque}};
constexpr Schema kConfigUpdate{field_bits(1),
                               {nullptr, nullptr, &kGroupSchemas.group, &kGroupSchemas.group, nullptr, &kNamed}};
constexpr Schema kConfigUpdateEnvelope{0, {nullptr, nullptr, &kOpaque}};

// The other messages have only bytes and integers.
template <class T>
constexpr const Schema* kSchemaOf = &kOpaque;
template <>
constexpr const Schema* kSchemaOf<Payload> = &kPayload;
template <>
constexpr const Schema* kSchemaOf<ChannelHeader> = &kChannelHeader;
template <>
constexpr const Schema* kSchemaOf<SerializedIdentity> = &kNamed;
template <>
constexpr const Schema* kSchemaOf<HeaderExtension> = &kHeaderExtension;
template <>
constexpr const Schema* kSchemaOf<TransactionActions> = &kTransaction;
template <>
constexpr const Schema* kSchemaOf<ActionPayload> = &kActionPayload;
template <>
constexpr const Schema* kSchemaOf<ChaincodeAction> = &kChaincodeAction;
template <>
constexpr const Schema* kSchemaOf<ChaincodeEvent> = &kChaincodeEvent;
template <>
constexpr const Schema* kSchemaOf<ReadWriteSet> = &kReadWriteSet;
template <>
constexpr const Schema* kSchemaOf<KeySet> = &kKeySet;
template <>
constexpr const Schema* kSchemaOf<HashedSet> = &kHashedSet;
template <>
constexpr const Schema* kSchemaOf<SignaturePolicyEnvelope> = &kPolicySchemas.envelope;
template <>
constexpr const Schema* kSchemaOf<ConfigEnvelope> = &kConfigEnvelope;
template <>
constexpr const Schema* kSchemaOf<ConfigUpdate> = &kConfigUpdate;
template <>
constexpr const Schema* kSchemaOf<ConfigUpdateEnvelope> = &kConfigUpdateEnvelope;

struct RawField {
  std::uint64_t number = 0;
  unsigned type = kVarint;
  std::string_view content;  // Set only for the type kBytes.
};

std::optional<std::uint64_t> read_varint(std::string_view& rest) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !rest.empty(); shift += 7) {
    const auto byte = static_cast<std::uint8_t>(rest.front());
    rest.remove_prefix(1);
    value |= std::uint64_t{byte & 0x7fu} << shift;
    if (byte < 0x80) return shift < 63 || byte < 2 ? std::optional(value) : std::nullopt;
  }
  return std::nullopt;
}

// The start and the end of a group each count as a field without a value.
std::optional<RawField> read_field(std::string_view& rest, std::uint64_t number_max) {
  const std::uint64_t tag = read_varint(rest).value_or(0);
  RawField field{tag >> 3, static_cast<unsigned>(tag & 7)};
  if (field.number == 0 || field.number > number_max || field.type > kFixed32) return std::nullopt;
  if (field.type == kStartGroup || field.type == kEndGroup) return field;
  if (field.type == kVarint) return read_varint(rest) ? std::optional(field) : std::nullopt;
  const std::uint64_t size = field.type == kBytes ? read_varint(rest).value_or(~0ull) : field.type == kFixed64 ? 8 : 4;
  if (size > rest.size()) return std::nullopt;
  field.content = rest.substr(0, size);
  rest.remove_prefix(size);
  return field;
}

bool skip_group(std::string_view& rest, std::uint64_t number) {
  for (std::vector<std::uint64_t> open{number}; !open.empty();) {
    const auto field = read_field(rest, kGroupFieldNumberMax);
    if (!field || (field->type == kEndGroup && field->number != open.back())) return false;
    if (field->type == kEndGroup) open.pop_back();
    if (field->type == kStartGroup) open.push_back(field->number);
    if (open.size() > kGroupDepthMax) return false;
  }
  return true;
}

// Checks a message as Go does, and can rewrite it without the parts that decode() would treat differently.
class Normaliser {
 public:
  // Returns false if Go rejects the message. Appends the rewritten message to `out` unless that is null.
  bool walk(std::string_view rest, const Schema& schema, std::string* out, unsigned depth = 0) {
    if (depth >= protobuf::kDepthMax) return false;
    std::string oneof;  // The fields of the oneof's latest member.
    std::uint64_t member = 0;
    while (!rest.empty()) {
      const std::string_view start = rest;
      const auto field = read_field(rest, kFieldNumberMax);
      if (!field || field->type == kEndGroup || !is_allowed(*field, schema)) return false;
      if (field->type == kStartGroup) {
        needs_rewrite_ = true;
        if (!skip_group(rest, field->number)) return false;
        continue;
      }
      const bool is_member = is_in_oneof(*field, schema);
      if (is_member && member != field->number) {
        needs_rewrite_ |= member != 0;
        member = field->number;
        oneof.clear();
      }
      const std::string_view whole = start.substr(0, start.size() - rest.size());
      if (!copy_field(*field, whole, schema, out && is_member ? &oneof : out, depth)) return false;
    }
    if (out) out->append(oneof);
    return true;
  }

  bool needs_rewrite() const { return needs_rewrite_; }

 private:
  static bool is_allowed(const RawField& field, const Schema& schema) {
    return schema.last_field == 0 ||
           (field.number <= schema.last_field && field.type == (field.number == 1 ? kVarint : kBytes));
  }

  static bool is_in_oneof(const RawField& field, const Schema& schema) {
    return field.number < schema.messages.size() && (schema.oneof >> field.number & 1) != 0 &&
           field.type == (schema.messages[field.number] ? kBytes : kVarint);
  }

  bool copy_field(const RawField& field, std::string_view whole, const Schema& schema, std::string* out,
                  unsigned depth) {
    const bool is_known = field.type == kBytes && field.number < schema.messages.size();
    if (is_known && (schema.strings >> field.number & 1) != 0 && !is_utf8(field.content)) return false;
    const Schema* nested = is_known ? schema.messages[field.number] : nullptr;
    if (!nested) {
      if (out) out->append(whole);
      return true;
    }
    std::string content;
    if (!walk(field.content, *nested, out ? &content : nullptr, depth + 1)) return false;
    if (!out) return true;
    protobuf::append_varint(*out, field.number << 3 | kBytes);
    protobuf::append_varint(*out, content.size());
    out->append(content);
    return true;
  }

  bool needs_rewrite_ = false;
};

}  // namespace

template <class T>
Result<T> decode_under(ValidationRules rules, std::string_view bytes) {
  if (rules == ValidationRules::legacy) return decode<T>(bytes);
  Normaliser normaliser;
  if (!normaliser.walk(bytes, *kSchemaOf<T>, nullptr))
    return fail(Code::bad_encoding, "proto: invalid wire-format data, or a string field that is not UTF-8");
  if (!normaliser.needs_rewrite()) return decode<T>(bytes, kMemoryFactor);
  std::string rewritten;
  normaliser.walk(bytes, *kSchemaOf<T>, &rewritten);
  return decode<T>(rewritten, kMemoryFactor);
}

template Result<Envelope> decode_under(ValidationRules, std::string_view);
template Result<Payload> decode_under(ValidationRules, std::string_view);
template Result<ChannelHeader> decode_under(ValidationRules, std::string_view);
template Result<SignatureHeader> decode_under(ValidationRules, std::string_view);
template Result<SerializedIdentity> decode_under(ValidationRules, std::string_view);
template Result<HeaderExtension> decode_under(ValidationRules, std::string_view);
template Result<TransactionActions> decode_under(ValidationRules, std::string_view);
template Result<ActionPayload> decode_under(ValidationRules, std::string_view);
template Result<ResponsePayload> decode_under(ValidationRules, std::string_view);
template Result<ChaincodeAction> decode_under(ValidationRules, std::string_view);
template Result<ChaincodeEvent> decode_under(ValidationRules, std::string_view);
template Result<ReadWriteSet> decode_under(ValidationRules, std::string_view);
template Result<KeySet> decode_under(ValidationRules, std::string_view);
template Result<HashedSet> decode_under(ValidationRules, std::string_view);
template Result<SignaturePolicyEnvelope> decode_under(ValidationRules, std::string_view);
template Result<ConfigEnvelope> decode_under(ValidationRules, std::string_view);
template Result<ConfigUpdate> decode_under(ValidationRules, std::string_view);
template Result<ConfigUpdateEnvelope> decode_under(ValidationRules, std::string_view);

}  // namespace hanse::fabric
