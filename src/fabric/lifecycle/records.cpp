// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/records.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr const char *kNamespaces = "namespaces", *kSources = "chaincode-sources";

std::string private_name(const std::string& name, std::int64_t sequence) {
  return fmt::format("{}#{}", name, sequence);
}

}  // namespace

Scope implicit_scope(const std::string& msp_id) { return {kLifecycle, std::string(kImplicitCollection) + msp_id}; }

StateKey sequence_key(const std::string& chaincode) {
  return {{kLifecycle}, "namespaces/fields/" + chaincode + "/Sequence"};
}

StateKey collections_key(const std::string& chaincode) {
  return {{kLifecycle}, "namespaces/fields/" + chaincode + "/Collections"};
}

std::string package_id_of(const DefinitionArgs& approval) {
  return approval.source && approval.source->package_id ? approval.source->package_id->text : "";
}

LifecycleRecords::Fields LifecycleRecords::parameters_of(const DefinitionArgs& of) {
  return {{"EndorsementInfo", {.bytes = encode(EndorsementInfo{of.version, of.init_required, of.endorsement_plugin})}},
          {"ValidationInfo", {.bytes = encode(ValidationInfo{of.validation_plugin, of.validation_parameter})}},
          {"Collections", {.bytes = encode(of.collections.value_or(CollectionConfigs()))}}};
}

std::string LifecycleRecords::metadata_of(const std::string& datatype, const Fields& fields) {
  StateMetadata metadata{datatype};
  for (const auto& one : fields) metadata.field_names.push_back(one.first);
  return encode(metadata);
}

// An approval whose private data is missing counts as absent, so that it can be given again.
std::string LifecycleRecords::value(const StateKey& key) { return simulation_.value(key).value_or(""); }

StateData LifecycleRecords::data(const Location& location, const std::string& field) {
  return decode<StateData>(value(location.field(field))).value_or(StateData());
}

std::optional<DefinitionArgs> LifecycleRecords::parameters(const Location& location) {
  if (value(location.metadata()).empty()) return std::nullopt;
  const auto endorsement = decode<EndorsementInfo>(data(location, "EndorsementInfo").bytes.value_or(""));
  const auto validation = decode<ValidationInfo>(data(location, "ValidationInfo").bytes.value_or(""));
  const auto collections = decode<CollectionConfigs>(data(location, "Collections").bytes.value_or(""));
  if (!endorsement || !validation || !collections) return std::nullopt;
  return DefinitionArgs{0,
                        location.name,
                        endorsement->version,
                        endorsement->plugin,
                        validation->plugin,
                        validation->parameter,
                        *collections,
                        endorsement->init_required};
}

std::int64_t LifecycleRecords::sequence(const std::string& name) {
  return decode<StateData>(value(sequence_key(name))).value_or(StateData()).number.value_or(0);
}

std::optional<DefinitionArgs> LifecycleRecords::committed(const std::string& name) {
  auto definition = parameters({{kLifecycle}, kNamespaces, name});
  if (definition) definition->sequence = sequence(name);
  return definition;
}

void LifecycleRecords::depend_on(const std::string& name) {
  if (!committed(name)) value(legacy_key(name));
}

std::optional<DefinitionArgs> LifecycleRecords::approved(const std::string& msp_id, const std::string& name,
                                                         std::int64_t sequence) {
  auto approval = parameters({implicit_scope(msp_id), kNamespaces, private_name(name, sequence)});
  if (!approval) return std::nullopt;
  const Location source{implicit_scope(msp_id), kSources, approval->name};
  const std::string package_id = value(source.metadata()).empty() ? "" : data(source, "PackageID").text.value_or("");
  approval->name = name;
  approval->sequence = sequence;
  approval->source = package_id.empty() ? ChaincodeSource{Empty()} : ChaincodeSource{{}, TextValue{package_id}};
  return approval;
}

bool LifecycleRecords::lacks_approval(const std::string& msp_id, const std::string& name, std::int64_t sequence) {
  const Location approval{implicit_scope(msp_id), kNamespaces, private_name(name, sequence)};
  return !simulation_.value(approval.metadata()) ||
         !simulation_.value(Location{approval.scope, kSources, approval.name}.field("PackageID"));
}

std::vector<std::string> LifecycleRecords::names(const Scope& scope) {
  const std::string prefix = Location{scope, kNamespaces}.metadata().key;
  std::vector<std::string> all;
  const Cursor next = simulation_.range(scope, prefix, prefix + '\x7f');
  while (const auto row = next()) all.push_back(decode<KeyValue>(*row)->key.substr(prefix.size()));
  return all;
}

std::vector<std::string> LifecycleRecords::mismatches(const std::string& msp_id, const DefinitionArgs& definition) {
  const Location location{implicit_scope(msp_id), kNamespaces, private_name(definition.name, definition.sequence)};
  const Fields fields = parameters_of(definition);
  std::vector<std::string> differing;
  for (const auto& [name, wanted] : fields)
    if (simulation_.value_hash(location.field(name)) != digest_of(encode(wanted))) differing.push_back(name);
  if (simulation_.value_hash(location.metadata()) != digest_of(metadata_of(kApprovalType, fields)))
    return {kApprovalType};
  return differing;
}

std::vector<std::string> LifecycleRecords::approval_keys(const std::string& name, std::int64_t sequence) {
  const Location approval{{}, kNamespaces, private_name(name, sequence)}, source{{}, kSources, approval.name};
  std::vector<std::string> keys{approval.metadata().key, source.metadata().key, source.field("PackageID").key};
  for (const auto& [field, data] : parameters_of({})) keys.push_back(approval.field(field).key);
  return keys;
}

// Only what differs is written, so that all peers endorse the same bytes as Fabric's would.
void LifecycleRecords::write(const Location& location, const std::string& datatype, const Fields& fields) {
  const std::string old_metadata = value(location.metadata());
  const auto put = [&](const StateKey& key, const std::string& old, std::string next) {
    if (old != next && status_) status_ = simulation_.put(key, std::move(next));
  };
  for (const auto& [name, next] : fields)
    put(location.field(name), old_metadata.empty() ? "" : value(location.field(name)), encode(next));
  put(location.metadata(), old_metadata, metadata_of(datatype, fields));
}

void LifecycleRecords::commit(const DefinitionArgs& definition) {
  Fields fields = parameters_of(definition);
  fields.insert(fields.begin(), {"Sequence", {.number = definition.sequence}});
  write({{kLifecycle}, kNamespaces, definition.name}, "ChaincodeDefinition", fields);
}

void LifecycleRecords::approve(const std::string& msp_id, const DefinitionArgs& definition) {
  const std::string name = private_name(definition.name, definition.sequence);
  write({implicit_scope(msp_id), kNamespaces, name}, kApprovalType, parameters_of(definition));
  write({implicit_scope(msp_id), kSources, name}, "ChaincodeLocalPackage",
        {{"PackageID", {.text = package_id_of(definition)}}});
}

}  // namespace hanse::fabric
