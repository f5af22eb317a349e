// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/config_update.hpp"

#include <algorithm>
#include <ranges>

#include "base/display/printable.hpp"
#include "fabric/config/config_changes.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// An element of a tree, under a key such as "[Value]  /Channel/Orderer/BatchSize".
struct Element {
  std::uint64_t version = 0;
  std::string mod_policy;
  std::string home;  // the group in which a relative mod_policy is looked up
  const ConfigGroup* group = nullptr;
  const ConfigValue* value = nullptr;
  const ConfigPolicy* policy = nullptr;
};
using Elements = std::map<std::string, Element>;

constexpr const char *kGroup = "[Group]  ", *kValue = "[Value]  ", *kPolicy = "[Policy] ";
constexpr unsigned kDepthMax = 16;

Result<void> check_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '-';
  };
  if (!name.empty() && name.size() <= 249 && name != "." && name != ".." && std::ranges::all_of(name, is_allowed))
    return {};
  return fail(Code::bad_request, "config ID '{:.300}' must be 1 to 249 letters, digits, dots or hyphens",
              printable(name));
}

Result<void> flatten(const ConfigGroup& group, const std::string& path, Elements& all, unsigned depth = 0) {
  if (depth > kDepthMax) return fail(Code::bad_request, "groups are nested more than {} levels deep", kDepthMax);
  all[kGroup + path] = {group.version, group.mod_policy, path, &group};
  for (const auto& [name, value] : group.values) {
    TRY(check_name(name));
    all[fmt::format("{}{}/{}", kValue, path, name)] = {value.version, value.mod_policy, path, nullptr, &value};
  }
  for (const auto& [name, policy] : group.policies) {
    TRY(check_name(name));
    all[fmt::format("{}{}/{}", kPolicy, path, name)] = {policy.version, policy.mod_policy, path,
                                                        nullptr,        nullptr,           &policy};
  }
  for (const auto& [name, below] : group.groups) {
    TRY(check_name(name));
    TRY(flatten(below, fmt::format("{}/{}", path, name), all, depth + 1));
  }
  return {};
}

Result<Elements> elements_of(const ConfigGroup* root) {
  Elements all;
  if (root) TRY(flatten(*root, "/Channel", all));
  return all;
}

// Rebuilds the tree at `path`. `all` must contain every member that its groups list.
ConfigGroup assemble(const Elements& all, const std::string& path) {
  const ConfigGroup& named = *all.at(kGroup + path).group;
  ConfigGroup group{.version = named.version, .mod_policy = named.mod_policy};
  for (const auto& [name, unused] : named.groups) group.groups[name] = assemble(all, fmt::format("{}/{}", path, name));
  for (const auto& [name, unused] : named.values)
    group.values[name] = *all.at(fmt::format("{}{}/{}", kValue, path, name)).value;
  for (const auto& [name, unused] : named.policies)
    group.policies[name] = *all.at(fmt::format("{}{}/{}", kPolicy, path, name)).policy;
  return group;
}

Result<void> check_reads(const Elements& present, const Elements& read) {
  for (const auto& [key, element] : read) {
    const auto found = present.find(key);
    if (found == present.end())
      return fail(Code::bad_request, "existing config does not contain element for {} but was in the read set", key);
    if (found->second.version != element.version)
      return fail(Code::bad_request,
                  "proposed update requires that key {} be at version {}, but it is currently at version {}", key,
                  element.version, found->second.version);
  }
  return {};
}

// Skips policy evaluation if `signers` is null.
Result<void> check_changes(const ChannelConfig& config, const Elements& present, const Elements& changes,
                           const Signers* signers) {
  if (changes.empty()) return fail(Code::bad_request, "delta set was empty -- update would have no effect");
  for (const auto& [key, element] : changes) {
    if (element.mod_policy.empty())
      return fail(Code::bad_request, "invalid mod_policy for element {}: mod_policy not set", key);
    for (const auto part : std::views::split(
             std::string_view(element.mod_policy).substr(element.mod_policy.starts_with('/') ? 1 : 0), '/'))
      if (const auto good = check_name({part.begin(), part.end()}); !good)
        return within("invalid mod_policy for element " + key, good.error());
    const auto found = present.find(key);
    if (found == present.end()) {
      if (element.version == 0) continue;
      return fail(Code::bad_request, "attempted to set key {} to version {}, but key does not exist", key,
                  element.version);
    }
    const Element& old = found->second;
    if (element.version != old.version + 1)
      return fail(Code::bad_request, "attempt to set key {} to version {}, but key is at version {}", key,
                  element.version, old.version);
    const PolicyPtr policy =
        config.policy(old.mod_policy.starts_with('/') ? old.mod_policy : old.home + "/" + old.mod_policy);
    if (!policy)
      return fail(Code::bad_request, "unexpected missing policy {} for item {}", printable(old.mod_policy), key);
    if (const auto good = signers ? policy->check(*signers) : Result<void>(); !good)
      return fail(Code::bad_request, "policy for {} not satisfied: {}", key, good.error().text);
  }
  return {};
}

