// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests and fuzz targets: unsigned transactions.
#pragma once
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

// Returns the envelope of an endorser transaction with this encoded ActionPayload.
inline std::string envelope_around(const std::string& action) {
  const Header header{encode(ChannelHeader{HeaderType::endorser_transaction}), encode(SignatureHeader{"a", "b"})};
  return encode(Envelope{encode(Payload{header, encode(TransactionActions{{TransactionAction{"", action}}})})});
}

inline std::string envelope_calling(const std::vector<std::string>& arguments) {
  const InvocationSpec call{ChaincodeSpec{.input = ChaincodeInput{arguments}}};
  return envelope_around(encode(ActionPayload{encode(ProposalPayload{encode(call)})}));
}

}  // namespace hanse::fabric
