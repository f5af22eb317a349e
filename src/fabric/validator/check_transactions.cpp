// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/check_transactions.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/display/printable.hpp"
#include "base/hex.hpp"
#include "fabric/validator/record_results.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

using enum ValidationCode;

constexpr std::size_t kNameBytesMax = 256;  // Limits the names stored in an outcome.

std::string shown(std::string_view text) { return printable(text.substr(0, kNameBytesMax)); }

// A transaction between its two passes, while its signatures are checked with those of the others.
struct Opened {
  OpenedPayload payload;
  ActionPayload action;
  std::optional<std::string> action_problem;
  std::vector<IdentityPtr> signers;  // the creator, then the endorsers that are known
  std::size_t first_check = 0;
  std::string unsupported_endorser;  // Why the signature of an Idemix endorser could not be checked.
};

Result<ActionPayload> action_of(const OpenedPayload& payload, ValidationRules rules) {
  const auto transaction = TRY(unmarshal_under<TransactionActions>(rules, payload.data, "Transaction"));
  if (transaction.actions.size() != 1)
    return fail(Code::bad_request, "the transaction has {} actions; expected one", transaction.actions.size());
  const TransactionAction& only = transaction.actions.front();
  const auto signer = decode_under<SignatureHeader>(rules, only.header);
  if (!signer || signer->nonce.empty() || signer->creator.empty())
    return fail(Code::bad_request, "the action has no creator or nonce");
  auto action = unmarshal_under<ActionPayload>(rules, only.payload, "ChaincodeActionPayload");
  if (!action) return action;
  if (!action->action) return fail(Code::bad_request, "the transaction has no endorsed action");
  if (rules == ValidationRules::fabric && action->proposal_payload.empty())
    return fail(Code::bad_request, "the transaction has no proposal payload");
  const auto response =
      TRY(unmarshal_under<ResponsePayload>(rules, action->action->response_payload, "ProposalResponsePayload"));
  if (response.proposal_hash !=
      proposal_hash_of({payload.header.channel_header, only.header}, action->proposal_payload))
    return fail(Code::bad_request, "the endorsements are for a different proposal");
  return action;
}

void add_endorsers(const ChannelConfig& config, Opened& opened, std::vector<SignatureCheck>& checks) {
  const auto& [response, endorsements] = *opened.action.action;
  const std::size_t count_max = config.rules == ValidationRules::legacy ? kSignersMax : endorsements.size();
  for (const Endorsement& one : std::span(endorsements).first(std::min(endorsements.size(), count_max))) {
    const auto endorser = config.msps->identify(one.endorser);
    if (!endorser && endorser.error().code == Code::not_supported) opened.unsupported_endorser = endorser.error().text;
    if (!endorser) continue;
    opened.signers.push_back(*endorser);
    checks.emplace_back(**endorser, MessageParts{response, one.endorser}, one.signature);
  }
}

