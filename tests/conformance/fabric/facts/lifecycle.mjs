// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chaincode definitions: approving, committing and asking, with the read/write sets that these make.
import { lifecycleProposal, lifecycleResult, sourceOf } from '../wire/lifecycle.mjs';
import { make, peer } from '../wire/messages.mjs';
import { and, chaincodePolicy, collections, or } from '../wire/policies.mjs';
import { byName, each, kGarbage, responseOf, rwsetOf, shown } from './shapes.mjs';
import { kBoth, kChaincodes } from './suite.mjs';

const kApprove = 'ApproveChaincodeDefinitionForMyOrg', kCommit = 'CommitChaincodeDefinition', kCheck = 'CheckCommitReadiness';
const kFirst = { name: 'cycle', version: '1', sequence: 1 };
const kKept = { name: 'kept', members: kBoth, maximumPeerCount: 1, blockToLive: 5 };
const kSecond = { name: 'cycle', version: '2', sequence: 2, validationParameter: chaincodePolicy(or('Org1MSP.peer')), collections: collections(kKept) };
// No peer has it, so its hash is the same on every network.
const kPackageId = 'elsewhere:00';

function callsOf(suite) {
  const propose = (name, fields, { org = suite.org1, ...options } = {}) => lifecycleProposal(suite, name, fields, { signer: org.admin, ...options });
  const process = (name, fields, options) => (options?.org ?? suite.org1).peer.process(propose(name, fields, options));
  const ordered = async (proposed, orgs) => (await suite.order(await suite.endorse(proposed, orgs))).code;
  return {
    process,
    async ask(name, fields, options, shape = shown) {
      const answer = await process(name, fields, options);
      return answer.response.status === 200 ? shape(lifecycleResult(name, answer)) : responseOf(answer);
    },
    approve: (org, fields, packageId) =>
      ordered(propose(kApprove, { ...fields, source: sourceOf(packageId) }, { org, name: `approval ${fields.sequence} of ${org.mspId}` }), [org]),
    commit: (fields, orgs) => ordered(propose(kCommit, fields, { name: `definition ${fields.sequence} of ${fields.name}` }), orgs),
    ordered,
    propose,
  };
}

// False is an answer here, so it is not left out.
const readinessOf = ({ approvals, mismatches }) => ({ approvals, mismatches: shown(mismatches) });
const definitionOf = ({ approvals, ...fields }) => ({ ...shown(fields), approvals });

function refusedDefinitions() {
  const withCollections = (...list) => ({ collections: collections(...list.map(fields => ({ ...kKept, ...fields }))) });
  return {
    'an empty name': { name: '' },
    'a name with a dot': { name: 'a.b' },
    'a name with two dashes in a row': { name: 'a--b' },
    'a name that begins with an underscore': { name: '_a' },
    'the name of a system chaincode': { name: 'qscc' },
    'an empty version': { version: '' },
    'a version with a blank': { version: '1 0' },
    'sequence 0': { sequence: 0 },
    'sequence -1': { sequence: -1 },
    'a sequence that skips one': { sequence: 2 },
    'an empty collection': { collections: make(peer.CollectionConfigPackage, { config: [make(peer.CollectionConfig)] }) },
    'a collection whose name begins with an underscore': withCollections({ name: '_a' }),
    'a collection whose name has a dot': withCollections({ name: 'a.b' }),
    'two collections of one name': withCollections({}, {}),
    'more required peers than the maximum': withCollections({ requiredPeerCount: 2 }),
    'a negative number of required peers': withCollections({ requiredPeerCount: -1 }),
    'a collection without members': withCollections({ members: undefined }),
    'a collection whose members are joined by AND': withCollections({ members: and('Org1MSP.member', 'Org2MSP.member') }),
    'a collection of an unknown organisation': withCollections({ members: or('Org9MSP.member') }),
  };
}

