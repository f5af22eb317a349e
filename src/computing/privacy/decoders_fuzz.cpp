// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys and signatures come without their Base64, parted by |, so that a mutation reaches what is inside.
#include "base/fuzz_target.hpp"
#include "computing/privacy/gas.hpp"
#include "computing/privacy/group_signature.hpp"
#include "computing/privacy/paillier.hpp"
#include "computing/privacy/record.hpp"

namespace hanse::privacy {
namespace {

constexpr std::uint64_t kGasMax = 2'000'000;

std::string next_in_base64(std::string_view& rest) {
  const std::string_view part = rest.substr(0, rest.find('|'));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return to_base64(part);
}

FUZZ_TARGET(privacy_record, .fixed = 256u << 10) {
  const std::string_view text = as_text(input);
  const std::string wrapped = to_base64(text);
  CHECK(from_base64(wrapped, "it", wrapped.size()).value() == text);
  if (const auto bytes = from_base64(text, "it", text.size()))
    CHECK(to_base64(*bytes).starts_with(text.substr(0, text.find('='))));
  if (const auto record = decode_record(wrapped, "it", wrapped.size()))
    CHECK(decode_record(encode_record(*record), "it", SIZE_MAX).value() == *record);
}

// Adding the ciphertext 1, which is zero without a mask, changes nothing.
FUZZ_TARGET(paillier_ciphertext) {
  const auto twice = paillier::add(input, input);
  if (!twice) return;
  Bytes one = to_bytes(input.first(2 + input.size() / 3));
  one.resize(input.size());
  one.back() = 1;
  CHECK(equal(paillier::add(input, one).value(), input));
  CHECK(paillier::add(*twice, one).value() == *twice);
}

FUZZ_TARGET(ring_signature, .fixed = 256u << 10) {
  std::string_view rest = as_text(input);
  const auto parameters = ring::decode_parameters(next_in_base64(rest));
  const std::string text = next_in_base64(rest);
  if (const auto key = ring::decode_secret_key(text))
    CHECK(ring::decode_secret_key(ring::encode(*key)).value().exponent == key->exponent);
  if (const auto key = ring::decode_public_key(text))
    CHECK(ring::decode_public_key(ring::encode_public_key(*key)).value() == *key);
  const auto signature = ring::decode_signature(text);
  if (!parameters || !signature || gas::of_ring_signature(*parameters, signature->keys.size()) > kGasMax) return;
  if (!ring::verify(*parameters, *signature, rest)) return;
  CHECK(ring::verify(*parameters, ring::decode_signature(ring::encode(*signature)).value(), rest).has_value());
}

FUZZ_TARGET(group_signature, .fixed = 256u << 10) {
  std::string_view rest = as_text(input);
  const auto curve = pairing::decode_curve(next_in_base64(rest));
  if (!curve || gas::of_group_signature(*curve) > kGasMax) return;
  // Few mutations leave points in the group, so the arithmetic also gets what the field's size makes of the message.
  const pairing::Point point = pairing::point_from(*curve, input.last(1));
  CHECK(pairing::product_of(*curve, {{point, point}}).real < curve->q);

  const std::string key_text = next_in_base64(rest);
  if (const auto manager = group::decode_manager_key(*curve, key_text)) CHECK(manager->gamma < curve->order);
  if (const auto member = group::decode_member_key(*curve, key_text)) CHECK(member->x < curve->order);
  const auto key = group::decode_public_key(*curve, key_text);
  const auto signature = group::decode_signature(*curve, next_in_base64(rest));
  if (!key || !signature || !group::verify(*curve, *key, *signature, rest)) return;
  CHECK(group::decode_signature(*curve, group::encode(*curve, *signature)).value().t3 == signature->t3);
}

// The kind, then the arguments side by side. A proof that holds does not hold with another last word.
FUZZ_TARGET(discrete_log_proof) {
  if (input.empty()) return;
  const zkp::Shape& shape = zkp::kShapes[input[0] % std::size(zkp::kShapes)];
  BytesView rest = input.subspan(1);
  std::vector<BytesView> arguments;
  for (std::size_t i = 0; i < shape.argument_count(); ++i) {
    const std::size_t size = ristretto::kSize * (i == shape.point_count ? shape.layout.size() : 1);
    arguments.push_back(rest.first(std::min(size, rest.size())));
    rest = rest.subspan(arguments.back().size());
  }
  if (!zkp::verify(shape.kind, arguments)) return;
  Bytes changed = to_bytes(arguments[shape.point_count]);
  changed.back() ^= 0x80;
  arguments[shape.point_count] = changed;
  CHECK(!zkp::verify(shape.kind, arguments));
}

}  // namespace
}  // namespace hanse::privacy