bool open_transaction(const std::string& bytes, const ChannelConfig& config, Opened& opened, CheckedTransaction& tx,
                      std::vector<SignatureCheck>& checks) {
  const ValidationRules rules = config.rules;
  const auto envelope = decode_under<Envelope>(rules, bytes);
  if (!envelope) return tx.reject(invalid_other_reason, "malformed envelope");
  auto payload = open_payload(envelope->payload, rules);
  if (rules == ValidationRules::fabric)
    tx.indexed_id =
        payload && !payload->channel.tx_id.empty() ? payload->channel.tx_id : indexed_tx_id(envelope->payload);
  if (!payload)
    return tx.reject(decode_under<Payload>(rules, envelope->payload) ? bad_common_header : bad_payload,
                     payload.error().text);
  const auto& [header, channel, signer, data] = opened.payload = std::move(*payload);
  tx.outcome.tx_id = shown(channel.tx_id);
  if (rules == ValidationRules::legacy) tx.indexed_id = tx.outcome.tx_id;
  tx.outcome.type = channel.type;
  tx.timestamp = channel.timestamp.value_or(Timestamp());
  tx.outcome.time_s = tx.timestamp.seconds;
  if (channel.type != HeaderType::endorser_transaction && channel.type != HeaderType::config &&
      channel.type != HeaderType::config_update)
    return tx.reject(bad_common_header, "unsupported header type " + name_of(channel.type));
  if (channel.epoch != 0 || signer.nonce.empty() || signer.creator.empty())
    return tx.reject(bad_common_header, "the header has a non-zero epoch, or no nonce or creator");
  // Fabric looks for the creator in the channel that the header names.
  if (rules == ValidationRules::fabric && channel.channel_id != config.id)
    return tx.reject(bad_creator_signature, "the transaction is for channel " + shown(channel.channel_id));
  const auto creator = config.msps->identify(signer.creator);
  if (!creator && creator.error().code == Code::not_supported) tx.unsupported = "its creator's " + creator.error().text;
  if (!creator || !(*creator)->is_valid())
    return tx.reject(bad_creator_signature,
                     "the creator is not a channel member: " + (creator ? (*creator)->problem : creator.error().text));
  tx.outcome.creator = shown((*creator)->msp_id + " " + (*creator)->name);
  opened.first_check = checks.size();
  opened.signers.push_back(*creator);
  checks.emplace_back(**creator, MessageParts{envelope->payload}, envelope->signature);
  auto action = channel.type == HeaderType::endorser_transaction ? action_of(opened.payload, rules)
                                                                 : ActionPayload{"", EndorsedAction()};
  if (!action) {
    opened.action_problem = action.error().text;
    return true;
  }
  opened.action = std::move(*action);
  add_endorsers(config, opened, checks);
  return true;
}

// Returns why this peer cannot tell how Fabric validates writes to the chaincode, or "" if it can. A channel that began
// under Hanse may have a stored definition with a plugin, and must not halt for it.
std::string why_unsupported(const std::string& chaincode, const ChannelState& state, RowReader& reader) {
  const Definition* definition = state.definitions->find(chaincode);
  if (!definition && reader.state(legacy_key(chaincode)))
    return fmt::format("chaincode {} is defined by lscc, which is not supported", shown(chaincode));
  if (!definition || chaincode == kLifecycle || state.config->origin == Origin::hanse) return "";
  const std::string& plugin = definition->committed.validation_plugin;
  if (plugin == "vscc") return "";
  return fmt::format("chaincode {} uses the validation plugin '{}', which is not supported", shown(chaincode),
                     shown(plugin));
}

void find_unsupported_chaincode(const ChannelState& state, RowReader& reader, CheckedTransaction& tx) {
  std::string_view checked = tx.outcome.chaincode;
  tx.unsupported = why_unsupported(tx.outcome.chaincode, state, reader);
  for (const RecordedWrite& write : tx.writes) {
    const std::string& chaincode = write.key.scope.chaincode;
    if (tx.unsupported.empty() && chaincode != checked) tx.unsupported = why_unsupported(chaincode, state, reader);
    checked = chaincode;
  }
}

