// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel history on Fabric's nodes, in two parts. Each transaction's validation code is asserted, so the history is known
// to contain every case that it names.
import assert from 'node:assert/strict';
import { load } from '../fabric/channel.mjs';

const { issue, revocationList } = await load('wire/certificates.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { define, install } = await load('wire/lifecycle.mjs');
const { decode, encode, msp, orderer } = await load('wire/messages.mjs');
const { collections, keyPolicy, or } = await load('wire/policies.mjs');
const { endorsement, transaction } = await load('wire/transactions.mjs');

const kPolicyFailure = 'ENDORSEMENT_POLICY_FAILURE';
const kBoth = or('Org1MSP.member', 'Org2MSP.member');
const kImplicit1 = '_implicit_org_Org1MSP';
const kImplicit2 = '_implicit_org_Org2MSP';
const kCollections = [
  { name: 'shared', members: kBoth, maximumPeerCount: 1 },
  { name: 'first', members: or('Org1MSP.member'), policy: or('Org1MSP.peer') },
  { name: 'second', members: or('Org2MSP.member'), policy: or('Org2MSP.peer') },
  { name: 'brief', members: kBoth, maximumPeerCount: 1, blockToLive: 2 },
];
const kAddedCollection = { name: 'added', members: kBoth, maximumPeerCount: 1 };

const guard = (key, rule, collection) => ['setMetadata', key, 'VALIDATION_PARAMETER', { hex: keyPolicy(rule).toString('hex') }, collection];

// What a peer of Org1 returns after the whole history: [operation of the probe, result].
export const kFinalValues = [
  [['label'], 'probe2'],
  [['get', 'a'], 'first writer'],
  [['get', 'b'], ''],
  [['get', 'owned'], 'by Org2'],
  [['get', 'kept', 'shared'], 'kept value'],
  [['get', 'changed', 'shared'], 'new value'],
  [['get', 'deleted', 'shared'], ''],
  [['get', 'purged', 'shared'], ''],
  [['hash', 'purged', 'shared'], ''],
  [['get', 'invalid', 'shared'], ''],
  [['get', 'owned', 'shared'], 'by Org2'],
  [['get', 'own', 'first'], 'of Org1'],
  [['get', 'implicit', kImplicit1], 'of Org1'],
  [['get', 'expired', 'brief'], ''],
  [['hash', 'expired', 'brief'], ''],
  [['get', 'fresh', 'brief'], 'fresh value'],
  [['get', 'late', 'added'], 'late value'],
];

// Further operations whose results must be equal on Fabric and Hanse.
export const kOtherReads = [['range', 'a', 'z'], ['range', 'a', 'z', { collection: 'shared' }], ['history', 'a'], ['history', 'b'], ['metadata', 'owned'],
  ['metadata', 'owned', 'shared'], ['hash', 'own', 'second'], ['hash', 'implicit', kImplicit2]];

export class History {
  // The installed chaincode packages, oldest first: {label, id, bytes, address}.
  packages = [];

  constructor(network) {
    this.network = network;
    [this.org1, this.org2] = network.orgs;
  }

  async writeFirstPart() {
    await this.#deploy(1, kCollections);
    await this.#writePrivateData();
    await this.#writeConflicts();
    await this.network.updateConfig(root => setValue(root.groups.Orderer, 'BatchSize', orderer.BatchSize,
      { maxMessageCount: 20, absoluteMaxBytes: 10 << 20, preferredMaxBytes: 2 << 20 }));
    await this.#commit([['put', 'owned', '0'], guard('owned', or('Org2MSP.peer')), ['put', 'owned', '0', 'shared'], guard('owned', or('Org2MSP.peer'), 'shared')]);
    // This value expires during the second part.
    await this.#commit([['put', 'expired', 'second expired value', 'brief']]);
  }

  async writeSecondPart() {
    await this.#writeGuardedKeys();
    await this.#commit([['delete', 'b'], ['delete', 'deleted', 'shared'], ['put', 'changed', 'new value', 'shared']]);
    await this.#commit([['purge', 'purged', 'shared']]);
    await this.#deploy(2, [...kCollections, kAddedCollection]);
    await this.#revokeEndorser();
    await this.#commit([['put', 'late', 'late value', 'added'], ['put', 'fresh', 'fresh value', 'brief']]);
  }

  #endorse(operations, orgs) { return this.network.endorse(this.network.propose(operations), orgs); }
  async #commit(operations, orgs, code = 'VALID') { assert.deepEqual(await this.network.order(await this.#endorse(operations, orgs)), [code]); }

  async #deploy(sequence, list) {
    const probe = await this.network.startProbe(`probe${sequence}`);
    this.packages.push({ ...probe.package, address: probe.address });
    await install(this.network, probe.package);
    await define(this.network, { name: 'probe', version: String(sequence), sequence, collections: collections(...list) }, probe.package.id);
  }

  async #writePrivateData() {
    await this.#commit([['put', 'a', '1'], ['put', 'b', '2'], ['put', 'expired', 'expired value', 'brief'],
      ...['kept', 'changed', 'deleted', 'purged'].map(key => ['put', key, `${key} value`, 'shared'])]);
    const envelopes = [
      await this.#endorse([['put', 'own', 'of Org1', 'first'], ['put', 'implicit', 'of Org1', kImplicit1]], [this.org1]),
      await this.#endorse([['put', 'own', 'of Org2', 'second'], ['put', 'implicit', 'of Org2', kImplicit2]], [this.org2]),
    ];
    assert.deepEqual(await this.network.order(...envelopes), ['VALID', 'VALID']);
  }

  async #writeConflicts() {
    const envelopes = [
      await this.#endorse([['get', 'a'], ['put', 'a', 'first writer'], ['put', 'm', 'phantom'], ['put', 'contended', '1', 'shared']]),
      await this.#endorse([['get', 'a'], ['put', 'a', 'second writer'], ['put', 'invalid', 'invalid value', 'shared']]),
      await this.#endorse([['range', 'l', 'n'], ['put', 'c', '3']]),
      await this.#endorse([['get', 'contended', 'shared'], ['put', 'c', '3']]),
      await this.#endorse([['put', 'c', '3']], [this.org1]),
      await this.#endorse([['put', 'd', '4']]),
    ];
    assert.deepEqual(await this.network.order(...envelopes), ['VALID', 'MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT', 'MVCC_READ_CONFLICT', kPolicyFailure, 'VALID']);
  }

  async #writeGuardedKeys() {
    await this.#commit([['put', 'owned', 'by Org1']], [this.org1], kPolicyFailure);
    // Org1's peer also simulates the transaction, so it has the private value without gossip.
    const proposed = this.network.propose([['put', 'owned', 'by Org2'], ['put', 'owned', 'by Org2', 'shared']]);
    await this.org1.peer.process(proposed);
    assert.deepEqual(await this.network.order(await this.network.endorse(proposed, [this.org2])), ['VALID']);
  }

  // The same endorser counts before a configuration update, and not after it.
  async #revokeEndorser() {
    const endorser = issue(this.org2.ca, { name: 'revoked', units: ['peer'] });
    const order = async () => {
      const proposed = this.network.propose([['put', 'e', '5']]);
      const response = await this.org1.peer.process(proposed);
      return this.network.order(transaction(proposed, [response, { endorsement: endorsement(endorser, response.payload) }]));
    };
    assert.deepEqual(await order(), ['VALID']);
    await this.network.updateConfig(root => {
      const group = root.groups.Application.groups[this.org2.mspId];
      const config = decode(msp.FabricMSPConfig, decode(msp.MSPConfig, group.values.MSP.value).config);
      config.revocationList = [revocationList(this.org2.ca, [endorser])];
      setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, config) });
    });
    assert.deepEqual(await order(), [kPolicyFailure]);
  }
}
