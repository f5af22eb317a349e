// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/definitions.hpp"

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

void add_system_definitions(const ChannelConfig& config, Definitions& all) {
  std::vector<MspPrincipal> members;
  for (const Organisation& one : config.peers) {
    members.push_back(principal_of(one.msp_id, Role::member));
    const std::string name = implicit_scope(one.msp_id).collection;
    Collection& collection = all.implicit[name] = collection_of(
        {.name = name, .members = MemberPolicy{n_out_of(1, {members.back()})}, .maximum_peer_count = 1}, config);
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

Result<std::shared_ptr<const Definitions>> Definitions::read(ViewPtr view, const ChannelConfig& config,
                                                             const std::string& own_msp_id) {
  auto all = std::make_shared<Definitions>();
  add_system_definitions(config, *all);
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
  if (const auto read = simulation.finish(); !read) return pass(read);
  if (!reader.status()) return pass(reader.status());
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

}  // namespace hanse::fabric
