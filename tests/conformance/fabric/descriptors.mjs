#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the structs and enums of src/fabric/wire with @hyperledger/fabric-protos: the number, name, type and
// cardinality of every field. protoc copies each field's declaration into a comment of the generated code.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { requirePackages } from '../../e2e/harness/npm.mjs';

// The messages that a struct encodes. Not listed: structs with Fabric's name, and those reached through a field.
const kMessages = new Map(Object.entries({
  Acls: 'protos.ACLs',
  ActionPayload: 'protos.ChaincodeActionPayload',
  Addresses: 'common.OrdererAddresses',
  ApplicationPolicy: 'protos.ApplicationPolicy',
  BftConsenters: 'common.Orderers',
  BlockMetadata: 'common.BlockMetadata',
  ChaincodeProposal: 'protos.Proposal',
  ChannelList: 'protos.ChannelQueryResponse',
  CommitReadiness: 'lifecycle.CheckCommitReadinessResult',
  DefinitionArgs: `lifecycle.ApproveChaincodeDefinitionForMyOrgArgs lifecycle.CheckCommitReadinessArgs
    lifecycle.CommitChaincodeDefinitionArgs`,
  DefinitionName: 'lifecycle.QueryApprovedChaincodeDefinitionArgs lifecycle.QueryChaincodeDefinitionArgs',
  DiscoveryRequest: 'discovery.Request',
  DiscoveryResponse: 'discovery.Response',
  EndorsementInfo: 'lifecycle.ChaincodeEndorsementInfo',
  EventsRequest: 'gateway.ChaincodeEventsRequest',
  EventsResponse: 'gateway.ChaincodeEventsResponse',
  GossipMessage: 'gossip.GossipMessage',
  HashedSet: 'kvrwset.HashedRWSet',
  HeaderExtension: 'protos.ChaincodeHeaderExtension',
  InstalledChaincodes: 'lifecycle.QueryInstalledChaincodesResult',
  InvocationSpec: 'protos.ChaincodeInvocationSpec',
  KeyRequest: `protos.GetState protos.DelState protos.GetStateMetadata protos.PurgePrivateState
    protos.GetHistoryForKey protos.QueryStateNext protos.QueryStateClose`,
  KeySet: 'kvrwset.KVRWSet',
  KeyValue: 'queryresult.KV',
  KeysRequest: 'protos.GetStateMultiple',
  ListedDefinitions: 'lifecycle.QueryChaincodeDefinitionsResult lifecycle.QueryApprovedChaincodeDefinitionsResult',
  MetadataEntries: 'protos.StateMetadataResult',
  NumberValue: 'common.BlockDataHashingStructure',
  Page: 'protos.QueryMetadata protos.QueryResponseMetadata',
  ProposalPayload: 'protos.ChaincodeProposalPayload',
  ProposalRequest: 'gateway.EndorseRequest gateway.EvaluateRequest',
  'QueriedDefinition<Approvals>': 'lifecycle.QueryChaincodeDefinitionResult',
  'QueriedDefinition<ChaincodeSource>': 'lifecycle.QueryApprovedChaincodeDefinitionResult',
  QueryRequest: 'protos.GetQueryResult',
  RaftMetadata: 'etcdraft.ConfigMetadata',
  RangeRequest: 'protos.GetStateByRange',
  ReadWriteSet: 'rwset.TxReadWriteSet',
  ResponsePayload: 'protos.ProposalResponsePayload',
  RpcStatus: 'google.rpc.Status',
  ShimAbilities: 'protos.ChaincodeAdditionalParams',
  ShimMessage: 'protos.ChaincodeMessage',
  SignedDiscoveryRequest: 'discovery.SignedRequest',
  SignedRequest: 'gateway.SignedCommitStatusRequest gateway.SignedChaincodeEventsRequest',
  StateMetadata: 'lifecycle.StateMetadata',
  SubmitRequest: 'gateway.SubmitRequest',
  TextList: 'protos.GetStateMultipleResult',
  TextValue: 'common.HashingAlgorithm orderer.BatchTimeout',
  TransactionActions: 'protos.Transaction',
  ValidationInfo: 'lifecycle.ChaincodeValidationInfo',
  WriteRecord: 'protos.PutState protos.PutStateMetadata',
  WriteRecords: 'protos.WriteBatchState',
}));

