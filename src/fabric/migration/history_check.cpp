// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/history_check.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/lifecycle/package.hpp"
#include "fabric/lifecycle/records.hpp"
#include "fabric/validator/commit_summary.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kObstaclesMax = 1000;
constexpr std::string_view kFieldsPrefix = "namespaces/fields/";
constexpr const char* kMoveOffIdemix = "give the organisation's clients X.509 identities";
constexpr const char* kMoveOffPlugin =
    "move the plugin's rules into the chaincode or its policy, and commit a definition without plugins";
constexpr const char* kMoveOffLscc = "define the chaincode with `peer lifecycle chaincode`";
constexpr const char* kEnableV2 = "enable the Application capability V2_0 or V2_5";

std::string short_name(std::string_view name) { return printable(name.substr(0, 256)); }

bool is_idemix(const ConfigGroup& organisation) {
  const auto msp = organisation.values.find("MSP");
  return msp != organisation.values.end() && decode<MspConfig>(msp->second.value).value_or(MspConfig()).type != 0;
}

}  // namespace

std::string envelope_limit_warning(const BatchSize& batch) {
  if (batch.absolute_max_bytes <= kOrderedEnvelopeBytesMax) return "";
  return fmt::format("the channel's AbsoluteMaxBytes is {}, but Hanse's orderers reject transactions above {} MiB",
                     batch.absolute_max_bytes, kOrderedEnvelopeBytesMax >> 20);
}

void HistoryCheck::add_obstacle(std::string kind, const std::string& what, std::string remedy) {
  if (obstacles_.size() >= kObstaclesMax && !obstacles_.contains(what)) return;
  Obstacle& obstacle = obstacles_[what];
  obstacle = {std::move(kind), std::move(remedy), obstacle.count + 1, block_};
}

void HistoryCheck::add_block(const Block& block) {
  block_ = block.header.number;
  if (!first_block_) first_block_ = block_;
  if (!block.data) return;
  const std::vector<std::string>& envelopes = block.data->envelopes;
  std::string codes = summary_in(block).codes;
  codes.resize(envelopes.size(), static_cast<char>(ValidationCode::valid));
  if (envelopes.size() == 1 && codes.front() == static_cast<char>(ValidationCode::valid)) add_config(block);
  for (std::size_t i = 0; i < envelopes.size(); ++i)
    add_transaction(envelopes[i], static_cast<ValidationCode>(static_cast<std::uint8_t>(codes[i])));
}

void HistoryCheck::add_config(const Block& block) {
  const auto payload = open_committed_payload(decode_committed<Envelope>(block.data->envelopes.front()).payload);
  if (!payload || payload->channel.type != HeaderType::config) return;
  const auto config = ChannelConfig::from(block, Origin::fabric);
  config_ = config.value_or(nullptr);
  if (!config)
    add_obstacle("configuration", fmt::format("configuration(s) that Hanse rejects ({})", config.error().text),
                 "correct the channel's configuration if it still has this fault");
}

void HistoryCheck::add_transaction(const std::string& envelope, ValidationCode code) {
  oversized_count_ += envelope.size() > kOrderedEnvelopeBytesMax ? 1 : 0;
  const auto payload = open_committed_payload(decode_committed<Envelope>(envelope).payload);
  if (!payload || payload->channel.type != HeaderType::endorser_transaction) return;
  const bool is_valid = code == ValidationCode::valid;
  invalid_write_set_count_ += code == ValidationCode::invalid_writeset ? 1 : 0;
  check_identity(payload->signer.creator, is_valid);
  if (config_ && !config_->has_v2_lifecycle())
    add_obstacle("capability", "transaction(s) that were validated by Fabric 1's rules", kEnableV2);
  const auto actions = decode_committed<TransactionActions>(payload->data).actions;
  const auto endorsed = actions.empty() ? std::nullopt : decode_committed<ActionPayload>(actions[0].payload).action;
  if (!endorsed) return;
  for (const Endorsement& endorsement : endorsed->endorsements) check_identity(endorsement.endorser, false);
  const auto action =
      decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(endorsed->response_payload).action);
  const std::string invoked = action.chaincode ? action.chaincode->name : "";
  check_chaincode(invoked);
  for (const NamespaceSet& one : decode_committed<ReadWriteSet>(action.results).namespaces) {
    if (one.name != invoked && !decode_committed<KeySet>(one.set).writes.empty()) check_chaincode(one.name);
    if (is_valid) add_definitions(one);
    if (is_valid && couchdb_) couchdb_->add_writes(one);
  }
}

void HistoryCheck::check_identity(const std::string& serialized, bool is_accepted_creator) {
  if (!config_) return;
  const auto identity = config_->msps->identify(serialized);
  if (identity && (*identity)->is_valid()) return;
  const std::string msp_id = short_name(decode_committed<SerializedIdentity>(serialized).msp_id);
  if (!identity && identity.error().code == Code::not_supported)
    add_obstacle("idemix", fmt::format("signature(s) by Idemix identities of {}", msp_id), kMoveOffIdemix);
  else if (is_accepted_creator)
    add_obstacle("identity",
                 fmt::format("transaction(s) from an identity of {} that Hanse rejects ({})", msp_id,
                             identity ? (*identity)->problem : identity.error().text),
                 "issue those clients new certificates with P-256 keys");
}

void HistoryCheck::check_chaincode(const std::string& name) {
  const auto defined = definitions_.find(name);
  if (defined == definitions_.end() && legacy_definitions_.contains(name))
    add_obstacle("lscc", fmt::format("transaction(s) for chaincode {} while lscc defined it", short_name(name)),
                 kMoveOffLscc);
  if (defined != definitions_.end() && defined->second.validation != "vscc")
    add_obstacle("plugin",
                 fmt::format("transaction(s) for chaincode {} that the plugin '{}' validated", short_name(name),
                             short_name(defined->second.validation)),
                 kMoveOffPlugin);
}

