// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/channel_update.hpp"

#include <fmt/ranges.h>

#include <set>
#include <thread>

#include "admin/channels/channel_setup.hpp"
#include "admin/channels/local_network.hpp"
#include "base/check.hpp"
#include "crypto/x509/x509_text.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/config/update_admission.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/orderer/quorum_check.hpp"
#include "fabric/wire/envelopes.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kSettleTime = std::chrono::seconds(3);  // for orderers that have just started to connect
constexpr const char* kOutageHint = "to send the update anyway, add --accept outage";

// The addresses of the next configuration's consenters, by their state.
struct ConsenterSurvey {
  std::vector<std::string> voting, joining, absent, revoked;
};

bool is_revoked_by(const ChannelConfig& current, const ChannelConfig& next, const std::string& identity) {
  const auto accepts = [&](const ChannelConfig& config) {
    const auto known = config.msps->identify(identity);
    return known && (*known)->is_valid();
  };
  return accepts(current) && !accepts(next);
}

// A Raft configuration does not name the identities of consenters, and a stopped orderer cannot report its own.
std::string local_identity_of(const LocalNetwork& network, const ConsenterEntry& consenter) {
  for (const LocalNode& node : network.nodes()) {
    const auto& role = node.settings.orderer;
    if (!role) continue;
    const auto tls = read_tls(*role);
    const auto certificate = tls ? read_identity("", tls->certificate.text) : pass(tls);
    if (!certificate || certificate->key_id != consenter.tls_key) continue;
    if (const auto signer = read_signer(role->msp_id, role->msp_folder)) return signer->identity().serialized;
  }
  return "";
}

// This machine may not reach every consenter, so a consenter votes if any orderer reports that it does.
ConsenterSurvey survey_consenters(LocalNetwork& network, const LocalNode& from, const ChannelConfig& current,
                                  const ChannelConfig& next) {
  ConsenterSurvey survey;
  std::set<std::string, std::less<>> vote_keys, responding;
  for (const ConsenterEntry& one : next.consenters) {
    const auto response = network.voters_at(from, next, one.address);
    if (response || response.error().code != Code::unreachable) responding.insert(one.address);
    if (response) vote_keys.insert(response->vote_keys.begin(), response->vote_keys.end());
    else if (response.error().code == Code::not_supported) vote_keys.emplace(as_text(one.vote_key));
    if (is_revoked_by(current, next, response ? response->identity : local_identity_of(network, one)))
      survey.revoked.push_back(one.address);
  }
  for (const ConsenterEntry& one : next.consenters) {
    const bool is_new = std::ranges::count(current.consenters, one) == 0;
    if (is_new && responding.contains(one.address)) survey.joining.push_back(one.address);
    else if (!is_new && vote_keys.contains(as_text(one.vote_key))) survey.voting.push_back(one.address);
    else survey.absent.push_back(one.address);
  }
  return survey;
}

// What `hanse channel update` checks against the running orderers before it sends an update, without --accept outage.
// A channel without a quorum cannot order the update that would repair it.
//
// Fails with Code::refused if the consenters that vote would not be a quorum of `next`, if `next` rejects the identity
// of an orderer that remains a consenter, or if it has no peer organisation. A new consenter counts if it responds.
// Otherwise returns a warning for the operator, which may be empty.
Result<std::string> check_update_safety(LocalNetwork& network, const LocalNode& from, const ChannelConfig& current,
                                        const ChannelConfig& next) {
  if (next.peers.empty())
    return fail(Risk::outage, "channel {} would have no peer organisation; {}", next.id, kOutageHint);
  const auto orderer_organisations = [](const ChannelConfig& config) {
    return config.tree.channel_group.groups.at(kOrderer).groups;
  };
  const bool keeps_consenters = current.consenters == next.consenters;
  if (keeps_consenters && current.rules == next.rules && orderer_organisations(current) == orderer_organisations(next))
    return "";
  const std::uint64_t quorum = quorum_weight(next.consensus, next.consenters.size());
  for (const auto deadline = std::chrono::steady_clock::now() + kSettleTime;;) {
    const ConsenterSurvey survey = survey_consenters(network, from, current, next);
    if (!survey.revoked.empty())
      return fail(
          Risk::outage,
          "the update revokes the identity of the consenter {}. It would still vote and receive blocks, but peers "
          "would reject the blocks that it signs. Remove it with --remove-consenter, or restart it with a new "
          "certificate first; {}",
          fmt::join(survey.revoked, ", "), kOutageHint);
    if (keeps_consenters || survey.voting.size() >= quorum) return "";
    if (survey.voting.size() + survey.joining.size() >= quorum)
      return fmt::format(
          "warning: the channel's quorum needs {}, so ordering pauses until that orderer has joined with the new "
          "configuration block and has caught up",
          fmt::join(survey.joining, ", "));
    if (std::chrono::steady_clock::now() > deadline)
      return fail(Risk::outage,
                  "channel {} would lose its quorum: it needs {} of {} consenters, and these are unreachable or "
                  "non-voting: {}. Start or remove them, or wait until they resume voting; {}",
                  next.id, quorum, next.consenters.size(), fmt::join(survey.absent, ", "), kOutageHint);
    std::this_thread::sleep_for(std::chrono::milliseconds(250));
  }
}

