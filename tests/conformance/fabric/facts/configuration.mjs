// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Updates of the channel's configuration: which are refused, what blocks the others make, and what they change.
import { codesOf, envelopesOf, lastConfigOf } from '../wire/blocks.mjs';
import { issue, revocationList } from '../wire/certificates.mjs';
import { configEnvelopeOf, configUpdate, setValue, updateEnvelope } from '../wire/configuration.mjs';
import { isSignedBy } from '../wire/identities.mjs';
import { common, decode, encode, make, msp, orderer, peer } from '../wire/messages.mjs';
import { until } from '../wire/network.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { keyPolicy, or } from '../wire/policies.mjs';
import { endorsement, envelope, openEnvelope, transaction } from '../wire/transactions.mjs';
import { signersOf, slotsOf } from './blocks.mjs';
import { broadcastOf, codeName, each, kGarbage, responseOf, statusName, transcript } from './shapes.mjs';

const kFirstAdmins = '/Channel/Application/Org1MSP/Admins';
const application = group => group.groups.Application;
const orgGroup = (group, mspId) => application(group).groups[mspId];

function changeValue(group, name, Type, change) { setValue(group, name, Type, { ...decode(Type, group.values[name].value), ...change }); }
const batchSize = change => group => changeValue(group.groups.Orderer, 'BatchSize', orderer.BatchSize, change);
const consensus = change => group => changeValue(group.groups.Orderer, 'ConsensusType', orderer.ConsensusType, change);
const restriction = maxCount => group => setValue(group.groups.Orderer, 'ChannelRestrictions', orderer.ChannelRestrictions, { maxCount });
const acls = table => group => setValue(application(group), 'ACLs', peer.ACLs,
  { acls: Object.fromEntries(Object.entries(table).map(([resource, policyRef]) => [resource, make(peer.APIResource, { policyRef })])) });

function changeMsp(group, change) {
  const old = decode(msp.FabricMSPConfig, decode(msp.MSPConfig, group.values.MSP.value).config);
  setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, { ...old, ...change }) });
}

const signedBy = rule => make(common.ConfigPolicy, { modPolicy: 'Admins', policy: make(common.Policy, { type: common.Policy.PolicyType.SIGNATURE, value: keyPolicy(rule) }) });

// An organisation without roles, whose administrator is named by its certificate.
function organisation(root, admin) {
  const { mspId } = root, member = signedBy(or(`${mspId}.member`));
  const group = make(common.ConfigGroup, { modPolicy: 'Admins', values: {}, policies: { Readers: member, Writers: member, Endorsement: member, Admins: signedBy(or(`${mspId}.admin`)) } });
  setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, { name: mspId, rootCerts: [root.certificate], admins: [admin.certificate] }) });
  return group;
}

class Updates {
  constructor(suite) { this.suite = suite; }

  // `spoil` is given the ConfigUpdate; the other options are those of the envelope.
  async envelope(change, approvers, { spoil = () => {}, ...options } = {}) {
    const update = configUpdate(this.suite.channel, await this.suite.config(), change);
    spoil(update);
    return updateEnvelope(update, approvers, { signer: this.suite.org1.admin, channel: this.suite.channel, ...options });
  }

  // Gives the orderer's answer, after both peers have the block if there is one.
  async send(sent) {
    let number = await this.suite.newestNumber();
    const answer = broadcastOf(await this.suite.orderer.broadcast(sent));
    if (answer.status !== 'SUCCESS') return answer;
    do [this.block] = await Promise.all(this.suite.ledgers.map(ledger => ledger.block(number + 1))); while (lastConfigOf(this.block) !== ++number);
    this.sent = sent;
    return answer.status;
  }

  async apply(...args) { return this.send(await this.envelope(...args)); }
}

