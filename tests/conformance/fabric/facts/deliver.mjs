// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deliver on the peer and on the orderer, and the peer's filtered blocks.
import { setTimeout as sleep } from 'node:timers/promises';
import { common, encode, make, orderer as protocol } from '../wire/messages.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { position, signPayload } from '../wire/transactions.mjs';
import { codeName, each, kGarbage, kPatienceMs, shown, statusName, transcript } from './shapes.mjs';
import { kMinuteMs, strangers } from './strangers.mjs';

const { FAIL_IF_NOT_READY } = protocol.SeekInfo.SeekBehavior, { HEADER_WITH_SIG } = protocol.SeekInfo.SeekContentType;
// A SeekInfo from block 1 to block 2^64 - 1, which no number of JavaScript holds.
const kEndless = Buffer.from('0a041a020801120d1a0b08ffffffffffffffffff01', 'hex');

function seekFacts(suite, node) {
  const { org1, org2, ordererOrg } = suite, wrongSigners = strangers(suite);
  // The client closes its side, so a stream that has nothing more to give ends. Numbers near the newest are told from there.
  async function delivered(seeksAt, count) {
    const newest = await suite.newestNumber(), [first, ...rest] = [seeksAt(newest)].flat().map(one => (one.signature ? one : suite.seek(one)));
    const stream = node.deliver(first), nameOf = number => (number < 3 ? number : `newest${number === newest ? '' : ` ${number - newest}`}`);
    for (const seek of rest) stream.write(envelopeBytes(seek));
    return transcript(stream.end(), ({ block, status }) => (block ? nameOf(block.header.number) : statusName(status)), { count });
  }
  async function live(seekAt) {
    const stream = node.deliver(suite.seek(seekAt(await suite.newestNumber()))).end();
    await sleep(kPatienceMs);
    const { number } = await suite.given('live', []);
    return transcript(stream, ({ block, status }) => (block ? { isTheNewBlock: block.header.number === number } : statusName(status)));
  }
  const one = options => () => ({ start: 1, stop: 1, ...options });
  const stripped = async number => {
    const { block } = await node.deliver(suite.seek({ start: number, stop: number, contentType: HEADER_WITH_SIG })).first();
    return { transactions: block.data?.data.length, slots: block.metadata.metadata.length };
  };
  return {
    ...each('', {
      'one block': one(),
      'a run of blocks': () => ({ start: 0, stop: 2 }),
      'oldest to oldest': () => ({ start: 'oldest', stop: 'oldest' }),
      'oldest to a number': () => ({ start: 'oldest', stop: 1 }),
      'a number to oldest': () => ({ start: 2, stop: 'oldest' }),
      'newest to newest': () => ({ start: 'newest', stop: 'newest' }),
      'a number to newest': newest => ({ start: newest - 1, stop: 'newest' }),
      'newest to an earlier number': () => ({ start: 'newest', stop: 1 }),
      'a stop before the start': () => ({ start: 2, stop: 1 }),
      'no start': one({ start: undefined }),
      'no stop': one({ stop: undefined }),
      'a start of no kind': () => ({ data: encode(protocol.SeekInfo, { start: make(protocol.SeekPosition), stop: position(1) }) }),
      'the next block, without waiting': newest => ({ start: newest + 1, stop: newest + 1, behavior: FAIL_IF_NOT_READY }),
      'a run beyond the newest, without waiting': newest => ({ start: newest, stop: newest + 5, behavior: FAIL_IF_NOT_READY }),
      'a start beyond the next block': newest => ({ start: newest + 5, stop: newest + 5 }),
      'a second seek after a success': () => [{ start: 2, stop: 2 }, { start: 0, stop: 0 }],
      'a second seek after a refusal': () => [{ start: 2, stop: 1 }, { start: 0, stop: 0 }],
      'an unknown channel': one({ channel: 'nowhere' }),
      'no channel': one({ channel: '' }),
      'a seek that is no message': one({ data: kGarbage }),
      'a payload that is no message': () => signPayload(org1.user, kGarbage),
      'a payload without a header': () => signPayload(org1.user, encode(common.Payload, { data: 'x' })),
      'a channel header that is no message': one({ channelHeader: kGarbage }),
      'a signature header that is no message': one({ signatureHeader: kGarbage }),
      'another header type': one({ type: common.HeaderType.ENDORSER_TRANSACTION }),
      'no id and no nonce': one({ txId: '', nonce: Buffer.alloc(0) }),
      'no time': one({ time: null }),
      'a time 14 minutes ago': one({ time: Date.now() - 14 * kMinuteMs }),
      'a time 16 minutes ago': one({ time: Date.now() - 16 * kMinuteMs }),
      'a time 20 minutes ahead': one({ time: Date.now() + 20 * kMinuteMs }),
      'a client of the other organisation': one({ signer: org2.user }),
      'a peer': one({ signer: org2.node }),
      'the ordering organisation': one({ signer: ordererOrg.admin }),
      ...Object.fromEntries(['no signature', 'a signature by another key', 'a creator of an unknown organisation', 'a creator without a role',
        'a creator whose certificate has expired'].map(name => [name, one({ signer: wrongSigners[name] })])),
    }, seeksAt => delivered(seeksAt)),
    'a run beyond the newest waits': () => delivered(newest => ({ start: newest, stop: newest + 1 }), 1),
    'a stop of the largest number': async () => (await node.deliver(suite.seek({ data: kEndless })).first()).block.header.number,
    'the next block is sent when it comes': () => live(newest => ({ start: newest + 1, stop: newest + 1 })),
    'the next commit': () => live(newest => ({ start: 'nextCommit', stop: newest + 1 })),
    'headers alone': () => stripped(1),
    'headers alone leave a configuration block whole': () => stripped(0),
  };
}

async function filteredFacts(suite) {
  const open = (number, options) => suite.peer1.deliver(suite.seek({ start: number, stop: number, ...options }), 'DeliverFiltered').end();
  const filtered = (number, options) => transcript(open(number, options), ({ filteredBlock: block, status }) => {
    if (!block) return statusName(status);
    const transactions = block.filteredTransactions.map(tx => ({ ...shown(tx), txid: number === 0 ? undefined : tx.txid, txValidationCode: codeName(tx.txValidationCode) }));
    return { channel: block.channelId, isTheBlock: block.number === number, transactions };
  });
  const of = async (operations, options) => filtered((await suite.order(await suite.endorsed(operations, options))).number);
  await suite.facts({
    'filtered: a transaction': () => of([['put', 'filtered', '1']]),
    'filtered: an event loses its payload': () => of([['event', 'e', 'p']]),
    'filtered: an invalid transaction with an event': () => of([['event', 'e', 'p']], { orgs: [suite.org1] }),
    'filtered: the genesis': () => filtered(0),
    'filtered: an unknown channel': () => filtered(0, { channel: 'nowhere' }),
    'filtered: the ordering organisation': () => filtered(0, { signer: suite.ordererOrg.admin }),
  });
}

export async function gather(suite) {
  // Keeps the newest blocks apart from the first three, however few the set-up made.
  for (let i = 0; i < 2; i++) await suite.given('filler', []);
  for (const [name, node] of [['peer', suite.peer1], ['orderer', suite.orderer]]) await suite.facts(each(`${name}: `, seekFacts(suite, node), fact => fact()));
  await filteredFacts(suite);
}
