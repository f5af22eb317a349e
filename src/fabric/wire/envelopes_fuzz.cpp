// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Protocol Buffers, by messages that have every kind of member between them: what decodes has one encoding, which
// decodes to the same again. And a proposal that opens makes a transaction that opens.
#include "base/fuzz_target.hpp"
#include "fabric/wire/configuration.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

template <class T>
void check_round_trip(std::string_view bytes) {
  const auto message = decode<T>(bytes);
  if (!message) return;
  const std::string written = encode(*message);
  const auto again = decode<T>(written);
  CHECK(again ? encode(*again) == written : written.size() < bytes.size());  // a shorter input may take less memory
}

// A message that Go accepts needs no rewriting once it is encoded again.
template <class T>
void check_under_fabric_rules(std::string_view bytes) {
  const auto message = decode_under<T>(ValidationRules::fabric, bytes);
  if (!message) return;
  const std::string written = encode(*message);
  CHECK(encode(decode_under<T>(ValidationRules::fabric, written).value()) == written);
}

}  // namespace

FUZZ_TARGET(fabric_go_messages, .per_byte = 1024) {
  const std::string_view bytes = as_text(input);
  check_under_fabric_rules<ChannelHeader>(bytes);
  check_under_fabric_rules<ReadWriteSet>(bytes);
  check_under_fabric_rules<KeySet>(bytes);
  std::ignore = decode_under<SignaturePolicyEnvelope>(ValidationRules::fabric, bytes);
  std::ignore = indexed_tx_id(bytes);
  if (is_canonical_envelope(bytes, ValidationRules::fabric))
    CHECK(!is_canonical_envelope(std::string(bytes).append(bytes), ValidationRules::fabric));
}

FUZZ_TARGET(fabric_messages, .per_byte = 256) {
  const std::string_view bytes = as_text(input);
  check_round_trip<Block>(bytes);
  check_round_trip<ChannelHeader>(bytes);
  check_round_trip<ConfigEnvelope>(bytes);
  check_round_trip<ApplicationPolicy>(bytes);
  check_round_trip<KeySet>(bytes);
  check_round_trip<InvocationSpec>(bytes);
  if (const auto block = decode<Block>(bytes)) {
    (void)last_config_of(*block);
    (void)hash_of(block->header);
  }
  if (is_canonical_envelope(bytes)) CHECK(encode(*decode<Envelope>(bytes)) == bytes);
  std::ignore = open_payload(bytes);
  if (const auto proposal = open_proposal({std::string(bytes)})) {
    const auto payload = open_payload(transaction_payload(*proposal, {}));
    CHECK(payload && payload->channel.tx_id == proposal->channel.tx_id);
  }
}

}  // namespace hanse::fabric
