// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The route affiliations. Every stored affiliation has a stored parent.
#include "fabric/ca/call.hpp"

namespace hanse::fabric::ca {
namespace {

// An affiliation with all that is below it.
struct Subtree {
  std::vector<std::string> names;
  std::vector<Identity> identities = {};
};

std::string parent_of(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  return dot == name.npos ? "" : name.substr(0, dot);
}

Json subtree_json(const Call& call, const std::string& root, const Subtree& tree) {
  std::map<std::string, Json> nodes{{root, Json{{"name", root}}}};
  for (const std::string& name : tree.names) nodes[name]["name"] = name;
  for (const Identity& identity : tree.identities)
    if (const auto node = nodes.find(identity.affiliation); node != nodes.end())
      node->second["identities"].push_back(identity_json(identity));
  // A name sorts after its parent, so in reverse order each node is complete before it is moved.
  for (auto node = nodes.rbegin(); node != nodes.rend(); ++node) {
    if (const auto children = node->second.find("affiliations"); children != node->second.end())
      std::reverse(children->begin(), children->end());
    if (const auto parent = nodes.find(parent_of(node->first)); node->first != root && parent != nodes.end())
      parent->second["affiliations"].push_back(std::move(node->second));
  }
  if (!call.settings.name.empty()) nodes[root]["caname"] = call.settings.name;
  return std::move(nodes[root]);
}

Result<std::vector<std::string>> names_within(Call& call, const std::string& scope) {
  return call.within_limit(call.registry.list_affiliations(scope, call.settings.list_max + 1));
}

std::unexpected<Error> unknown_affiliation(const std::string& name) {
  return reject(kNoRow, "Failed to get affiliation: '{:.1024}' does not exist", name);
}

Result<Subtree> find_subtree(Call& call) {
  TRY(check_power(call.caller, kAffiliationManager));
  TRY(check_scope(call.caller, call.target.name));
  Subtree tree{TRY(names_within(call, call.target.name))};
  if (tree.names.empty()) return unknown_affiliation(call.target.name);
  return tree;
}

// Changing an affiliation changes its identities, so the caller must be a registrar for all of them.
Result<Subtree> find_managed_subtree(Call& call) {
  Subtree tree = TRY(find_subtree(call));
  TRY(managed_types(call.caller));
  tree.identities =
      TRY(call.within_limit(call.registry.list_identities(call.target.name, {}, call.settings.list_max + 1)));
  for (const Identity& identity : tree.identities) TRY(check_manages(call.caller, identity));
  return tree;
}

}  // namespace

Result<Json> list_affiliations(Call& call) {
  TRY(check_power(call.caller, kAffiliationManager));
  Subtree tree{TRY(names_within(call, call.caller.affiliation))};
  if (tree.names.empty()) return reject(kNoAffiliations, "No affiliations are configured on the CA");
  // The response starts at the top level, with an unnamed root only if there are several top-level names.
  for (std::string above = parent_of(call.caller.affiliation); !above.empty(); above = parent_of(above))
    tree.names.insert(tree.names.begin(), above);
  const auto top_count = std::ranges::count(tree.names, std::string(), parent_of);
  return subtree_json(call, top_count == 1 ? tree.names.front() : "", tree);
}

Result<Json> get_affiliation(Call& call) {
  const Subtree tree = TRY(find_subtree(call));
  return subtree_json(call, call.target.name, tree);
}

Result<Json> add_affiliation(Call& call) {
  TRY(check_power(call.caller, kAffiliationManager));
  const std::string name = TRY(call.body.text("name"));
  TRY(check_affiliation_name(name, kBadNewAffiliation));
  if (TRY(call.registry.has_affiliation(name))) return reject(kAffiliationExists, "Affiliation already exists");
  TRY(check_scope(call.caller, name));
  const std::string parent = parent_of(name);
  if (!TRY(call.target.flag("force")) && !parent.empty() && !TRY(call.registry.has_affiliation(parent)))
    return unknown_affiliation(parent);
  TRY(call.registry.add_affiliation(name));
  call.subject = name;
  return subtree_json(call, name, {});
}

Result<Json> rename_affiliation(Call& call) {
  Subtree tree = TRY(find_managed_subtree(call));
  const std::string& old_name = call.target.name;
  const std::string new_name = TRY(call.body.text("name"));
  TRY(check_affiliation_name(new_name, kBadAffiliationChange));
  TRY(check_scope(call.caller, new_name));
  if (TRY(call.registry.has_affiliation(new_name))) return reject(kAffiliationExists, "Affiliation already exists");
  if (!TRY(call.target.flag("force")) && !tree.identities.empty())
    return reject(kBadAffiliationChange,
                  "The affiliation '{}' has {} identities. Need to use 'force' to modify them too", old_name,
                  tree.identities.size());
  TRY(call.registry.remove_affiliations(old_name));
  for (std::string& name : tree.names) {
    name.replace(0, old_name.size(), new_name);
    TRY(check_affiliation_name(name, kBadAffiliationChange));
    TRY(call.registry.add_affiliation(name));
  }
  for (Identity& identity : tree.identities) {
    identity.affiliation.replace(0, old_name.size(), new_name);
    set_attribute(identity.attributes, {std::string(kAffiliation), identity.affiliation, true});
    TRY(call.registry.save_identity(identity));
  }
  call.subject = new_name;
  return subtree_json(call, new_name, tree);
}

Result<Json> remove_affiliation(Call& call) {
  const std::string& name = call.target.name;
  if (!call.settings.allows_affiliation_removal) return reject(kUnauthorized, "allow_affiliation_removal is off");
  if (name == call.caller.affiliation) return reject(kUnauthorized, "a caller cannot remove its own affiliation");
  const Subtree tree = TRY(find_managed_subtree(call));
  if (!tree.identities.empty() && !call.settings.allows_identity_removal)
    return reject(kUnauthorized, "'{}' has identities, and allow_identity_removal is off", name);
  if (!TRY(call.target.flag("force")) && (tree.names.size() > 1 || !tree.identities.empty()))
    return reject(kUnauthorized, "'{}' has identities or sub-affiliations, and 'force' is not set", name);
  for (const Identity& identity : tree.identities) TRY(delete_identity(call, identity.id, "affiliationchanged"));
  TRY(call.registry.remove_affiliations(name));
  return subtree_json(call, name, tree);
}

}  // namespace hanse::fabric::ca
