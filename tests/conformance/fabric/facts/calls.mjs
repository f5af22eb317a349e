// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chaincode that calls chaincode, on its own channel and on another.
import { define } from '../wire/lifecycle.mjs';
import { encode, lifecycle } from '../wire/messages.mjs';
import { actionOf } from '../wire/transactions.mjs';
import { genesisLike } from './genesis.mjs';
import { each, hex } from './shapes.mjs';

const kOther = 'other';

async function otherChannelFacts(suite) {
  const there = { channel: kOther, chaincode: 'callee' };
  await suite.prepare('a second channel', async () => {
    await suite.join(genesisLike(suite.genesis, { channel: kOther }), kOther);
    await define(suite, { name: 'callee' }, suite.probes.callee.package.id, { channel: kOther });
    await suite.transact(suite.propose([['put', 'a', 'of the other channel']], there));
  });
  await suite.facts({
    'channels have their own keys': async () => [await suite.run([['get', 'a']], there), await suite.run([['get', 'a']], { chaincode: 'callee' })],
    'channels have their own definitions': () => suite.run([], { channel: kOther }),
    'a call to another channel leaves no reads and no writes': () => suite.simulate([['call', `callee/${kOther}`, ['get', 'a'], ['put', 'k', 'v']]]),
    'a call to another channel names that channel': async () => (await suite.run([['call', `callee/${kOther}`, ['request']]]))[0].payload[0].channelId,
    'a chaincode calls itself on another channel': () => suite.run([['call', `callee/${kOther}`, ['get', 'a']]], { chaincode: 'callee' }),
    'a call to a chaincode that the other channel lacks': () => suite.run([['call', `probe/${kOther}`]]),
  });
}

export async function gather(suite) {
  const { org1, channel } = suite;
  await suite.facts({
    ...each('', {
      'the callee reads and writes its own keys': [['get', 'a'], ['call', 'callee', ['get', 'a'], ['put', 'k', 'v']]],
      'two calls share one read/write set': [['call', 'callee', ['put', 'k', '1']], ['call', 'callee', ['get', 'k'], ['put', 'l', '2']]],
      'a call that names its own channel': [['call', `callee/${channel}`, ['put', 'k', 'v']]],
      'a call that names a version': [['call', 'callee:9', ['label']]],
      'a call that names a version and a channel': [['call', `callee:9/${channel}`, ['label']]],
      'the writes of a callee that answers 500 stay': [['call', 'callee', ['put', 'k', 'v'], ['respond', 500, 'said', 'paid']]],
      'a callee that ends with an error': [['call', 'callee', ['endWith', 'ERROR', 'broken']]],
      'a call to an unknown chaincode': [['call', 'unknown']],
      'a call to no name': [['call', '']],
      'a call to a chaincode that is not installed': [['call', 'absent']],
      'a call to an unknown channel': [['call', 'callee/nowhere']],
      'a chaincode calls itself': [['call', 'probe']],
      'a call to a chaincode of the same package': [['call', 'either']],
      'the callee calls back': [['call', 'callee', ['call', 'probe']]],
      'a call to qscc': [['invoke', 'qscc', ['GetChainInfo', channel]]],
      'a call to cscc': [['invoke', 'cscc', ['GetChannels']]],
      'a call to _lifecycle': [['invoke', '_lifecycle', ['QueryChaincodeDefinition', hex(encode(lifecycle.QueryChaincodeDefinitionArgs, { name: 'unknown' }))]]],
      'the callee lacks the collections of the caller': [['call', 'callee', ['get', 'k', 'shared']]],
      'a page in the caller forbids writes in the callee': [['range', 'a', 'b', { pageSize: 1 }], ['call', 'callee', ['put', 'k', 'v']]],
    }, operations => suite.simulate(operations)),
    'the callee is given the proposal of the caller': async () => {
      const [outer, { payload: [inner] }] = await suite.run([['request'], ['call', 'callee', ['request']]], { transient: { secret: 'hidden' } });
      return { ...inner, proposalHash: inner.proposalHash === outer.proposalHash };
    },
    'the event of the callee is dropped': async () => actionOf((await suite.process([['call', 'callee', ['event', 'e', 'p']]])).payload).events.length,
    'a call to a chaincode that is not initialised': () => suite.run([['call', 'starter']], { chaincode: 'callee' }),
    'a write in the callee needs its policy': () => suite.commit([['call', 'callee', ['put', 'k', 'v']]], { chaincode: 'either', orgs: [org1] }),
    'a read in the callee does not': () => suite.commit([['put', 'k', 'v'], ['call', 'callee', ['get', 'a']]], { chaincode: 'either', orgs: [org1] }),
    'the policy of the caller counts though only the callee writes': () => suite.commit([['call', 'either', ['put', 'k', 'v']]], { chaincode: 'callee', orgs: [org1] }),
    'the writes of the callee are committed': async () =>
      [await suite.commit([['call', 'callee', ['put', 'called', 'v']]]), await suite.run([['get', 'called']], { chaincode: 'callee' })],
  });
  await otherChannelFacts(suite);
}
