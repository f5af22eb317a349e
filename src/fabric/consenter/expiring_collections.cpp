// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/expiring_collections.hpp"

#include <algorithm>

#include "fabric/wire/envelopes.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {
namespace {

// The ends of the keys under which `_lifecycle` and Fabric 1's `lscc` store a chaincode's collections.
constexpr std::string_view kCollectionsField = "/Collections", kLegacyCollections = "~collection";

template <class T>
T decode_or_empty(std::string_view bytes) {
  return decode<T>(bytes).value_or(T());
}

bool has_expiry(std::string_view collections) {
  return std::ranges::any_of(decode_or_empty<CollectionConfigs>(collections).configs, [](const CollectionConfig& one) {
    return one.collection && one.collection->block_to_live != 0;
  });
}

bool writes_expiring_collection(const NamespaceSet& set) {
  if (set.name != "_lifecycle" && set.name != "lscc") return false;
  return std::ranges::any_of(decode_or_empty<KeySet>(set.set).writes, [](const KeyWrite& write) {
    if (write.key.ends_with(kLegacyCollections)) return has_expiry(write.value);
    return write.key.ends_with(kCollectionsField) &&
           has_expiry(decode_or_empty<StateData>(write.value).bytes.value_or(""));
  });
}

}  // namespace

bool defines_expiring_collection(std::string_view envelope) {
  if (!envelope.contains(kCollectionsField) && !envelope.contains(kLegacyCollections)) return false;
  const auto payload = decode_or_empty<Payload>(decode_or_empty<Envelope>(envelope).payload);
  return std::ranges::any_of(
      decode_or_empty<TransactionActions>(payload.data).actions, [](const TransactionAction& one) {
        const auto endorsed = decode_or_empty<ActionPayload>(one.payload).action.value_or(EndorsedAction());
        const auto action =
            decode_or_empty<ChaincodeAction>(decode_or_empty<ResponsePayload>(endorsed.response_payload).action);
        return std::ranges::any_of(decode_or_empty<ReadWriteSet>(action.results).namespaces,
                                   writes_expiring_collection);
      });
}

}  // namespace hanse::fabric