function refusedFacts(suite, updates) {
  const { org1, org2, ordererOrg } = suite, both = [org1.admin, org2.admin], all = [...both, ordererOrg.admin];
  const written = update => update.writeSet.groups.Orderer.values, spoilt = spoil => [restriction(5), all, { spoil }];
  const someAcl = acls({ 'qscc/GetChainInfo': kFirstAdmins }), forged = { creator: org2.admin.creator, sign: bytes => org2.user.sign(bytes) };
  return each('an update ', {
    'without signatures': [restriction(5), []],
    'of the orderers signed by the applications': [restriction(5), both],
    'of the orderers signed by an orderer': [restriction(5), [ordererOrg.node]],
    'of the applications signed by one of two': [someAcl, [org1.admin]],
    'of the applications signed twice by one': [someAcl, [org1.admin, org1.admin]],
    'of the applications signed by clients': [someAcl, [org1.user, org2.user]],
    'with a forged signature': [someAcl, [org1.admin, forged]],
    'of an organisation signed by the other': [group => { orgGroup(group, 'Org1MSP').policies.Readers.modPolicy = 'Writers'; }, [org2.admin]],
    'sent by a peer': [restriction(5), all, { signer: org1.node }],
    'that changes nothing': [() => {}, all],
    'that names another channel': spoilt(update => { update.channelId = 'nowhere'; }),
    'that reads a wrong version': spoilt(update => { update.readSet.groups.Orderer.version = 7; }),
    'that reads what is not there': spoilt(update => { update.readSet.values.Unknown = make(common.ConfigValue); }),
    'that skips a version': spoilt(update => { written(update).ChannelRestrictions.version = 2; }),
    'that keeps the version': spoilt(update => { written(update).ChannelRestrictions.version = 0; }),
    'that gives a new value version 1': spoilt(update => { written(update).Unknown = make(common.ConfigValue, { version: 1, modPolicy: 'Admins' }); }),
    'without a mod_policy': spoilt(update => { written(update).ChannelRestrictions.modPolicy = ''; }),
    'with a blank in a mod_policy': spoilt(update => { written(update).ChannelRestrictions.modPolicy = 'a b'; }),
    'with a value that is no message': spoilt(update => { written(update).ChannelRestrictions.value = kGarbage; }),
    'with a blank in a name': [group => setValue(application(group), 'a b', peer.ACLs, {}), all],
    'with an unknown value': [group => setValue(application(group), 'Unknown', peer.ACLs, {}), all],
    'with an unknown group': [group => { group.groups.Unknown = make(common.ConfigGroup, { modPolicy: 'Admins' }); }, all],
    'with no messages in a batch': [batchSize({ maxMessageCount: 0 }), all],
    'with a preferred size above the absolute one': [batchSize({ absoluteMaxBytes: 1000, preferredMaxBytes: 2000 }), all],
    'with a batch timeout that is no time': [group => setValue(group.groups.Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: 'soon' }), all],
    'with a batch timeout of nothing': [group => setValue(group.groups.Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: '0s' }), all],
    'with an unknown capability of the orderers': [group =>
      setValue(group.groups.Orderer, 'Capabilities', common.Capabilities, { capabilities: { V2_0: make(common.Capability), V9_9: make(common.Capability) } }), all],
    'with another MSP id': [group => changeMsp(orgGroup(group, 'Org1MSP'), { name: 'Org9MSP' }), all],
    'with an MSP without roots': [group => changeMsp(orgGroup(group, 'Org1MSP'), { rootCerts: [] }), all],
    'with a revocation list that is none': [group => changeMsp(orgGroup(group, 'Org1MSP'), { revocationList: ['none'] }), all],
  }, row => updates.apply(...row));
}

function blockFacts(suite, updates) {
  const { org1, ordererOrg } = suite;
  let rival;
  return {
    'an update that a client sends for the orderers\' administrator': async () => {
      rival = await updates.envelope(restriction(6), [ordererOrg.admin]);
      return updates.apply(restriction(5), [ordererOrg.admin], { signer: org1.user });
    },
    'an update that was made for the configuration before': () => updates.send(rival),
    'the block of an update': () => ({
      transactions: updates.block.data.data.length, codes: codesOf(updates.block).map(codeName), slots: slotsOf(updates.block), signers: signersOf(updates.block, ordererOrg),
    }),
    'the envelope of a configuration': () => {
      const [sealed] = envelopesOf(updates.block), { type, channelId, txId, creator } = openEnvelope(sealed);
      return { type, channelId, txId, isOfOrderer: creator.equals(ordererOrg.node.creator), verifies: isSignedBy(creator, sealed.payload, sealed.signature) };
    },
    'the configuration after an update': () => {
      const { config, lastUpdate } = configEnvelopeOf(updates.block), { version, values } = config.channelGroup.groups.Orderer;
      const changed = values.ChannelRestrictions;
      return {
        sequence: config.sequence, versions: [config.channelGroup.version, version, changed.version, values.BatchSize.version],
        value: decode(orderer.ChannelRestrictions, changed.value), holdsTheUpdate: envelopeBytes(lastUpdate).equals(envelopeBytes(updates.sent)),
      };
    },
    'cscc gives the new configuration': async () => (await suite.config()).sequence,
    'the next block points to the update': async () => {
      const next = await suite.ledger.block((await suite.given('next', [])).number), { number } = updates.block.header;
      const { index } = decode(common.LastConfig, decode(common.Metadata, next.metadata.metadata[common.BlockMetadataIndex.LAST_CONFIG]).value);
      return { inSignatures: lastConfigOf(next) === number, inSlotOne: index === number };
    },
    'the filtered block of an update': async () => {
      const { number } = updates.block.header;
      return (await suite.peer1.deliver(suite.seek({ start: number, stop: number }), 'DeliverFiltered').first()).filteredBlock.filteredTransactions;
    },
  };
}