const kEnums = new Map(Object.entries({
  HeaderType: 'common.HeaderType',
  PrincipalKind: 'common.MSPPrincipal.Classification',
  Role: 'common.MSPRole.MSPRoleType',
  ShimType: 'protos.ChaincodeMessage.Type',
  Status: 'common.Status',
  ValidationCode: 'protos.TxValidationCode',
}));

// Members and enumerators that do not have Fabric's name, as Struct.ours=theirs.
const kRenamed = `
  Acls.policies=acls ActionPayload.proposal_payload=chaincode_proposal_payload AnchorPeers.peers=anchor_peers
  ApplicationPolicy.reference=channel_config_policy_reference BftConsenters.consenters=consenter_mapping
  BlockAndPrivateData.private_data=private_data_map BlockData.envelopes=data BlockMetadata.slots=metadata
  Capabilities.names=capabilities ChaincodeAction.chaincode=chaincode_id ChaincodeAction.event=events
  ChaincodeCall.collections=collection_names ChaincodeEvent.chaincode=chaincode_id ChaincodeEvent.name=event_name
  ChaincodeInterest.calls=chaincodes ChaincodeSource.package_id=local_package ChaincodeSpec.id=chaincode_id
  CollectionConfig.collection=static_collection_config CollectionConfigs.configs=config
  CollectionSet.collection=collection_name CollectionSet.private_hash=pvt_rwset_hash CollectionSet.set=hashed_rwset
  CollectionSet.set=rwset CommitStatusRequest.tx_id=transaction_id CommitStatusResponse.code=result
  CryptoConfig.identifier_hash_function=identity_identifier_hash_function DeliverResponse.filtered=filtered_block
  DeliverResponse.with_private_data=block_and_private_data EndorseResponse.transaction=prepared_transaction
  EndorsedAction.response_payload=proposal_response_payload EndorsementInfo.plugin=endorsement_plugin
  EventsRequest.after_tx_id=after_transaction_id EventsRequest.chaincode=chaincode_id
  EventsRequest.start=start_position FabricMspConfig.crypto=crypto_config FabricMspConfig.node_units=fabric_node_ous
  FabricMspConfig.revocation_lists=revocation_list FabricMspConfig.units=organizational_unit_identifiers
  FilteredAction.event=chaincode_event FilteredActions.actions=chaincode_actions
  FilteredBlock.transactions=filtered_transactions FilteredTransaction.actions=transaction_actions
  FilteredTransaction.code=tx_validation_code GossipEnvelope.secret=secret_envelope HashedSet.reads=hashed_reads
  HashedSet.writes=hashed_writes HeaderExtension.chaincode=chaincode_id
  InstalledChaincodes.chaincodes=installed_chaincodes InvocationSpec.spec=chaincode_spec KeyRead.key=key_hash
  KeyRequest.key=id KeySet.ranges=range_queries_info KeyValue.chaincode=namespace KeyWrite.key=key_hash
  KeyWrite.value=value_hash ListedDefinitions.definitions=approved_chaincode_definitions
  ListedDefinitions.definitions=chaincode_definitions MetadataEntry.name=metakey MetadataWrite.key=key_hash
  MspPrincipal.kind=principal_classification MspRole.msp_id=msp_identifier
  NamespaceSet.collections=collection_hashed_rwset NamespaceSet.name=namespace NamespaceSet.set=rwset
  NodeUnits.admin=admin_ou_identifier NodeUnits.client=client_ou_identifier NodeUnits.orderer=orderer_ou_identifier
  NodeUnits.peer=peer_ou_identifier NumberValue.number=width OrganizationUnit.certifiers=certifiers_identifier
  OrganizationUnit.msp_id=msp_identifier OrganizationUnit.unit=organizational_unit_identifier
  Page.size=fetched_records_count Page.size=pageSize PrincipalKind.unit=ORGANIZATION_UNIT
  PrivateNamespaceSet.collections=collection_pvt_rwset PrivateNamespaceSet.name=namespace
  PrivatePayload.chaincode=namespace PrivatePayload.collection=collection_name PrivatePayload.set=private_rwset
  PrivatePayload.simulated_at_height=private_sim_height PrivateSet.namespaces=ns_pvt_rwset
  ProcessedTransaction.code=validationCode ProcessedTransaction.envelope=transactionEnvelope
  ProposalPayload.transient=TransientMap ProposalRequest.organisations=endorsing_organizations
  ProposalRequest.organisations=target_organizations ProposalRequest.proposal=proposed_transaction
  ProposalRequest.tx_id=transaction_id PvtDataDigest.block=block_seq PvtDataDigest.chaincode=namespace
  PvtDataDigest.tx=seq_in_block PvtDataElement.sets=payload QueriedDefinition<Approvals>.last=approvals
  QueriedDefinition<ChaincodeSource>.last=source QueryRequest.page=metadata QueryResponse.page=metadata
  RangeQuery.is_exhausted=itr_exhausted RangeQuery.reads=raw_reads RangeQuery.summary=reads_merkle_hashes
  RangeReads.reads=kv_reads RangeRequest.page=metadata RangeSummary.hashes=max_level_hashes
  ReadWriteSet.namespaces=ns_rwset ResponsePayload.action=extension SeekInfo.fails_if_not_ready=behavior
  SeekInfo.headers_only=content_type SerializedIdentity.certificate=id_bytes
  ShimAbilities.get_multiple_max=max_size_get_multiple_keys ShimAbilities.use_get_multiple=use_get_multiple_keys
  ShimAbilities.write_batch_max=max_size_write_batch ShimMessage.event=chaincode_event
  ShimType.register_chaincode=REGISTER SignedProposal.proposal=proposal_bytes StateData.number=Int64
  StateData.text=String StateMetadata.field_names=fields StaticCollection.members=member_orgs_policy
  SubmitRequest.transaction=prepared_transaction SubmitRequest.tx_id=transaction_id TextList.items=values
  TextValue.text=channel_id TextValue.text=name TextValue.text=package_id TextValue.text=policy_ref
  TextValue.text=resultBytes TextValue.text=timeout UnitIdentifier.unit=organizational_unit_identifier
  ValidationInfo.parameter=validation_parameter ValidationInfo.plugin=validation_plugin Version.block=block_num
  Version.tx=tx_num WriteRecords.records=rec
`.trim().split(/\s+/);