function firstDefinitionFacts(suite, { process, ask, approve, commit, ordered, propose }) {
  const { org1, org2 } = suite, check = (fields, options) => ask(kCheck, { ...kFirst, ...fields }, options, readinessOf);
  const approval = { ...kFirst, source: sourceOf(kPackageId) }, approved = (fields, options) => ask('QueryApprovedChaincodeDefinition', { name: 'cycle', ...fields }, options);
  return {
    ...each('approve ', refusedDefinitions(), fields => ask(kApprove, { ...approval, ...fields })),
    'approve takes a policy that is no message': () => ask(kApprove, { ...approval, validationParameter: kGarbage }),
    'approve by a client': () => ask(kApprove, approval, { signer: org1.user }),
    'approve by the administrator of the other organisation': () => ask(kApprove, approval, { signer: org2.admin }),
    'approve without a channel': () => ask(kApprove, approval, { channel: '' }),
    'the read/write set of approve': async () => rwsetOf(await process(kApprove, approval)),
    'the read/write set of approve without a source': async () => rwsetOf(await process(kApprove, kFirst)),
    'readiness before any approval': () => check(),
    'readiness of a sequence that skips one': () => check({ sequence: 2 }),
    'readiness of a name with a dot': () => check({ name: 'a.b' }),
    'readiness asked by a peer': () => check({}, { signer: org1.node }),
    'readiness without a channel': () => check({}, { channel: '' }),
    'an approval that was not given': () => approved({ sequence: 1 }),
    'commit before any approval': () => ask(kCommit, kFirst),
    'the first organisation approves': () => approve(org1, kFirst, kPackageId),
    'approve the same again': () => ask(kApprove, approval),
    'the read/write set of approve with another package': async () => rwsetOf(await process(kApprove, { ...kFirst, source: sourceOf('elsewhere:01') })),
    'the approval, with its defaults': () => approved({ sequence: 1 }),
    'the approval, without a sequence': () => approved({}),
    'the approval, asked of the other peer': () => approved({ sequence: 1 }, { org: org2 }),
    'the approval, asked by a client': () => approved({ sequence: 1 }, { signer: org1.user }),
    'readiness after one approval, asked by a client of the other peer': () => check({}, { org: org2, signer: org2.user }),
    'readiness with the defaults spelt out': () =>
      check({ endorsementPlugin: 'escc', validationPlugin: 'vscc', validationParameter: chaincodePolicy('/Channel/Application/Endorsement') }),
    'readiness of another version': () => check({ version: '9' }),
    'readiness of another policy and other collections': () => check({ ...kSecond, version: '1', sequence: 1 }),
    'commit on the peer that has not approved': () => ask(kCommit, kFirst, { org: org2 }),
    'commit endorsed by one organisation': () => commit(kFirst, [org1]),
    'the second organisation approves another version': () => approve(org2, { ...kFirst, version: '9' }),
    'readiness when the approvals differ': () => check(),
    'the second organisation changes its approval': () => approve(org2, kFirst),
    'an approval without a package': () => approved({ sequence: 1 }, { org: org2 }),
    'readiness after both approvals': () => check(),
    'commit a name with a dot': () => ask(kCommit, { ...kFirst, name: 'a.b' }),
    'commit a sequence that skips one': () => ask(kCommit, { ...kFirst, sequence: 2 }),
    'commit by a peer': () => ask(kCommit, kFirst, { signer: org1.node }),
    'commit without a channel': () => ask(kCommit, kFirst, { channel: '' }),
    'the read/write set of commit': async () => rwsetOf(await process(kCommit, kFirst)),
    'the definition before it is committed': () => ask('QueryChaincodeDefinition', { name: 'cycle' }),
    'a client commits, and a second commit conflicts': async () => {
      const rival = await suite.endorse(propose(kCommit, kFirst));
      return [await ordered(propose(kCommit, kFirst, { signer: org2.user, name: 'definition 1 of cycle' })), (await suite.order(rival)).code];
    },
  };
}

