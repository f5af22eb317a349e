// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What all areas of facts share: the network with its chaincodes, short ways to use them, and the gathered answers.
// Whatever differs from one network to the next (ids, ports, versions) is given a name, which stands for it as <name>.
import { Probe, probeArgs } from '../chaincode/probe.mjs';
import { configEnvelopeOf } from '../wire/configuration.mjs';
import { define, gatewaysReady, install } from '../wire/lifecycle.mjs';
import { common, decode, sha256 } from '../wire/messages.mjs';
import { Network, payloadOf } from '../wire/network.mjs';
import { chaincodePolicy, collections, or } from '../wire/policies.mjs';
import { Ledger } from './ledger.mjs';
import { broadcastOf, failureOf, responseOf, rwsetOf } from './shapes.mjs';

const kCallDeadlineMs = 60_000, kFactDeadlineMs = 120_000;
export const kBoth = or('Org1MSP.member', 'Org2MSP.member');
const kMembersOnly = { memberOnlyRead: true, memberOnlyWrite: true };
const kShared = { name: 'shared', members: kBoth, maximumPeerCount: 1, ...kMembersOnly };

// `runs` is the label of the package. Without a policy both organisations must endorse.
export const kChaincodes = {
  probe: {
    runs: 'probe',
    collections: collections(kShared,
      { name: 'first', members: or('Org1MSP.member'), policy: or('Org1MSP.peer'), ...kMembersOnly },
      { name: 'open', members: or('Org1MSP.member'), maximumPeerCount: 1 },
      { name: 'brief', members: kBoth, maximumPeerCount: 1, blockToLive: 2 }),
  },
  either: { runs: 'probe', validationParameter: chaincodePolicy(or('Org1MSP.peer', 'Org2MSP.peer')) },
  second: { runs: 'probe', validationParameter: chaincodePolicy(or('Org2MSP.peer')) },
  ranges: { runs: 'probe' },
  starter: { runs: 'probe', initRequired: true, collections: collections(kShared) },
  callee: { runs: 'callee' },
  absent: {},
};

