// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Endorsement policies of single keys, and with them how signature policies are evaluated.
import { common, encode } from '../wire/messages.mjs';
import { and, keyPolicy, or, outOf } from '../wire/policies.mjs';
import { endorsement, transaction } from '../wire/transactions.mjs';
import { preparedOf } from './gateway.mjs';
import { each, hex, kGarbage, shown } from './shapes.mjs';

const kParameter = 'VALIDATION_PARAMETER', kFirst = 'Org1MSP.peer', kSecond = 'Org2MSP.peer';
const guard = (key, rule, collection) => ['setMetadata', key, kParameter, hex(rule.rules ? keyPolicy(rule) : rule), collection];

// Each row is a policy and those who endorse a write under it, in their order.
function evaluations({ org1, org2, ordererOrg }) {
  return {
    'a member is met by a client': [or('Org1MSP.member'), org1.user],
    'a peer is not met by a client': [or(kFirst), org1.user],
    'a peer is not met by an administrator': [or(kFirst), org1.admin],
    'a client is not met by an administrator': [or('Org1MSP.client'), org1.admin],
    'an administrator is met by one': [or('Org2MSP.admin'), org2.admin],
    'an orderer is met by one': [or('OrdererMSP.orderer'), ordererOrg.node],
    'an identity is met by itself': [or(org1.user), org1.user],
    'an identity is not met by another': [or(org1.user), org1.admin],
    'two members are met by two': [and('Org1MSP.member', 'Org1MSP.member'), org1.node, org1.user],
    'two members are not met by one that signs twice': [and('Org1MSP.member', 'Org1MSP.member'), org1.node, org1.node],
    'a member and a peer are met by client and peer': [and('Org1MSP.member', kFirst), org1.user, org1.node],
    'a member and a peer are not met by peer and client': [and('Org1MSP.member', kFirst), org1.node, org1.user],
    'an OR uses up every signer that it can': [and(or(kFirst, kSecond), kSecond), org1.node, org2.node],
    'a rule that fails gives its signers back': [or(and(kFirst, 'Org9MSP.peer'), kFirst), org1.node],
    'two of three': [outOf(2, kFirst, 'Org9MSP.peer', kSecond), org2.node, org1.node],
    'none of one is met by anybody': [outOf(0, kFirst), org2.user],
  };
}

async function evaluationFacts(suite) {
  const table = Object.entries(evaluations(suite));
  await suite.given('policies', table.flatMap(([name, [rule]]) => [['put', `under ${name}`, '0'], guard(`under ${name}`, rule)]));
  await suite.factsAtOnce(each('', Object.fromEntries(table.map(([name, [, ...endorsers]]) => [name, { name, endorsers }])), async ({ name, endorsers }) => {
    const proposed = suite.propose([['put', `under ${name}`, '1']]), { payload } = await suite.peer1.process(proposed);
    return (await suite.order(transaction(proposed, endorsers.map(endorser => ({ payload, endorsement: endorsement(endorser, payload) }))))).code;
  }));
}

export async function gather(suite) {
  const { org1, org2, peer1 } = suite, by = (...orgs) => ({ orgs }), either = { chaincode: 'either' };
  const gateway = async (operations, options) => preparedOf(await peer1.endorse(suite.propose(operations, options))).endorsers;
  await suite.given('guarded', ['owned', 'freed', 'removed', 'handed'].flatMap(key => [['put', key, '0'], guard(key, or(kSecond))])
    .concat([['put', 'owned', '0', 'shared'], guard('owned', or(kSecond), 'shared')]));
  await suite.given('guarded', [['put', 'joint', '0'], guard('joint', and(kFirst, kSecond))], either);

  await suite.facts({
    'the policy is read as it was set': async () => (await suite.run([['metadata', 'owned']]))[0].map(([name, value]) => [name, value.hex === keyPolicy(or(kSecond)).toString('hex')]),
    'the interest of a write names the policy': async () => (await suite.process([['put', 'owned', '1']])).interest.chaincodes
      .map(call => shown({ ...call, keyPolicies: call.keyPolicies.map(policy => encode(common.SignaturePolicyEnvelope, policy).equals(keyPolicy(or(kSecond)))) })),
    'the gateway follows a weaker policy': () => gateway([['put', 'owned', '1']]),
    'the gateway follows a stronger policy': () => gateway([['put', 'joint', '1']], either),
    'the gateway adds the policy of the chaincode for another key': () => gateway([['put', 'owned', '1'], ['put', 'plain', '1']]),
    'the gateway follows the policy of a private key': () => gateway([['put', 'owned', '1', 'shared']]),
    'setting a first policy needs that of the chaincode': () => suite.commit([['put', 'fresh', '0'], guard('fresh', or(kSecond))], by(org2)),
    'the policy of a key takes the place of the chaincode\'s': () => suite.commit([['put', 'owned', '1']], by(org2)),
    'another organisation does not write the key': () => suite.commit([['put', 'owned', '2']], by(org1)),
    'another organisation does not delete the key': () => suite.commit([['delete', 'owned']], by(org1)),
    'another organisation does not change the policy': () => suite.commit([guard('owned', or(kFirst))], by(org1)),
    'the policy of the chaincode is not enough': () => suite.commit([['put', 'joint', '1']], { ...either, ...by(org1) }),
    'a read does not need the policy of its key': () => suite.commit([['get', 'joint'], ['put', 'plain', '1']], { ...either, ...by(org1) }),
    'a read alone needs the policy of the chaincode': () => suite.commit([['get', 'owned']], by(org2)),
    'a further key needs the policy of the chaincode': () => suite.commit([['put', 'owned', '3'], ['put', 'plain', '1']], by(org2)),
    'the policy of a private key': async () => [await suite.commit([['put', 'owned', '1', 'shared']], by(org2)), await suite.commit([['put', 'owned', '2', 'shared']], by(org1))],
    'an empty policy gives the key back to the chaincode': async () =>
      [await suite.commit([guard('freed', Buffer.alloc(0))], by(org2)), await suite.commit([['put', 'freed', '1']], by(org2)), await suite.commit([['put', 'freed', '1']])],
    'a policy that is no message locks its key': async () =>
      [await suite.commit([['put', 'locked', '0'], guard('locked', kGarbage)]), await suite.run([['put', 'locked', '1']])],
    'the policy goes with its key': async () => [await suite.commit([['delete', 'removed']], by(org2)), await suite.commit([['put', 'removed', '1']], by(org2))],
    'the policy at the commit counts, not that at the endorsement': async () => {
      const byOld = await suite.endorsed([['put', 'handed', '1']], by(org2)), byNew = await suite.endorsed([['put', 'handed', '2']], by(org1));
      return [await suite.commit([guard('handed', or(kFirst))], by(org2)), (await suite.order(byOld)).code, (await suite.order(byNew)).code];
    },
  });
  await evaluationFacts(suite);
}