constexpr std::chrono::milliseconds kTakesEffectWithin = std::chrono::seconds(30),
                                    kConfigPollInterval = std::chrono::milliseconds(20);

Result<void> for_each_assignment(const Assignments& all,
                                 const std::function<Result<void>(const std::string&, const std::string&)>& use) {
  for (const std::string& one : all) {
    const std::size_t at = one.find('=');
    if (at == 0 || at == one.npos) return fail(Code::bad_request, "invalid value '{}': expected MSPID=VALUE", one);
    TRY(use(one.substr(0, at), one.substr(at + 1)));
  }
  return {};
}

// Returns a peer organisation's config group, or null. A newly added group is named after its MSP.
ConfigGroup* group_of(ConfigGroup& root, const ChannelConfig& config, const std::string& msp_id) {
  const Organisation* known = config.organisation(msp_id);
  auto& groups = root.groups.at(kApplication).groups;
  const auto found = groups.find(known ? known->group : msp_id);
  return found == groups.end() ? nullptr : &found->second;
}

// Under Fabric's rules, a certificate in `admincerts` remains an administrator even if it is revoked.
Result<void> remove_invalid_admins(FabricMspConfig& config) {
  if (!config.node_units || !config.node_units->enable) return {};
  const auto msp = TRY(Msp::from(config));
  std::erase_if(config.admins, [&](const std::string& pem) {
    const auto admin = msp.identify(pem);
    return admin && !admin->is_valid();
  });
  return {};
}

// Adds the file's revocation lists that the organisation's CAs have signed; others would have no effect. Each list gets
// its own entry, because Fabric reads only the first list of an entry.
Result<void> revoke(ConfigGroup& root, const std::string& msp_id, const std::string& file) {
  const auto pem = TRY(read_pem_file(file));
  const auto lists = x509::read_revocation_lists(pem);
  if (!lists)
    return fail(Code::bad_config, "{} is not a valid revocation list: expected PEM with -----BEGIN X509 CRL-----",
                file);
  bool is_found = false;
  for (const char* parent : {kApplication, kOrderer})  // an organisation can appear in both
    for (auto& [name, group] : root.groups.at(parent).groups) {
      auto msp = *decode<FabricMspConfig>(decode<MspConfig>(group.values.at("MSP").value)->config);
      if (msp.name != msp_id) continue;
      is_found = true;
      std::string all;
      for (const auto* kind : {&msp.root_certs, &msp.intermediate_certs})
        for (const std::string& one : *kind) all += one + "\n";
      const auto authorities = x509::read_certificates(all);
      bool has_own_list = false;
      for (const x509::CrlHandle& list : *lists) {
        if (!authorities || !x509::signer_of(list.get(), *authorities)) continue;
        has_own_list = true;
        const x509::Bio text(BIO_new(BIO_s_mem()));
        CHECK(PEM_write_bio_X509_CRL(text.get(), list.get()) == 1);
        if (std::ranges::count(msp.revocation_lists, x509::text_of(text)) == 0)
          msp.revocation_lists.push_back(x509::text_of(text));
      }
      if (!has_own_list)
        return fail(Code::bad_config, "{} is not signed by a CA of {} and would have no effect", file, msp_id);
      TRY(remove_invalid_admins(msp));
      set_value(group, "MSP", encode(MspConfig{0, encode(msp)}));
    }
  return is_found ? Result<void>() : fail(Code::not_found, "organisation {} is not in the channel", msp_id);
}