function upgradeFacts(suite, { process, ask, approve, commit }) {
  const { org1, org2 } = suite, { id } = suite.probes.callee.package, run = options => suite.run([['label']], { chaincode: 'cycle', ...options });
  const definition = (name, options) => ask('QueryChaincodeDefinition', { name }, options, definitionOf);
  const third = fields => ask(kApprove, { ...kSecond, sequence: 3, ...fields });
  let inFlight;
  return {
    'the definition, asked by a client': () => definition('cycle', { signer: org2.user }),
    'a definition with collections': () => definition('probe'),
    'the definition, asked by a peer': () => definition('cycle', { signer: org1.node }),
    'the definition, without a channel': () => definition('cycle', { channel: '' }),
    'the definition of _lifecycle': () => definition('_lifecycle'),
    'all definitions': () => ask('QueryChaincodeDefinitions', {}, {}, ({ chaincodeDefinitions }) =>
      shown(chaincodeDefinitions.filter(({ name }) => name in kChaincodes && name !== 'probe').sort(byName('name')))),
    'commit the same sequence again': () => ask(kCommit, kFirst),
    'readiness of the committed sequence': () => ask(kCheck, kFirst),
    'approve the committed sequence unchanged': () => ask(kApprove, { ...kFirst, source: sourceOf(kPackageId) }),
    ...each('approve the committed sequence with another ', {
      'version': { version: '9' },
      'init flag': { initRequired: true },
      'endorsement plugin': { endorsementPlugin: 'other' },
      'validation plugin': { validationPlugin: 'other' },
      'policy': { validationParameter: kSecond.validationParameter },
      'set of collections': { collections: kSecond.collections },
    }, fields => ask(kApprove, { ...kFirst, ...fields })),
    'a chaincode whose approved package is not installed': () => run(),
    'approving an installed package makes it run on that peer alone': async () => [await approve(org1, kFirst, id), await run(), await run({ org: org2 })],
    'each organisation runs its own package': async () => [await approve(org2, kFirst, suite.probes.probe.package.id), await run(), await run({ org: org2 })],
    'both approve the second sequence': async () => [await approve(org1, kSecond, id), await approve(org2, kSecond, id)],
    'an approval that is not committed changes no package': () => run({ org: org2 }),
    'the approval without a sequence is the next one': () => ask('QueryApprovedChaincodeDefinition', { name: 'cycle' }),
    'all approvals': () => ask('QueryApprovedChaincodeDefinitions', {}, {}, ({ approvedChaincodeDefinitions }) =>
      shown(approvedChaincodeDefinitions.filter(({ name }) => name === 'cycle').sort(byName('sequence')))),
    'all approvals, asked by a client': () => ask('QueryApprovedChaincodeDefinitions', {}, { signer: org1.user }),
    'the read/write set of a second commit': async () => rwsetOf(await process(kCommit, kSecond)),
    'the second sequence is committed': async () => {
      await suite.given('before the upgrade', [['put', 'old', '1']], { chaincode: 'cycle' });
      inFlight = await suite.endorsed([['put', 'late', '1']], { chaincode: 'cycle' });
      return commit(kSecond);
    },
    'a transaction that was endorsed before the upgrade': async () => (await suite.order(inFlight)).code,
    'the upgrade keeps the state and changes the package': () => suite.run([['get', 'old'], ['label']], { chaincode: 'cycle', org: org2 }),
    'the new policy counts': async () =>
      [await suite.commit([['put', 'k', '1']], { chaincode: 'cycle', orgs: [org1] }), await suite.commit([['put', 'k', '2']], { chaincode: 'cycle', orgs: [org2] })],
    'the second definition': () => definition('cycle'),
    'approve an earlier sequence': () => third({ sequence: 1 }),
    'approve without the collections': () => third({ collections: undefined }),
    'approve with a collection missing': () => third({ collections: collections({ ...kKept, name: 'other' }) }),
    'approve with another block_to_live': () => third({ collections: collections({ ...kKept, blockToLive: 6 }) }),
    'approve with a further collection and other members': () => third({ collections: collections({ ...kKept, members: or('Org1MSP.member') }, { ...kKept, name: 'other' }) }),
  };
}

export async function gather(suite) {
  for (const name of ['cycle#1', 'cycle#2']) {
    suite.nameHashes(`namespaces/metadata/${name}`, `chaincode-sources/metadata/${name}`, `chaincode-sources/fields/${name}/PackageID`,
      ...['EndorsementInfo', 'ValidationInfo', 'Collections'].map(field => `namespaces/fields/${name}/${field}`));
  }
  for (const table of [firstDefinitionFacts, upgradeFacts]) await suite.facts(table(suite, callsOf(suite)));
}
