// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/approvals.hpp"

#include <algorithm>

#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "fabric/lifecycle/package.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kDefaultPolicy = "/Channel/Application/Endorsement";

template <class... Args>
std::unexpected<Error> reject(fmt::format_string<Args...> text, Args&&... args) {
  return std::unexpected(Error{Code::bad_request, printable(fmt::format(text, std::forward<Args>(args)...))});
}

bool is_chaincode_name(const std::string& name) {
  const auto is_separator = [](char c) { return c == '-' || c == '_'; };
  return is_made_of(name, "-_") && !is_separator(name.back()) && std::ranges::adjacent_find(name, [&](char a, char b) {
                                                                   return is_separator(a) && is_separator(b);
                                                                 }) == name.end();
}

Result<void> check_is_any_of(const SignaturePolicy& rule) {
  if (!rule.n_out_of) return {};
  if (rule.n_out_of->n != 1) return reject("signature policy is not an OR concatenation, NOutOf {}", rule.n_out_of->n);
  for (const SignaturePolicy& below : rule.n_out_of->rules) TRY(check_is_any_of(below));
  return {};
}

Result<void> check_collection(const StaticCollection& collection, const ChannelConfig& config) {
  const std::string& name = collection.name;
  if (name.empty() || name.front() == '_' || !is_made_of("a" + name, "-_"))
    return reject(
        "invalid collection name '{}'. Names can only consist of alphanumerics, '_', and '-' and cannot begin with '_'",
        name);
  if (collection.maximum_peer_count < collection.required_peer_count)
    return reject("collection-name: {} -- maximum peer count ({}) cannot be less than the required peer count ({})",
                  name, collection.maximum_peer_count, collection.required_peer_count);
  if (collection.required_peer_count < 0)
    return reject("collection-name: {} -- requiredPeerCount ({}) cannot be less than zero", name,
                  collection.required_peer_count);
  if (!collection.members) return reject("collection member policy is not set for collection '{}'", name);
  const auto& envelope = collection.members->signature_policy;
  if (!envelope) return reject("collection member org policy is empty for collection '{}'", name);
  const auto policy = Policy::from(*envelope);
  if (!policy) return reject("invalid member org policy for collection '{}': {}", name, policy.error().text);
  if (const auto good = check_is_any_of(*envelope->rule); !good)
    return reject("collection-name: {} -- error in member org policy: {}", name, good.error().text);
  for (const Principal& member : policy->principals())
    if (!config.msps->find(member.msp_id))
      return reject("collection-name: {} -- collection member '{}' is not part of the channel", name, member.msp_id);
  return {};
}

Result<void> check_collections(const DefinitionArgs& definition, const LifecycleCall& call) {
  std::map<std::string, std::uint64_t> lives;
  for (const CollectionConfig& one : definition.collections->configs) {
    if (!one.collection) return reject("collection config contains unexpected payload type: none");
    TRY(check_collection(*one.collection, *call.channel.config));
    if (!lives.emplace(one.collection->name, one.collection->block_to_live).second)
      return reject("collection-name: {} -- found duplicate in collection configuration", one.collection->name);
  }
  const Definition* present = call.channel.definitions->find(definition.name);
  if (!present || present->collections.empty()) return {};
  if (lives.empty()) return reject("the proposed collection config does not contain previously defined collections");
  for (const auto& [name, old] : present->collections) {
    if (!lives.contains(name))
      return reject("existing collection [{}] missing in the proposed collection configuration", name);
    if (lives[name] != old.config.block_to_live)
      return reject("the BlockToLive in an existing collection [{}] modified. Existing value [{}]", name,
                    old.config.block_to_live);
  }
  return {};
}