Result<void> change_organisations(ConfigGroup& root, const ChannelConfig& config, const UpdateOptions& options) {
  const auto no_member = [](const std::string& id) {
    return fail(Code::not_found, "{} is not a peer organisation of the channel", id);
  };
  auto& groups = root.groups.at(kApplication).groups;
  for (const std::string& id : options.removed)
    if (const Organisation* one = config.organisation(id); !one || groups.erase(one->group) == 0) return no_member(id);
  TRY(for_each_assignment(options.added, [&](const std::string& id, const std::string& folder) -> Result<void> {
    const auto msp = TRY(check_organisation(read_msp_folder(id, folder), folder));
    if (group_of(root, config, id)) return fail(Code::in_use, "organisation {} is already in the channel", id);
    groups[id] = organisation_group({msp});
    return {};
  }));
  std::map<std::string, AnchorPeers> anchors;
  TRY(for_each_assignment(options.anchors, [&](const std::string& id, const std::string& text) -> Result<void> {
    const auto address = TRY(net::parse_host_port(text));
    if (!group_of(root, config, id)) return no_member(id);
    anchors[id].peers.push_back({address.host, address.port});
    set_value(*group_of(root, config, id), "AnchorPeers", encode(anchors[id]));
    return {};
  }));
  return for_each_assignment(options.revocations,
                             [&](const std::string& id, const std::string& file) { return revoke(root, id, file); });
}

Result<void> change_consenters(ConfigGroup& root, const ChannelConfig& config, const UpdateOptions& options) {
  if (options.added_consenter.empty() && options.removed_consenter.empty()) return {};
  ConfigGroup& orderer = root.groups.at(kOrderer);
  auto all = get_consenters(orderer, config.consensus);
  const std::vector<BftConsenter> before = all;
  const std::uint32_t next_id = std::ranges::max(all, {}, &BftConsenter::id).id + 1;
  const auto address_of = [](const BftConsenter& one) {
    return net::to_text({one.host, static_cast<std::uint16_t>(one.port)});
  };
  std::string addresses;
  for (const BftConsenter& one : all) addresses += (addresses.empty() ? "" : ", ") + address_of(one);
  if (!options.removed_consenter.empty() &&
      std::erase_if(all, [&](const BftConsenter& one) { return address_of(one) == options.removed_consenter; }) == 0)
    return fail(Code::not_found, "no consenter has address {}; the consenters are {}", options.removed_consenter,
                addresses);
  for (const Organisation& one : config.orderers)
    if (Addresses left{one.addresses}; std::erase(left.addresses, options.removed_consenter) > 0)
      set_value(orderer.groups.at(one.group), "Endpoints", encode(left));
  if (!options.added_consenter.empty()) {
    const auto settings = load_settings(options.added_consenter);
    if (settings && !settings->orderer)
      return fail(Code::bad_config, "{} has no [orderer] section", settings_file_in(options.added_consenter));
    auto added = TRY(settings ? consenter_of({options.added_consenter, *settings}, next_id) : pass(settings));
    const std::string address = address_of(added);
    if (std::ranges::count(all, address, address_of) > 0)
      return fail(Code::in_use, "{0} is already a consenter; to replace its keys, add --remove-consenter {0}", address);
    if (const auto old = std::ranges::find(before, address, address_of); old != before.end()) added.id = old->id;
    const auto own = std::ranges::find(config.orderers, added.msp_id, &Organisation::msp_id);
    if (own == config.orderers.end())
      return fail(Code::not_found, "{} is not an orderer organisation of the channel", added.msp_id);
    ConfigGroup& group = orderer.groups.at(own->group);
    Addresses endpoints =
        decode<Addresses>(group.values.contains("Endpoints") ? group.values.at("Endpoints").value : "")
            .value_or(Addresses());
    all.push_back(added);
    endpoints.addresses.push_back(address);
    set_value(group, "Endpoints", encode(endpoints));
  }
  set_consenters(orderer, config.consensus, all);
  return {};
}