function accessOf(suite) {
  const delivered = async (node, signer) => statusName((await node.deliver(suite.seek({ signer, start: 0, stop: 0 })).first()).status ?? common.Status.SUCCESS);
  return {
    propose: async signer => responseOf(await suite.process([['get', 'a']], { signer })),
    deliver: async signer => ({ peer: await delivered(suite.peer1, signer), orderer: await delivered(suite.orderer, signer) }),
  };
}

function revocationFacts(suite, updates) {
  const { org1, peer1 } = suite, { propose, deliver } = accessOf(suite), client = issue(org1.ca), node = issue(org1.ca, { units: ['peer'] });
  const revoke = signer => updates.apply(group => changeMsp(orgGroup(group, 'Org1MSP'), { revocationList: [revocationList(org1.ca, [client, node], signer)] }), [org1.admin]);
  let endorsed, streams;
  return {
    'a revocation list that the CA did not sign revokes nobody': async () => [await revoke(org1.admin), await propose(client)],
    'a revocation list is added': async () => {
      endorsed = await suite.endorsed([], { signer: client });
      const start = await suite.newestNumber();
      streams = [peer1, suite.orderer].map(one => one.deliver(suite.seek({ signer: client, start, stop: start + 2 })));
      for (const stream of streams) await stream.next();
      return revoke(org1.ca);
    },
    'a revoked client proposes': () => propose(client),
    'a revoked client broadcasts': async () => (await suite.order(endorsed)).code,
    'a revoked client asks for blocks': () => deliver(client),
    'a revoked client asks for a commit status': () => peer1.commitStatus({ ...suite.seed, signer: client }),
    'a revoked peer endorses': async () => {
      const proposed = suite.propose([], { chaincode: 'either' }), { payload } = await peer1.process(proposed);
      return (await suite.order(transaction(proposed, [{ payload, endorsement: endorsement(node, payload) }]))).code;
    },
    // Whether the block with the list is still sent depends on a race, so blocks are left out.
    'the open streams of a revoked client end': () =>
      Promise.all(streams.map(async stream => (await transcript(stream, ({ status }) => status && statusName(status))).filter(Boolean))),
    'other clients are not revoked': () => propose(org1.user),
  };
}

function aclFacts(suite, updates) {
  const { org1, org2, peer1 } = suite, both = [org1.admin, org2.admin], { propose } = accessOf(suite);
  const resources = ['qscc/GetBlockByNumber', 'event/FilteredBlock', 'gateway/CommitStatus', 'gateway/ChaincodeEvents', 'peer/ChaincodeToChaincode'];
  const block = async signer => ({ ...responseOf(await suite.system('qscc', ['GetBlockByNumber', suite.channel, '0'], { signer })), payload: undefined });
  return {
    'ACLs are set': () => updates.apply(acls({
      ...Object.fromEntries(resources.map(resource => [resource, kFirstAdmins])),
      'qscc/GetBlockByTxID': 'Unknown', 'peer/Propose': 'Readers', '_lifecycle/QueryInstalledChaincodes': 'Readers',
    }), both),
    'an ACL refuses a client': () => block(org1.user),
    'an ACL lets its administrator through': () => block(org1.admin),
    'an ACL that names no policy': async () => responseOf(await suite.system('qscc', ['GetBlockByTxID', suite.channel, suite.seed.txId], { signer: org1.admin })),
    'an ACL lets a peer propose': () => propose(org1.node),
    'an ACL does not open what is the peer\'s own': async () => responseOf(await suite.system('_lifecycle', ['QueryInstalledChaincodes', ''])).status,
    'an ACL for filtered blocks': async () => statusName((await peer1.deliver(suite.seek({ start: 0, stop: 0 }), 'DeliverFiltered').first()).status),
    'an ACL for commit statuses': () => peer1.commitStatus(suite.seed),
    'an ACL for events': () => peer1.chaincodeEvents({ signer: org1.user, channel: suite.channel, chaincode: 'probe' }).first(),
    'an ACL for calls between chaincodes': () => suite.run([['call', 'callee']]),
    'ACLs are removed': async () => [await updates.apply(group => delete application(group).values.ACLs, both), await block(org1.user)],
  };
}