void HistoryCheck::add_definitions(const NamespaceSet& writes) {
  if (writes.name != kLifecycle && writes.name != "lscc") return;
  for (const KeyWrite& write : decode_committed<KeySet>(writes.set).writes) {
    if (writes.name != kLifecycle) {
      if (!write.key.contains('~')) legacy_definitions_.insert(write.key);  // The other keys hold collections.
      continue;
    }
    const std::size_t slash = write.key.rfind('/');
    if (!write.key.starts_with(kFieldsPrefix) || slash < kFieldsPrefix.size()) continue;
    Plugins& plugins = definitions_[write.key.substr(kFieldsPrefix.size(), slash - kFieldsPrefix.size())];
    const std::string value = decode<StateData>(write.value).value_or(StateData()).bytes.value_or("");
    if (write.key.ends_with("/EndorsementInfo"))
      plugins.endorsement = decode<EndorsementInfo>(value).value_or(EndorsementInfo()).plugin;
    if (write.key.ends_with("/ValidationInfo"))
      plugins.validation = decode<ValidationInfo>(value).value_or(ValidationInfo()).plugin;
  }
}

void HistoryCheck::add_package(const std::string& name, std::string_view bytes, bool can_build) {
  const auto raw = open_raw_package(bytes);
  const auto code = raw ? unpack(raw->code_archive) : pass(raw);
  const auto indexes = code ? indexes_in(*code) : pass(code);
  if (indexes && couchdb_) couchdb_->add_package(raw->package.id, *indexes);
  if (!indexes)
    package_findings_.push_back(
        {"package", false, fmt::format("package {} cannot be installed: {}", printable(name), indexes.error().text),
         "correct the package, then install and approve it"});
  else if (!can_build && raw->package.type != "ccaas" && raw->package.type != "external")
    package_findings_.push_back(
        {"package", false,
         fmt::format("package {} has the type {}, and Hanse does not build chaincode with Docker", printable(name),
                     short_name(raw->package.type)),
         "set [chaincode] build = true, add an external builder, or run the chaincode as a service"});
}

void HistoryCheck::add_definition_findings(std::vector<MigrationFinding>& all) const {
  for (const auto& [name, plugins] : definitions_) {
    if (plugins.validation != "vscc")
      all.push_back({"plugin", true,
                     fmt::format("chaincode {} is defined with the validation plugin '{}'", short_name(name),
                                 short_name(plugins.validation)),
                     kMoveOffPlugin});
    if (plugins.endorsement != "escc")
      all.push_back({"plugin", false,
                     fmt::format("chaincode {} is defined with the endorsement plugin '{}', which Hanse does not run",
                                 short_name(name), short_name(plugins.endorsement)),
                     kMoveOffPlugin});
  }
  for (const std::string& name : legacy_definitions_)
    if (!definitions_.contains(name))
      all.push_back(
          {"lscc", true, fmt::format("chaincode {} is defined only by lscc", short_name(name)), kMoveOffLscc});
}

void HistoryCheck::add_config_findings(std::vector<MigrationFinding>& all) const {
  if (!config_) return;
  for (const auto& [name, organisation] : config_->tree.channel_group.groups.at(kApplication).groups)
    if (is_idemix(organisation))
      all.push_back(
          {"idemix", false,
           fmt::format("{} uses Idemix; a Hanse peer halts on any transaction from its clients", short_name(name)),
           fmt::format("{}, and remove the organisation from the channel", kMoveOffIdemix)});
  if (!config_->has_v2_lifecycle())
    all.push_back({"capability", true, "the channel still uses Fabric 1's validation rules", kEnableV2});
  if (const std::string warning = envelope_limit_warning(config_->batch); !warning.empty())
    all.push_back({"ordering", false, fmt::format("{}; the ledger has {} of that size", warning, oversized_count_),
                   "keep Fabric's orderers if clients need larger transactions"});
  if (!config_->orderable)
    all.push_back({"ordering", false, "Hanse's orderers cannot run this channel: " + config_->orderable.error().text,
                   "keep Fabric's orderers, or change the configuration before you replace them"});
}

std::vector<MigrationFinding> HistoryCheck::findings() const {
  std::vector<MigrationFinding> all = package_findings_;
  for (const auto& [what, obstacle] : obstacles_)
    all.push_back(
        {obstacle.kind, true,
         fmt::format("the ledger has {} {}, most recently in block {}", obstacle.count, what, obstacle.last_block),
         fmt::format("{}; then join with a snapshot of block {} or later", obstacle.remedy, obstacle.last_block)});
  add_definition_findings(all);
  add_config_findings(all);
  if (invalid_write_set_count_ > 0 && !couchdb_)
    all.push_back(
        {"couchdb", true,
         fmt::format("{} transaction(s) are INVALID_WRITESET, a result that depends on the state database",
                     invalid_write_set_count_),
         "if the Fabric peers use CouchDB, set [peer] couchdb_rules and couchdb_reads before the peer joins"});
  if (couchdb_) std::ranges::move(couchdb_->findings(), std::back_inserter(all));
  if (first_block_ > 0U)
    all.push_back(
        {"configuration", false,
         fmt::format("the source starts at block {}, so earlier configurations and definitions were not checked",
                     *first_block_),
         "check a peer that has all blocks, if there is one"});
  std::ranges::stable_partition(all, &MigrationFinding::is_blocker);
  return all;
}

}  // namespace hanse::fabric