// A write must satisfy the key's policy, else its collection's, else its chaincode's. If the invoked chaincode
// writes nothing, its policy still applies.
bool check_policies(const ChannelState& state, const Signers& endorsers, CheckedTransaction& tx) {
  const Definitions& definitions = *state.definitions;
  const auto satisfies = [&](const Policy* policy, const auto& whose) {
    if (policy && policy->is_satisfied_by(endorsers)) return true;
    return tx.reject(endorsement_policy_failure, fmt::format("{} requires {}, but the endorsers are [{}]", whose(),
                                                             policy ? policy->text() : "an unreadable policy",
                                                             fmt::join(tx.outcome.endorsers, ", ")));
  };
  std::set<std::string_view> key_policies;
  std::set<Scope> scopes;
  bool writes_own = false;
  for (const RecordedWrite& write : tx.writes) {
    const Scope& scope = write.key.scope;
    writes_own |= scope.chaincode == tx.outcome.chaincode;
    if (!definitions.find(scope.chaincode))
      return tx.reject(invalid_chaincode, "the chaincode " + shown(scope.chaincode) + " is not defined");
    const Collection* collection = scope.is_private() ? definitions.find(scope) : nullptr;
    if (scope.is_private() && !collection)
      return tx.reject(endorsement_policy_failure, "the collection " + shown(scope.collection) + " is not defined");
    const std::string_view own = key_policy_of(write.committed);
    if (own.empty()) {
      scopes.insert(collection && collection->endorsement ? scope : Scope{scope.chaincode});
    } else if (key_policies.insert(own).second) {
      const auto envelope = decode_under<SignaturePolicyEnvelope>(state.config->rules, own);
      const auto policy = envelope ? Policy::from(*envelope) : pass(envelope);
      if (!satisfies(policy ? &*policy : nullptr, [&] { return describe_key(write.key); })) return false;
    }
  }
  if (!writes_own) scopes.insert({tx.outcome.chaincode});
  return std::ranges::all_of(scopes, [&](const Scope& scope) {
    if (scope.is_private())
      return satisfies(definitions.find(scope)->endorsement->get(),
                       [&] { return "the collection " + scope.collection; });
    return satisfies(definitions.find(scope.chaincode)->endorsement.get(),
                     [&] { return "the chaincode " + scope.chaincode; });
  });
}

std::string function_in(const std::string& proposal_payload) {
  const auto payload = decode<ProposalPayload>(proposal_payload);
  const auto invocation = payload ? decode<InvocationSpec>(payload->input) : pass(payload);
  const bool has_one =
      invocation && invocation->spec && invocation->spec->input && !invocation->spec->input->args.empty();
  return has_one ? shown(invocation->spec->input->args.front()) : "";
}

bool check_action(const Opened& opened, const Signers& endorsers, const ChannelState& state, RowReader& reader,
                  CheckedTransaction& tx) {
  const ValidationRules rules = state.config->rules;
  const auto extension = decode_under<HeaderExtension>(rules, opened.payload.channel.extension);
  if (!extension) return tx.reject(bad_header_extension, "malformed header extension");
  const std::string answer = decode_under<ResponsePayload>(rules, opened.action.action->response_payload)->action;
  const auto action = decode_under<ChaincodeAction>(rules, answer);
  if (answer.empty() || !action) return tx.reject(bad_response_payload, "malformed chaincode response");
  auto results = decode_results(action->results, rules);
  if (!results ||
      (rules == ValidationRules::fabric && !std::ranges::all_of(*results, &DecodedNamespace::is_well_formed)))
    return tx.reject(bad_rwset, "malformed read-write set");
  if (!extension->chaincode || !action->chaincode) return tx.reject(invalid_other_reason, "missing chaincode ID");
  const std::string& name = extension->chaincode->name;
  tx.outcome.chaincode = name;
  tx.outcome.function = function_in(opened.action.proposal_payload);
  if (name.empty() || name != action->chaincode->name || action->chaincode->version.empty())
    return tx.reject(invalid_chaincode, "the header and response name different chaincodes, or the version is missing");
  if (!action->event.empty()) {
    auto event = decode_under<ChaincodeEvent>(rules, action->event);
    if (!event || event->chaincode != name)
      return tx.reject(invalid_other_reason, "the event belongs to a different chaincode");
    tx.outcome.event = std::move(*event);
  }
  if (!record_results(std::move(*results), state, reader, tx)) return false;
  if (rules == ValidationRules::fabric && tx.unsupported.empty()) find_unsupported_chaincode(state, reader, tx);
  if (!state.definitions->find(name))
    return tx.reject(invalid_chaincode, "the chaincode " + shown(name) + " is not defined");
  if (check_policies(state, endorsers, tx)) return true;
  if (!opened.unsupported_endorser.empty()) tx.unsupported = "an endorser's " + opened.unsupported_endorser;
  return false;
}