function withDeadline(promise) {
  let timer;
  const late = new Promise((_, fail) => { timer = setTimeout(() => fail(new Error(`not within ${kFactDeadlineMs} ms`)), kFactDeadlineMs); });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

export class Suite extends Network {
  answers = {};
  area = 'set-up';
  probes = {};
  #names = new Map();

  constructor(descriptor) {
    super(descriptor, { deadlineMs: kCallDeadlineMs });
    [this.org1, this.org2] = this.orgs;
    [this.peer1, this.peer2] = this.peers;
    [this.orderer] = this.orderers;
    this.peers.forEach((node, i) => this.name(node.address, `peer${i + 1}`));
    this.name(this.orderer.address, 'orderer');
    this.ledgers = this.orgs.map(org => new Ledger(start => org.peer.deliver(this.seek({ signer: org.admin, start, stop: Number.MAX_SAFE_INTEGER }))));
    [this.ledger] = this.ledgers;
  }

  // `text` is an address or 64 hexadecimal digits.
  name(text, name) { this.#names.set(text.replace('localhost', '127.0.0.1'), `<${name}>`); }
  nameHashes(...texts) { for (const text of texts) this.name(sha256(text).toString('hex'), `hash of ${text}`); }
  namePackage({ id, label }) { this.name(id.slice(-64), `hash of package ${label}`); }

  async #normalised(answer) {
    let text = JSON.stringify(answer ?? null);
    for (const [version, number, index] of text.matchAll(/<version (\d+)\.(\d+)>/g)) {
      const txId = await this.ledger.txIdAt(Number(number), Number(index));
      text = text.replace(version, this.#names.get(txId)?.replace('<', '<version of ') ?? version);
    }
    return JSON.parse(text.replace(/\b[0-9a-f]{64}\b|(?:127\.0\.0\.1|localhost):\d+/g, found => this.#names.get(found.replace('localhost', '127.0.0.1')) ?? found));
  }

  // Gathers {name: function}, one after the other.
  async facts(table) {
    for (const [name, gather] of Object.entries(table)) {
      const key = `${this.area}: ${name}`;
      if (key in this.answers) throw new Error(`two facts are named "${key}"`);
      const answer = Promise.resolve().then(gather).catch(failureOf).then(found => this.#normalised(found));
      this.answers[key] = await withDeadline(answer).catch(failureOf);
    }
  }

  // The same for facts that mostly wait and do not touch each other: all begin at once.
  factsAtOnce(table) {
    const begun = Object.entries(table).map(([name, gather]) => [name, Promise.resolve().then(gather).catch(failureOf)]);
    return this.facts(Object.fromEntries(begun.map(([name, answer]) => [name, () => answer])));
  }

  // A step that later facts build on. If it fails, that is an answer which nobody expects, and the area goes on.
  async prepare(what, step) {
    try { return await withDeadline(step()); } catch (error) {
      this.answers[`${this.area}: (${what})`] = { failed: error.message };
      return undefined;
    }
  }

  // `name` is what the id of the transaction is called in answers.
  proposal({ name = 'tx', ...options }) {
    const proposed = super.proposal(options);
    if (!this.#names.has(proposed.txId)) this.name(proposed.txId, name);
    return proposed;
  }

  // The options of the following are those of a proposal, and `org` or `orgs`, whose peers are asked.
  propose(operations, options) { return this.proposal({ chaincode: 'probe', args: probeArgs(...operations), ...options }); }
  process(operations, options) { return (options?.org ?? this.org1).peer.process(this.propose(operations, options)); }
  endorsed(operations, options) { return this.endorse(this.propose(operations, options), options?.orgs); }
  async commit(operations, options) { return (await this.order(await this.endorsed(operations, options))).code; }

  // What the operations gave, or the whole response if it is no success.
  async run(operations, options) {
    const answer = responseOf(await this.process(operations, options));
    return answer.status === 200 ? answer.payload : answer;
  }

  // The same with the whole read/write set.
  async simulate(operations, options) {
    const answer = await this.process(operations, options);
    if (!answer.endorsement) return responseOf(answer);
    return { results: responseOf(answer).payload, rwset: rwsetOf(answer) };
  }

  // Gives {number, index, code} once both peers have committed the envelope, and throws if they disagree.
  async committed(envelope) {
    const [first, second] = await Promise.all(this.ledgers.map(ledger => ledger.locate(envelope)));
    if (JSON.stringify(first) !== JSON.stringify(second)) throw new Error(`the peers disagree: ${JSON.stringify([first, second])}`);
    return first;
  }

  // As committed(); `code` is the orderer's answer if it refuses.
  async order(envelope) {
    const answer = await this.orderer.broadcast(envelope);
    return answer.status === common.Status.SUCCESS ? this.committed(envelope) : { code: broadcastOf(answer) };
  }

  // Commits a transaction that later facts build on. Gives its proposal, its envelope and its location.
  given(name, operations, options) {
    return this.prepare(name, async () => {
      const proposed = this.propose(operations, { name, ...options }), envelope = await this.endorse(proposed, options?.orgs);
      const location = await this.order(envelope);
      if (location.code !== 'VALID') throw new Error(JSON.stringify(location.code));
      return { ...proposed, envelope, ...location };
    });
  }

  async system(chaincode, args, options) { return (options?.org ?? this.org1).peer.process(this.proposal({ chaincode, args, ...options })); }
  async newestNumber() { return decode(common.BlockchainInfo, payloadOf(await this.system('qscc', ['GetChainInfo', this.channel]))).height - 1; }
  async config() { return configEnvelopeOf(decode(common.Block, payloadOf(await this.system('cscc', ['GetConfigBlock', this.channel])))).config; }

  async startProbe(label, tls) {
    const probe = this.probes[label] = await Probe.start(label, tls);
    this.namePackage(probe.package);
    this.name(probe.address, `address of ${label}`);
    await install(this, probe.package);
    return probe;
  }

  async define(name, { runs, packageId = this.probes[runs]?.package.id, ...fields }) {
    this.name(await define(this, { name, ...fields }, packageId), `definition ${fields.sequence ?? 1} of ${name}`);
  }

  async deployChaincodes() {
    for (const label of ['probe', 'callee']) await this.startProbe(label);
    await Promise.all(Object.entries(kChaincodes).map(([name, fields]) => this.define(name, fields)));
    for (const chaincode of ['probe', 'either', 'second', 'callee']) await gatewaysReady(this, { chaincode });
    this.seed = await this.given('seed', [['put', 'a', '1'], ['put', 'b', '2'], ['put', 'c', '3'], ['call', 'callee', ['put', 'a', 'of callee']]]);
  }

  close() {
    for (const ledger of this.ledgers) ledger.close();
    for (const probe of Object.values(this.probes)) probe.stop();
    super.close();
  }
}
