// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#define DEPLOY_JSON_CODEC
#include "apps/deploy/agent/messages.hpp"

#include "apps/deploy/agent/installation.hpp"
#include "apps/deploy/agent/json_codec.hpp"
#include "apps/deploy/agent/rebuild_messages.hpp"
#include "base/hex.hpp"
#include "crypto/suite.hpp"

namespace hanse::encryption {
DEPLOY_FIELDS(KeyService, password_file, vault_url, vault_token_file, vault_ca, pkcs11)
}  // namespace hanse::encryption

namespace hanse::deploy {

DEPLOY_FIELDS(EncryptionSpec, service, cipher)
DEPLOY_MESSAGE(Done, note)
DEPLOY_MESSAGE(Failure, code, text, rpc_code)
DEPLOY_MESSAGE(Text, text)
DEPLOY_MESSAGE(ReleaseInfo, version, protocol, store_formats, is_damaged, features, outbox_format)
DEPLOY_MESSAGE(Record, organisation, kind, release, previous_release, digests, unit_digest, monitoring, ready_paths,
               node, ports, p2p_addresses)
DEPLOY_FIELDS(ProposalState, id, key, text, voters)
DEPLOY_FIELDS(GroupState, node_id, error, block, leads, consensus, sealers, working, observers, answering, governors,
              peer_blocks, open_proposals, key_uri)
DEPLOY_FIELDS(ChannelState, has_peer, has_orderer, has_first_config, genesis, not_ready)
DEPLOY_MESSAGE(ProcessState, record, is_interrupted, awaits_restart, files, certified_keys, unit, is_running,
               is_starting, crashes, is_enabled, running_release, not_ready, problems, groups, connected_peers,
               site_links, channel_margins, unavailable_consenters, channels, unapplied_settings, encryption,
               is_partly_encrypted, runs_outside_unit, version, is_primary, stands_by, is_in_sync, rejection)
DEPLOY_FIELDS(Volume, node_name, has_keys, is_running)
DEPLOY_MESSAGE(HostState, install_directory, data_directory, releases, processes, revision, agent_level, other_volumes)
DEPLOY_FIELDS(ProcessQuery, files, certificates, groups, monitoring, checks_encryption)
DEPLOY_MESSAGE(ObserveRequest, processes, verifies_releases, organisation)
DEPLOY_MESSAGE(LockRequest, owner)
DEPLOY_MESSAGE(RevisionRequest, organisation, revision)
DEPLOY_FIELDS(EnrolledGroup, id, governor, is_sm, key_uri)
DEPLOY_MESSAGE(EnrolRequest, process, chain_id, organisation, address, authority, time_ms, groups, encryption)
DEPLOY_MESSAGE(CertifyRequest, process, key_file, name, is_sm, replaces_key)
DEPLOY_MESSAGE(InstallRequest, process, record, files, unit, restarts, is_rollback, watch_seconds, ready_seconds,
               displaced, companions, encryption, writable_directories, takes_over, leaves_pair, revocations)
DEPLOY_MESSAGE(UninstallRequest, process)
DEPLOY_MESSAGE(JoinRequest, process, genesis)
DEPLOY_MESSAGE(AddGroupRequest, process, genesis, key_group)
DEPLOY_MESSAGE(RecipientRequest, process)
DEPLOY_MESSAGE(SealKeyRequest, process, group, recipient)
DEPLOY_MESSAGE(StoreKeyRequest, process, group, node_id, envelope, key_uri, encryption)
DEPLOY_MESSAGE(UploadRequest, process, name, offset, data)
DEPLOY_MESSAGE(RebuildRequest, process, node_ids, copies_standby, rolled_back_groups, backup_directory, secrets, files,
               encryption)
DEPLOY_MESSAGE(RecoveryReply, lost, statement, view)
DEPLOY_MESSAGE(RecoverRequest, process, group, lost, statements, view, accepts_data_loss)
DEPLOY_FIELDS(GroupRecovery, lost, statements, view)
DEPLOY_MESSAGE(RecoveryFile, groups)
DEPLOY_MESSAGE(CallRequest, process, method, params)
DEPLOY_MESSAGE(PendingChange, target, files, absent_files, unit, was_running, restarts, invocation, ready_paths,
               takes_over, was_enabled, ran_outside_unit)

std::string response_line(const Result<std::string>& json) {
  if (json) return "ok " + *json;
  return "error " + encode(Failure{std::to_underlying(json.error().code), json.error().text, json.error().rpc_code});
}

std::optional<Result<std::string>> parse_response(std::string_view line) {
  if (line.starts_with("ok ")) return Result<std::string>(std::string(line.substr(3)));
  if (!line.starts_with("error ")) return std::nullopt;
  const auto failure = decode<Failure>(line.substr(6));
  if (!failure) return std::nullopt;
  const Error error{.code = static_cast<Code>(failure->code), .text = failure->text, .rpc_code = failure->rpc_code};
  return Result<std::string>(std::unexpected(error));
}

std::string content_digest(std::string_view content) { return to_hex(sha256(as_bytes(content))); }

}  // namespace hanse::deploy
