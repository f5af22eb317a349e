// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/definitions.hpp"

#include "base/display/printable.hpp"
#include "fabric/wire/shim.hpp"

namespace hanse::fabric {
namespace {

PolicyPtr shared_policy(const SignaturePolicyEnvelope& envelope) {
  auto policy = Policy::from(envelope);
  return policy ? std::make_shared<const Policy>(std::move(*policy)) : nullptr;
}

Collection collection_of(const StaticCollection& wire, const ChannelConfig& config) {
  Collection collection{wire};
  if (wire.members && wire.members->signature_policy)
    collection.members = shared_policy(*wire.members->signature_policy);
  if (collection.members)
    for (const Principal& principal : collection.members->principals())
      collection.organisations.insert(principal.msp_id);
  if (wire.endorsement_policy) collection.endorsement = policy_of(*wire.endorsement_policy, config);
  return collection;
}

// An endorser pushes writes to an implicit collection only to a peer of its own organisation.
void add_system_definitions(const ChannelConfig& config, const std::string& own_msp_id, Definitions& all) {
  std::vector<MspPrincipal> members;
  for (const Organisation& one : config.peers) {
    members.push_back(principal_of(one.msp_id, Role::member));
    const std::string name = implicit_scope(one.msp_id).collection;
    Collection& collection = all.implicit[name] =
        collection_of({.name = name,
                       .members = MemberPolicy{n_out_of(1, {members.back()})},
                       .maximum_peer_count = one.msp_id == own_msp_id ? 1 : 0},
                      config);
    const PolicyPtr own = config.policy("/Channel/Application/" + one.group + "/Endorsement");
    collection.endorsement = own ? own : collection.members;
  }
  all.lifecycle.endorsement = config.policy("/Channel/Application/LifecycleEndorsement");
  if (!all.lifecycle.endorsement) all.lifecycle.endorsement = shared_policy(n_out_of(members.size() / 2 + 1, members));
}

}  // namespace

PolicyPtr policy_of(const ApplicationPolicy& policy, const ChannelConfig& config) {
  if (policy.signature_policy) return shared_policy(*policy.signature_policy);
  return policy.reference ? config.policy(*policy.reference) : nullptr;
}

std::optional<Collection> collection_at(const Scope& scope, std::uint64_t block, const ChannelConfig& config,
                                        RowReader& reader) {
  if (block == 0) return std::nullopt;
  const StateKey key = collections_key(scope.chaincode);
  std::string field;
  // A key's history is sorted from the newest write to the oldest.
  reader.scan(history_key(key, {block - 1, ~0ull}), end_of(versions_key(RowTag::history, key.scope, key.key)),
              [&](std::string_view, std::string_view value) {
                field = reader.decoded<KeyModification>(value).value;
                return false;
              });
  const auto all = decode<CollectionConfigs>(decode<StateData>(field).value_or(StateData()).bytes.value_or(""));
  if (!all) return std::nullopt;
  for (const CollectionConfig& one : all->configs)
    if (one.collection && one.collection->name == scope.collection) return collection_of(*one.collection, config);
  return std::nullopt;
}

Result<void> check_plugins(const DefinitionArgs& definition) {
  if (definition.endorsement_plugin != "escc")
    return fail(Code::not_supported,
                "endorsement plugin '{:.100}' is not supported: only the built-in 'escc' is available",
                printable(definition.endorsement_plugin));
  if (definition.validation_plugin != "vscc")
    return fail(Code::not_supported,
                "validation plugin '{:.100}' is not supported: only the built-in 'vscc' is available",
                printable(definition.validation_plugin));
  return {};
}

Result<std::shared_ptr<const Definitions>> Definitions::read(ViewPtr view, const ChannelConfig& config,
                                                             const std::string& own_msp_id) {
  auto all = std::make_shared<Definitions>();
  add_system_definitions(config, own_msp_id, *all);
  RowReader reader(*view);
  Simulation simulation(std::move(view), "");
  LifecycleRecords records(simulation);
  for (const std::string& name : records.names({kLifecycle})) {
    const auto committed = records.committed(name);
    if (!committed) continue;
    Definition& definition = all->chaincodes[name] = {*committed};
    if (const auto row = reader.state(sequence_key(name))) all->sequences[sequence_key(name)] = row->version;
    if (const auto policy = decode<ApplicationPolicy>(committed->validation_parameter))
      definition.endorsement = policy_of(*policy, config);
    for (const CollectionConfig& one : committed->collections->configs) {
      if (!one.collection) continue;
      definition.collections[one.collection->name] = collection_of(*one.collection, config);
      all->has_expiry |= one.collection->block_to_live != 0;
    }
    if (!records.mismatches(own_msp_id, *committed).empty()) continue;
    definition.package_id =
        package_id_of(records.approved(own_msp_id, name, committed->sequence).value_or(DefinitionArgs()));
    definition.lacks_approval = records.lacks_approval(own_msp_id, name, committed->sequence);
  }
  TRY(simulation.finish());
  TRY(reader.status());
  return all;
}

const Definition* Definitions::find(const std::string& name) const {
  if (name == kLifecycle) return &lifecycle;
  const auto found = chaincodes.find(name);
  return found == chaincodes.end() ? nullptr : &found->second;
}

const Collection* Definitions::find(const Scope& scope) const {
  const Definition* definition = find(scope.chaincode);
  if (!definition) return nullptr;
  const auto& among = scope.collection.starts_with(kImplicitCollection) ? implicit : definition->collections;
  const auto found = among.find(scope.collection);
  return found == among.end() ? nullptr : &found->second;
}

bool Definitions::is_member(const Scope& scope, const std::string& msp_id) const {
  const Collection* collection = find(scope);
  return collection && collection->organisations.contains(msp_id);
}

}  // namespace hanse::fabric