Result<Signers> signers_of(const ChannelConfig& config, const ConfigUpdateEnvelope& envelope, SignatureCache& cache) {
  if (config.rules == ValidationRules::legacy && envelope.signatures.size() > kSignersMax)
    return fail(Code::bad_request, "more than {} signatures", kSignersMax);
  Signers signers;
  for (const ConfigSignature& one : envelope.signatures)
    if (const auto header = decode_under<SignatureHeader>(config.rules, one.signature_header))
      if (auto signer =
              signer_of(config, cache, header->creator, {one.signature_header, envelope.config_update}, one.signature))
        signers.add(std::move(signer));
  return signers;
}

Result<ConfigGroup> updated_tree(const ChannelConfig& config, std::string_view config_update, const Signers* signers) {
  const auto update = TRY(unmarshal<ConfigUpdate>(config_update, "ConfigUpdate"));
  if (update.channel_id != config.id)
    return fail(Code::bad_request, "ConfigUpdate for channel '{:.300}' but envelope for channel '{}'",
                printable(update.channel_id), config.id);
  auto present = TRY(elements_of(&config.tree.channel_group));
  const auto read = elements_of(update.read_set ? &*update.read_set : nullptr);
  if (!read) return within("error mapping ReadSet", read.error());
  if (const auto good = check_reads(present, *read); !good) return within("error validating ReadSet", good.error());
  const auto written = elements_of(update.write_set ? &*update.write_set : nullptr);
  if (!written) return within("error mapping WriteSet", written.error());
  Elements changes = *written;
  std::erase_if(changes, [&](const auto& one) {
    return read->contains(one.first) && read->at(one.first).version == one.second.version;
  });
  if (const auto good = check_changes(config, present, changes, signers); !good)
    return within("error validating DeltaSet", good.error());
  for (const auto& [key, element] : changes) present[key] = element;
  ConfigGroup tree = assemble(present, "/Channel");
  const auto result = TRY(elements_of(&tree));
  for (const auto& [key, element] : *written)
    if (!result.contains(key))
      return fail(Code::bad_request,
                  "full config did not verify: writeset contained key {} which did not appear in proposed config", key);
  return tree;
}

Result<void> check_msp_ids(const std::vector<Organisation>& before, const std::vector<Organisation>& after,
                           std::string_view kind) {
  for (const Organisation& one : after)
    if (const auto old = std::ranges::find(before, one.group, &Organisation::group);
        old != before.end() && old->msp_id != one.msp_id)
      return fail(Code::bad_request, "{} org {} attempted to change MSP ID from {} to {}", kind, one.group,
                  printable(old->msp_id), printable(one.msp_id));
  return {};
}

// Only one consenter may change at a time, so that a wrong address or certificate leaves a quorum to fix it.
Result<void> check_ordering(const ChannelConfig& config, const ChannelConfig& next) {
  TRY(next.orderable);
  if (next.consensus != config.consensus)
    return fail(Code::bad_request, "cannot change the consensus type of a channel");
  const auto count_new = [](const ChannelConfig& in, const ChannelConfig& other) {
    return std::ranges::count_if(in.consenters, [&](const ConsenterEntry& one) {
      return std::ranges::count(other.consenters, one.vote_key, &ConsenterEntry::vote_key) == 0;
    });
  };
  for (const ConsenterEntry& one : next.consenters)
    if (const auto old = std::ranges::find(config.consenters, one.vote_key, &ConsenterEntry::vote_key);
        old != config.consenters.end() && old->id != one.id)
      return fail(Code::bad_request, "cannot change the ID of consenter {}", old->id);
  if (count_new(next, config) > 1 || count_new(config, next) > 1)
    return fail(Code::bad_request, "update of more than one consenter at a time is not supported");
  return {};
}

template <class Item>
void compare_items(const std::map<std::string, Item>& from, const std::map<std::string, Item>& to,
                   std::map<std::string, Item>& same, std::map<std::string, Item>& changed, bool& has_other_members) {
  has_other_members |= from.size() != to.size();
  for (auto [name, item] : to) {
    const auto old = from.find(name);
    has_other_members |= old == from.end();
    item.version = old == from.end() ? 0 : old->second.version;
    if (old != from.end() && old->second == item) same[name] = {item.version};
    else (changed[name] = item).version += old == from.end() ? 0 : 1;
  }
}