Result<ConfigUpdateEnvelope> update_of(const ChannelConfig& config, const UpdateOptions& options) {
  TRY(config.orderable);
  if (!options.from_file.empty()) {
    const auto bytes = read_small_file(options.from_file);
    const auto envelope = bytes ? decode<Envelope>(*bytes) : pass(bytes);
    const auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
    if (bytes && (!payload || payload->channel.type != HeaderType::config_update))
      return fail(Code::bad_encoding,
                  "{} is not a configuration update envelope; create one with --out or `configtxlator proto_encode "
                  "--type common.Envelope`",
                  options.from_file);
    return payload ? decode<ConfigUpdateEnvelope>(payload->data) : pass(payload);
  }
  ConfigGroup root = config.tree.channel_group;
  if (!options.validation.empty()) enable_fabric_rules(root.groups.at(kApplication));
  if (options.enables_fabric_peers) enable_fabric_peers(root);
  TRY(change_organisations(root, config, options));
  TRY(change_consenters(root, config, options));
  if (BatchSize batch = config.batch; options.block_size) {
    batch.max_message_count = *options.block_size;
    set_value(root.groups.at(kOrderer), "BatchSize", encode(batch));
  }
  if (!options.batch_timeout.empty()) {
    TRY(check_batch_timeout(options.batch_timeout));
    set_value(root.groups.at(kOrderer), "BatchTimeout", encode(TextValue{options.batch_timeout}));
  }
  const auto next = TRY(ChannelConfig::from(config.id, {0, root}));
  TRY(check_update_admission(config, *next, wall_ms()));
  const auto update = compute_update(config.id, config.tree.channel_group, root);
  if (!update) return fail(Code::bad_request, "the update changes nothing");
  return ConfigUpdateEnvelope{encode(*update)};
}

// Fabric's rules reject some certificates that the legacy rules accept, and a locked-out administrator cannot undo
// that.
Result<void> check_signers_stay_valid(const std::vector<Signer>& signers, const ChannelConfig& current,
                                      const ChannelConfig& next) {
  if (current.rules == next.rules) return {};
  for (const Signer& signer : signers)
    if (const Identity& own = signer.identity(); is_revoked_by(current, next, own.serialized)) {
      const auto known = next.msps->identify(own.serialized);
      return fail(Risk::outage, "the new validation rules would reject the administrator {} of {} ({}); {}", own.name,
                  own.msp_id, known ? (*known)->problem : known.error().text, kOutageHint);
    }
  return {};
}

// Describes the update for its signer. Fails if the update cannot apply to the current configuration.
Result<std::vector<std::string>> list_changes(const ChannelConfig& config, const ConfigUpdateEnvelope& update,
                                              const UpdateOptions& options) {
  auto lines = preview_update(config, update.config_update);
  if (!lines && options.from_file.empty()) return pass(lines);
  if (!lines)
    return fail(Code::refused, "cannot apply {} to channel {}; it may be out of date or already applied: {}",
                options.from_file, config.id, lines.error().text);
  return lines;
}

Result<Block> query_block(LocalNetwork& network, const LocalNode& peer, const Call& query) {
  const auto bytes = TRY(network.query_peer(peer, query));
  return decode<Block>(bytes);
}

// Returns true if the channel's latest update is the one that `options` ask for, as after an interrupted run.
bool is_latest_update(LocalNetwork& network, const LocalNode& peer, const UpdateOptions& options) {
  const std::string& id = options.channel_id;
  const auto block_at = [&](std::uint64_t number) {
    return query_block(network, peer, {id, "qscc", {"GetBlockByNumber", id, std::to_string(number)}});
  };
  const auto latest = query_block(network, peer, {id, "cscc", {"GetConfigBlock", id}});
  if (!latest || latest->header.number == 0 || !ChannelConfig::from(*latest)) return false;
  const auto parent = block_at(latest->header.number - 1);
  const auto number = parent ? last_config_of(*parent) : pass(parent);
  const auto earlier = number ? block_at(*number) : pass(number);
  const auto previous = earlier ? ChannelConfig::from(*earlier) : pass(earlier);
  const auto wanted = previous ? update_of(**previous, options) : pass(previous);
  const auto outer = open_payload(decode<Envelope>(latest->data->envelopes.front())->payload);
  const auto inner = open_payload(decode<ConfigEnvelope>(outer->data)->last_update.value_or(Envelope()).payload);
  const auto applied = inner ? decode<ConfigUpdateEnvelope>(inner->data) : pass(inner);
  return wanted && applied && wanted->config_update == applied->config_update;
}

// A peer whose organisation is being removed may never receive the block, so a remaining peer is preferred.
const LocalNode& peer_to_watch(const ChannelPeers& peers, const ChannelConfig& next) {
  if (next.organisation(peers.current->settings.peer->msp_id)) return *peers.current;
  for (const LocalNode* peer : peers.members)
    if (next.organisation(peer->settings.peer->msp_id) && peer->is_serving()) return *peer;
  return *peers.current;
}

Result<void> wait_for_config(LocalNetwork& network, const LocalNode& peer, const ChannelConfig& next) {
  const auto deadline = std::chrono::steady_clock::now() + kTakesEffectWithin;
  while (std::chrono::steady_clock::now() < deadline) {
    const auto now = network.config(peer, next.id);
    if (!now && now.error().code == Code::refused) return {};  // the update has ended this administrator's access
    if (now && (*now)->tree == next.tree) return {};
    if (now && (*now)->tree.sequence >= next.tree.sequence)
      return fail(Code::refused, "a concurrent update was committed first; check whether this one is still needed");
    std::this_thread::sleep_for(kConfigPollInterval);
  }
  return fail(Code::timeout,
              "an orderer accepted the update, but {} did not commit it within 30 s; run the command again",
              peer.folder);
}

