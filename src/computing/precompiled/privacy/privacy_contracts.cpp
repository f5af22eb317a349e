// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// As in FISCO BCOS, malformed arguments do not revert these contracts; they fail verification.
#include "computing/precompiled/privacy/privacy_contracts.hpp"

#include "base/hex.hpp"
#include "computing/privacy/discrete_log_proofs.hpp"
#include "computing/privacy/gas.hpp"
#include "computing/privacy/group_signature.hpp"
#include "computing/privacy/paillier.hpp"
#include "computing/privacy/ring_signature.hpp"

namespace hanse::precompiled {
namespace {

namespace gas = privacy::gas;
using privacy::zkp::Kind;

constexpr std::int64_t kUnknownFunction = -50101, kInvalidCiphers = -51600, kGroupSignatureFailed = -51700,
                       kRingSignatureFailed = -51800, kAggregationFailed = -1;

std::string_view next_text(Call& call) { return call.arguments.text().value_or(""); }

// (int32 code, bool holds)
Result<void> answer_with_flag(Call& call, std::int64_t code) {
  return set_results(call, {abi::signed_number(code), U256(code == 0)});
}

Result<void> unknown_function(Call& call) { return answer_with_flag(call, kUnknownFunction); }

// A failure is a bare number where the caller expects a text, so that a contract in Solidity reverts.
Result<void> add_ciphertexts(Call& call) {
  const BytesView first = as_bytes(next_text(call)), second = as_bytes(next_text(call));
  if (std::max(first.size(), second.size()) > privacy::paillier::kCiphertextSizeMax)
    return answer(call, kInvalidCiphers);
  TRY(call.charge(gas::of_paillier_sum(std::max(first.size(), second.size()))));
  const auto sum = privacy::paillier::add(first, second);
  if (!sum) return answer(call, kInvalidCiphers);
  return set_results(call, {as_text(*sum)});
}

// The same in hex digits, without 0x. The sum has capital letters.
Result<void> add_hex_ciphertexts(Call& call) {
  const std::string_view first = next_text(call), second = next_text(call);
  const std::size_t size = first.size() / 2;
  if (first.size() != second.size() || size > privacy::paillier::kCiphertextSizeMax)
    return answer(call, kInvalidCiphers);
  TRY(call.charge(gas::of_paillier_sum(size) + gas::of_decoding(size)));
  const auto a = from_hex(first), b = from_hex(second);
  if (!a || !b || a->size() != size) return answer(call, kInvalidCiphers);
  const auto sum = privacy::paillier::add(*a, *b);
  if (!sum) return answer(call, kInvalidCiphers);
  std::string digits = to_hex(*sum);
  for (char& digit : digits)
    if (digit >= 'a') digit = static_cast<char>(digit - 'a' + 'A');
  return set_results(call, {digits});
}

// (signature, message, public key, parameters)
Result<void> verify_group_signature(Call& call) {
  namespace group = privacy::group;
  const auto signature_text = next_text(call), message = next_text(call), key_text = next_text(call),
             curve_text = next_text(call);
  const std::size_t size = signature_text.size() + key_text.size() + curve_text.size();
  TRY(call.charge(gas::of_decoding(size)));
  const auto curve = privacy::pairing::decode_curve(curve_text);
  if (!curve) return answer_with_flag(call, kGroupSignatureFailed);
  const auto key = group::decode_public_key(*curve, key_text);
  const auto signature = group::decode_signature(*curve, signature_text);
  if (!key || !signature) return answer_with_flag(call, kGroupSignatureFailed);
  if (call.config.features.has(Feature::no_ring_signatures) && message.size() > group::signed_size_max(*curve))
    return answer_with_flag(call, kGroupSignatureFailed);
  TRY(call.charge(gas::of_group_signature(*curve)));
  return answer_with_flag(call, group::verify(*curve, *key, *signature, message) ? 0 : kGroupSignatureFailed);
}

// (signature, message, parameters)
Result<void> verify_ring_signature(Call& call) {
  namespace ring = privacy::ring;
  if (call.config.features.has(Feature::no_ring_signatures))
    return fail(Code::not_supported, "ring signatures are disabled, because they reveal the signer; use GroupSig");
  const auto signature_text = next_text(call), message = next_text(call), parameters_text = next_text(call);
  TRY(call.charge(gas::of_decoding(signature_text.size() + parameters_text.size())));
  const auto parameters = ring::decode_parameters(parameters_text);
  const auto signature = ring::decode_signature(signature_text);
  if (!parameters || !signature) return answer_with_flag(call, kRingSignatureFailed);
  TRY(call.charge(gas::of_ring_signature(*parameters, signature->keys.size())));
  return answer_with_flag(call, ring::verify(*parameters, *signature, message) ? 0 : kRingSignatureFailed);
}

template <Kind kind>
Result<void> verify_proof(Call& call) {
  TRY(call.charge(gas::of_proof(kind)));
  std::array<BytesView, privacy::zkp::shape_of(kind).argument_count()> arguments;
  for (BytesView& argument : arguments) argument = as_bytes(next_text(call));
  return set_results(call, {U256(privacy::zkp::verify(kind, arguments).has_value())});
}

// → (int code, bytes sum). The original's interface calls the code a bool, which success leaves false.
Result<void> aggregate_points(Call& call) {
  TRY(call.charge(gas::kPointSum));
  const std::string_view sum = next_text(call), share = next_text(call);
  const auto a = privacy::ristretto::decode_element(as_bytes(sum));
  const auto b = privacy::ristretto::decode_element(as_bytes(share));
  if (share.empty() && (a || sum.empty())) call.results = abi::encode({U256(), sum});
  else if (a && b) call.results = abi::encode({U256(), as_text((*a + *b).encoding)});
  else call.results = abi::encode({abi::signed_number(kAggregationFailed), std::string_view()});
  return {};
}

constexpr Function kPaillierFunctions[] = {
    {"paillierAdd(string,string)", 0, add_hex_ciphertexts},
    {"paillierAdd(bytes,bytes)", 0, add_ciphertexts},
    {kFallback, 0, unknown_function},
};
constexpr Function kGroupFunctions[] = {
    {"groupSigVerify(string,string,string,string)", 0, verify_group_signature},
    {kFallback, 0, unknown_function},
};
constexpr Function kRingFunctions[] = {
    {"ringSigVerify(string,string,string)", 0, verify_ring_signature},
    {kFallback, 0, unknown_function},
};
constexpr Function kProofFunctions[] = {
    {"verifyEitherEqualityProof(bytes,bytes,bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::either>},
    {"verifyKnowledgeProof(bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::knowledge>},
    {"verifyFormatProof(bytes,bytes,bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::format>},
    {"verifySumProof(bytes,bytes,bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::sum>},
    {"verifyProductProof(bytes,bytes,bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::product>},
    // FISCO BCOS hashes this signature with its spaces, so its callers send this selector.
    {"verifyProductProof(bytes, bytes, bytes, bytes, bytes, bytes)", 0, verify_proof<Kind::product>},
    {"verifyEqualityProof(bytes,bytes,bytes,bytes,bytes)", 0, verify_proof<Kind::equality>},
    {"aggregatePoint(bytes,bytes)", 0, aggregate_points},
};

}  // namespace

Contract paillier() { return {built_in(0x5003), kPaillierFunctions, Feature::privacy_contracts}; }
Contract group_signatures() { return {built_in(0x5004), kGroupFunctions, Feature::privacy_contracts}; }
Contract ring_signatures() { return {built_in(0x5005), kRingFunctions, Feature::privacy_contracts}; }
Contract discrete_log_proofs() { return {built_in(0x5100), kProofFunctions, Feature::privacy_contracts}; }

}  // namespace hanse::precompiled