function ordererFacts(suite, updates) {
  const { org1, ordererOrg } = suite, { admin } = ordererOrg, { deliver } = accessOf(suite), { State } = orderer.ConsensusType;
  const sized = size => envelope({ signer: org1.user, channel: suite.channel, type: common.HeaderType.ENDORSER_TRANSACTION }, Buffer.alloc(size));
  // Peers may not read from an orderer in maintenance, so they are not waited for.
  async function maintain() {
    const answer = broadcastOf(await suite.orderer.broadcast(await updates.envelope(consensus({ state: State.STATE_MAINTENANCE }), [admin], { signer: admin })));
    await until('the orderer is in maintenance', 60_000, async () => (await deliver(org1.user)).orderer !== 'SUCCESS');
    return answer;
  }
  return {
    'an envelope above the absolute size': async () => {
      await updates.apply(batchSize({ absoluteMaxBytes: 100_000, preferredMaxBytes: 1000 }), [admin]);
      const sent = sized(100_000), { status, info } = broadcastOf(await suite.orderer.broadcast(sent));
      return { status, info: info?.replace(String(sent.payload.length + sent.signature.length), '<payload and signature>') };
    },
    'an envelope above the preferred size': () => suite.commit([['fill', 'preferred', 50_000]]),
    'maintenance begins': maintain,
    'a transaction in maintenance': () => suite.commit([]),
    'blocks in maintenance, for a client': () => deliver(org1.user),
    'blocks in maintenance, for the orderers\' administrator': () => deliver(admin),
    'an update in maintenance that an application sends': () => updates.apply(restriction(8), [admin]),
  };
}

function membershipFacts(suite, updates) {
  const { org1, org2 } = suite, { propose, deliver } = accessOf(suite), root = issue(undefined, { mspId: 'Org3MSP', name: 'ca', units: [] });
  const [admin, member] = [issue(root, { units: [] }), issue(root, { units: [] })];
  const anyOne = make(common.Policy, { type: common.Policy.PolicyType.IMPLICIT_META, value: encode(common.ImplicitMetaPolicy, { subPolicy: 'Endorsement' }) });
  return {
    'an organisation is added': () => updates.apply(group => { application(group).groups.Org3MSP = organisation(root, admin); }, [org1.admin, org2.admin]),
    'its member proposes': () => propose(member),
    'its member asks for blocks': () => deliver(member),
    'its member commits, endorsed by two of three': () => suite.commit([['put', 'third', '1']], { signer: member }),
    'it has an implicit collection': () => suite.run([['hash', 'k', '_implicit_org_Org3MSP']]),
    'its member is no administrator': () => updates.apply(acls({}), [org1.admin, member]),
    'its administrator helps to change the endorsement policy': () => updates.apply(group => { application(group).policies.Endorsement.policy = anyOne; }, [org1.admin, admin]),
    'a chaincode follows the policy that it refers to': () => suite.commit([['put', 'third', '2']], { orgs: [org2] }),
    'the organisation is removed': () => updates.apply(group => delete application(group).groups.Org3MSP, [org1.admin, org2.admin]),
    'a removed member proposes': () => propose(member),
    'a removed member asks for blocks': () => deliver(member),
  };
}

export async function gather(suite) {
  const updates = new Updates(suite);
  for (const table of [refusedFacts, blockFacts, revocationFacts, aclFacts, membershipFacts, ordererFacts]) await suite.facts(table(suite, updates));
}