bool check_signed(Opened& opened, std::span<const SignatureCheck> checks, const ChannelState& state, RowReader& reader,
                  CheckedTransaction& tx) {
  const ChannelHeader& channel = opened.payload.channel;
  if (!*checks[0].is_valid) return tx.reject(bad_creator_signature, "invalid creator signature");
  if (channel.type == HeaderType::config_update)
    return tx.reject(unsupported_tx_payload, "a config update cannot be committed as a transaction");
  if (channel.type == HeaderType::config) {
    tx.config = std::move(opened.payload.data);
    return true;
  }
  if (channel.tx_id != tx_id_of(opened.payload.signer))
    return tx.reject(bad_proposal_txid, "the transaction ID does not match its nonce and creator");
  if (opened.action_problem) return tx.reject(invalid_endorser_transaction, *opened.action_problem);
  if (channel.channel_id != state.config->id)
    return tx.reject(target_chain_not_found, "the transaction is for channel " + shown(channel.channel_id));
  if (tx.is_in_ledger) return tx.reject(duplicate_txid, "the transaction ID is already used in an earlier block");
  if (!state.config->has_v2_lifecycle())
    tx.unsupported = "the channel lacks the Application capability V2_0, and Fabric 1's validation is not supported";
  Signers endorsers;
  for (std::size_t i = 1; i < opened.signers.size(); ++i) {
    const Identity& one = *opened.signers[i];
    if (*checks[i].is_valid) endorsers.add(opened.signers[i]);
    if (i > kSignersMax) continue;  // The outcome lists only so many.
    const std::string_view problem =
        *checks[i].is_valid ? std::string_view(one.problem) : "invalid endorsement signature";
    tx.outcome.endorsers.push_back(shown(problem.empty() ? one.msp_id + " " + one.name
                                                         : fmt::format("{} {} ({})", one.msp_id, one.name, problem)));
  }
  return check_action(opened, endorsers, state, reader, tx);
}

}  // namespace

bool CheckedTransaction::reject(ValidationCode code, std::string reason) {
  outcome.code = code;
  outcome.reason = std::move(reason);
  return false;
}

std::string describe_key(const StateKey& key) {
  const std::string name = shown(key.key), chaincode = shown(key.scope.chaincode);
  if (key.scope.is_private())
    return fmt::format("the key with hash {:.16}… in collection {} of {}", to_hex(as_bytes(key.key)),
                       shown(key.scope.collection), chaincode);
  if (key.key.size() <= kNameBytesMax) return fmt::format("key \"{}\" of {}", name, chaincode);
  return fmt::format("key \"{}…\" with hash {:.16}… of {}", name, to_hex(sha256_of({key.key})), chaincode);
}

LedgerChecks open_transactions(std::span<const std::string> envelopes, const ChannelConfig& config,
                               SignatureCache& cache, std::span<CheckedTransaction> out) {
  std::vector<Opened> opened(envelopes.size());
  std::vector<SignatureCheck> checks;
  for (std::size_t i = 0; i < envelopes.size(); ++i) open_transaction(envelopes[i], config, opened[i], out[i], checks);
  cache.check(checks);
  return [opened = std::move(opened), checks = std::move(checks), out](const ChannelState& channel) mutable {
    RowReader reader(*channel.view);
    for (std::size_t i = 0; i < out.size(); ++i) {
      out[i].is_in_ledger = reader.find_tx(out[i].indexed_id).has_value();
      if (out[i].is_valid())
        check_signed(opened[i], std::span(checks).subspan(opened[i].first_check), channel, reader, out[i]);
    }
    return reader.status();
  };
}

Result<void> check_transactions(std::span<const std::string> envelopes, const ChannelState& channel,
                                SignatureCache& cache, std::span<CheckedTransaction> out) {
  return open_transactions(envelopes, *channel.config, cache, out)(channel);
}

}  // namespace hanse::fabric