Result<UpdateOutcome> sign_and_send(LocalNetwork& network, const ChannelPeers& peers, const UpdateOptions& options,
                                    const Notify& warn) {
  const ChannelConfig& config = *peers.config;
  auto update = TRY(update_of(config, options));
  const auto changes = TRY(list_changes(config, update, options));
  const auto signers = TRY(administrators(network, config, options.signers));
  const std::size_t signature_count = add_signatures(update, signers);
  const Signer submitter = TRY(administrator_of(*peers.current->settings.peer));
  ChannelHeader header{HeaderType::config_update, 0, timestamp_at(wall_ms()), options.channel_id};
  if (options.accepted.has(Risk::outage) && options.out_file.empty()) header.extension = kForcedUpdate;
  const Envelope envelope = submitter.envelope(header, encode(update));
  SignatureCache cache;
  const auto next = apply_update(config, envelope, cache);
  // The orderer checks this too, but only after the other organisations have signed.
  if (next) TRY(check_update_admission(config, **next, wall_ms()));
  if (next && !options.accepted.has(Risk::outage)) TRY(check_signers_stay_valid(signers, config, **next));
  if (!options.out_file.empty()) {
    TRY(write_small_file(options.out_file, encode(envelope), kPublicMode));
    return UpdateOutcome{next, changes, signature_count};
  }
  if (!next)
    return fail(Code::refused, "{}; use --out FILE to save the update for other organisations to sign",
                next.error().text);
  const auto warning =
      TRY(options.accepted.has(Risk::outage) ? "" : check_update_safety(network, *peers.current, config, **next));
  if (!warning.empty()) warn(warning);
  TRY(network.broadcast(*peers.current, config, envelope));
  TRY(wait_for_config(network, peer_to_watch(peers, **next), **next));
  return UpdateOutcome{next, changes, signature_count};
}

}  // namespace

Result<std::vector<Signer>> administrators(const LocalNetwork& network, const ChannelConfig& config,
                                           const Assignments& directories) {
  std::vector<Signer> all;
  TRY(for_each_assignment(directories, [&](const std::string& id, const std::string& folder) -> Result<void> {
    const auto signer = TRY(read_signer(id, folder));
    const auto known = config.msps->identify(signer.identity().serialized);
    if (!known || !(*known)->is_valid())
      return fail(Code::refused, "{} is not a valid signer for {}: {}", folder, id,
                  known ? (*known)->problem : known.error().text);
    all.push_back(signer);
    return {};
  }));
  for (const LocalNode& node : network.nodes())
    for (const auto& role : {node.settings.peer, node.settings.orderer})
      if (const auto admin = role ? user_beside(*role, "Admin") : fail(Code::not_found, "none")) all.push_back(*admin);
  return all;
}

std::size_t add_signatures(ConfigUpdateEnvelope& update, const std::vector<Signer>& signers) {
  std::set<std::string> have_signed;
  for (const ConfigSignature& one : update.signatures)
    have_signed.insert(decode<SignatureHeader>(one.signature_header).value_or(SignatureHeader()).creator);
  for (const Signer& signer : signers)
    if (const std::string header = encode(signer.new_header()); have_signed.insert(signer.identity().serialized).second)
      update.signatures.push_back({header, signer.sign({header, update.config_update})});
  return have_signed.size();
}

Result<UpdateOutcome> update_channel(const UpdateOptions& options, const Notify& warn) {
  auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  auto found = network->channel_peers(options.channel_id);
  if (!found && !options.signers.empty()) {
    // A signer need not be allowed to read the channel, if the local administrator is.
    network = TRY(LocalNetwork::open(options.folder));
    if (auto local = network->channel_peers(options.channel_id)) found = std::move(local);
  }
  const auto peers = TRY(std::move(found));
  auto outcome = sign_and_send(*network, peers, options, warn);
  if (outcome || !options.out_file.empty()) return outcome;
  const auto config = network->config(*peers.current, options.channel_id);
  if (!config || !is_latest_update(*network, *peers.current, options)) return outcome;
  return UpdateOutcome{.config = config, .was_already_applied = true};
}

}  // namespace hanse::fabric