Result<void> check_definition(const DefinitionArgs& definition, const LifecycleCall& call) {
  const std::string& name = definition.name;
  if (!is_chaincode_name(name))
    return reject(
        "invalid chaincode name '{}'. Names can only consist of alphanumerics, '_', and '-' and can only begin with "
        "alphanumerics",
        name);
  if (name == "cscc" || name == "escc" || name == "lscc" || name == "qscc" || name == "vscc")
    return reject("chaincode name '{}' is the name of a system chaincode", name);
  if (definition.version.empty() || !is_made_of("a" + definition.version, "_.+-"))
    return reject("invalid chaincode version '{}'. Versions can only consist of alphanumerics, '_', '-', '+', and '.'",
                  definition.version);
  call.records.depend_on(name);
  return check_collections(definition, call);
}

Result<DefinitionArgs> definition_in(const LifecycleCall& call, bool is_checked) {
  auto definition = TRY(decode<DefinitionArgs>(call.argument));
  if (!definition.collections) definition.collections.emplace();
  if (const auto good = is_checked ? check_definition(definition, call) : Result<void>(); !good)
    return within("error validating chaincode definition", good.error());
  if (definition.validation_parameter.empty() && !call.channel.config->policy(kDefaultPolicy))
    return reject("policy '{}' must be defined for channel '{}' before chaincode operations can be attempted",
                  kDefaultPolicy, call.channel.config->id);
  return with_defaults(std::move(definition));
}

// Describes the first difference, or returns "" if there is none.
std::string difference(const DefinitionArgs& old, const DefinitionArgs& next) {
  const std::tuple<const char*, std::string, std::string> parts[] = {
      {"Version", old.version, next.version},
      {"EndorsementPlugin", old.endorsement_plugin, next.endorsement_plugin},
      {"InitRequired", fmt::to_string(old.init_required), fmt::to_string(next.init_required)},
      {"ValidationPlugin", old.validation_plugin, next.validation_plugin},
      {"ValidationParameter", to_hex(as_bytes(old.validation_parameter)), to_hex(as_bytes(next.validation_parameter))}};
  for (const auto& [name, expected, passed] : parts)
    if (expected != passed)
      return fmt::format("expected {0} '{1}' does not match passed {0} '{2}'", name, expected, passed);
  return old.collections == next.collections ? "" : "Collections do not match";
}

CommitReadiness approvals_of(const DefinitionArgs& definition, const LifecycleCall& call) {
  CommitReadiness readiness;
  for (const Organisation& one : call.channel.config->peers) {
    auto differing = call.records.mismatches(one.msp_id, definition);
    readiness.approvals[one.msp_id] = differing.empty();
    if (!differing.empty()) readiness.mismatches[one.msp_id] = {std::move(differing)};
  }
  return readiness;
}

Result<CommitReadiness> readiness_of(const DefinitionArgs& definition, const LifecycleCall& call) {
  const std::int64_t next = call.records.sequence(definition.name) + 1;
  if (definition.sequence != next)
    return reject("requested sequence is {}, but new definition must be sequence {}", definition.sequence, next);
  return approvals_of(definition, call);
}

template <class Last>
std::string queried(const DefinitionArgs& of, Last last) {
  return encode(QueriedDefinition<Last>{of.sequence, of.version, of.endorsement_plugin, of.validation_plugin,
                                        of.validation_parameter, of.collections, of.init_required, std::move(last)});
}

ListedDefinition listed(const DefinitionArgs& of) {
  return {of.name,
          of.sequence,
          of.version,
          of.endorsement_plugin,
          of.validation_plugin,
          of.validation_parameter,
          of.collections,
          of.init_required,
          of.source};
}

}  // namespace

DefinitionArgs with_defaults(DefinitionArgs definition) {
  if (!definition.collections) definition.collections.emplace();
  if (definition.endorsement_plugin.empty()) definition.endorsement_plugin = "escc";
  if (definition.validation_plugin.empty()) definition.validation_plugin = "vscc";
  if (definition.validation_parameter.empty())
    definition.validation_parameter = encode(ApplicationPolicy{.reference = kDefaultPolicy});
  return definition;
}

