// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stream between peer and chaincode: its opening, what starts and ends a run, Init, and chaincode that misbehaves.
import { setTimeout as sleep } from 'node:timers/promises';
import { probeArgs } from '../chaincode/probe.mjs';
import { decode, nameOf, peer, sha256 } from '../wire/messages.mjs';
import { until } from '../wire/network.mjs';
import { actionOf } from '../wire/transactions.mjs';
import { each, failureOf, hex, kGarbage, responseOf, shown } from './shapes.mjs';
import { kChaincodes } from './suite.mjs';

const { Type } = peer.ChaincodeMessage;

function initFacts(suite) {
  const plain = { chaincode: 'starter' }, init = { chaincode: 'starter', isInit: true };
  return {
    'Init of a chaincode that needs none': () => suite.run([], { isInit: true }),
    'a call before Init': () => suite.run([], plain),
    'Init is a message of its own type': async () => {
      const [{ type, isInit }] = await suite.run([['request']], init);
      return { type, isInit };
    },
    'Init writes the version': () => suite.simulate([['put', 'k', 'v']], init),
    'Init may not use private data': () => suite.run([['get', 'k', 'shared'], ['put', 'k', 'v', 'shared'], ['delete', 'k', 'shared'], ['hash', 'k', 'shared'],
      ['range', 'a', 'b', { collection: 'shared' }], ['metadata', 'k', 'shared'], ['purge', 'k', 'shared']], init),
    'of two Inits the second conflicts': async () => {
      const rival = await suite.endorsed([], init);
      return [await suite.commit([], { ...init, name: 'Init' }), (await suite.order(rival)).code];
    },
    'a call after Init reads the version': () => suite.simulate([], plain),
    'Init again': () => suite.run([], init),
    'a range over everything shows the version': () => suite.run([['range', '', '']], plain),
    'a new sequence of the same version needs no Init': async () => {
      await suite.define('starter', { ...kChaincodes.starter, sequence: 2 });
      return suite.run([['label']], plain);
    },
    'a new version needs Init': async () => {
      await suite.define('starter', { ...kChaincodes.starter, sequence: 3, version: '2' });
      return [await suite.run([], plain), await suite.simulate([], init)];
    },
  };
}

async function brokenStreamFacts(suite) {
  await suite.prepare('a chaincode to break', async () => {
    await suite.startProbe('fragile');
    await suite.define('fragile', { runs: 'fragile' });
  });
  const run = operations => suite.run(operations, { chaincode: 'fragile' });
  const isBack = () => until('the chaincode runs', 60_000, async () => (await run([['label']]))[0]);
  const breaking = async operations => {
    await isBack();
    return run([...operations, ['sleep', 300]]);
  };
  await suite.facts({
    'the chaincode hangs up in a run': () => breaking([['hangUp']]),
    'the peer dials again': isBack,
    'the chaincode registers a second time': () => breaking([['send', 'REGISTER']]),
    'the chaincode sends a message that is the peer\'s to send': () => breaking([['send', 'READY']]),
  });
}

export async function gather(suite) {
  const { peer1, probes: { probe } } = suite;
  const eventOf = async operations => shown(decode(peer.ChaincodeEvent, actionOf((await suite.process(operations)).payload).events));
  await suite.facts({
    'the peer answers REGISTER': () => suite.probes.probe.sessions[0].greeting.map(({ type, payload }) =>
      ({ type: nameOf(Type, type), ...shown(decode(peer.ChaincodeAdditionalParams, payload)) })),
    'each peer opens one stream for all chaincodes of a package': async () => {
      for (const org of suite.orgs) for (const chaincode of ['probe', 'either', 'ranges']) await suite.run([], { org, chaincode });
      return suite.probes.probe.sessions.length;
    },
    'the message that starts a run': async () => {
      const proposed = suite.proposal({ chaincode: 'probe', args: [...probeArgs(['request']), 'text', '', Buffer.of(0, 255)], transient: { secret: 'hidden', empty: '' } });
      const [request] = responseOf(await peer1.process(proposed)).payload;
      return { ...request, proposalHash: request.proposalHash === sha256(proposed.signed.proposalBytes, proposed.signed.signature).toString('hex') };
    },
    'the peer completes an event': () => eventOf([['event', 'e', 'p']]),
    'the peer overwrites the ids in an event': () => eventOf([['event', 'e', 'p', { chaincodeId: 'callee', txId: 'abc' }]]),
    'an event without a name': () => eventOf([['event', '', '']]),
    'runs overlap': async () => {
      const finished = [], slow = suite.run([['pause'], ['get', 'a']]).then(results => finished.push(results));
      const resume = await probe.nextPause();
      finished.push(await suite.run([['get', 'b']]).finally(resume));
      await slow;
      return finished;
    },
    'a run does not see a commit that follows its start': async () => {
      const envelope = await suite.endorsed([['put', 'meanwhile', '1']]), slow = suite.run([['get', 'a'], ['pause'], ['get', 'meanwhile']]);
      const resume = await probe.nextPause(), ordered = suite.order(envelope).then(({ code }) => code);
      // Fabric's peer does not commit while a chaincode runs.
      await Promise.race([ordered, sleep(1000)]).finally(resume);
      return Promise.all([slow, ordered]);
    },
    'a client gives up, and the stream lives on': async () => {
      const first = await peer1.process(suite.propose([['sleep', 150], ['get', 'a']]), 50).catch(failureOf);
      await sleep(200);
      return [first, await suite.run([['get', 'a']])];
    },
    'the same proposal while it runs': async () => {
      const proposed = suite.propose([['pause']]), first = peer1.process(proposed);
      const resume = await probe.nextPause();
      return (await Promise.all([first, peer1.process(proposed).finally(resume)])).map(responseOf);
    },
    ...each('', {
      'the chaincode ends with an error': [['endWith', 'ERROR', 'broken']],
      'the chaincode ends with a response that is no message': [['endWith', 'COMPLETED', hex(kGarbage)]],
      'the chaincode ends with an empty response': [['endWith', 'COMPLETED', '']],
      'the chaincode sends KEEPALIVE': [['send', 'KEEPALIVE'], ['get', 'a']],
      'the chaincode ends a run that nobody began': [['send', 'COMPLETED', { txid: 'abc', channelId: suite.channel }], ['get', 'a']],
      'a request for an unknown transaction': [['getAs', { txid: 'abc' }, 'a']],
      'a request on another channel': [['getAs', { channelId: 'nowhere' }, 'a']],
      'a key that is no UTF-8': [['raw', 'PUT_STATE', { hex: '0a01ff120176' }]],
    }, operations => suite.run(operations)),
    ...each('a request that is no message: ', Object.fromEntries(['GET_STATE', 'GET_STATE_MULTIPLE', 'PUT_STATE', 'DEL_STATE', 'WRITE_BATCH_STATE', 'GET_STATE_BY_RANGE',
      'QUERY_STATE_NEXT', 'GET_HISTORY_FOR_KEY', 'PUT_STATE_METADATA', 'INVOKE_CHAINCODE'].map(type => [type, type])), type => suite.run([['raw', type, hex(kGarbage)], ['get', 'a']])),
    ...initFacts(suite),
  });
  await brokenStreamFacts(suite);
}