// Returns false if the groups are equal. `from` is null for a new group.
bool compare_groups(const ConfigGroup* from, const ConfigGroup& to, ConfigGroup& read, ConfigGroup& written) {
  const ConfigGroup nothing, &old = from ? *from : nothing;
  ConfigGroup same;
  bool has_other_members = !from || old.groups.size() != to.groups.size() || old.mod_policy != to.mod_policy;
  compare_items(old.values, to.values, same.values, written.values, has_other_members);
  compare_items(old.policies, to.policies, same.policies, written.policies, has_other_members);
  for (const auto& [name, below] : to.groups) {
    const auto found = old.groups.find(name);
    const bool is_new = found == old.groups.end();
    has_other_members |= is_new;
    ConfigGroup read_below, written_below;
    if (!compare_groups(is_new ? nullptr : &found->second, below, read_below, written_below)) {
      same.groups[name] = {found->second.version};
      continue;
    }
    if (!is_new) read.groups[name] = std::move(read_below);
    written.groups[name] = std::move(written_below);
  }
  read.version = written.version = old.version;
  if (!has_other_members) return !written.groups.empty() || !written.values.empty() || !written.policies.empty();
  written.version += from ? 1 : 0;
  written.mod_policy = to.mod_policy;
  for (ConfigGroup* set : {&read, &written}) {
    set->groups.insert(same.groups.begin(), same.groups.end());
    set->values.insert(same.values.begin(), same.values.end());
    set->policies.insert(same.policies.begin(), same.policies.end());
  }
  return true;
}

Result<ConfigPtr> config_after(const ChannelConfig& config, ConfigGroup tree) {
  ConfigPtr next = TRY(ChannelConfig::from(config.id, {config.tree.sequence + 1, std::move(tree)}, config.origin));
  TRY(check_msp_ids(config.peers, next->peers, "application"));
  TRY(check_msp_ids(config.orderers, next->orderers, "orderer"));
  return next;
}

Result<ConfigPtr> apply_update_as_peer(const ChannelConfig& config, const Envelope& update, SignatureCache& cache) {
  const auto payload = open_payload(update.payload);
  const auto envelope =
      payload ? unmarshal<ConfigUpdateEnvelope>(payload->data, "ConfigUpdateEnvelope") : pass(payload);
  if (!envelope) return within("error converting envelope to config update", envelope.error());
  const auto signers = signers_of(config, *envelope, cache);
  auto tree = signers ? updated_tree(config, envelope->config_update, &*signers) : pass(signers);
  if (!tree) return within("error authorizing update", tree.error());
  return config_after(config, std::move(*tree));
}

}  // namespace

Result<ConfigPtr> apply_update(const ChannelConfig& config, const Envelope& update, SignatureCache& cache) {
  ConfigPtr next = TRY(apply_update_as_peer(config, update, cache));
  TRY(check_ordering(config, *next));
  return next;
}

Result<std::vector<std::string>> preview_update(const ChannelConfig& config, std::string_view config_update) {
  auto tree = TRY(updated_tree(config, config_update, nullptr));
  const auto next = TRY(config_after(config, std::move(tree)));
  TRY(check_ordering(config, *next));
  return describe_changes(config.tree.channel_group, next->tree.channel_group);
}

Result<ConfigPtr> next_config(const ChannelConfig& config, std::string_view config_envelope, SignatureCache& cache) {
  ConfigPtr next = TRY(next_peer_config(config, config_envelope, cache));
  TRY(check_ordering(config, *next));
  return next;
}

Result<ConfigPtr> next_peer_config(const ChannelConfig& config, std::string_view config_envelope,
                                   SignatureCache& cache) {
  const auto envelope = TRY(unmarshal<ConfigEnvelope>(config_envelope, "ConfigEnvelope"));
  if (envelope.config.sequence != config.tree.sequence + 1)
    return fail(Code::bad_request, "config currently at sequence {}, cannot validate config at sequence {}",
                config.tree.sequence, envelope.config.sequence);
  auto next = apply_update_as_peer(config, envelope.last_update.value_or(Envelope()), cache);
  if (next && (*next)->tree != envelope.config)
    return fail(Code::bad_request, "ConfigEnvelope LastUpdate did not produce the supplied config result");
  return next;
}

std::optional<ConfigUpdate> compute_update(const std::string& channel_id, const ConfigGroup& from,
                                           const ConfigGroup& to) {
  ConfigGroup read, written;
  if (!compare_groups(&from, to, read, written)) return std::nullopt;
  return ConfigUpdate{channel_id, std::move(read), std::move(written)};
}

}  // namespace hanse::fabric