// Fields that the structs do not declare. The decoder skips them.
const kOmitted = `
  common.ConfigUpdate.isolated_data
  msp.FabricMSPConfig.signing_identity orderer.SeekInfo.error_response protos.ChaincodeMessage.timestamp
  protos.ChaincodeSpec.timeout protos.Proposal.extension protos.ProposalResponse.timestamp
  rwset.TxPvtReadWriteSet.data_model rwset.TxReadWriteSet.data_model
`.trim().split(/\s+/);

const here = fileURLToPath(new URL('.', import.meta.url));
const packages = join(here, 'node_modules');
requirePackages(here);

/** @type {(directory: string, suffix: string) => string} */
const readAll = (directory, suffix) => readdirSync(directory, { withFileTypes: true }).map(entry => {
  const path = join(directory, entry.name);
  if (entry.isDirectory()) return readAll(path, suffix);
  return path.endsWith(suffix) ? readFileSync(path, 'utf8') : '';
}).join('\n');
const normalise = (name = '') => name.replace(/^.*\.|_/g, '').toLowerCase();
const enumerators = (body = '') => new Map([...body.matchAll(/(\w+)(?::| =) (\d+)/g)].map(one => [one[2], one[1]]));

// Returns the published messages and enums by their full names. Each maps numbers to fields or enumerators.
function readPublished() {
  const code = ['@hyperledger/fabric-protos/lib', 'google-protobuf/google']
    .map(directory => readAll(join(packages, directory), '_pb.js')).join('\n');
  const messages = new Map();
  const enums = new Map();
  for (const [, name] of code.matchAll(/^proto\.([\w.]+) = function\(opt_data/gm)) messages.set(name, new Map());
  for (const [, name, body] of code.matchAll(/^proto\.([\w.]+) = \{([^}]*)/gm)) enums.set(name, enumerators(body));
  const field = /^ \* (optional |repeated |map<\w+, )([\w.]+)>? (\w+) = (\d+);\n([^]*?)^proto\.([\w.]+)\.prototype/gm;
  for (const [, label, scalar, name, number, comment, message] of code.matchAll(field)) {
    const type = /proto\.([\w.]+)/.exec(comment)?.[1] ?? scalar.replace('bytes', 'string');
    messages.get(message).set(number, { name, label: label.trim(), type });
  }
  return { messages, enums };
}

function parseType(declared = '') {
  const type = declared.replace(/std::|_t\b/g, '').replace('Approvals', 'map<string, bool>');
  const [, wrapper = 'optional<', inner = type] = /^(optional<|vector<|map<\w+,) ?(\w+)>$/.exec(type) ?? [];
  return { label: wrapper.replace('optional<', 'optional').replace('vector<', 'repeated'), type: inner };
}

function parseFields(body = '') {
  const fields = new Map();
  for (const [, number, name] of body.matchAll(/field\((\d+), self\.(\w+)\)/g)) {
    const declaration = new RegExp(`^  ([\\w:]+(?:<.*>)?) (?:[^;(]*,\\s+)?${name}\\b`, 'm').exec(body);
    assert(declaration, `${name} has no declaration`);
    assert(!fields.has(number), `${name} reuses the number ${number}`);
    fields.set(number, { name, ...parseType(declaration[1]) });
  }
  return fields;
}

function readOurs() {
  const code = readAll(join(here, '../../../src/fabric/wire'), '.hpp').replace(/\/\/.*/g, '');
  const messages = new Map();
  const enums = new Map();
  for (const [, name, body] of code.matchAll(/^enum class (\w+)[^{]*([^}]*)/gm)) enums.set(name, enumerators(body));
  for (const [, name, body] of code.matchAll(/^struct (\w+) \{([^]*?)^\};/gm)) {
    if (name === 'QueriedDefinition') {
      for (const last of ['Approvals', 'ChaincodeSource'])
        messages.set(`${name}<${last}>`, parseFields(body.replace('Last', last)));
    } else if (body.includes('void fields(')) {
      messages.set(name, parseFields(body));
    }
  }
  return { messages, enums };
}

const published = readPublished();
const ours = readOurs();
const compared = new Set();
const matched = new Set();
const found = { renamed: new Set(), omitted: new Set(), mistyped: new Set() };

function compareNames(owner = '', name = '', theirs = '') {
  if (normalise(name) !== normalise(theirs)) found.renamed.add(`${owner}.${name}=${theirs}`);
}

// A message may be kept as bytes, an enum as an int32, and an enum of two values as a bool.
function isCompatible(type = '', theirs = '') {
  if (published.messages.has(theirs)) return type === 'string' || ours.messages.has(type);
  if (!published.enums.has(theirs)) return type === theirs || (ours.enums.has(type) && theirs === 'int32');
  return ours.enums.has(type) || type === 'int32' || (type === 'bool' && published.enums.get(theirs).size === 2);
}

function compareMessage(struct = '', message = '') {
  if (compared.has(`${struct} ${message}`)) return;
  compared.add(`${struct} ${message}`);
  assert(published.messages.has(message), `${message} is not published`);
  for (const [number, theirs] of published.messages.get(message)) {
    const field = ours.messages.get(struct).get(number);
    if (!field) {
      // Of gossip, only the fields that Hanse uses are declared.
      if (!message.startsWith('gossip.')) found.omitted.add(`${message}.${theirs.name}`);
      continue;
    }
    matched.add(field);
    compareNames(struct, field.name, theirs.name);
    if (field.label !== theirs.label || !isCompatible(field.type, theirs.type))
      found.mistyped.add(`${struct}.${field.name} must be ${theirs.label} ${theirs.type}`);
    else if (ours.messages.has(field.type)) compareMessage(field.type, theirs.type);
  }
}

// The gossip and discovery packages reuse some names, so their messages are listed in kMessages.
const candidates = [...published.messages.keys()].filter(name => !/^(gossip|discovery)\./.test(name));
for (const struct of ours.messages.keys()) {
  const namesakes = candidates.filter(name => name.split('.').length === 2 && normalise(name) === normalise(struct));
  for (const message of kMessages.get(struct)?.split(/\s+/) ?? namesakes) compareMessage(struct, message);
}
for (const [type, values] of ours.enums)
  for (const [number, name] of values) compareNames(type, name, published.enums.get(kEnums.get(type))?.get(number));

await test('every field exists in a published message', () => {
  assert(matched.size > 300, `only ${matched.size} fields were compared`);
  for (const [struct, fields] of ours.messages)
    for (const field of fields.values()) assert(matched.has(field), `${struct}.${field.name}`);
});
await test('fields have the published types', () => assert.deepEqual([...found.mistyped], []));
await test('numbers have the published names', () => assert.deepEqual([...found.renamed].sort(), kRenamed));
await test('only the listed fields are omitted', () => assert.deepEqual([...found.omitted].sort(), kOmitted));
