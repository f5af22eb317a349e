// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Generates the blocks of a channel from a seed: chaincode definitions, transactions and configuration updates. The seed
// fixes every choice, but not keys, nonces and signatures.
import { X509Certificate } from 'node:crypto';
import { issue, renewRoot, revocationList } from '../wire/certificates.mjs';
import { configEnvelopeOf, configUpdate, setValue, updateEnvelope } from '../wire/configuration.mjs';
import { children, read } from '../wire/der.mjs';
import { isSignedBy } from '../wire/identities.mjs';
import { common, decode, encode, make, msp, orderer, peer, sha256 } from '../wire/messages.mjs';
import { and, chaincodePolicy, collections, keyPolicy, or } from '../wire/policies.mjs';
import { envelope } from '../wire/transactions.mjs';
import { kMutations, mirroredCertificate } from './mutations.mjs';
import { bytes, concat, encodeTransaction, number } from './raw_transaction.mjs';

const kMembers = or('Org1MSP.member', 'Org2MSP.member');
const kCollections = collections({ name: 'pair', members: kMembers }, { name: 'brief', members: kMembers, blockToLive: 2 },
  { name: 'own', members: or('Org1MSP.member'), policy: or('Org1MSP.peer') });
const kCollectionNames = ['pair', 'brief', 'own', '_implicit_org_Org2MSP'];
const kKeyPolicies = [keyPolicy(or('Org1MSP.peer')), keyPolicy(or('Org2MSP.peer')), keyPolicy(and('Org1MSP.peer', 'Org1MSP.peer'))];
const names = (prefix, count) => Array.from({ length: count }, (_, i) => prefix + i);
const kKeys = names('k', 24), kGuardedKeys = names('m', 4);

const principal = (kind, content) => concat(number(1, kind), bytes(2, content));
// An ApplicationPolicy with the rule "signed by principal 0".
const signedBy = one => bytes(1, concat(bytes(2, Buffer.of(8, 0)), bytes(3, one)));

// Fabric hashes a root certificate with a low s.
function certifiersOf(ca) {
  const der = new X509Certificate(ca.certificate).raw, [body, , signature] = children(read(der));
  return sha256(isSignedBy(ca.creator, body.whole, signature.body.subarray(1)) ? der : mirroredCertificate(ca));
}

// The writes by which `_lifecycle` commits a definition.
export function definitionWrites(name, policy, plugin = 'vscc') {
  const fields = {
    Sequence: number(1, 1),
    EndorsementInfo: bytes(2, concat(bytes(1, '1'), bytes(3, 'escc'))),
    ValidationInfo: bytes(2, concat(bytes(1, plugin), bytes(2, policy))),
    Collections: bytes(2, encode(peer.CollectionConfigPackage, kCollections)),
  };
  return [{ key: `namespaces/metadata/${name}`, value: concat(bytes(1, 'ChaincodeDefinition'), Object.keys(fields).map(field => bytes(2, field))) },
    ...Object.entries(fields).map(([field, value]) => ({ key: `namespaces/fields/${name}/${field}`, value }))];
}

function raiseVersions(group, written) {
  group.version = written.version;
  for (const [name, value] of Object.entries(written.values)) group.values[name].version = value.version;
  for (const [name, below] of Object.entries(written.groups)) raiseVersions(group.groups[name], below);
}

function editMsp(root, mspId, edit) {
  const group = root.groups.Application.groups[mspId], config = decode(msp.FabricMSPConfig, decode(msp.MSPConfig, group.values.MSP.value).config);
  edit(config);
  setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, config) });
}

export class Generator {
  #versions = new Map(); // Approximates the ledger, so that most reads are current.
  #nonces = [];
  #draws = 0;
  #upcoming = kMutations.map(() => []);

  constructor({ channel, genesis, orgs, ordererOrg }, seed) {
    Object.assign(this, { channel, orgs, ordererOrg, seed, config: configEnvelopeOf(decode(common.Block, genesis)).config });
    this.listedAdmin = issue(orgs[1].ca);
    this.revoked = issue(orgs[0].ca, { units: ['peer'] });
  }

  below = count => sha256(`${this.seed} ${this.#draws++}`).readUInt32BE() % count;
  pick = list => list[this.below(list.length)];
  #some(countMax, create) { return Array.from({ length: this.below(countMax + 1) }, create); }
  #distinct(countMax, keys) { return [...new Set(this.#some(countMax, () => this.pick(keys)))]; }