Result<std::string> approve_definition(const LifecycleCall& call) {
  const auto definition = TRY(definition_in(call, true));
  const std::string& name = definition.name;
  const std::int64_t wanted = definition.sequence, present = call.records.sequence(name);
  if (wanted == 0 && present == 0) return reject("requested sequence is 0, but first definable sequence number is 1");
  if (wanted < present)
    return reject("currently defined sequence {} is larger than requested sequence {}", present, wanted);
  if (wanted > present + 1)
    return reject("requested sequence {} is larger than the next available sequence number {}", wanted, present + 1);
  if (wanted == present)
    if (const std::string why = difference(call.records.committed(name).value_or(DefinitionArgs()), definition);
        !why.empty())
      return reject(
          "attempted to redefine the current committed sequence ({}) for namespace {} with different parameters: {}",
          wanted, name, why);
  // An organisation can still choose a package for a definition that an older version has committed.
  if (const auto supported = check_plugins(definition); !supported && wanted > present) return pass(supported);
  const auto old = call.records.approved(call.own_msp_id, name, wanted);
  if (old && difference(*old, definition).empty() && package_id_of(*old) == package_id_of(definition))
    return wanted == present
               ? reject("attempted to redefine the current committed sequence ({}) for namespace {}", wanted, name)
               : reject("attempted to redefine uncommitted sequence ({}) for namespace {} with unchanged content",
                        wanted, name);
  call.records.approve(call.own_msp_id, definition);
  return "";
}

Result<std::string> check_readiness(const LifecycleCall& call) {
  const auto definition = TRY(definition_in(call, false));
  const auto readiness = TRY(readiness_of(definition, call));
  return encode(readiness);
}

Result<std::string> commit_definition(const LifecycleCall& call) {
  const auto definition = TRY(definition_in(call, true));
  auto readiness = TRY(readiness_of(definition, call));
  TRY(check_plugins(definition));
  if (!readiness.approvals[call.own_msp_id])
    return reject("chaincode definition not agreed to by this org ({})", call.own_msp_id);
  call.records.commit(definition);
  return "";
}

Result<std::string> query_approved(const LifecycleCall& call) {
  auto asked = TRY(decode<DefinitionName>(call.argument));
  if (asked.sequence == 0) {
    asked.sequence = call.records.sequence(asked.name);
    if (call.records.approved(call.own_msp_id, asked.name, asked.sequence + 1)) ++asked.sequence;
  }
  if (const auto approval = call.records.approved(call.own_msp_id, asked.name, asked.sequence))
    return queried(*approval, approval->source);
  return reject("could not fetch approved chaincode definition (name: '{}', sequence: '{}') on channel '{}'",
                asked.name, asked.sequence, call.channel.config->id);
}

Result<std::string> query_all_approved(const LifecycleCall& call) {
  ListedDefinitions all;
  for (const std::string& name : call.records.names(implicit_scope(call.own_msp_id))) {
    const std::size_t mark = name.rfind('#');
    const auto sequence = static_cast<std::int64_t>(number_in(name.substr(mark + 1), 0, 1ull << 62).value_or(0));
    if (const auto approval = call.records.approved(call.own_msp_id, name.substr(0, mark), sequence))
      all.definitions.push_back(listed(*approval));
  }
  return encode(all);
}

Result<std::string> query_committed(const LifecycleCall& call) {
  const auto asked = TRY(decode<DefinitionName>(call.argument));
  const auto definition = call.records.committed(asked.name);
  if (!definition) return fail(Code::not_found, "namespace {} is not defined", printable(asked.name));
  return queried(*definition, approvals_of(*definition, call).approvals);
}

Result<std::string> query_all_committed(const LifecycleCall& call) {
  ListedDefinitions all;
  for (const std::string& name : call.records.names({kLifecycle}))
    if (const auto definition = call.records.committed(name)) all.definitions.push_back(listed(*definition));
  return encode(all);
}

}  // namespace hanse::fabric