  // Returns {name, options, envelope}. Omitted options are those of a transaction that both peers endorse.
  transaction(name, options) {
    const all = { channel: this.channel, signer: this.orgs[0].user, endorsers: this.orgs.map(org => org.node), ...options };
    return { name, options: all, envelope: encodeTransaction(all) };
  }

  definitions() {
    const member = principal(0, bytes(1, 'Org1MSP')), { ca, mspId } = this.orgs[0];
    const policies = {
      either: chaincodePolicy(or('Org1MSP.peer', 'Org2MSP.peer')),
      both: chaincodePolicy('/Channel/Application/Endorsement'),
      admin: chaincodePolicy(or('Org2MSP.admin')),
      unit: signedBy(principal(1, concat(bytes(1, mspId), bytes(2, 'peer'), bytes(3, certifiersOf(ca))))),
      nominal: signedBy(principal(3, '')),
      combined: signedBy(principal(4, concat(Array(20).fill(bytes(1, member))))),
    };
    const writes = Object.entries(policies).flatMap(([name, policy]) => definitionWrites(name, policy));
    return [this.transaction('definitions', { chaincode: '_lifecycle', namespaces: [{ name: '_lifecycle', writes }] })];
  }

  transactions() {
    const count = 1 + this.below(20), all = [];
    while (all.length < count && !all.at(-1)?.options.endsBlock) {
      const kind = this.below(10);
      if (all.length > 0 && kind < 5) all.push(this.#mutated());
      else all.push(kind < 8 ? this.#ordinary() : this.#guarded(all.length === count - 1));
    }
    return all;
  }

  // Each update is a function, because it builds on the configuration of the one before.
  configUpdates() {
    const [first, second] = this.orgs;
    return [
      () => this.#update('revoke a peer and a listed administrator', root => {
        editMsp(root, first.mspId, config => config.revocationList.push(revocationList(first.ca, [this.revoked])));
        editMsp(root, second.mspId, config => Object.assign(config, { admins: [this.listedAdmin.certificate], revocationList: [revocationList(second.ca, [this.listedAdmin])] }));
      }),
      () => this.#update('repeat the consenters and allow 200,000 messages', ({ groups: { Orderer: group } }) => {
        const type = decode(orderer.ConsensusType, group.values.ConsensusType.value);
        setValue(group, 'ConsensusType', orderer.ConsensusType, { ...type, metadata: concat(type.metadata, type.metadata, type.metadata) });
        setValue(group, 'BatchSize', orderer.BatchSize, { ...decode(orderer.BatchSize, group.values.BatchSize.value), maxMessageCount: 200_000 });
      }),
      () => this.#update('list a renewed root', root => editMsp(root, second.mspId, config => Object.assign(config, { admins: [], rootCerts: [...config.rootCerts, renewRoot(second.ca)] })), [this.listedAdmin]),
    ];
  }

  // Tells the generator which transactions of a block were valid.
  recordBlock(block, transactions, codes) {
    transactions.forEach(({ options }, tx) => {
      if (codes[tx] !== 0 || !options) return;
      for (const namespace of options.namespaces) {
        for (const set of [namespace, ...namespace.collections ?? []]) {
          for (const { key, value } of set.writes ?? []) this.#versions.set(Generator.#location(namespace.name, set === namespace ? '' : set.name, key), value && { block, tx });
        }
      }
    });
  }

  static #location(chaincode, collection, key) { return `${chaincode}/${collection}/${Buffer.from(key).toString('hex')}`; }
  #read(chaincode, collection, key) { return { key, version: this.#versions.get(Generator.#location(chaincode, collection, key)) }; }
  #write(key) { return this.pick([{ key, isDelete: true }, { key }, ...Array(6).fill({ key, value: sha256(`value ${this.below(100)}`) })]); }

  #range(chaincode) {
    const [start, end] = [this.pick(kKeys), this.pick(kKeys)].sort(), isExhausted = this.below(3) > 0;
    const keys = kKeys.filter(key => key >= start && (key < end || (key === end && !isExhausted))).sort();
    return { start, end, isExhausted, degree: this.pick([2, 3, 50]), reads: keys.map(key => this.#read(chaincode, '', key)).filter(one => one.version) };
  }

  #namespace(name) {
    const hashes = kKeys.slice(0, 4).map(key => sha256(key));
    const collection = one => ({ name: one, reads: this.#distinct(1, hashes).map(key => this.#read(name, one, key)),
      writes: this.#distinct(2, hashes).map(key => this.#write(key)).map(write => ({ ...write, isPurge: write.isDelete && this.below(2) })) });
    return { name, reads: this.#distinct(1, kKeys).map(key => this.#read(name, '', key)), ranges: this.#some(1, () => this.#range(name)),
      writes: this.#distinct(3, kKeys).map(key => this.#write(key)), collections: this.#distinct(2, kCollectionNames).map(collection) };
  }

  #endorsers() {
    const [first, second] = this.orgs.map(org => org.node);
    return this.pick([[first], [second], [], [this.revoked], [this.listedAdmin], ...Array(5).fill([first, second])]);
  }

  // Reuses the nonce, and so the id, of a recent transaction now and then.
  #nonce() {
    const nonce = this.#nonces.length > 0 && this.below(8) === 0 ? this.pick(this.#nonces.slice(-20)) : sha256(`nonce ${this.seed} ${this.#draws}`).subarray(0, 12);
    this.#nonces.push(nonce);
    return nonce;
  }

  #ordinary() {
    const chaincode = this.pick(['either', 'either', 'either', 'both', 'admin', 'unit', 'nominal', 'combined']);
    const namespaces = [...new Set([chaincode, ...this.#distinct(1, ['either', 'both'])])].sort().map(name => this.#namespace(name));
    return this.transaction(`a call of ${chaincode}`, { chaincode, namespaces, endorsers: this.#endorsers(), nonce: this.#nonce() });
  }

  // Each family's mutations all occur before one repeats. The transaction would be valid without the mutation.
  #mutated() {
    const family = this.below(kMutations.length), upcoming = this.#upcoming[family];
    if (upcoming.length === 0) upcoming.push(...kMutations[family]);
    const [[name, mutate]] = upcoming.splice(this.below(upcoming.length), 1);
    const absent = sha256('absent'), collection = { name: 'brief', reads: [{ key: absent }], writes: [{ key: sha256('written'), value: absent }] };
    const tx = { chaincode: 'both', nonce: this.#nonce(), endorsers: this.orgs.map(org => org.node), namespaces: [{ name: 'both', reads: [{ key: 'absent' }],
      ranges: [{ start: 'x', end: 'y', isExhausted: true, reads: [] }], writes: [{ key: 'written', value: 'value' }], collections: [collection] }] };
    mutate(tx, this);
    return this.transaction(name, tx);
  }

  // Sets key-level policies and repeats writes. Only the last transaction of a block deletes these keys (see README.md).
  #guarded(isLast) {
    const isPrivate = this.below(3) === 0, key = this.pick(kGuardedKeys.map(one => (isPrivate ? sha256(one) : one)));
    const entry = () => [this.pick(['VALIDATION_PARAMETER', 'VALIDATION_PARAMETER', 'other']), this.pick([...kKeyPolicies.slice(0, 2), ...kKeyPolicies, ''])];
    const set = { writes: this.#some(3, () => (isLast ? this.#write(key) : { key, value: sha256(`value ${this.below(100)}`) })),
      metadataWrites: this.#some(this.pick([1, 1, 1, 2]), () => ({ key, entries: this.#some(2, entry) })) };
    // Two metadata deletions add up to a deletion of the key.
    if (!isLast && set.writes.length + set.metadataWrites.reduce((sum, one) => sum + (one.entries.length > 0 ? 2 : 4), 0) >= 8) set.metadataWrites.length = 1;
    const endorsers = this.below(3) === 0 ? this.#endorsers() : [...this.orgs.map(org => org.node), this.spare ??= issue(this.orgs[0].ca, { units: ['peer'] })];
    const namespace = isPrivate ? { name: 'either', collections: [{ name: 'pair', ...set }] } : { name: 'either', ...set };
    return this.transaction('key policies and repeated writes', { chaincode: 'either', namespaces: [namespace], endorsers });
  }

  #update(name, change, approvers = [...this.orgs, this.ordererOrg].map(org => org.admin)) {
    const root = decode(common.ConfigGroup, encode(common.ConfigGroup, this.config.channelGroup));
    change(root);
    const update = configUpdate(this.channel, this.config, copy => Object.assign(copy, root));
    raiseVersions(root, update.writeSet);
    this.config = make(common.Config, { sequence: this.config.sequence + 1, channelGroup: root });
    const data = encode(common.ConfigEnvelope, { config: this.config, lastUpdate: updateEnvelope(update, approvers, { signer: this.orgs[0].admin }) });
    const sealed = envelope({ signer: this.ordererOrg.node, type: common.HeaderType.CONFIG, channel: this.channel, txId: '' }, data);
    return [{ name, isConfig: true, envelope: encode(common.Envelope, sealed) }];
  }
}
